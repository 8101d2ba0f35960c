/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-cost-description.h"

#include "ns3/cost-models.h"
#include "ns3/fabric-release.h"
#include "ns3/fabric-section.h"
#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

void
AddLedgerModels(const ScenarioPoint& point, CostModelList& list)
{
    const bool hasProfile = list.AddNamed(CostModelList::LEDGER, point, "fabric.costs");
    if (!hasProfile)
    {
        list.AddBuiltIn(CostModelList::LEDGER, FABRIC_PROFILES.name);
    }
    if (point.GetText("fabric.stateDatabase") == "CouchDB" &&
        !(hasProfile && ProfileFile(FABRIC_PROFILES, point.GetText("fabric.costs"))
                            .GetCheckedRoot()
                            .Find("couchdb")))
    {
        list.AddBuiltIn(CostModelList::LEDGER, "CouchDB");
    }
    const auto& shipped = ScenarioSchema::Get("fabric.chaincode").GetChoices();
    bool hasOwnChaincode = !std::ranges::contains(shipped, point.GetText("fabric.chaincode"));
    for (const auto& entry : point.GetEntries("fabric.chaincodes"))
    {
        hasOwnChaincode |= !std::ranges::contains(shipped, entry.GetText("chaincode"));
    }
    if (hasOwnChaincode)
    {
        list.AddBuiltIn(CostModelList::LEDGER, "chaincode");
    }
}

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
    const auto& ledger = point.Get<LedgerSettings>();
    const auto* collections = point.Find("fabric.collections");
    properties.AddCount("organizations", ledger.organizations.size());
    properties.AddCount("peers", peers);
    properties.AddCount("orderers", orderers);
    properties.AddCount("channels", point.GetCount("fabric.channels"));
    const auto& ordering = point.GetText("fabric.OrdererType"); // a plug-in has a path
    properties.AddWord("ordering", ordering.substr(ordering.rfind('/') + 1));
    properties.AddWord("version", FabricRelease::Get(point.GetText("fabric.version")).GetSeries());
    properties.AddWord("stateDatabase", point.GetText("fabric.stateDatabase"));
    properties.AddFlag("privateData", collections && !collections->items.empty());
    const auto& sdk = point.GetText("workload.sdk");
    const bool isNode = sdk == "fabric-gateway" && point.FindText("workload.language") == "node";
    properties.AddWord("sdk", isNode ? "fabric-gateway-node" : sdk);
    properties.AddCount("peerCores", cores);
    properties.AddFlag("sharedHost", isShared);
    properties.AddWords("hostProfile", profiles);
    properties.AddTime("delay", 2 * linkDelay + FindDelayBetweenSites(point));
    for (const auto& round : ledger.workload.rounds)
    {
        if (!round.isReported)
        {
            properties.ExcludeRound(round.label);
        }
    }
}

} // namespace

void
DescribeLedgerCosts(const ScenarioPoint& point,
                    const NetworkDescription& network,
                    CostDescription& costs)
{
    AddLedgerModels(point, costs.models);
    AddLedgerProperties(point, network, {FABRIC_PROFILES, costs.properties});
}

} // namespace iotledger
} // namespace ns3
