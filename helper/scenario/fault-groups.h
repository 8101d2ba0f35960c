/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FAULT_GROUPS_H
#define FAULT_GROUPS_H

#include "ns3/link-degradation.h"
#include "ns3/node-fault.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return @p faults, with each one that names a site replaced by one for each node of the site.
/// A node's name hides a site's. @param nodes names of all @ingroup iot-ledger
/// Those of a degradation get the site's name in the field `site`.
/// @throws ScenarioError if a name in the field `from` selects nothing, or a degradation is wrong
std::vector<NodeFault> ResolveFaultGroups(const std::vector<NodeFault>& faults,
                                          const ScenarioFields& scenario,
                                          const std::vector<std::string>& nodes);

/// @return the nodes that the field `from` of a partition selects; all if it has none.
/// @throws ScenarioError if one of its names selects no node @ingroup iot-ledger
std::vector<std::string> FindOtherSide(const NodeFault& fault,
                                       const ScenarioFields& scenario,
                                       const std::vector<std::string>& nodes);

/// @return a warning for each entry of `faults:` that is a partition and separates no nodes, or
/// degrades the links of the only site. Its faults get it as the field `idle`. @ingroup iot-ledger
/// @param faults as PlaceNodeFaults returns them
std::vector<std::string> MarkIdleFaults(std::vector<NodeFault>& faults,
                                        const ScenarioFields& scenario,
                                        const std::vector<std::string>& nodes);

/// @return the warning that a partition or a degradation has no effect. @ingroup iot-ledger
std::string DescribeIdleFault(const NodeFault& fault);

/// @return the names in a fault's field `from`, as they are written. @ingroup iot-ledger
std::vector<std::string> ListOtherSide(const NodeFault& fault);

/// @return what the fields of a fault `degrade` say. @throws ScenarioError @ingroup iot-ledger
LinkDegradation ReadDegradation(const NodeFault& fault);

} // namespace iotledger
} // namespace ns3

#endif // FAULT_GROUPS_H
