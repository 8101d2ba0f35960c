/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_REVIEW_H
#define MQTT_REVIEW_H

#include "ns3/scenario-error.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * Warns of what depends on which client connects to which broker: a broker that refuses all its
 * clients or disconnects the idle ones, and a keep-alive that only just beats an idle timeout.
 * See Section::Review.
 */
void ReviewMqtt(const ScenarioPoint& point, std::vector<Diagnostic>& warnings);

} // namespace iotledger
} // namespace ns3

#endif // MQTT_REVIEW_H
