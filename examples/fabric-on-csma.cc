/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Fabric on one Ethernet: three orderers, two organizations with a peer each, and a client.
// FlowMonitor counts the bytes that go to the orderers.

#include "ns3/core-module.h"
#include "ns3/csma-module.h"
#include "ns3/flow-monitor-helper.h"
#include "ns3/internet-module.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/ipv4-flow-classifier.h"
#include "ns3/network-module.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

int
main(int argc, char* argv[])
{
    Time batchTimeout = MilliSeconds(500);
    std::string folder;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("batchTimeout", "How long a block waits for more", batchTimeout);
    commandLine.AddValue("results", "Folder for the result tables; empty: none", folder);
    commandLine.Parse(argc, argv);

    NodeContainer orderers(3);
    NodeContainer peers(2);
    NodeContainer clients(1);
    CsmaHelper csma;
    csma.SetChannelAttribute("DataRate", StringValue("100Mbps"));
    NetDeviceContainer lan = csma.Install(NodeContainer::GetGlobal());
    InternetStackHelper().InstallAll();
    Ipv4AddressHelper("10.1.1.0", "255.255.255.0").Assign(lan);

    FabricHelper fabric("mychannel");
    fabric.SetAttribute("BatchTimeout", TimeValue(batchTimeout));
    fabric.SetOrderers(orderers);
    fabric.AddOrganization("Org1", peers.Get(0));
    fabric.AddOrganization("Org2", peers.Get(1));
    fabric.Install();
    FabricClientHelper load(fabric, "Org1", "CreateAsset");
    load.SetAttribute("Interval", TimeValue(MilliSeconds(100)));
    load.SetAttribute("MaxCount", UintegerValue(100));
    load.Install(clients).Start(Seconds(10));

    IotLedgerResultsHelper results;
    results.InstallAll();
    FlowMonitorHelper flows;
    Ptr<FlowMonitor> monitor = flows.InstallAll();
    Simulator::Stop(Seconds(25));
    Simulator::Run();

    auto classifier = DynamicCast<Ipv4FlowClassifier>(flows.GetClassifier());
    uint64_t bytes = 0;
    for (const auto& [id, flow] : monitor->GetFlowStats())
    {
        if (classifier->FindFlow(id).destinationPort == FabricOrderer::PORT)
        {
            bytes += flow.rxBytes;
        }
    }
    std::cout << "the orderers received " << bytes << " B\n";
    results.Print(std::cout);
    if (!folder.empty())
    {
        results.Write(folder);
    }
    Simulator::Destroy();
    return 0;
}
