/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-broker-profile.h"

#include "ns3/profile-file.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

Time
ToTime(double nanoseconds)
{
    return NanoSeconds(static_cast<uint64_t>(std::llround(nanoseconds)));
}

uint64_t
ToBytes(double bytes)
{
    return static_cast<uint64_t>(std::llround(bytes));
}

double
ReadAmount(const ProfileValue& map, const std::string& key)
{
    return map.Get(key).GetNumber(1e9);
}

} // namespace

MqttBrokerProfile
MqttBrokerProfile::Read(const std::string& nameOrPath)
{
    return MqttBrokerProfile(ProfileFile(BROKER_PROFILES, nameOrPath));
}

MqttBrokerProfile::MqttBrokerProfile(const ProfileFile& file)
    : m_digest(file.GetDigest())
{
    const auto root =
        file.GetRoot({"name", "machine", "kernel", "broker", "date", "cpu", "memory"});
    m_name = root.Get("name").GetText();
    m_machine = root.Get("machine").GetText();
    root.Get("kernel").GetText();
    m_broker = root.Get("broker").GetText();
    m_date = root.Get("date").GetText();

    const auto cpu = root.Get("cpu");
    if (cpu.Find("busy") || cpu.Find("isolated"))
    {
        cpu.CheckKeys({"busy", "isolated", "connect", "subscribe", "ping"});
        m_busy = ReadMessageCosts(cpu.Get("busy"));
        m_isolated = ReadMessageCosts(cpu.Get("isolated"));
        m_ping = cpu.Get("ping").GetTime();
    }
    else
    {
        m_busy = ReadPacketCosts(cpu);
        m_isolated = m_busy;
        m_ping = m_busy.publish[1]; // one packet read, and one written
    }
    m_connect = cpu.Get("connect").GetTime();
    m_subscribe = cpu.Get("subscribe").GetTime();

    const auto memory = root.Get("memory");
    memory.CheckKeys({"connection", "retained", "queued"});
    m_connectionMemory = ReadAmount(memory, "connection");
    m_retained = ReadMessageMemory(memory.Get("retained"));
    m_queued = ReadMessageMemory(memory.Get("queued"));
}

MqttBrokerProfile::MessageCosts
MqttBrokerProfile::ReadPacketCosts(const ProfileValue& cpu)
{
    cpu.CheckKeys({"read",
                   "write",
                   "readByte",
                   "writeByte",
                   "largeByte",
                   "recipient",
                   "tlsRecord",
                   "tlsByte",
                   "connect",
                   "subscribe"});
    const double read = cpu.Get("read").GetTime();
    const double write = cpu.Get("write").GetTime();
    MessageCosts costs;
    costs.publish = {read, read + write, 2 * (read + write)}; // MQTT 3.1.1, section 4.3
    costs.delivery = {write, write + read, 2 * (write + read)};
    costs.readByte = cpu.Get("readByte").GetTimePerByte();
    costs.writeByte = cpu.Get("writeByte").GetTimePerByte();
    costs.largeByte = cpu.Get("largeByte").GetTimePerByte();
    costs.recipient = cpu.Get("recipient").GetTimePerByte();
    costs.tlsRecord = cpu.Get("tlsRecord").GetTime();
    costs.tlsByte = cpu.Get("tlsByte").GetTimePerByte();
    return costs;
}

MqttBrokerProfile::MessageCosts
MqttBrokerProfile::ReadMessageCosts(const ProfileValue& load)
{
    load.CheckKeys({"publish", "delivery", "readByte", "writeByte", "residual"});
    MessageCosts costs;
    for (auto [key, times] :
         {std::pair{"publish", &costs.publish}, std::pair{"delivery", &costs.delivery}})
    {
        const auto list =
            load.Get(key).GetItems("a list of three times, for QoS 0, 1 and 2", QUALITIES);
        std::transform(list.begin(), list.end(), times->begin(), [](const ProfileValue& time) {
            return time.GetTime();
        });
    }
    costs.readByte = load.Get("readByte").GetTimePerByte();
    costs.writeByte = load.Get("writeByte").GetTimePerByte();
    const auto residual = load.Get("residual");
    residual.CheckKeys({"mean", "largest"});
    ReadAmount(residual, "mean");
    ReadAmount(residual, "largest");
    return costs;
}

MqttBrokerProfile::MessageMemory
MqttBrokerProfile::ReadMessageMemory(const ProfileValue& messages)
{
    messages.CheckKeys({"message", "byte"});
    return {ReadAmount(messages, "message"), ReadAmount(messages, "byte")};
}

MqttBrokerProfile
MqttBrokerProfile::With(Time packet, Time delivery, Time connect, Time subscribe) const
{
    const double read = packet.ToDouble(Time::NS);
    const double write = delivery.ToDouble(Time::NS);
    // A higher value stands for work on a message, which an acknowledgment does not need.
    const double readAck = std::min(read, m_busy.publish[0]);
    const double answered = read + std::min(write, m_busy.delivery[0]);
    MqttBrokerProfile changed = *this;
    changed.m_busy.publish = {read, answered, 2 * answered};
    changed.m_busy.delivery = {write, write + readAck, write + answered + readAck};
    changed.m_ping = answered;
    changed.m_connect += answered - m_ping + connect.ToDouble(Time::NS);
    changed.m_subscribe += subscribe.ToDouble(Time::NS);
    return changed;
}

const MqttBrokerProfile::MessageCosts&
MqttBrokerProfile::GetMessageCosts() const
{
    return m_busy;
}

const std::string&
MqttBrokerProfile::GetName() const
{
    return m_name;
}

const std::string&
MqttBrokerProfile::GetMachine() const
{
    return m_machine;
}

const std::string&
MqttBrokerProfile::GetBroker() const
{
    return m_broker;
}

const std::string&
MqttBrokerProfile::GetDate() const
{
    return m_date;
}

const std::string&
MqttBrokerProfile::GetDigest() const
{
    return m_digest;
}

const MqttBrokerProfile::MessageCosts&
MqttBrokerProfile::Get(Load load) const
{
    return load == Load::BUSY ? m_busy : m_isolated;
}

Time
MqttBrokerProfile::GetPublishCost(Load load, uint8_t qos) const
{
    return ToTime(Get(load).publish.at(qos));
}

Time
MqttBrokerProfile::GetDeliveryCost(Load load, uint8_t qos) const
{
    return ToTime(Get(load).delivery.at(qos));
}

Time
MqttBrokerProfile::GetReadCost(Load load, uint64_t bytes) const
{
    return ToTime(Get(load).readByte * static_cast<double>(bytes));
}

Time
MqttBrokerProfile::GetWriteCost(Load load, uint64_t bytes) const
{
    return ToTime(Get(load).writeByte * static_cast<double>(bytes));
}

Time
MqttBrokerProfile::GetConnectCost() const
{
    return ToTime(m_connect);
}

Time
MqttBrokerProfile::GetSubscribeCost() const
{
    return ToTime(m_subscribe);
}

Time
MqttBrokerProfile::GetPingCost() const
{
    return ToTime(m_ping);
}

uint64_t
MqttBrokerProfile::GetConnectionMemory() const
{
    return ToBytes(m_connectionMemory);
}

uint64_t
MqttBrokerProfile::GetRetainedMemory(uint64_t messages, uint64_t payloadBytes) const
{
    return ToBytes(m_retained.message * static_cast<double>(messages) +
                   m_retained.byte * static_cast<double>(payloadBytes));
}

uint64_t
MqttBrokerProfile::GetQueuedMemory(uint64_t messages, uint64_t payloadBytes) const
{
    return ToBytes(m_queued.message * static_cast<double>(messages) +
                   m_queued.byte * static_cast<double>(payloadBytes));
}

} // namespace iotledger
} // namespace ns3
