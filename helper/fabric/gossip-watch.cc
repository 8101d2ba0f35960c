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

#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

void
WatchGossipLoad(SharedNetwork& network, const FabricNetwork& fabric)
{
    GossipRoster* const roster = fabric.GetRoster();
    if (!roster)
    {
        return;
    }
    roster->SetNetwork([topology = network.topology](uint32_t a, uint32_t b) {
        return topology->Connects(a, b) && !NetworkCuts::Separates(a, b);
    });
    network.faults.Watch([roster](const NodeFault&, bool /* begins */) { roster->NoteChange(); });

    struct Residents
    {
        Ptr<Host> host;
        std::vector<uint32_t> places;
    };

    std::map<std::string, Residents> machines; // by name
    uint32_t place = 0;
    for (const auto& participant : fabric.GetParticipants())
    {
        if (participant.role != "peer")
        {
            continue;
        }
        const auto& name = participant.environment.name;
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
        machines[participant.machine.name].host = participant.machine.host;
        machines[participant.machine.name].places.push_back(place++);
    }
    for (const auto& [name, residents] : machines)
    {
        network.load.WatchBusyTime("gossip-cpu", name, "peer", [roster, residents = residents] {
            Time charged;
            for (const auto resident : residents.places)
            {
                charged += roster->GetEntry(resident).chargedCpu;
            }
            const auto& host = *residents.host;
            return host.GetCoreTime(charged) / static_cast<int64_t>(host.GetCores());
        });
    }
}

} // namespace iotledger
} // namespace ns3
