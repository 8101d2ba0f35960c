/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fault-groups.h"

#include "ns3/error-recovery.h"
#include "ns3/node-selection.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <sstream>

namespace ns3
{
namespace iotledger
{

FaultTargets::FaultTargets(const Names& nodes, const ScenarioFields* scenario)
    : m_nodes(nodes),
      m_scenario(scenario)
{
}

std::vector<std::size_t>::const_iterator
FaultTargets::Seek(const std::string& name)
{
    if (m_sorted.empty())
    {
        m_sorted.resize(m_nodes.size());
        std::iota(m_sorted.begin(), m_sorted.end(), 0);
        std::stable_sort(m_sorted.begin(), m_sorted.end(), [this](auto one, auto other) {
            return m_nodes[one] < m_nodes[other];
        });
    }
    return std::partition_point(m_sorted.cbegin(), m_sorted.cend(), [&](auto place) {
        return m_nodes[place] < name;
    });
}

FaultTargets::Names
FaultTargets::Match(const std::string& glob)
{
    const auto start = glob.substr(0, glob.find_first_of("*?[\\"));
    const auto length = start == glob ? std::string::npos : start.size(); // that is compared
    const NodeSelection selection({glob});
    std::vector<std::size_t> places;
    for (auto place = Seek(start);
         place != m_sorted.end() && m_nodes[*place].compare(0, length, start) == 0;
         ++place)
    {
        if (selection.Matches(m_nodes[*place]))
        {
            places.push_back(*place);
        }
    }
    std::sort(places.begin(), places.end());
    Names names;
    names.reserve(places.size());
    for (const auto place : places)
    {
        names.push_back(m_nodes[place]);
    }
    return names;
}

std::size_t
FaultTargets::CountSites() const
{
    const auto* sites = m_scenario ? m_scenario->Find("network.topology.sites") : nullptr;
    return sites ? sites->items.size() : 0;
}

const FaultTargets::Names&
FaultTargets::FindSite(const std::string& name)
{
    static const Names none;
    if (m_sites.empty() && CountSites() > 0)
    {
        NodeIndex index;
        std::vector<Names*> members;
        for (const auto& site : m_scenario->GetEntries("network.topology.sites"))
        {
            index.Add(site.GetNodes("nodes"));
            members.push_back(&m_sites[site.GetText("name")]);
        }
        for (const auto& node : m_nodes)
        {
            if (const auto sites = index.Find(node); !sites.empty())
            {
                members[sites.front()]->push_back(node); // the first site that matches it
            }
        }
    }
    const auto site = m_sites.find(name);
    if (site == m_sites.end())
    {
        return none;
    }
    const auto node = Seek(name);
    return node != m_sorted.end() && m_nodes[*node] == name ? none : site->second;
}

const FaultTargets::Names&
FaultTargets::FindOtherSide(const NodeFault& fault)
{
    if (!fault.otherSide)
    {
        return m_nodes;
    }
    auto& shared = m_sharedSides[fault.otherSide];
    if (shared)
    {
        return *shared;
    }
    if (const auto known = m_sides.find(*fault.otherSide); known != m_sides.end())
    {
        shared = &known->second;
        return *shared;
    }
    Names side;
    for (const auto& name : ListOtherSide(fault))
    {
        const auto& ofSite = FindSite(name);
        const auto found = ofSite.empty() ? Match(name) : ofSite;
        if (found.empty())
        {
            throw ScenarioError(DiagnosticCode::UNKNOWN_NODE,
                                fault.location,
                                "faults[].from",
                                "a node or a site of the scenario",
                                name);
        }
        side.insert(side.end(), found.begin(), found.end());
    }
    shared = &m_sides.emplace(*fault.otherSide, std::move(side)).first->second;
    return *shared;
}

void
FaultTargets::Attempt(const NodeFault& fault, const std::function<void()>& step) const
{
    if (!m_scenario)
    {
        step();
        return;
    }
    auto& recovery = m_scenario->GetRecovery();
    recovery.Attempt([&] {
        recovery.DependOn("network.topology.sites[].name");
        recovery.DependOnNodes(fault.otherSide ? "*" : fault.node);
        step();
    });
}

std::vector<NodeFault>
ResolveFaultGroups(const std::vector<NodeFault>& faults, FaultTargets& targets)
{
    std::vector<NodeFault> resolved;
    const std::string* wrongSide = nullptr; // whose error is known; an entry's faults are adjacent
    for (const auto& fault : faults)
    {
        if (wrongSide && wrongSide == fault.otherSide.get())
        {
            continue;
        }
        targets.Attempt(fault, [&] {
            const auto& ofSite = targets.FindSite(fault.node);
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
                    if (name == fault.node || targets.FindSite(name).empty())
                    {
                        throw ScenarioError(fault.location, "faults[].from", "another site", name);
                    }
                }
            }
            else if (fault.otherSide)
            {
                wrongSide = fault.otherSide.get();
                targets.FindOtherSide(fault);
                wrongSide = nullptr;
            }
            for (const auto& node : ofSite.empty() ? std::vector{fault.node} : ofSite)
            {
                resolved.emplace_back(fault).node = node;
                if (fault.type == "degrade" && !ofSite.empty())
                {
                    resolved.back().fields["site"] = fault.node;
                }
            }
        });
    }
    return resolved;
}

std::vector<Diagnostic>
MarkIdleFaults(std::vector<NodeFault>& faults, FaultTargets& targets)
{
    std::map<uint64_t, std::vector<NodeFault*>> entries; // by the field `group`
    for (auto& fault : faults)
    {
        if (fault.type == "partition" || fault.type == "degrade")
        {
            entries[std::stoull(fault.fields.at("group"))].push_back(&fault);
        }
    }
    std::vector<Diagnostic> warnings;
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
        bool isIdle = isOfSites && targets.CountSites() == 1;
        if (first.type == "partition")
        {
            const auto& others = targets.FindOtherSide(first);
            isIdle = std::all_of(others.begin(), others.end(), [&group](const auto& node) {
                return group.count(node) > 0;
            });
        }
        if (isIdle)
        {
            warnings.push_back(DescribeIdleFault(first));
            for (auto* fault : entry)
            {
                fault->fields["idle"] = "true";
            }
        }
    }
    return warnings;
}

Diagnostic
DescribeIdleFault(const NodeFault& fault)
{
    const char* text =
        fault.type != "partition" ? "the degradation has no effect, because there is no other site"
        : fault.otherSide ? "the partition has no effect, because from selects only nodes that "
                            "node selects too"
                          : "the partition has no effect, because node selects all nodes";
    return Diagnostic::Because(DiagnosticCode::IDLE_FAULT, fault.location, "faults[].node", text);
}

std::vector<std::string>
ListOtherSide(const NodeFault& fault)
{
    std::istringstream lines(fault.otherSide ? *fault.otherSide : "");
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
