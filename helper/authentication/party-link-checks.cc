/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-section.h"

#include "ns3/link-nats.h"
#include "ns3/name-list.h"
#include "ns3/network-section.h"
#include "ns3/node-plan.h"
#include "ns3/scenario-point.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <ranges>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

const NodeSet&
GetPartyNodes(const ScenarioPoint& point, const std::string& party)
{
    const auto& plan = point.Get<NodePlan>();
    return plan.GetSets()[plan.FindRole(party).front()];
}

/// @return whether @p holds for the name of some node of a set.
bool
HoldsForSomeNode(const NodeSet& nodes, const std::function<bool(const std::string&)>& holds)
{
    return std::ranges::any_of(std::views::iota(uint64_t{0}, nodes.names.count),
                               [&](uint64_t index) { return holds(nodes.names.Get(index)); });
}

} // namespace

void
CheckPartyLinks(const ScenarioPoint& point)
{
    const AuthenticationScheme scheme = point.Get<AuthenticationSettings>().GetChosen();
    const auto profile = point.FindText("network.link.profile");
    const auto* trunk = point.FindWritten("network.trunk");
    if (scheme.GetParties().size() < 3 || profile.empty() || profile == "none" ||
        (trunk && DescribesLink(*trunk)))
    {
        return;
    }
    NodeIndex described;
    described.Add(SelectStations(point));
    for (const auto& entry : point.GetEntries("network.links"))
    {
        if (DescribesLink(entry.GetValue()))
        {
            described.Add(entry.GetNodes("nodes"));
        }
    }
    const auto isDescribed = [&](const std::string& node) { return !described.Find(node).empty(); };
    std::vector<std::string> answering;
    for (const auto& party : scheme.GetParties())
    {
        if (const auto& nodes = GetPartyNodes(point, party); nodes.hasTrunk)
        {
            if (HoldsForSomeNode(nodes, isDescribed))
            {
                return;
            }
            answering.push_back(party);
        }
    }
    if (!answering.empty())
    {
        point.Refuse(
            "network.link.profile",
            "a link also for " + ListNames(answering, " and ") +
                " in a scheme of three or more parties",
            profile,
            Format("add {{ nodes: \"{}*\", profile: {} }} to network.links for a radio, or "
                   "describe their wires in network.trunk",
                   answering.back(),
                   profile));
    }
}

void
CheckPartyNats(const ScenarioPoint& point)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    const bool usesTcp = settings.chosen == AuthenticationSettings::TLS ||
                         point.GetText("authentication.transport") == "tcp";
    const LinkNats nats(point);
    if (!usesTcp || nats.FindKey().empty() || !point.GetFlag("network.natFiltering"))
    {
        return;
    }
    const AuthenticationScheme scheme = settings.GetChosen();
    std::set<std::pair<std::string, std::string>> connected;
    for (const auto& step : scheme.GetSteps())
    {
        if (step.to.empty() || !connected.insert(std::minmax(step.from, step.to)).second)
        {
            continue;
        }
        const auto& nodes = GetPartyNodes(point, step.to);
        const auto general = FindGeneralLink(point, nodes);
        const auto hasNat = [&](const auto& node) { return nats.Find(node, general).has_value(); };
        if (HoldsForSomeNode(nodes, hasNat))
        {
            point.Refuse(nats.FindKey(),
                         Format("no NAT in front of {}, to which {} opens a TCP connection",
                                step.to,
                                step.from),
                         "natTimeout",
                         Format("a NAT blocks that, which is not simulated; let {} send first, or "
                                "set network.natFiltering: false for a forwarded port",
                                step.to));
        }
    }
}

} // namespace iotledger
} // namespace ns3
