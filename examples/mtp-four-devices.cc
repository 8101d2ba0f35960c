/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Four devices of one broker register their keys, and device 1 sends to device 3. With --tamper,
// its copy of device 3's key is replaced first (the paper's figure 15): the other devices answer
// Error, and nothing is sent.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/simulator.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

void
PrintAnswers(uint32_t sender, uint32_t /* operation */, const VerificationResult& result)
{
    std::cout << "device " << sender << ": " << result.errors.size() << " of " << result.replies
              << " answers are Error\n";
}

int
main(int argc, char* argv[])
{
    bool tamper = false;
    std::string folder;
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("tamper", "Replace device 1's copy of device 3's key", tamper);
    commandLine.AddValue("results", "Folder for the result tables; empty: none", folder);
    commandLine.Parse(argc, argv);

    NodeContainer server(1);
    NodeContainer boards(4);
    auto topology = CreateObject<StarTopology>();
    topology->Build(server, boards);

    HostProfileHelper("raspberry-pi-4").Install(boards);
    KeyVerificationHelper keys(topology->GetAddress(server.Get(0)));
    keys.SetAttribute("Interval", TimeValue(Time())); // they send only when told to
    keys.InstallRegistry(MqttBrokerHelper().Install(server));
    auto first = DynamicCast<KeyDevice>(keys.Install(boards).Get(0))->GetMtp();

    first->GetSender()->TraceConnectWithoutContext("Verified", MakeCallback(&PrintAnswers));
    Simulator::Schedule(Seconds(30), [&] {
        if (tamper)
        {
            first->TamperKey({KeyOwner::Device(3), first->GetKeys().Get(KeyOwner::Device(2))});
        }
        first->GetSender()->Send(KeyOwner::Device(3), SharedBytes("21 C"));
    });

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
