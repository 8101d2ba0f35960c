/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/couch-cache.h"

#include <gtest/gtest.h>

using namespace ns3::iotledger;

namespace
{

// fastcache writes its entries into a ring, so reading one does not keep it.
TEST(CouchCache, TheEntryThatWasStoredFirstLeaves)
{
    CouchCache cache(3'500);
    for (const char* key : {"a", "b", "c", "a"})
    {
        cache.Put(key, 1'000);
    }
    ASSERT_NE(cache.Find("b"), nullptr);

    cache.Put("d", 1'000);

    EXPECT_EQ(cache.Find("b"), nullptr);
    for (const char* key : {"a", "c", "d"})
    {
        EXPECT_NE(cache.Find(key), nullptr) << key;
    }
}

// fastcache, bucket.Set: an entry must fit in a chunk of 64 KB.
TEST(CouchCache, AValueThatGrowsTooLargeLeaves)
{
    CouchCache cache(1 << 20);
    cache.Put("a", 60'000);
    ASSERT_NE(cache.Find("a"), nullptr);

    cache.Put("a", 66'000);

    EXPECT_EQ(cache.Find("a"), nullptr);
}

} // namespace
