/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-size.h"

#include "fabric-keys.h"

#include "ns3/fabric-section.h"
#include "ns3/gossip-spread.h"
#include "ns3/ledger-settings.h"
#include "ns3/scenario-point.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cmath>
#include <string>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* MEMBERSHIP_KEY = "fabric.gossip.membership";

uint64_t
CountPeers(const ScenarioPoint& point)
{
    uint64_t peers = 0;
    for (const auto& organization : point.Get<LedgerSettings>().organizations)
    {
        peers += organization.peers;
    }
    return peers;
}

uint32_t
CountGossipingPeers(const ScenarioPoint& point)
{
    uint32_t peers = 0;
    for (const auto& organization : point.Get<LedgerSettings>().organizations)
    {
        peers += organization.CountEndorsingPeers();
    }
    return peers;
}

/// @return how many servers there may be if each knows all others on every channel.
uint64_t
GetMostConnected(const ScenarioPoint& point)
{
    constexpr uint64_t MOST_PAIRS = 1'000'000; // some KB each
    return static_cast<uint64_t>(std::sqrt(MOST_PAIRS / point.GetCount("fabric.channels")));
}

bool
IsTooLargeForMessages(const ScenarioPoint& point)
{
    return CountGossipingPeers(point) + point.GetCount("fabric.orderers") > GetMostConnected(point);
}

bool
ExchangesMessages(const ScenarioPoint& point)
{
    return point.GetFlag("fabric.gossip.enabled") && point.GetText(MEMBERSHIP_KEY) == "messages";
}

} // namespace

void
ChooseMembership(ScenarioPoint& point)
{
    const uint64_t most = GetMostConnected(point);
    if (!IsTooLargeForMessages(point) || point.FindWritten(MEMBERSHIP_KEY) ||
        !point.GetFlag("fabric.gossip.enabled"))
    {
        return;
    }
    point.SetDefault(MEMBERSHIP_KEY, "load");
    point.Warn(DiagnosticCode::SURPRISING_VALUE,
               MEMBERSHIP_KEY,
               Format("load by default, because there are more than {} peers and orderers", most),
               "set it, so that smaller networks have the same model");
}

void
CheckServers(const ScenarioPoint& point)
{
    const uint64_t servers = CountPeers(point) + point.GetCount("fabric.orderers");
    const uint64_t connected = GetMostConnected(point);
    if (servers <= connected)
    {
        return;
    }
    // A server has the configuration of every organization, for each channel.
    constexpr uint64_t MOST_COPIES = 100'000; // some tens of KB each
    const uint64_t channels = point.GetCount("fabric.channels");
    const uint64_t organizations = point.Get<LedgerSettings>().organizations.size();
    const uint64_t most = std::max(connected, MOST_COPIES / organizations / channels);
    const auto onChannels = channels == 1 ? "" : Format(" on {} channels", channels);
    if (CountPeers(point) > MOST_PEERS)
    {
        point.Refuse("fabric.organizations",
                     Format("at most {} peers in all", MOST_PEERS),
                     std::to_string(CountPeers(point)));
    }
    if (servers > most)
    {
        point.Refuse("fabric",
                     Format("at most {} peers and orderers with {}{}{}",
                            most,
                            organizations,
                            organizations == 1 ? " organization" : " organizations",
                            onChannels),
                     std::to_string(servers));
    }
    if (ExchangesMessages(point) && IsTooLargeForMessages(point))
    {
        point.Refuse(MEMBERSHIP_KEY,
                     Format("load, because there are more than {} peers and orderers{}",
                            connected,
                            onChannels));
    }
}

ScenarioWork
CountGossip(const ScenarioPoint& point)
{
    ScenarioWork work;
    if (!point.GetFlag("fabric.gossip.enabled"))
    {
        return work;
    }
    const uint32_t peers = CountGossipingPeers(point);
    const auto fanout = static_cast<uint32_t>(point.GetCount("fabric.gossip.propagatePeerNum"));
    const auto countCopies = [&](const std::string& interval) { // [1/s] at a peer
        return GossipSpread({peers, peers, peers}, fanout).receptions /
               point.GetTime("fabric.gossip." + interval).GetSeconds();
    };
    const auto channels = static_cast<double>(point.GetCount("fabric.channels"));
    const double copies =
        countCopies("aliveTimeInterval") + channels * countCopies("publishStateInfoInterval");
    if (ExchangesMessages(point))
    {
        work.gossipConnections = peers * (peers - 1.0);
        work.gossipMessages = peers * copies;
    }
    else
    {
        constexpr double MOST_COUNTED = 60; // [1/s] as work.csv defines gossip_tasks
        work.gossipTasks = peers * std::min(copies, MOST_COUNTED);
    }
    return work;
}

} // namespace iotledger
} // namespace ns3
