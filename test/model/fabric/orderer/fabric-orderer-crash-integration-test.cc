/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "orderer-world.h"

#include "ns3/rng-seed-manager.h"

#include <algorithm>

using namespace ns3;
using namespace ns3::iotledger;

using FabricOrdererTest = OrdererWorld;

class FabricOrdererSeeds : public FabricOrdererTest, public testing::WithParamInterface<uint32_t>
{
  protected:
    FabricOrdererSeeds()
    {
        RngSeedManager::SetRun(GetParam());
    }
};

INSTANTIATE_TEST_SUITE_P(FabricOrderer, FabricOrdererSeeds, testing::Range(1U, 7U));

// Measured on Fabric 2.4.3: a new leader after 5.2 and 6.7 s, commits after 6.2 and 8.5 s; Submits
// to followers fail after 7.0 s; what the dead leader's cutter held is lost.
TEST_P(FabricOrdererSeeds, AfterTheLeadersDeathCommitsResumeAndOnlyWhatItHeldIsLost)
{
    Build(3);
    Load(Seconds(3), MilliSeconds(20), 1000, 3000); // until 23 s
    uint32_t dead = 3;
    std::shared_ptr<Delivery> delivery;
    Simulator::Schedule(Seconds(6.5), [&] {
        dead = FindLeader();
        ASSERT_LT(dead, 3);
        delivery = Deliver((dead + 1) % 3, 0);
        m_orderers[dead]->Crash();
    });
    Run(Seconds(40));

    const auto leader = FindLeader();
    ASSERT_LT(leader, 3);
    ASSERT_NE(leader, dead);
    const auto elected = m_seen[leader].elections.back().first - Seconds(6.5);
    EXPECT_GE(elected, Seconds(4.4)); // the last heartbeat was up to a tick before
    EXPECT_LE(elected, Seconds(9.5));
    Time resumed = Seconds(1000);
    for (const auto& [block, at] : m_seen[leader].written)
    {
        resumed = at > Seconds(7) ? std::min(resumed, at) : resumed;
    }
    EXPECT_GE(resumed - Seconds(6.5), Seconds(5));
    EXPECT_LE(resumed - Seconds(6.5), Seconds(12)); // and a batch timeout

    EXPECT_EQ(delivery->statuses, std::vector<uint32_t>{UNAVAILABLE});
    EXPECT_GE(delivery->endedAt - Seconds(6.5), Seconds(4)); // once it stands for election itself,
    EXPECT_LE(delivery->endedAt - Seconds(6.5), Seconds(9.5)); // or hears of another who does

    const auto committed = GetCommitted(leader);
    const std::set<std::string> unique(committed.begin(), committed.end());
    EXPECT_EQ(unique.size(), committed.size()) << "nothing twice";
    uint64_t lost = 0;
    for (const auto& id : GetAcknowledged())
    {
        lost += unique.count(id) == 0 ? 1 : 0;
    }
    EXPECT_GT(m_seen[dead].lost, 0);
    EXPECT_GE(m_seen[dead].lost, lost); // some of them had not been acknowledged yet
    EXPECT_LE(m_seen[dead].lost, lost + 2);

    uint32_t late = 0;
    uint32_t atOnce = 0;
    for (const auto& outcome : m_outcomes)
    {
        if (outcome.status == UNAVAILABLE)
        {
            const auto took = outcome.answered - outcome.sent;
            took > Seconds(6.9) ? ++late : ++atOnce;
            EXPECT_LE(took, Seconds(7.2));
        }
    }
    EXPECT_GT(late, 100);
    EXPECT_GT(late, atOnce);
}

TEST_F(FabricOrdererTest, ARestartedOrdererCatchesUp)
{
    Build(3);
    Load(Seconds(3), MilliSeconds(20), 1000, 3000); // until 23 s
    uint32_t dead = 3;
    Simulator::Schedule(Seconds(6.5), [&] {
        dead = (FindLeader() + 1) % 3;
        m_orderers[dead]->Crash();
    });
    Simulator::Schedule(Seconds(15), [&] { m_orderers[dead]->Restart(); });
    Run(Seconds(60));

    ExpectSameChain("ch", m_orderers[FindLeader()]->GetHeight("ch"), 3);
    uint32_t elections = 0;
    for (const auto& seen : m_seen)
    {
        elections += seen.elections.size();
    }
    EXPECT_EQ(elections, 1) << "a follower's death and return disturb nobody";
}

TEST_F(FabricOrdererTest, ARestartedOrdererFarBehindPullsBlocksFromOthers)
{
    m_adjust = [](ChannelConfig& config) { config.raft.snapshotIntervalSize = 100'000; };
    Build(3);
    Load(Seconds(3), MilliSeconds(20), 1500, 3000); // until 33 s, some 5 MB
    uint32_t dead = 3;
    Simulator::Schedule(Seconds(6.5), [&] {
        dead = (FindLeader() + 1) % 3;
        m_orderers[dead]->Crash();
    });
    Simulator::Schedule(Seconds(35), [&] { m_orderers[dead]->Restart(); });
    uint64_t memory = 0;
    Simulator::Schedule(Seconds(34), [&] {
        const auto leader = m_orderers[FindLeader()];
        memory = leader->GetMemoryBytes() - leader->GetLedgerBytes();
    });
    Run(Seconds(120));

    EXPECT_LT(memory, 2'500'000) << "what a snapshot stands for is gone from the log";
    ExpectSameChain("ch", m_orderers[FindLeader()]->GetHeight("ch"), 3);
}

TEST_F(FabricOrdererTest, AllRestartedGoOnFromTheirDisks)
{
    Build(3);
    Load(Seconds(3), MilliSeconds(50), 40, 3000); // until 5 s
    Simulator::Schedule(Seconds(10), [this] {
        for (const auto& orderer : m_orderers)
        {
            orderer->Crash();
        }
    });
    Simulator::Schedule(Seconds(12), [this] {
        for (const auto& orderer : m_orderers)
        {
            orderer->Restart();
        }
    });
    Load(Seconds(40), MilliSeconds(50), 40, 3000);
    Run(Seconds(60));

    ASSERT_LT(FindLeader(), 3);
    EXPECT_EQ(GetCommitted(0).size(), 80);
    ExpectSameChain("ch", m_orderers[0]->GetHeight("ch"), 3);
}

// What an orderer has written is agreed upon, and survives the death of all of them at any time.
TEST_P(FabricOrdererSeeds, AllMayDieAtOnceAndNothingWrittenIsLost)
{
    m_adjust = [](ChannelConfig& config) { config.batchSize.maxMessageCount = 3; };
    Build(3);
    Load(Seconds(3), MilliSeconds(2), 1000, 3000);
    std::vector<SharedBytes> before;
    Simulator::Schedule(Seconds(3.5) + MicroSeconds(517 * GetParam()), [&] {
        for (const auto& orderer : m_orderers)
        {
            orderer->Crash();
            for (auto number = before.size(); number < orderer->GetHeight("ch"); ++number)
            {
                before.push_back(OrderedBlock::Parse(orderer->GetBlock("ch", number))->GetHash());
            }
        }
    });
    Simulator::Schedule(Seconds(4), [this] {
        for (const auto& orderer : m_orderers)
        {
            orderer->Restart();
        }
    });
    Load(Seconds(30), MilliSeconds(20), 20, 1000);
    Run(Seconds(60));

    EXPECT_GT(before.size(), 50);
    const auto height = m_orderers[0]->GetHeight("ch");
    ASSERT_GT(height, before.size());
    ExpectSameChain("ch", height, 3);
    for (std::size_t number = 0; number < before.size(); ++number)
    {
        EXPECT_EQ(OrderedBlock::Parse(m_orderers[0]->GetBlock("ch", number))->GetHash(),
                  before[number]);
    }
    const auto committed = GetCommitted(0);
    EXPECT_EQ(std::set<std::string>(committed.begin(), committed.end()).size(), committed.size());
}
