/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "packet-needs.h"

#include "ns3/key-needs.h"
#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/value-takers.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <tuple>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return the share of packets that a fault drops at random; 0 if it drops all.
double
GetRandomLoss(const NodeFault& fault)
{
    const auto text = fault.fields.find("loss");
    const double loss =
        text == fault.fields.end() ? 0 : quantity::ParseNumber(text->second).value_or(0);
    return loss < 1 ? loss : 0;
}

bool
IsVeryAsymmetric(const LinkDescription& link)
{
    // From this ratio of the two rates on, the acknowledgments of a transfer take a sixth of the
    // slower direction: 52 B for two segments of 1,500 B.
    constexpr uint64_t RATIO = 10;
    if (!link.rate || !link.downRate)
    {
        return false;
    }
    return std::max(*link.rate, *link.downRate).GetBitRate() / RATIO >=
           std::min(*link.rate, *link.downRate).GetBitRate();
}

bool
MayBeDroppedSilently(const NodeDescription& nodes)
{
    const auto& rhythm = nodes.set->rhythm;
    return nodes.nat && nodes.nat->action == "drop" && !rhythm.sleeps &&
           (rhythm.keepAlive.IsZero() || rhythm.keepAlive >= nodes.nat->timeout);
}

/// @return how many links between switches there are between two nodes, at most.
uint32_t
CountTrunks(const std::string& topology, const NodeDescription& one, const NodeDescription& other)
{
    if (topology == "tree") // nodes with a trunk are at the core
    {
        return (one.set->hasTrunk ? 0 : 1) + (other.set->hasTrunk ? 0 : 1);
    }
    return one.site == other.site ? 0 : 1;
}

} // namespace

bool
PacketNeeds::ArePossible(const ScenarioPoint& point)
{
    if (!point.GetFlag("network.autoPackets") || !HasFidelity(point, "message"))
    {
        return false;
    }
    const auto isSuspect = [](const ScenarioFields& link, const std::string& prefix) {
        return (link.Find(prefix + "loss") && link.GetNumber(prefix + "loss") > 0) ||
               link.Find(prefix + "duty") || link.Find(prefix + "downRate") ||
               link.Find(prefix + "natTimeout");
    };
    const auto isSuspectEntry = [&](const ScenarioFields& entry) { return isSuspect(entry, ""); };
    const auto losesPackets = [](const NodeFault& fault) { return GetRandomLoss(fault) > 0; };
    return isSuspect(point, "network.link.") || isSuspect(point, "network.trunk.") ||
           std::ranges::any_of(point.GetEntries("network.links"), isSuspectEntry) ||
           std::ranges::any_of(point.GetNodeFaults(), losesPackets);
}

bool
PacketNeeds::IsTooLossy(double loss)
{
    constexpr double ROUNDING = 1e-9;
    return loss > MOST_LOSS + ROUNDING && loss < 1;
}

PacketNeeds::PacketNeeds(const ScenarioPoint& point, const NetworkDescription& network)
    : m_network(&network),
      m_trunkSurvival(1 - point.GetNumber("network.trunk.loss"))
{
    if (!ArePossible(point))
    {
        return;
    }
    for (const auto& nodes : network.GetGroups())
    {
        const auto& link = nodes.link;
        const bool isSpecial = (link.radio && link.radio->HasDutyCycle()) ||
                               IsVeryAsymmetric(link) || MayBeDroppedSilently(nodes);
        m_groups.emplace_back().link = {1 - link.loss, isSpecial};
    }
    ReadFaults(point);
    FindPartners(point);
    const auto isIncluded = [this](const NodeDescription& nodes) { return Includes(nodes); };
    if (std::ranges::none_of(network.GetGroups(), isIncluded))
    {
        m_groups.clear();
    }
}

bool
PacketNeeds::IsEmpty() const
{
    return m_groups.empty();
}

bool
PacketNeeds::Includes(const NodeDescription& nodes) const
{
    if (IsEmpty())
    {
        return false;
    }
    const Group& group = m_groups[GetPlace(nodes)];
    return group.hasPartner && (group.GetWorstLink() + group.beyond).NeedsPackets();
}

bool
PacketNeeds::Includes(const std::string& node) const
{
    const auto* nodes = IsEmpty() ? nullptr : m_network->Find(node);
    return nodes && Includes(*nodes) &&
           (GetLink(node, *nodes) + m_groups[GetPlace(*nodes)].beyond).NeedsPackets();
}

bool
PacketNeeds::Includes(const std::string& one, const std::string& other, uint32_t trunks) const
{
    const auto* first = IsEmpty() ? nullptr : m_network->Find(one);
    const auto* second = first ? m_network->Find(other) : nullptr;
    return second &&
           (GetLink(one, *first) + GetTrunks(*first, *second, trunks) + GetLink(other, *second))
               .NeedsPackets();
}

void
PacketNeeds::ReadFaults(const ScenarioPoint& point)
{
    std::set<std::pair<std::string, std::string>> ofSites; // each node of a site has its fault
    for (const auto& fault : point.GetNodeFaults())
    {
        const double survival = 1 - GetRandomLoss(fault);
        const auto* nodes = survival < 1 ? m_network->Find(fault.node) : nullptr;
        if (!nodes)
        {
            continue;
        }
        const auto site = fault.fields.find("site");
        if (site == fault.fields.end())
        {
            const double own = m_nodeFaults.try_emplace(fault.node, 1).first->second *= survival;
            auto& worst = m_groups[GetPlace(*nodes)].faultSurvival;
            worst = std::min(worst, own);
        }
        else if (ofSites.emplace(site->second, fault.fields.at("group")).second)
        {
            m_siteFaults.try_emplace(site->second, 1).first->second *= survival;
        }
    }
}

void
PacketNeeds::FindPartners(const ScenarioPoint& point)
{
    const ValueTakers takers(point, *m_network);
    const ScenarioUse& use = takers.GetUse();

    // Groups that differ only in their links have the same partners, so each kind is asked once.
    struct Kind
    {
        std::vector<const NodeDescription*> groups;
        uint64_t count{0};
        Stretch worstLink;
    };

    std::map<std::tuple<std::string, std::string, bool, bool, bool>, Kind> kinds;
    for (const auto& nodes : m_network->GetGroups())
    {
        if (use.Get(nodes).connections != RoleUse::Connections::NONE)
        {
            Kind& kind = kinds[{nodes.set->role,
                                nodes.site,
                                nodes.broker.has_value(),
                                nodes.ledger.organizations.empty(),
                                nodes.link.hasPackets}];
            kind.groups.push_back(&nodes);
            kind.count += nodes.count;
            kind.worstLink.KeepWorse(m_groups[GetPlace(nodes)].GetWorstLink());
        }
    }
    const auto& topology = point.GetText("network.topology.type");
    for (const auto& [traits, kind] : kinds)
    {
        const auto& own = *kind.groups.front();
        Group found;
        for (const auto& [otherTraits, otherKind] : kinds)
        {
            const auto& other = *otherKind.groups.front();
            const bool isAlone = &otherKind == &kind && kind.count == 1;
            if (!isAlone && !(own.link.hasPackets && other.link.hasPackets) &&
                use.MayConnect(own, other))
            {
                const auto trunks = GetTrunks(own, other, CountTrunks(topology, own, other));
                found.beyond.KeepWorse(trunks + otherKind.worstLink);
                found.hasPartner = true;
            }
        }
        for (const auto* nodes : kind.groups)
        {
            m_groups[GetPlace(*nodes)].beyond = found.beyond;
            m_groups[GetPlace(*nodes)].hasPartner = found.hasPartner;
        }
    }
}

std::size_t
PacketNeeds::GetPlace(const NodeDescription& nodes) const
{
    return static_cast<std::size_t>(&nodes - m_network->GetGroups().data());
}

PacketNeeds::Stretch
PacketNeeds::GetLink(const std::string& node, const NodeDescription& nodes) const
{
    const auto fault = m_nodeFaults.find(node);
    return m_groups[GetPlace(nodes)].link +
           Stretch{fault == m_nodeFaults.end() ? 1 : fault->second};
}

PacketNeeds::Stretch
PacketNeeds::GetTrunks(const NodeDescription& one,
                       const NodeDescription& other,
                       uint32_t count) const
{
    Stretch trunks{std::pow(m_trunkSurvival, count)};
    for (const auto* nodes : {&one, &other})
    {
        const auto fault = m_siteFaults.find(nodes->site);
        trunks.survival *= count > 0 && fault != m_siteFaults.end() ? fault->second : 1;
    }
    return trunks;
}

PacketNeeds::Stretch
PacketNeeds::Stretch::operator+(const Stretch& other) const
{
    return {survival * other.survival, isSpecial || other.isSpecial};
}

void
PacketNeeds::Stretch::KeepWorse(const Stretch& other)
{
    survival = other.survival > 0 ? std::min(survival, other.survival) : survival;
    isSpecial = isSpecial || other.isSpecial;
}

bool
PacketNeeds::Stretch::NeedsPackets() const
{
    return isSpecial || IsTooLossy(1 - survival);
}

PacketNeeds::Stretch
PacketNeeds::Group::GetWorstLink() const
{
    return link + Stretch{faultSurvival};
}

} // namespace iotledger
} // namespace ns3
