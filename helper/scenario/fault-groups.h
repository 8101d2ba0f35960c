/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FAULT_GROUPS_H
#define FAULT_GROUPS_H

#include "ns3/link-degradation.h"
#include "ns3/node-fault.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Finds the nodes that the names, globs and sites of faults select.
 *
 * A name or a glob is held only against the nodes that begin like it, so that many faults in a
 * large network take linear time. The indexes are built when they are first needed.
 */
class FaultTargets
{
  public:
    using Names = std::vector<std::string>;

    /// Both arguments outlive this. @param nodes names of all @param scenario null: no sites
    explicit FaultTargets(const Names& nodes, const ScenarioFields* scenario = nullptr);

    Names Match(const std::string& glob); //!< @return the nodes, in their order

    /// @return the nodes of a site; none if there is no such site, or a node has that name
    const Names& FindSite(const std::string& name);

    std::size_t CountSites() const;

    /// @return the nodes that the field `from` of a partition selects; all if it has none. Equal
    /// fields give the same object. @throws ScenarioError if one of its names selects no node
    const Names& FindOtherSide(const NodeFault& fault);

    /// Runs a step that finds the nodes of @p fault. While the scenario is read, its error does not
    /// keep other faults from being checked.
    void Attempt(const NodeFault& fault, const std::function<void()>& step) const;

  private:
    /// @return where @p name is in m_sorted, or would be
    std::vector<std::size_t>::const_iterator Seek(const std::string& name);

    const Names& m_nodes;
    const ScenarioFields* m_scenario;
    std::vector<std::size_t> m_sorted;    //!< places in m_nodes, by name
    std::map<std::string, Names> m_sites; //!< their nodes, by name
    std::map<std::string, Names> m_sides; //!< by the field `from`

    /// The same, without comparing long texts. It is never iterated.
    std::map<std::shared_ptr<const std::string>, const Names*> m_sharedSides;
};

/// @return @p faults, with each one that names a site replaced by one for each node of the site.
/// Those of a degradation get the site's name in the field `site`. @ingroup iot-ledger
/// @throws ScenarioError if a name in the field `from` selects nothing, or a degradation is wrong
std::vector<NodeFault> ResolveFaultGroups(const std::vector<NodeFault>& faults,
                                          FaultTargets& targets);

/// Does what PlaceNodeFaults of node-fault.h does, which defines it. @ingroup iot-ledger
std::vector<NodeFault> PlaceNodeFaults(const std::vector<NodeFault>& faults,
                                       const ScenarioParts& parts,
                                       FaultTargets& targets);

/// @return a warning for each entry of `faults:` that is a partition and separates no nodes, or
/// degrades the links of the only site. Its faults get the field `idle`. @ingroup iot-ledger
/// @param faults as PlaceNodeFaults returns them
std::vector<Diagnostic> MarkIdleFaults(std::vector<NodeFault>& faults, FaultTargets& targets);

/// @return the warning that a partition or a degradation has no effect. @ingroup iot-ledger
Diagnostic DescribeIdleFault(const NodeFault& fault);

/// @return the names in a fault's field `from`, as they are written. @ingroup iot-ledger
std::vector<std::string> ListOtherSide(const NodeFault& fault);

/// @return what the fields of a fault `degrade` say. @throws ScenarioError @ingroup iot-ledger
LinkDegradation ReadDegradation(const NodeFault& fault);

} // namespace iotledger
} // namespace ns3

#endif // FAULT_GROUPS_H
