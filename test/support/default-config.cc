/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Starts every test with ns-3's default seed, run number and attributes. A scenario leaves its own
// behind, so a test would otherwise depend on which tests its process has run before.

#include "ns3/config.h"

#include <gtest/gtest.h>

namespace
{

class DefaultConfigListener : public testing::EmptyTestEventListener
{
    void OnTestStart(const testing::TestInfo& /* test */) override
    {
        ns3::Config::Reset();
    }
};

[[maybe_unused]] const bool g_hasDefaultConfigListener = [] {
    testing::UnitTest::GetInstance()->listeners().Append(new DefaultConfigListener);
    return true;
}();

} // namespace
