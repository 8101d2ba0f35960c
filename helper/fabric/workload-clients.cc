/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "workload-clients.h"

#include "ns3/caliper-network.h"
#include "ns3/scenario-point.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @param name of the organization, or its MSP ID @return null if there is none
const OrganizationSpec*
FindCaller(const LedgerSettings& ledger, const std::string& name)
{
    const auto& all = ledger.organizations;
    const auto found = std::find_if(all.begin(), all.end(), [&name](const auto& organization) {
        return organization.name == name || organization.GetMspId() == name;
    });
    return found == all.end() ? nullptr : &*found;
}

/// @return the organizations that are named to send transactions of some round.
std::set<const OrganizationSpec*>
ListCallers(const LedgerSettings& ledger)
{
    std::set<const OrganizationSpec*> callers; // only asked for members
    for (const auto& round : ledger.workload.rounds)
    {
        callers.insert(FindCaller(ledger, round.organization));
        for (const auto& [name, weight] : round.operations)
        {
            const auto operation = ledger.operations.find(name);
            if (round.organization.empty() && operation != ledger.operations.end())
            {
                callers.insert(FindCaller(ledger, operation->second.organization));
            }
        }
    }
    return callers;
}

/// @return the MSP ID of each client.
std::vector<std::string>
ListClientMsps(const ScenarioPoint& point)
{
    const auto& ledger = point.Get<LedgerSettings>();
    const auto getDomain = [](const std::string& peer) {
        return peer.substr(std::min(peer.find('.'), peer.size()));
    };
    std::map<std::string, std::string> byDomain;
    for (const auto& organization : ledger.organizations)
    {
        byDomain[getDomain(organization.GetNodeName(1))] = organization.GetMspId();
    }
    std::vector<std::string> msps(point.GetCount("workload.clients"));
    for (uint32_t client = 0; client < msps.size(); ++client)
    {
        msps[client] =
            byDomain[getDomain(FindGateway(ledger.organizations, ledger.gateways, client))];
    }
    return msps;
}

/// @return the first peer of the first organisation, of others for channels without it, and of
/// those that rounds or their operations name.
std::vector<std::string>
FindCaliperGateways(const ScenarioPoint& point, const LedgerSettings& ledger)
{
    auto channels =
        MakeChannelNames(point.GetText("fabric.channel"), point.GetCount("fabric.channels"));
    const auto callers = ListCallers(ledger);
    std::vector<std::string> gateways;
    for (const auto& organization : ledger.organizations)
    {
        const auto own = std::erase_if(channels, [&organization](const auto& channel) {
            return organization.IsMember(channel);
        });
        if (gateways.empty() || own > 0 || callers.count(&organization) > 0)
        {
            gateways.push_back(organization.GetNodeName(1));
        }
    }
    return gateways;
}

/// @return gateways that give each worker a client for each identity of `workload.network`, at the
/// first peer of its organization. @throws ScenarioError
std::vector<std::string>
FindInvokerGateways(const ScenarioPoint& point,
                    const LedgerSettings& ledger,
                    const std::vector<CaliperNetwork::Invoker>& invokers)
{
    std::vector<std::string> gateways;
    // Client c belongs to worker c mod workers, so each identity takes a row of them.
    const uint32_t row = invokers.size() == 1 ? 1 : ledger.workload.workers;
    for (const auto& invoker : invokers)
    {
        const auto organization =
            std::find_if(ledger.organizations.begin(),
                         ledger.organizations.end(),
                         [&invoker](const auto& own) { return own.GetMspId() == invoker.msp; });
        if (organization == ledger.organizations.end())
        {
            point.Refuse("workload.network",
                         "only MSPs that fabric.organizations has",
                         invoker.msp);
        }
        gateways.insert(gateways.end(), row, organization->GetNodeName(1));
    }
    return gateways;
}

} // namespace

void
ConnectAsCaliper(ScenarioPoint& point, LedgerSettings& ledger)
{
    const auto invokers = CaliperNetwork::Read(point.Find("workload.network")).invokers;
    if (ledger.gateways.empty())
    {
        ledger.gateways = invokers.empty() ? FindCaliperGateways(point, ledger)
                                           : FindInvokerGateways(point, ledger, invokers);
    }
    std::set<std::string> organizations; // an identity is of one
    for (const auto& peer : ledger.gateways)
    {
        organizations.insert(peer.substr(std::min(peer.find('.'), peer.size())));
    }
    const auto gateways = static_cast<uint32_t>(ledger.gateways.size());
    const std::size_t unlisted = organizations.size() == 1 ? 1 : gateways;
    point.SetDefault("workload.identities",
                     std::to_string(invokers.size() > 1 ? invokers.size() : unlisted));
    point.SetDefault("workload.clients",
                     std::to_string(std::max(ledger.workload.workers, gateways)));
    point.SetDefault("workload.connections", "caliper");
    point.SetDefault("workload.language", "node");
}

std::vector<std::optional<uint32_t>>
AssignInvokers(const ScenarioPoint& point)
{
    const auto invokers = CaliperNetwork::Read(point.Find("workload.network")).invokers;
    std::map<std::string, std::vector<uint32_t>> listed; // by MSP
    for (uint32_t invoker = 0; invoker < invokers.size(); ++invoker)
    {
        listed[invokers[invoker].msp].push_back(invoker);
    }
    const uint32_t workers = point.Get<LedgerSettings>().workload.workers;
    std::map<std::pair<uint32_t, std::string>, uint32_t> turns; // by worker and MSP
    std::vector<std::optional<uint32_t>> assigned;
    for (const auto& msp : ListClientMsps(point))
    {
        const auto& own = listed[msp];
        const uint32_t turn = turns[{assigned.size() % workers, msp}]++;
        assigned.push_back(own.empty() ? std::nullopt : std::optional(own[turn % own.size()]));
    }
    return assigned;
}

std::vector<uint32_t>
AssignIdentityOwners(const ScenarioPoint& point)
{
    const uint64_t identities = point.GetCount("workload.identities");
    const auto listed = CaliperNetwork::Read(point.Find("workload.network")).invokers.size();
    std::vector<uint32_t> owners(point.GetCount("workload.clients"));
    if (listed < 2 || identities < listed)
    {
        for (uint32_t client = 0; client < owners.size(); ++client)
        {
            owners[client] = client % identities;
        }
        return owners;
    }
    const uint32_t workers = point.Get<LedgerSettings>().workload.workers;
    const auto msps = ListClientMsps(point);
    const auto invokers = AssignInvokers(point);
    std::map<std::tuple<uint64_t, std::string, std::optional<uint32_t>>, uint32_t> firsts;
    for (uint32_t client = 0; client < owners.size(); ++client)
    {
        const uint64_t set = client % workers % (identities / listed);
        owners[client] =
            firsts.try_emplace({set, msps[client], invokers[client]}, client).first->second;
    }
    return owners;
}

void
CheckIdentities(const ScenarioPoint& point)
{
    const auto msps = ListClientMsps(point);
    const auto owners = AssignIdentityOwners(point);
    for (std::size_t client = 0; client < owners.size(); ++client)
    {
        if (msps[client] != msps[owners[client]])
        {
            point.Refuse("workload.identities",
                         Format("identities whose clients connect to one organization's peers, "
                                "unlike client{} and client{}",
                                owners[client] + 1,
                                client + 1));
        }
    }
}

void
CheckCallers(const ScenarioPoint& point)
{
    const auto& ledger = point.Get<LedgerSettings>();
    const auto msps = ListClientMsps(point);
    const auto callers = ListCallers(ledger);
    const auto check = [&](const std::string& name,
                           const ScenarioLocation& location,
                           const std::string& key) {
        const auto* caller = FindCaller(ledger, name);
        if (!name.empty() && !caller)
        {
            std::vector<std::string> known;
            known.reserve(ledger.organizations.size());
            for (const auto& organization : ledger.organizations)
            {
                known.push_back(organization.name);
            }
            throw ScenarioError(location,
                                key,
                                "one of fabric.organizations: " + ListNames(known),
                                name);
        }
        if (caller && callers.count(caller) > 0 && !std::ranges::contains(msps, caller->GetMspId()))
        {
            throw ScenarioError(location,
                                key,
                                "an organization that has clients",
                                name,
                                "raise workload.clients, or list " + caller->GetNodeName(1) +
                                    " in workload.gateways");
        }
    };
    for (std::size_t i = 0; i < ledger.workload.rounds.size(); ++i)
    {
        const auto& locations = ledger.locations[i];
        check(ledger.workload.rounds[i].organization,
              locations.organization,
              locations.organizationKey);
    }
    for (const auto& operation : point.GetEntries("workload.operations"))
    {
        check(operation.FindText("organization"),
              operation.GetLocation("organization"),
              operation.GetName("organization"));
    }
}

} // namespace iotledger
} // namespace ns3
