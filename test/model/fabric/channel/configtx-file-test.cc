/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/configtx-file.h"
#include "ns3/scenario-error.h"

#include <cctype>
#include <gtest/gtest.h>

namespace ns3
{
namespace iotledger
{
namespace
{

/// In the form of the file of fabric-samples' test network, with two profiles.
const std::string FILE_TEXT = R"yaml(---
Organizations:
  - &OrdererOrg
    Name: OrdererOrg
    ID: OrdererMSP
    MSPDir: ../organizations/ordererOrganizations/example.com/msp
    Policies:
      Readers: { Type: Signature, Rule: "OR('OrdererMSP.member')" }
      Writers: { Type: Signature, Rule: "OR('OrdererMSP.member')" }
      Admins: { Type: Signature, Rule: "OR('OrdererMSP.admin')" }
    OrdererEndpoints:
      - orderer.example.com:7050
  - &Org1
    Name: Org1MSP
    ID: Org1MSP
    MSPDir: ../organizations/peerOrganizations/org1.example.com/msp
    Policies: &Org1Policies
      Readers: { Type: Signature, Rule: "OR('Org1MSP.admin', 'Org1MSP.peer', 'Org1MSP.client')" }
      Writers: { Type: Signature, Rule: "OR('Org1MSP.admin', 'Org1MSP.client')" }
      Admins: { Type: Signature, Rule: "OR('Org1MSP.admin')" }
      Endorsement: { Type: Signature, Rule: "OR('Org1MSP.peer')" }
    AnchorPeers:
      - Host: peer0.org1.example.com
        Port: 7051

Capabilities:
  Channel: &ChannelCapabilities
    V2_0: true
  Orderer: &OrdererCapabilities
    V2_0: true
    V1_1: false
  Application: &ApplicationCapabilities
    V2_0: true

Application: &ApplicationDefaults
  Organizations:
  ACLs:
    event/Block: /Channel/Application/Writers
  Policies:
    Readers: { Type: ImplicitMeta, Rule: ANY Readers }
    Writers: { Type: ImplicitMeta, Rule: ANY Writers }
    Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
    Endorsement: { Type: ImplicitMeta, Rule: MAJORITY Endorsement }
  Capabilities:
    <<: *ApplicationCapabilities

Orderer: &OrdererDefaults
  OrdererType: etcdraft
  EtcdRaft:
    Consenters:
      - Host: orderer.example.com
        Port: 7050
        ClientTLSCert: tls/server.crt
        ServerTLSCert: tls/server.crt
    Options:
      TickInterval: 250ms
      SnapshotIntervalSize: 20 MB
  BatchTimeout: 1500ms
  BatchSize:
    MaxMessageCount: 10
    AbsoluteMaxBytes: 99 MB
    PreferredMaxBytes: 512 KB
  Organizations:
  Policies:
    Readers: { Type: ImplicitMeta, Rule: ANY Readers }
    Writers: { Type: ImplicitMeta, Rule: ANY Writers }
    Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
    BlockValidation: { Type: ImplicitMeta, Rule: ANY Writers }

Channel: &ChannelDefaults
  Policies:
    Readers: { Type: ImplicitMeta, Rule: ANY Readers }
    Writers: { Type: ImplicitMeta, Rule: ANY Writers }
    Admins: { Type: ImplicitMeta, Rule: MAJORITY Admins }
  Capabilities:
    <<: *ChannelCapabilities

Profiles:
  OneOrgChannel:
    <<: *ChannelDefaults
    Orderer:
      <<: *OrdererDefaults
      Organizations:
        - *OrdererOrg
      Capabilities: *OrdererCapabilities
    Application:
      <<: *ApplicationDefaults
      Organizations:
        - *Org1
      Capabilities: *ApplicationCapabilities
  QuickChannel:
    <<: *ChannelDefaults
    Orderer:
      <<: *OrdererDefaults
      BatchTimeout: 100ms
      Organizations:
        - *OrdererOrg
    Application:
      <<: *ApplicationDefaults
      Organizations:
        - <<: *Org1
          Policies:
            <<: *Org1Policies
            Endorsement: { Type: Signature, Rule: "OutOf(2, 'Org1MSP.peer', 'Org1MSP.peer')" }
)yaml";

TEST(ConfigtxFile, ReadsAProfile)
{
    const auto config = ParseConfigtx(FILE_TEXT, "configtx.yaml", "OneOrgChannel");

    EXPECT_EQ(config.batchTimeout, MilliSeconds(1500));
    EXPECT_EQ(config.batchSize.maxMessageCount, 10);
    EXPECT_EQ(config.batchSize.absoluteMaxBytes, 99 * 1024 * 1024);
    EXPECT_EQ(config.batchSize.preferredMaxBytes, 512 * 1024);
    EXPECT_EQ(config.raft.tickInterval, MilliSeconds(250));
    EXPECT_EQ(config.raft.electionTick, 10); // the default
    EXPECT_EQ(config.raft.snapshotIntervalSize, 20 * 1024 * 1024);
    ASSERT_EQ(config.raft.consenters.size(), 1);
    EXPECT_EQ(config.raft.consenters[0].address.host, "orderer.example.com");
    EXPECT_EQ(config.raft.consenters[0].address.port, 7050);
    EXPECT_EQ(config.ordererCapabilities, (std::set<std::string>{"V2_0"}));
    EXPECT_EQ(config.acls.at("event/Block"), "/Channel/Application/Writers");
    EXPECT_EQ(config.applicationPolicies.at("Endorsement").ToString(), "MAJORITY Endorsement");
    EXPECT_EQ(config.applicationPolicies.count("LifecycleEndorsement"), 0);
    ASSERT_EQ(config.organizations.size(), 1);
    EXPECT_EQ(config.organizations[0].name, "Org1MSP");
    EXPECT_EQ(config.organizations[0].msp.id, "Org1MSP");
    EXPECT_EQ(config.organizations[0].anchorPeers[0].port, 7051);
    EXPECT_EQ(config.organizations[0].policies.at("Endorsement").ToString(), "OR('Org1MSP.peer')");
    EXPECT_EQ(config.ordererOrganizations[0].ordererEndpoints[0], "orderer.example.com:7050");
}

TEST(ConfigtxFile, AProfilesOwnKeysChangeMergedOnes)
{
    const auto config = ParseConfigtx(FILE_TEXT, "configtx.yaml", "QuickChannel");

    EXPECT_EQ(config.batchTimeout, MilliSeconds(100));
    EXPECT_EQ(config.batchSize.maxMessageCount, 10);
    EXPECT_EQ(config.organizations[0].policies.at("Endorsement").ToString(),
              "AND('Org1MSP.peer', 'Org1MSP.peer')");
    EXPECT_EQ(config.organizations[0].policies.at("Writers").ToString(),
              "OR('Org1MSP.admin', 'Org1MSP.client')");
}

/// @return the file with @p from replaced by @p to.
std::string
Change(const std::string& from, const std::string& to)
{
    auto text = FILE_TEXT;
    const auto place = text.find(from);
    EXPECT_NE(place, std::string::npos) << from;
    return text.replace(place, from.size(), to);
}

// hyperledger/fabric pull request 1337: in files read by Fabric 2, what comes later holds.
TEST(ConfigtxFile, AMergeKeyOverwritesWhatStandsBeforeIt)
{
    const auto text = Change("      <<: *OrdererDefaults\n      BatchTimeout: 100ms\n",
                             "      BatchTimeout: 100ms\n      <<: *OrdererDefaults\n");

    const auto config = ParseConfigtx(text, "configtx.yaml", "QuickChannel");

    EXPECT_EQ(config.batchTimeout, MilliSeconds(1500));
    EXPECT_EQ(config.ordererOrganizations.size(), 1U); // said after the merge key
}

// Fabric v2.4.3, internal/configtxgen/genesisconfig/config.go, completeInitialization.
TEST(ConfigtxFile, ZeroMeansTheDefault)
{
    const auto read = [](const std::string& from, const std::string& to) {
        return ParseConfigtx(Change(from, to), "configtx.yaml", "OneOrgChannel");
    };

    EXPECT_EQ(read("1500ms", "0s").batchTimeout, Seconds(2));
    EXPECT_EQ(read("MaxMessageCount: 10", "MaxMessageCount: 0").batchSize.maxMessageCount, 500U);
    EXPECT_EQ(read("99 MB", "0").batchSize.absoluteMaxBytes, 10U << 20);
    EXPECT_EQ(read("512 KB", "0").batchSize.preferredMaxBytes, 2U << 20);
}

// sampleconfig/configtx.yaml of Fabric 3 has the keys of BFT in the defaults of all profiles.
TEST(ConfigtxFile, KeysOfBftHaveNoEffectOnRaft)
{
    const auto text = Change("  OrdererType: etcdraft\n",
                             "  OrdererType: etcdraft\n  SmartBFT: { RequestBatchMaxCount: 100 }\n"
                             "  ConsenterMapping: [{ ID: 1, Host: o1, Port: 7050 }]\n");

    EXPECT_EQ(ParseConfigtx(text, "configtx.yaml", "OneOrgChannel").raft.consenters.size(), 1U);
}

/// @return what is said of the text.
std::string
Complain(const std::string& text,
         const std::string& profile,
         const std::string& ordererProfile = "")
{
    try
    {
        ParseConfigtx(text, "configtx.yaml", profile, ordererProfile);
    }
    catch (const ScenarioError& error)
    {
        return error.what();
    }
    return "no complaint";
}

TEST(ConfigtxFile, RefusalsNameFileLineKeyAndWhatWasExpected)
{
    struct Row
    {
        const char* from;
        const char* to;
        const char* message;
    };

    const std::vector<Row> rows{
        {"BatchTimeout: 1500ms",
         "BatchTimeout: 1500",
         ":58: Profiles.OneOrgChannel.Orderer.BatchTimeout: expected a time such as 2s or 500ms"},
        {"99 MB",
         "99 TB",
         ":61: Profiles.OneOrgChannel.Orderer.BatchSize.AbsoluteMaxBytes: expected a size"},
        {"99 MB",
         "4096 MB",
         ":61: Profiles.OneOrgChannel.Orderer.BatchSize.AbsoluteMaxBytes: expected a size"},
        {"512 KB",
         "100 MB",
         ":62: Profiles.OneOrgChannel.Orderer.BatchSize.PreferredMaxBytes: expected at most "
         "AbsoluteMaxBytes"},
        {"MaxMessageCount: 10",
         "MaxMessageCount: -1",
         ":60: Profiles.OneOrgChannel.Orderer.BatchSize.MaxMessageCount: expected a whole number, "
         "got '-1'"},
        {"MaxMessageCount: 10",
         "MaxMesageCount: 10",
         ":60: Profiles.OneOrgChannel.Orderer.BatchSize.MaxMesageCount: expected a key"},
        {"OrdererType: etcdraft",
         "OrdererType: kafka",
         ": Profiles.OneOrgChannel.Orderer.OrdererType: expected etcdraft, which replaces kafka "
         "from Fabric 2 on, got 'kafka'"},
        {"OrdererType: etcdraft",
         "OrdererType: BFT",
         ".Capabilities: expected V3_0: true, which OrdererType BFT needs"},
        {"Port: 7050", "Port: 70500", ".EtcdRaft.Consenters.Port: expected a port from 1 to 65535"},
        {"OR('OrdererMSP.admin')",
         "OR('OrdererMSP.boss')",
         ".Organizations.Policies.Admins.Rule: expected a signature policy, got"},
        {"Rule: MAJORITY Endorsement",
         "Rule: MOST Endorsement",
         ".Application.Policies.Endorsement.Rule: expected an implicit meta policy, got"},
        {"Type: ImplicitMeta, Rule: MAJORITY Endorsement",
         "Type: Meta, Rule: MAJORITY Endorsement",
         ".Application.Policies.Endorsement.Type: expected Signature or ImplicitMeta, got 'Meta'"},
        {"    BlockValidation: { Type: ImplicitMeta, Rule: ANY Writers }\n",
         "",
         ".Orderer.Policies.BlockValidation: expected a policy, got 'nothing'"},
        {"V1_1: false", "V1_1: maybe", ".Capabilities.V1_1: expected true or false, got 'maybe'"},
    };
    for (const auto& [from, to, message] : rows)
    {
        const auto complaint = Complain(Change(from, to), "OneOrgChannel");
        EXPECT_NE(complaint.find(message), std::string::npos) << complaint;
        EXPECT_EQ(complaint.find("configtx.yaml:"), 0) << complaint;
        EXPECT_EQ(complaint.find('\n'), std::string::npos);
    }
}

/// In the form of files for Fabric before 2.3, where TwoOrgsChannel has no Orderer and
/// TwoOrgsOrdererGenesis has (hyperledger/fabric-samples).
std::string
MakeOldFile()
{
    return FILE_TEXT + R"yaml(
  Solo:
    <<: *ChannelDefaults
    Orderer: { <<: *OrdererDefaults, OrdererType: solo, Organizations: [*OrdererOrg] }
    Consortiums: { Traders: { Organizations: [*Org1] } }
  Genesis:
    <<: *ChannelDefaults
    Orderer: { <<: *OrdererDefaults, BatchTimeout: 700ms, Organizations: [*OrdererOrg] }
    Consortiums: { Traders: { Organizations: [*Org1] } }
  Trade:
    Consortium: Traders
    Application: { <<: *ApplicationDefaults, Organizations: [*Org1] }
)yaml";
}

TEST(ConfigtxFile, OrdererAndPoliciesOfAnOldProfileAreThoseOfTheSystemChannel)
{
    const auto config = ParseConfigtx(MakeOldFile(), "configtx.yaml", "Trade");

    EXPECT_EQ(config.batchTimeout, MilliSeconds(700));
    EXPECT_EQ(config.policies.at("Admins").ToString(), "MAJORITY Admins");
    EXPECT_EQ(config.organizations.size(), 1U);
    EXPECT_EQ(ParseConfigtx(MakeOldFile(), "configtx.yaml", "Trade", "QuickChannel").batchTimeout,
              MilliSeconds(100));
}

// common/viperutil/config_util.go and mapstructure.go, decodeStructFromMap: strings.EqualFold.
TEST(ConfigtxFile, LetterCaseOfKeysDoesNotMatterButThatOfNamesDoes)
{
    std::string text = MakeOldFile();
    for (const auto* key :
         {"Profiles",    "Organizations", "Name",        "ID",           "Policies",
          "Type",        "Rule",          "Orderer",     "OrdererType",  "EtcdRaft",
          "Consenters",  "Host",          "Port",        "Options",      "BatchSize",
          "Consortiums", "Consortium",    "Application", "BatchTimeout", "MaxMessageCount",
          "Capabilities"})
    {
        const std::string from = std::string(key) + ":";
        for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + 1))
        {
            text[at] = static_cast<char>(std::tolower(text[at]));
        }
    }
    for (const auto* profile : {"OneOrgChannel", "Trade"})
    {
        const auto config = ParseConfigtx(text, "configtx.yaml", profile);
        const auto wanted = ParseConfigtx(MakeOldFile(), "configtx.yaml", profile);

        EXPECT_EQ(config.batchTimeout, wanted.batchTimeout);
        EXPECT_EQ(config.batchSize.maxMessageCount, wanted.batchSize.maxMessageCount);
        EXPECT_EQ(config.raft.consenters, wanted.raft.consenters);
        EXPECT_EQ(config.organizations.at(0).name, wanted.organizations.at(0).name);
        EXPECT_EQ(config.applicationPolicies.size(), wanted.applicationPolicies.size());
    }
    text.replace(text.find("Readers:"), 8, "readers:");
    EXPECT_NE(Complain(text, "OneOrgChannel").find("Policies.Readers: expected a policy"),
              std::string::npos);
}

// An update adds a consortium to orderers that run already; no profile has it then.
TEST(ConfigtxFile, AProfileOfAConsortiumThatNoProfileHasIsToldWhoMayOrder)
{
    const auto later = MakeOldFile() + "  Later:\n    Consortium: Newcomers\n"
                                       "    Application: { <<: *ApplicationDefaults, "
                                       "Organizations: [*Org1] }\n";
    EXPECT_NE(Complain(later, "Later")
                  .find("Later.Orderer: expected this section, or fabric.ordererProfile as one of "
                        "OneOrgChannel, QuickChannel, Genesis, got 'nothing'"),
              std::string::npos)
        << Complain(later, "Later");
    EXPECT_EQ(ParseConfigtx(later, "configtx.yaml", "Later", "Genesis").batchTimeout,
              MilliSeconds(700));
}

TEST(ConfigtxFile, WhoOrdersMustBeClear)
{
    EXPECT_EQ(ParseConfigtx(MakeOldFile(), "configtx.yaml", "Genesis").organizations.size(), 1U);
    EXPECT_EQ(Complain(MakeOldFile() + "  Barter:\n    Consortium: Traders\n"
                                       "    Application: *ApplicationDefaults\n",
                       "Genesis"),
              "configtx.yaml:111: Profiles.Genesis.Application: expected a profile with this "
              "section: OneOrgChannel, QuickChannel, Trade, Barter, got 'nothing'");
    EXPECT_EQ(Complain(MakeOldFile() + "  Other:\n    <<: *ChannelDefaults\n"
                                       "    Orderer: *OrdererDefaults\n"
                                       "    Consortiums: { Traders: {} }\n",
                       "Trade"),
              "configtx.yaml:115: Profiles.Trade.Orderer: expected this section, or "
              "fabric.ordererProfile as one of Genesis, Other, got 'nothing'");
    EXPECT_EQ(ParseConfigtx(MakeOldFile(), "configtx.yaml", "Trade", "Solo").ordererType, "solo");
}

// The programs of Fabric 2 read YAML by go-yaml 2, where a repeated key overwrites, and put a
// single value where they want a list (mapstructure, WeaklyTypedInput).
TEST(ConfigtxFile, RepeatedKeysAndSingleValuesAreAsForGo)
{
    std::string text = FILE_TEXT;
    text += "  OneOrgChannel:\n"
            "    <<: *ChannelDefaults\n"
            "    Orderer: { <<: *OrdererDefaults, BatchTimeout: 9s, Addresses: [ ], "
            "Organizations: *OrdererOrg }\n"
            "    Application: { <<: *ApplicationDefaults, Organizations: [*Org1] }\n";
    const auto config = ParseConfigtx(text, "configtx.yaml", "OneOrgChannel");

    EXPECT_EQ(config.batchTimeout, Seconds(9));
    EXPECT_EQ(config.ordererOrganizations.size(), 1U);
}

TEST(ConfigtxFile, AnUnknownProfileIsAnsweredWithTheKnownOnes)
{
    EXPECT_NE(
        Complain(FILE_TEXT, "OneOrg")
            .find("Profiles: expected a profile of OneOrgChannel, QuickChannel, got 'OneOrg'"),
        std::string::npos);
    EXPECT_THROW(ParseConfigtx("", "configtx.yaml", "OneOrgChannel"), ScenarioError);
    EXPECT_THROW(ParseConfigtx("- a list", "configtx.yaml", "OneOrgChannel"), ScenarioError);
}

} // namespace
} // namespace iotledger
} // namespace ns3
