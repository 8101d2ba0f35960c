/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORK_RHYTHM_H
#define WORK_RHYTHM_H

#include "ns3/nstime.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;
struct NodeGroup;

/// When a node works, which decides over what time its battery's life is measured.
/// @ingroup iot-ledger
struct WorkRhythm
{
    static constexpr int64_t WARM_UP_DIVISOR = 5; //!< of a load's duration, by default

    // The patterns of battery.csv.
    static constexpr std::string_view PERIODIC = "periodic";
    static constexpr std::string_view IRREGULAR = "irregular";
    static constexpr std::string_view RANDOM = "random";
    static constexpr std::string_view PROGRAM = "program";

    std::string_view section{}; //!< whose duration it works for; empty: none
    std::string_view pattern{}; //!< empty: not known
    Time cycle{};               //!< zero: not known
    Time keepAlive{};           //!< zero: no pings, or the same ones in each cycle
    Time startSpread{};         //!< the part of the duration in which the nodes start

    std::string arrivals{}; //!< as the key of that name has it; empty: the node has no schedule
    Time interval{};        //!< mean, between two arrivals; zero: not known
    uint64_t batch{1};      //!< arrivals in a cycle
    bool sleeps{false};     //!< it is in deep sleep between cycles, by its key `sleep`
    bool isRecorded{false}; //!< its load follows a recording, or all load that it serves does
    double rate{0};         //!< [1/s] of its arrivals in the long run; 0: not known

    /// @return results.warmUp if that is set, and else zero for a recording. Nothing: the warm-up
    /// is a fifth of the load.
    std::optional<Time> FindWarmUp(const ScenarioFields& scenario) const;

    /// @return whether there are groups, and all have `arrivals: recorded`.
    static bool AreRecorded(const std::vector<ScenarioFields>& groups);

    /// @return the rhythm of a group that has the keys of arrivals, without pings.
    /// @param section outlives the result @param batch arrivals in a cycle
    static WorkRhythm OfArrivals(std::string_view section,
                                 const ScenarioFields& group,
                                 uint64_t batch = 1);

    /// @return the same of a group that has been read.
    static WorkRhythm OfArrivals(std::string_view section, const NodeGroup& group);
};

} // namespace iotledger
} // namespace ns3

#endif /* WORK_RHYTHM_H */
