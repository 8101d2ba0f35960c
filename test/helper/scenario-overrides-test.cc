/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

Scenario
ParseWithSettings(const std::string& yaml, const std::vector<std::string>& settings)
{
    ScenarioOverrides overrides;
    for (const auto& setting : settings)
    {
        overrides.push_back(ScenarioOverride::Parse(setting));
    }
    return Scenario::Parse(yaml, "f.yaml", overrides);
}

} // namespace

TEST(ScenarioOverride, EditsAnEntryAsTheFileWould)
{
    const auto changed = ParseWithSettings("traffic: { publishers: [{ count: 2 }, { topic: a }] }",
                                           {"publishers[1].payload=2KB", "mqtt.qos=1"});

    const auto edited = Scenario::Parse(
        "traffic: { publishers: [{ count: 2 }, { topic: a, payload: 2KB }] }\nmqtt: { qos: 1 }");
    EXPECT_EQ(changed.ToYaml(), edited.ToYaml());
    EXPECT_EQ(changed.GetOverriddenKeys(),
              (std::vector<std::string>{"traffic.publishers.payload", "mqtt.qos"}));
}

TEST(ScenarioOverride, CorrectsAnInvalidFile)
{
    const auto scenario =
        ParseWithSettings("keyVerification: { devices: many }", {"keyverification.devices=3"});

    EXPECT_EQ(scenario.GetCount("keyVerification.devices"), 3u);
}

TEST(ScenarioOverride, ErrorsComeTogetherWithThoseOfTheFile)
{
    try
    {
        ParseWithSettings("seed: x\n" + MINIMAL, {"oops", "faults[3].at=1s"});
        FAIL();
    }
    catch (const ScenarioError& error)
    {
        const auto& errors = error.GetDiagnostics();
        ASSERT_GE(errors.size(), 3u);
        const auto isOfSeed = [](const Diagnostic& found) { return found.key == "seed"; };
        EXPECT_TRUE(std::any_of(errors.begin(), errors.end(), isOfSeed));
        EXPECT_EQ(errors.back().location.file, "--set");
    }
}

TEST(Quantity, HasItsValueInTheBaseUnit)
{
    EXPECT_DOUBLE_EQ(*quantity::ParseIn("2.5 \u00b5A", "A"), 2.5e-6);
    EXPECT_DOUBLE_EQ(*quantity::ParseIn("2400MAH", "C"), 8640);
    EXPECT_DOUBLE_EQ(*quantity::ParseIn("1e1 years", "s"), 315'576'000);
    for (const char* text : {"", "mA", "-1mA", "1MA", "1mW", "1", "infA", "1,5mA"})
    {
        EXPECT_FALSE(quantity::ParseIn(text, "A")) << text;
    }
}

TEST(Quantity, AKeyTakesNoSignNorAnUnclearUnit)
{
    EXPECT_EQ(quantity::ParseTime("1.5 ms"), std::optional(MicroSeconds(1500)));
    for (const char* text : {"5 months", "1e30s", "+5s", "-5s", "5S", "5", ".s"})
    {
        EXPECT_FALSE(quantity::ParseTime(text)) << text;
    }
}
