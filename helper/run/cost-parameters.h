/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_PARAMETERS_H
#define COST_PARAMETERS_H

#include "ns3/cost-rows.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;

/**
 * @return the rows of parameters.csv: each key with ScenarioKey::AsCost or AsSetting, and each
 * energy figure of a profile, that a node takes (see ValueTakers). Internal.
 *
 * They follow from what ScenarioPoint::Print returns. A stored scenario therefore has the same rows
 * as the one that it was printed from.
 */
std::vector<ParameterRow> ListCostParameters(const ScenarioPoint& point,
                                             const NetworkDescription& network);

} // namespace iotledger
} // namespace ns3

#endif // COST_PARAMETERS_H
