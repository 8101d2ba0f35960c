/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cost-properties.h"

#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/profile-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Adds the properties of one kind of costs to some rows.
class CostProperties
{
  public:
    CostProperties(const ProfileKind& kind, std::vector<PropertyRow>& rows)
        : m_kind(kind.name),
          m_rows(rows)
    {
    }

    void AddWord(const std::string& property, const std::string& word)
    {
        m_rows.push_back({0, m_kind, "", "range", property, word});
    }

    void AddWords(const std::string& property, const std::set<std::string>& words)
    {
        for (const auto& word : words)
        {
            AddWord(property, word);
        }
    }

    void AddFlag(const std::string& property, bool isSet)
    {
        AddWord(property, isSet ? "true" : "false");
    }

    template <typename Number>
    void AddNumber(const std::string& property, Number number)
    {
        AddWord(property, quantity::FormatNumber(static_cast<double>(number)));
    }

    /// Adds a key that scales the costs, once, unless it is 1.
    void AddScale(const std::string& key, double scale, const std::string& host = "")
    {
        if (scale != 1 && m_scales.insert(key).second)
        {
            m_rows.push_back({0, m_kind, host, "scale", key, quantity::FormatNumber(scale)});
        }
    }

    void AddSpeed(const HostPlacement& host)
    {
        const bool isOfHost = m_kind == HOST_PROFILES.name;
        AddScale("hosts." + host.name + ".speed", host.speed, isOfHost ? host.name : "");
    }

    void ExcludeRound(const std::string& label)
    {
        m_rows.push_back({0, m_kind, "", "excluded", "round", label});
    }

  private:
    std::string_view m_kind;
    std::vector<PropertyRow>& m_rows;
    std::set<std::string> m_scales;
};

/// @return the longest one-way delay between the switches of two sites.
Time
FindDelayBetweenSites(const ScenarioPoint& point)
{
    const auto& delays = point.Get<NetworkSettings>().delays;
    if (point.GetText("network.topology.type") != "sites" || delays.size() < 2)
    {
        return Time();
    }
    Time longest;
    for (const auto& row : delays)
    {
        longest = std::max(longest, *std::max_element(row.begin(), row.end()));
    }
    return longest + point.GetTime("network.trunk.delay");
}

void
AddLedgerProperties(const ScenarioPoint& point,
                    const ScenarioValue& printed,
                    const NetworkDescription& network,
                    CostProperties properties)
{
    for (const auto& field : ScenarioSchema::GetFields("fabric.costFactors"))
    {
        const auto key = "fabric.costFactors." + field;
        properties.AddScale(key, point.GetNumber(key));
    }
    uint64_t peers = 0;
    uint64_t orderers = 0;
    uint32_t cores = 0;
    bool isShared = false;
    std::set<std::string> profiles;
    Time linkDelay;
    for (const auto& nodes : network.GetGroups())
    {
        const auto& role = nodes.set->role;
        if (role == "peer")
        {
            peers += nodes.count;
            cores = std::max(cores, nodes.host->cores);
            isShared |= nodes.host->shared;
            profiles.insert(ProfilePlace::NameOf(nodes.host->profile));
        }
        else if (role == "orderer")
        {
            orderers += nodes.count;
        }
        else if (role != "client")
        {
            continue;
        }
        linkDelay = std::max(linkDelay, nodes.link.delay);
        properties.AddSpeed(*nodes.host);
    }
    const auto* collections = printed.FindPath("fabric.collections");
    properties.AddNumber("organizations", printed.FindPath("fabric.organizations")->items.size());
    properties.AddNumber("peers", peers);
    properties.AddNumber("orderers", orderers);
    properties.AddNumber("channels", point.GetCount("fabric.channels"));
    const auto& ordering = point.GetText("fabric.OrdererType"); // a plug-in has a path
    properties.AddWord("ordering", ordering.substr(ordering.rfind('/') + 1));
    properties.AddWord("version", point.GetText("fabric.version"));
    properties.AddWord("stateDatabase", point.GetText("fabric.stateDatabase"));
    properties.AddFlag("privateData", collections && !collections->items.empty());
    properties.AddWord("sdk", point.GetText("workload.sdk"));
    properties.AddNumber("peerCores", cores);
    properties.AddFlag("sharedHost", isShared);
    properties.AddWords("hostProfile", profiles);
    const Time delay = 2 * linkDelay + FindDelayBetweenSites(point);
    properties.AddNumber("delay", static_cast<double>(delay.GetNanoSeconds()) / 1e9);
    for (const auto& round : GetField(printed, "workload.rounds").items)
    {
        if (GetField(round, "report").text == "false")
        {
            properties.ExcludeRound(GetField(round, "label").text);
        }
    }
}

void
AddBrokerProperties(const ScenarioPoint& point,
                    const NetworkDescription& network,
                    CostProperties properties)
{
    uint64_t clients = 0;
    std::set<std::string> profiles;
    for (const auto& nodes : network.GetGroups())
    {
        if (nodes.set->role == "broker")
        {
            profiles.insert(ProfilePlace::NameOf(nodes.host->profile));
            properties.AddSpeed(*nodes.host);
        }
        else if (nodes.broker)
        {
            clients += nodes.count;
        }
    }
    uint64_t payload = 0; // [B]
    std::set<std::string> levels;
    for (const auto& publishers : point.GetEntries("traffic.publishers"))
    {
        payload = std::max(payload, publishers.GetSize("payload"));
        levels.insert(publishers.GetText("qos"));
    }
    if (point.Has("keyVerification"))
    {
        payload = std::max(payload, point.GetSize("keyVerification.payload"));
        levels.insert(point.GetText("mqtt.qos"));
    }
    properties.AddNumber("clients", clients);
    properties.AddNumber("payloadBytes", payload);
    properties.AddNumber("threads", point.GetCount("mqtt.threads"));
    properties.AddWords("qos", levels);
    properties.AddWords("hostProfile", profiles);
    for (const std::string cost : {"packetCost", "deliveryCost"})
    {
        const auto nanoseconds = point.GetTime("mqtt." + cost).GetNanoSeconds();
        properties.AddNumber(cost, static_cast<double>(nanoseconds) / 1e9);
    }
}

} // namespace

std::vector<PropertyRow>
ListCostProperties(const ScenarioPoint& point,
                   const ScenarioValue& printed,
                   const NetworkDescription& network)
{
    std::vector<PropertyRow> rows;
    if (point.Has("fabric"))
    {
        AddLedgerProperties(point, printed, network, {FABRIC_PROFILES, rows});
    }
    if (point.Has("mqtt"))
    {
        AddBrokerProperties(point, network, {BROKER_PROFILES, rows});
    }
    CostProperties hosts(HOST_PROFILES, rows);
    for (const auto& nodes : network.GetGroups())
    {
        hosts.AddSpeed(*nodes.host);
    }
    return rows;
}

} // namespace iotledger
} // namespace ns3
