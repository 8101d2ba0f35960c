/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Clients that do without a gateway, at real peers. The rules are those of fabric-sdk-node v2.2.

#include "fabric-peer-world.h"

#include "ns3/fabric-direct-client.h"
#include "ns3/transaction-check.h"

using namespace ns3;
using namespace ns3::iotledger;

class FabricDirectClientTest : public FabricPeerWorld
{
  protected:
    FabricDirectClientTest()
    {
        m_adjust = [this](ChannelConfig& config) { config.ordererAddresses = m_addresses; };
    }

    ~FabricDirectClientTest() override
    {
        for (const auto& client : m_direct)
        {
            client->Dispose();
        }
    }

    /// Builds the network, and has the chaincode defined until 12 s.
    void Deploy(uint32_t peers, uint32_t orderers = 1)
    {
        if (orderers == 2)
        {
            m_addresses.push_back("orderer2:7050");
        }
        Build(peers, "modelled", orderers);
        FabricPeerWorld::Deploy(AddClient(0));
        if (orderers == 2)
        {
            ShareDefinition();
        }
        RunUntil(Seconds(16)); // peers have told each other their heights
    }

    Ptr<FabricDirectClient> AddDirectClient(const std::string& eventStrategy = "msp_all")
    {
        auto servers = std::make_shared<std::vector<FabricEndpoint>>();
        for (uint32_t i = 0; i < m_peers.size(); i++)
        {
            const auto& environment = m_peers[i]->GetEnvironment();
            servers->push_back({environment.name + ":7051",
                                environment.signer->GetIdentity().GetMspId(),
                                m_topology->GetSocketAddress(m_nodes.Get(i), FabricPeer::PORT)});
        }
        for (uint32_t i = 0; i < m_orderers.size(); i++)
        {
            servers->push_back({"orderer" + std::to_string(i + 1) + ":7050",
                                "OrdererMSP",
                                m_topology->GetSocketAddress(m_servers.Get(i), 7050)});
        }
        const auto node = m_nodes.Get(m_nodes.GetN() - 1);
        const auto client = CreateObject<FabricDirectClient>();
        client->SetAttribute("EventStrategy", StringValue(eventStrategy));
        client->SetEnvironment(
            MakeEnvironment(node, "Direct" + std::to_string(m_direct.size() + 1), 0));
        client->SetServers(servers);
        m_streams += client->AssignStreams(m_streams);
        node->AddApplication(client);
        m_direct.push_back(client);
        return client;
    }

    std::vector<std::string> m_addresses{"orderer1:7050"};
    std::vector<Ptr<FabricDirectClient>> m_direct;
};

TEST_F(FabricDirectClientTest, CommitsWhatAClientOfAGatewayCommits)
{
    Deploy(2);
    const auto direct = InvokeAt(Seconds(16), AddDirectClient(), Request({"put", "a", "value"}));
    const auto gateway = InvokeAt(Seconds(17), m_clients[0], Request({"put", "b", "value"}));
    RunUntil(Seconds(18));

    ASSERT_EQ(direct->code, "VALID") << direct->error;
    ASSERT_EQ(gateway->code, "VALID") << gateway->error;
    EXPECT_EQ(direct->block, 2U);
    EXPECT_EQ(direct->payload.ToString(), "value");
    EXPECT_LT(direct->submitted, direct->endorsed);
    EXPECT_LT(direct->endorsed, direct->ordered);
    EXPECT_LT(direct->ordered, direct->committed);
    // Signatures and timestamps vary by a few bytes.
    EXPECT_NEAR(direct->envelopeBytes, gateway->envelopeBytes, 20);
    for (uint32_t peer = 0; peer < m_peers.size(); peer++)
    {
        EXPECT_EQ(GetValue(peer, "a"), GetValue(peer, "b")) << peer;
    }
    const auto count = [this](int block) {
        return CheckTransaction(m_orderers[0]->blocks.at(block).data().data(0))
            ->endorsements.size();
    };
    EXPECT_EQ(count(2), 2U);
    EXPECT_EQ(count(3), 2U);
}

TEST_F(FabricDirectClientTest, HearsOfCommitsByAStreamFromEachPeerOfItsStrategy)
{
    Deploy(2);
    const auto own = AddDirectClient("msp_all");
    const auto all = AddDirectClient("network_all");
    for (const auto& client : {own, all})
    {
        InvokeAt(Seconds(16), client, Request({"put", "key", "value"}));
        InvokeAt(Seconds(17), client, Request({"put", "key", "value"}));
    }
    RunUntil(Seconds(18));

    EXPECT_EQ(own->GetCommitStreams(), 2U);
    EXPECT_EQ(all->GetCommitStreams(), 4U);
}

TEST_F(FabricDirectClientTest, WaitsUntilAllPeersOfItsOrganizationHaveTheBlock)
{
    Deploy(2);
    Time late;
    m_peers[1]->TraceConnectWithoutContext(
        "BlockCommitted",
        Callback<void, const std::string&, uint64_t, uint32_t, uint32_t>(
            [&late](const std::string&, uint64_t, uint32_t, uint32_t) {
                late = Simulator::Now();
            }));
    m_orderers[0]->blockSize = 100;
    const auto all = InvokeAt(Seconds(16), AddDirectClient("msp_all"), Request({"put", "a", "1"}));
    const auto any = InvokeAt(Seconds(16), AddDirectClient("msp_any"), Request({"put", "b", "1"}));
    Simulator::Schedule(Seconds(1), [this] { // after the endorsements
        for (int i = 0; i < 10; i++)
        {
            m_peers[1]->GetEnvironment().process->Submit(Seconds(1), [] {});
        }
        m_orderers[0]->Cut();
    });
    RunUntil(Seconds(40));

    ASSERT_EQ(all->code, "VALID") << all->error;
    ASSERT_EQ(any->code, "VALID") << any->error;
    ASSERT_GT(late, Seconds(18));
    EXPECT_GT(all->committed, late);
    EXPECT_LT(any->committed, Seconds(18));
}

TEST_F(FabricDirectClientTest, GoesOnWithoutPeersThatAreDown)
{
    Deploy(2);
    const auto client = AddDirectClient();
    InvokeAt(Seconds(16), client, Request({"put", "key", "before"}));
    RunUntil(Seconds(17));
    m_peers[1]->Crash(); // of its own organisation
    m_peers[3]->Crash(); // of the other
    std::vector<std::shared_ptr<TransactionResult>> results;
    for (int i = 0; i < 8; i++)
    {
        results.push_back(InvokeAt(Seconds(18 + 2 * i), client, Request({"put", "key", "after"})));
    }
    RunUntil(Seconds(40));

    for (const auto& result : results)
    {
        EXPECT_EQ(result->code, "VALID") << result->error;
    }
    EXPECT_EQ(GetValue(0, "key"), "after");
}

TEST_F(FabricDirectClientTest, RefusesEndorsementsThatDoNotMatch)
{
    Deploy(1);
    const auto result = InvokeAt(Seconds(16), AddDirectClient(), Request({"salt"}));
    RunUntil(Seconds(17));

    EXPECT_EQ(result->code, "ABORTED");
    EXPECT_EQ(result->error,
              "No valid responses from any peers. Errors: peer=undefined, status=grpc, "
              "message=Peer endorsements do not match");
}

TEST_F(FabricDirectClientTest, TellsWhatEachPeerSaysOfAChaincodesError)
{
    Deploy(1);
    const auto client = AddDirectClient();
    const auto write = InvokeAt(Seconds(16), client, Request({"nothing"}));
    const auto read = InvokeAt(Seconds(17), client, Request({"nothing"}, true));
    RunUntil(Seconds(18));

    EXPECT_EQ(write->code, "ABORTED");
    for (const std::string peer : {"peer1.org1:7051", "peer1.org2:7051"})
    {
        EXPECT_NE(write->error.find("peer=" + peer + ", status=500, message=no such function"),
                  std::string::npos)
            << write->error;
    }
    EXPECT_EQ(read->code, "ABORTED");
    EXPECT_EQ(read->error, "peer error response: no such function");
}

TEST_F(FabricDirectClientTest, GivesUpACommitThatItDoesNotHearOf)
{
    Deploy(1);
    m_orderers[0]->blockSize = 100; // it never cuts a block
    const auto result = InvokeAt(Seconds(16), AddDirectClient(), Request({"put", "key", "value"}));
    RunUntil(Seconds(80));

    EXPECT_EQ(result->code, "DEADLINE_EXCEEDED");
    EXPECT_EQ(result->error,
              "Event strategy not satisfied within the timeout period of 60 seconds. No response "
              "received from peers: peer1.org1:7051");
    EXPECT_EQ(result->ended, result->endorsed + Seconds(60));
}

// DiscoveryHandler.js (commit): all orderers, then all once more.
TEST_F(FabricDirectClientTest, TriesEachOrdererTwice)
{
    Deploy(1, 2);
    for (const auto& orderer : m_orderers)
    {
        orderer->status = fabric::SERVICE_UNAVAILABLE;
        orderer->received = 0;
    }
    const auto client = AddDirectClient();
    bool isPrepared = false;
    Simulator::Schedule(Time(), [&] { client->Prepare({"ch"}, [&] { isPrepared = true; }); });
    const auto result = InvokeAt(Seconds(17), client, Request({"put", "key", "value"}));
    RunUntil(Seconds(18));

    EXPECT_TRUE(isPrepared);
    EXPECT_EQ(m_orderers[0]->received, 2U);
    EXPECT_EQ(m_orderers[1]->received, 2U);
    EXPECT_EQ(result->code, "ABORTED");
    EXPECT_EQ(result->error,
              "Failed to send transaction successfully to the committer. "
              "status:SERVICE_UNAVAILABLE");
}

TEST_F(FabricDirectClientTest, EvaluatesAtOnePeerOfItsOrganizationOrAtEachInTurn)
{
    Deploy(2);
    const auto single = AddDirectClient();
    const auto inTurn = AddDirectClient();
    inTurn->SetAttribute("QueryStrategy", StringValue("msp_round_robin"));
    const auto read = [this](Ptr<FabricDirectClient> client) {
        m_endorsed.clear();
        const Time now = Simulator::Now();
        for (int i = 0; i < 4; i++)
        {
            InvokeAt(now + MilliSeconds(100 * i), client, Request({"get", "key"}, true));
        }
        RunUntil(now + Seconds(1));
        return std::vector<uint32_t>{m_endorsed[0], m_endorsed[1], m_endorsed[2], m_endorsed[3]};
    };

    EXPECT_EQ(read(single), (std::vector<uint32_t>{4, 0, 0, 0}));
    EXPECT_EQ(read(inTurn), (std::vector<uint32_t>{2, 2, 0, 0}));
}

TEST_F(FabricDirectClientTest, LearnsFromDiscoveryThatStrangersHaveNoAccess)
{
    Deploy(1);
    const auto client = AddDirectClient();
    client->SetEnvironment(MakeEnvironment(m_nodes.Get(m_nodes.GetN() - 1), "Stranger", 2));
    auto servers = std::make_shared<std::vector<FabricEndpoint>>();
    servers->push_back({"peer1.org1:7051",
                        "Org3MSP",
                        m_topology->GetSocketAddress(m_nodes.Get(0), FabricPeer::PORT)});
    client->SetServers(servers);
    const auto result = InvokeAt(Seconds(16), client, Request({"put", "key", "value"}));
    RunUntil(Seconds(17));

    EXPECT_EQ(result->code, "FAILED_PRECONDITION");
    EXPECT_NE(result->error.find("access denied"), std::string::npos) << result->error;
}
