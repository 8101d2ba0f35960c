/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/arrival-schedule.h"
#include "ns3/string.h"

#include <array>
#include <cmath>
#include <gtest/gtest.h>
#include <set>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

Ptr<ArrivalSchedule>
MakeSchedule(const std::string& arrivals, Time interval)
{
    auto schedule = CreateObject<ArrivalSchedule>();
    schedule->SetAttribute("Arrivals", StringValue(arrivals));
    schedule->SetAttribute("Interval", TimeValue(interval));
    schedule->AssignStreams(1);
    return schedule;
}

} // namespace

TEST(ArrivalSchedule, PeriodicMessagesKeepTheirInterval)
{
    const auto schedule = MakeSchedule("periodic", Seconds(10));
    const Time first = schedule->Next();
    EXPECT_LT(first, Seconds(10));
    for (int i = 1; i < 100; ++i)
    {
        EXPECT_EQ(schedule->Next(), first + i * Seconds(10));
    }
}

TEST(ArrivalSchedule, JitterDoesNotAddUp)
{
    const auto schedule = MakeSchedule("periodic", Seconds(10));
    schedule->SetAttribute("Jitter", TimeValue(Seconds(1)));
    std::set<Time> gaps;
    Time last;
    for (int i = 0; i < 1000; ++i)
    {
        const Time due = schedule->Next();
        gaps.insert(due - last);
        last = due;
        EXPECT_GE(due, i * Seconds(10));
        EXPECT_LT(due, (i + 1) * Seconds(10) + Seconds(1));
    }
    EXPECT_GT(gaps.size(), 900U);
}

// Gaps of a Poisson process are exponentially distributed: their mean is their standard deviation.
TEST(ArrivalSchedule, PoissonGapsAreExponential)
{
    constexpr int COUNT = 20'000;
    const auto schedule = MakeSchedule("poisson", Seconds(2));
    double sum = 0;
    double squares = 0;
    Time last;
    for (int i = 0; i < COUNT; ++i)
    {
        const Time due = schedule->Next();
        const double gap = (due - last).GetSeconds();
        sum += gap;
        squares += gap * gap;
        last = due;
    }
    const double mean = sum / COUNT;
    EXPECT_NEAR(mean, 2, 0.05); // 3.5 standard errors of 2 / sqrt(20,000)
    EXPECT_NEAR(std::sqrt(squares / COUNT - mean * mean), 2, 0.1);
}

// An on-off source sends for BurstLength / (BurstLength + Pause) of the time.
TEST(ArrivalSchedule, BurstsSendForTheirShareOfTheTime)
{
    constexpr double DAYS = 100;
    const auto schedule = MakeSchedule("bursts", Seconds(1));
    schedule->SetAttribute("BurstLength", TimeValue(Minutes(1)));
    schedule->SetAttribute("Pause", TimeValue(Minutes(4)));
    uint32_t count = 0;
    while (schedule->Next() < Hours(24 * DAYS))
    {
        ++count;
    }
    // A burst has a message at its start, and so half an interval more than its length says.
    EXPECT_NEAR(count / (DAYS * 86400), 60.5 / 300, 0.005);
}

// A stationary source has its long-run rate in every period, here 60.5 messages in 600 s.
TEST(ArrivalSchedule, BurstsHaveTheirLongRunRateFromTheStart)
{
    constexpr int SENDERS = 5'000;
    std::array<double, 2> counts{}; // in the first second, and in the first minute
    for (int sender = 0; sender < SENDERS; ++sender)
    {
        const auto schedule = MakeSchedule("bursts", Seconds(1));
        schedule->AssignStreams(sender);
        for (Time due = schedule->Next(); due < Minutes(1); due = schedule->Next())
        {
            counts[0] += due < Seconds(1) ? 1 : 0;
            counts[1] += 1;
        }
    }
    // The share of the senders within a burst has a standard error of 0.004.
    EXPECT_NEAR(counts[0] / SENDERS, 60.5 / 600, 0.012);
    EXPECT_NEAR(counts[1] / SENDERS / 60, 60.5 / 600, 0.012);
    EXPECT_NEAR(ArrivalSchedule::GetBurstRate(Seconds(1), Minutes(1), Minutes(9)),
                60.5 / 600,
                1e-5);
}

TEST(ArrivalSchedule, RecordedTimesAreFollowedToTheirEnd)
{
    const auto schedule = MakeSchedule("recorded", Seconds(1));
    schedule->SetTimes({Seconds(1), Seconds(5)});
    EXPECT_EQ(schedule->Next(), Seconds(1));
    EXPECT_EQ(schedule->Next(), Seconds(5));
    EXPECT_EQ(schedule->Next(), Time::Max());
}
