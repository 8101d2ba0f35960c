/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COST_PROPERTIES_H
#define COST_PROPERTIES_H

#include "ns3/cost-rows.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;
struct ScenarioValue;

/// @return the rows of properties.csv; doc/trust.rst defines the properties. Internal.
/// @param printed what ScenarioPoint::Print returns
std::vector<PropertyRow> ListCostProperties(const ScenarioPoint& point,
                                            const ScenarioValue& printed,
                                            const NetworkDescription& network);

} // namespace iotledger
} // namespace ns3

#endif // COST_PROPERTIES_H
