/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Devices that walk around a Wi-Fi access point verify each other's keys before they send. The
// access point has the broker and the key registry.

#include "ns3/core-module.h"
#include "ns3/internet-module.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/mobility-module.h"
#include "ns3/network-module.h"
#include "ns3/ssid.h"
#include "ns3/yans-wifi-helper.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

int
main(int argc, char* argv[])
{
    uint32_t count = 5;
    std::string protocol = "mtp";
    std::string folder;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("devices", "Number of devices", count);
    commandLine.AddValue("protocol", "mtp or sscp", protocol);
    commandLine.AddValue("results", "Folder for the result tables; empty: none", folder);
    commandLine.Parse(argc, argv);

    NodeContainer accessPoint(1);
    NodeContainer stations(count);
    MobilityHelper mobility;
    mobility.Install(accessPoint);
    mobility.SetMobilityModel("ns3::RandomWalk2dMobilityModel",
                              "Bounds",
                              RectangleValue(Rectangle(-15, 15, -15, 15)));
    mobility.Install(stations);

    YansWifiPhyHelper phy;
    phy.SetChannel(YansWifiChannelHelper::Default().Create());
    WifiHelper wifi;
    wifi.SetStandard(WIFI_STANDARD_80211g); // ns-3.37 can hold packets of 802.11n back for ever
    WifiMacHelper mac;
    mac.SetType("ns3::ApWifiMac", "Ssid", SsidValue(Ssid("plant")));
    NetDeviceContainer devices = wifi.Install(phy, mac, accessPoint);
    mac.SetType("ns3::StaWifiMac", "Ssid", SsidValue(Ssid("plant")));
    devices.Add(wifi.Install(phy, mac, stations));
    InternetStackHelper().InstallAll();
    Ipv4Address server = Ipv4AddressHelper("10.1.0.0", "255.255.0.0").Assign(devices).GetAddress(0);

    HostProfileHelper("raspberry-pi-4").Install(stations);
    KeyVerificationHelper keys(server);
    keys.SetAttribute("Protocol", StringValue(protocol));
    keys.SetAttribute("Interval", TimeValue(Seconds(2)));
    keys.SetAttribute("MaxCount", UintegerValue(10));
    keys.InstallRegistry(MqttBrokerHelper().Install(accessPoint));
    keys.Install(stations).Start(Seconds(2)); // the stations have associated by then

    IotLedgerResultsHelper results;
    results.InstallAll();
    Simulator::Stop(Seconds(40));
    Simulator::Run();
    results.Print(std::cout);
    if (!folder.empty())
    {
        results.Write(folder);
    }
    Simulator::Destroy();
    return 0;
}
