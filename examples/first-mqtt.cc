/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// ns-3's tutorial program first.cc with MQTT in place of UDP echo. Node 0 publishes every second to
// a broker on node 1, which also has the subscriber.

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/network-module.h"
#include "ns3/point-to-point-module.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

int
main(int argc, char* argv[])
{
    std::string folder;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("results", "Folder for the result tables; empty: none", folder);
    commandLine.Parse(argc, argv);

    NodeContainer nodes(2);
    PointToPointHelper link;
    link.SetDeviceAttribute("DataRate", StringValue("5Mbps"));
    link.SetChannelAttribute("Delay", StringValue("2ms"));
    NetDeviceContainer devices = link.Install(nodes);
    InternetStackHelper().Install(nodes);
    Ipv4Address server =
        Ipv4AddressHelper("10.1.1.0", "255.255.255.0").Assign(devices).GetAddress(1);

    ApplicationContainer apps = MqttBrokerHelper().Install(nodes.Get(1));
    apps.Add(MqttSubscriberHelper(server, "sensors/#").Install(nodes.Get(1)));
    MqttPublisherHelper publisher(server, "sensors/oven");
    publisher.SetAttribute("PayloadSize", UintegerValue(1024));
    publisher.SetAttribute("MaxCount", UintegerValue(5));
    apps.Add(publisher.Install(nodes.Get(0)));
    apps.Start(Seconds(1));
    apps.Stop(Seconds(10));

    IotLedgerResultsHelper results;
    results.InstallAll();
    Simulator::Run();
    results.Print(std::cout);
    if (!folder.empty())
    {
        results.Write(folder);
    }
    Simulator::Destroy();
    return 0;
}
