/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_WIRING_H
#define MQTT_WIRING_H

#include "ns3/mqtt-network.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Gives MQTT applications their transport, thread and CPU costs. The parts of a scenario and the
 * helpers for a user's nodes both do it here. Internal.
 */

/// Adds TLS to the transport of @p environment, which has its cryptography.
/// @param tls null: none @param name in its certificate
/// @param server whose certificate it expects; a server passes its own name
void AddTls(MqttNetwork::Environment& environment,
            Ptr<TlsProvisioning> tls,
            const std::string& name,
            const std::string& server);

/// @param backlog below the transport of @p environment; null: none
void WireBroker(MqttBroker& broker,
                const MqttNetwork::Environment& environment,
                Ptr<const ListenBacklog> backlog);

/// @param remote address and port of its broker
void WireClient(MqttClient& client,
                const MqttNetwork::Environment& environment,
                const Address& remote,
                const std::string& clientId);

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_WIRING_H */
