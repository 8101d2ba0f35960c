/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Whole runs of a ledger, from the scenario to its tables.

#include "scenario-run.h"

#include <algorithm>
#include <cmath>
#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

// Two transactions at a time, each in one block with the other, both on one of N keys: the second
// reads what the first writes with probability 1 / N. What is endorsed at peers of different height
// does not come into a block.
TEST(LedgerRun, RacesOfTwoForAHotKeyConflictAsOftenAsTheClosedFormSays)
{
    constexpr double KEYS = 4;
    const ScenarioRunFiles files(R"(
seed: 5
network: { transport: tcp, link: { rate: 1Gbps, delay: 1ms } }
fabric:
  organizations: [ { name: Org1, peers: 1 }, { name: Org2, peers: 1 } ]
  orderers: 1
  chaincode: asset-transfer-basic
  BatchTimeout: 2s
  BatchSize: { MaxMessageCount: 2 }
workload:
  clients: 1
  workers: 1
  operations:
    hot: { function: UpdateAsset, arguments: [ "asset${random:4}", red, "7", owner, "400" ] }
  rounds:
    - label: create
      operation: CreateAsset
      txNumber: 4
      rateControl: { type: closed-loop, opts: { slots: 2 } }
    - label: update
      operation: hot
      txNumber: 800
      rateControl: { type: closed-loop, opts: { slots: 2 } }
)");
    std::map<std::string, std::vector<std::string>> blocks; // codes, by number
    for (const auto& row : files.GetRows("transactions.csv"))
    {
        if (row.at("round") == "update" && !row.at("block").empty())
        {
            blocks[row.at("block")].push_back(row.at("code"));
        }
    }
    double races = 0;
    double conflicts = 0;
    for (const auto& block : blocks)
    {
        if (block.second.size() == 2)
        {
            races++;
            conflicts += std::count(block.second.begin(), block.second.end(), "MVCC_READ_CONFLICT");
        }
    }
    ASSERT_GT(races, 300);
    const double expected = races / KEYS;
    const double deviation = std::sqrt(races / KEYS * (1 - 1 / KEYS));
    EXPECT_NEAR(conflicts, expected, 3 * deviation);
}

namespace
{

/// @return how many transactions of a round there are of each operation and code.
std::map<std::string, uint32_t>
CountOutcomes(const ScenarioRunFiles& files, const std::string& round)
{
    std::map<std::string, uint32_t> counts;
    for (const auto& row : files.GetRows("transactions.csv"))
    {
        if (row.at("round") == round)
        {
            counts[row.at("operation") + " " + row.at("code")]++;
        }
    }
    return counts;
}

} // namespace

// Fabric's client gives up, but nobody takes back what it has submitted.
TEST(LedgerRun, ClientsThatGiveUpWaitingHaveTheirTransactionsCommittedAllTheSame)
{
    const ScenarioRunFiles files(R"(
crypto: { execution: modelled }
fabric: { BatchTimeout: 2s }
workload:
  clients: 1
  timeouts: { commitStatus: 1s }
  rounds:
    - { label: create, operation: CreateAsset, txNumber: 5, rateControl: { type: fixed-rate, opts: { tps: 0.4 } } }
)");
    EXPECT_EQ(CountOutcomes(files, "create"),
              (std::map<std::string, uint32_t>{{"CreateAsset DEADLINE_EXCEEDED", 5}}));
    uint32_t committed = 0;
    for (const auto& row : files.GetRows("blocks.csv"))
    {
        committed += std::stoul(row.at("transactions"));
    }
    EXPECT_EQ(committed, 5u);
}

// A query of all assets and a new asset in one block: the later one of the two, if it is the query,
// has missed a key of its range (Fabric's PHANTOM_READ_CONFLICT).
TEST(LedgerRun, ARoundThatMixesOperationsHasPhantomReads)
{
    const ScenarioRunFiles files(R"(
crypto: { execution: modelled }
fabric: { orderers: 1, BatchTimeout: 500ms, BatchSize: { MaxMessageCount: 10 } }
workload:
  clients: 1
  rounds:
    - label: mix
      operations: { GetAllAssets: 1, CreateAsset: 3 }
      readOnly: false
      txNumber: 400
      rateControl: { type: closed-loop, opts: { slots: 10 } }
)");
    const auto counts = CountOutcomes(files, "mix");
    const auto count = [&counts](const std::string& outcome) {
        const auto found = counts.find(outcome);
        return found == counts.end() ? 0 : found->second;
    };
    // A query is aborted if only one of its endorsers has committed the latest block.
    const uint32_t queries = count("GetAllAssets VALID") + count("GetAllAssets ABORTED") +
                             count("GetAllAssets PHANTOM_READ_CONFLICT");
    EXPECT_NEAR(queries, 100, 3 * std::sqrt(400 * 0.25 * 0.75));
    EXPECT_EQ(count("CreateAsset VALID"), 400 - queries);
    EXPECT_GT(count("GetAllAssets PHANTOM_READ_CONFLICT"), queries / 2); // 9 others in the block
}

namespace
{

/// @return the latencies of reads of 300 KB over a round trip of 200 ms, in two rounds [s].
std::vector<double>
ReadOverALongPath(const std::string& connections)
{
    const ScenarioRunFiles files(R"(
crypto: { execution: modelled }
network: { transport: tcp, topology: star, link: { rate: 1Gbps, delay: 50ms } }
fabric: { costs: none, organizations: [{ name: Org1 }], orderers: 1, BatchTimeout: 100ms }
workload:
  clients: 1
  connections: )" + connections + R"(
  operations:
    make: { function: CreateAsset, arguments: [a, "${bytes:300000}", "5", owner, "1"] }
    read: { function: ReadAsset, arguments: [a], readOnly: true }
  rounds:
    - { label: make, operation: make, txNumber: 1, rateControl: { type: fixed-rate } }
    - { label: one, operation: read, txNumber: 4, rateControl: { type: closed-loop, opts: { slots: 1 } } }
    - { label: two, operation: read, txNumber: 4, rateControl: { type: closed-loop, opts: { slots: 1 } } }
)");
    std::vector<double> latencies;
    for (const auto& row : files.GetRows("transactions.csv"))
    {
        if (row.at("round") != "make")
        {
            latencies.push_back(std::stod(row.at("latency_s")));
        }
    }
    return latencies;
}

} // namespace

// Caliper opens a connection in each round, and Node.js leaves the windows at 65,535 B: 300 KB are
// five of them, one in a round trip.
TEST(LedgerRun, CalipersConnectionsLastForARoundAndTheirWindowsDoNotGrow)
{
    constexpr double TRIP = 0.2;
    const auto caliper = ReadOverALongPath("caliper");
    const auto lasting = ReadOverALongPath("lasting");
    ASSERT_EQ(caliper.size(), 8u);
    ASSERT_EQ(lasting.size(), 8u);

    EXPECT_GT(caliper[0], caliper[3] + TRIP);
    EXPECT_GT(caliper[4], caliper[7] + TRIP);
    EXPECT_NEAR(caliper[3], 5 * TRIP, TRIP);
    EXPECT_NEAR(caliper[7], 5 * TRIP, TRIP);
    EXPECT_LT(lasting[4], lasting[0]);
    EXPECT_LT(lasting[7], caliper[7] - TRIP);
}

// The calls of one client share a connection; those that the peer refuses give back what their
// requests took of its window.
TEST(LedgerRun, RefusedCallsDoNotHoldUpTheOthers)
{
    const ScenarioRunFiles files(R"(
crypto: { execution: modelled }
fabric: { orderers: 1, BatchTimeout: 500ms, limits: { gatewayService: 20 } }
workload:
  clients: 1
  rounds:
    - { label: write, operation: CreateAsset, txDuration: 5s, rateControl: { type: fixed-rate, opts: { tps: 100 } } }
)");
    double last = 0; // [s] when a transaction was sent that succeeded
    double end = 0;
    uint32_t late = 0;
    for (const auto& row : files.GetRows("transactions.csv"))
    {
        const double sent = std::stod(row.at("submit_s"));
        end = std::max(end, sent);
        last = row.at("code") == "VALID" ? std::max(last, sent) : last;
        late += row.at("code") == "DEADLINE_EXCEEDED";
    }
    EXPECT_GT(last, end - 1);
    EXPECT_EQ(late, 0u);
}
