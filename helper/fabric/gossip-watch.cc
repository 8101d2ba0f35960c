/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-watch.h"

#include "ns3/fabric-network.h"
#include "ns3/gossip-roster.h"
#include "ns3/network-cuts.h"
#include "ns3/network-description.h"
#include "ns3/shared-network.h"

#include <algorithm>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

using GossipingPeers = std::vector<Ptr<FabricPeer>>;

/// @return gossip's busy time of the cores of a host, and the longest backlog of its peers.
ResourceLoad
ReadGossipCpu(const GossipingPeers& residents)
{
    Time cpu;
    Time backlog;
    for (const auto& peer : residents)
    {
        const auto usage = peer->GetGossipUsage();
        const auto& process = peer->GetEnvironment().process;
        cpu += process->GetCoreTime(usage.cpu);
        backlog = std::max(backlog, process->GetCoreTime(usage.backlog));
    }
    const auto host = residents.front()->GetEnvironment().process->GetHost();
    return {cpu / static_cast<int64_t>(host->GetCores()), backlog};
}

void
WatchRoster(SharedNetwork& network, GossipRoster* roster)
{
    roster->SetNetwork([topology = network.topology](uint32_t a, uint32_t b) {
        return topology->Connects(a, b) && !NetworkCuts::Separates(a, b);
    });
    network.faults.Watch([roster](const NodeFault&, bool /* begins */) { roster->NoteChange(); });
    for (uint32_t place = 0; place < roster->peers.GetAll().size(); ++place)
    {
        const auto& endpoint = roster->peers.GetAll()[place].name;
        const auto name = endpoint.substr(0, endpoint.rfind(':'));
        const auto watch = [&](const char* kind, const std::optional<DataRate>& rate) {
            if (!rate)
            {
                return; // a Wi-Fi cell adapts it
            }
            const auto bytesPerSecond = static_cast<double>(rate->GetBitRate()) / 8;
            network.load.WatchBusyTime(kind, name, "peer", [=] {
                return Seconds(roster->GetEntry(place).chargedBytes / bytesPerSecond);
            });
        };
        const auto& link = network.description->Get(name).link;
        watch("gossip-sending", link.rate);
        watch("gossip-receiving", link.downRate ? link.downRate : link.rate);
    }
}

} // namespace

void
WatchGossipLoad(SharedNetwork& network, const FabricNetwork& fabric)
{
    if (GossipRoster* const roster = fabric.GetRoster())
    {
        WatchRoster(network, roster);
    }
    std::map<std::string, GossipingPeers> machines;  // by name
    std::size_t place = fabric.GetOrderers().size(); // among the participants
    for (const auto& peer : fabric.GetPeers())
    {
        const auto& machine = fabric.GetParticipants()[place++].machine;
        if (!peer->isGossipEnabled)
        {
            continue;
        }
        machines[machine.name].push_back(peer);
        if (machine.host->GetCores() > 1) // as for the kind thread
        {
            network.load.WatchBusyTime("gossip-thread",
                                       peer->GetEnvironment().name,
                                       "peer",
                                       [peer] { return peer->GetGossipUsage().thread; });
        }
    }
    for (const auto& [name, residents] : machines)
    {
        network.load.WatchLoad("gossip-cpu", name, "peer", [residents = residents] {
            return ReadGossipCpu(residents);
        });
    }
}

} // namespace iotledger
} // namespace ns3
