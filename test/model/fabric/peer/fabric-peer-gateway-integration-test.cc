/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-peer-world.h"

#include "ns3/fabric-message.h"
#include "ns3/fabric-proposal.h"
#include "ns3/msp-manager.h"
#include "ns3/string.h"
#include "ns3/transaction-check.h"

#include <algorithm>

using namespace ns3;
using namespace ns3::iotledger;

using FabricPeerTest = FabricPeerWorld;

TEST_F(FabricPeerTest, CommitsATransactionThatBothOrganizationsEndorse)
{
    Build(2);
    const auto client = AddClient(0);
    const auto deployed = Deploy(client);
    const auto result = InvokeAt(Seconds(12), client, Request({"put", "key", "value"}));
    const auto read = InvokeAt(Seconds(13), client, Request({"get", "key"}, true));
    RunUntil(Seconds(14));

    EXPECT_EQ(deployed->code, "VALID") << deployed->error;
    ASSERT_EQ(result->code, "VALID") << result->error;
    EXPECT_EQ(result->block, 2U);
    EXPECT_EQ(result->payload.ToString(), "value");
    EXPECT_LT(result->submitted, result->endorsed);
    EXPECT_LT(result->endorsed, result->ordered);
    EXPECT_LT(result->ordered, result->committed);
    EXPECT_EQ(read->code, "OK") << read->error;
    EXPECT_EQ(read->payload.ToString(), "value");
    const auto& envelope = m_orderers[0]->blocks.at(2).data().data(0);
    EXPECT_EQ(result->envelopeBytes, envelope.size());
    const auto checked = CheckTransaction(envelope);
    std::set<std::string> organizations;
    for (const auto& endorsement : checked->endorsements)
    {
        organizations.insert(FabricIdentity::Parse(endorsement.identity)->GetMspId());
    }
    EXPECT_EQ(organizations, (std::set<std::string>{"Org1MSP", "Org2MSP"}));
    for (uint32_t peer = 0; peer < m_peers.size(); peer++)
    {
        EXPECT_EQ(GetHeight(peer), 3U) << peer;
        EXPECT_EQ(GetValue(peer, "key"), "value") << peer;
        EXPECT_EQ(m_peers[peer]->GetLedger("ch").GetCommitHash(),
                  m_peers[0]->GetLedger("ch").GetCommitHash());
    }
}

TEST_F(FabricPeerTest, EndorsesAtHomeFirstAndAtOnePeerOfTheOtherOrganization)
{
    Build(2);
    const auto client = AddClient(1);
    Deploy(client);
    RunUntil(Seconds(19)); // all heights are told
    m_endorsed.clear();
    InvokeAt(Seconds(20), client, Request({"put", "key", "value"}));
    RunUntil(Seconds(21));

    EXPECT_EQ(m_endorsed[0], 0U);
    EXPECT_EQ(m_endorsed[1], 1U);
    EXPECT_EQ(m_endorsed[2] + m_endorsed[3], 1U);
}

TEST_F(FabricPeerTest, AbortsWhenEndorsersDoNotAgree)
{
    Build(1);
    const auto client = AddClient(0);
    Deploy(client);
    const auto result = InvokeAt(Seconds(12), client, Request({"salt"}));
    RunUntil(Seconds(14));

    EXPECT_EQ(result->code, "ABORTED");
    EXPECT_NE(result->error.find("ProposalResponsePayloads do not match"), std::string::npos);
}

TEST_F(FabricPeerTest, RefusesProposalsOfStrangers)
{
    Build(1);
    const auto member = AddClient(0);
    const auto stranger = AddClient(0, 2);
    Deploy(member);
    const auto write = InvokeAt(Seconds(12), stranger, Request({"put", "key", "value"}));
    const auto read = InvokeAt(Seconds(12), stranger, Request({"get", "key"}, true));
    RunUntil(Seconds(14));

    EXPECT_EQ(write->code, "ABORTED");
    EXPECT_NE(write->error.find("access denied"), std::string::npos) << write->error;
    EXPECT_EQ(read->code, "FAILED_PRECONDITION");
}

TEST_F(FabricPeerTest, ReportsWhatTheChaincodeRefuses)
{
    Build(1);
    const auto client = AddClient(0);
    Deploy(client);
    const auto result = InvokeAt(Seconds(12), client, Request({"nonsense"}, true));
    RunUntil(Seconds(14));

    EXPECT_EQ(result->code, "UNKNOWN");
    EXPECT_NE(result->error.find("chaincode response 500, no such function"), std::string::npos)
        << result->error;
}

// core.yaml, peer.limits.concurrency: CommitStatus calls that wait count.
TEST_F(FabricPeerTest, FailsGatewayCallsBeyondTheLimitAtOnce)
{
    Config::SetDefault("ns3::iotledger::FabricPeer::GatewayConcurrency", UintegerValue(2));
    Build(1);
    const auto client = AddClient(0);
    Deploy(client);
    Simulator::Schedule(Seconds(11), [this] { m_orderers[0]->blockSize = 2; });
    const auto first = InvokeAt(Seconds(12), client, Request({"put", "a", "1"}));
    Simulator::Schedule(Seconds(13), [this] { m_orderers[0]->blockSize = 3; });
    const auto second = InvokeAt(Seconds(14), client, Request({"put", "b", "2"}));
    const auto third = InvokeAt(Seconds(15), client, Request({"get", "a"}, true));
    Simulator::Schedule(Seconds(16), [this] { m_orderers[0]->Cut(); });
    const auto fourth = InvokeAt(Seconds(17), client, Request({"get", "a"}, true));
    RunUntil(Seconds(18));

    EXPECT_EQ(third->code, "UNKNOWN");
    EXPECT_EQ(third->error,
              "too many requests for /gateway.Gateway, exceeding concurrency limit (2)");
    EXPECT_EQ(first->code, "VALID");
    EXPECT_EQ(second->code, "VALID");
    EXPECT_EQ(fourth->code, "OK") << "the calls have ended";
}

TEST_F(FabricPeerTest, FailsProposalsBeyondTheLimitOfTheOtherPeerAtOnce)
{
    Config::SetDefault("ns3::iotledger::FabricPeer::EndorserConcurrency", UintegerValue(1));
    Build(1);
    const auto client = AddClient(0);
    Deploy(client);
    std::vector<std::shared_ptr<TransactionResult>> results;
    for (uint32_t i = 0; i < 4; i++)
    {
        results.push_back(
            InvokeAt(Seconds(12), client, Request({"put", std::to_string(i), "value"})));
    }
    RunUntil(Seconds(14));

    uint32_t refused = 0;
    for (const auto& result : results)
    {
        refused += result->error.find("exceeding concurrency limit (1)") != std::string::npos;
        EXPECT_TRUE(result->code == "VALID" || result->code == "ABORTED") << result->code;
    }
    EXPECT_GE(refused, 1U);
}

// internal/pkg/gateway, responseStatus and removeEndorser: what another peer refuses costs the
// connection to it, and so the proposals that it is working on.
TEST_F(FabricPeerTest, AProposalThatAnotherPeerRefusesBreaksTheOthersThatArePendingThere)
{
    Config::SetDefault("ns3::iotledger::FabricPeer::EndorserConcurrency", UintegerValue(1));
    Build(1);
    const auto client = AddClient(0);
    Deploy(client);
    const auto slow = InvokeAt(Seconds(12), client, Request({"fill", "2000"}));
    std::vector<std::shared_ptr<TransactionResult>> quick;
    for (uint32_t i = 0; i < 50; i++)
    {
        quick.push_back(InvokeAt(Seconds(12) + MilliSeconds(20 * i),
                                 client,
                                 Request({"put", std::to_string(i), "1"})));
    }
    const auto later = InvokeAt(Seconds(15), client, Request({"put", "later", "1"}));
    RunUntil(Seconds(16));

    const auto refused = std::count_if(quick.begin(), quick.end(), [](const auto& result) {
        return result->error.find("exceeding concurrency limit (1)") != std::string::npos;
    });
    EXPECT_EQ(slow->code, "ABORTED");
    EXPECT_NE(slow->error.find("transport is closing"), std::string::npos) << slow->error;
    EXPECT_GE(refused, 1);
    EXPECT_EQ(later->code, "VALID") << "over a new connection";
}

TEST_F(FabricPeerTest, AsksItsMateWhenThatIsKnownToBeAhead)
{
    Build(2);
    m_peers[0]->SetAttribute("OrgLeader", BooleanValue(false)); // it gets no blocks at all …
    m_peers[1]->SetAttribute("BlockGossip", BooleanValue(false));
    m_peers[0]->SetAttribute("BlockGossip", BooleanValue(false));
    const auto client = AddClient(0);
    const auto other = AddClient(1);
    Deploy(other);
    InvokeAt(Seconds(12), other, Request({"put", "key", "value"}));
    const auto read = InvokeAt(Seconds(20), client, Request({"get", "key"}, true));
    RunUntil(Seconds(21));

    EXPECT_EQ(GetHeight(0), 1U);
    EXPECT_EQ(read->code, "OK") << read->error;
    EXPECT_EQ(read->payload.ToString(), "value") << "… so what it answers is its mate's";
}

// api.go: a reply that refuses ends the call, only UNAVAILABLE leads to the next orderer.
TEST_F(FabricPeerTest, TriesAnotherOrdererOnlyWhenOneCannotBeReached)
{
    Build(1, "modelled", 2);
    const auto client = AddClient(0);
    Deploy(client);
    ShareDefinition();
    Simulator::Schedule(Seconds(12), [this] {
        m_orderers[0]->status = fabric::SERVICE_UNAVAILABLE;
        m_orderers[1]->status = fabric::SERVICE_UNAVAILABLE;
    });
    const auto refused = InvokeAt(Seconds(13), client, Request({"put", "a", "1"}));
    Simulator::Schedule(Seconds(14), [this] {
        EXPECT_EQ(m_orderers[0]->received + m_orderers[1]->received, 2U);
        m_orderers[0]->status = fabric::SUCCESS;
        m_orderers[1]->server->Stop();
    });
    std::vector<std::shared_ptr<TransactionResult>> results;
    for (uint32_t i = 0; i < 8; i++)
    {
        results.push_back(
            InvokeAt(Seconds(16 + i), client, Request({"put", std::to_string(i), "1"})));
    }
    Simulator::Schedule(Seconds(25), [this] { m_orderers[0]->server->Stop(); });
    const auto unreachable = InvokeAt(Seconds(26), client, Request({"put", "b", "1"}));
    RunUntil(Seconds(30));

    EXPECT_EQ(refused->code, "ABORTED");
    EXPECT_EQ(refused->error, "received unsuccessful response from orderer: SERVICE_UNAVAILABLE");
    for (const auto& result : results)
    {
        EXPECT_GT(result->ordered, Seconds(0)) << result->code << " " << result->error;
    }
    EXPECT_EQ(unreachable->code, "UNAVAILABLE");
}

// v2.5.15, internal/pkg/gateway/submit.go.
TEST_F(FabricPeerTest, Version25TriesTheNextOrdererAfterAnyFailureThatIsNotTheClients)
{
    Config::SetDefault("ns3::iotledger::FabricPeer::Version", StringValue("2.5"));
    Config::SetDefault("ns3::iotledger::FabricPeer::BroadcastTimeout", TimeValue(Seconds(2)));
    Build(1, "modelled", 2);
    const auto client = AddClient(0);
    client->SetAttribute("CommitStatusTimeout", TimeValue(Seconds(1))); // the orderers differ
    Deploy(client);
    ShareDefinition();
    const auto submit = [&](Time at, const std::string& key) {
        return InvokeAt(at, client, Request({"put", key, "1"}));
    };
    Simulator::Schedule(Seconds(12),
                        [this] { m_orderers[0]->status = fabric::SERVICE_UNAVAILABLE; });
    std::vector<std::shared_ptr<TransactionResult>> taken;
    for (uint32_t i = 0; i < 8; i++)
    {
        taken.push_back(submit(Seconds(13) + MilliSeconds(100 * i), std::to_string(i)));
    }
    Simulator::Schedule(Seconds(15), [this] { m_orderers[0]->isSilent = true; });
    for (uint32_t i = 0; i < 8; i++)
    {
        taken.push_back(submit(Seconds(16) + MilliSeconds(100 * i), "late" + std::to_string(i)));
    }
    Simulator::Schedule(Seconds(20), [this] {
        m_orderers[0]->isSilent = false;
        m_orderers[1]->status = fabric::SERVICE_UNAVAILABLE;
    });
    const auto unavailable = submit(Seconds(21), "a");
    uint32_t before = 0;
    Simulator::Schedule(Seconds(22), [&] {
        before = m_orderers[0]->received + m_orderers[1]->received;
        m_orderers[0]->status = fabric::FORBIDDEN;
        m_orderers[1]->status = fabric::FORBIDDEN;
    });
    const auto forbidden = submit(Seconds(23), "b");
    RunUntil(Seconds(25));

    std::size_t waited = 0;
    for (const auto& result : taken)
    {
        EXPECT_GT(result->ordered, Seconds(0)) << result->code << " " << result->error;
        waited += result->ordered - result->endorsed > Seconds(2) ? 1 : 0;
    }
    EXPECT_GT(waited, 0U);
    EXPECT_LT(waited, 8U);
    EXPECT_EQ(unavailable->code, "UNAVAILABLE");
    EXPECT_EQ(forbidden->code, "ABORTED");
    EXPECT_EQ(forbidden->error,
              "received unsuccessful response from orderer: status=FORBIDDEN, info=");
    EXPECT_EQ(m_orderers[0]->received + m_orderers[1]->received, before + 1);
}

// core/chaincode/handler.go, Execute; internal/pkg/gateway/api.go, planFromFirstEndorser.
TEST_F(FabricPeerTest, GivesUpAChaincodeThatTakesTooLongAndAsksTheNextPeer)
{
    Build(2);
    for (const auto hasty : {0, 2, 3})
    {
        m_peers[hasty]->SetAttribute("ExecuteTimeout", TimeValue(MilliSeconds(20)));
    }
    const auto client = AddClient(0);
    const auto other = AddClient(2, 1);
    Deploy(client);
    RunUntil(Seconds(19)); // all heights are told
    m_endorsed.clear();
    const auto read = InvokeAt(Seconds(20), client, Request({"fill", "2000"}, true));
    const auto write = InvokeAt(Seconds(22), other, Request({"fill", "2000"}));
    const auto quick = InvokeAt(Seconds(24), other, Request({"put", "key", "value"}));
    RunUntil(Seconds(26));

    EXPECT_EQ(read->code, "OK") << read->error;
    EXPECT_GT(read->ended - read->submitted, MilliSeconds(20));
    EXPECT_EQ(write->code, "ABORTED");
    EXPECT_NE(write->error.find("timeout expired while executing transaction"), std::string::npos)
        << write->error;
    EXPECT_EQ(quick->code, "VALID") << quick->error;
    EXPECT_GE(m_endorsed[1], 1U) << "the read";
}

// registry.go, endorsersByOrg, of v2.4.3 and v2.5.15.
TEST_F(FabricPeerTest, TakesItsOwnHeightFromGossipUntilVersion25)
{
    Build(2);
    m_peers[2]->SetAttribute("Version", StringValue("2.5"));
    const std::vector<Ptr<FabricGatewayClient>> clients{AddClient(0), AddClient(2, 1)};
    Deploy(clients[0]);
    Simulator::Schedule(Seconds(14), [this] { m_endorsed.clear(); });
    for (uint32_t i = 0; i < 100; i++) // a block each; heights are told every 4 s
    {
        const auto at = Seconds(15) + MilliSeconds(200 * i);
        InvokeAt(at, clients[i % 2], Request({"put", std::to_string(i), "value"}));
        InvokeAt(at + MilliSeconds(100), clients[0], Request({"get", "0"}, true));
        InvokeAt(at + MilliSeconds(100), clients[1], Request({"get", "0"}, true));
    }
    RunUntil(Seconds(36));

    // Each write has one endorsement of each organisation, each read one.
    EXPECT_EQ(m_endorsed[0] + m_endorsed[1], 200U);
    EXPECT_GT(m_endorsed[1], 100U / 2) << "its mate is often known to be ahead";
    EXPECT_LE(m_endorsed[3], 100U / 2) << "only what the other gateway sends there";
}

TEST_F(FabricPeerTest, ServesSeveralIdentitiesOverOneConnection)
{
    Build(1);
    const auto first = AddClient(0);
    const auto second = AddClient(0, 1);
    second->SetConnection(m_connections[0]);
    Deploy(first);
    const auto a = InvokeAt(Seconds(12), first, Request({"put", "a", "1"}));
    const auto b = InvokeAt(Seconds(12), second, Request({"put", "b", "1"}));
    RunUntil(Seconds(14));

    EXPECT_EQ(a->code, "VALID");
    EXPECT_EQ(b->code, "VALID");
    EXPECT_FALSE(m_connections[1]->IsConnected());
}

// Fabric v2.4.3, core/endorser/endorser.go: version, response, payload, endorsement and interest,
// and no timestamp; which makes the 3426 B measured for a payload of 2509 B.
TEST_F(FabricPeerTest, AnswersAProposalWithTheFieldsOfFabric)
{
    Build(1, "real");
    const auto client = AddClient(0);
    Deploy(client);
    fabric::ProposalResponse response;
    fabric::SignedProposal proposal;
    Simulator::Schedule(Seconds(12), [&] {
        ProposalFields fields;
        fields.channel = "ch";
        fields.chaincode = "cc";
        fields.arguments = {SharedBytes(std::string_view("put")),
                            SharedBytes(std::string_view("key")),
                            SharedBytes(std::string_view("value"))};
        fields.creator = m_creator->GetIdentity().Serialize();
        fields.nonce = std::string(24, 'n');
        fields.seconds = EPOCH + 12;
        const auto bytes = MakeProposal(fields);
        proposal.set_proposal_bytes(bytes.ToString());
        proposal.set_signature(m_creator->Sign(bytes).value.ToString());
        m_connections[0]->Call("/protos.Endorser/ProcessProposal",
                               EncodeMessage(proposal),
                               Time(),
                               [&](const GrpcStatus& status, const SharedBytes& message) {
                                   EXPECT_TRUE(status.IsOk()) << status.message;
                                   EXPECT_TRUE(DecodeMessage(response, message));
                               });
    });
    RunUntil(Seconds(14));

    EXPECT_EQ(response.version(), 1);
    EXPECT_FALSE(response.has_timestamp());
    EXPECT_EQ(response.response().status(), 200);
    EXPECT_EQ(response.response().payload(), "value");
    ASSERT_EQ(response.interest().chaincodes_size(), 1);
    EXPECT_EQ(response.interest().chaincodes(0).SerializeAsString(),
              "\x0a\x02"
              "cc");
    const auto identity =
        FabricIdentity::Parse(SharedBytes(std::string_view(response.endorsement().endorser())));
    ASSERT_TRUE(identity);
    EXPECT_EQ(identity->GetRole(), FabricRole::PEER);
    EXPECT_TRUE(
        MspManager::Verify(
            *identity,
            SharedBytes(std::string_view(response.payload() + response.endorsement().endorser())),
            SharedBytes(std::string_view(response.endorsement().signature())),
            *m_creator->GetCrypto())
            .value);
    const auto action = DecodeChaincodeAction(response.payload());
    ASSERT_TRUE(action);
    EXPECT_EQ(action->chaincode_id().name(), "cc");
    EXPECT_EQ(action->chaincode_id().version(), "1.0");
    std::string error;
    fabric::ProposalResponsePayload payload;
    payload.ParseFromString(response.payload());
    EXPECT_EQ(payload.proposal_hash(), UnpackProposal(proposal, error)->Hash());
}

namespace
{

/// Runs a world of its own. @return when each transaction went through each stage
class DeterministicPeers : public FabricPeerWorld
{
  public:
    std::vector<Time> Run()
    {
        Build(2);
        const auto client = AddClient(0);
        Deploy(client);
        std::vector<std::shared_ptr<TransactionResult>> results;
        for (uint32_t i = 0; i < 20; i++)
        {
            results.push_back(InvokeAt(Seconds(12) + MilliSeconds(i),
                                       client,
                                       Request({"put", std::to_string(i), "value"})));
        }
        RunUntil(Seconds(20));
        std::vector<Time> times;
        for (const auto& result : results)
        {
            times.insert(times.end(), {result->endorsed, result->ordered, result->committed});
        }
        return times;
    }

    void TestBody() override
    {
    }
};

} // namespace

TEST(FabricPeer, RepeatsARunExactly)
{
    const auto first = DeterministicPeers().Run();
    const auto second = DeterministicPeers().Run();

    EXPECT_EQ(first, second);
    EXPECT_EQ(first.size(), 60U);
    EXPECT_GT(first.back(), Seconds(12));
}
