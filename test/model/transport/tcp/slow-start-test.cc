/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// The rules that packet level and message level share.

#include "ns3/round-trip-estimate.h"
#include "ns3/slow-start.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// Slow start over a path with a round trip of 400 ms, each flight acknowledged in pairs.
/// @param spacing between two acknowledgments @return [segments] the window at its end
uint32_t
FindEndOfSlowStart(Time spacing)
{
    const Time shortest = MilliSeconds(400);
    HyStart hyStart;
    uint32_t window = 10;
    SequenceNumber32 acked(1);
    for (Time began = shortest; window < 100'000; began += shortest)
    {
        const uint32_t count = window / 2;
        for (uint32_t number = 0; number < count; ++number)
        {
            // A flight is sent twice as fast as the path carries it.
            const Time queued = spacing * number / 2;
            const SequenceNumber32 sent = acked + static_cast<int32_t>(window);
            acked += 2;
            const HyStart::Ack ack{began + spacing * number,
                                   shortest + queued,
                                   shortest,
                                   acked,
                                   sent};
            if (hyStart.EndsSlowStart(ack, window))
            {
                return window;
            }
            window += 2;
        }
    }
    return window;
}

} // namespace

// Linux, hystart_update: a round's samples are those of the head of a flight, which finds no queue.
// At 10 Mbps, acknowledgments are more than 2 ms apart, and form no train.
TEST(HyStartTest, TheQueuedTailOfAFlightDoesNotEndSlowStart)
{
    EXPECT_GE(FindEndOfSlowStart(MicroSeconds(2400)), 333U); // what the path holds
}

// Ha and Rhee, "Taming the elephants" (2011): the train lasts half a round trip. Its 200
// acknowledgments add 400 segments to the window of 640.
TEST(HyStartTest, ALongTrainOfAcknowledgmentsEndsSlowStart)
{
    EXPECT_NEAR(FindEndOfSlowStart(MilliSeconds(1)), 640 + 400, 4);
}

// RFC 2861, section 3.1
TEST(WindowUseTest, AWindowHalvesForEachTimeoutOfAPause)
{
    EXPECT_EQ(WindowUse::Restart(160, 10, MilliSeconds(299), MilliSeconds(300)), 160U);
    EXPECT_EQ(WindowUse::Restart(160, 10, MilliSeconds(700), MilliSeconds(300)), 40U);
    EXPECT_EQ(WindowUse::Restart(160, 10, Hours(1), MilliSeconds(300)), 10U);
    EXPECT_EQ(WindowUse::Restart(4, 10, Hours(1), MilliSeconds(300)), 4U);
}

// Linux, tcp_is_cwnd_limited: "With IW10, an application that sends 9 frames may reach 18."
TEST(WindowUseTest, SlowStartReachesTwiceWhatWasInFlight)
{
    WindowUse use;
    use.HandleSent(SequenceNumber32(0), SequenceNumber32(9), 9, 10);

    EXPECT_TRUE(use.MayGrow(17, true));
    EXPECT_FALSE(use.MayGrow(18, true));
    EXPECT_FALSE(use.MayGrow(10, false));
}

// RFC 6298, section 2.2, and Linux, tcp_rtt_estimator
TEST(RoundTripEstimateTest, TheMarginShrinksOnceInARoundTrip)
{
    RoundTripEstimate estimate;
    estimate.Add(600, 600, 200);
    EXPECT_EQ(estimate.GetSmoothed() + estimate.GetMargin(), 3 * 600);

    for (int64_t at = 1200; at < 1300; ++at)
    {
        estimate.Add(at, 600, 200);
    }
    EXPECT_EQ(estimate.GetMargin(), 2 * 600);

    for (int64_t at = 1800; at < 60'000; at += 600)
    {
        estimate.Add(at, 600, 200);
    }
    EXPECT_NEAR(estimate.GetMargin(), 200, 4);
}
