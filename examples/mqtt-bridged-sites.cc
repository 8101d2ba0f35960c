/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Sites around a centre, each with a broker and a device. The sites' brokers are bridged to that of
// the centre, so that a device hears all the others through its own broker.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

void
PrintMessage(std::string site, const MqttPublish& publish, uint32_t /* bytes */, Time arrived)
{
    std::cout << arrived.As(Time::MS) << " " << site << " hears " << publish.topic << "\n";
}

int
main(int argc, char* argv[])
{
    uint32_t sites = 3;
    Time delay = MilliSeconds(20);
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("sites", "Number of sites around the centre", sites);
    commandLine.AddValue("delay", "One-way delay between two sites", delay);
    commandLine.Parse(argc, argv);

    const uint32_t count = sites + 1; // number 0 is the centre
    NodeContainer brokers(count);
    NodeContainer devices(count);
    const std::vector<std::vector<Time>> delays(count, std::vector<Time>(count, delay));
    auto topology = CreateObject<SitesTopology>();
    topology->SetSites(delays, [&](Ptr<Node> node) { return node->GetId() % count; });
    topology->Build(brokers, devices);

    MqttBrokerHelper().Install(brokers);
    MqttBridgeHelper bridge(topology->GetAddress(brokers.Get(0)), "topic sensors/# both 1");
    for (uint32_t site = 0; site < count; ++site)
    {
        if (site > 0)
        {
            bridge.Install(brokers.Get(site));
        }
        MqttSubscriberHelper subscriber(topology->GetAddress(brokers.Get(site)), "sensors/#");
        auto device = subscriber.Install(devices.Get(site)).Get(0);
        device->TraceConnect("Received",
                             "site" + std::to_string(site),
                             MakeCallback(&PrintMessage));
    }
    MqttPublisherHelper oven(topology->GetAddress(brokers.Get(sites)), "sensors/oven");
    oven.SetAttribute("MaxCount", UintegerValue(1));
    oven.Install(devices.Get(sites)).Start(Seconds(1));

    Simulator::Stop(Seconds(3));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
