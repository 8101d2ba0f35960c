/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-checks.h"

#include "ledger-size.h"

#include "ns3/chaincode-spec.h"
#include "ns3/fabric-cost-profile.h"
#include "ns3/host-helper.h"
#include "ns3/network-section.h"
#include "ns3/ordering-settings.h"
#include "ns3/profile-file.h"
#include "ns3/profile-warnings.h"
#include "ns3/program-name.h"
#include "ns3/run-length.h"
#include "ns3/scenario-point.h"
#include "ns3/step-ledger.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"
#include "ns3/workload-clients.h"

#include <algorithm>
#include <cmath>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Checks the channels' names by Fabric's rules. Source: Hyperledger Fabric v2.4.3,
/// common/configtx/validator.go.
void
CheckNames(const ScenarioPoint& point)
{
    constexpr std::size_t LONGEST = 249;
    static const TextPattern channelName("[a-z][a-z0-9.-]*");
    const std::string& channel = point.GetText("fabric.channel");
    const uint64_t channels = point.GetCount("fabric.channels");
    const std::size_t digits = channels == 1 ? 0 : std::to_string(channels).size();
    if (channel.size() + digits > LONGEST || !channelName.Matches(channel))
    {
        point.Refuse("fabric.channel",
                     Format("a lowercase letter, then lowercase letters, digits, dots and hyphens, "
                            "at most {} characters including the channel's number",
                            LONGEST));
    }
}

void
CheckPolicies(const ScenarioPoint& point)
{
    const auto& ledger = point.Get<LedgerSettings>();
    const auto mspIds = GetMspIds(ledger.organizations);
    const auto check = [&](const std::string& rule, const std::string& key) {
        if (rule != NO_POLICY || key == "fabric.policy")
        {
            CheckPolicy(rule, mspIds, point.GetLocation(key), key);
        }
    };
    check(point.GetText("fabric.policy"), "fabric.policy");
    for (const auto& [group, policies] : ledger.policies)
    {
        for (const auto& [name, rule] : policies)
        {
            check(rule, JoinKey("fabric.policies." + group, name));
        }
    }
    for (const auto& organization : ledger.organizations)
    {
        for (const auto& [name, rule] : organization.policies)
        {
            check(rule, "fabric.organizations[].policies." + name);
        }
    }
}

void
CheckGossip(ScenarioPoint& point)
{
    const std::string blockGossip = "fabric.gossip.blockGossipEnabled";
    bool isGossiped = point.GetFlag("fabric.gossip.enabled") && point.GetFlag(blockGossip);
    // Hyperledger Fabric v3.1.4, core/deliverservice/deliveryclient.go (createBlockDelivererBFT).
    if (isGossiped && point.GetText("fabric.OrdererType") == "BFT" &&
        point.GetText("fabric.deliveryclient.policy") == "cluster")
    {
        isGossiped = false;
        point.Warn(blockGossip,
                   "no effect with BFT, unless fabric.deliveryclient.policy is simple");
    }
    if (point.GetText("fabric.gossip.orgLeader") == "first" && !isGossiped)
    {
        point.Refuse("fabric.gossip.orgLeader", "every, because blocks are not gossiped");
    }
    const std::string expiration = "fabric.gossip.aliveExpirationTimeout";
    if (point.GetFlag("fabric.gossip.enabled") &&
        point.GetTime(expiration) <= point.GetTime("fabric.gossip.aliveTimeInterval"))
    {
        point.Warn(DiagnosticCode::TIGHT_MARGIN,
                   expiration,
                   "running peers will expire, because it is not above aliveTimeInterval",
                   "Fabric's default is five times that interval");
    }
    const std::string implicit = "fabric.gossip.pvtData.implicitCollectionDisseminationPolicy.";
    if (point.GetCount(implicit + "maxPeerCount") < point.GetCount(implicit + "requiredPeerCount"))
    {
        point.Refuse(implicit + "maxPeerCount",
                     "at least requiredPeerCount, " +
                         point.GetText(implicit + "requiredPeerCount"));
    }
    if (point.GetText("workload.sdk") == "fabric-network" && point.GetFlag("workload.discover") &&
        !point.GetFlag("fabric.gossip.enabled"))
    {
        point.Refuse(
            "workload.sdk",
            "fabric-gateway, because the service discovery that fabric-network uses needs gossip");
    }
}

/// Refuses what a peer that only commits cannot do, since it has no gossip.
void
CheckCommittingPeers(const ScenarioPoint& point)
{
    std::set<std::string> committing;
    for (const auto& organization : point.Get<LedgerSettings>().organizations)
    {
        for (auto peer = organization.peers; peer > organization.CountEndorsingPeers(); --peer)
        {
            committing.insert(organization.GetNodeName(peer));
        }
    }
    for (const auto& gateway : point.Find("workload.gateways")->items)
    {
        if (committing.count(gateway.text) > 0)
        {
            RefuseValue(gateway,
                        "workload.gateways",
                        "peers within endorsingPeers, because a gateway finds endorsers by gossip");
        }
    }
    if (!committing.empty() && point.GetText("fabric.gossip.orgLeader") == "first")
    {
        point.Refuse("fabric.gossip.orgLeader",
                     "every, because the peers beyond endorsingPeers get no blocks by gossip");
    }
}

void
CheckExpiries(const LedgerSettings& ledger)
{
    std::set<std::string> expiring;
    for (const auto& fault : ledger.faults)
    {
        if (fault.type == "expire" && !expiring.insert(fault.node).second)
        {
            throw ScenarioError(fault.location,
                                "faults[].node",
                                "a client whose certificate does not expire in another fault",
                                fault.node);
        }
    }
}

/// @return the share of a round's transactions that only read, from 0 to 1.
double
FindQueryShare(const RoundSpec& round, const OperationTable& operations)
{
    double all = 0;
    double queries = 0;
    for (const auto& [name, weight] : round.operations)
    {
        const auto operation = operations.find(name);
        const bool isQuery = operation != operations.end() && operation->second.isReadOnly;
        all += weight;
        queries += round.isReadOnly.value_or(isQuery) ? weight : 0;
    }
    return all > 0 ? queries / all : 0;
}

/// @return about how many blocks some writes fill. @param seconds [s] in which they are sent
double
CountBlocks(const ScenarioPoint& point, double writes, double seconds)
{
    const bool isBft = point.GetText("fabric.OrdererType") == "BFT";
    const Time timeout =
        point.GetTime(isBft ? "fabric.SmartBFT.RequestBatchMaxInterval" : "fabric.BatchTimeout");
    const auto largest = static_cast<double>(point.GetCount("fabric.BatchSize.MaxMessageCount"));
    const auto channels = static_cast<double>(point.GetCount("fabric.channels"));
    return std::max(writes / largest, std::min(writes, channels * seconds / timeout.GetSeconds()));
}

/// Refuses rounds of too many transactions, and too many events of the nodes meanwhile.
/// @param servers how many peers and orderers there are @return the work of the rounds
ScenarioWork
CountTransactions(const ScenarioPoint& point, double servers)
{
    const Time limit = point.GetTime("timeLimit");
    const bool isCaliper = point.FindWritten("workload.caliper") != nullptr;
    const std::string key = isCaliper ? "workload.caliper" : "workload.rounds";
    const auto& ledger = point.Get<LedgerSettings>();
    ScenarioWork work;
    work.servers = servers;
    work.isOpenEnded = IsProgramPath(point.GetText("fabric.chaincode")) ||
                       IsProgramAddress(point.GetText("fabric.chaincode"));
    double seconds = 0; // that the rounds take at least
    for (const auto& round : ledger.workload.rounds)
    {
        const bool isTimed = round.txNumber == 0;
        const auto rate = round.rateControl.GetAskedRate(isTimed);
        const double most = std::min(round.txDuration, limit).GetSeconds();
        const double number =
            isTimed ? rate.value_or(0) * most : static_cast<double>(round.txNumber);
        const double sent = rate ? std::min(number, *rate * limit.GetSeconds()) : number;
        work.transactions += sent;
        work.queries += sent * FindQueryShare(round, ledger.operations);
        work.isOpenEnded = work.isOpenEnded || (isTimed && !rate) || !round.module.empty();
        seconds += isTimed ? most : rate && *rate > 0 ? number / *rate : 0;
    }
    point.CheckAmount(key,
                      work.transactions,
                      MOST_TRANSACTIONS,
                      "transactions in all rounds until timeLimit");
    const double length = std::min(seconds, limit.GetSeconds());
    work.roundSeconds = 2 * point.GetTime("workload.settleTime").GetSeconds() + length;
    work.blocks = CountBlocks(point, work.transactions - work.queries, length);
    const auto tick = GetOrdererTickKey(point);
    for (const std::string interval : {"results.interval",
                                       tick.c_str(),
                                       "fabric.gossip.aliveTimeInterval",
                                       "fabric.gossip.publishStateInfoInterval"})
    {
        const double period = point.GetTime(interval).GetSeconds();
        point.CheckAmount(interval,
                          period > 0 ? servers * length / period : 0,
                          MOST_MESSAGES,
                          "events of all peers and orderers during the rounds");
    }
    return work;
}

/// A user's own cost profile was measured where the peers run. So only the hosts that are slower
/// than the first peer's slow the ledger's programs.
void
ReferSpeedsToPeers(ScenarioPoint& point)
{
    auto& hosts = point.GetSettings<NetworkSettings>().hosts;
    auto& profiles = point.GetCache<CryptoProfiles>();
    CheckHosts(hosts, {}, {}, profiles);
    const auto peer = point.Get<LedgerSettings>().organizations.at(0).GetNodeName(1);
    const double reference = FindBoardSpeed(profiles.at(FindHost(hosts, peer).profile));
    for (auto& host : hosts)
    {
        const double speed = FindBoardSpeed(profiles.at(host.profile)) / reference;
        host.ledgerSpeed = host.ledgerSpeed.value_or(std::min(speed, 1.0));
    }
}

/// Refuses costs that cannot be read, and warns of hosts for which they do not hold.
void
CheckCosts(ScenarioPoint& point)
{
    std::string machine = "a server";
    bool hasNodeCosts = false;
    point.CheckProfile("fabric.costs", "a cost profile", [&](const auto& name) {
        const auto profile = FabricCostProfile::Load(name);
        machine = profile.GetDescription();
        hasNodeCosts = profile.Has("fabric-gateway-node");
    });
    const auto* language = point.FindWritten("workload.language");
    if (language && language->text == "node" && !hasNodeCosts)
    {
        point.Warn("workload.language", "fabric.costs has no costs for Node.js clients");
    }
    const auto place = ProfilePlace::Find(FABRIC_PROFILES, point.GetText("fabric.costs"));
    if (place && !place->isShipped)
    {
        ReferSpeedsToPeers(point);
        WarnOfCostsOnSlowHosts(point, {"peer"}, "the costs of fabric.costs", machine);
    }
    else
    {
        RefuseMicrocontrollers(point,
                               {"ca", "orderer", "peer", "queue", "store"},
                               "a server of the ledger",
                               "set fabric.costs to a file with the costs of its program");
    }
    WarnOfDisksOnSlowHosts(point, {"orderer", "peer", "store"});
}

} // namespace

void
CheckLedger(ScenarioPoint& point)
{
    const auto& ledger = point.Get<LedgerSettings>();
    const auto& nodes = point.GetNodeNames();
    const auto countServers = [&] {
        return ledger.GetNodeNames(point.GetCount("fabric.orderers"), 0).size();
    };
    const std::string organizations = "fabric.organizations";
    const std::string gateways = "workload.gateways";
    for (const auto& peer : point.Find(gateways)->items)
    {
        point.Attempt({organizations},
                      [&] { CheckGateways(ScenarioValue::MakeList({peer}), nodes); });
    }
    point.Attempt({}, [&] { CheckNames(point); });
    point.Attempt({organizations}, [&] { CheckServers(point); });
    point.Attempt({organizations}, [&] { CheckPolicies(point); });
    point.Attempt({organizations}, [&] { CheckChaincodes(point, ledger.organizations); });
    point.AttemptEach("devices", [](const ScenarioFields& group) {
        ReadClientAttributes(GetField(group.GetValue(), "attributes"), group.GetName("attributes"));
    });
    point.Attempt({"workload.workers"}, [&] {
        if (point.GetCount("workload.clients") < ledger.workload.workers)
        {
            point.Refuse(
                "workload.clients",
                Format("at least as many clients as workers, {}", ledger.workload.workers));
        }
    });
    point.Attempt({organizations, gateways}, [&] {
        CheckChannels(
            ledger,
            *point.FindWritten(organizations),
            MakeChannelNames(point.GetText("fabric.channel"), point.GetCount("fabric.channels")),
            point.GetCount("workload.clients"));
    });
    point.Attempt({organizations, gateways}, [&] { CheckIdentities(point); });
    point.Attempt({organizations, gateways}, [&] { CheckCallers(point); });
    point.Attempt({}, [&] { CheckOrdering(point); });
    point.Attempt({}, [&] { CheckGossip(point); });
    point.Attempt({organizations, gateways}, [&] { CheckCommittingPeers(point); });
    point.Attempt(
        {"fabric.chaincode", "fabric.chaincodes", "workload.operations", "workload.clients"},
        [&] { CheckRounds(ledger, nodes); });
    point.Attempt({}, [&] { CheckExpiries(ledger); });
    point.Attempt({}, [&] {
        const std::string key = "results.networkThreshold";
        if (const double share = point.GetNumber(key); !(share > 0 && share <= 1))
        {
            point.Refuse(key, "a share above 0 and at most 1, such as 90%");
        }
    });
    point.Attempt({"workload.rounds"}, [&] {
        const auto servers = static_cast<double>(countServers());
        point.AddWork(CountTransactions(point, servers));
        point.AddWork(CountGossip(point));
        RunLength::WarnOfSamples(point,
                                 servers,
                                 1 / point.GetTime(GetOrdererTickKey(point)).GetSeconds());
    });
    point.Attempt({}, [&] { CheckCosts(point); });
}

void
CheckChannels(const LedgerSettings& ledger,
              const ScenarioValue& organizations,
              const std::vector<std::string>& channels,
              uint64_t clients)
{
    const std::string key = "fabric.organizations[].channels";
    for (std::size_t i = 0; i < organizations.items.size(); ++i)
    {
        for (const auto& name : ledger.organizations[i].channels)
        {
            if (!std::ranges::contains(channels, name))
            {
                throw ScenarioError(organizations.items[i].Find("channels")->location,
                                    key,
                                    channels.front() +
                                        (channels.size() > 1 ? " to " + channels.back() : ""),
                                    name);
            }
        }
    }
    std::set<std::string> gateways;
    const auto period = std::max(ledger.gateways.size(), ledger.organizations.size());
    for (uint32_t client = 0; client < std::min<uint64_t>(clients, period); ++client)
    {
        const auto name = FindGateway(ledger.organizations, ledger.gateways, client);
        gateways.insert(name.substr(name.find('.')));
    }
    for (const auto& channel : channels)
    {
        const auto uses = [&gateways, &channel](const OrganizationSpec& organization) {
            const auto name = organization.GetNodeName(1);
            return organization.IsMember(channel) &&
                   gateways.count(name.substr(name.find('.'))) > 0;
        };
        if (std::none_of(ledger.organizations.begin(), ledger.organizations.end(), uses))
        {
            throw ScenarioError(organizations.location,
                                key,
                                "an organization with clients on every channel",
                                channel);
        }
    }
}

void
CheckGateways(const ScenarioValue& gateways, const std::vector<std::string>& nodes)
{
    for (const auto& item : gateways.items)
    {
        if (!item.text.starts_with("peer") || !std::ranges::contains(nodes, item.text))
        {
            RefuseValue(item, "workload.gateways", "peers of the organizations");
        }
    }
}

} // namespace iotledger
} // namespace ns3
