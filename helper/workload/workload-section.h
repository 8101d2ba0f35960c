/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_SECTION_H
#define WORKLOAD_SECTION_H

#include "ns3/round-reader.h"
#include "ns3/workload-operations.h"
#include "ns3/workload-spec.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// What `workload:` says in lists and maps. @ingroup iot-ledger
struct WorkloadSettings
{
    std::vector<std::string> gateways; //!< names of the peers that clients connect to in turn;
                                       //!< empty: all, organisation by organisation in turn
    OperationTable operations;         //!< which rounds can name
    WorkloadSpec workload;
    std::vector<RoundLocations> locations; //!< of the rounds
};

/// Reads `workload:`, and the Caliper files that it names, for the ledger that it loads.
/// @param chaincode of that ledger @param mayBeIdle whether there need be no rounds
/// @return whether the rounds are a Caliper file's @throws ScenarioError
bool ReadWorkload(ScenarioPoint& point,
                  const std::string& chaincode,
                  bool mayBeIdle,
                  WorkloadSettings& settings);

/// Puts the settings into a scenario that is printed, with the rounds of a Caliper file as its own.
void PrintWorkload(const WorkloadSettings& settings, ScenarioValue& printed);

/// Checks that the rounds name existing operations, whose arguments name existing clients, and give
/// them the arguments that they use. @param nodes names of all @throws ScenarioError
void CheckRounds(const WorkloadSettings& settings, const std::vector<std::string>& nodes);

/// Removes arguments that the operations do not use from a Caliper file's rounds, with a warning.
void DropUnusedArguments(WorkloadSettings& settings);

} // namespace iotledger
} // namespace ns3

#endif // WORKLOAD_SECTION_H
