/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-attacks.h"

#include "ns3/counted.h"
#include "ns3/mtp-topic.h"
#include "ns3/random-bytes.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/tls-transport.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

MtpHeading::Kind
GetKind(const std::string& message)
{
    return message == "register" ? MtpHeading::Kind::REGISTER
           : message == "answer" ? MtpHeading::Kind::ANSWER
                                 : MtpHeading::Kind::DATA;
}

/// @return random bytes that look like data encrypted by AES-GCM and with a key of @p type.
HybridSealed
MakeUpData(const Crypto& crypto, const HybridKeyType& type, uint64_t payload)
{
    auto random = crypto.GetRandomBytes();
    const auto take = [&random](std::size_t size) { return SharedBytes(random.Take(size)); };
    HybridSealed data;
    data.wrappedKey = take(type.GetWrappedSize());
    data.sealed.iv = take(12);
    data.sealed.tag = take(16);
    data.sealed.ciphertext = SharedBytes::Zeros(payload);
    return data;
}

} // namespace

KeyAttacks::KeyAttacks(KeyNetwork& network, KeyOperationTracker& operations)
    : m_network(network),
      m_operations(operations),
      m_audit([this](const std::string& node,
                     const std::string& attacker,
                     bool isTaken,
                     const std::string& message) {
          m_operations.AddAttack("replay",
                                 attacker,
                                 node,
                                 isTaken,
                                 Format("{} sent again by {}", message, attacker));
      })
{
}

KeyAttacks::~KeyAttacks()
{
    for (auto& attacker : m_attackers)
    {
        attacker.next.Cancel();
        if (attacker.replayer)
        {
            attacker.replayer->Dispose();
        }
        if (attacker.flood)
        {
            attacker.flood->Dispose();
        }
        for (const auto& device : attacker.madeUp)
        {
            device->Dispose();
        }
    }
}

void
KeyAttacks::Schedule(const std::vector<Fault>& faults)
{
    const auto devices = static_cast<uint32_t>(m_network.GetDevices().size());
    uint32_t nextDevice = devices + 1;
    for (const auto& fault : faults)
    {
        if (!fault.HasAttacker())
        {
            continue;
        }
        auto& attacker = m_attackers.emplace_back();
        attacker.fault = fault;
        attacker.environment = &m_network.GetAttackerEnvironments().at(m_attackers.size() - 1);
        attacker.firstDevice = nextDevice;
        nextDevice += fault.type == "sybil" ? fault.devices.Of(devices) : 0;
        Simulator::Schedule(fault.at, [this, &attacker] { Begin(attacker); });
    }
    Watch();
}

void
KeyAttacks::Finish()
{
    for (auto& attacker : m_attackers)
    {
        FinishFlood(attacker);
    }
}

void
KeyAttacks::Watch()
{
    const auto isThere = [this](const std::string& type) {
        return std::any_of(m_attackers.begin(), m_attackers.end(), [&type](const Attacker& a) {
            return a.fault.type == type;
        });
    };
    if (isThere("replay"))
    {
        m_audit.Watch(m_network.GetRegistry());
        for (const auto& device : m_network.GetDevices())
        {
            m_audit.Watch(device);
        }
    }
    if (isThere("sybil"))
    {
        m_network.GetRegistry()->TraceConnectWithoutContext(
            "Registered",
            MakeSink(&KeyAttacks::HandleRegistered, this));
    }
    if (isThere("flood"))
    {
        m_network.GetMqtt().GetBroker()->TraceConnectWithoutContext(
            "Received",
            MakeSink(&KeyAttacks::HandleBrokerReceived, this));
    }
    for (auto& attacker : m_attackers)
    {
        if (auto tls = DynamicCast<TlsTransport>(attacker.environment->transport))
        {
            tls->TraceConnectWithoutContext(
                "AlertReceived",
                MakeSink<const Address&, TlsAlert>([&attacker](const Address&, TlsAlert alert) {
                    attacker.alert = alert == TlsAlert::CLOSE_NOTIFY ? "" : GetTlsAlertName(alert);
                }));
        }
    }
}

void
KeyAttacks::Begin(Attacker& attacker)
{
    const auto& fault = attacker.fault;
    if (fault.type == "replay")
    {
        BeginReplay(attacker);
    }
    else if (fault.type == "sybil")
    {
        MakeUpDevices(attacker);
    }
    else if (fault.type == "flood")
    {
        attacker.isFlooding = true;
        fault.message == "connect" ? FloodWithConnections(attacker) : FloodWithData(attacker);
    }
    else
    {
        Connect(attacker, attacker.environment->name, [this, &attacker] {
            RecordOutcome(attacker, true, attacker.environment->name + " is let in");
        });
    }
    if (!fault.until.IsZero())
    {
        Simulator::Schedule(fault.until - fault.at, [this, &attacker] { End(attacker); });
    }
}

void
KeyAttacks::BeginReplay(Attacker& attacker)
{
    auto replayer = CreateObject<MessageReplayer>();
    attacker.replayer = replayer;
    auto client = Connect(
        attacker,
        attacker.environment->name,
        [replayer] { replayer->Start(); },
        [replayer](const MqttPublish& publish) { replayer->Record(publish); });
    replayer->Install(client, GetKind(attacker.fault.message), attacker.fault.after);
    m_audit.Watch(replayer, attacker.environment->name);
}

void
KeyAttacks::MakeUpDevices(Attacker& attacker)
{
    const auto count =
        attacker.fault.devices.Of(static_cast<uint32_t>(m_network.GetDevices().size()));
    const auto type = m_network.GetSettings().GetKeyType();
    const auto key = GenerateHybridKey(*attacker.environment->crypto, type).value.publicKey;
    for (uint32_t number = attacker.firstDevice; number < attacker.firstDevice + count; ++number)
    {
        auto device = CreateObject<MadeUpDevice>();
        auto client = Connect(
            attacker,
            mtptopic::ClientId(number),
            [device] { device->Start(); },
            [device](const MqttPublish& publish) { device->Answer(publish); });
        device->Install(client, number, key, attacker.fault.saysCheck);
        m_operations.Watch(device);
        attacker.madeUp.push_back(device);
    }
}

void
KeyAttacks::FloodWithData(Attacker& attacker)
{
    const auto& fault = attacker.fault;
    const auto type = m_network.GetSettings().GetKeyType();
    auto flood = CreateObject<DataFlood>();
    attacker.flood = flood;
    flood->Install(Connect(attacker, attacker.environment->name, [flood] { flood->Start(); }),
                   MakeUpData(*attacker.environment->crypto, type, fault.payload),
                   Seconds(1) / fault.rate);
}

void
KeyAttacks::FloodWithConnections(Attacker& attacker)
{
    if (attacker.clients.size() - attacker.refused >= MAX_CONNECTIONS)
    {
        return;
    }
    const auto number = std::to_string(attacker.clients.size() + 1);
    Connect(attacker, attacker.environment->name + "-" + number, [&attacker] { ++attacker.taken; });
    attacker.next = Simulator::Schedule(Seconds(1) / attacker.fault.rate,
                                        [this, &attacker] { FloodWithConnections(attacker); });
}

void
KeyAttacks::End(Attacker& attacker)
{
    FinishFlood(attacker);
    attacker.next.Cancel();
    if (attacker.replayer)
    {
        attacker.replayer->Stop();
    }
    for (const auto& client : attacker.clients)
    {
        client->Disconnect();
    }
}

void
KeyAttacks::FinishFlood(Attacker& attacker)
{
    if (!std::exchange(attacker.isFlooding, false))
    {
        return;
    }
    if (attacker.flood)
    {
        attacker.flood->Stop();
    }
    const auto taken = Format("{} of {} taken",
                              Counted(attacker.taken, attacker.flood ? "messages" : "connections"),
                              attacker.environment->name);
    const auto refused = attacker.flood ? "" : Format("; {} refused", attacker.refused);
    RecordOutcome(attacker, attacker.taken > 0 && attacker.refused == 0, taken + refused);
}

Ptr<MqttClient>
KeyAttacks::Connect(Attacker& attacker,
                    const std::string& clientId,
                    std::function<void()> admitted,
                    ReceivedCallback received)
{
    auto client = m_network.GetMqtt().AddClient(*attacker.environment, clientId);
    client->SetAttribute("ReconnectDelay", TimeValue(Time()));
    const auto isAdmitted = std::make_shared<bool>(false);
    client->SetCallbacks(
        [isAdmitted, admitted = std::move(admitted)] {
            *isAdmitted = true;
            admitted();
        },
        [received = std::move(received)](const MqttPublish& publish, Time /* arrived */) {
            if (received)
            {
                received(publish);
            }
        },
        [this, &attacker, clientId, isAdmitted](MessageChannel::CloseReason /* reason */) {
            HandleClosed(attacker, clientId, *isAdmitted);
        });
    attacker.clients.push_back(client);
    return client;
}

void
KeyAttacks::HandleClosed(Attacker& attacker, const std::string& clientId, bool wasAdmitted)
{
    if (attacker.fault.message == "connect")
    {
        ++attacker.refused; // or cut off, which comes to the same
    }
    else if (!wasAdmitted)
    {
        attacker.isFlooding = false;
        RecordOutcome(attacker,
                      false,
                      Format("{} is not let in{}",
                             clientId,
                             attacker.alert.empty() ? "" : ": " + attacker.alert));
    }
    else if (attacker.isFlooding)
    {
        ++attacker.refused;
        FinishFlood(attacker);
    }
}

void
KeyAttacks::HandleBrokerReceived(const std::string& clientId, const MqttPublish&, uint32_t, Time)
{
    for (auto& attacker : m_attackers)
    {
        if (attacker.isFlooding && attacker.environment->name == clientId)
        {
            ++attacker.taken;
        }
    }
}

void
KeyAttacks::HandleRegistered(uint32_t device, uint32_t /* receivers */)
{
    for (const auto& attacker : m_attackers)
    {
        const bool isOwn = device >= attacker.firstDevice &&
                           device < attacker.firstDevice + attacker.madeUp.size();
        if (isOwn)
        {
            RecordOutcome(attacker,
                          true,
                          Format("{} is registered: made up by {}",
                                 mtptopic::ClientId(device),
                                 attacker.environment->name));
        }
    }
}

void
KeyAttacks::RecordOutcome(const Attacker& attacker, bool isAccepted, const std::string& detail)
{
    m_operations.AddAttack(attacker.fault.type,
                           attacker.environment->name,
                           mtptopic::BROKER,
                           isAccepted,
                           detail);
}

} // namespace iotledger
} // namespace ns3
