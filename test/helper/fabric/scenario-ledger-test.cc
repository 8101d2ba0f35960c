/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-ledger-support.h"

#include "ns3/boolean.h"
#include "ns3/data-rate.h"
#include "ns3/disk.h"
#include "ns3/fabric-gateway-client.h"
#include "ns3/fabric-peer.h"
#include "ns3/fabric-release.h"
#include "ns3/fabric-section.h"
#include "ns3/host-helper.h"
#include "ns3/key-verification-section.h"
#include "ns3/ledger-settings.h"
#include "ns3/network-section.h"
#include "ns3/nstime.h"
#include "ns3/object-factory.h"
#include "ns3/scenario-schema.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <gtest/gtest.h>
#include <string>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

TEST(ScenarioLedger, StandsAloneOrBesideDevices)
{
    const auto alone = Parse(MINIMAL_LEDGER);
    EXPECT_TRUE(alone.Has("fabric"));
    EXPECT_FALSE(alone.Has("keyVerification") || alone.Has("mqtt"));
    const auto both = Parse(MINIMAL_LEDGER + "keyVerification: { devices: 3 }\n");
    EXPECT_TRUE(both.Has("fabric") && both.Has("keyVerification") && both.Has("mqtt"));
}

TEST(ScenarioLedger, TellsItsFaultsFromThoseOfDevices)
{
    const auto scenario = Parse(MINIMAL_LEDGER + "keyVerification: { devices: 3 }\n"
                                                 "faults:\n"
                                                 "  - { type: compromise, node: orderer1 }\n"
                                                 "  - { type: compromise, devices: 30% }\n"
                                                 "  - { type: crash }\n"
                                                 "  - { type: replay }\n");
    ASSERT_EQ(scenario.GetPoint().Get<KeySettings>().faults.size(), 2U);
    EXPECT_EQ(scenario.GetPoint().Get<KeySettings>().faults[1].type, "replay");
    ASSERT_EQ(scenario.GetPoint().Get<LedgerSettings>().faults.size(), 2U);
    EXPECT_EQ(scenario.GetPoint().Get<LedgerSettings>().faults[1].node, "leader");
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
}

TEST(ScenarioLedger, WhatIsSaidComesBackAndReadsAgain)
{
    const auto scenario =
        Parse("name: x\nfabric:\n  organizations: [{ name: Farm, peers: 2 }, { name: Mill }]\n  "
              "orderers: 5\n"
              "  BatchSize: { AbsoluteMaxBytes: 99MB }\n"
              "workload:\n  clients: 4\n  gateways: [peer2.farm, peer1.mill]\n"
              "  operations: { hot: { function: DeleteAsset, arguments: [\"${argument:key}\"] } }\n"
              "  rounds:\n    - label: a\n      operation: hot\n      arguments: { key: k1 }\n"
              "      txDuration: 30\n      rateControl: { type: zero-rate }\n"
              "    - " +
              ROUND +
              "\n"
              "faults: [{ type: crash, at: 5s, until: 9s }]\n");

    const auto& ledger = scenario.GetPoint().Get<LedgerSettings>();
    EXPECT_EQ(ledger.GetNodeNames(1, 1),
              (std::vector<std::string>{"orderer1",
                                        "peer1.farm",
                                        "peer2.farm",
                                        "peer1.mill",
                                        "client1"}));
    EXPECT_EQ(ledger.gateways, (std::vector<std::string>{"peer2.farm", "peer1.mill"}));
    EXPECT_EQ(ledger.operations.at("hot").arguments, std::vector<std::string>{"${argument:key}"});
    EXPECT_EQ(ledger.workload.rounds.at(0).arguments.at("key"), "k1");
    EXPECT_EQ(ledger.workload.rounds.at(1).rateControl.GetNumber("tps"), 5);
    EXPECT_EQ(ledger.faults.at(0).node, "leader");
    EXPECT_EQ(ledger.faults.at(0).until, Seconds(9));
    EXPECT_EQ(scenario.GetSize("fabric.BatchSize.AbsoluteMaxBytes"), 99U * 1024 * 1024);
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
}

// hyperledger/fabric v2.4, sampleconfig/configtx.yaml.
TEST(ScenarioLedger, DefaultsAreThoseOfFabric)
{
    const auto scenario = Parse(MINIMAL_LEDGER);

    EXPECT_EQ(scenario.GetTime("fabric.BatchTimeout"), Seconds(2));
    EXPECT_EQ(scenario.GetCount("fabric.BatchSize.MaxMessageCount"), 500U);
    EXPECT_EQ(scenario.GetSize("fabric.BatchSize.AbsoluteMaxBytes"), 10U << 20);
    EXPECT_EQ(scenario.GetSize("fabric.BatchSize.PreferredMaxBytes"), 2U << 20);
    EXPECT_EQ(scenario.GetTime("fabric.EtcdRaft.TickInterval"), MilliSeconds(500));
    EXPECT_EQ(scenario.GetCount("fabric.EtcdRaft.ElectionTick"), 10U);
    EXPECT_EQ(scenario.GetCount("fabric.EtcdRaft.HeartbeatTick"), 1U);
    EXPECT_EQ(scenario.GetCount("fabric.EtcdRaft.MaxInflightBlocks"), 5U);
    EXPECT_EQ(scenario.GetSize("fabric.EtcdRaft.SnapshotIntervalSize"), 16U << 20);
}

// hyperledger/fabric v2.4.3, v2.5.15 and v3.1.5, sampleconfig/core.yaml (blockGossipEnabled) and
// sampleconfig/orderer.yaml (SendBufferSize).
TEST(ScenarioLedger, DefaultsFollowTheRelease)
{
    const auto read = [](const std::string& fabric) {
        return Parse(MakeLedger(fabric, "")).GetText("fabric.gossip.blockGossipEnabled");
    };
    EXPECT_EQ(Parse(MINIMAL_LEDGER).GetText("fabric.version"), "2.4");
    EXPECT_EQ(read("version: 2.5"), "true");
    EXPECT_EQ(read("version: 3.1"), "false");
    EXPECT_EQ(read("version: 3.1, gossip: { blockGossipEnabled: true }"), "true");
    EXPECT_EQ(FabricRelease::Get("2.4").clusterSendBuffer, 10U);
    EXPECT_EQ(FabricRelease::Get("2.5").clusterSendBuffer, 100U);
    EXPECT_EQ(FabricRelease::Get("3.1").clusterSendBuffer, 100U);
}

TEST(ScenarioLedger, KnowsEveryReleaseThatIsModelled)
{
    std::vector<std::string> versions;
    for (const auto& release : FabricRelease::GetAll())
    {
        versions.push_back(release.version);
    }
    EXPECT_EQ(ScenarioSchema::Get("fabric.version").GetChoices(), versions);
    EXPECT_EQ(ErrorOf(MakeLedger("version: 2.3", "")),
              "f.yaml:1: fabric.version: expected one of 2.4, 2.5, 3.1, 3.1.4, got '2.3'");
}

TEST(ScenarioLedger, KeysOfAnotherKindAreRefused)
{
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "mqtt: { qos: 1 }\n"),
              "f.yaml:3: mqtt: expected a key that goes with 'fabric', got 'mqtt'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "crypto: { rsaBits: 4096 }\n"),
              "f.yaml:3: crypto.rsaBits: expected a key that goes with 'fabric', got 'rsaBits'");
    EXPECT_EQ(ErrorOf("keyVerification: { devices: 3 }\nworkload: { clients: 1 }\n"),
              "f.yaml:2: workload: expected a key that goes with 'keyVerification', got "
              "'workload'");
    EXPECT_EQ(ErrorOf("fabric: { orderers: 3 }\n"),
              "f.yaml:1: workload: this section is missing, so the ledger has no load; add it, or the section platform");
}

TEST(ScenarioLedger, StrayKeysBesideAnExperimentNameWhatTheyGoWith)
{
    const std::string experiment = "keyVerification: { devices: 3 }\n";
    EXPECT_EQ(ErrorOf(experiment + "sweep:\n  fabric.orderers: [1, 3]\n"),
              "f.yaml:3: fabric.orderers: expected a key that goes with 'keyVerification', got "
              "'orderers'");
    EXPECT_EQ(ErrorOf(experiment + "fabric: { orderers: 3 }\n"),
              "f.yaml:2: workload: this section is missing, so the ledger has no load; add it, or the section platform");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "sweep: { mqtt.qos: [0, 1] }\n"),
              "f.yaml:3: mqtt.qos: expected a key that goes with 'fabric', got 'qos'");
}

TEST(ScenarioLedger, ClientsOfAnOrganizationHaveItsRolesInTurn)
{
    const auto scenario =
        Parse(MakeLedger("organizations: [{ name: Org1, roles: [admin, writer] }, { name: Org2 }], "
                         "policies: { Application: { Writers: \"OR('Org1MSP:writer')\" } }",
                         ""));

    const auto& organizations = scenario.GetPoint().Get<LedgerSettings>().organizations;
    EXPECT_EQ(organizations[0].GetRole(1), "admin");
    EXPECT_EQ(organizations[0].GetRole(2), "writer");
    EXPECT_EQ(organizations[0].GetRole(3), "admin");
    EXPECT_EQ(organizations[1].GetRole(1), "client");
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(ErrorOf(MakeLedger("organizations: [{ name: Org1, roles: [peer] }]", "")),
              "f.yaml:1: fabric.organizations[].roles: expected admin, client or an organizational "
              "unit such as writer, got 'peer'");
}

TEST(ScenarioLedger, OperationsNameIdentitiesOfClientsThatThereAre)
{
    const auto make = [](const std::string& client) {
        return MakeLedger(
            "",
            "clients: 2, operations: { CreateAsset: { function: DeleteAsset, arguments: "
            "[\"${identity:" +
                client + "}\"] } },");
    };

    EXPECT_EQ(ErrorOf(make("client2")), "");
    for (const std::string client : {"client3", "peer1.org1"})
    {
        EXPECT_EQ(ErrorOf(make(client)),
                  "f.yaml:2: workload.rounds[].operation: expected identities of existing clients, "
                  "got '" +
                      client + "'");
    }
}

TEST(ScenarioLedger, EachChannelHasMembersWhoCanUseIt)
{
    const auto make = [](const std::string& first, const std::string& second) {
        return MakeLedger("channels: 2, organizations: [{ name: Org1, channels: [" + first +
                              "] }, { name: Org2, channels: [" + second + "] }]",
                          "clients: 1,");
    };
    const std::string key = "f.yaml:1: fabric.organizations[].channels: expected ";
    const auto scenario = Parse(make("mychannel1, mychannel2", "mychannel2"));

    EXPECT_FALSE(scenario.GetPoint().Get<LedgerSettings>().organizations[1].IsMember("mychannel1"));
    EXPECT_TRUE(scenario.GetPoint().Get<LedgerSettings>().organizations[1].IsMember("mychannel2"));
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(ErrorOf(make("mychannel1", "mychannel3")),
              key + "mychannel1 to mychannel2, got 'mychannel3'");
    EXPECT_EQ(ErrorOf(make("mychannel1", "mychannel1")),
              key + "an organization with clients on every channel, got 'mychannel2'");
    EXPECT_EQ(ErrorOf(make("mychannel1", "mychannel2")), // the only client is Org1's
              key + "an organization with clients on every channel, got 'mychannel2'");
}

// hyperledger/fabric v2.4: common/configtx/validator.go, core/chaincode/lifecycle/scc.go,
// common/policydsl/policyparser.go.
TEST(ScenarioLedger, NamesAreThoseThatFabricTakes)
{
    const auto errorOf = [](const std::string& fabric) { return ErrorOf(MakeLedger(fabric, "")); };
    const std::string longest(249, 'a');
    for (const auto& name : std::vector<std::string>{"a", "my.channel-2", longest})
    {
        EXPECT_EQ(errorOf("channel: " + name), "") << name;
    }
    for (const auto& name :
         std::vector<std::string>{"My Channel!", "A", "2a", "a_b", longest + "a"})
    {
        EXPECT_TRUE(
            errorOf("channel: " + name).starts_with("f.yaml:1: fabric.channel: expected a "))
            << name;
    }
    EXPECT_NE(errorOf("channels: 2, channel: " + longest), "") << "and its number";
    EXPECT_EQ(errorOf("chaincodeName: a1-b_C"), "");
    for (const std::string name : {"a b", "a--b", "-a", "a_", "lscc"})
    {
        EXPECT_TRUE(errorOf("chaincodeName: " + name)
                        .starts_with("f.yaml:1: fabric.chaincodeName: expected letters"))
            << name;
    }
    EXPECT_TRUE(errorOf("organizations: [{ name: A, msp: A MSP }]")
                    .starts_with("f.yaml:1: fabric.organizations[].msp: expected letters"));
    EXPECT_TRUE(errorOf("policies: { Channel: { My Readers: ANY Readers } }")
                    .starts_with("f.yaml:1: fabric.policies.Channel: expected policy names of"));
}

TEST(ScenarioLedger, OrganizationsGatewaysAndFaultsNameWhatIsThere)
{
    EXPECT_EQ(ErrorOf("fabric:\n  organizations: [{ name: A }, { name: a }]\nworkload: {}\n"),
              "f.yaml:2: fabric.organizations[].name: expected a name that no other organization "
              "has, got 'a'");
    EXPECT_EQ(ErrorOf("fabric:\n  organizations: [{ name: A_B }]\nworkload: {}\n"),
              "f.yaml:2: fabric.organizations[].name: expected letters, digits, hyphens and dots, "
              "such as Org1, got 'A_B'");
    EXPECT_EQ(
        ErrorOf("fabric: {}\nworkload: { gateways: [peer3.org1], rounds: [" + ROUND + "] }\n"),
        "f.yaml:2: workload.gateways: expected peers of the organizations, got 'peer3.org1'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: crash, node: orderer4 }]\n"),
              "f.yaml:3: faults[].node: expected a node of the scenario, got 'orderer4'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: crash, at: 5s, until: 5s }]\n"),
              "f.yaml:3: faults[].until: expected an end time (not a duration) later than the "
              "start at 5s, got '5s'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: tamper-key }]\n"),
              "f.yaml:3: faults[].type: expected add-consenter, compromise, crash, degrade, "
              "expire, forge-endorsement, freeze, link-down, partition, remove-consenter, replay, "
              "restart, revoke or stop, got 'tamper-key' (it is a fault of keyVerification)");
}

TEST(ScenarioLedger, AFaultHappensToEveryNodeOfItsKindThatItsGlobMatches)
{
    const std::string ledger = "fabric: { organizations: [{ name: a, peers: 2 }, { name: b }] }\n"
                               "workload: { clients: 2, rounds: [" +
                               ROUND + "] }\n";
    const auto scenario = Parse(ledger + "faults:\n"
                                         "  - { type: crash, node: '*.a', at: 3s }\n"
                                         "  - { type: crash, node: '*[12]*', at: 4s }\n"
                                         "  - { type: expire, node: '*' }\n");
    std::string nodes;
    for (const auto& fault : scenario.GetPoint().Get<LedgerSettings>().faults)
    {
        nodes += fault.node + (fault.at == Seconds(3) ? "! " : " ");
    }

    EXPECT_EQ(nodes,
              "peer1.a! peer2.a! orderer1 orderer2 peer1.a peer2.a peer1.b client1 client2 "
              "client1 client2 ");
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    EXPECT_EQ(ErrorOf(ledger + "faults: [{ type: crash, node: '*.c' }]\n"),
              "f.yaml:3: faults[].node: expected a node of the scenario, got '*.c'");
    EXPECT_EQ(Parse(ledger + "faults: [{ type: crash, node: 'client*' }]\n")
                  .GetPoint()
                  .Get<LedgerSettings>()
                  .faults.size(),
              2U);
}

TEST(ScenarioLedger, AnAttackIsReadAndWrittenWithWhatItsTypeHas)
{
    const auto scenario = Parse(MINIMAL_LEDGER + "faults:\n"
                                                 "  - { type: compromise, lie: sign, at: 1s }\n"
                                                 "  - { type: forge-endorsement, node: client1 }\n"
                                                 "  - { type: revoke, node: client1 }\n");

    const auto& faults = scenario.GetPoint().Get<LedgerSettings>().faults;
    EXPECT_EQ(faults.at(0).node, "leader");
    EXPECT_EQ(faults.at(0).lie, "sign");
    EXPECT_EQ(faults.at(1).forgery, "results");
    EXPECT_NE(scenario.ToYaml().find("type: revoke"), std::string::npos);
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());

    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: replay, node: peer1.org1 }]\n"),
              "f.yaml:3: faults[].node: expected a client, got 'peer1.org1'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: revoke }]\n"),
              "f.yaml:3: faults[].node: expected a client, got 'leader'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: expire, node: client1, at: 9s }, "
                                       "{ type: expire, node: client1 }]\n"),
              "f.yaml:3: faults[].node: expected a client whose certificate does not expire in "
              "another fault, got 'client1'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: compromise, node: client1 }]\n"),
              "f.yaml:3: faults[].node: expected an orderer or leader, got 'client1'");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "faults: [{ type: replay, node: client1, lie: omit }]\n"),
              "f.yaml:3: faults[].lie: expected type, at, node, until or duration with replay, "
              "got 'lie'");
}

TEST(ScenarioLedger, KeysSetTheAttributesOfPeersAndClients)
{
    const auto scenario =
        Parse(MakeLedger("validatorPoolSize: 3, limits: { endorserService: 11, deliverService: 13, "
                         "gatewayService: 12 }, "
                         "gateway: { endorsementTimeout: 7s }, "
                         "gossip: { enabled: false, blockGossipEnabled: false, pullInterval: 9s, "
                         "propagatePeerNum: 2 }",
                         "timeouts: { evaluate: 1s, endorse: 2s, submit: 3s, commitStatus: 4s },"));
    ObjectFactory peers("ns3::iotledger::FabricPeer");
    ObjectFactory clients("ns3::iotledger::FabricGatewayClient");
    scenario.Configure(peers, "fabric");
    scenario.Configure(clients, "workload");

    const auto peer = peers.Create<FabricPeer>();
    EXPECT_EQ(GetAttribute<UintegerValue>(*peer, "ValidatorPoolSize"), 3U);
    EXPECT_EQ(GetAttribute<UintegerValue>(*peer, "EndorserConcurrency"), 11U);
    EXPECT_EQ(GetAttribute<UintegerValue>(*peer, "DeliverConcurrency"), 13U);
    EXPECT_EQ(GetAttribute<UintegerValue>(*peer, "GatewayConcurrency"), 12U);
    EXPECT_EQ(GetAttribute<TimeValue>(*peer, "EndorsementTimeout"), Seconds(7));
    EXPECT_FALSE(GetAttribute<BooleanValue>(*peer, "Gossip"));
    EXPECT_FALSE(GetAttribute<BooleanValue>(*peer, "BlockGossip"));
    EXPECT_EQ(GetAttribute<TimeValue>(*peer, "PullInterval"), Seconds(9));
    EXPECT_EQ(GetAttribute<UintegerValue>(*peer, "PropagatePeerNum"), 2U);
    const auto client = clients.Create<FabricGatewayClient>();
    EXPECT_EQ(GetAttribute<TimeValue>(*client, "EvaluateTimeout"), Seconds(1));
    EXPECT_EQ(GetAttribute<TimeValue>(*client, "EndorseTimeout"), Seconds(2));
    EXPECT_EQ(GetAttribute<TimeValue>(*client, "SubmitTimeout"), Seconds(3));
    EXPECT_EQ(GetAttribute<TimeValue>(*client, "CommitStatusTimeout"), Seconds(4));
}

TEST(ScenarioLedger, HostsHaveDisksAndShareTheirCoresFairlyUnlessTheySayOtherwise)
{
    const auto scenario =
        Parse(MINIMAL_LEDGER + "hosts:\n  orderer: { cores: 2, scheduling: fifo }\n"
                               "  peer: { disk: { syncLatency: 5ms, writeBandwidth: 100Mbps } }\n");
    HostHelper hosts(scenario.GetPoint().Get<NetworkSettings>().hosts);
    const auto orderer = hosts.Place("orderer1");
    const auto peer = hosts.Place("peer1.org1");

    EXPECT_EQ(GetAttribute<StringValue>(*orderer.host, "Scheduling"), "fifo");
    EXPECT_EQ(GetAttribute<StringValue>(*peer.host, "Scheduling"), "fair");
    EXPECT_EQ(GetAttribute<TimeValue>(*peer.disk, "SyncLatency"), MilliSeconds(5));
    EXPECT_EQ(GetAttribute<DataRateValue>(*peer.disk, "WriteBandwidth"), DataRate("100Mbps"));
    const auto standard = CreateObject<Disk>();
    EXPECT_EQ(GetAttribute<TimeValue>(*orderer.disk, "SyncLatency"),
              GetAttribute<TimeValue>(*standard, "SyncLatency"));
    EXPECT_EQ(GetAttribute<DataRateValue>(*peer.disk, "ReadBandwidth"),
              GetAttribute<DataRateValue>(*standard, "ReadBandwidth"));
    EXPECT_EQ(Parse(scenario.ToYaml()).ToYaml(), scenario.ToYaml());
    // What a cost profile says comes before the defaults, what the scenario says before that.
    hosts.SetConfigure([](Host& host, Disk& disk) {
        host.SetAttribute("Cores", UintegerValue(64));
        host.SetAttribute("Scheduling", StringValue("fair"));
        host.SetAttribute("Slice", TimeValue(MilliSeconds(3)));
        disk.SetAttribute("SyncLatency", TimeValue(MilliSeconds(8)));
    });
    EXPECT_EQ(GetAttribute<TimeValue>(*hosts.Place("peer2.org1").disk, "SyncLatency"),
              MilliSeconds(5));
    EXPECT_EQ(GetAttribute<TimeValue>(*hosts.Place("orderer2").disk, "SyncLatency"),
              MilliSeconds(8));
    const auto third = hosts.Place("orderer3").host;
    EXPECT_EQ(GetAttribute<UintegerValue>(*third, "Cores"), 2U);
    EXPECT_EQ(GetAttribute<StringValue>(*third, "Scheduling"), "fifo");
    EXPECT_EQ(GetAttribute<TimeValue>(*third, "Slice"), MilliSeconds(3));

    const std::string devices = "keyVerification: { devices: 3 }\nhosts: { device: { ";
    EXPECT_EQ(GetAttribute<StringValue>(
                  *HostHelper(Parse(devices + "} }").GetPoint().Get<NetworkSettings>().hosts)
                       .Place("device1")
                       .host,
                  "Scheduling"),
              "fifo");
    EXPECT_EQ(ErrorOf(MINIMAL_LEDGER + "hosts: { peer: { disk: { speed: 1 } } }").substr(0, 52),
              "f.yaml:3: hosts.peer.disk.speed: expected a known ke");
}

TEST(ScenarioLedger, RefusesKeysThatDoNotGoTogether)
{
    EXPECT_EQ(ErrorOf(MakeLedger("policy: \"AND('Org1MSP.peer' 'Org2MSP.peer')\"", "")),
              "f.yaml:1: fabric.policy: expected ANY, ALL or MAJORITY of a policy, or a signature "
              "policy such as OR('Org1MSP.peer'), got 'AND('Org1MSP.peer' 'Org2MSP.peer')' "
              "(position 20: expected ), got ''Org2MSP.peer')')");
    EXPECT_EQ(ErrorOf(MakeLedger("policy: OR('Org3MSP.peer')", "")),
              "f.yaml:1: fabric.policy: expected principals of OrdererMSP, Org1MSP, Org2MSP, got "
              "'Org3MSP'");
    EXPECT_EQ(ErrorOf(MakeLedger("policy: \"OR('Org3MSP.peer', 'Org1MSP.peer')\"", "")), "");
    EXPECT_EQ(ErrorOf(MakeLedger("policies: { Orderer: { Readers: OR('X.peer') } }", "")),
              "f.yaml:1: fabric.policies.Orderer.Readers: expected principals of OrdererMSP, "
              "Org1MSP, Org2MSP, got 'X'");
    EXPECT_EQ(ErrorOf(MakeLedger("policies: { Aplication: {} }", "")),
              "f.yaml:1: fabric.policies.Aplication: expected Channel, Orderer or Application, got "
              "'Aplication'");
    EXPECT_EQ(
        ErrorOf(MakeLedger("acls: { event/Blok: X }", "")),
        "f.yaml:1: fabric.acls: expected a resource of a peer, got 'event/Blok' (did you mean "
        "'event/Block'?)");
    EXPECT_EQ(ErrorOf(MakeLedger("policies: { application: {} }", "")),
              "f.yaml:1: fabric.policies.application: expected Channel, Orderer or Application, "
              "got 'application'");
    EXPECT_EQ(ErrorOf(MakeLedger("acls: { event/block: X }", "")),
              "f.yaml:1: fabric.acls: expected a resource of a peer, got 'event/block' (did you "
              "mean 'event/Block'?)");
    EXPECT_EQ(ErrorOf(MakeLedger("organizations: [{ name: A }, { name: B, msp: AMSP }]", "")),
              "f.yaml:1: fabric.organizations[].msp: expected an MSP that no other organization "
              "has, got 'AMSP'");
    EXPECT_EQ(ErrorOf(MakeLedger("organizations: []", "")),
              "f.yaml:1: fabric.organizations: expected from 1 to 1000 organizations, got '0'");
    EXPECT_EQ(ErrorOf(MakeLedger("organizations: [{ name: orderer }]", "")),
              "f.yaml:1: fabric.organizations[].name: expected a name other than that of the "
              "orderers' organization, got 'orderer'");
    EXPECT_EQ(ErrorOf(MakeLedger("chaincode: fabcar", "")),
              "f.yaml:1: fabric.chaincode: expected one of asset-transfer-basic, "
              "iot-service-platform, key-value, got 'fabcar'");
    EXPECT_EQ(
        ErrorOf(MakeLedger("", "workers: 3, clients: 2,")),
        "f.yaml:2: workload.clients: expected at least as many clients as workers, 3, got '2'");
    EXPECT_EQ(ErrorOf(MakeLedger("BatchSize: { PreferredMaxBytes: 11MB }", "")),
              "f.yaml:1: fabric.BatchSize.PreferredMaxBytes: expected at most AbsoluteMaxBytes, "
              "10MB, got '11MB'");
    EXPECT_EQ(ErrorOf(MakeLedger("BatchSize: { AbsoluteMaxBytes: 4GB }", "")).substr(0, 55),
              "f.yaml:1: fabric.BatchSize.AbsoluteMaxBytes: expected a");
    EXPECT_EQ(ErrorOf(MakeLedger("EtcdRaft: { ElectionTick: 3, HeartbeatTick: 3 }", "")),
              "f.yaml:1: fabric.EtcdRaft.ElectionTick: expected more than HeartbeatTick, 3, got "
              "'3'");
    EXPECT_EQ(ErrorOf(MakeLedger("gossip: { enabled: false }", "sdk: fabric-network,")),
              "f.yaml:2: workload.sdk: expected fabric-gateway, because the service discovery that "
              "fabric-network uses needs gossip, got 'fabric-network'");
    EXPECT_EQ(ErrorOf(MakeLedger("gossip: { orgLeader: first, enabled: false }", "")),
              "f.yaml:1: fabric.gossip.orgLeader: expected every, because blocks are not gossiped, "
              "got 'first'");
}

TEST(ScenarioLedger, RefusesTimesThatStopTheClockAndCountsThatNoMachineHolds)
{
    EXPECT_EQ(ErrorOf(MakeLedger("BatchTimeout: 0s", "")),
              "f.yaml:1: fabric.BatchTimeout: expected a time up to 10000h such as 5ms (units ns "
              "us ms s min h d), at least 1us, got '0s'");
    EXPECT_EQ(ErrorOf(MakeLedger("EtcdRaft: { TickInterval: 0s }", "")),
              "f.yaml:1: fabric.EtcdRaft.TickInterval: expected a time up to 10000h such as 5ms "
              "(units ns us ms s min h d), at least 1ms, got '0s'");
    EXPECT_EQ(ErrorOf(MakeLedger("orderers: 1001", "")),
              "f.yaml:1: fabric.orderers: expected a whole number, from 1 to 1000, got '1001'");
    EXPECT_EQ(ErrorOf(MakeLedger("channels: 1001", "")),
              "f.yaml:1: fabric.channels: expected a whole number, from 1 to 1000, got '1001'");
    EXPECT_EQ(ErrorOf(MakeLedger("organizations: [{ name: A, peers: 5001 }]", "")),
              "f.yaml:1: fabric.organizations[].peers: expected a whole number, from 1 to 5000, "
              "got '5001'");
    EXPECT_EQ(ErrorOf(MakeLedger("", "workers: 10001,")),
              "f.yaml:2: workload.workers: expected a whole number, from 1 to 10000, got '10001'");
    EXPECT_EQ(ErrorOf(MakeLedger("", "clients: 4294967295,")),
              "f.yaml:2: workload.clients: expected a whole number, from 1 to 100000, got "
              "'4294967295'");
}

TEST(ScenarioLedger, RelationsAreCheckedAtEveryPointOfASweep)
{
    const auto sweep = [](const std::string& axes) {
        return MakeLedger("", "workers: 2,") + "sweep: {" + axes + "}\n";
    };
    EXPECT_EQ(ErrorOf(sweep("fabric.orderers: [1, 3], fabric.BatchSize.PreferredMaxBytes: [128KB, "
                            "8MB], workload.clients: [2, 20]")),
              "");
    // Only one of the four points is wrong, and neither axis is alone.
    EXPECT_EQ(ErrorOf(sweep("fabric.BatchSize.PreferredMaxBytes: [1MB, 8MB], "
                            "fabric.BatchSize.AbsoluteMaxBytes: [4MB, 8MB]")),
              "f.yaml:3: fabric.BatchSize.PreferredMaxBytes: expected at most AbsoluteMaxBytes, "
              "4MB, got '8MB'");
    EXPECT_EQ(
        ErrorOf(sweep("workload.clients: [4, 1]")),
        "f.yaml:3: workload.clients: expected at least as many clients as workers, 2, got '1'");
    EXPECT_EQ(ErrorOf(sweep("fabric.policy: [ANY, OR('Org3MSP.peer')]")),
              "f.yaml:3: fabric.policy: expected principals of OrdererMSP, Org1MSP, Org2MSP, got "
              "'Org3MSP'");
    EXPECT_EQ(ErrorOf(sweep("fabric.chaincode: [asset-transfer-basic, iot-service-platform]"))
                  .substr(0, 54),
              "f.yaml:2: workload.rounds[].operation: expected one of"); // it has no CreateAsset
}

TEST(ScenarioLedger, NodesAreAtSitesAndOnHostsByTheirNames)
{
    const std::string sites = MINIMAL_LEDGER +
                              "network:\n  topology:\n    type: sites\n"
                              "    delays: [[0ms, 15ms], [15ms, 0ms]]\n    sites:\n"
                              "      - { name: a, nodes: orderer* }\n"
                              "      - { name: b, nodes: ";
    EXPECT_EQ(ErrorOf(sites + "[peer*, client*] }\n"), "");
    EXPECT_EQ(ErrorOf(sites + "[peer*] }\n"),
              "f.yaml:8: network.topology.sites: expected a site for every node, got 'no site for "
              "client1' (client1 is a client that submits the transactions of workload; add it to "
              "the nodes of a site)");
    const auto hosts =
        Parse(MINIMAL_LEDGER +
              "hosts:\n  peer: { cores: 48 }\n  big: { nodes: [orderer1], cores: 24 }\n")
            .GetPoint().Get<NetworkSettings>().hosts;
    EXPECT_EQ(FindHost(hosts, "peer2.org1").cores, 48U);
    EXPECT_EQ(FindHost(hosts, "orderer1").cores, 24U);
    EXPECT_EQ(FindHost(hosts, "orderer2").cores, 1U);
}

TEST(ScenarioLedger, ThereIsEveryChaincodeThatAScenarioCanName)
{
    for (const auto& name : ScenarioSchema::Get("fabric.chaincode").GetChoices())
    {
        EXPECT_TRUE(MakeChaincode(name)) << name;
    }
}
