/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What a gateway's client owes to its callers, whatever the gateway does.

#include "fabric-test-support.h"
#include "grpc-world.h"

#include "ns3/fabric-gateway-client.h"
#include "ns3/fabric-orderer.h"
#include "ns3/fabric-peer.h"
#include "ns3/integer.h"

using namespace ns3;
using namespace ns3::iotledger;

class FabricGatewayClientTest : public GrpcWorld
{
  protected:
    FabricGatewayClientTest()
    {
        FabricEnvironment environment;
        environment.process = CreateObject<Process>(CreateObject<Host>());
        environment.crypto = MakeCrypto("modelled");
        environment.signer = std::make_shared<FabricSigner>(
            MakeOrganization("Org1MSP", "org1.example.com")
                .Issue("User1", FabricRole::CLIENT, environment.crypto));
        user->SetEnvironment(environment);
        user->SetConnection(client);
    }

    ~FabricGatewayClientTest() override
    {
        user->Dispose();
    }

    const TransactionRequest request{"ch", "cc", {SharedBytes("get")}, true};
    Ptr<FabricGatewayClient> user = CreateObject<FabricGatewayClient>();
};

TEST_F(FabricGatewayClientTest, LeavesATransactionInFlightThatIsNotYetProposed)
{
    std::vector<std::string> codes;
    user->Invoke(request,
                 [&codes](const TransactionResult& result) { codes.push_back(result.code); });

    user->LeaveInFlight();
    Run();

    EXPECT_EQ(codes, std::vector<std::string>{"in-flight"});
}

TEST_F(FabricGatewayClientTest, EndsATransactionOnceThoughACallbackEndsItToo)
{
    uint32_t ended = 0;
    for (uint32_t i = 0; i < 2; ++i)
    {
        user->Invoke(request, [this, &ended](const TransactionResult&) {
            ++ended;
            user->LeaveInFlight();
        });
    }

    user->LeaveInFlight();

    EXPECT_EQ(ended, 2U);
}

TEST_F(FabricGatewayClientTest, OpensNoStreamForASubscriptionThatIsGivenUpAtOnce)
{
    std::vector<std::string> opened;
    for (const std::string method : {"/gateway.Gateway/ChaincodeEvents", "/protos.Deliver/Deliver"})
    {
        server->Handle(method, [&opened, method](Ptr<GrpcStream>) { opened.push_back(method); });
    }
    Listen();
    const auto events = user->SubscribeEvents("ch", "cc", 0, "", nullptr, nullptr);
    const auto blocks = user->SubscribeBlocks("ch", 0, nullptr, nullptr);
    user->SubscribeBlocks("ch", 0, nullptr, nullptr);

    user->Unsubscribe(events);
    user->Unsubscribe(blocks);
    Run();

    EXPECT_EQ(opened, std::vector<std::string>{"/protos.Deliver/Deliver"});
}

// Peers and orderers refuse a client whose certificate has expired by their clocks.
TEST_F(FabricGatewayClientTest, HasTheClockOfPeersAndOrderersByDefault)
{
    const auto getEpoch = [](const ObjectBase& program) {
        IntegerValue epoch;
        program.GetAttribute("Epoch", epoch);
        return epoch.Get();
    };

    EXPECT_EQ(getEpoch(*CreateObject<FabricPeer>()), getEpoch(*user));
    EXPECT_EQ(getEpoch(*CreateObject<FabricOrderer>()), getEpoch(*user));
}
