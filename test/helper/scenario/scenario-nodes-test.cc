/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-test-support.h"

#include "ns3/key-verification-section.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"

#include <fnmatch.h>
#include <set>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

TEST(NodeSelection, MatchesAsFnmatchDoes)
{
    for (const auto* glob :
         {"", "*", "a", "ab", "a*", "*b", "a*b", "ab*ba", "a*b*", "a?", "*[ab]", "a\\*", "a*\\b"})
    {
        for (const auto* node : {"", "a", "b", "ab", "a*", "aba", "abba", "ab.ba", "a.b"})
        {
            EXPECT_EQ(NodeSelection({std::string(glob)}).Matches(node), fnmatch(glob, node, 0) == 0)
                << glob << " " << node;
        }
    }
}

TEST(NodeIndex, FindsWhatMatchingOneByOneFinds)
{
    const std::vector<NodeSelection> selections{NodeSelection({"device*"}),
                                                NodeSelection({"device12", "device1*"}),
                                                NodeSelection({"*.org1", "orderer[13]"}),
                                                NodeSelection({"device1"}),
                                                NodeSelection({"*"})};
    NodeIndex index;
    for (const auto& selection : selections)
    {
        index.Add(selection);
    }
    for (const auto* node : {"device1", "device12", "device2", "peer1.org1", "orderer3", "broker"})
    {
        std::vector<std::size_t> expected;
        for (std::size_t i = 0; i < selections.size(); ++i)
        {
            if (selections[i].Matches(node))
            {
                expected.push_back(i);
            }
        }
        EXPECT_EQ(index.Find(node), expected) << node;
    }
}

TEST(NodeIndex, KnowsWhetherTheNumberOfANodeMayMatter)
{
    const std::vector<std::string> blind{"*",
                                         "dev*",
                                         "device",
                                         "device*",
                                         "device[1-9]*",
                                         "peer1*"};
    const std::vector<std::string> selective{"device7",
                                             "device1*",
                                             "device?",
                                             "device[2-9]*",
                                             "device[1-9]",
                                             "device*0",
                                             "dev*5",
                                             "*3",
                                             "device\\4"};
    for (const auto& globs : {blind, selective})
    {
        for (const auto& glob : globs)
        {
            NodeIndex index;
            index.Add(NodeSelection({glob}));
            std::set<bool> matches;
            for (uint32_t number = 1; number <= 120; ++number)
            {
                const auto name = "device" + std::to_string(number);
                matches.insert(fnmatch(glob.c_str(), name.c_str(), 0) == 0);
            }

            EXPECT_EQ(index.MaySelectByNumber("device"), matches.size() == 2) << glob;
        }
    }
}

TEST(NodeIndex, HoldsANodeAgainstFewOfManySelections)
{
    NodeIndex index;
    const uint32_t nodes = 10'000;
    for (uint32_t i = 1; i <= nodes; ++i)
    {
        index.Add(NodeSelection({GetNodeName(i)}));
    }
    for (uint32_t i = 1; i <= nodes; ++i)
    {
        ASSERT_EQ(index.Find(GetNodeName(i)), std::vector<std::size_t>{i - 1});
    }
    EXPECT_LE(index.GetComparisons(), 5 * nodes) << "device12345 begins like five others at most";
}

TEST(Scenario, PairsAndFaultsNameDevicesThatAreThere)
{
    EXPECT_EQ(ErrorOf("keyVerification:\n  devices: 4\n  pairs:\n    - [1, 3]\n    - [1, 5]\n"),
              "f.yaml:5: keyVerification.pairs: expected the number of a device, from 1 to 4, "
              "got '5'");
    EXPECT_ERROR("keyVerification: { devices: 4,\n pairs: [[2, 2]] }",
                 "f.yaml:2: keyVerification.pairs: expected a list of pairs of different devices");
    EXPECT_ERROR("keyVerification: { devices: 4,\n pairs: [[1, 2, 3]] }",
                 "f.yaml:2: keyVerification.pairs: expected a list of pairs of different devices");
    EXPECT_ERROR("keyVerification: { devices: 4,\n pairs: [1, 2] }",
                 "f.yaml:2: keyVerification.pairs: expected a list of pairs of different devices");
    EXPECT_ERROR(MINIMAL + "faults:\n  - type: tamper-key\n    device: 1\n    target: 9\n",
                 "f.yaml:5: faults[].target: expected the number of a device, from 1 to 4");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: tamper-key, target: 1 }\n",
                 "f.yaml:3: faults[].device: expected the number of a device, from 1 to 4");
    EXPECT_ERROR(
        MINIMAL + "faults:\n  - { type: explode, device: 1, target: 2 }\n",
        "f.yaml:3: faults[].type: expected one of add-consenter, alter-data, compromise, crash, ");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: tamper-key, at: 5, device: 1, target: 2 }\n",
                 "f.yaml:3: faults[].at: expected a time");
}

TEST(Scenario, ReadsPairsAndFaults)
{
    const Scenario scenario =
        Scenario::Parse("keyVerification: { devices: 4, pairs: [[1, 3], [4, 2]] }\n"
                        "faults: [{ type: tamper-key, at: 2s, device: 1, target: 3 }]\n");
    ASSERT_EQ(scenario.GetPoint().Get<KeySettings>().pairs.size(), 2u);
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().pairs[1].sender, 4u);
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().pairs[1].recipient, 2u);
    ASSERT_EQ(scenario.GetPoint().Get<KeySettings>().faults.size(), 1u);
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().faults[0].type, "tamper-key");
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().faults[0].at, Seconds(2));
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().faults[0].device, 1u);
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().faults[0].target, 3u);
}

TEST(Scenario, ReadsAttacksFromNodesOfTheirOwn)
{
    const std::string text = "keyVerification: { devices: 20 }\n"
                             "faults:\n"
                             "  - { type: replay, message: answer, after: 1s, at: 2s, until: 3s }\n"
                             "  - { type: tamper-key, device: 1, target: 2 }\n"
                             "  - { type: sybil, devices: 50%, answer: error }\n"
                             "  - { type: flood, message: connect, rate: 20, payload: 2KB }\n"
                             "  - { type: revoked-certificate, at: 5s }\n";
    const Scenario scenario = Scenario::Parse(text);
    const auto& faults = scenario.GetPoint().Get<KeySettings>().faults;

    ASSERT_EQ(faults.size(), 5u);
    EXPECT_EQ(CountAttackers(faults), 4u);
    EXPECT_EQ(CountMadeUpDevices(faults, 20), 10u);
    EXPECT_EQ(faults[0].message, "answer");
    EXPECT_EQ(faults[0].after, Seconds(1));
    EXPECT_EQ(faults[0].until, Seconds(3));
    EXPECT_FALSE(faults[2].saysCheck);
    EXPECT_EQ(faults[3].rate, 20u);
    EXPECT_EQ(faults[3].payload, 2048u);
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
}

TEST(Scenario, RefusesAttacksThatNobodyCanCarryOut)
{
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: replay, message: connect }\n",
                 "f.yaml:3: faults[].message: expected answer or data or register with type "
                 "replay, got 'connect'");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: replay, at: 5s, until: 5s }\n",
                 "f.yaml:3: faults[].until: expected an end time (not a duration) later than the "
                 "start at 5s, got '5s'");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: sybil }\n",
                 "f.yaml:3: faults[]: expected devices with type sybil");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: sybil, devices: 20000 }\n",
                 "f.yaml:3: faults[].devices: expected at most 16384 fake devices");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: flood, rate: 0 }\n",
                 "f.yaml:3: faults[].rate: expected a whole number");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: revoked-certificate, device: 1 }\n",
                 "f.yaml:3: faults[].device: expected type or at with revoked-certificate");
}

TEST(Scenario, ReadsCompromisedDevicesAndBrokers)
{
    const std::string text =
        "keyVerification: { devices: 20 }\n"
        "faults:\n"
        "  - { type: compromise, devices: 30% }\n"
        "  - { type: compromise, devices: 7, at: 1s }\n"
        "  - { type: compromise, broker: true }\n"
        "  - { type: compromise, broker: true, target: 3, victims: [1, 2],\n"
        "      forgeAnswers: true }\n"
        "  - { type: tamper-key, device: 1, target: 3, replacement: attacker }\n";
    const Scenario scenario = Scenario::Parse(text);
    const auto& faults = scenario.GetPoint().Get<KeySettings>().faults;
    ASSERT_EQ(faults.size(), 5u);
    EXPECT_EQ(faults[0].devices.Of(20), 6u);
    EXPECT_EQ(faults[0].devices.Of(12), 4u); // 3.6
    EXPECT_EQ(faults[1].devices.Of(20), 7u);
    EXPECT_TRUE(faults[2].broker && faults[2].target == 0 && faults[2].victims.empty());
    EXPECT_EQ(faults[3].victims, (std::vector<uint32_t>{1, 2}));
    EXPECT_TRUE(faults[3].forgesAnswers);
    EXPECT_EQ(faults[4].replacement, "attacker");
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
}

TEST(Scenario, CompromisesThatDoNotFitAreRefused)
{
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: compromise }\n",
                 "f.yaml:3: faults[]: expected devices or broker: true with type compromise");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: compromise, devices: 130% }\n",
                 "f.yaml:3: faults[].devices: expected a number of devices, or a share");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: compromise, devices: 0 }\n",
                 "f.yaml:3: faults[].devices: expected a number of devices, or a share");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: compromise, devices: [1] }\n",
                 "f.yaml:3: faults[].devices: expected a string");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: compromise, devices: 5 }\n",
                 "f.yaml:3: faults[].devices: expected at most 4");
    EXPECT_ERROR(
        MINIMAL + "faults:\n  - { type: compromise, devices: 1, victims: [2] }\n",
        "f.yaml:3: faults[].victims: expected type, at, broker or devices with compromise");
    EXPECT_ERROR(MINIMAL + "faults:\n  - { type: compromise, broker: true, victims: [5] }\n",
                 "f.yaml:3: faults[].victims: expected the number of a device, from 1 to 4");
    EXPECT_ERROR(MINIMAL +
                     "faults:\n  - { type: tamper-key, device: 1, target: 2, broker: true }\n",
                 "f.yaml:3: faults[].broker: expected type, at, device, target, topic or "
                 "replacement with tamper-key");
}

TEST(Scenario, NodesWithoutAHostOfTheirOwnRunOnThatOfTheirRole)
{
    const Scenario scenario =
        Scenario::Parse("keyVerification: { devices: 12 }\n"
                        "hosts:\n"
                        "  device: { cores: 4 }\n"
                        "  gateway: { nodes: [broker, \"device1*\"], cores: 2, shared: true }\n");
    const auto find = [&](const std::string& node) {
        return FindHost(scenario.GetPoint().Get<NetworkSettings>().hosts, node);
    };
    EXPECT_EQ(find("broker").name, "gateway");
    EXPECT_EQ(find("device1").name, "gateway");
    EXPECT_EQ(find("device12").name, "gateway");
    EXPECT_EQ(find("device2").name, "device");
    EXPECT_EQ(find("device2").cores, 4u);
    EXPECT_FALSE(find("device2").shared);
    EXPECT_TRUE(find("device1").shared);
    EXPECT_EQ(find("device2").profile, "raspberry-pi-4");
}

TEST(Scenario, MachinesMayUseSomethingAllTheTime)
{
    const Scenario scenario =
        Scenario::Parse("keyVerification: { devices: 3 }\n"
                        "hosts: { broker: { background: { memory: 2GB, sending: 1Mbps } } }\n");

    const auto broker =
        FindHost(scenario.GetPoint().Get<NetworkSettings>().hosts, "broker").background;
    EXPECT_EQ(broker.memory, 2'147'483'648U);
    EXPECT_EQ(broker.sending, DataRate("1Mbps"));
    EXPECT_EQ(broker.writing.GetBitRate(), 0U);
    EXPECT_TRUE(FindHost(scenario.GetPoint().Get<NetworkSettings>().hosts, "device1")
                    .background.IsNothing());
    EXPECT_EQ(Scenario::Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_ERROR(MINIMAL + "hosts:\n  device: { background: { memory: much } }\n",
                 "f.yaml:3: hosts.device.background.memory: expected a size");
}

TEST(Scenario, HostsAreRefusedWhenTheyCannotBe)
{
    EXPECT_ERROR(MINIMAL + "hosts:\n  testbed: { cores: 4 }\n",
                 "f.yaml:3: hosts.testbed.nodes: expected the nodes of this host");
    EXPECT_ERROR(
        MINIMAL + "hosts:\n  device: { nodes: \"*\" }\n",
        "f.yaml:3: hosts.device.nodes: expected no nodes for a host that is named after a role");
    EXPECT_ERROR(MINIMAL + "hosts:\n  a: { nodes: \"devcie*\" }\n",
                 "f.yaml:3: hosts.a.nodes: expected names or globs of nodes");
    EXPECT_ERROR(MINIMAL + "hosts:\n  a: { nodes: [] }\n",
                 "f.yaml:3: hosts.a.nodes: expected names or globs of nodes");
    EXPECT_ERROR(MINIMAL + "hosts:\n  a: { nodes: \"device*\" }\n  b: { nodes: device3 }\n",
                 "f.yaml:4: hosts.b.nodes: expected nodes that no other host has, got 'device3'");
    EXPECT_ERROR(MINIMAL + "hosts:\n  device: { cores: 0 }\n",
                 "f.yaml:3: hosts.device.cores: expected a whole number, from 1 to 8192");
    EXPECT_ERROR(MINIMAL + "hosts:\n  device: { shared: yes }\n",
                 "f.yaml:3: hosts.device.shared: expected true or false, got 'yes'");
}

TEST(Scenario, MissingProfileIsRefusedWhereItIsNamed)
{
    EXPECT_ERROR(MINIMAL + "hosts:\n  device:\n    profile: abacus\n",
                 "f.yaml:4: hosts.device.profile: expected a crypto profile that can be read, "
                 "got 'abacus'");
    EXPECT_ERROR(MINIMAL + "crypto:\n  profile: abacus\n",
                 "f.yaml:3: crypto.profile: expected a crypto profile that can be read, "
                 "got 'abacus'");
}

TEST_F(ScenarioFiles, BrokenProfileIsRefusedWhereItIsNamed)
{
    Write("profiles/broken.yaml", "name: broken\noperations: 7\n");
    const auto path =
        Write("s.yaml", MINIMAL + "hosts:\n  broker: { profile: profiles/broken.yaml }\n");
    EXPECT_TRUE(ErrorOfFile(path).starts_with(
        "s.yaml:3: hosts.broker.profile: expected a crypto profile that can be "
        "read, got 'profiles/broken.yaml' (profiles/broken.yaml:"))
        << ErrorOfFile(path);
}

TEST(Scenario, ReadsLinksOfSomeNodes)
{
    const Scenario scenario = Scenario::Parse(
        MINIMAL + "network: { links: [{ nodes: \"device[12]\", delay: 80ms, loss: 0.01 }] }\n");
    ASSERT_EQ(scenario.GetPoint().Get<NetworkSettings>().links.size(), 1u);
    const auto& link = scenario.GetPoint().Get<NetworkSettings>().links[0];
    EXPECT_TRUE(link.nodes.Matches("device2"));
    EXPECT_FALSE(link.nodes.Matches("device3"));
    EXPECT_EQ(link.delay, MilliSeconds(80));
    EXPECT_EQ(link.loss, 0.01);
    EXPECT_FALSE(link.rate.has_value());
    EXPECT_ERROR(MINIMAL + "network:\n  links:\n    - { nodes: broker, delay: 5 }\n",
                 "f.yaml:4: network.links[].delay: expected a time");
    EXPECT_ERROR(MINIMAL + "network:\n  links:\n    - { delay: 5ms }\n",
                 "f.yaml:4: network.links[].nodes: expected names or globs of nodes");
}

TEST(Scenario, SomeNodesHavePacketsAndTheRestHasNone)
{
    const Scenario scenario = Scenario::Parse(
        MINIMAL + "network: { links: [{ nodes: \"device*\", fidelity: message },\n"
                  "  { nodes: device2, fidelity: packet }, { nodes: device2, delay: 1ms }] }\n");
    const auto hasPackets =
        [links = scenario.GetPoint().Get<NetworkSettings>().links](const std::string& node) {
            return HasPackets(links, "packet", node);
        };
    EXPECT_TRUE(hasPackets("broker"));
    EXPECT_FALSE(hasPackets("device1"));
    EXPECT_TRUE(hasPackets("device2"));
    EXPECT_EQ(
        Scenario::Parse(scenario.ToYaml()).GetPoint().Get<NetworkSettings>().links[0].fidelity,
        "message");
    EXPECT_ERROR(MINIMAL + "network:\n  links:\n    - { nodes: broker, fidelity: byte }\n",
                 "f.yaml:4: network.links[].fidelity: expected one of packet, message, got 'byte'");
}

TEST(Scenario, SitesNeedADelayBetweenAllAndAPlaceForEveryNode)
{
    const auto sites = [](const std::string& nodes, const std::string& delays) {
        return MINIMAL + "network:\n  topology:\n    type: sites\n    sites:\n" +
               "      - { name: taipei, nodes: [broker, device1] }\n" +
               "      - { name: berlin, nodes: " + nodes + " }\n    delays: " + delays + "\n";
    };
    const Scenario scenario =
        Scenario::Parse(sites("\"device*\"", "[[0, 120ms], [120ms, 0ms]]"), "f.yaml");
    EXPECT_EQ(scenario.GetPoint().Get<NetworkSettings>().delays[0][1], MilliSeconds(120));
    EXPECT_EQ(FindSite(scenario.GetPoint().Get<NetworkSettings>().sites, "device1"),
              0u); // the first that matches
    EXPECT_EQ(FindSite(scenario.GetPoint().Get<NetworkSettings>().sites, "device4"), 1u);
    EXPECT_ERROR(sites("device2", "[[0ms, 1ms], [1ms, 0ms]]"),
                 "f.yaml:6: network.topology.sites: expected a site for every node, "
                 "got 'no site for device3'");
    EXPECT_ERROR(sites("\"*\"", "[[0ms, 1ms], [2ms, 0ms]]"),
                 "f.yaml:8: network.topology.delays: expected a symmetric matrix");
    EXPECT_ERROR(sites("\"*\"", "[[0ms, 1ms], [1ms]]"),
                 "f.yaml:8: network.topology.delays: expected a symmetric matrix");
    EXPECT_ERROR(sites("\"*\"", "[[0ms]]"),
                 "f.yaml:8: network.topology.delays: expected 2 rows, one for each site");
    EXPECT_ERROR(MINIMAL + "network:\n  topology: { type: sites }\n",
                 "f.yaml:3: network.topology.sites: expected a list of sites");
}
