/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ROUND_LOADS_H
#define ROUND_LOADS_H

#include "ns3/scenario-load.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

struct WorkloadSpec;

/**
 * Returns a load for each reported round, except for pauses and single calls such as InitLedger.
 *
 * The trial of a round has the rounds before it as they are, so that it finds their state, and none
 * of those after it. In the trial of another section's load, the first of these loads runs.
 */
std::vector<ScenarioLoad> ListRoundLoads(const WorkloadSpec& workload);

} // namespace iotledger
} // namespace ns3

#endif // ROUND_LOADS_H
