/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Sensors in an LTE cell publish over TLS to a broker behind the packet gateway. The broker's node
// also has the subscriber.

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/lte-helper.h"
#include "ns3/mobility-module.h"
#include "ns3/network-module.h"
#include "ns3/point-to-point-epc-helper.h"
#include "ns3/point-to-point-module.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

int
main(int argc, char* argv[])
{
    uint32_t count = 3;
    std::string folder;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("sensors", "Number of sensors", count);
    commandLine.AddValue("results", "Folder for the result tables; empty: none", folder);
    commandLine.Parse(argc, argv);

    auto lte = CreateObject<LteHelper>();
    auto epc = CreateObject<PointToPointEpcHelper>();
    lte->SetEpcHelper(epc);
    NodeContainer cloud(1);
    InternetStackHelper internet;
    internet.Install(cloud);
    PointToPointHelper backbone;
    backbone.SetDeviceAttribute("DataRate", StringValue("1Gbps"));
    backbone.SetChannelAttribute("Delay", StringValue("10ms"));
    NetDeviceContainer link = backbone.Install(epc->GetPgwNode(), cloud.Get(0));
    Ipv4Address server = Ipv4AddressHelper("1.0.0.0", "255.0.0.0").Assign(link).GetAddress(1);
    Ipv4StaticRoutingHelper routing;
    routing.GetStaticRouting(cloud.Get(0)->GetObject<Ipv4>())
        ->AddNetworkRouteTo("7.0.0.0", "255.0.0.0", 1);

    NodeContainer baseStation(1);
    NodeContainer sensors(count);
    MobilityHelper().Install(NodeContainer(baseStation, sensors));
    NetDeviceContainer cell = lte->InstallEnbDevice(baseStation);
    NetDeviceContainer modems = lte->InstallUeDevice(sensors);
    internet.Install(sensors);
    epc->AssignUeIpv4Address(modems);
    for (uint32_t i = 0; i < count; ++i)
    {
        routing.GetStaticRouting(sensors.Get(i)->GetObject<Ipv4>())
            ->SetDefaultRoute(epc->GetUeDefaultGatewayAddress(), 1);
    }
    lte->Attach(modems, cell.Get(0));

    Config::SetDefault("ns3::iotledger::TransportSecurity::Tls", BooleanValue(true));
    MqttBrokerHelper().Install(cloud);
    MqttSubscriberHelper(server, "sensors/#").Install(cloud).Start(Seconds(0.1));
    MqttPublisherHelper publisher(server, "sensors/{node}");
    publisher.SetAttribute("Qos", UintegerValue(1));
    publisher.SetAttribute("MaxCount", UintegerValue(3));
    publisher.Install(sensors).Start(Seconds(0.5)); // the modems have attached by then

    IotLedgerResultsHelper results;
    results.InstallAll();
    Simulator::Stop(Seconds(4));
    Simulator::Run();
    results.Print(std::cout);
    if (!folder.empty())
    {
        results.Write(folder);
    }
    Simulator::Destroy();
    return 0;
}
