/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Many sensors publish through routers to one broker. ns-3's TCP searches all of the broker's
// connections for each segment. The module's has an index, and gives the same results sooner.

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/point-to-point-module.h"

#include <ctime>
#include <iostream>
#include <string>

using namespace ns3;
using namespace ns3::iotledger;

/// Links @p child to its default gateway @p parent in the next subnet of @p addresses.
/// @return the interfaces of the parent and of the child
Ipv4InterfaceContainer
Attach(Ptr<Node> parent, Ptr<Node> child, Ipv4AddressHelper& addresses)
{
    PointToPointHelper link;
    link.SetDeviceAttribute("DataRate", StringValue("100Mbps"));
    link.SetChannelAttribute("Delay", StringValue("1ms"));
    auto ends = addresses.Assign(link.Install(parent, child));
    addresses.NewNetwork();
    const auto [ip, interface] = ends.Get(1);
    Ipv4StaticRoutingHelper().GetStaticRouting(ip)->SetDefaultRoute(ends.GetAddress(0), interface);
    return ends;
}

int
main(int argc, char* argv[])
{
    constexpr uint32_t SENSORS_PER_ROUTER = 50;
    uint32_t count = 200;
    uint32_t messages = 20;
    std::string tcp = "ns3::iotledger::IndexedTcpL4Protocol";
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("sensors", "Number of sensors", count);
    commandLine.AddValue("messages", "Number of messages of each sensor", messages);
    commandLine.AddValue("tcp", "The nodes' TCP; ns-3's own is ns3::TcpL4Protocol", tcp);
    commandLine.Parse(argc, argv);
    NS_ABORT_MSG_IF(count == 0, "expected at least one sensor");

    NodeContainer server(1);
    NodeContainer routers((count + SENSORS_PER_ROUTER - 1) / SENSORS_PER_ROUTER);
    NodeContainer sensors(count);
    InternetStackHelper stack;
    InstallWithTcp(stack, NodeContainer::GetGlobal(), tcp);

    Ipv4Address broker("10.0.0.1");
    Ipv4AddressHelper addresses;
    for (uint32_t sensor = 0; sensor < count; ++sensor)
    {
        const uint32_t router = sensor / SENSORS_PER_ROUTER;
        if (sensor % SENSORS_PER_ROUTER == 0)
        {
            const Ipv4Address network(Ipv4Address("10.0.0.0").Get() + 256 * router);
            addresses.SetBase(network, "/30");
            const auto ends = Attach(server.Get(0), routers.Get(router), addresses);
            const auto [ip, interface] = ends.Get(0);
            const auto routing = Ipv4StaticRoutingHelper().GetStaticRouting(ip);
            routing->AddNetworkRouteTo(network, "/24", ends.GetAddress(1), interface);
        }
        Attach(routers.Get(router), sensors.Get(sensor), addresses);
    }

    MqttBrokerHelper().Install(server);
    MqttSubscriberHelper(broker, "sensors/#").Install(routers.Get(0));
    MqttPublisherHelper publisher(broker, "sensors/{node}");
    publisher.SetAttribute("RandomInterval",
                           StringValue("ns3::UniformRandomVariable[Min=1|Max=2]"));
    publisher.SetAttribute("MaxCount", UintegerValue(messages));
    publisher.Install(sensors).StartWithJitter(Seconds(1), CreateObject<UniformRandomVariable>());

    IotLedgerResultsHelper results;
    results.InstallAll();
    Simulator::Stop(Seconds(3 + 2 * messages));
    Simulator::Run();
    results.Print(std::cout);
    std::cout << "CPU time: " << static_cast<double>(std::clock()) / CLOCKS_PER_SEC << " s\n";
    Simulator::Destroy();
    return 0;
}
