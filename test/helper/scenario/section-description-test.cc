/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/network-section.h"
#include "ns3/platform-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/section-description.h"

#include <gtest/gtest.h>
#include <map>
#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

TEST(SectionDescription, SectionsWithPartsDrawFromStreamsOfTheirOwn)
{
    std::map<std::string, uint32_t> streams;
    for (const auto& section : GetSections())
    {
        if (!section.roles.empty())
        {
            streams[section.name] = section.streams;
        }
    }

    // Stored results were made with these.
    const std::map<std::string, uint32_t> released{{"fabric", 0},
                                                   {"mqtt", 1},
                                                   {"keyVerification", 2},
                                                   {"traffic", 3},
                                                   {"platform", 4},
                                                   {"storage.objects", 5},
                                                   {"storage.streaming", 6},
                                                   {"storage.queue", 7}};
    EXPECT_TRUE(std::includes(streams.begin(), streams.end(), released.begin(), released.end()));
    std::set<uint32_t> numbers;
    for (const auto& [name, number] : streams)
    {
        EXPECT_TRUE(numbers.insert(number).second) << name;
    }
}

TEST(SectionDescription, NamesOnlyKeysAndFaultsThatThereAre)
{
    std::set<std::string> faults;
    for (const auto& section : GetSections())
    {
        for (const auto& fault : section.faults)
        {
            faults.insert(fault.name);
            for (const auto& field : fault.fields)
            {
                EXPECT_TRUE(ScenarioSchema::Find("faults[]." + field)) << field;
            }
        }
    }
    for (const auto& section : GetSections())
    {
        for (const auto& role : section.roles)
        {
            for (const auto& fault : role.faults)
            {
                EXPECT_EQ(faults.count(fault), 1U) << fault;
            }
        }
    }
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        const auto entry = std::min(key.GetName().find("[]."), key.GetName().find(".*."));
        const auto prefix = key.GetName().substr(0, entry == std::string::npos ? 0 : entry + 3);
        for (const auto& conditions : key.GetConditions())
        {
            for (const auto& condition : conditions)
            {
                EXPECT_EQ(ScenarioSchema::Get(prefix + condition.key).Canonicalize(condition.value),
                          condition.value)
                    << key.GetName();
            }
        }
    }
}

TEST(SectionDescription, ADottedKeyMeansMapsWithinEachOther)
{
    EXPECT_EQ(
        Scenario::Parse(
            MINIMAL + "network.link.delay: 7ms\nnetwork: { link.rate: 2Mbps, link: { loss: 1% } }")
            .ToYaml(),
        Scenario::Parse(MINIMAL + "network: { link: { delay: 7ms, rate: 2Mbps, loss: 0.01 } }")
            .ToYaml());
}

TEST(SectionDescription, TheNameOfAHostMayEndLikeAKey)
{
    const auto scenario = Scenario::Parse(MINIMAL + "hosts: { edge.disk: { nodes: device1 } }");

    EXPECT_EQ(scenario.GetPoint().Get<NetworkSettings>().hosts.front().name, "edge.disk");
}

TEST(SectionDescription, ASweepIsPrintedWithTheRulesOfItsGateways)
{
    const auto sweep =
        Scenario::Parse("platform:\n  providers: { services: log }\n  gateways: { count: 1, "
                        "topics: { topic: 'plant/#', service: log } }\nsweep: { seed: [1, 2] }\n");

    EXPECT_EQ(Scenario::Parse(sweep.ToYaml())
                  .AtPoint({})
                  .GetPoint()
                  .Get<PlatformSettings>()
                  .topics.size(),
              1U);
}

} // namespace
} // namespace iotledger
} // namespace ns3
