/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// @return NodeDescription::GetNames of each group of a scenario.
std::vector<std::string>
ListDescribedNames(const std::string& yaml)
{
    const auto scenario = Scenario::Parse(yaml);
    const NetworkDescription network(scenario.GetPoint());
    std::vector<std::string> names;
    for (const auto& group : network.GetGroups())
    {
        names.push_back(group.GetNames());
    }
    return names;
}

} // namespace

TEST(NetworkDescription, ClientsThatTakeBrokersInTurnAreOneGroupForEachBroker)
{
    const auto names =
        ListDescribedNames("mqtt: { bridgedBrokers: 3 }\n"
                           "traffic: { duration: 1s, publishers: { count: 30000, interval: 1h } }");

    EXPECT_EQ(names,
              (std::vector<std::string>{"broker",
                                        "broker[1-3]",
                                        "publisher[1-29998/3]",
                                        "publisher[2-29999/3]",
                                        "publisher[3-30000/3]",
                                        "subscriber1"}));
}

TEST(NetworkDescription, AnEntryOfLinksTakesItsNodesOutOfTheirGroup)
{
    const auto names =
        ListDescribedNames("network: { links: [{ nodes: [device4, device9], delay: 1s }] }\n"
                           "keyVerification: { devices: 10 }");

    EXPECT_EQ(names, (std::vector<std::string>{"broker", "device[1-3,5-8,10]", "device[4,9]"}));
}

TEST(NetworkDescription, AHostOrASiteTakesItsNodesOutOfTheirGroup)
{
    for (const std::string entry :
         {"hosts: { slow: { nodes: '*4', speed: 0.5 } }",
          "network: { topology: { type: sites, delays: 1ms,\n"
          "  sites: [{ name: far, nodes: device4 }, { name: near, nodes: '*' }] } }"})
    {
        const auto names = ListDescribedNames(entry + "\nkeyVerification: { devices: 10 }");

        EXPECT_EQ(names, (std::vector<std::string>{"broker", "device[1-3,5-10]", "device4"}))
            << entry;
    }
}

TEST(NetworkDescription, FindsNoNodeThatTheScenarioLacks)
{
    const auto scenario = Scenario::Parse("traffic: { publishers: [{ count: 2 }, { name: hot }] }");
    const NetworkDescription network(scenario.GetPoint());

    for (const auto& node : scenario.GetPoint().GetNodeNames())
    {
        EXPECT_NE(network.Find(node), nullptr) << node;
    }
    EXPECT_EQ(network.Get("publisher3.hot").set->key, "traffic.publishers[1]");
    for (const auto* node : {"",
                             "7",
                             "a",
                             "broker0",
                             "broker1",
                             "publisher",
                             "publisher01",
                             "publisher2.hot",
                             "publisher3",
                             "z"})
    {
        EXPECT_EQ(network.Find(node), nullptr) << node;
    }
}

TEST(NetworkDescription, AProfileReplacesTheWholeLinkAndLaterEntriesChangeIt)
{
    const auto scenario = Scenario::Parse(
        "network:\n"
        "  link: { rate: 1Mbps, delay: 20ms, sleepAfter: 1s, natTimeout: 30s }\n"
        "  trunk: { delay: 3ms }\n"
        "  links: [{ nodes: [device2, device3], profile: none }, { nodes: device3, loss: 0.25 }]\n"
        "keyVerification: { devices: 3 }");
    const NetworkDescription network(scenario.GetPoint());

    const auto& general = network.Get("device1");
    EXPECT_EQ(general.link.rate, DataRate("1Mbps"));
    EXPECT_EQ(general.link.radio->GetSleepAfter(), Seconds(1));
    EXPECT_EQ(general.nat.value().timeout, Seconds(30));
    const auto& wired = network.Get("device3");
    EXPECT_EQ(wired.link.rate, DataRate("1Gbps"));
    EXPECT_EQ(wired.link.loss, 0.25);
    EXPECT_FALSE(wired.link.radio);
    EXPECT_FALSE(wired.nat);
    EXPECT_EQ(wired.linkEntries, (std::vector<std::size_t>{0, 1}));
    EXPECT_EQ(network.Get("broker").link.delay, MilliSeconds(3));
    EXPECT_FALSE(network.Get("broker").nat);
}

TEST(NetworkDescription, AnMqttGatewayHasAPeerForEachOrganizationOfItsDevices)
{
    const auto scenario = Scenario::Parse("platform:\n"
                                          "  enroll: false\n"
                                          "  gateways: { count: 1 }\n"
                                          "  providers: { count: 2, services: [lamp] }\n"
                                          "  applications: { service: lamp, useGateway: false }");
    const NetworkDescription network(scenario.GetPoint());

    using Peers = std::map<std::string, std::string>;
    EXPECT_EQ(network.Get("provider2").ledger.organizations, std::vector<std::string>{"Org2"});
    EXPECT_EQ(network.Get("provider2").ledger.gateway, "gateway1");
    EXPECT_FALSE(network.Get("application1").broker);
    EXPECT_EQ(network.Get("application1").ledger.peers, (Peers{{"Org1", "peer1.org1"}}));
    EXPECT_EQ(network.Get("gateway1").ledger.peers,
              (Peers{{"Org1", "peer2.org1"}, {"Org2", "peer1.org2"}}));
}
