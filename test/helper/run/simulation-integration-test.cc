/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Devices with their broker and a ledger in one network.

#include "scenario-run.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>
#include <sstream>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

// Links to one switch, each its own: nothing is shared but what `hosts:` says.
const std::string NETWORK = "network: { topology: { type: star }, link: { delay: 5ms } }\n";
const std::string DEVICES = "keyVerification: { devices: 4, rounds: 5, pairs: [[1, 3]] }\n";
const std::string LEDGER =
    "fabric: { BatchTimeout: 200ms }\n"
    "workload: { rounds: [{ label: writes, operation: CreateAsset, "
    "txNumber: 20, rateControl: { type: fixed-rate, opts: { tps: 10 } } }] }\n";
const std::string ONE_MACHINE = "hosts: { testbed: { nodes: ['*'], shared: true, cores: 1 } }\n";

/// @return the mean latency of the rows [s].
double
GetMeanLatency(const std::vector<ScenarioRunFiles::Row>& rows)
{
    double sum = 0;
    for (const auto& row : rows)
    {
        sum += std::stod(row.at("latency_s"));
    }
    return sum / static_cast<double>(rows.size());
}

} // namespace

TEST(Simulation, PartsThatShareNothingDoNotDisturbEachOther)
{
    const ScenarioRunFiles devices(NETWORK + DEVICES);
    const ScenarioRunFiles ledger(NETWORK + LEDGER);

    const ScenarioRunFiles both(NETWORK + DEVICES + LEDGER);

    EXPECT_EQ(both.GetText("operations.csv"), devices.GetText("operations.csv"));
    EXPECT_EQ(both.GetText("transactions.csv"), ledger.GetText("transactions.csv"));
    EXPECT_EQ(both.GetText("blocks.csv"), ledger.GetText("blocks.csv"));
}

TEST(Simulation, PartsOnOneMachineSlowEachOtherDown)
{
    const std::string network =
        "network: { fidelity: message, topology: { type: star }, link: { delay: 5ms } }\n" +
        ONE_MACHINE;
    const std::string sensors = // still there when the ledger begins
        "traffic: { duration: 13s, publishers: { count: 100, interval: 50ms } }\n";
    const ScenarioRunFiles traffic(network + sensors);
    const std::string steady = // neither chance nor the batch timer decides the latency
        LEDGER + "fabric.costs: none\nfabric.BatchSize.MaxMessageCount: 1\n";
    const ScenarioRunFiles ledger(network + steady);

    const ScenarioRunFiles both(network + sensors + steady);

    EXPECT_GT(GetMeanLatency(both.GetRows("telemetry.csv")),
              GetMeanLatency(traffic.GetRows("telemetry.csv")));
    EXPECT_GT(GetMeanLatency(both.GetRows("transactions.csv")),
              GetMeanLatency(ledger.GetRows("transactions.csv")));
}

// profiles/brokers/mosquitto.yaml: 747 B a connection, 329 B and the payload for a message that
// waits.
TEST(Simulation, TellsTheMemoryOfABroker)
{
    const auto measure = [](const std::string& rate) {
        const ScenarioRunFiles run(
            "name: test\nmqtt: { profile: mosquitto }\n"
            "network: { links: [{ nodes: 'subscriber*', rate: " +
            rate +
            " }] }\n"
            "traffic: { duration: 5s, publishers: { count: 10, topic: t, payload: 1KB, interval: "
            "100ms, qos: 1 }, subscribers: { topics: [t], qos: 1 } }\n");
        const auto rows = run.GetRows("resources.csv");
        const auto last = std::find_if(rows.begin(), rows.end(), [](const auto& row) {
            return row.at("role") == "broker" && row.at("time_s") == "5";
        });
        return std::stoull(last->at("memory_bytes"));
    };

    constexpr uint64_t CONNECTIONS = 11 * 747;
    EXPECT_EQ(measure("1Gbps"), CONNECTIONS);
    const uint64_t waiting = measure("32kbps"); // which takes four messages a second
    EXPECT_GT(waiting, CONNECTIONS + 300 * (329 + 1000));
    EXPECT_LT(waiting, CONNECTIONS + 500 * (329 + 1010));
}

TEST(Simulation, AnotherCanFollowOneThatCouldNotBeBuilt)
{
    char folder[] = "/tmp/iot-ledger-XXXXXX";
    ASSERT_TRUE(mkdtemp(folder));
    const std::string profile = std::string(folder) + "/broker.yaml";
    std::filesystem::copy_file(std::string(IOT_LEDGER_TEST_DIR) +
                                   "/../profiles/brokers/mosquitto.yaml",
                               profile);
    const auto scenario = Scenario::Parse(NETWORK + DEVICES + "mqtt: { profile: " + profile + " }");
    std::filesystem::remove_all(folder);

    EXPECT_THROW(RunScenario(scenario, 1, "/tmp"), std::invalid_argument);

    EXPECT_FALSE(ScenarioRunFiles(NETWORK + DEVICES).GetRows("operations.csv").empty());
}

TEST(RunScenario, RecordListsOnlyTheTablesOfThisRun)
{
    char folder[] = "/tmp/iot-ledger-XXXXXX";
    ASSERT_TRUE(mkdtemp(folder));
    const std::filesystem::path path(folder);
    std::ofstream(path / "blocks.csv") << "of an earlier run\n";

    RunScenario(Scenario::Parse(NETWORK + DEVICES), 7, folder);

    std::ostringstream record;
    record << std::ifstream(path / "iot-ledger-run.json").rdbuf();
    const auto size = std::to_string(std::filesystem::file_size(path / "operations.csv"));
    std::filesystem::remove_all(path);
    EXPECT_NE(record.str().find("\"run\": 7,"), std::string::npos);
    EXPECT_NE(record.str().find("\"operations.csv\": {\"bytes\": " + size + "}"),
              std::string::npos);
    EXPECT_EQ(record.str().find("blocks.csv"), std::string::npos);
}
