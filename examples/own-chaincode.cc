/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// A chaincode of one's own: meters whose readings never fall. Two organisations endorse every
// reading; two readings of one meter at once conflict, and one that falls is refused before it is
// ordered.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

class MeterChaincode : public ContractChaincode
{
  public:
    MeterChaincode()
    {
        AddFunction("meter", "Report", 2, [](ChaincodeStub& stub, const Parameters& parameters) {
            const auto last = stub.GetState(parameters[0]);
            const int64_t reading = GetInteger(parameters, 1);
            if (last && std::stoll(*last) > reading)
            {
                throw ChaincodeError("meter " + parameters[0] + " stands at " + *last);
            }
            stub.PutState(parameters[0], std::to_string(reading));
            return parameters[1]; // the transaction's payload
        });
    }
};

void
Print(uint64_t /* number */, const TransactionResult& result)
{
    std::cout << result.payload.ToString() << " " << result.code << " " << result.error << "\n";
}

int
main(int argc, char* argv[])
{
    Time batchTimeout = MilliSeconds(500);
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("batchTimeout", "How long a block waits for more", batchTimeout);
    commandLine.Parse(argc, argv);

    NodeContainer orderers(3);
    NodeContainer utility(2);
    NodeContainer grid(2);
    NodeContainer meters(2);
    CreateObject<StarTopology>()->Build(NodeContainer(orderers, utility, grid), meters);

    FabricHelper fabric("meters");
    fabric.SetAttribute("BatchTimeout", TimeValue(batchTimeout));
    fabric.SetOrderers(orderers);
    fabric.AddOrganization("Utility", utility);
    fabric.AddOrganization("Grid", grid);
    fabric.AddChaincode<MeterChaincode>("meter");
    fabric.Install();

    const auto report = [&](Time at, uint32_t meter, const std::string& reading) {
        FabricClientHelper client(fabric, "Utility", OperationSpec{"Report", {"m1", reading}});
        client.SetAttribute("Interval", TimeValue(MilliSeconds(1)));
        client.SetAttribute("MaxCount", UintegerValue(1));
        ApplicationContainer apps = client.Install(meters.Get(meter));
        apps.Get(0)->TraceConnectWithoutContext("TransactionEnded", MakeCallback(&Print));
        apps.Start(at);
    };
    report(Seconds(10), 0, "100");
    report(Seconds(12), 0, "120"); // both read 100, and only the first in the block writes
    report(Seconds(12), 1, "130");
    report(Seconds(14), 1, "90");
    Simulator::Stop(Seconds(20));
    Simulator::Run();
    Simulator::Destroy();
    return 0;
}
