/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Only an ns-3 source tree compiles this file. There, whole runs meet the assertions of ns-3
// itself.

#include "scenario-run.h"
#include "small-network.h"

#include "ns3/star-topology.h"

#include <algorithm>
#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// A shipped scenario, the table that tells of its work, and what is changed in it.
struct ShippedRun
{
    std::string name;
    std::string table;
    std::map<std::string, std::string> changes{};
};

std::vector<ShippedRun>
ListShippedRuns()
{
    return {
        {"attacks", "operations.csv"},
        {"crystal-ball", "streams.csv", {{"platform.duration", "20s"}}},
        {"fabric-access", "transactions.csv"},
        {"fabric-attacks", "transactions.csv"},
        {"fabric-quickstart",
         "transactions.csv",
         {{"workload.maxTxNumber", "50"}, {"network.link.loss", "0.02"}}},
        {"fabric-raft-failover", "blocks.csv"},
        {"nat-timeout", "telemetry.csv", {{"traffic.duration", "1h"}, {"mqtt.keepAlive", "20min"}}},
        {"one-network",
         "operations.csv",
         {{"workload.maxTxNumber", "50"}, {"keyVerification.rounds", "50"}}},
        {"parrot", "requests.csv"},
        {"platform-data", "requests.csv", {{"platform.duration", "10s"}}},
        {"platform-gateway", "requests.csv", {{"platform.duration", "10s"}}},
        {"platform-life", "requests.csv"},
        {"platform-secured", "requests.csv", {{"platform.duration", "10s"}}},
        {"quickstart", "operations.csv", {{"network.transport", "tls"}}},
        {"quickstart", "operations.csv", {{"network.link.loss", "0.05"}}},
        {"quickstart",
         "operations.csv",
         {{"network.link.loss", "0.05"}, {"mqtt.noDelay", "false"}}},
        {"sscp-tamper", "operations.csv"},
        {"telemetry", "telemetry.csv", {{"traffic.publishers.count", "10"}}},
        {"websocket",
         "telemetry.csv",
         {{"traffic.publishers.sleep", "true"}, {"mqtt.webSocket", "true"}}},
    };
}

} // namespace

TEST(Ns3Tree, ShippedScenariosRunByPacketsAndByWholeMessages)
{
    const auto folder = std::filesystem::canonical(IOT_LEDGER_TEST_DIR "/../scenarios");
    for (auto run : ListShippedRuns())
    {
        const auto scenario = Scenario::Load(folder / (run.name + ".yaml"));
        for (const auto& axis : scenario.GetAxes())
        {
            run.changes.emplace(axis.key, axis.values.front());
        }
        for (const auto* fidelity : {"packet", "message"})
        {
            SCOPED_TRACE(run.name + " by " + fidelity);
            run.changes["network.fidelity"] = fidelity;
            const ScenarioRunFiles files(scenario.AtPoint(run.changes).ToYaml());

            const auto& table = files.GetText(run.table);
            EXPECT_GT(std::count(table.begin(), table.end(), '\n'), 1);
        }
    }
}

using Ns3TreeTcp = SmallNetwork;

TEST_F(Ns3TreeTcp, AServerThatSpeaksFirstMayFillTheWindow)
{
    constexpr uint32_t WINDOW = 4096; // [B]
    m_tcp->SetAttribute("ReceiveBuffer", UintegerValue(WINDOW));
    Build(CreateObject<StarTopology>(), 1);
    Listen();
    m_onAccepted = [](Ptr<MessageChannel> end) { end->Send(LengthFraming::Make(WINDOW, 1)); };
    Ptr<MessageChannel> channel;
    uint64_t received = 0; // [B]
    Simulator::Schedule(Time(), [&] {
        channel = Connect(0);
        channel->SetReceivedCallback([&](const SharedBytes& bytes) { received = bytes.GetSize(); });
    });
    Simulator::Stop(Seconds(1));
    Simulator::Run();

    EXPECT_EQ(received, WINDOW);
}
