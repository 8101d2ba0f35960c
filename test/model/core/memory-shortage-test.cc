/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/memory-shortage.h"

#include <gtest/gtest.h>

namespace ns3
{
namespace iotledger
{
namespace
{

TEST(MemoryShortage, IsNoneWhileMemoryIsFree)
{
    EXPECT_FALSE(IsMemoryShort());
}

TEST(MemoryShortage, IsOneAtTheLimitOfTheProcess)
{
    rlimit usual{};
    ASSERT_EQ(getrlimit(RLIMIT_AS, &usual), 0);
    const rlimit tight{1 << 20, usual.rlim_max};
    ASSERT_EQ(setrlimit(RLIMIT_AS, &tight), 0);

    const bool isShort = IsMemoryShort();
    setrlimit(RLIMIT_AS, &usual);

    EXPECT_TRUE(isShort);
}

} // namespace
} // namespace iotledger
} // namespace ns3
