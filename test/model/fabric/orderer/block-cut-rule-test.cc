/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/block-cut-rule.h"
#include "ns3/simulator.h"
#include "ns3/timed-block-cutter.h"

#include <gtest/gtest.h>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// A cutter whose rule is a function, with a BatchTimeout of 2 s.
class OwnCutRule : public testing::Test
{
  protected:
    using Decide = std::function<CutDecision(const PendingBatch&)>;
    using Cuts = std::vector<std::tuple<double, std::string, std::size_t>>; //!< [s], reason, count

    /// Orders an envelope of 100 B at each of @p seconds.
    Cuts Run(const Decide& decide, const std::vector<double>& seconds)
    {
        struct Rule : BlockCutRule
        {
            CutDecision Decide(const PendingBatch& batch) override
            {
                return decide(batch);
            }

            OwnCutRule::Decide decide;
        };

        auto rule = std::make_shared<Rule>();
        rule->decide = decide;
        m_cutter.emplace([this] { Note(m_cutter->CutExpired()); }, [&rule] { return rule; });
        for (const double at : seconds)
        {
            Simulator::Schedule(Seconds(at), [this] {
                Note(m_cutter->Order({SharedBytes("x"), 100}));
            });
        }
        Simulator::Run();
        m_cutter.reset();
        Simulator::Destroy();
        return std::exchange(m_cuts, {});
    }

  private:
    void Note(const TimedBlockCutter::Batches& batches)
    {
        for (const auto& batch : batches)
        {
            m_cuts.emplace_back(Simulator::Now().GetSeconds(),
                                batch.GetReason(),
                                batch.envelopes.size());
        }
    }

    std::optional<TimedBlockCutter> m_cutter;
    Cuts m_cuts;
};

} // namespace

TEST_F(OwnCutRule, BatchTimeoutCutsWhatARuleLeavesPending)
{
    const auto never = [](const PendingBatch&) { return CutDecision(); };

    EXPECT_EQ(Run(never, {1, 2, 5}), (Cuts{{3, "timeout", 2}, {7, "timeout", 1}}));
}

TEST_F(OwnCutRule, ATimerReplacesTheRunningOne)
{
    const auto afterAPause = [](const PendingBatch& batch) {
        const bool hasArrived = batch.event == PendingBatch::Event::ARRIVAL;
        return hasArrived ? CutDecision::SetTimer(Seconds(3)) : CutDecision();
    };

    EXPECT_EQ(Run(afterAPause, {1, 2, 4, 10}), (Cuts{{7, "timer", 3}, {13, "timer", 1}}));
}

TEST_F(OwnCutRule, ATimerOfZeroCutsWithoutAskingAgain)
{
    const auto atOnce = [](const PendingBatch&) { return CutDecision::SetTimer(Time()); };

    EXPECT_EQ(Run(atOnce, {1, 2}), (Cuts{{1, "timer", 1}, {2, "timer", 1}}));
}

TEST_F(OwnCutRule, TheRuleIsAskedAgainAboutWhatItLeaves)
{
    const auto inPairs = [](const PendingBatch& batch) {
        const bool cuts = batch.event != PendingBatch::Event::ARRIVAL && batch.envelopes.size() > 1;
        return cuts ? CutDecision::Cut("pair", 2) : CutDecision();
    };

    EXPECT_EQ(Run(inPairs, {1, 1, 1, 1, 1}),
              (Cuts{{3, "pair", 2}, {3, "pair", 2}, {5, "timeout", 1}}));
}

TEST_F(OwnCutRule, TheRuleSeesSizesAgesAndRecentBlocks)
{
    PendingBatch last;
    const auto everySecond = [&last](const PendingBatch& batch) {
        last = batch;
        return batch.envelopes.size() == 2 ? CutDecision::Cut("two") : CutDecision();
    };
    std::vector<double> seconds;
    for (int second = 1; second <= 300; ++second)
    {
        seconds.push_back(second);
    }

    Run(everySecond, seconds);

    EXPECT_EQ(last.now, Seconds(300));
    EXPECT_EQ(last.bytes, 200);
    EXPECT_EQ(last.envelopes.front().arrived, Seconds(299));
    EXPECT_EQ(last.blocksCut, 149);
    ASSERT_EQ(last.blocks.size(), PendingBatch::RECENT_BLOCKS);
    EXPECT_EQ(last.blocks.back().cut, Seconds(298));
    EXPECT_EQ(last.blocks.back().bytes, 200);
    EXPECT_EQ(last.blocks.back().reason, "two");
}
