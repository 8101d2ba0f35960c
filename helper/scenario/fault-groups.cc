/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fault-groups.h"

#include "ns3/node-selection.h"
#include "ns3/scenario-fields.h"

#include <algorithm>
#include <iterator>
#include <sstream>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the nodes of the site @p name; none if there is no such site, or a node has that name.
std::vector<std::string>
FindNodesOfSite(const std::string& name,
                const ScenarioFields& scenario,
                const std::vector<std::string>& nodes)
{
    std::vector<std::string> found;
    if (!scenario.Find("network.topology.sites"))
    {
        return found;
    }
    std::vector<NodeSelection> earlier; // a node is at the first site that matches it
    for (const auto& site : scenario.GetEntries("network.topology.sites"))
    {
        const auto own = site.GetNodes("nodes");
        if (site.GetText("name") == name && std::count(nodes.begin(), nodes.end(), name) == 0)
        {
            std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(found), [&](auto& node) {
                const auto hasIt = [&](const auto& other) { return other.Matches(node); };
                return own.Matches(node) && std::none_of(earlier.begin(), earlier.end(), hasIt);
            });
            break;
        }
        earlier.push_back(own);
    }
    return found;
}

} // namespace

std::vector<NodeFault>
ResolveFaultGroups(const std::vector<NodeFault>& faults,
                   const ScenarioFields& scenario,
                   const std::vector<std::string>& nodes)
{
    std::vector<NodeFault> resolved;
    for (const auto& fault : faults)
    {
        if (fault.fields.count("from") > 0)
        {
            FindOtherSide(fault, scenario, nodes);
        }
        const auto ofSite = FindNodesOfSite(fault.node, scenario, nodes);
        for (const auto& node : ofSite.empty() ? std::vector{fault.node} : ofSite)
        {
            resolved.emplace_back(fault).node = node;
        }
    }
    return resolved;
}

std::vector<std::string>
FindOtherSide(const NodeFault& fault,
              const ScenarioFields& scenario,
              const std::vector<std::string>& nodes)
{
    const auto from = fault.fields.find("from");
    if (from == fault.fields.end())
    {
        return nodes;
    }
    std::vector<std::string> side;
    std::istringstream names(from->second);
    for (std::string name; std::getline(names, name);)
    {
        auto found = FindNodesOfSite(name, scenario, nodes);
        if (found.empty())
        {
            const NodeSelection glob({name});
            std::copy_if(nodes.begin(), nodes.end(), std::back_inserter(found), [&](auto& node) {
                return glob.Matches(node);
            });
        }
        if (found.empty())
        {
            throw ScenarioError(fault.location,
                                "faults[].from",
                                "a node or a site of the scenario",
                                name);
        }
        side.insert(side.end(), found.begin(), found.end());
    }
    return side;
}

} // namespace iotledger
} // namespace ns3
