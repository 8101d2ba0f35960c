/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "network-description.h"

#include "ns3/abort.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"

#include <tuple>

namespace ns3
{
namespace iotledger
{
namespace
{

/// What can tell a node from the others of its NodeSet.
struct NodeTraits
{
    std::optional<std::size_t> site;
    std::optional<std::size_t> host;
    std::optional<std::size_t> cell;
    std::vector<std::size_t> links;
    std::optional<uint32_t> broker;
    const LedgerAccess* ledger;

    bool operator<(const NodeTraits& other) const
    {
        return std::tie(site, host, cell, links, broker, *ledger) < std::tie(other.site,
                                                                             other.host,
                                                                             other.cell,
                                                                             other.links,
                                                                             other.broker,
                                                                             *other.ledger);
    }
};

/// Works out what the entries of a scenario that select nodes by name say of a node.
class NodeResolver
{
  public:
    NodeResolver(const ScenarioPoint& point, const NodePlan& plan)
        : m_point(point),
          m_network(point.Get<NetworkSettings>()),
          m_plan(plan),
          m_hosts(m_network.hosts),
          m_cells(plan.GetCells()),
          m_linkEntries(m_network.links),
          m_links(point, 0),
          m_nats(point)
    {
        if (point.GetText("network.topology.type") == "sites")
        {
            m_sites = NodeIndex(m_network.sites);
        }
    }

    /// @return whether the nodes of a set that have the same broker have the same traits.
    bool DifferOnlyInBroker(const NodeSet& set) const
    {
        const auto& stem = set.names.stem;
        return set.access.empty() && !m_sites.MaySelectByNumber(stem) &&
               !m_hosts.MaySelectByNumber(stem) && !m_cells.MaySelectByNumber(stem) &&
               !m_linkEntries.MaySelectByNumber(stem);
    }

    /// @param index of the node in @p set
    NodeTraits FindTraits(const NodeSet& set, uint64_t index) const
    {
        static const LedgerAccess none;
        const auto name = set.names.Get(index);
        return {m_sites.FindFirst(name),
                m_hosts.FindFirst(name),
                m_cells.FindFirst(name),
                m_links.FindEntries(name),
                set.findBroker ? set.findBroker(index) : std::nullopt,
                set.access.empty() ? &none : &set.access[index]};
    }

    /// @return a group without nodes. @param name of a node that has these traits
    NodeDescription Describe(const NodeSet& set,
                             const NodeTraits& traits,
                             const std::string& name) const
    {
        NodeDescription group;
        group.set = &set;
        group.site = traits.site ? m_network.sites[*traits.site].name : "";
        group.host = &m_network.hosts[traits.host.value_or(m_network.hosts.size() - 1)];
        const auto& batteries = m_point.Get<BatterySpecs>();
        if (const auto battery = batteries.find(group.host->name); battery != batteries.end())
        {
            group.battery = &battery->second;
        }
        group.generalLink = FindGeneralLink(m_point, set);
        group.link = traits.cell ? m_plan.GetCells()[*traits.cell].link
                                 : DescribeLink(group.generalLink, traits.links, name);
        group.linkEntries = traits.links;
        group.nat = m_nats.Find(name, group.generalLink);
        group.broker = traits.broker;
        group.ledger = *traits.ledger;
        return group;
    }

  private:
    LinkDescription DescribeLink(GeneralLink general,
                                 const std::vector<std::size_t>& entries,
                                 const std::string& name) const
    {
        const std::string keys = general == GeneralLink::TRUNK ? "network.trunk." : "network.link.";
        auto link = m_links.Describe(entries,
                                     general,
                                     {m_point.GetRate(keys + "rate"),
                                      m_point.GetTime(keys + "delay"),
                                      m_point.GetNumber(keys + "loss")});
        link.hasPackets =
            HasPackets(m_network.links, m_linkEntries, m_point.GetText("network.fidelity"), name);
        return link;
    }

    const ScenarioPoint& m_point;
    const NetworkSettings& m_network;
    const NodePlan& m_plan;
    NodeIndex m_sites; //!< empty if the topology has none
    NodeIndex m_hosts;
    NodeIndex m_cells;
    NodeIndex m_linkEntries; //!< of `network.links`
    AccessLinks m_links;
    LinkNats m_nats;
};

/// Adds a node to a group. @param number greater than those of its other nodes
void
AddNodeNumber(NodeDescription& group, uint64_t number)
{
    ++group.count;
    if (!group.numbers.empty())
    {
        auto& numbers = group.numbers.back();
        if (numbers.first == numbers.last || number - numbers.last == numbers.step)
        {
            numbers.step = number - numbers.last;
            numbers.last = number;
            return;
        }
    }
    group.numbers.push_back({number, number, 1});
}

} // namespace

std::string
NodeDescription::GetFirstName() const
{
    return set->names.Get(numbers.front().first - set->names.first);
}

std::string
NodeDescription::GetNames() const
{
    if (count == 1)
    {
        return GetFirstName();
    }
    std::string list;
    for (const auto& [first, last, step] : numbers)
    {
        list += (list.empty() ? "" : ",") + std::to_string(first);
        if (last == first)
        {
            continue;
        }
        const bool isPair = step > 1 && last - first == step;
        list += (isPair ? "," : "-") + std::to_string(last);
        if (step > 1 && !isPair)
        {
            list += "/" + std::to_string(step);
        }
    }
    return set->names.stem + "[" + list + "]" + set->names.suffix;
}

NetworkDescription::NetworkDescription(const ScenarioPoint& point, Extent extent)
    : m_plan(point.Get<NodePlan>())
{
    if (point.FindText("mqtt.brokerChoice") == "site" &&
        point.GetText("network.topology.type") == "sites")
    {
        m_plan.PreferLocalBrokers(NodeIndex(point.Get<NetworkSettings>().sites));
    }
    const auto& sections = point.GetParts().GetAll();
    for (const auto* section : sections)
    {
        Section::Get(section->name).Assign(point, m_plan);
    }
    GroupNodes(point);
    m_packetNeeds = PacketNeeds(point, *this);
    if (extent == Extent::NODES)
    {
        return;
    }
    for (const auto* section : sections)
    {
        Section::Get(section->name).Describe(point, *this);
    }
}

const std::vector<NodeDescription>&
NetworkDescription::GetGroups() const
{
    return m_groups;
}

const NodeDescription*
NetworkDescription::Find(const std::string& node) const
{
    const auto found = m_plan.Locate(node);
    return found ? &m_groups[m_places[found->first][found->second]] : nullptr;
}

const NodeDescription&
NetworkDescription::Get(const std::string& node) const
{
    const auto* group = Find(node);
    NS_ABORT_MSG_IF(!group, "the scenario has no node " << node);
    return *group;
}

const PacketNeeds&
NetworkDescription::GetPacketNeeds() const
{
    return m_packetNeeds;
}

std::map<std::string, CsvTable>
NetworkDescription::MakeTables(std::optional<uint64_t> run) const
{
    std::map<std::string, CsvTable> tables;
    for (const auto& [description, add] : m_rows)
    {
        auto& table =
            tables.try_emplace(description->name, MakeCsvTable(*description)).first->second;
        if (run)
        {
            add(table, *run);
        }
    }
    return tables;
}

void
NetworkDescription::GroupNodes(const ScenarioPoint& point)
{
    const NodeResolver resolver(point, m_plan);
    for (const auto& set : m_plan.GetSets())
    {
        std::map<NodeTraits, uint32_t> groups; // places in m_groups
        const auto findGroup = [&](uint64_t index) {
            const auto [group, isNew] = groups.try_emplace(resolver.FindTraits(set, index),
                                                           static_cast<uint32_t>(m_groups.size()));
            const auto& [traits, place] = *group;
            if (isNew)
            {
                m_groups.push_back(resolver.Describe(set, traits, set.names.Get(index)));
            }
            return place;
        };
        const bool brokerDecides = resolver.DifferOnlyInBroker(set);
        std::vector<std::optional<uint32_t>> lastGroups; // without a broker, then of each broker
        auto& places = m_places.emplace_back();
        places.reserve(set.names.count);
        for (uint64_t index = 0; index < set.names.count; ++index)
        {
            const auto broker = set.findBroker ? set.findBroker(index) : std::nullopt;
            const std::size_t slot = broker ? *broker + 1 : 0;
            if (slot >= lastGroups.size())
            {
                lastGroups.resize(slot + 1);
            }
            auto& place = lastGroups[slot];
            if (!place || !brokerDecides)
            {
                place = findGroup(index);
            }
            AddNodeNumber(m_groups[*place], set.names.first + index);
            places.push_back(*place);
        }
    }
}

} // namespace iotledger
} // namespace ns3
