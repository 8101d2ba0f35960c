/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_LOAD_H
#define SCENARIO_LOAD_H

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct ScenarioValue;

/// A run in which one load has evenly spaced arrivals at a chosen rate. Internal.
struct LoadTrial
{
    double rate{0};     //!< [1/s] of all senders together
    double duration{0}; //!< [s]
    double start{0};    //!< [s] by which all other loads have begun; 0: there are none
};

/// A source of operations in a scenario, whose capacity may be measured. Internal.
struct ScenarioLoad
{
    std::string name; //!< what `capacity of NAME` calls it
    std::string section;
    std::string obstacle{}; //!< why its rate cannot be raised; empty if it can
    std::string table{};    //!< of the results, with a row for each of its operations
    /// The flows of that table that each operation passes through, in their order.
    std::vector<std::string> steps{};
    /// The key of its senders in nodes.csv, if other loads have the same flow; otherwise empty.
    std::string senders{};
    bool fillsBlocks{false}; //!< whether its operations wait until a ledger cuts their block
    bool takesTurns{false};  //!< whether it runs only before or after others that do, as rounds do
    bool canWait{true};      //!< false: a trial cannot put its start off until LoadTrial::start
    /// Whether its flows are the only ones at the time. OutlineScenario sets it.
    bool isAlone{false};

    /// Gives the load the arrivals of a trial, in a resolved scenario. Null if it has an obstacle.
    std::function<void(ScenarioValue& resolved, const LoadTrial& trial)> setTrial{};

    /// Makes it last for a time [s] in the trial of another section's load. Null if the section's
    /// key `duration` does that.
    std::function<void(ScenarioValue& resolved, double seconds)> setDuration{};
};

/// @return the obstacle of a load with this value of the key `arrivals`; empty if there is none.
std::string FindArrivalObstacle(const std::string& arrivals);

/// Replaces the arrivals in a section, or in an entry of a list, by those of a trial.
void SetTrialArrivals(ScenarioValue& map, uint64_t senders, const LoadTrial& trial);

/// @return a time [s] as a value of a scenario.
ScenarioValue WriteSeconds(double seconds);

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_LOAD_H
