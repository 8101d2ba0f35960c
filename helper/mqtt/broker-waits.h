/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_WAITS_H
#define BROKER_WAITS_H

#include "ns3/mqtt-broker.h"
#include "ns3/wait-recorder.h"

namespace ns3
{
namespace iotledger
{

/// Declares the queues of a broker, with their keys. @ingroup iot-ledger
void WatchBrokerWaits(WaitRecorder& waits, Ptr<const MqttBroker> broker, const std::string& name);

} // namespace iotledger
} // namespace ns3

#endif // BROKER_WAITS_H
