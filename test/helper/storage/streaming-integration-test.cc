/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-run.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>
#include <set>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Row = ScenarioRunFiles::Row;

/// @return a scenario with two cameras that make 10 pictures a second, of which every 20th is a key
/// frame, and players that show the first picture at once.
std::string
MakeScenario(const std::string& streaming,
             const std::string& applications,
             const std::string& rest,
             const std::string& links = "")
{
    return "network: { link: { rate: 1Gbps, delay: 25ms }, links: [" + links +
           "] }\n"
           "fabric: { BatchTimeout: 200ms }\n"
           "platform:\n"
           "  duration: 60s\n"
           "  providers: { services: crystal ball, storage: streaming }\n"
           "  applications: { service: crystal ball, " +
           applications +
           " }\n"
           "storage:\n"
           "  streaming:\n"
           "    cameras: { count: 2, bitRate: 80kbps, keyFrameInterval: 20 }\n"
           "    startBuffer: 0s\n"
           "    watchTime: 5s\n" +
           streaming + rest;
}

double
GetSeconds(const Row& row, const std::string& column)
{
    return std::stod(row.at(column));
}

std::vector<Row>
Select(const std::vector<Row>& rows, const std::string& column, const std::string& text)
{
    std::vector<Row> selected;
    std::copy_if(rows.begin(), rows.end(), std::back_inserter(selected), [&](const Row& row) {
        return row.at(column) == text;
    });
    return selected;
}

} // namespace

// Round trips before the first picture: TCP's, and four of RTMP (specification 1.0, sections 5.2
// and 7.2). Each crosses two links of 25 ms there and back. The token comes before, by the ledger.
TEST(Streaming, APictureTakesTheRequestForATokenAndFiveRoundTrips)
{
    const ScenarioRunFiles run(MakeScenario("", "interval: 10s", ""));
    const auto viewings = run.GetRows("streams.csv");
    const auto requests = run.GetRows("requests.csv");
    ASSERT_EQ(viewings.size(), 6U);
    ASSERT_EQ(requests.size(), 6U);
    for (std::size_t i = 0; i < viewings.size(); ++i)
    {
        const auto& viewing = viewings[i];
        EXPECT_EQ(viewing.at("outcome"), "ok");
        EXPECT_EQ(viewing.at("stream"), i % 2 == 0 ? "camera1" : "camera2");
        EXPECT_EQ(viewing.at("start_s"), requests[i].at("start_s"));
        EXPECT_EQ(viewing.at("token_s"), requests[i].at("delivered_s"));
        const double wait = GetSeconds(viewing, "shown_s") - GetSeconds(viewing, "token_s");
        EXPECT_GT(wait, 5 * 0.1);
        EXPECT_LT(wait, 5 * 0.1 + 0.01);
        EXPECT_NEAR(GetSeconds(viewing, "end_s") - GetSeconds(viewing, "token_s"), 5, 1e-9);
    }
}

// The key frames of a camera are 2 s apart. A server that keeps none has viewers wait for the next.
TEST(Streaming, WithoutTheLastGroupOfPicturesViewersWaitForAKeyFrame)
{
    const ScenarioRunFiles run(MakeScenario("    gopCache: false\n", "interval: 7s", ""));
    const auto viewings = Select(run.GetRows("streams.csv"), "stream", "camera1");
    ASSERT_GE(viewings.size(), 4U);
    std::set<int> waits; // [100 ms]
    for (const auto& viewing : viewings)
    {
        const double wait = GetSeconds(viewing, "shown_s") - GetSeconds(viewing, "connected_s");
        EXPECT_LT(wait, 2.01);
        waits.insert(static_cast<int>(wait * 10));
        const double since =
            GetSeconds(viewing, "shown_s") - GetSeconds(viewings.front(), "shown_s");
        EXPECT_NEAR(since, 2 * std::round(since / 2), 0.001);
        EXPECT_NEAR(GetSeconds(viewing, "behind_s"), 0.1, 0.01); // four links
    }
    EXPECT_GT(waits.size(), 1U);
}

// The paper, section 4.3: "a malicious user cannot reuse previous tokens even if they are leaked".
TEST(Streaming, EveryTokenThatIsPlayedAgainIsRefused)
{
    const ScenarioRunFiles run(
        MakeScenario("",
                     "count: 3, interval: 10s",
                     "faults: [{ type: replay-token, node: application1, after: 2s }]\n"));
    const auto viewings = run.GetRows("streams.csv");
    const auto events = run.GetRows("events.csv");
    EXPECT_EQ(Select(viewings, "outcome", "ok").size(), 18U);
    const auto refused = Select(events, "event", "refused");
    EXPECT_EQ(refused.size(), 18U);
    EXPECT_TRUE(std::all_of(refused.begin(), refused.end(), [](const Row& row) {
        return row.at("node") == "provider1" &&
               row.at("detail").find(": token used before") != std::string::npos;
    }));
    EXPECT_TRUE(Select(events, "event", "token-stolen").empty());
}

// Responses stand on the ledger for all members to read, and whoever comes first plays the stream.
TEST(Streaming, AnAttackerWhoIsQuickerThanTheViewerGetsIn)
{
    const ScenarioRunFiles run(
        MakeScenario("",
                     "count: 2, interval: 20s",
                     "faults: [{ type: replay-token, node: application1, after: 0s }]\n",
                     "{ nodes: application1, delay: 1ms }"));
    const auto viewings = run.GetRows("streams.csv");
    EXPECT_FALSE(Select(run.GetRows("events.csv"), "event", "token-stolen").empty());
    EXPECT_FALSE(Select(viewings, "detail", "token used before").empty());
}

TEST(Streaming, TheStreamOfARevokedCameraIsCutAndNobodyGetsATokenForIt)
{
    const ScenarioRunFiles run(
        MakeScenario("",
                     "count: 4, interval: 5s",
                     "faults: [{ type: revoke, node: camera2, at: 30s }]\n"));
    const auto events = run.GetRows("events.csv");
    const auto ended = Select(events, "event", "stream-ended");
    ASSERT_EQ(ended.size(), 1U);
    EXPECT_EQ(ended[0].at("node"), "camera2");
    EXPECT_EQ(ended[0].at("detail"), "publisher revoked");
    const double revoked = GetSeconds(Select(events, "event", "revoke").at(0), "time_s");
    const double cut = GetSeconds(ended[0], "time_s");
    EXPECT_GT(cut, revoked + 0.1) << "the news takes a block and its way over four links at least";
    EXPECT_LT(cut, revoked + 2);
    for (const auto& viewing : run.GetRows("streams.csv"))
    {
        const bool isRevoked = viewing.at("stream") == "camera2";
        const double end = GetSeconds(viewing, "end_s");
        if (isRevoked && end > cut + 0.1)
        {
            EXPECT_EQ(viewing.at("outcome"), "denied");
        }
        else if (isRevoked && end > cut - 0.1)
        {
            EXPECT_EQ(viewing.at("outcome"), "cut");
        }
        else
        {
            EXPECT_EQ(viewing.at("outcome"), "ok");
        }
    }
}

TEST(Streaming, RunsRepeatToTheByte)
{
    const auto scenario = MakeScenario("", "count: 2, arrivals: poisson, interval: 10s", "");
    const ScenarioRunFiles first(scenario);
    const ScenarioRunFiles second(scenario);
    for (const auto* table : {"streams.csv", "requests.csv", "resources.csv"})
    {
        EXPECT_EQ(first.GetText(table), second.GetText(table)) << table;
    }
}
