/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_PARAMETERS_H
#define COST_PARAMETERS_H

#include "ns3/cost-rows.h"

#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
struct ScenarioValue;

/**
 * @return the rows of parameters.csv: each key with ScenarioKey::AsCost or AsSetting that applies
 * to the scenario, and each energy figure of a profile that a node uses. Internal.
 *
 * @param printed what ScenarioPoint::Print returns. A stored scenario therefore has the same rows
 * as the one that it was printed from.
 * @param idleRoles see CostDescription
 */
std::vector<ParameterRow> ListCostParameters(const ScenarioValue& printed,
                                             const NetworkDescription& network,
                                             const std::set<std::string>& idleRoles);

} // namespace iotledger
} // namespace ns3

#endif // COST_PARAMETERS_H
