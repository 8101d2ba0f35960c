/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-connect-rules.h"

#include <algorithm>

#include "ns3/mqtt-connection.h"

namespace ns3
{
namespace iotledger
{

namespace
{

using Id = MqttPropertyId;

bool
IsV5(const MqttConnect& connect)
{
    return connect.protocolLevel == static_cast<uint8_t>(MqttVersion::V5_0);
}

bool
IsKeepAliveTooLong(const MqttConnect& connect, const MqttServerLimits& limits)
{
    return limits.maxKeepAlive != 0 &&
           (connect.keepAlive == 0 || connect.keepAlive > limits.maxKeepAlive);
}

} // namespace

MqttReasonCode
JudgeMqttConnect(const MqttConnect& connect,
                 const MqttServerLimits& limits,
                 const MqttAccessControl* access)
{
    if (connect.protocolLevel != static_cast<uint8_t>(MqttVersion::V3_1_1) && !IsV5(connect))
    {
        return MqttReasonCode::UNSUPPORTED_PROTOCOL_VERSION; // [MQTT-3.1.2-2]
    }
    if (connect.properties.Has(Id::AUTHENTICATION_METHOD)) // 4.12: none is supported
    {
        return MqttReasonCode::BAD_AUTHENTICATION_METHOD;
    }
    if (!IsV5(connect) && connect.clientId.empty() && (!connect.cleanStart || connect.isVersion31))
    {
        return MqttReasonCode::CLIENT_IDENTIFIER_NOT_VALID; // 3.1.1: [MQTT-3.1.3-8]
    }
    if (connect.clientId.empty() && !limits.options.allowZeroLengthClientId)
    {
        return IsV5(connect) ? MqttReasonCode::UNSPECIFIED_ERROR
                             : MqttReasonCode::CLIENT_IDENTIFIER_NOT_VALID;
    }
    if (connect.will && connect.will->qos > limits.maxQos)
    {
        return MqttReasonCode::QOS_NOT_SUPPORTED; // [MQTT-3.2.2-12]
    }
    if (connect.will && connect.will->retain && !limits.retainAvailable)
    {
        return MqttReasonCode::RETAIN_NOT_SUPPORTED; // [MQTT-3.2.2-13]
    }
    if (const uint32_t most = limits.options.messageSizeLimit;
        connect.will && most != 0 && connect.will->message.GetSize() > most)
    {
        return IsV5(connect) ? MqttReasonCode::PACKET_TOO_LARGE : MqttReasonCode::NOT_AUTHORIZED;
    }
    const auto restriction = FindMqttRestriction(connect, limits, access);
    return restriction ? GetMqttReasonCode(*restriction) : MqttReasonCode::SUCCESS;
}

std::optional<MqttRestriction>
FindMqttRestriction(const MqttConnect& connect,
                    const MqttServerLimits& limits,
                    const MqttAccessControl* access)
{
    const auto& options = limits.options;
    const auto& id = connect.clientId.empty() ? options.autoIdPrefix : connect.clientId;
    if (!id.starts_with(options.clientIdPrefix))
    {
        return MqttRestriction::CLIENT_ID;
    }
    if (!connect.userName && (!limits.allowAnonymous || options.useUsernameAsClientId))
    {
        return MqttRestriction::NO_USER_NAME;
    }
    if (connect.userName && access &&
        !access->Authenticate(*connect.userName, connect.password.value_or(SharedBytes())))
    {
        return access->HasUser(*connect.userName) ? MqttRestriction::WRONG_PASSWORD
                                                  : MqttRestriction::UNKNOWN_USER;
    }
    if (limits.refusesLongKeepAlive && !IsV5(connect) && IsKeepAliveTooLong(connect, limits))
    {
        return MqttRestriction::KEEP_ALIVE;
    }
    return std::nullopt;
}

std::optional<MqttRestriction>
FindMqttRestriction(const MqttPublish& publish,
                    const MqttConnection& from,
                    const MqttServerLimits& limits)
{
    const auto& options = limits.options;
    if (options.messageSizeLimit != 0 && publish.payload.GetSize() > options.messageSizeLimit)
    {
        return MqttRestriction::PAYLOAD_SIZE;
    }
    if (publish.qos == 0 || !limits.release.DropsAboveQuota())
    {
        return std::nullopt;
    }
    bool isFull = from.unreleased >= limits.receiveMaximum;
    if (options.maxInflightBytes != 0)
    {
        uint64_t bytes = 0;
        for (const auto& [packetId, held] : from.session->incoming)
        {
            bytes += held->publish.payload.GetSize();
        }
        isFull = isFull || bytes >= options.maxInflightBytes;
    }
    return isFull ? std::optional(MqttRestriction::INBOUND_WINDOW) : std::nullopt;
}

MqttReasonCode
GetMqttReasonCode(MqttRestriction restriction)
{
    switch (restriction)
    {
    case MqttRestriction::KEEP_ALIVE: // mosquitto 2.0.12, src/handle_connect.c
        return MqttReasonCode::CLIENT_IDENTIFIER_NOT_VALID;
    case MqttRestriction::CONNECT_RATE:
        return MqttReasonCode::CONNECTION_RATE_EXCEEDED;
    case MqttRestriction::PAYLOAD_SIZE: // mosquitto's 0x95 is not allowed there [MQTT-3.4.2-1]
        return MqttReasonCode::IMPLEMENTATION_SPECIFIC_ERROR;
    case MqttRestriction::INBOUND_WINDOW:
        return MqttReasonCode::QUOTA_EXCEEDED;
    default:
        return MqttReasonCode::NOT_AUTHORIZED;
    }
}

uint32_t
GetMqttSessionExpiry(const MqttConnect& connect, const MqttServerLimits& limits)
{
    const uint32_t wanted = IsV5(connect)
                                ? connect.properties.GetNumber(Id::SESSION_EXPIRY_INTERVAL, 0)
                            : connect.cleanStart ? 0
                                                 : MqttServerLimits::NEVER;
    return std::min(wanted, limits.maxSessionExpiry);
}

uint16_t
GetMqttKeepAlive(const MqttConnect& connect, const MqttServerLimits& limits)
{
    const bool isReplaced = IsV5(connect) && IsKeepAliveTooLong(connect, limits);
    const uint16_t keepAlive = isReplaced ? limits.maxKeepAlive : connect.keepAlive;
    if (limits.longestKeepAlive != 0 && (keepAlive == 0 || keepAlive > limits.longestKeepAlive))
    {
        return limits.longestKeepAlive;
    }
    return keepAlive == 0 ? keepAlive : std::max(keepAlive, limits.shortestKeepAlive);
}

MqttConnack
AcceptMqttConnect(const MqttConnect& connect,
                  const MqttServerLimits& limits,
                  const std::string& clientId,
                  bool sessionPresent)
{
    MqttConnack connack{sessionPresent && !connect.isVersion31 /* which has no such flag */,
                        MqttReasonCode::SUCCESS,
                        {}};
    if (!IsV5(connect))
    {
        return connack;
    }
    auto& properties = connack.properties; // in the order of mosquitto 2.0.11
    const uint32_t expiry = GetMqttSessionExpiry(connect, limits);
    if (expiry != connect.properties.GetNumber(Id::SESSION_EXPIRY_INTERVAL, 0))
    {
        properties.Add(Id::SESSION_EXPIRY_INTERVAL, expiry);
    }
    if (limits.maxTopicAlias > 0)
    {
        properties.Add(Id::TOPIC_ALIAS_MAXIMUM, static_cast<uint32_t>(limits.maxTopicAlias));
    }
    if (const uint16_t keepAlive = GetMqttKeepAlive(connect, limits);
        keepAlive != connect.keepAlive)
    {
        properties.Add(Id::SERVER_KEEP_ALIVE, static_cast<uint32_t>(keepAlive));
    }
    if (connect.clientId.empty())
    {
        properties.Add(Id::ASSIGNED_CLIENT_IDENTIFIER, clientId);
    }
    if (!limits.retainAvailable)
    {
        properties.Add(Id::RETAIN_AVAILABLE, 0u);
    }
    if (limits.maxPacketSize != 0)
    {
        properties.Add(Id::MAXIMUM_PACKET_SIZE, limits.maxPacketSize);
    }
    if (limits.receiveMaximum != UINT16_MAX)
    {
        properties.Add(Id::RECEIVE_MAXIMUM, static_cast<uint32_t>(limits.receiveMaximum));
    }
    if (limits.maxQos < 2)
    {
        properties.Add(Id::MAXIMUM_QOS, static_cast<uint32_t>(limits.maxQos));
    }
    return connack;
}

} // namespace iotledger
} // namespace ns3
