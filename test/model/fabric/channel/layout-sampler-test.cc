/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/endorsement-plan.h"
#include "ns3/layout-sampler.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <random>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

class LayoutSamplerTest : public ::testing::Test
{
  protected:
    using Layout = SignaturePolicy::Layout;

    static std::string OutOf(int required, int organizations)
    {
        std::string text = "OutOf(" + std::to_string(required);
        for (int number = 0; number < organizations; number++)
        {
            text += ", 'O" + std::to_string(number) + ".peer'";
        }
        return text + ")";
    }

    static Layout OnePeerEach(int organizations)
    {
        Layout peers;
        for (int number = 0; number < organizations; number++)
        {
            peers["O" + std::to_string(number)] = 1;
        }
        return peers;
    }

    LayoutSampler Make(const std::string& policy, const std::string& preferred = "")
    {
        return {{SignaturePolicy::Parse(policy)}, preferred, [this](uint32_t bound) {
                    ++m_draws;
                    return static_cast<uint32_t>(m_random() % bound);
                }};
    }

    std::mt19937 m_random{1}; // NOLINT(bugprone-random-generator-seed)
    int m_draws{0};
};

} // namespace

// Shuffling the list would take 6,434 draws for 8 of 15.
TEST_F(LayoutSamplerTest, TakesFewerDrawsThanThereAreOrganizations)
{
    EXPECT_FALSE(LayoutSampler::IsNeeded({SignaturePolicy::Parse(OutOf(4, 6))})); // 15 ways
    for (const int count : {7, 15, 16, 20, 100})
    {
        const auto policy = OutOf(count / 2 + 1, count);
        m_draws = 0;
        const auto layout = Make(policy)(OnePeerEach(count));

        EXPECT_TRUE(LayoutSampler::IsNeeded({SignaturePolicy::Parse(policy)}));
        EXPECT_EQ(layout.value_or(Layout()).size(), count / 2 + 1);
        EXPECT_LT(m_draws, count);
    }
}

// 6 choose 3 are 20. With 19 degrees of freedom, chi-squared is below 43.8 in 99.9 % of the cases.
TEST_F(LayoutSamplerTest, DrawsEachLayoutWithThePreferredOrganizationEquallyOften)
{
    auto sampler = Make(OutOf(4, 7), "O3");
    std::map<Layout, int> seen;
    for (int i = 0; i < 2000; i++)
    {
        seen[sampler(OnePeerEach(7)).value_or(Layout())]++;
    }

    double chiSquared = 0;
    for (const auto& [layout, count] : seen)
    {
        EXPECT_EQ(layout.count("O3"), 1);
        chiSquared += (count - 100) * (count - 100) / 100.0;
    }
    EXPECT_EQ(seen.size(), 20);
    EXPECT_LT(chiSquared, 43.8);
}

TEST_F(LayoutSamplerTest, FindsAListedLayoutExactlyIfOneIsPossible)
{
    for (const auto& policy : {OutOf(4, 7),
                               "AND(" + OutOf(2, 6) + ", 'O0.peer')",
                               "OR(AND('O6.admin', 'O0.peer'), " + OutOf(3, 6) + ")",
                               "AND(" + OutOf(2, 7) + ", " + OutOf(2, 3) + ")"})
    {
        const auto listed = SignaturePolicy::Parse(policy).GetLayouts();
        auto sampler = Make(policy);
        for (int trial = 0; trial < 200; trial++)
        {
            auto available = OnePeerEach(7);
            for (auto& [msp, peers] : available)
            {
                peers = m_random() % 3;
            }
            const auto fits = [&available](const auto& own) { return IsWithin(own, available); };
            const auto layout = sampler(available);

            ASSERT_EQ(layout.has_value(), std::any_of(listed.begin(), listed.end(), fits));
            EXPECT_TRUE(!layout ||
                        (fits(*layout) && std::count(listed.begin(), listed.end(), *layout) == 1))
                << policy;
        }
    }
}

// internal/pkg/gateway/endorsement.go: an endorsement counts for every layout.
TEST_F(LayoutSamplerTest, APlanIsCompleteOnceEnoughPeersOfAnyLayoutsHaveEndorsed)
{
    for (const uint32_t alive : {4, 5, 6})
    {
        EndorsementPlan::Groups groups;
        for (uint32_t peer = 0; peer < 9; peer++)
        {
            groups["O" + std::to_string(peer)] = {peer};
        }
        EndorsementPlan plan(groups, Make(OutOf(5, 9)));
        uint32_t endorsed = 0;
        for (auto peers = plan.TakeEndorsers(); !peers.empty();)
        {
            ASSERT_LT(endorsed, 5);
            for (const auto peer : peers)
            {
                if (peer < alive)
                {
                    plan.Add(peer, {}, SharedBytes(std::to_string(peer)));
                    endorsed++;
                }
                else
                {
                    plan.TakeReplacement(peer);
                }
            }
            peers = plan.IsComplete() ? std::vector<uint32_t>() : plan.TakeEndorsers();
        }

        ASSERT_EQ(plan.IsComplete(), alive >= 5);
        EXPECT_TRUE(alive < 5 || plan.GetEndorsements().size() == 5);
    }
}
