/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-server-reader.h"

#include "ns3/mqtt-codec.h"

namespace ns3
{
namespace iotledger
{

namespace
{

template <typename... Packets>
bool
IsAny(const MqttPacket& packet)
{
    return (std::holds_alternative<Packets>(packet) || ...);
}

/// @return a packet of MQTT 3.1 as 3.1.1 has it. In 3.1 (section 2.1), a PUBREL, SUBSCRIBE or
/// UNSUBSCRIBE that is sent again has the DUP flag.
SharedBytes
WithoutDup(const SharedBytes& packet)
{
    constexpr uint8_t DUP = 0x08;
    const bool hasDup = packet[0] == 0x6a || packet[0] == 0x8a || packet[0] == 0xaa;
    return hasDup ? SharedBytes(std::vector<uint8_t>{static_cast<uint8_t>(packet[0] ^ DUP)})
                        .Join(packet.Slice(1))
                  : packet;
}

/// @return the size of a packet as mosquitto counts it (lib/packet_mosq.c, packet__read): without
/// the bytes of its Remaining Length.
uint64_t
GetSizeWithoutLength(const SharedBytes& packet)
{
    uint64_t lengthBytes = 1;
    while (lengthBytes + 1 < packet.GetSize() && (packet[lengthBytes] & 0x80) != 0)
    {
        ++lengthBytes;
    }
    return packet.GetSize() - lengthBytes;
}

/// Puts @p mountPoint before the topics and filters of @p packet. mosquitto 2.0 leaves out those
/// of UNSUBSCRIBE (src/handle_unsubscribe.c).
void
Mount(MqttPacket& packet, const std::string& mountPoint)
{
    if (auto* publish = std::get_if<MqttPublish>(&packet))
    {
        publish->topic.insert(0, mountPoint);
    }
    else if (auto* connect = std::get_if<MqttConnect>(&packet); connect && connect->will)
    {
        connect->will->topic.insert(0, mountPoint);
    }
    else if (auto* subscribe = std::get_if<MqttSubscribe>(&packet))
    {
        for (auto& subscription : subscribe->subscriptions)
        {
            subscription.filter.insert(0, mountPoint);
        }
    }
}

} // namespace

std::optional<MqttPacket>
MqttServerReader::Read(const SharedBytes& bytes, const MqttServerLimits& limits, MqttFault& fault)
{
    fault = {};
    if (limits.maxPacketSize != 0 && bytes.GetSize() > limits.maxPacketSize &&
        (!limits.release.deviates || GetSizeWithoutLength(bytes) > limits.maxPacketSize))
    {
        fault = {MqttReasonCode::PACKET_TOO_LARGE,
                 "a packet larger than the server takes (3.2.2.3.6)"};
        return std::nullopt;
    }
    if (m_isOpen && MqttCodec::IsConnect(bytes))
    {
        fault = {MqttReasonCode::PROTOCOL_ERROR, "a second CONNECT [MQTT-3.1.0-2]"};
        return std::nullopt;
    }
    return Decode(bytes, limits, fault);
}

std::optional<MqttPacket>
MqttServerReader::Decode(const SharedBytes& bytes, const MqttServerLimits& limits, MqttFault& fault)
{
    auto packet = MqttCodec::Decode(m_isVersion31 ? WithoutDup(bytes) : bytes, m_version, &fault);
    if (packet)
    {
        const auto* connect = std::get_if<MqttConnect>(&*packet);
        m_isVersion31 = connect ? connect->isVersion31 : m_isVersion31;
        fault = Check(*packet, limits);
    }
    if (!fault.rule.empty())
    {
        packet.reset();
    }
    else if (packet && !limits.options.mountPoint.empty())
    {
        Mount(*packet, limits.options.mountPoint);
    }
    return packet;
}

void
MqttServerReader::Open(MqttVersion version)
{
    m_isOpen = true;
    m_version = version;
}

bool
MqttServerReader::IsOpen() const
{
    return m_isOpen;
}

MqttVersion
MqttServerReader::GetVersion() const
{
    return m_version;
}

MqttFault
MqttServerReader::Check(MqttPacket& packet, const MqttServerLimits& limits)
{
    if (!m_isOpen)
    {
        return IsAny<MqttConnect>(packet)
                   ? MqttFault{}
                   : MqttFault{MqttReasonCode::PROTOCOL_ERROR,
                               "the first packet is not CONNECT [MQTT-3.1.0-1]"};
    }
    if (IsAny<MqttConnack, MqttSuback, MqttUnsuback, MqttPingresp>(packet))
    {
        return {MqttReasonCode::PROTOCOL_ERROR, "a packet that only a server sends (table 2-1)"};
    }
    if (IsAny<MqttAuth>(packet)) // CONNECT with an Authentication Method was refused
    {
        return {MqttReasonCode::PROTOCOL_ERROR, "AUTH without an Authentication Method (4.12)"};
    }
    if (auto* publish = std::get_if<MqttPublish>(&packet))
    {
        return CheckPublish(*publish, limits);
    }
    return {};
}

MqttFault
MqttServerReader::CheckPublish(MqttPublish& publish, const MqttServerLimits& limits)
{
    if (publish.qos > limits.maxQos)
    {
        return {MqttReasonCode::QOS_NOT_SUPPORTED, "a QoS above the maximum [MQTT-3.2.2-11]"};
    }
    if (limits.maxPayload != 0 && publish.payload.GetSize() > limits.maxPayload)
    {
        return {MqttReasonCode::PACKET_TOO_LARGE, "a payload above the broker's quota"};
    }
    if (publish.retain && !limits.retainAvailable)
    {
        return {MqttReasonCode::RETAIN_NOT_SUPPORTED, "RETAIN is not available [MQTT-3.2.2-14]"};
    }
    if (publish.properties.Has(MqttPropertyId::SUBSCRIPTION_IDENTIFIER))
    {
        return {MqttReasonCode::PROTOCOL_ERROR,
                "a Subscription Identifier from a client [MQTT-3.3.4-6]"};
    }
    return ResolveAlias(publish, limits);
}

MqttFault
MqttServerReader::ResolveAlias(MqttPublish& publish, const MqttServerLimits& limits)
{
    if (!publish.properties.Has(MqttPropertyId::TOPIC_ALIAS))
    {
        return publish.topic.empty()
                   ? MqttFault{MqttReasonCode::PROTOCOL_ERROR, "neither topic nor alias (3.3.2.1)"}
                   : MqttFault{};
    }
    if (!m_aliases)
    {
        m_aliases = std::make_unique<MqttTopicAliases>(limits.maxTopicAlias, 0);
    }
    const auto fault = m_aliases->Resolve(publish);
    publish.properties.Remove(MqttPropertyId::TOPIC_ALIAS); // 3.3.2.3.4: not for other connections
    return fault;
}

} // namespace iotledger
} // namespace ns3
