/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/gossip-spread.h"

#include <gtest/gtest.h>

using ns3::iotledger::GossipSpread;

// The final size z of an epidemic solves z = 1 - exp(-3 z) (Kermack and McKendrick, 1927).
TEST(GossipSpread, ReachesTheFinalSizeOfAnEpidemic)
{
    constexpr double REACHED = 0.9405;

    const GossipSpread spread({2000, 2000, 2000}, 3);

    EXPECT_NEAR(spread.reached / 2000, REACHED, 0.002);
    EXPECT_NEAR(spread.sends / 2000, 3 * REACHED, 0.01);
}

// The origin sends to the three others, and each of these to the remaining two.
TEST(GossipSpread, CountsEverySendAmongFourPeers)
{
    const GossipSpread spread({4, 4, 4}, 3);

    EXPECT_DOUBLE_EQ(spread.sends, 3 + 3 * 2);
    EXPECT_DOUBLE_EQ(spread.receptions, spread.sends);
    EXPECT_DOUBLE_EQ(spread.reached, 3);
}

TEST(GossipSpread, APeerThatIsDeadUnnoticedGetsSendsButReceivesNothing)
{
    const GossipSpread spread({4, 3, 3}, 3);

    EXPECT_DOUBLE_EQ(spread.sends, 3 + 2 * 2);
    EXPECT_LT(spread.receptions, spread.sends);
    EXPECT_DOUBLE_EQ(spread.reached, 2);
}

TEST(GossipSpread, ALonePeerCausesNoWork)
{
    EXPECT_EQ(GossipSpread({4, 1, 1}, 3).receptions, 0);
}
