/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/scenario-point.h"
#include "ns3/storage-sections.h"

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const std::string SERVER = "platform:\n"
                           "  providers: { services: crystal ball, storage: streaming }\n";
const std::string CAMERAS = "storage: { streaming: { cameras: { count: 2, bitRate: 1Mbps } } }\n";

} // namespace

TEST(ScenarioStreaming, WhatIsSaidComesBackAndReadsAgain)
{
    const auto scenario =
        Scenario::Parse(SERVER + CAMERAS + "faults: [{ type: revoke, node: camera2 }]\n" +
                        "hosts: { camera: { cores: 1 } }\n"
                        "traffic: { publishers: { count: 1 } }\n"); // by a broker, without gateways
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    ASSERT_EQ(scenario.GetPoint().Get<StreamingSettings>().cameras.size(), 1U);
    EXPECT_EQ(scenario.GetPoint().Get<StreamingSettings>().cameras[0].count, 2U);
    EXPECT_EQ(scenario.GetPoint().Get<PlatformSettings>().GetProviders("streaming"),
              (std::vector<std::string>{"provider1"}));
    EXPECT_EQ(scenario.GetPoint().Get<PlatformSettings>().GetStorage("crystal ball"), "streaming");
}

TEST(ScenarioStreaming, CamerasCanBeSwept)
{
    const auto scenario = Scenario::Parse(
        SERVER + CAMERAS + "sweep: { storage.streaming.cameras.bitRate: [1Mbps, 4Mbps] }\n");
    const auto point = scenario.AtPoint({{"storage.streaming.cameras.bitRate", "4Mbps"}});
    EXPECT_EQ(point.GetPoint().Get<StreamingSettings>().cameras.at(0).fields.at("bitRate"),
              "4Mbps");
}

TEST(ScenarioStreaming, WhatLacksItsOtherHalfIsRefused)
{
    EXPECT_EQ(ErrorOf(CAMERAS),
              "f.yaml:1: platform: this section is missing; its applications are the users of storage.streaming");
    EXPECT_EQ(ErrorOf(SERVER),
              "f.yaml:2: platform.providers[].storage: expected the section storage.streaming as "
              "well, got 'streaming'");
    EXPECT_EQ(
        ErrorOf(SERVER + "storage: { streaming: {} }\n"),
        "f.yaml:3: storage.streaming.cameras: expected at least one group of cameras, got nothing");
    EXPECT_EQ(ErrorOf("platform: { providers: { services: light } }\n" + CAMERAS),
              "f.yaml:1: platform.providers[].storage: expected streaming of one provider, which "
              "runs the server, got '0 providers'");
    EXPECT_NE(ErrorOf("platform: { providers: { services: light } }\n"
                      "faults: [{ type: replay-token, node: provider1 }]\n")
                  .find("got 'replay-token' (it is a fault of storage.streaming)"),
              std::string::npos);
    EXPECT_EQ(ErrorOf("platform:\n"
                      "  providers: [{ services: eye, storage: streaming }, { services: eye }]\n" +
                      CAMERAS),
              "f.yaml:2: platform.providers[].services: expected services of the streaming server "
              "that no other provider has, got 'eye'");
    EXPECT_EQ(ErrorOf(SERVER + "  gateways: { count: 1 }\n" + CAMERAS),
              "f.yaml:3: platform.gateways: expected none with storage.streaming, whose viewers "
              "call the ledger themselves, got 'gateways'");
}

TEST(ScenarioStreaming, ViewersOfAServiceThatNobodyOffersAreRefused)
{
    EXPECT_EQ(ErrorOf(SERVER + "  applications: { service: glass ball }\n" + CAMERAS),
              "f.yaml:3: platform.applications[].service: expected a service that a provider "
              "offers: crystal ball, got 'glass ball'");
}

TEST(ScenarioStreaming, WhatOnlyOtherServicesReadIsAWarning)
{
    const auto scenario =
        Scenario::Parse("platform:\n"
                        "  providers: { services: eye, storage: streaming, actTime: 1s }\n"
                        "  applications: { service: eye, payload: 1KB }\n" +
                        CAMERAS);
    EXPECT_EQ(scenario.GetWarnings().size(), 2U);
    EXPECT_TRUE(Scenario::Parse(scenario.ToYaml()).GetWarnings().empty());
}

TEST(ScenarioStreaming, OnlyAnApplicationReplaysTokens)
{
    EXPECT_EQ(ErrorOf(SERVER + CAMERAS + "faults: [{ type: replay-token, node: camera1 }]\n"),
              "f.yaml:4: faults[].node: expected an application, got 'camera1'");
}
