/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What Hyperledger Fabric v2.4.3 makes of attacks, on a whole network. What its source says is
// cited at each test.

#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"

#include "ns3/asset-transfer-basic.h"
#include "ns3/config.h"
#include "ns3/event-log.h"
#include "ns3/fabric-ledger.h"
#include "ns3/fabric-network.h"
#include "ns3/ledger-attacks.h"
#include "ns3/names.h"
#include "ns3/simulator.h"
#include "ns3/star-topology.h"
#include "ns3/string.h"
#include "ns3/tcp-transport.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <memory>
#include <string>
#include <tuple>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// Two organisations of two peers, three orderers and three clients. Clients create an asset each
/// second from BEGIN on.
class LedgerAttacksTest : public ::testing::Test
{
  protected:
    using Results = std::vector<TransactionResult>;

    static constexpr const char* CHANNEL = "ch";
    const Time BEGIN = Seconds(10); //!< of an attack; the chaincode is defined by then

    void Build(const std::string& execution = "modelled", const std::string& policy = "MAJORITY")
    {
        m_network.GetCryptoFactory().Set("Execution", StringValue(execution));
        m_network.GetClientFactory().Set("CommitStatusTimeout", TimeValue(Seconds(5)));
        FabricNetwork::Settings settings;
        settings.organizations = {{"Org1", 2}, {"Org2", 2}};
        settings.clients = 3;
        settings.identities = 3;
        settings.channels = {CHANNEL};
        settings.config.batchTimeout = MilliSeconds(200);
        settings.config.applicationPolicies.insert_or_assign("Endorsement",
                                                             ParsePolicyRule(policy));
        settings.chaincode = "basic";
        settings.makeChaincode = [] { return std::make_shared<AssetTransferBasic>(); };
        const auto streams = m_network.Build(settings,
                                             CreateObject<StarTopology>(),
                                             CreateObject<TcpTransport>(),
                                             m_hosts,
                                             0);
        m_attacks = std::make_unique<LedgerAttacks>(m_network, m_events);
        m_attacks->AssignStreams(streams);
        m_results.resize(settings.clients);
        Simulator::Schedule(Seconds(5), [this] { m_network.Define(CHANNEL, [](const auto&) {}); });
        for (const auto& peer : m_network.GetPeers())
        {
            peer->TraceConnectWithoutContext(
                "BlockRefused",
                Callback<void, const std::string&, uint64_t, const std::string&>(
                    [this](const std::string&, uint64_t, const std::string& reason) {
                        ++m_refusals[reason];
                    }));
        }
    }

    ~LedgerAttacksTest() override
    {
        m_attacks.reset();
        m_network.Dispose();
        Simulator::Destroy();
        Names::Clear();
        Config::Reset();
    }

    static LedgerFault Fault(const std::string& type, const std::string& variant = "")
    {
        LedgerFault fault;
        fault.type = type;
        fault.forgery = variant;
        fault.lie = variant;
        return fault;
    }

    void AttackAt(Time at, const std::string& node, const LedgerFault& fault)
    {
        Simulator::Schedule(at, [this, node, fault] { m_attacks->Begin(fault, node); });
    }

    /// Lets the certificate of client2 expire a second after BEGIN.
    void ExpireClient2()
    {
        Simulator::Schedule(BEGIN, [this] {
            const FabricIdentity identity = m_network.FindClients("client2").front()->GetIdentity();
            m_network.LimitValidity(identity, BEGIN + Seconds(1));
        });
    }

    /// Has client @p client (from 0) create as many assets, one a second.
    void Load(uint32_t client, uint32_t count)
    {
        for (uint32_t i = 0; i < count; ++i)
        {
            const auto asset = "a" + std::to_string(client) + "." + std::to_string(i);
            Simulator::Schedule(BEGIN + Seconds(i) + MilliSeconds(500), [this, client, asset] {
                Call(client, {"CreateAsset", asset, "blue", "5", "me", "1"});
            });
        }
    }

    void Call(uint32_t client, const std::vector<std::string>& arguments, bool isReadOnly = false)
    {
        TransactionRequest request;
        request.channel = CHANNEL;
        request.chaincode = "basic";
        request.isReadOnly = isReadOnly;
        for (const auto& argument : arguments)
        {
            request.arguments.emplace_back(argument);
        }
        m_network.GetClients()[client]->Invoke(request,
                                               [this, client](const TransactionResult& result) {
                                                   m_results[client].push_back(result);
                                               });
    }

    void Run(Time until)
    {
        Simulator::Stop(until);
        Simulator::Run();
    }

    std::vector<std::string> GetCodes(uint32_t client) const
    {
        std::vector<std::string> codes;
        for (const auto& result : m_results.at(client))
        {
            codes.push_back(result.code);
        }
        return codes;
    }

    /// @return how many transactions @p peer's ledger has, by their codes, from block 2 on.
    static std::map<std::string, uint32_t> CountCodes(const FabricPeer& peer)
    {
        std::map<std::string, uint32_t> counts;
        const auto& ledger = peer.GetLedger(CHANNEL);
        for (uint64_t number = 2; number < ledger.GetHeight(); ++number)
        {
            fabric::Block block;
            EXPECT_TRUE(block.ParseFromString(ledger.GetBlock(number).ToString()));
            for (const auto code : block.metadata().metadata(fabric::TRANSACTIONS_FILTER))
            {
                const auto name = static_cast<fabric::TxValidationCode>(static_cast<uint8_t>(code));
                ++counts[fabric::TxValidationCode_Name(name)];
            }
        }
        return counts;
    }

    /// Expects every peer to have the same blocks and codes. @return how many of each code
    std::map<std::string, uint32_t> ExpectSameLedgers() const
    {
        const auto& first = *m_network.GetPeers().front();
        for (const auto& peer : m_network.GetPeers())
        {
            const auto& ledger = peer->GetLedger(CHANNEL);
            EXPECT_EQ(ledger.GetHeight(), first.GetLedger(CHANNEL).GetHeight());
            EXPECT_EQ(ledger.GetLastHash(), first.GetLedger(CHANNEL).GetLastHash());
            EXPECT_EQ(CountCodes(*peer), CountCodes(first));
        }
        return CountCodes(first);
    }

    bool HasAsset(const std::string& key) const
    {
        const auto& peers = m_network.GetPeers();
        return std::any_of(peers.begin(), peers.end(), [&key](const auto& peer) {
            return peer->GetLedger(CHANNEL).GetState().Find("basic", key) != nullptr;
        });
    }

    uint32_t CountEvents(const std::string& event) const
    {
        const auto text = m_events.GetTable().ToString();
        uint32_t count = 0;
        for (auto at = text.find("," + event + ","); at != std::string::npos;
             at = text.find("," + event + ",", at + 1))
        {
            ++count;
        }
        return count;
    }

    std::size_t FindLeader() const
    {
        std::size_t leader = 0;
        while (!m_network.GetOrderers().at(leader)->IsLeader(CHANNEL))
        {
            ++leader;
        }
        return leader;
    }

    FabricNetwork m_network;
    EventLog m_events{1};
    std::unique_ptr<LedgerAttacks> m_attacks;
    std::vector<Results> m_results;             //!< by client, in the order in which they ended
    std::map<std::string, uint32_t> m_refusals; //!< of blocks, by reason

  private:
    static HostPlacement MakeServers()
    {
        HostPlacement servers;
        servers.nodes = NodeSelection({"*"});
        servers.profile = "x86-server";
        servers.cores = 8;
        return servers;
    }

    HostHelper m_hosts{{MakeServers()}};
};

using CodeNames = std::vector<std::string>;
using CodeCounts = std::map<std::string, uint32_t>;

/// A variant of an attack and the execution of cryptography.
using Variant = std::tuple<std::string, std::string>;

class ForgedEndorsement : public LedgerAttacksTest, public ::testing::WithParamInterface<Variant>
{
};

class AlteredBlock : public LedgerAttacksTest, public ::testing::WithParamInterface<Variant>
{
};

class LedgerAttacksExecution : public LedgerAttacksTest,
                               public ::testing::WithParamInterface<std::string>
{
};

std::string
NameVariant(const ::testing::TestParamInfo<Variant>& info)
{
    return std::get<0>(info.param) + "_" + std::get<1>(info.param);
}

const auto EXECUTIONS = ::testing::Values("modelled", "real");
} // namespace

// core/handlers/validation/builtin/v20/validation_logic.go and common/policies/policy.go,
// SignatureSetToValidIdentities: what does not verify counts for nothing.
TEST_P(ForgedEndorsement, FailsThePolicyAtEveryPeerAndWritesNothing)
{
    Build(std::get<1>(GetParam()));
    AttackAt(BEGIN, "client2", Fault("forge-endorsement", std::get<0>(GetParam())));
    Load(0, 2);
    Load(1, 2);
    Run(Seconds(14));

    EXPECT_EQ(GetCodes(0), (CodeNames{"VALID", "VALID"}));
    EXPECT_EQ(GetCodes(1), (CodeNames{"ENDORSEMENT_POLICY_FAILURE", "ENDORSEMENT_POLICY_FAILURE"}));
    EXPECT_EQ(ExpectSameLedgers(), (CodeCounts{{"VALID", 2}, {"ENDORSEMENT_POLICY_FAILURE", 2}}));
    EXPECT_TRUE(HasAsset("a0.0"));
    EXPECT_FALSE(HasAsset("a1.0"));
    EXPECT_FALSE(HasAsset("forged"));
}

INSTANTIATE_TEST_SUITE_P(
    LedgerAttacks,
    ForgedEndorsement,
    ::testing::Combine(::testing::Values("results", "signature", "authority", "omission"),
                       EXECUTIONS),
    NameVariant);

TEST_F(LedgerAttacksTest, AClientThatForgesNoMoreIsBelieved)
{
    Build();
    const auto forgery = Fault("forge-endorsement", "results");
    AttackAt(BEGIN, "client1", forgery);
    Simulator::Schedule(BEGIN + Seconds(1),
                        [this, forgery] { m_attacks->End(forgery, "client1"); });
    Load(0, 2);
    Run(Seconds(14));

    EXPECT_EQ(GetCodes(0), (CodeNames{"ENDORSEMENT_POLICY_FAILURE", "VALID"}));
}

TEST_F(LedgerAttacksTest, AnAttackThatFollowsUponAnotherIsNotEndedWithIt)
{
    Build();
    auto first = Fault("forge-endorsement", "results");
    auto second = Fault("forge-endorsement", "omission");
    second.at = Seconds(1);
    AttackAt(BEGIN, "client1", first);
    AttackAt(BEGIN + Seconds(1), "client1", second);
    Simulator::Schedule(BEGIN + Seconds(1), [this, first] { m_attacks->End(first, "client1"); });
    Load(0, 2);
    Run(Seconds(14));

    EXPECT_EQ(GetCodes(0), CodeNames(2, "ENDORSEMENT_POLICY_FAILURE"));
}

// core/committer/txvalidator/v20/validator.go, checkTxIdDupsLedger.
TEST_P(LedgerAttacksExecution, AReplayedTransactionIsADuplicate)
{
    Build(GetParam());
    AttackAt(BEGIN, "client2", Fault("replay"));
    Load(0, 3);
    Run(Seconds(15));

    EXPECT_EQ(GetCodes(0), (CodeNames{"VALID", "VALID", "VALID"}));
    EXPECT_EQ(ExpectSameLedgers(), (CodeCounts{{"VALID", 3}, {"DUPLICATE_TXID", 3}}));
}

// msp/mspimplvalidate.go, validateIdentity: a certificate on the revocation list is none.
TEST_P(LedgerAttacksExecution, ARevokedClientIsRefusedFromTheConfigurationOn)
{
    Build(GetParam());
    AttackAt(BEGIN + Seconds(1), "client2", Fault("revoke"));
    Load(0, 3);
    Load(1, 3);
    Run(Seconds(15));

    EXPECT_EQ(GetCodes(0), (CodeNames{"VALID", "VALID", "VALID"}));
    EXPECT_EQ(GetCodes(1), (CodeNames{"VALID", "ABORTED", "ABORTED"}));
    EXPECT_NE(m_results[1][1].error.find("access denied"), std::string::npos);
    EXPECT_EQ(ExpectSameLedgers(), (CodeCounts{{"VALID", 5}})); // one is the configuration
}

// core/handlers/auth/filter/expiration.go at the other organisation's endorsers. The gateway asks
// its own peer without that filter (internal/peer/node/start.go), which so answers reads.
TEST_P(LedgerAttacksExecution, AClientWhoseCertificateHasExpiredOnlyReads)
{
    Build(GetParam());
    ExpireClient2();
    Load(0, 3);
    Load(1, 3);
    Simulator::Schedule(BEGIN + Seconds(3), [this] { Call(1, {"ReadAsset", "a1.0"}, true); });
    Run(Seconds(15));

    EXPECT_EQ(GetCodes(0), (CodeNames{"VALID", "VALID", "VALID"}));
    EXPECT_EQ(GetCodes(1), (CodeNames{"VALID", "ABORTED", "ABORTED", "OK"}));
    EXPECT_NE(m_results[1][1].error.find("proposal client identity expired"), std::string::npos)
        << m_results[1][1].error;
}

// orderer/common/msgprocessor/expiration.go: "broadcast client identity expired", BAD_REQUEST.
TEST_F(LedgerAttacksTest, OrderersRefuseAnExpiredClientWhomItsOwnOrganisationEndorses)
{
    Build("modelled", "ANY");
    ExpireClient2();
    Load(1, 2);
    Run(Seconds(14));

    EXPECT_EQ(GetCodes(1), (CodeNames{"VALID", "ABORTED"}));
    EXPECT_EQ(m_results[1][1].error, "received unsuccessful response from orderer: BAD_REQUEST");
}

// msp/mspimpl.go, getValidityOptsForCert: a certificate in a block counts whenever it is judged.
TEST_F(LedgerAttacksTest, WhatWasOrderedBeforeItsClientExpiredIsValid)
{
    Build();
    ExpireClient2();
    Simulator::Schedule(BEGIN + MilliSeconds(800), [this] {
        Call(1, {"CreateAsset", "late", "blue", "5", "me", "1"});
    });
    Run(Seconds(14));

    ASSERT_EQ(GetCodes(1), CodeNames{"VALID"}) << m_results[1][0].error;
    EXPECT_GT(m_results[1][0].committed, BEGIN + Seconds(1));
}

// Each client may get an administrator, who connects to each orderer.
TEST_F(LedgerAttacksTest, EveryAdministratorHasRandomStreamsOfItsOwn)
{
    Build();
    const auto connections = m_network.GetClients().size() * m_network.GetOrderers().size();

    EXPECT_EQ(m_attacks->AssignStreams(1000), 1 + static_cast<int64_t>(connections));
}

TEST_F(LedgerAttacksTest, TwoClientsRevokedAtOnceAreBothRefused)
{
    Build();
    AttackAt(BEGIN, "client1", Fault("revoke"));
    AttackAt(BEGIN, "client3", Fault("revoke")); // of the same organisation
    for (uint32_t client = 0; client < 3; ++client)
    {
        Load(client, 5);
    }
    Run(Seconds(17));

    EXPECT_EQ(GetCodes(0).back(), "ABORTED");
    EXPECT_EQ(GetCodes(1).back(), "VALID");
    EXPECT_EQ(GetCodes(2).back(), "ABORTED");
}

// internal/peer/gossip/mcs.go, VerifyBlock; a peer that refuses a block turns to another orderer
// (internal/pkg/peer/blocksprovider).
TEST_P(AlteredBlock, IsRefusedAndComesFromAnotherOrderer)
{
    const auto [lie, execution] = GetParam();
    Build(execution);
    AttackAt(BEGIN, "orderer1", Fault("compromise", lie));
    AttackAt(BEGIN, "orderer2", Fault("compromise", lie));
    Load(0, 3);
    Run(Seconds(16));

    const std::string reason = lie == "alter"
                                   ? "the hash of the data does not match the header"
                                   : "its signatures do not meet the policy BlockValidation";
    ASSERT_EQ(m_refusals.size(), 1U);
    EXPECT_EQ(m_refusals.begin()->first, reason);
    EXPECT_EQ(GetCodes(0), (CodeNames{"VALID", "VALID", "VALID"}));
    EXPECT_EQ(ExpectSameLedgers(), (CodeCounts{{"VALID", 3}}));
}

INSTANTIATE_TEST_SUITE_P(LedgerAttacks,
                         AlteredBlock,
                         ::testing::Combine(::testing::Values("alter", "rehash"), EXECUTIONS),
                         NameVariant);

// BlockValidation is ANY Writers of the orderers: one of them is enough. What it signed is found
// out by the next block's previous hash (common/ledger/blkstorage/blockfile_mgr.go, addBlock).
TEST_P(LedgerAttacksExecution, ABlockThatTheLiarSignsForksThePeersThatTakeIt)
{
    Build(GetParam());
    for (const auto& orderer : {"orderer1", "orderer2"})
    {
        const auto lie = Fault("compromise", "sign");
        AttackAt(BEGIN, orderer, lie);
        Simulator::Schedule(BEGIN + Seconds(1),
                            [this, lie, orderer] { m_attacks->End(lie, orderer); });
    }
    Load(0, 2);
    Run(Seconds(14));

    const auto& honest = m_network.GetOrderers()[2];
    uint32_t forked = 0;
    for (const auto& peer : m_network.GetPeers())
    {
        const bool isForked = CountCodes(*peer).count("BAD_CREATOR_SIGNATURE") > 0;
        forked += isForked ? 1 : 0;
        // It has the forged block, and none of those behind it.
        EXPECT_EQ(peer->GetLedger(CHANNEL).GetHeight(), isForked ? 3 : honest->GetHeight(CHANNEL));
        EXPECT_NE(peer->IsRunning(), isForked) << "gossip/state/state.go panics";
    }
    EXPECT_GT(forked, 0);
    EXPECT_EQ(CountEvents("forked"), forked);
}

// Nothing in a peer of v2.4.3 tells an orderer that withholds from one that has nothing. What
// helps is that peers of an organisation give each other what they have (gossip).
TEST_P(LedgerAttacksExecution, WithheldBlocksComeByGossip)
{
    Build(GetParam());
    AttackAt(BEGIN, "orderer1", Fault("compromise", "withhold"));
    Load(0, 3);
    Run(Seconds(16));

    EXPECT_EQ(ExpectSameLedgers(), (CodeCounts{{"VALID", 3}}));
}

// docs/source/orderer/ordering_service.md: Raft tolerates crashes. A leader that leaves out what it
// has acknowledged is found out by nobody.
TEST_P(LedgerAttacksExecution, WhatTheLeaderOmitsIsLostWithoutAWord)
{
    Build(GetParam());
    Simulator::Schedule(BEGIN, [this] {
        m_attacks->Begin(Fault("compromise", "omit"), "orderer" + std::to_string(FindLeader() + 1));
    });
    Load(0, 2);
    Run(Seconds(18));

    EXPECT_EQ(GetCodes(0), (CodeNames{"DEADLINE_EXCEEDED", "DEADLINE_EXCEEDED"}));
    for (const auto& result : m_results[0])
    {
        EXPECT_FALSE(result.ordered.IsStrictlyNegative()) << "it was acknowledged";
    }
    EXPECT_EQ(ExpectSameLedgers(), CodeCounts());
}

INSTANTIATE_TEST_SUITE_P(LedgerAttacks, LedgerAttacksExecution, EXECUTIONS);
