/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/scenario-outline.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario.h"

#include <gtest/gtest.h>

namespace ns3
{
namespace iotledger
{
namespace
{

ScenarioOutline
OutlineOfYaml(const std::string& yaml)
{
    return OutlineScenario(Scenario::Parse(yaml).GetPoint());
}

TEST(ScenarioOutline, PublishersAreReceivedIfAFilterMatches)
{
    const auto outline = OutlineOfYaml(R"(
traffic:
  duration: 2min
  publishers:
    - { count: 3, topic: "plant/{node}", interval: 50ms, payload: 2KB }
    - { topic: office, arrivals: bursts }
  subscribers: { topics: [$share/workers/plant/+] }
)");

    ASSERT_EQ(outline.publishers.size(), 2U);
    EXPECT_EQ(outline.publishers[0].count, 3U);
    EXPECT_EQ(outline.publishers[0].interval, 0.05);
    EXPECT_EQ(outline.publishers[0].payload, 2048U);
    EXPECT_TRUE(outline.publishers[0].isReceived);
    EXPECT_FALSE(outline.publishers[1].interval);
    EXPECT_FALSE(outline.publishers[1].isReceived);
    EXPECT_EQ(outline.durations, (std::map<std::string, double>{{"traffic", 120}}));
    EXPECT_FALSE(outline.ledger);
}

TEST(ScenarioOutline, RoundLastsItsNumberOverItsRate)
{
    const auto outline = OutlineOfYaml(R"(
fabric: { OrdererType: BFT, orderers: 4, SmartBFT: { RequestBatchMaxInterval: 200ms } }
workload:
  rounds:
    - label: a
      operation: CreateAsset
      txNumber: 100
      rateControl: { type: poisson, opts: { tps: 8 } }
    - label: b
      operation: CreateAsset
      txNumber: 100
      rateControl: { type: fixed-load, opts: { transactionLoad: 7 } }
)");

    ASSERT_EQ(outline.rounds.size(), 2U);
    EXPECT_EQ(outline.rounds[0].duration, 12.5);
    EXPECT_EQ(outline.rounds[1].duration, 0);
    EXPECT_EQ(outline.rounds[1].inFlight, 7);
    EXPECT_EQ(outline.ledger.value().batchTimeout, 0.2);
    EXPECT_FALSE(outline.mqtt);
}

TEST(ScenarioOutline, NamesTheKeysOfLossyLinks)
{
    const auto outline = OutlineOfYaml(R"(
network:
  trunk: { loss: 0.5 }
  links: [{ nodes: [publisher1], duty: 0.1 }, { nodes: [publisher2], loss: 0.25 }]
traffic: { publishers: { count: 2 } }
)");

    using ByKey = std::map<std::string, double>;
    EXPECT_EQ(outline.transport.losses,
              (ByKey{{"network.trunk.loss", 0.5}, {"network.links[1].loss", 0.25}}));
    EXPECT_EQ(outline.transport.duties, (ByKey{{"network.links[0].duty", 0.1}}));
}

} // namespace
} // namespace iotledger
} // namespace ns3
