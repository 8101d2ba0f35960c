/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FAULT_GROUPS_H
#define FAULT_GROUPS_H

#include "ns3/node-fault.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return @p faults, with each one that names a site replaced by one for each node of the site.
/// A node's name hides a site's. @param nodes names of all @ingroup iot-ledger
/// @throws ScenarioError if a name in the field `from` of a partition selects no node
std::vector<NodeFault> ResolveFaultGroups(const std::vector<NodeFault>& faults,
                                          const ScenarioFields& scenario,
                                          const std::vector<std::string>& nodes);

/// @return the nodes that the field `from` of a partition selects; all if it has none.
/// @throws ScenarioError if one of its names selects no node @ingroup iot-ledger
std::vector<std::string> FindOtherSide(const NodeFault& fault,
                                       const ScenarioFields& scenario,
                                       const std::vector<std::string>& nodes);

} // namespace iotledger
} // namespace ns3

#endif // FAULT_GROUPS_H
