/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What a public-key verification round (MTP, equation 2 of the paper) costs this project: a sender
// asks, the broker tells all devices, each answers through the broker. Keys are in place from the
// start, and one device's copy differs, so that nothing is sent after the verification.

#include "round-measurement.h"

#include "ns3/command-line.h"
#include "ns3/direct-simulator.h"
#include "ns3/flow-transport.h"
#include "ns3/key-experiment.h"
#include "ns3/key-faults.h"
#include "ns3/key-network.h"
#include "ns3/key-operation-tracker.h"
#include "ns3/mtp-course.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/tree-topology.h"
#include "ns3/uinteger.h"

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// @return the transport of @p topology, which is not built yet.
Ptr<Transport>
MakeTransport(NetworkTopology& topology, bool hasPackets)
{
    auto tcp = CreateObject<TcpTransport>();
    if (hasPackets)
    {
        return tcp;
    }
    auto flows = CreateObject<FlowNetwork>();
    topology.SetFlowNetwork(flows);
    UintegerValue mtu;
    topology.GetAttribute("Mtu", mtu);
    auto transport = CreateObject<FlowTransport>();
    transport->SetNetwork(flows, *tcp, static_cast<uint32_t>(mtu.Get()));
    return transport;
}

} // namespace

int
main(int argc, char* argv[])
{
    uint32_t devices = 100;
    uint32_t rounds = 20;
    bool hasPackets = true;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("devices", "Number of devices", devices);
    commandLine.AddValue("rounds", "Number of verification rounds", rounds);
    commandLine.AddValue("packets", "Packet level instead of message level", hasPackets);
    commandLine.Parse(argc, argv);

    DirectSimulator::Use(); // as a scenario's run does
    RoundMeasurement measurement;
    auto experiment = CreateObject<KeyExperiment>();
    experiment->SetAttribute("Devices", UintegerValue(devices));
    experiment->SetAttribute("Rounds", UintegerValue(rounds));
    experiment->SetAttribute("Registration", StringValue("provisioned"));

    HostPlacement anywhere;
    anywhere.name = "all";
    anywhere.nodes = NodeSelection({"*"});
    anywhere.profile = "x86-server";
    HostHelper hosts({anywhere});

    auto topology = CreateObject<TreeTopology>();
    auto transport = MakeTransport(*topology, hasPackets);
    KeyNetwork network;
    network.Build(topology, transport, hosts, experiment->GetNetworkSettings());
    experiment->SetCourse(
        std::make_unique<MtpCourse>(network.GetDevices(), std::vector<MtpCourse::Pair>{{1, 3}}));
    network.AssignStreams(experiment->AssignStreams(0));

    EventLog events(1);
    KeyFaults faults(network, events);
    KeyOperationTracker tracker(devices, events);
    tracker.Watch(network.GetMqtt().GetBroker());
    tracker.Watch(network.GetRegistry());
    for (const auto& device : network.GetDevices())
    {
        tracker.Watch(device);
    }
    uint64_t mismatches = 0;
    tracker.Listen([&](const KeyOperation& operation) { mismatches += operation.mismatches; });
    experiment->Install(network.GetDevices(), network.GetRegistry(), tracker);
    faults.ScheduleTamper(Time(), 2, 3);
    experiment->SetPhaseCallbacks([&] { measurement.Begin(); },
                                  [&] {
                                      measurement.End();
                                      Simulator::Stop();
                                  });

    Simulator::Run();
    NS_ABORT_MSG_IF(mismatches != rounds, "a round did not end as it should");
    measurement.Print("verification-round", devices, rounds);
    network.Dispose();
    Simulator::Destroy();
    return 0;
}
