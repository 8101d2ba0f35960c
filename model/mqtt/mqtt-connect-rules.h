/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_CONNECT_RULES_H
#define MQTT_CONNECT_RULES_H

#include "ns3/mqtt-access-control.h"
#include "ns3/mqtt-packet.h"
#include "ns3/mqtt-server-limits.h"

#include <cstdint>
#include <optional>

/**
 * @file
 * @ingroup iot-ledger
 * Rules by which a server answers a CONNECT, and refuses a PUBLISH: functions without state.
 *
 * Source: MQTT Version 5.0 and MQTT Version 3.1.1, sections 3.1 and 3.2.
 */

namespace ns3
{
namespace iotledger
{

struct MqttConnection;

/// @param access who may connect; null: everybody
/// @return SUCCESS, or why the server refuses @p connect
MqttReasonCode JudgeMqttConnect(const MqttConnect& connect,
                                const MqttServerLimits& limits,
                                const MqttAccessControl* access);

/// @return why access control or the keep-alive limit refuses @p connect; nothing if neither does
std::optional<MqttRestriction> FindMqttRestriction(const MqttConnect& connect,
                                                   const MqttServerLimits& limits,
                                                   const MqttAccessControl* access);

/// @return why the server discards a new message @p from a client; nothing if it does not.
/// Source: mosquitto 2.0.16, src/handle_publish.c
std::optional<MqttRestriction> FindMqttRestriction(const MqttPublish& publish,
                                                   const MqttConnection& from,
                                                   const MqttServerLimits& limits);

/// @return the reason code that tells the client of a refusal
MqttReasonCode GetMqttReasonCode(MqttRestriction restriction);

/// @return how long the session of @p connect outlives its connection [s] (3.1.2.11.2); in 3.1.1 it
/// does for ever if Clean Session is 0.
uint32_t GetMqttSessionExpiry(const MqttConnect& connect, const MqttServerLimits& limits);

/// @return the keep-alive that applies to the connection [s]; 0: none
uint16_t GetMqttKeepAlive(const MqttConnect& connect, const MqttServerLimits& limits);

/// @param clientId of the session, which the server has made up if @p connect has none
/// @return the CONNACK that accepts @p connect
MqttConnack AcceptMqttConnect(const MqttConnect& connect,
                              const MqttServerLimits& limits,
                              const std::string& clientId,
                              bool sessionPresent);

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_CONNECT_RULES_H */
