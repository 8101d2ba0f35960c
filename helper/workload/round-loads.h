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

class ScenarioFields;
struct WorkloadSettings;

/**
 * Returns a load for each reported round, except for pauses and single calls such as InitLedger.
 *
 * The trial of a round has the rounds before it, so that it finds their state, and none of those
 * after it. If it walks through that state, as with `asset${index}`, the rounds that write it get
 * at least as many transactions as the trial. In the trial of another section's load, the first of
 * these loads runs.
 *
 * By default, a worker sleeps for at least 1 ms before each transaction of a fixed rate. That
 * limits the trial's way of sending and not the ledger, so a trial has this limit only if it is
 * written.
 */
std::vector<ScenarioLoad> ListRoundLoads(const ScenarioFields& scenario,
                                         const WorkloadSettings& settings);

} // namespace iotledger
} // namespace ns3

#endif // ROUND_LOADS_H
