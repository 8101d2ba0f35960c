/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRIAL_SCENARIO_H
#define TRIAL_SCENARIO_H

#include <string>

namespace ns3
{
namespace iotledger
{

class Scenario;
struct LoadTrial;

/**
 * Returns the scenario of one trial in the search for a load's capacity. Internal.
 *
 * The other loads keep their arrivals, and last as long as the trial. All limits and timeouts of
 * the design stay, except for a token bucket that would outlast the trial. Faults have times of
 * their own, which a trial may not reach, so it has none. It has no question, sweep or optional
 * output either.
 *
 * @param scenario without a sweep
 * @param load the name of one of ScenarioOutline::loads
 * @param longestBurst [s] to which mqtt.rateLimit.burst is cut
 * @throws std::invalid_argument if there is no such load, or if it has an obstacle
 * @throws ScenarioError if the trial is more than a run may have
 */
Scenario MakeTrialScenario(const Scenario& scenario,
                           const std::string& load,
                           const LoadTrial& trial,
                           double longestBurst);

} // namespace iotledger
} // namespace ns3

#endif // TRIAL_SCENARIO_H
