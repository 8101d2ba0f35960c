/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fault-groups.h"

#include "ns3/node-selection.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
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
        const auto ofSite = FindNodesOfSite(fault.node, scenario, nodes);
        if (fault.type == "degrade")
        {
            ReadDegradation(fault);
            for (const auto& name : ListOtherSide(fault))
            {
                if (ofSite.empty())
                {
                    throw ScenarioError(fault.location,
                                        "faults[].node",
                                        "a site, because the field from is set",
                                        fault.node,
                                        "a node has only one link");
                }
                if (name == fault.node || FindNodesOfSite(name, scenario, nodes).empty())
                {
                    throw ScenarioError(fault.location, "faults[].from", "another site", name);
                }
            }
        }
        else if (fault.fields.count("from") > 0)
        {
            FindOtherSide(fault, scenario, nodes);
        }
        for (const auto& node : ofSite.empty() ? std::vector{fault.node} : ofSite)
        {
            resolved.emplace_back(fault).node = node;
            if (fault.type == "degrade" && !ofSite.empty())
            {
                resolved.back().fields["site"] = fault.node;
            }
        }
    }
    return resolved;
}

std::vector<std::string>
FindOtherSide(const NodeFault& fault,
              const ScenarioFields& scenario,
              const std::vector<std::string>& nodes)
{
    if (fault.fields.count("from") == 0)
    {
        return nodes;
    }
    std::vector<std::string> side;
    for (const auto& name : ListOtherSide(fault))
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

std::vector<std::string>
MarkIdleFaults(std::vector<NodeFault>& faults,
               const ScenarioFields& scenario,
               const std::vector<std::string>& nodes)
{
    std::map<uint64_t, std::vector<NodeFault*>> entries; // by the field `group`
    for (auto& fault : faults)
    {
        if (fault.type == "partition" || fault.type == "degrade")
        {
            entries[std::stoull(fault.fields.at("group"))].push_back(&fault);
        }
    }
    std::vector<std::string> warnings;
    for (const auto& [number, entry] : entries)
    {
        const NodeFault& first = *entry.front();
        std::set<std::string> group;
        bool isOfSites = true;
        for (const auto* fault : entry)
        {
            group.insert(fault->node);
            isOfSites = isOfSites && fault->fields.count("site") > 0;
        }
        bool isIdle = isOfSites && scenario.Find("network.topology.sites")->items.size() == 1;
        if (first.type == "partition")
        {
            const auto others = FindOtherSide(first, scenario, nodes);
            isIdle = std::all_of(others.begin(), others.end(), [&group](const auto& node) {
                return group.count(node) > 0;
            });
        }
        if (isIdle)
        {
            warnings.push_back(DescribeIdleFault(first));
            for (auto* fault : entry)
            {
                fault->fields["idle"] = warnings.back();
            }
        }
    }
    return warnings;
}

std::string
DescribeIdleFault(const NodeFault& fault)
{
    const char* text = fault.type != "partition"
                           ? "the degradation has no effect, because there is no other site"
                       : fault.fields.count("from") > 0
                           ? "the partition has no effect, because from selects only nodes that "
                             "node selects too"
                           : "the partition has no effect, because node selects all nodes";
    return fault.location.ToString() + ": faults[].node: " + text;
}

std::vector<std::string>
ListOtherSide(const NodeFault& fault)
{
    const auto from = fault.fields.find("from");
    std::istringstream lines(from == fault.fields.end() ? "" : from->second);
    std::vector<std::string> names;
    for (std::string name; std::getline(lines, name);)
    {
        names.push_back(name);
    }
    return names;
}

LinkDegradation
ReadDegradation(const NodeFault& fault)
{
    bool hasAny = false;
    const auto read = [&](const std::string& field, auto parse, auto isValid, const char* what) {
        const auto text = fault.fields.find(field);
        const bool isSet = text != fault.fields.end();
        auto value = isSet ? parse(text->second) : std::nullopt;
        if (isSet && (!value || !isValid(*value)))
        {
            throw ScenarioError(fault.location, "faults[]." + field, what, text->second);
        }
        hasAny = hasAny || isSet;
        return value;
    };
    const auto isDelay = [](const Time& delay) { return delay.IsPositive() && delay <= Hours(1); };
    const auto isShare = [](double loss) { return loss >= 0 && loss <= 1; };
    const auto isRate = [](const DataRate& rate) { return rate.GetBitRate() > 0; };
    LinkDegradation degradation{
        read("delay", quantity::ParseTime, isDelay, "a time from 0s to 1h").value_or(Time()),
        read("loss", quantity::ParseShare, isShare, "a number from 0 to 1").value_or(0),
        read("maxRate", quantity::ParseRate, isRate, "a rate above 0 such as 1Mbps")};
    if (!hasAny)
    {
        throw ScenarioError(fault.location,
                            "faults[].type",
                            "delay, loss or maxRate with degrade",
                            "none of them");
    }
    return degradation;
}

} // namespace iotledger
} // namespace ns3
