/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/scenario-point.h"
#include "ns3/traffic-section.h"

#include <filesystem>
#include <fstream>

using namespace ns3;
using namespace ns3::iotledger;

TEST(ScenarioTraffic, OneGroupNeedsNoList)
{
    const auto scenario = Scenario::Parse(
        "traffic: { publishers: { count: 40, topic: 'plant/{node}', interval: 5s } }");
    const auto& traffic = scenario.GetPoint().Get<TrafficSettings>();
    ASSERT_EQ(traffic.publishers.size(), 1U);
    EXPECT_EQ(traffic.publishers[0].count, 40U);
    EXPECT_EQ(traffic.publishers[0].GetTopic("publisher7"), "plant/publisher7");
    ASSERT_EQ(traffic.subscribers.size(), 1U) << "somebody listens to all";
    EXPECT_EQ(traffic.subscribers[0].topics, std::vector<std::string>{"#"});
    EXPECT_EQ(traffic.GetNodeNames().size(), 41U);
}

TEST(ScenarioTraffic, WhatIsSaidComesBackAndReadsAgain)
{
    const auto scenario =
        Scenario::Parse("traffic:\n"
                        "  publishers:\n"
                        "    - { count: 2, arrivals: poisson, qos: 1 }\n"
                        "    - { payload: 2KB, jitter: 100ms }\n"
                        "  subscribers: [{ topics: [telemetry/+], qos: 2 }, { count: 3 }]\n"
                        "mqtt: { qos: 1 }\n");
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(scenario.GetPoint().Get<TrafficSettings>().publishers[1].fields.at("qos"), "1")
        << "that of mqtt";
}

TEST(ScenarioTraffic, MistakesAreNamed)
{
    EXPECT_EQ(ErrorOf("traffic: {}\n"),
              "f.yaml:1: traffic.publishers: expected at least one group of publishers, got nothing");
    EXPECT_EQ(ErrorOf("traffic:\n  publishers: { topic: plant/# }\n"),
              "f.yaml:2: traffic.publishers[].topic: expected the name of a topic, without "
              "wildcards, got 'plant/#'");
    EXPECT_EQ(ErrorOf("traffic:\n  publishers: { payload: 7B }\n"),
              "f.yaml:2: traffic.publishers[].payload: expected a size such as 2MB (units B KB MB "
              "GB), from 8B to 268000000B, got '7B'");
    EXPECT_EQ(ErrorOf("traffic:\n  publishers: {}\n  subscribers: { topics: [a/#/b] }\n"),
              "f.yaml:3: traffic.subscribers[].topics: expected a list of topic filters such as "
              "[plant/#], got 'a/#/b'");
    for (const std::string filter : {"$share/workers", "$share//job", "$share/workers/a/#/b"})
    {
        EXPECT_EQ(
            ErrorOf("traffic:\n  publishers: {}\n  subscribers: { topics: [a, " + filter + "] }\n"),
            "f.yaml:3: traffic.subscribers[].topics: expected a name and a filter, such as "
            "$share/workers/plant/#, got '" +
                filter + "'");
    }
}

TEST(ScenarioTraffic, WhatCannotBeMeantIsRefused)
{
    EXPECT_ERROR(
        "traffic: { publishers: { count: 1 } }\nfaults: [{ type: crash, node: device1 }]\n",
        "f.yaml:2: faults[].node: expected a node of the scenario, got 'device1'");
    EXPECT_ERROR(
        "traffic: { publishers: { interval: 1s, jitter: 2s } }\n",
        "f.yaml:1: traffic.publishers[].jitter: expected at most the interval, 1s, got '2s'");
    EXPECT_ERROR("traffic: { publishers: { arrivals: poisson, times: t.txt } }\n",
                 "f.yaml:1: traffic.publishers[].arrivals: expected recorded, because times names "
                 "a file, got 'poisson'");
}

TEST(ScenarioTraffic, WhatHasNoEffectIsAWarning)
{
    const auto scenario = Scenario::Parse(
        "traffic: { duration: 2min, publishers: { arrivals: poisson, jitter: 1s } }\n"
        "timeLimit: 1min\n",
        "f.yaml");
    EXPECT_EQ(scenario.GetWarnings(),
              (std::vector<std::string>{
                  "f.yaml:1: traffic.publishers[].jitter: no effect with arrivals: poisson",
                  "f.yaml:1: traffic.duration: the run ends earlier, at timeLimit: 60s"}));
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).GetWarnings().size(), 1U) << "as it was resolved";
}

TEST(ScenarioTraffic, FieldsOfTheOnlyGroupCanBeSwept)
{
    const auto scenario = Scenario::Parse("traffic: { publishers: { interval: 5s } }\n"
                                          "sweep: { traffic.publishers.count: [10, 100] }\n");
    const auto point = scenario.AtPoint({{"traffic.publishers.count", "100"}});
    EXPECT_EQ(point.GetPoint().Get<TrafficSettings>().publishers.at(0).count, 100U);
    EXPECT_EQ(point.GetPoint().Get<TrafficSettings>().publishers.at(0).fields.at("interval"), "5s");
    EXPECT_ERROR(
        "traffic: { publishers: [{ count: 1 }, { count: 2 }] }\n"
        "sweep: { traffic.publishers.count: [10, 100] }\n",
        "f.yaml:2: traffic.publishers.count: expected one key, found traffic.publishers[0].count");
}

TEST(ScenarioTraffic, HostsAreRefusedWhenTheyCannotBe)
{
    const std::string traffic = "traffic: { publishers: { count: 1 } }\nhosts:\n";
    EXPECT_ERROR(traffic + "  publisher: { profile: abacus }\n",
                 "f.yaml:3: hosts.publisher.profile: expected a crypto profile that can be read, "
                 "got 'abacus'");
    EXPECT_ERROR(traffic + "  a: { nodes: \"publisher*\" }\n  b: { nodes: publisher1 }\n",
                 "f.yaml:4: hosts.b.nodes: expected nodes that no other host has, got "
                 "'publisher1'");
}

TEST(ScenarioTraffic, TimesComeFromAFile)
{
    const auto path = (std::filesystem::temp_directory_path() / "iot-ledger-times.txt").string();
    std::ofstream(path) << "0.5\n2\n";
    const std::string yaml = "traffic: { publishers: { times: " + path + " } }\n";
    EXPECT_EQ(Scenario::Parse(yaml).GetPoint().Get<TrafficSettings>().publishers[0].times,
              (std::vector<Time>{MilliSeconds(500), Seconds(2)}));
    std::ofstream(path) << "2\n1\n";
    EXPECT_EQ(ErrorOf(yaml),
              path + ":2: traffic.publishers[].times: expected a time in seconds, no earlier than "
                     "that of the line before, got '1'");
    std::filesystem::remove(path);
}
