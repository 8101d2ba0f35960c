/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-codec.h"

#include "ns3/mqtt-body-reader.h"
#include "ns3/mqtt-framing.h"
#include "ns3/mqtt-property-codec.h"
#include "ns3/mqtt-string.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Always has a value. It is the type of the result, so that a packet is not moved into that.
using Decoded = std::optional<MqttPacket>;

/// Reads a reason code of a packet of this @p type (table 2-1).
MqttReasonCode
DecodeReasonCode(MqttBodyReader& body, uint8_t type)
{
    const auto code = static_cast<MqttReasonCode>(body.U8());
    body.RequireIfRead(IsReasonCodeOf(type, code),
                       "a reason code that this packet cannot have (2.4)",
                       MqttReasonCode::PROTOCOL_ERROR);
    return code;
}

MqttWill
DecodeWill(MqttBodyReader& body, uint8_t flags)
{
    MqttWill will;
    if (body.IsV5())
    {
        will.properties = ReadProperties(body, MqttPropertyHolder::WILL);
    }
    will.topic = body.TopicName();
    will.message = body.Binary();
    will.qos = flags >> 3 & 0x03;
    will.retain = flags & 0x20;
    body.Require(will.qos <= 2, "will QoS 3 [MQTT-3.1.2-12]");
    return will;
}

void
CheckConnectFlags(MqttBodyReader& body, uint8_t flags)
{
    const bool hasWill = flags & 0x04;
    const bool hasPassword = flags & 0x40;
    const bool hasUserName = flags & 0x80;
    body.Require((flags & 0x01) == 0, "the reserved connect flag is set [MQTT-3.1.2-3]");
    body.Require(hasWill || (flags & 0x38) == 0,
                 "will QoS or retain without a will [MQTT-3.1.2-11, -13]");
    body.Require(hasUserName || !hasPassword || body.IsV5(),
                 "a password without a user name [MQTT 3.1.1: MQTT-3.1.2-22]");
}

Decoded
DecodeConnect(MqttBodyReader& body)
{
    MqttConnect packet;
    const auto name = body.RawText();
    body.RequireIfRead(name == "MQTT" || name == "MQIsdp",
                       "the protocol name is not MQTT [MQTT-3.1.2-1]",
                       MqttReasonCode::UNSUPPORTED_PROTOCOL_VERSION);
    const uint8_t level = body.U8();
    packet.isBridge = level == 0x83 || level == 0x84; // mosquitto 2.0.11, src/handle_connect.c
    packet.protocolLevel = packet.isBridge ? level & 0x7f : level;
    if (name ==
        "MQIsdp") // MQTT V3.1 Protocol Specification, 3.1: this name goes with level 3 alone
    {
        packet.isVersion31 = packet.protocolLevel == 3;
        packet.protocolLevel = packet.isVersion31 ? static_cast<uint8_t>(MqttVersion::V3_1_1) : 0;
    }
    const auto version = static_cast<MqttVersion>(packet.protocolLevel);
    if (version != MqttVersion::V3_1_1 && version != MqttVersion::V5_0)
    {
        body.Rest(); // of an unknown format, yet it needs an answer
        return packet;
    }
    body.SetVersion(version);
    const uint8_t flags = body.U8();
    CheckConnectFlags(body, flags);
    packet.cleanStart = flags & 0x02;
    packet.keepAlive = body.U16();
    if (body.IsV5())
    {
        packet.properties = ReadProperties(body, MqttPropertyHolder::CONNECT);
    }
    packet.clientId = body.String();
    if (flags & 0x04)
    {
        packet.will = DecodeWill(body, flags);
    }
    if (flags & 0x80)
    {
        packet.userName = body.String();
    }
    if (flags & 0x40)
    {
        packet.password = body.Binary();
    }
    return packet;
}

Decoded
DecodeConnack(MqttBodyReader& body)
{
    MqttConnack packet;
    const uint8_t flags = body.U8();
    packet.sessionPresent = flags == 1;
    body.Require(flags <= 1, "reserved connect acknowledge flags are set [MQTT-3.2.2-1]");
    if (body.IsV5())
    {
        packet.reasonCode = DecodeReasonCode(body, 2);
        packet.properties = ReadProperties(body, MqttPropertyHolder::CONNACK);
    }
    else
    {
        const uint8_t code = body.U8();
        body.Require(code <= 5, "a reserved connect return code (3.1.1: table 3.1)");
        packet.reasonCode = FromConnectReturnCode(code);
    }
    body.Require(flags == 0 || packet.reasonCode == MqttReasonCode::SUCCESS,
                 "a session with a refusal [MQTT-3.2.2-6]",
                 MqttReasonCode::PROTOCOL_ERROR);
    return packet;
}

Decoded
DecodePublish(MqttBodyReader& body)
{
    Decoded decoded(std::in_place, std::in_place_type<MqttPublish>);
    auto& packet = std::get<MqttPublish>(*decoded);
    packet.retain = body.GetFlags() & 0x01;
    packet.qos = body.GetFlags() >> 1 & 0x03;
    packet.dup = body.GetFlags() & 0x08;
    body.Require(packet.qos <= 2, "QoS 3 [MQTT-3.3.1-4]");
    body.Require(!packet.dup || packet.qos > 0, "DUP with QoS 0 [MQTT-3.3.1-2]");
    packet.topic = body.RawText();
    const bool hasName = !body.IsV5() || !packet.topic.empty();
    const bool isName = IsMqttTopicName(packet.topic);
    body.RequireIfRead(isName || IsMqttString(packet.topic),
                       "the topic is not UTF-8 [MQTT-3.3.2-1]");
    body.RequireIfRead(!hasName || isName,
                       "not a topic name [MQTT-3.3.2-2, MQTT-4.7.3-1, -2]",
                       MqttReasonCode::PROTOCOL_ERROR);
    packet.packetId = packet.qos > 0 ? body.PacketId() : 0;
    if (body.IsV5())
    {
        packet.properties = ReadProperties(body, MqttPropertyHolder::PUBLISH);
        body.RequireIfRead(hasName || packet.properties.Has(MqttPropertyId::TOPIC_ALIAS),
                           "neither a topic name nor a topic alias (3.3.2.1)",
                           MqttReasonCode::PROTOCOL_ERROR);
    }
    packet.payload = body.Rest();
    return decoded;
}

/// 3.4 to 3.7: PUBACK, PUBREC, PUBREL, PUBCOMP.
template <typename T, MqttPropertyHolder HOLDER>
Decoded
DecodeAck(MqttBodyReader& body)
{
    T packet;
    packet.packetId = body.PacketId();
    if (body.IsV5() && body.HasMore())
    {
        packet.reasonCode = DecodeReasonCode(body, static_cast<uint8_t>(HOLDER));
        if (body.HasMore()) // 3.4.2.2.1: else there are no properties
        {
            packet.properties = ReadProperties(body, HOLDER);
        }
    }
    return packet;
}

std::string
DecodeFilter(MqttBodyReader& body)
{
    std::string filter = body.RawText();
    body.RequireIfRead(IsMqttTopicFilter(filter),
                       "not a topic filter [MQTT-3.8.3-1, MQTT-4.7.1-1, -2, MQTT-4.7.3-1, -2]");
    body.Require(!body.IsV5() || !IsMarkedAsShared(filter) || SplitSharedFilter(filter),
                 "not a shared subscription's filter [MQTT-4.8.2-1, -2]");
    return filter;
}

/// 3.8.3.1: the byte behind each filter.
void
DecodeOptions(MqttBodyReader& body, MqttSubscription& subscription)
{
    const uint8_t options = body.U8();
    subscription.qos = options & 0x03;
    if (!body.IsV5())
    {
        body.Require(options <= 2, "a requested QoS above 2 [MQTT 3.1.1: MQTT-3.8.3-4]");
        return;
    }
    const uint8_t retainHandling = options >> 4 & 0x03;
    subscription.noLocal = options & 0x04;
    subscription.retainAsPublished = options & 0x08;
    subscription.retainHandling = static_cast<MqttRetainHandling>(retainHandling);
    body.Require((options & 0xc0) == 0, "reserved subscription options are set [MQTT-3.8.3-5]");
    body.Require(subscription.qos <= 2,
                 "a requested QoS of 3 (3.8.3.1)",
                 MqttReasonCode::PROTOCOL_ERROR);
    body.Require(retainHandling <= 2,
                 "retain handling of 3 (3.8.3.1)",
                 MqttReasonCode::PROTOCOL_ERROR);
    body.Require(!subscription.noLocal || !IsMarkedAsShared(subscription.filter),
                 "no local on a shared subscription [MQTT-3.8.3-4]",
                 MqttReasonCode::PROTOCOL_ERROR);
}

Decoded
DecodeSubscribe(MqttBodyReader& body)
{
    MqttSubscribe packet;
    packet.packetId = body.PacketId(MqttReasonCode::MALFORMED_PACKET);
    if (body.IsV5())
    {
        packet.properties = ReadProperties(body, MqttPropertyHolder::SUBSCRIBE);
    }
    body.RequireIfRead(body.GetRemaining() > 0,
                       "no topic filter [MQTT-3.8.3-2]",
                       MqttReasonCode::PROTOCOL_ERROR);
    while (body.HasMore())
    {
        MqttSubscription subscription;
        subscription.filter = DecodeFilter(body);
        DecodeOptions(body, subscription);
        packet.subscriptions.push_back(std::move(subscription));
    }
    return packet;
}

Decoded
DecodeSuback(MqttBodyReader& body)
{
    MqttSuback packet;
    packet.packetId = body.PacketId();
    if (body.IsV5())
    {
        packet.properties = ReadProperties(body, MqttPropertyHolder::SUBACK);
    }
    body.Require(body.HasMore(), "no reason code [MQTT-3.8.4-6]");
    while (body.HasMore())
    {
        packet.reasonCodes.push_back(DecodeReasonCode(body, 9));
        const MqttReasonCode code = packet.reasonCodes.back();
        body.Require(body.IsV5() || code <= MqttReasonCode::UNSPECIFIED_ERROR,
                     "a reserved return code [MQTT 3.1.1: MQTT-3.9.3-2]");
    }
    return packet;
}

Decoded
DecodeUnsubscribe(MqttBodyReader& body)
{
    MqttUnsubscribe packet;
    packet.packetId = body.PacketId(MqttReasonCode::MALFORMED_PACKET);
    if (body.IsV5())
    {
        packet.properties = ReadProperties(body, MqttPropertyHolder::UNSUBSCRIBE);
    }
    body.RequireIfRead(body.GetRemaining() > 0,
                       "no topic filter [MQTT-3.10.3-2]",
                       MqttReasonCode::PROTOCOL_ERROR);
    while (body.HasMore())
    {
        packet.filters.push_back(DecodeFilter(body));
    }
    return packet;
}

Decoded
DecodeUnsuback(MqttBodyReader& body)
{
    MqttUnsuback packet;
    packet.packetId = body.PacketId();
    if (!body.IsV5())
    {
        return packet;
    }
    packet.properties = ReadProperties(body, MqttPropertyHolder::UNSUBACK);
    body.Require(body.HasMore(), "no reason code [MQTT-3.11.3-1]");
    while (body.HasMore())
    {
        packet.reasonCodes.push_back(DecodeReasonCode(body, 11));
    }
    return packet;
}

template <typename T>
Decoded
DecodeEmpty(MqttBodyReader& /* body */)
{
    return T{};
}

Decoded
DecodeDisconnect(MqttBodyReader& body)
{
    MqttDisconnect packet;
    if (body.IsV5() && body.HasMore())
    {
        packet.reasonCode = DecodeReasonCode(body, 14);
        if (body.HasMore()) // 3.14.2.2.1: else there are no properties
        {
            packet.properties = ReadProperties(body, MqttPropertyHolder::DISCONNECT);
        }
    }
    return packet;
}

Decoded
DecodeAuth(MqttBodyReader& body)
{
    MqttAuth packet;
    body.Require(body.IsV5(), "a packet type that is not known (3.1.1: 2.2.1)");
    if (body.HasMore()) // 3.15.2.1: else it is success, and there are no properties
    {
        packet.reasonCode = DecodeReasonCode(body, 15);
        packet.properties = ReadProperties(body, MqttPropertyHolder::AUTH);
        body.Require(packet.properties.Has(MqttPropertyId::AUTHENTICATION_METHOD),
                     "AUTH names no authentication method (3.15.2.2.2)",
                     MqttReasonCode::PROTOCOL_ERROR);
    }
    return packet;
}

constexpr uint8_t ANY_FLAGS = 0xff;

/// Tables 2-1 and 2-2: what the lower half of the first byte must be, and who reads the body.
struct PacketRow
{
    uint8_t flags;
    Decoded (*decode)(MqttBodyReader& body); // null: reserved
};

constexpr std::array<PacketRow, 16> PACKETS{{
    {0, nullptr},
    {0, DecodeConnect},
    {0, DecodeConnack},
    {ANY_FLAGS, DecodePublish},
    {0, DecodeAck<MqttPuback, MqttPropertyHolder::PUBACK>},
    {0, DecodeAck<MqttPubrec, MqttPropertyHolder::PUBREC>},
    {2, DecodeAck<MqttPubrel, MqttPropertyHolder::PUBREL>},
    {0, DecodeAck<MqttPubcomp, MqttPropertyHolder::PUBCOMP>},
    {2, DecodeSubscribe},
    {0, DecodeSuback},
    {2, DecodeUnsubscribe},
    {0, DecodeUnsuback},
    {0, DecodeEmpty<MqttPingreq>},
    {0, DecodeEmpty<MqttPingresp>},
    {0, DecodeDisconnect},
    {0, DecodeAuth},
}};

/// @return the size of the fixed header of @p bytes, if they are exactly one packet; else 0.
std::size_t
MeasureHeader(const SharedBytes& bytes)
{
    uint64_t remaining = 0;
    for (std::size_t i = 1; i < std::min<uint64_t>(bytes.GetSize(), MqttFraming::HEADER_LIMIT); ++i)
    {
        const uint8_t byte = bytes[i];
        remaining |= uint64_t{byte & 0x7fU} << (7 * (i - 1));
        if ((byte & 0x80) == 0)
        {
            return i + 1 + remaining == bytes.GetSize() ? i + 1 : 0;
        }
    }
    return 0;
}

/// @return the packet behind a fixed header that is in order. @param header [B] its size
std::optional<MqttPacket>
DecodeBody(const SharedBytes& bytes, std::size_t header, MqttVersion version, MqttFault* fault)
{
    MqttBodyReader body(bytes.Slice(header), bytes[0] & 0x0f, version);
    std::optional<MqttPacket> packet = PACKETS[bytes[0] >> 4].decode(body);
    body.Require(!body.IsV5() || header == 2 || bytes[header - 1] != 0,
                 "a remaining length longer than it need be [MQTT-1.5.5-1]");
    if (const auto found = body.Judge(); !found.rule.empty())
    {
        packet.reset();
        if (fault)
        {
            *fault = found;
        }
    }
    return packet; // the only return, so that the packet is not moved
}

} // namespace

bool
MqttCodec::IsConnect(const SharedBytes& bytes)
{
    return bytes[0] >> 4 == 1;
}

std::optional<MqttPacket>
MqttCodec::Decode(const SharedBytes& bytes, MqttVersion version, MqttFault* fault)
{
    const auto refuse = [fault](const MqttFault& found) {
        if (fault)
        {
            *fault = found;
        }
        return std::nullopt;
    };
    const std::size_t header = MeasureHeader(bytes);
    if (header == 0)
    {
        return refuse({MqttReasonCode::MALFORMED_PACKET,
                       "the remaining length is not that of the packet (2.1.4)"});
    }
    const PacketRow& row = PACKETS[bytes[0] >> 4];
    const uint8_t flags = bytes[0] & 0x0f;
    if (!row.decode)
    {
        return refuse({MqttReasonCode::PROTOCOL_ERROR, "a packet type that is not known (2.1.2)"});
    }
    if (row.flags != ANY_FLAGS && row.flags != flags)
    {
        return refuse({MqttReasonCode::MALFORMED_PACKET,
                       "reserved flags of the fixed header [MQTT-2.1.3-1]"});
    }
    return DecodeBody(bytes, header, version, fault);
}

} // namespace iotledger
} // namespace ns3
