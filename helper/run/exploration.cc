/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "exploration.h"

#include "ns3/fault-groups.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::vector<std::string> EXPLORED_TYPES{"crash",
                                              "link-down",
                                              "freeze",
                                              "stop",
                                              "partition",
                                              "degrade"};

/// @return the nodes that a name, a glob, a role or a site selects for a type of fault.
std::vector<std::string>
FindVictims(const ScenarioPoint& point, const std::string& type, const std::string& name)
{
    FaultTargets targets(point.GetNodeNames(), &point);
    std::vector<std::string> victims;
    for (const auto& glob : ExpandRole(name, point.GetParts().GetRoles()))
    {
        auto globs = targets.FindSite(glob);
        if (globs.empty())
        {
            globs = {glob};
        }
        std::vector<NodeFault> faults;
        for (const auto& own : globs)
        {
            faults.push_back({type, own, {}, Time(), Time(), {}});
        }
        try
        {
            for (const auto& fault :
                 PlaceNodeFaults(faults, point.GetParts(), point.GetNodeNames()))
            {
                victims.push_back(fault.node);
            }
        }
        catch (const ScenarioError&) // it selects none; the caller names the right key
        {
            continue;
        }
    }
    return victims;
}

void
ReadVictims(const ScenarioPoint& point, ExplorationLimits& limits)
{
    auto types = point.GetTexts("explore.types");
    for (const auto& type : types)
    {
        if (!std::ranges::contains(EXPLORED_TYPES, type))
        {
            point.Refuse("explore.types", ListNames(EXPLORED_TYPES, " or "), type);
        }
    }
    const auto names = point.GetTexts("explore.nodes");
    limits.areNodesChosen = !names.empty();
    std::set<std::pair<std::string, std::string>> known; // types and nodes
    for (const auto& name : names.empty() ? std::vector<std::string>{"*"} : names)
    {
        bool isFound = false;
        for (const auto& type : types.empty() ? EXPLORED_TYPES : types)
        {
            for (const auto& node : FindVictims(point, type, name))
            {
                isFound = true;
                if (known.emplace(type, node).second)
                {
                    limits.victims[type].push_back(node);
                }
            }
        }
        if (!isFound && limits.areNodesChosen)
        {
            const auto meant = FindMisspeltName(name, point.GetNodeNames());
            point.Refuse("explore.nodes",
                         "a node, a role or a site of the scenario",
                         name,
                         meant.empty() ? "" : "did you mean '" + meant + "'?");
        }
    }
}

std::vector<double>
ReadPeriod(const ScenarioPoint& point)
{
    constexpr const char* KEY = "explore.between";
    constexpr const char* EXPECTED = "a first and a later last time, such as [3s, 60s]";
    std::vector<double> period;
    for (const auto& text : point.GetTexts(KEY))
    {
        const auto time = quantity::ParseTime(text);
        if (!time || time->IsStrictlyNegative())
        {
            point.Refuse(KEY, EXPECTED, text);
        }
        period.push_back(time->GetSeconds());
    }
    if (!period.empty() && (period.size() != 2 || period[0] > period[1]))
    {
        point.Refuse(KEY, EXPECTED, "[" + ListNames(point.GetTexts(KEY), ", ") + "]");
    }
    return period;
}

class ExploreSection : public Section
{
  public:
    using Section::Section;

    void Check(ScenarioPoint& point) const override
    {
        ReadExplorationLimits(point);
    }
};

const ExploreSection EXPLORE_SECTION("explore");

} // namespace

ExplorationLimits
ReadExplorationLimits(const ScenarioPoint& point)
{
    const auto getText = [&point](const std::string& key) {
        return point.Find(key) ? point.GetText(key) : ScenarioSchema::Get(key).GetDefault();
    };
    const auto findSeconds = [&point](const std::string& key) {
        return point.Find(key) ? point.GetTime(key).GetSeconds() : -1;
    };
    ExplorationLimits limits;
    ReadVictims(point, limits);
    limits.faults = std::stoull(getText("explore.faults"));
    limits.between = ReadPeriod(point);
    limits.shortest = quantity::ParseTime(getText("explore.shortest"))->GetSeconds();
    limits.longest = findSeconds("explore.longest");
    limits.settle = findSeconds("explore.settle");
    if (limits.longest > 0 && limits.longest < limits.shortest)
    {
        point.Refuse("explore.longest",
                     "at least explore.shortest, " + getText("explore.shortest"));
    }
    return limits;
}

SectionDescription
DescribeExplore()
{
    using namespace keytable;
    SectionDescription section{"explore", {}};
    section.canBeCut = true;
    // clang-format off
    section.keys = {
        Own("explore.nodes", Form::TEXT, "",
            "Nodes that iot-ledger explore may hit with faults: names, wildcard patterns, roles, "
            "sites or leader. Default: all nodes that carry traffic or run a program. "
            "The section explore does not affect other commands.")
            .As(Shape::NAMES).Optional().NotSwept().AsOutput(),
        Own("explore.types", Form::TEXT, "",
            "Fault types to try: crash, link-down, freeze, stop, partition or degrade. Default: "
            "all six.").As(Shape::NAMES).Optional().NotSwept().AsOutput(),
        Structure("explore.between", Shape::TEXTS, "a first and a last time such as [3s, 60s]",
            "Period in which faults start, measured as faults[].at is. Default: from the moment "
            "when all clients have connected and subscribed, for as long as a fault still "
            "fits before explore.settle.").Optional().NotSwept().AsOutput(),
        Own("explore.faults", Form::COUNT, "3",
            "Maximum number of faults that a schedule adds to the scenario's own.")
            .UpTo(20).NotSwept().AsOutput(),
        Own("explore.shortest", Form::TIME, "50ms", "Minimum duration of a fault.")
            .AtLeast(MilliSeconds(1)).NotSwept().AsOutput(),
        Own("explore.longest", Form::TIME, "",
            "Maximum duration of a fault. Default: a third of the load's duration, and at most "
            "5min; but a fault that is to outlast a timer may be longer.")
            .AtLeast(MilliSeconds(1)).Optional().NotSwept().AsOutput(),
        Own("explore.settle", Form::TIME, "",
            "Time for recovery: all faults end at least this long before the shortest load does. "
            "Default: a third of the load's duration, and at most 5min.").Optional().NotSwept()
            .AsOutput(),
    };
    // clang-format on
    return section;
}

} // namespace iotledger
} // namespace ns3
