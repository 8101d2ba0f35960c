/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRAFFIC_REVIEW_H
#define TRAFFIC_REVIEW_H

#include "ns3/scenario-error.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * Warns of telemetry that its broker refuses, and of telemetry that a bridge does not forward, or
 * forwards at a lower QoS. The first publisher of a group stands for the others. See
 * Section::Review.
 */
void ReviewTraffic(const ScenarioPoint& point, std::vector<Diagnostic>& warnings);

} // namespace iotledger
} // namespace ns3

#endif // TRAFFIC_REVIEW_H
