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

const std::string LIGHT = "platform:\n  providers: { services: light }\n";

} // namespace

TEST(ScenarioPlatform, BringsItsLedger)
{
    const auto scenario = Scenario::Parse(LIGHT + "  applications: { service: light, count: 3 }\n");
    EXPECT_TRUE(scenario.Has("fabric"));
    EXPECT_EQ(scenario.GetText("fabric.chaincode"), "iot-service-platform");
    EXPECT_EQ(scenario.GetPoint().Get<PlatformSettings>().GetNodeNames(1),
              (std::vector<std::string>{"provider1",
                                        "application1",
                                        "application2",
                                        "application3",
                                        "gateway1"}));
}

TEST(ScenarioPlatform, WhatIsSaidComesBackAndReadsAgain)
{
    const auto scenario = Scenario::Parse(
        "platform:\n"
        "  providers:\n"
        "    - { services: [light, lock], organizations: [Org1, Org2], actTime: 50ms }\n"
        "    - { count: 2, services: lock, leavesAfter: 1min }\n"
        "  applications: { service: lock, organization: Org2, arrivals: poisson, payload: 2KB }\n"
        "workload: { rounds: [{ label: get, operation: getDevice, txNumber: 5,\n"
        "                       rateControl: { type: fixed-rate, opts: { tps: 10 } } }] }\n");
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(scenario.GetPoint().Get<PlatformSettings>().providers[1].leavesAfter, Minutes(1));
    EXPECT_EQ(Scenario::Parse(Scenario::Parse(LIGHT).ToYaml()).GetCount("workload.clients"), 1U);
}

TEST(ScenarioPlatform, AServiceThatNobodyOffersIsRefused)
{
    EXPECT_EQ(
        ErrorOf(LIGHT + "  applications: { service: lihgt }\n"),
        "f.yaml:3: platform.applications[].service: expected a service that a provider offers: "
        "light, got 'lihgt'");
}

TEST(ScenarioPlatform, KeysThatALedgerVerifiesBringIt)
{
    const std::string ledger = "keyVerification: { verification: ledger";
    EXPECT_TRUE(Scenario::Parse(ledger + " }").Has("fabric"));
    EXPECT_FALSE(Scenario::Parse("keyVerification: {}").Has("fabric"));
}

TEST(ScenarioPlatform, MistakesAreNamed)
{
    EXPECT_EQ(ErrorOf("platform: {}\n"),
              "f.yaml:1: platform.providers: expected at least one group of providers, or "
              "platform.gateways.topics, got nothing");
    EXPECT_EQ(
        ErrorOf("platform:\n  providers: { services: a/b }\n"),
        "f.yaml:2: platform.providers[].services: expected names of services, without slashes, "
        "such as [light, lock], got 'a/b'");
    EXPECT_EQ(ErrorOf("platform:\n  providers: { services: light, organizations: Org3 }\n"),
              "f.yaml:2: platform.providers[].organizations: expected organizations of fabric: "
              "Org1, Org2, got 'Org3'");
    EXPECT_EQ(
        ErrorOf(LIGHT + "fabric: { chaincode: asset-transfer-basic }\n"),
        "f.yaml:3: fabric.chaincode: expected iot-service-platform, which the devices call, got "
        "'asset-transfer-basic'");
}

TEST(ScenarioPlatform, GatewaysBringTheirBroker)
{
    EXPECT_FALSE(Scenario::Parse(LIGHT).Has("mqtt"));
    const auto scenario = Scenario::Parse(LIGHT + "  gateways: { count: 2 }\nmqtt: { qos: 1 }\n");
    EXPECT_TRUE(scenario.Has("mqtt"));
    EXPECT_TRUE(Scenario::Parse(scenario.ToYaml()).Has("mqtt"));
}

TEST(ScenarioPlatform, TopicsLeadToServicesOrOperationsThatThereAre)
{
    const std::string topics = LIGHT + "  gateways: { count: 1, topics:\n    ";
    const auto scenario = Scenario::Parse(topics + "[{ topic: a/#, service: light },\n"
                                                   "{ topic: '#', operation: getAllDevices }] }\n");
    EXPECT_EQ(scenario.GetPoint().Get<PlatformSettings>().topics.at(1).operation, "getAllDevices");
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(ErrorOf(topics + "{ topic: a, service: lihgt } }\n"),
              "f.yaml:4: platform.gateways.topics[].service: expected a service that a provider "
              "offers: light, got 'lihgt'");
    EXPECT_EQ(
        ErrorOf(topics + "{ topic: a, operation: ReadAsset } }\n"),
        "f.yaml:4: platform.gateways.topics[].operation: expected one of workload.operations, "
        "with no ${argument:…} but payload, topic, batch and digest, got 'ReadAsset'");
    EXPECT_EQ(ErrorOf(topics + "{ topic: a } }\n"),
              "f.yaml:4: platform.gateways.topics[]: expected a service or an operation, got "
              "nothing (only asset-transfer-basic and key-value have a default operation)");
}

TEST(ScenarioPlatform, GatewaysSpeakProtocolsThatThereAre)
{
    const auto start = [](const std::string& protocol, const std::string& topic) {
        return "platform:\n"
               "  providers: { services: light }\n"
               "  gateways: { count: 1, protocol: " +
               protocol +
               ",\n"
               "              topics: { topic: " +
               topic + ", service: light } }\n";
    };
    const std::string keys = "keyVerification: { protocol: ";
    EXPECT_EQ(ErrorOf(start("mtp", "a")),
              "f.yaml:3: platform.gateways.protocol: expected mqtt, or a section keyVerification, "
              "whose protocol it is, got 'mtp'");
    EXPECT_EQ(ErrorOf(start("sscp", "a") + keys + "mtp }\n"),
              "f.yaml:3: platform.gateways.protocol: expected mqtt or mtp, because "
              "keyVerification.protocol is mtp, got 'sscp'");
    const std::string topic = "f.yaml:4: platform.gateways.topics[].topic: expected ";
    const std::string nobody = topic + "platform.gateways.protocol mtp or sscp, and no "
                                       "keyVerification.pairs of devices, with such data, got "
                                       "'mtp/data'";
    EXPECT_EQ(ErrorOf(start("mqtt", "mtp/data") + keys + "mtp }\n"), nobody);
    EXPECT_EQ(ErrorOf(start("mtp", "mtp/data") + keys + "mtp, pairs: [[1, 2]] }\n"), nobody);
    EXPECT_EQ(ErrorOf(start("mtp", "mtp/data") + keys +
                      "sscp,\n  topics: { count: 2, subscribersPerTopic: 1 } }\n"),
              topic + "data that devices send, such as sscp/data/T1, got 'mtp/data'");
    EXPECT_NO_THROW(Scenario::Parse(start("mtp", "mtp/data") + keys + "mtp }\n"));
}

TEST(ScenarioPlatform, WhoAsksHasAChannelWithADeviceThatOffersTheService)
{
    const std::string consortia = "fabric: { channels: 2, organizations: [\n"
                                  "  { name: Org1, channels: [mychannel1] },\n"
                                  "  { name: Org2, channels: [mychannel2] }] }\n"
                                  "platform:\n";
    const std::string light = "  providers: { services: light, organizations: Org1 }\n";
    EXPECT_EQ(ErrorOf(consortia + light + "  applications: { service: light, count: 2 }\n"),
              "f.yaml:6: platform.applications[].organization: expected an organization on a "
              "channel with a device that offers light, got 'Org2'");
    EXPECT_EQ(ErrorOf(consortia + "  providers:\n"
                                  "    - { services: light, organizations: Org1 }\n"
                                  "    - { services: speech, organizations: Org2, asks: light }\n"),
              "f.yaml:7: platform.providers[].asks: expected an organization on a channel with a "
              "device that offers light, got 'Org2'");
    EXPECT_EQ(ErrorOf(consortia + light +
                      "  gateways: { count: 2, topics: { topic: a, service: light } }\n"),
              "f.yaml:6: platform.gateways.topics[].service: expected an organization on a channel "
              "with a device that offers light, got 'Org2'");
    EXPECT_NO_THROW(Scenario::Parse(consortia + "  providers: { services: light, count: 2 }\n"
                                                "  applications: { service: light, count: 2 }\n"));
}

TEST(ScenarioPlatform, ItsGroupsCanBeSwept)
{
    const auto scenario =
        Scenario::Parse(LIGHT + "  applications: { service: light }\n"
                                "sweep: { platform.applications.count: [1, 9] }\n");
    const auto point = scenario.AtPoint({{"platform.applications.count", "9"}});
    EXPECT_EQ(point.GetPoint().Get<PlatformSettings>().applications.at(0).count, 9U);
}
