/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Runs in which something never comes: each ends, and says what it waited for.

#include "scenario-run.h"

#include "ns3/counted.h"

#include <algorithm>
#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// @return the details of all events of this kind, in order.
std::vector<std::string>
ListDetails(const ScenarioRunFiles& run, const std::string& event)
{
    std::vector<std::string> details;
    for (const auto& row : run.GetRows("events.csv"))
    {
        if (row.at("event") == event)
        {
            details.push_back(row.at("detail"));
        }
    }
    return details;
}

void
ExpectOutcomes(const ScenarioRunFiles& run,
               const std::string& operation,
               const std::string& outcome)
{
    const auto rows = run.GetOperations(operation);
    EXPECT_FALSE(rows.empty()) << operation;
    for (const auto& row : rows)
    {
        EXPECT_EQ(row.at("outcome"), outcome) << operation << " " << row.at("id");
    }
}

} // namespace

TEST(Counted, HasTheNounInItsNumber)
{
    EXPECT_EQ(Counted(0, "messages"), "0 messages");
    EXPECT_EQ(Counted(1, "messages"), "1 message");
    EXPECT_EQ(Counted(21, "messages"), "21 messages");
}

// The broker cuts off who sends it a key, each time anew.
TEST(MissedEvents, EndARunWhoseDevicesComeBackAgainAndAgain)
{
    const ScenarioRunFiles run(R"(
keyVerification: { devices: 3, rounds: 2, payload: 2KB }
mqtt: { reconnectDelay: 10ms, maxPacketSize: 200B }
)");

    ExpectOutcomes(run, "register", "timeout");
    const auto awaited = ListDetails(run, "given-up");
    ASSERT_FALSE(awaited.empty());
    EXPECT_EQ(awaited.front(),
              "waited for devices to register until keyVerification.operationTimeout of 600s was "
              "over");
    ASSERT_EQ(run.statistics.warnings.size(), 1u);
    EXPECT_TRUE(run.statistics.warnings.front().starts_with(awaited.front()));
}

// The broker's CONNACK takes longer than the keep-alive: the devices give each connection up.
TEST(MissedEvents, EndARunWhoseLinksAreTooSlowForTheKeepAlive)
{
    const ScenarioRunFiles run(R"(
keyVerification: { devices: 3, rounds: 2, payload: 2KB, announceInterval: 1000s }
mqtt: { reconnectDelay: 10ms, keepAlive: 3s }
network: { link: { delay: 2s } }
)");

    // The broker accepts each attempt, and its rows name the device.
    const std::string silent = "broker: the server is silent beyond the keep-alive";
    EXPECT_EQ(std::ranges::count(ListDetails(run, "connection-lost"), silent), 3);
    for (const auto& detail : ListDetails(run, "connection-restored"))
    {
        EXPECT_TRUE(detail.starts_with("device")) << detail;
    }
    EXPECT_EQ(ListDetails(run, "given-up").size(), 1u);
    ExpectOutcomes(run, "pubcheck", "undeliverable");
}

TEST(MissedEvents, EndARunWhoseBrokerCannotBeReached)
{
    const ScenarioRunFiles run(R"(
keyVerification: { devices: 3, rounds: 2, payload: 2KB }
network: { link: { loss: 1 } }
)");

    EXPECT_EQ(ListDetails(run, "given-up").front(),
              "waited for device1 and 2 more to connect until keyVerification.operationTimeout of "
              "600s was over");
    EXPECT_EQ(ListDetails(run, "connection-lost"),
              std::vector<std::string>(3, "broker: connection timed out"));
    ExpectOutcomes(run, "pubcheck", "undeliverable");
}

TEST(MissedEvents, EndARunAtItsTimeLimit)
{
    const ScenarioRunFiles run(R"(
timeLimit: 20s
keyVerification: { devices: 3, rounds: 2, payload: 2KB }
network: { link: { loss: 1 } }
)");

    EXPECT_EQ(run.statistics.simulatedSeconds, 20);
    EXPECT_EQ(run.statistics.warnings,
              std::vector<std::string>{
                  "waited for device1 and 2 more to connect until timeLimit of 20s was over"});
    EXPECT_EQ(run.statistics.diagnostics.at(0).code, DiagnosticCode::GAVE_UP);
}

// The orderer takes three transactions with it, and their client waits for them for long.
TEST(MissedEvents, EndTheTransactionsOfALedger)
{
    const ScenarioRunFiles run(R"(
timeLimit: 60s
fabric: { organizations: [{ name: Org1 }], orderers: 1 }
workload:
  clients: 2
  timeouts: { commitStatus: 1h }
  rounds:
    - { label: a, operation: CreateAsset, txNumber: 3, rateControl: { type: fixed-rate, opts: { tps: 20 } } }
    - { label: b, operation: CreateAsset, txNumber: 3, rateControl: { type: fixed-rate, opts: { tps: 20 } } }
faults: [{ type: crash, node: orderer1, at: 1s }]
)");

    const auto rows = run.GetRows("transactions.csv");
    EXPECT_EQ(rows.size(), 3u);
    for (const auto& row : rows)
    {
        EXPECT_EQ(row.at("round"), "a");
        EXPECT_EQ(row.at("code"), "in-flight");
    }
    EXPECT_EQ(ListDetails(run, "given-up"),
              std::vector<std::string>{"waited for round 1 of 2 to end with 3 transactions pending "
                                       "until timeLimit of 60s was over"});
    EXPECT_EQ(run.GetRows("caliper.csv").at(0).at("Fail"), "0");
}
