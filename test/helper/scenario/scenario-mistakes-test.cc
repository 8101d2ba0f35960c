/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Mistakes that users have made or may make. Each is refused, or warned of, where it stands.

#include "scenario-ledger-support.h"

#include "ns3/diagnostic-code.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3::iotledger;

namespace
{

struct Mistake
{
    std::string yaml;
    std::string place; //!< line and key, as errors and warnings have them
    std::string words; //!< that come after it
};

const std::string DEVICES = "keyVerification: { devices: 3, rounds: 1 }\n";
const std::string ROUNDS = "workload:\n  rounds: [" + ROUND + "]\n";
const std::string SERVICE =
    "platform:\n  providers: { services: lock }\n  applications:\n    service: lock\n";

void
ExpectRefusals(const std::vector<Mistake>& mistakes)
{
    for (const auto& [yaml, place, words] : mistakes)
    {
        const auto error = ErrorOf(yaml);
        EXPECT_TRUE(error.starts_with("f.yaml:" + place + ": ")) << error;
        EXPECT_NE(error.find(words), std::string::npos) << error;
    }
}

} // namespace

TEST(Scenario, AnErrorHasAllMistakesButNoneThatFollowsFromAnother)
{
    try
    {
        Scenario::Parse("traffic: { publishers: { count: many } }\n"
                        "faults: [{ type: crash, node: publisher9 }]\n"
                        "mqtt: { users: ['ann:s3same'], qso: 1 }\n");
        FAIL();
    }
    catch (const ScenarioError& error)
    {
        const auto& errors = error.GetDiagnostics();
        ASSERT_EQ(errors.size(), 3U);
        EXPECT_EQ(error.what(), errors[0].ToString());
        EXPECT_EQ(errors[0].key, "traffic.publishers[].count");
        EXPECT_EQ(errors[0].value, "many");
        EXPECT_TRUE(errors[1].isSecret && !errors[1].value);
        EXPECT_EQ(errors[2].code, DiagnosticCode::UNKNOWN_KEY);
        EXPECT_EQ(errors[2].location.line, 3);
    }
}

TEST(ScenarioMistakes, TooMuchOrTooOftenIsRefusedWithTheRange)
{
    ExpectRefusals(
        {{DEVICES + "mqtt:\n  threads: 4294967295\n", "3: mqtt.threads", "from 1 to 8192"},
         {"keyVerification: { protocol: sscp,\n  topics: { count: 4294967295,\n"
          "    subscribersPerTopic: 1 } }\n",
          "2: keyVerification.topics.count",
          "from 1 to 10000"},
         {DEVICES + "sweep:\n  repetitions: 4294967295\n", "3: sweep", "at most 10000 runs"},
         {"fabric:\n  gossip: { aliveTimeInterval: 1ns }\n" + ROUNDS,
          "2: fabric.gossip.aliveTimeInterval",
          "at least 1ms"},
         {DEVICES + "results:\n  interval: 1us\n", "3: results.interval", "at least 1ms"},
         {DEVICES + "faults:\n  " + std::string(600, '[') + std::string(600, ']') + "\n",
          "3",
          "only 64 levels"},
         {"traffic:\n  publishers: { interval: 1us }\n", // for 3600 s
          "2: traffic.publishers[].interval",
          "at most 1000000000 messages in traffic.duration, got '3600000000'"},
         {SERVICE + "    arrivals: bursts\n    burstLength: 1us\n    pause: 0\n  duration: 2000s\n",
          "3: platform.applications[].interval",
          "at most 10000000 requests in platform.duration"},
         {"traffic:\n  publishers: [&a { count: 100000 }, *a, *a, *a, *a, *a, *a, *a, *a, *a, "
          "*a]\n",
          "2: traffic.publishers[].count",
          "at most 1000000 nodes in all groups"}});
}

TEST(ScenarioMistakes, NumbersThatMultiplyToARunWithoutEndAreRefusedByWhatTheyAddUpTo)
{
    const std::string round =
        "  rounds: [{ label: a, operation: CreateAsset, rateControl: { type: fixed-rate, ";
    ExpectRefusals(
        {{"traffic:\n  duration: 10s\n  publishers: { count: 100000, interval: 10s }\n"
          "  subscribers: { count: 100000 }\n",
          "4: traffic.subscribers",
          "at most 1000000000 messages in traffic.duration to all subscribers together, got "
          "'10000000000'"},
         {"fabric: {}\nworkload:\n" + round + "opts: { tps: 1000 } }, txNumber: 4000000000 }]\n",
          "3: workload.rounds",
          "at most 10000000 transactions in all rounds until timeLimit, got '4000000000'"},
         {"fabric: {}\nworkload:\n" + round + "opts: { tps: 1000 } }, txDuration: 36000 }]\n",
          "3: workload.rounds",
          "transactions in all rounds until timeLimit, got '36000000'"},
         {"fabric: { orderers: 21 }\nworkload:\n" + round +
              "opts: { tps: 0.1 } }, txDuration: 80000 }]\nresults:\n  interval: 1ms\n",
          "5: results.interval",
          "at most 1000000000 events"},
         {SERVICE + "    interval: 1ms\n  duration: 20000s\n",
          "3: platform.applications[].interval",
          "at most 10000000 requests in platform.duration, got '20000000'"},
         {"keyVerification:\n  registration: provisioned\n  devices: 10000\n  rounds: 1000000\n",
          "4: keyVerification.rounds",
          "got '10000000000'"},
         {"keyVerification:\n  devices: 100000\n",
          "2: keyVerification.devices",
          "at most 1000000000 key messages"},
         {DEVICES +
              "faults:\n  - { type: flood, message: data, rate: 1000000, at: 0s, until: 1h }\n",
          "2: faults",
          "at most 1000000000 messages of a flood, got '3600000000'"}});
}

TEST(ScenarioMistakes, LargeRunsAreNone)
{
    for (const std::string yaml :
         {"keyVerification: { registration: provisioned, devices: 1000000, rounds: 1 }\n",
          "traffic: { duration: 1h, publishers: { count: 100000, interval: 10s } }\n",
          "fabric: {}\nworkload: { rounds: [{ label: a, operation: CreateAsset, txNumber: 100000, "
          "rateControl: { type: fixed-rate, opts: { tps: 50 } } }] }\n"})
    {
        EXPECT_EQ(ErrorOf(yaml), "");
    }
}

TEST(ScenarioMistakes, WhatDoesNotFitIsRefusedWhereItStands)
{
    ExpectRefusals(
        {{"fabric:\n  channel: \"My Channel!\"\n" + ROUNDS, "2: fabric.channel", "a lowercase"},
         {DEVICES + "name: ..\n", "2: name", "a valid folder name"},
         {DEVICES + "mqtt:\n  bridgedBrokers: 2\n",
          "3: mqtt.bridgedBrokers",
          "0 with keyVerification.registration: together"},
         {DEVICES + "crypto:\n  profile: ./\n", "3: crypto.profile", "it is a folder"},
         {"fabric: {}\nworkload:\n  rounds:\n    - { label: a, operation: CreateAsset, txNumber: "
          "5,\n"
          "        rateControl: { type: fixed-rate, opts: { tps: 0 } } }\n",
          "5: workload.rounds[].rateControl.opts.tps",
          "above 0"},
         {DEVICES + "network:\n  topology:\n    type: sites\n    sites:\n"
                    "      [{ name: A, nodes: device* }, { name: B, nodes: broker }]\n"
                    "    delays: [[0ms]]\n",
          "7: network.topology.delays",
          "2 rows"},
         {DEVICES + "sweep:\n  fabric.orderers: [1, 3]\n", "3: fabric.orderers", "goes with"}});
}

TEST(ScenarioMistakes, WhatIsMissingIsMissedInItsSection)
{
    ExpectRefusals(
        {{"name: a\nfabric:\n  orderers: 3\n", "2: workload", "the ledger has no load"},
         {"name: a\ntraffic:\n  duration: 5s\n", "2: traffic.publishers", "at least one group"},
         {"name: a\nplatform:\n  duration: 5s\n", "2: platform.providers", "at least one group"},
         {DEVICES + "storage:\n  objects: {}\n", "3: platform", "its applications are the users"},
         {"name: a\nfabric: {}\nworkload:\n  clients: 3\n", "3: workload.rounds", "a list"},
         // Defaults that do not fit what is written there:
         {"name: a\nfabric: {}\n" + ROUNDS + "  workers: 20\n", "3: workload.clients", "20"},
         {"name: a\nfabric:\n  BatchSize:\n    AbsoluteMaxBytes: 1MB\n" + ROUNDS,
          "3: fabric.BatchSize.PreferredMaxBytes",
          "at most AbsoluteMaxBytes, 1MB"}});
    const auto error = SetErrorOf(DEVICES, "fabric.orderers", "3");
    EXPECT_TRUE(error.starts_with("--set: workload: this section is missing")) << error;
}

TEST(ScenarioMistakes, WhatHasNoEffectIsWarnedOfOnce)
{
    const std::vector<Mistake> mistakes{
        {DEVICES + "network:\n  links: [{ nodes: device7, loss: 0.5 }]\n",
         "3: network.links[].nodes",
         "there is no device7, no effect"},
        {DEVICES + "network:\n  links: [{ nodes: device1 }]\n",
         "3: network.links[]",
         "no effect without rate, delay, loss or fidelity"},
        {"keyVerification:\n  topics: [{ name: A, subscribers: [1] }]\n",
         "2: keyVerification.topics",
         "no effect without keyVerification.protocol: sscp"},
        {"keyVerification:\n  rounds: 1\n  pairs: [[1, 2], [2, 1]]\n",
         "3: keyVerification.pairs",
         "there are 2, one for each round, but keyVerification.rounds is 1"},
        {"traffic:\n  publishers: { count: 2 }\n"
         "  subscribers: { topics: [$share/a/telemetry/publisher2, $SYS/#, telemetri/#] }\n",
         "3: traffic.subscribers[].topics",
         "nobody publishes on telemetri/#, no effect"},
        {SERVICE + "  gateways: { batchSize: 5 }\n",
         "5: platform.gateways.batchSize",
         "no effect with platform.gateways.count: 0"},
        {SERVICE + "  gateways: { count: 1, batchTimeout: 5s }\n",
         "5: platform.gateways.batchTimeout",
         "no effect with platform.gateways.batchSize: 1"},
        {SERVICE + "storage:\n  objects: {}\n",
         "6: storage.objects",
         "no effect without platform.applications[].data: objects"}};
    for (const auto& [yaml, place, words] : mistakes)
    {
        const std::vector<std::string> line{"f.yaml:" + place + ": " + words};
        EXPECT_EQ(Parse(yaml).GetWarnings(), line) << yaml;
    }
}
