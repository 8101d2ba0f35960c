/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EXPLORATION_H
#define EXPLORATION_H

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// What the section `explore` allows, with its defaults as far as they need no run. Internal.
struct ExplorationLimits
{
    /// The nodes that can suffer each allowed type of fault. A type without any is left out.
    std::map<std::string, std::vector<std::string>> victims;

    bool areNodesChosen{false};  //!< by `explore.nodes`
    uint64_t faults{0};          //!< the most in a schedule
    std::vector<double> between; //!< [s] the first and last start of a fault; empty: not set
    double shortest{0};          //!< [s]
    double longest{-1};          //!< [s] negative: not set
    double settle{-1};           //!< [s] negative: not set
};

/// @return the limits of a scenario, which need not have the section. @throws ScenarioError
ExplorationLimits ReadExplorationLimits(const ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif // EXPLORATION_H
