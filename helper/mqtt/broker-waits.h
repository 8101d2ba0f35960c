/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_WAITS_H
#define BROKER_WAITS_H

#include "ns3/broker-windows.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-client.h"
#include "ns3/wait-recorder.h"

namespace ns3
{
namespace iotledger
{

/// Declares the queues of a broker, with their keys. @ingroup iot-ledger
/// @param windows null: only the broker's own in-flight limits have keys
void WatchBrokerWaits(WaitRecorder& waits,
                      Ptr<const MqttBroker> broker,
                      const std::string& name,
                      const BrokerWindows* windows = nullptr);

/// Has @p waits watch the messages that wait for the connection of a client, which outlives it.
void WatchConnectionWaits(WaitRecorder& waits,
                          const MqttClient& client,
                          const std::string& node,
                          const std::string& role);

} // namespace iotledger
} // namespace ns3

#endif // BROKER_WAITS_H
