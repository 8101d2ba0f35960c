/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_OMISSIONS_H
#define BROKER_OMISSIONS_H

#include <cstdint>

namespace ns3
{
namespace iotledger
{

class Host;
class MqttBroker;
class OmissionRecorder;
class ScenarioPoint;

/// Warns if a broker saves much, or a client asks for its load averages. Internal.
/// @param connectionMemory [B] of each connection @param omissions must outlive the broker's run
void WatchBrokerOmissions(MqttBroker& broker,
                          uint64_t connectionMemory,
                          OmissionRecorder& omissions);

/// Warns if mqtt.autosaveChanges has a real broker save much or often. The simulated one skips
/// these saves unless a fault can need them. Call it at the end of the run. Internal.
void CheckSavesOnChanges(const ScenarioPoint& scenario,
                         const MqttBroker& broker,
                         uint64_t connectionMemory,
                         OmissionRecorder& omissions);

/// Warns if a broker with WebSocket was so busy that its further CPU time would matter. Call it at
/// the end of the run. Internal.
void CheckWebSocketLoad(const ScenarioPoint& scenario,
                        const Host& host,
                        OmissionRecorder& omissions);

} // namespace iotledger
} // namespace ns3

#endif // BROKER_OMISSIONS_H
