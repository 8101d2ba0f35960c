/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/mqtt-packet-ids.h"

#include <gtest/gtest.h>

using namespace ns3::iotledger;

// MQTT 3.1.1, 2.3.1: an identifier is not zero, and is not used twice at a time.
TEST(MqttPacketIds, GoRoundAndSkipThoseInUse)
{
    MqttPacketIds ids;
    for (uint32_t id = 1; id <= UINT16_MAX; ++id)
    {
        ASSERT_EQ(ids.Allocate(), id);
    }
    EXPECT_EQ(ids.Allocate(), 0);

    EXPECT_TRUE(ids.Release(40000));
    EXPECT_FALSE(ids.Release(40000));
    EXPECT_EQ(ids.Allocate(), 40000);
    ids.Release(3);
    ids.Release(UINT16_MAX);
    EXPECT_EQ(ids.Allocate(), UINT16_MAX);
    EXPECT_EQ(ids.Allocate(), 3);
    EXPECT_EQ(ids.GetInUse(), 65535U);
}
