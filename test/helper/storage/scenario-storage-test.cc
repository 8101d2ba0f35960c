/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/platform-section.h"
#include "ns3/scenario-point.h"

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const std::string SPEECH = "platform:\n  providers: { services: speech }\n";
const std::string STORED = "  applications: { service: speech, data: objects }\n";

} // namespace

TEST(ScenarioStorage, WhatIsSaidComesBackAndReadsAgain)
{
    const auto scenario = Scenario::Parse("storage: { objects: { nodes: 3, storageMax: 1MB } }\n"
                                          "platform:\n"
                                          "  providers:\n"
                                          "    - { services: speech, asks: light }\n"
                                          "    - { services: light }\n"
                                          "  applications: { service: speech, data: objects, "
                                          "sealed: true }\n");
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(scenario.GetPoint().Get<PlatformSettings>().providers[0].asks, "light");
    EXPECT_TRUE(scenario.GetPoint().Get<PlatformSettings>().applications[0].UsesStore());
}

TEST(ScenarioStorage, DataNeedsAStoreThatItsUsersReach)
{
    EXPECT_EQ(ErrorOf(SPEECH + STORED),
              "f.yaml:3: platform.applications[].data: expected ledger, got 'objects' (there is no "
              "storage.objects)");
    EXPECT_EQ(ErrorOf(SPEECH + STORED + "  gateways: { count: 1 }\nstorage: { objects: {} }\n"),
              "f.yaml:3: platform.applications[].data: expected ledger, or useGateway: false for "
              "the applications and their providers, got 'objects' (nodes behind a gateway cannot "
              "reach the storage)");
    EXPECT_EQ(ErrorOf("storage: { objects: {} }\n"),
              "f.yaml:1: platform: this section is missing; its applications are the users of storage.objects");
}

TEST(ScenarioStorage, ServicesDoNotAskEachOtherInACircle)
{
    EXPECT_EQ(ErrorOf("platform:\n"
                      "  providers:\n"
                      "    - { services: speech, asks: light }\n"
                      "    - { services: light, asks: speech }\n"),
              "f.yaml:3: platform.providers[].asks: expected services that do not request each "
              "other in a cycle, got 'light asks speech asks light'");
    EXPECT_EQ(ErrorOf("platform:\n  providers: { services: speech, asks: lihgt }\n"),
              "f.yaml:2: platform.providers[].asks: expected a service that a provider offers, got "
              "'lihgt'");
}

TEST(ScenarioStorage, APartitionHasNoMoreReplicasThanThereAreBrokers)
{
    EXPECT_EQ(ErrorOf(SPEECH + "storage: { queue: { brokers: 2, replicas: 3 } }\n"),
              "f.yaml:3: storage.queue.replicas: expected at most storage.queue.brokers, 2, got "
              "'3'");
}
