/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-plan.h"

#include "ns3/scenario-point.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string_view>

namespace ns3
{
namespace iotledger
{
namespace
{

/// The stem, suffix and number of a node's name, as NodeNames has them.
using NameParts = std::tuple<std::string_view, std::string_view, uint64_t>;

NameParts
SplitNodeName(std::string_view name)
{
    const auto isDigit = [](char letter) { return letter >= '0' && letter <= '9'; };
    const char* const end = name.data() + name.size();
    const char* const digits = std::find_if(name.data(), end, isDigit);
    uint64_t number = 0;
    const char* const suffix = std::from_chars(digits, end, number).ptr;
    if (number == 0 || *digits == '0') // no node is named like device01
    {
        return {name, "", 0};
    }
    return {name.substr(0, digits - name.data()), name.substr(suffix - name.data()), number};
}

} // namespace

NodeNames
NodeNames::From(const std::string& first, uint64_t count)
{
    const auto [stem, suffix, number] = SplitNodeName(first);
    return {std::string(stem), count, number, std::string(suffix)};
}

std::string
NodeNames::Get(uint64_t index) const
{
    return first == 0 ? stem : stem + std::to_string(first + index) + suffix;
}

std::string
NameListEntry(const std::string& list, std::size_t place)
{
    return list + "[" + std::to_string(place) + "]";
}

std::optional<uint32_t>
ReadBrokerChoice(const ScenarioPoint& point, const ScenarioFields& group, const std::string& field)
{
    if (!group.Find(field))
    {
        return std::nullopt;
    }
    const uint32_t bridged = GetLastBroker(point);
    const auto [stem, suffix, number] = SplitNodeName(group.GetText(field));
    // A mosquitto.conf that could not be read may have a bridge.
    const bool isCountKnown =
        !point.MayBeIncomplete() &&
        std::ranges::contains(std::array{"", "none"}, point.FindText("mqtt.config"));
    if (stem != "broker" || !suffix.empty() || (number > bridged && isCountKnown))
    {
        const auto others = bridged == 0   ? ""
                            : bridged == 1 ? " or broker1"
                                           : ", or broker1 to " + NameBroker(bridged);
        group.Refuse(field,
                     "the name of a broker: broker" + others,
                     {},
                     "mqtt.bridgedBrokers adds broker1, broker2 and so on");
    }
    return static_cast<uint32_t>(std::min<uint64_t>(number, bridged));
}

uint32_t
GetLastBroker(const ScenarioFields& scenario)
{
    const uint64_t bridged = scenario.GetCount("mqtt.bridgedBrokers");
    uint64_t remotes = 0;
    for (const auto& bridge : scenario.GetEntries("mqtt.bridges"))
    {
        remotes = std::max(remotes, bridge.GetCount("remote"));
    }
    return bridged == 0 ? 0 : static_cast<uint32_t>(bridged + remotes);
}

std::string
NameBroker(uint32_t number)
{
    return NodeNames{"broker", 1, number}.Get(0);
}

void
NodePlan::Declare(ScenarioPoint& point, NodeSet nodes)
{
    if (nodes.names.count == 0)
    {
        return;
    }
    std::vector<std::string> names;
    names.reserve(nodes.names.count);
    for (uint64_t index = 0; index < nodes.names.count; ++index)
    {
        names.push_back(nodes.names.Get(index));
    }
    point.AddNodes(names);

    auto& plan = point.GetSettings<NodePlan>();
    plan.m_roles[nodes.role].push_back(plan.m_sets.size());
    plan.m_places[{nodes.names.stem, nodes.names.suffix, nodes.names.first}] = plan.m_sets.size();
    plan.m_sets.push_back(std::move(nodes));
}

const std::vector<NodeSet>&
NodePlan::GetSets() const
{
    return m_sets;
}

const std::vector<std::size_t>&
NodePlan::FindRole(const std::string& role) const
{
    static const std::vector<std::size_t> none;
    const auto found = m_roles.find(role);
    return found == m_roles.end() ? none : found->second;
}

std::optional<std::pair<std::size_t, uint64_t>>
NodePlan::Locate(const std::string& node) const
{
    const auto [stem, suffix, number] = SplitNodeName(node);
    const auto after = m_places.upper_bound({std::string(stem), std::string(suffix), number});
    if (after == m_places.begin())
    {
        return std::nullopt;
    }
    const std::size_t place = std::prev(after)->second;
    const auto& names = m_sets[place].names;
    if (names.stem != stem || names.suffix != suffix || number - names.first >= names.count)
    {
        return std::nullopt;
    }
    return std::pair{place, number - names.first};
}

const NodeSet*
NodePlan::Find(const std::string& node) const
{
    const auto found = Locate(node);
    return found ? &m_sets[found->first] : nullptr;
}

const std::vector<NodePlan::Cell>&
NodePlan::GetCells() const
{
    return m_cells;
}

std::vector<NodeSet*>
NodePlan::Edit(const std::string& role)
{
    std::vector<NodeSet*> sets;
    for (const std::size_t place : FindRole(role))
    {
        sets.push_back(&m_sets[place]);
    }
    return sets;
}

uint64_t
NodePlan::CountBridgedBrokers() const
{
    const auto& brokers = FindRole("broker"); // the first one, then those that are bridged to it
    return brokers.size() < 2 ? 0 : m_sets[brokers[1]].names.count;
}

void
NodePlan::PreferLocalBrokers(NodeIndex sites)
{
    m_sites = std::move(sites);
    const uint64_t bridged = CountBridgedBrokers();
    for (uint32_t number = 1; number <= bridged; ++number)
    {
        if (const auto site = m_sites.FindFirst(NameBroker(number)))
        {
            m_localBrokers[*site].numbers.push_back(number);
        }
    }
    if (const auto site = m_sites.FindFirst(NameBroker(0)); site && bridged > 0)
    {
        m_localBrokers.try_emplace(*site, LocalBrokers{{0}});
    }
}

void
NodePlan::AssignBrokers(NodeSet& nodes)
{
    if (nodes.chosenBroker)
    {
        nodes.findBroker = [broker = nodes.chosenBroker](uint64_t /* index */) { return broker; };
        return;
    }
    const uint64_t bridged = CountBridgedBrokers();
    const auto findInTurn = [bridged](uint64_t turn) {
        return static_cast<uint32_t>(bridged == 0 ? 0 : 1 + turn % bridged);
    };
    if (m_localBrokers.empty()) // then no node needs a look at its name
    {
        nodes.findBroker = [findInTurn, before = m_mqttClients](uint64_t index) {
            return findInTurn(before + index);
        };
        m_mqttClients += nodes.names.count;
        return;
    }
    std::vector<uint32_t> brokers;
    for (uint64_t index = 0; index < nodes.names.count; ++index)
    {
        const auto site = m_sites.FindFirst(nodes.names.Get(index));
        if (!site || !m_localBrokers.contains(*site))
        {
            brokers.push_back(findInTurn(m_mqttClients++));
            continue;
        }
        auto& local = m_localBrokers.at(*site);
        brokers.push_back(local.numbers[local.clients++ % local.numbers.size()]);
    }
    nodes.findBroker = [brokers = std::move(brokers)](uint64_t index) { return brokers[index]; };
}

void
NodePlan::AssignBrokers(const std::string& role)
{
    for (auto* nodes : Edit(role))
    {
        AssignBrokers(*nodes);
    }
}

void
NodePlan::AddOrganization(const std::string& name, std::vector<std::string> peers)
{
    m_organizations.push_back(name);
    m_peers[name].names = std::move(peers);
}

void
NodePlan::AssignIdentities(NodeSet& nodes,
                           const std::vector<std::string>& organizations,
                           uint64_t turn) const
{
    nodes.access.assign(nodes.names.count, {organizations});
    if (organizations.empty())
    {
        for (auto& access : nodes.access)
        {
            access.organizations = {m_organizations[turn++ % m_organizations.size()]};
        }
    }
}

void
NodePlan::AssignPeer(LedgerAccess& access, const std::string& organization)
{
    if (access.peers.count(organization) == 0)
    {
        auto& peers = m_peers.at(organization);
        access.peers[organization] = peers.names[peers.clients++ % peers.names.size()];
    }
}

void
NodePlan::AssignPeers(NodeSet& nodes)
{
    for (auto& access : nodes.access)
    {
        for (const auto& organization : access.organizations)
        {
            AssignPeer(access, organization);
        }
    }
}

void
NodePlan::AssignLedgerClients(NodeSet& nodes, const std::string& organization, uint64_t turn)
{
    AssignIdentities(nodes,
                     organization.empty() ? std::vector<std::string>() : std::vector{organization},
                     turn);
    AssignPeers(nodes);
}

void
NodePlan::AssignLedgerClients(const std::string& role)
{
    for (auto* nodes : Edit(role))
    {
        AssignLedgerClients(*nodes, "", nodes->names.first - 1);
    }
}

void
NodePlan::AddCell(Cell cell)
{
    m_cells.push_back(std::move(cell));
}

} // namespace iotledger
} // namespace ns3
