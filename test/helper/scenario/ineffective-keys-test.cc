/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-ledger-support.h"

#include "ns3/diagnostic-code.h"
#include "ns3/ineffective-keys.h"

#include <gtest/gtest.h>
#include <string>
#include <utility>
#include <vector>

using namespace ns3::iotledger;

namespace
{

using Lines = std::vector<std::string>;

const std::string DEVICES = "keyVerification: { devices: 3 }\n";

/// @return what a scenario that is taken is warned of.
Lines
WarningsOf(const std::string& yaml)
{
    return Parse(yaml).GetWarnings();
}

} // namespace

TEST(IneffectiveKeys, AreWarnedOfWhereTheyStand)
{
    const std::string sscp = " no effect without keyVerification.protocol: sscp";
    const std::string mtp = " no effect without keyVerification.protocol: mtp";
    const std::vector<std::pair<std::string, std::string>> cases{
        {DEVICES + "network: { tls: { version: 1.2 } }\n",
         "f.yaml:2: network.tls.version: no effect without network.transport: tls"},
        {DEVICES + "network: { topology: { type: star, fanOut: 9 } }\n",
         "f.yaml:2: network.topology.fanOut: no effect without network.topology.type: tree"},
        {DEVICES + "network: { topology: { delays: [[0ms]] } }\n",
         "f.yaml:2: network.topology.delays: no effect without network.topology.type: sites"},
        {DEVICES + "mqtt: { maxQueuedBytes: 5KB }\n",
         "f.yaml:2: mqtt.maxQueuedBytes: no effect with mqtt.qos: 0"},
        {DEVICES +
             "network: { fidelity: message,\n links: [{ nodes: device1, fidelity: packet }] }\n",
         "f.yaml:3: network.links[].fidelity: no effect, because a connection is at packet level "
         "only if both its ends are; add the other end, such as the broker, to an entry with "
         "fidelity: packet"},
        {"keyVerification: { topics: [{ name: A, subscribers: [1] }] }\n",
         "f.yaml:1: keyVerification.topics:" + sscp},
        {"keyVerification: { protectTopicKey: true }\n",
         "f.yaml:1: keyVerification.protectTopicKey:" + sscp},
        {"keyVerification: { verification: { witnesses: 3 } }\n",
         "f.yaml:1: keyVerification.verification.witnesses: no effect without "
         "keyVerification.verification.type: quorum or keyVerification.verification.type: cached"},
        {"keyVerification: { verification: { type: cached, witnesses: 3 } }\n",
         "f.yaml:1: keyVerification.verification.witnesses: no effect without "
         "keyVerification.verification.type: quorum or keyVerification.verification.underlying: "
         "quorum"},
        {"keyVerification: { protocol: sscp, topics: { count: 1, subscribersPerTopic: 1 },\n"
         "  dataSendEnds: everyone }\n",
         "f.yaml:2: keyVerification.dataSendEnds:" + mtp},
        {"keyVerification: { scheduling: { answerDelay: 3ms } }\n",
         "f.yaml:1: keyVerification.scheduling.answerDelay: no effect with "
         "keyVerification.scheduling.delayProbability: 0"},
        {"keyVerification: { verification: { type: none }, verificationTimeout: 3s }\n",
         "f.yaml:1: keyVerification.verificationTimeout: no effect with "
         "keyVerification.verification.type: none"},
        {MakeLedger("gossip: { enabled: false, aliveTimeInterval: 3s }", ""),
         "f.yaml:1: fabric.gossip.aliveTimeInterval: no effect without fabric.gossip.enabled: "
         "true"}};
    for (const auto& [yaml, line] : cases)
    {
        EXPECT_EQ(WarningsOf(yaml), Lines{line}) << yaml;
    }
}

TEST(IneffectiveKeys, AreNoneThatHaveAnEffectOrAreResolved)
{
    for (const auto* yaml :
         {"keyVerification: { verification: { type: cached, underlying: quorum, witnesses: 3 } }",
          "keyVerification: { verification: { type: quorum, witnesses: 3 } }",
          "keyVerification: {}\nnetwork: { transport: tls, tls: { version: 1.2 } }",
          "keyVerification: { topics: [] }\nmqtt: { qos: 0 }"})
    {
        EXPECT_EQ(WarningsOf(yaml), Lines{}) << yaml;
        EXPECT_EQ(WarningsOf(Parse(yaml).ToYaml()), Lines{}) << "with all defaults written";
    }
}

TEST(IneffectiveKeys, IncludeThoseWrittenAtTheirDefaults)
{
    const std::string noTls = ": no effect without network.transport: tls";
    EXPECT_EQ(WarningsOf(DEVICES + "network: { transport: tcp, tls: { version: 1.3 } }\n"),
              Lines{"f.yaml:2: network.tls.version" + noTls});
    EXPECT_EQ(WarningsOf(DEVICES + "network: { tls: {} }\n"),
              Lines{"f.yaml:2: network.tls" + noTls});
    auto resolved = Parse(Parse(DEVICES).ToYaml());
    resolved.Set("network.tls.mutual", "false");
    EXPECT_EQ(resolved.GetWarnings(), Lines{"--set: network.tls.mutual" + noTls});
}

TEST(IneffectiveKeys, KeepTheirFieldsAndCountFurtherPlaces)
{
    const auto scenario = Parse("traffic:\n  publishers:\n    - { batch: 4 }\n    - { batch: 5 }\n");

    ASSERT_EQ(scenario.GetDiagnostics().size(), 1U);
    const auto& warning = scenario.GetDiagnostics().front();
    EXPECT_EQ(warning.code, DiagnosticCode::NO_EFFECT);
    EXPECT_EQ(warning.location.line, 3);
    EXPECT_EQ(warning.key, "traffic.publishers[].batch");
    EXPECT_EQ(warning.value, "4");
    EXPECT_EQ(warning.more, 1U);
    EXPECT_EQ(scenario.GetWarnings(),
              Lines{"f.yaml:3: traffic.publishers[].batch: no effect with sleep: false (and 1 more)"});
}

// The broker drops a QoS 0 message if the client has that many unsent packets.
TEST(IneffectiveKeys, DoNotIncludeMaxQueuedMessagesWithQos0)
{
    EXPECT_EQ(WarningsOf(DEVICES + "mqtt: { qos: 0, maxQueuedMessages: 5 }\n"), Lines{});
}

TEST(IneffectiveKeys, AreNodesThatAreNotThere)
{
    EXPECT_EQ(WarningsOf(DEVICES + "network:\n  links: [{ nodes: [device1, device7], loss: 1 }]\n"),
              Lines{"f.yaml:3: network.links[].nodes: there is no device7, no effect"});
    EXPECT_EQ(WarningsOf(DEVICES + "hosts: { old: { nodes: \"device[5-9]\", speed: 0.5 } }\n"),
              Lines{"f.yaml:2: hosts.old.nodes: there is no device[5-9], no effect"});
    EXPECT_EQ(WarningsOf(DEVICES + "network: { topology: { type: sites, delays: [[0ms]],\n"
                                   "  sites: [{ name: A, nodes: [\"*\", peer1.org1] }] } }\n"),
              Lines{"f.yaml:3: network.topology.sites[].nodes: there is no peer1.org1, no effect"});
    EXPECT_EQ(WarningsOf(MINIMAL_LEDGER + "network: { links: [{ nodes: orderer4, loss: 1 }] }\n"),
              Lines{"f.yaml:3: network.links[].nodes: there is no orderer4, no effect"});
}

TEST(IneffectiveKeys, AreThoseWithoutAnEffectAtAnyPointAndSweptOnesWithoutAtSome)
{
    const std::string sweep = DEVICES + "hosts: { old: { nodes: device9 } }\nsweep:\n  ";
    EXPECT_EQ(WarningsOf(sweep + "keyVerification.devices: [3, 10]\n"), Lines{});
    EXPECT_EQ(WarningsOf(sweep + "keyVerification.devices: [3, 4]\n"),
              Lines{"f.yaml:2: hosts.old.nodes: there is no device9, no effect"});
    EXPECT_EQ(WarningsOf(DEVICES + "sweep:\n  network.tls.mutual: [false, true]\n"),
              Lines{"f.yaml:3: sweep.network.tls.mutual: no effect without network.transport: "
                    "tls"});
    EXPECT_EQ(WarningsOf(DEVICES + "sweep:\n  network.tls.mutual: [false, true]\n"
                                   "  network.transport: [tcp, tls]\n"),
              Lines{"f.yaml:3: sweep.network.tls.mutual: at some points, no effect without "
                    "network.transport: tls"});
    EXPECT_EQ(WarningsOf("keyVerification: { verification: { witnesses: 3 } }\nsweep:\n"
                         "  keyVerification.verification.type: [broadcast, cached]\n"
                         "  keyVerification.verification.underlying: [broadcast, quorum]\n"),
              Lines{"f.yaml:4: sweep.keyVerification.verification.underlying: at some points, no "
                    "effect without keyVerification.verification.type: cached"});
}
