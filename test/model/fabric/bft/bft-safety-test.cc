/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-schedule.h"

#include <gtest/gtest.h>
#include <random>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// What became of a number of schedules.
struct BftTally
{
    uint64_t violations{0};
    std::string firstViolation;
    uint64_t stalls{0};
    BftSchedule::Coverage coverage;
};

BftTally
RunBftSchedules(uint64_t size, uint64_t liars, uint64_t count)
{
    BftTally tally;
    for (uint64_t seed = 0; seed < count; ++seed)
    {
        std::mt19937_64 random(seed);
        BftSchedule schedule(size, liars, [&random](uint64_t bound) { return random() % bound; });
        for (int step = 0; step < 60; ++step)
        {
            schedule.Step();
        }
        const auto end = schedule.Heal();
        if (!schedule.GetViolation().empty() && tally.violations++ == 0)
        {
            tally.firstViolation = schedule.GetViolation() + ", seed " + std::to_string(seed);
        }
        else if (schedule.GetViolation().empty() && end != BftSchedule::End::RECOVERED)
        {
            ++tally.stalls;
            EXPECT_NE(end, BftSchedule::End::UNEXPLAINED) << "seed " << seed << "\n"
                                                          << schedule.Describe();
        }
        const auto& coverage = schedule.GetCoverage();
        tally.coverage.decisions += coverage.decisions;
        tally.coverage.views += coverage.views;
        tally.coverage.fetched += coverage.fetched;
        tally.coverage.resumed += coverage.resumed;
        tally.coverage.deceived += coverage.deceived;
    }
    return tally;
}

} // namespace

// M. Castro and B. Liskov, "Practical Byzantine fault tolerance", 1999, section 3: safety holds
// with any delays and crashes, and with up to f liars among 3f + 1 nodes.
TEST(BftSafety, HoldsUnderCrashesAndPartitions)
{
    const auto tally = RunBftSchedules(4, 0, 100);

    EXPECT_EQ(tally.firstViolation, "");
    EXPECT_LE(tally.stalls, 5U); // a view change need not end: doc/ordering.rst
    EXPECT_GT(tally.coverage.decisions, 1'000U);
    EXPECT_GT(tally.coverage.views, 100U);
    EXPECT_GT(tally.coverage.fetched, 100U);
    EXPECT_GT(tally.coverage.resumed, 5U);
}

TEST(BftSafety, HoldsWithAsManyLiarsAsAreTolerated)
{
    for (const auto& [size, liars, count] : {std::tuple{4U, 1U, 100U}, std::tuple{7U, 2U, 30U}})
    {
        const auto tally = RunBftSchedules(size, liars, count);

        EXPECT_EQ(tally.firstViolation, "") << size << " nodes";
        EXPECT_LE(tally.stalls, count / 3) << size << " nodes";
        EXPECT_GT(tally.coverage.deceived, count) << size << " nodes";
    }
}

TEST(BftSafety, EndsWithOneMoreLiar)
{
    EXPECT_EQ(RunBftSchedules(4, 2, 10).firstViolation.substr(0, 6), "a fork");
}
