/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-ledger-support.h"

#include "ns3/scenario-file.h"
#include "ns3/scenario-migration.h"

#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

TEST(ResolvedScenario, DefaultsOfAnAbsentSectionAreLeftOut)
{
    const auto scenario =
        Parse(MINIMAL_LEDGER + "network: { tls: { certificate: ecdsa-p256, chain: 2 } }\n"
                               "mqtt: { keepAlive: 60s }\n");
    EXPECT_EQ(scenario.ToYaml(), Parse(MINIMAL_LEDGER).ToYaml());
    EXPECT_ERROR(MINIMAL_LEDGER + "network: { tls: { chain: 3 } }\n",
                 "f.yaml:3: network.tls.chain: expected a key that goes with 'fabric'");
}

namespace
{

const std::string TRAFFIC = "traffic: { duration: 1s, publishers: { count: 1 } }\n";

/// @return a scenario that a release has stored, in today's format.
Scenario
Migrate(const std::string& yaml, const std::string& version)
{
    auto scenario = ReadScenarioText(yaml, "f.yaml");
    MigrateScenario(scenario, version);
    return Scenario::FromWritten(scenario);
}

} // namespace

TEST(ScenarioMigration, AResolvedScenarioBeginsWithItsFormat)
{
    const auto text = Parse(TRAFFIC).ToYaml();

    EXPECT_TRUE(text.starts_with("format: " + std::to_string(GetScenarioFormat()) + "\n"));
    EXPECT_EQ(Parse(text).ToYaml(), text);
}

TEST(ScenarioMigration, AnUnknownFormatIsRefused)
{
    EXPECT_ERROR(TRAFFIC + "format: 1000\n", "f.yaml:2: format: expected the format of a stored");
    EXPECT_ERROR(TRAFFIC + "format: parquet\n", "f.yaml:2: format: expected the format of a");
}

TEST(ScenarioMigration, ADefaultThatIsOutOfRangeBecomesThatOfToday)
{
    const auto ledger = MakeLedger("orderers: 1", "identities: 1000000,");

    EXPECT_EQ(Migrate(ledger, "").GetCount("workload.identities"), 100'000U);
    EXPECT_ERROR(ledger, "f.yaml:2: workload.identities: expected");
}

TEST(ScenarioMigration, ZeroMeantNoTimeLimit)
{
    const auto ledger = MakeLedger("orderers: 1", "timeouts: { endorse: 0s, evaluate: 0s },");

    const auto scenario = Migrate(ledger, "");

    EXPECT_GE(scenario.GetTime("workload.timeouts.endorse"), Days(365));
    EXPECT_EQ(scenario.GetTime("workload.timeouts.submit"), Seconds(60));
    EXPECT_TRUE(scenario.GetWarnings().empty());
    EXPECT_ERROR(ledger, "f.yaml:2: workload.timeouts.");
}

TEST(ScenarioMigration, OnlyAScenarioThatIsOlderThanAKeyGetsItsFormerValue)
{
    const auto stored = TRAFFIC + "mqtt: { qos: 1 }\n";
    const auto today = Parse(stored).GetText("mqtt.mosquitto");

    EXPECT_EQ(Migrate(stored, "").GetText("mqtt.mosquitto"), "2.0.11");
    EXPECT_EQ(Migrate(stored, "1.3.0").GetText("mqtt.mosquitto"), today);
    EXPECT_NE(today, "2.0.11");
}

TEST(ScenarioMigration, TheProfileNoneIsRefusedUnlessItWasStored)
{
    const auto scenario = TRAFFIC + "mqtt: { profile: none, packetCost: 14681ns }\n";

    const auto stored = Parse(scenario + "format: 1\n");

    EXPECT_EQ(stored.GetText("mqtt.profile"), "mosquitto");
    EXPECT_EQ(stored.GetTime("mqtt.packetCost"), NanoSeconds(14681));
    EXPECT_ERROR(scenario, "f.yaml:2: mqtt.profile: ");
}

TEST(ScenarioMigration, CostsThatHadNoEffectDoNotChangeTheProfile)
{
    const auto stored =
        TRAFFIC + "mqtt: { profile: mosquitto, packetCost: 14681ns, deliveryCost: 12346ns }\n";

    EXPECT_EQ(Migrate(stored, "1.0.0").ToYaml(),
              Migrate(TRAFFIC + "mqtt: { profile: mosquitto }\n", "1.0.0").ToYaml());
    EXPECT_EQ(Migrate(stored, "1.0.0").GetTime("mqtt.packetCost"),
              Parse(TRAFFIC).GetTime("mqtt.packetCost"));
    EXPECT_EQ(Migrate(stored, "1.1.0").GetTime("mqtt.packetCost"), NanoSeconds(14681));
    EXPECT_EQ(Parse(stored).GetTime("mqtt.packetCost"), NanoSeconds(14681));
}

TEST(ScenarioMigration, NeitherAFormerDefaultNorTodaysWasChosen)
{
    auto scenario =
        ReadScenarioText("traffic: { duration: 7s }\nmqtt: { qos: 0, reconnectDelay: 0s }\n", "f");

    MigrateScenario(scenario, "");

    EXPECT_EQ(ListChosenKeys(scenario), std::set<std::string>{"traffic.duration"});
}

TEST(ResolvedScenario, KeysThatWereWrittenAreKnown)
{
    const auto scenario = Parse("name: x\nkeyVerification: { verification: quorum, topics: [] }\n"
                                "hosts: { device: { cores: 2 } }\n"
                                "network: { links: [{ nodes: [broker], delay: 1ms }] }\n");
    EXPECT_EQ(scenario.GetWrittenKeys(),
              (std::set<std::string>{"name",
                                     "keyVerification.verification.type",
                                     "keyVerification.topics",
                                     "hosts.device.cores",
                                     "network.links.nodes",
                                     "network.links.delay"}));
}
