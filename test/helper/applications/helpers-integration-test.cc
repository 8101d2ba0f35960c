/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "own-lan.h"
#include "scenario-run.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/fabric-helper.h"
#include "ns3/fabric-load-client.h"
#include "ns3/host-profile.h"
#include "ns3/indexed-tcp-socket.h"
#include "ns3/iot-ledger-results-helper.h"
#include "ns3/key-device.h"
#include "ns3/key-verification-helper.h"
#include "ns3/ledger-settings.h"
#include "ns3/log.h"
#include "ns3/mqtt-helper.h"
#include "ns3/mqtt-publisher.h"
#include "ns3/names.h"
#include "ns3/node-list.h"
#include "ns3/star-topology.h"
#include "ns3/tcp-transport.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <iostream>
#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the times in a column of some rows.
std::vector<Time>
ReadTimeColumn(const std::vector<ScenarioRunFiles::Row>& rows, const std::string& column)
{
    std::vector<Time> times;
    times.reserve(rows.size());
    for (const auto& row : rows)
    {
        times.push_back(NanoSeconds(std::llround(std::stod(row.at(column)) * 1e9)));
    }
    return times;
}

/// Expects the same median, within @p tolerance [s]. CPU times are random, and a scenario draws
/// them from other streams.
void
ExpectSameMedian(std::vector<Time> found, std::vector<Time> expected, double tolerance)
{
    ASSERT_EQ(found.size(), expected.size());
    std::sort(found.begin(), found.end());
    std::sort(expected.begin(), expected.end());
    const auto middle = found.size() / 2;
    EXPECT_NEAR(found.at(middle).GetSeconds(), expected.at(middle).GetSeconds(), tolerance);
}

/// Has a PacedSender that starts at @p start send at @p times.
void
ReplayTimes(Ptr<Application> sender, std::vector<Time> times, Time start)
{
    for (auto& time : times)
    {
        time -= start;
    }
    sender->SetAttribute("Arrivals", StringValue("recorded"));
    sender->SetStartTime(start);
    dynamic_cast<PacedSender&>(*sender).GetSchedule()->SetTimes(times);
}

/// @return a network like that of a scenario with `topology: {type: star}`.
Ptr<NetworkTopology>
BuildStar(const NodeContainer& servers, const NodeContainer& devices)
{
    auto topology = CreateObject<StarTopology>();
    topology->Build(servers, devices);
    return topology;
}

void
RunUntil(Time end)
{
    Simulator::Stop(end);
    Simulator::Run();
}

class HelpersOfMqtt : public testing::TestWithParam<bool>
{
};

TEST_P(HelpersOfMqtt, GiveTheLatenciesOfTheScenario)
{
    const bool usesTls = GetParam();
    const ScenarioRunFiles scenario(std::string("network: {topology: {type: star}, transport: ") +
                                    (usesTls ? "tls" : "tcp") + R"(}
hosts: {publisher: {profile: raspberry-pi-4}}
traffic: {duration: 10s, publishers: {interval: 100ms, qos: 1, payload: 3000B, topic: a/b}, subscribers: {qos: 1}})");
    const auto rows = scenario.GetRows("telemetry.csv");

    const NodeContainer servers(2);
    const NodeContainer sensor(1);
    const auto broker = BuildStar(servers, sensor)->GetAddress(servers.Get(0));
    Config::SetDefault("ns3::iotledger::TransportSecurity::Tls", BooleanValue(usesTls));
    HostProfileHelper("raspberry-pi-4").Install(sensor);
    MqttBrokerHelper().Install(servers.Get(0));
    MqttSubscriberHelper subscriber(broker, "#");
    subscriber.SetAttribute("Qos", UintegerValue(1));
    subscriber.Install(servers.Get(1));
    MqttPublisherHelper publisher(broker, "a/b");
    publisher.SetAttribute("Qos", UintegerValue(1));
    publisher.SetAttribute("PayloadSize", UintegerValue(3000));
    ReplayTimes(publisher.Install(sensor).Get(0), ReadTimeColumn(rows, "sent_s"), Time());
    IotLedgerResultsHelper results;
    results.InstallAll();
    RunUntil(Seconds(20));

    EXPECT_EQ(rows.size(), 100U);
    ExpectSameMedian(results.GetLatencies("telemetry"), ReadTimeColumn(rows, "latency_s"), 3e-6);
    Simulator::Destroy();
    Config::Reset();
}

INSTANTIATE_TEST_SUITE_P(WithAndWithoutTls, HelpersOfMqtt, testing::Bool());

TEST(HostProfileHelper, AnEsp32SendsOneTcpBufferPerRoundTrip)
{
    const NodeContainer servers(2);
    const NodeContainer sensor(1);
    Config::SetDefault("ns3::iotledger::NetworkTopology::LinkDelay", TimeValue(MilliSeconds(70)));
    const auto broker = BuildStar(servers, sensor)->GetAddress(servers.Get(0));
    HostProfileHelper("esp32").Install(sensor);
    MqttBrokerHelper().Install(servers.Get(0));
    MqttSubscriberHelper(broker, "#").Install(servers.Get(1));
    MqttPublisherHelper publisher(broker, "a/b");
    publisher.SetAttribute("PayloadSize", UintegerValue(72'000)); // 13 buffers of 5744 B
    ReplayTimes(publisher.Install(sensor).Get(0), {Seconds(2)}, Time());
    IotLedgerResultsHelper results;
    results.InstallAll();

    RunUntil(Seconds(10));

    ExpectSameMedian(results.GetLatencies("telemetry"), {MilliSeconds(12 * 140 + 70)}, 0.1);
    Simulator::Destroy();
    Config::Reset();
}

TEST(KeyVerificationHelper, GivesTheLatenciesOfTheScenario)
{
    const ScenarioRunFiles scenario(
        "network.topology.type: star\n"
        "keyVerification: {devices: 4, rounds: 100, pairs: [[1, 3]], payload: 100B}");

    const NodeContainer server(1);
    const NodeContainer devices(4);
    KeyVerificationHelper keys(BuildStar(server, devices)->GetAddress(server.Get(0)));
    keys.SetAttribute("Interval", TimeValue(Time()));
    keys.InstallRegistry(MqttBrokerHelper().Install(server));
    const auto first = DynamicCast<KeyDevice>(keys.Install(devices).Get(0));
    for (int round = 0; round < 100; ++round)
    {
        Simulator::Schedule(Seconds(10 + 0.1 * round), [first] {
            first->GetSender()->Send(KeyOwner::Device(3), SharedBytes::Zeros(100));
        });
    }
    IotLedgerResultsHelper results;
    results.InstallAll();
    RunUntil(Seconds(20));

    for (const auto* operation : {"pubcheck", "datasend"})
    {
        SCOPED_TRACE(operation);
        const auto expected = ReadTimeColumn(scenario.GetOperations(operation), "latency_s");
        ExpectSameMedian(results.GetLatencies(operation), expected, 60e-6);
    }
    Simulator::Destroy();
}

class HelpersOfFabric : public testing::TestWithParam<std::string>
{
};

TEST_P(HelpersOfFabric, GiveTheLatenciesOfTheScenario)
{
    const bool isDefault = GetParam().empty();
    const ScenarioRunFiles scenario((isDefault ? "" : "fabric.costs: " + GetParam()) + R"(
network.topology.type: star
fabric: {orderers: 1, organizations: [{name: Org1, peers: 1}, {name: Org2, peers: 1}], BatchSize: {MaxMessageCount: 1}}
workload.clients: 1
workload.rounds: [{label: a, operation: CreateAsset, txNumber: 60, rateControl: {type: fixed-rate, opts: {tps: 1}}}])");
    const auto rows = scenario.GetRows("transactions.csv");

    const NodeContainer nodes(4);
    BuildStar(NodeContainer(), nodes);
    FabricHelper fabric;
    fabric.SetAttribute("MaxMessageCount", UintegerValue(1));
    if (!isDefault)
    {
        fabric.SetAttribute("CostProfile", StringValue(GetParam()));
    }
    fabric.SetOrderers(nodes.Get(0));
    fabric.AddOrganization("Org1", nodes.Get(1));
    fabric.AddOrganization("Org2", nodes.Get(2));
    fabric.Install();
    const auto client = FabricClientHelper(fabric, "Org1", "CreateAsset").Install(nodes.Get(3));
    ReplayTimes(client.Get(0), ReadTimeColumn(rows, "submit_s"), Seconds(8));
    IotLedgerResultsHelper results;
    results.InstallAll();
    RunUntil(Seconds(80));

    ExpectSameMedian(results.GetLatencies("CreateAsset"),
                     ReadTimeColumn(rows, "latency_s"),
                     1.5e-3);
    Simulator::Destroy();
}

INSTANTIATE_TEST_SUITE_P(Costs, HelpersOfFabric, testing::Values("none", ""));

/// All three systems on three nodes, with a load that ends by itself.
ApplicationContainer
InstallAllSystems(const OwnLan& lan)
{
    const auto first = lan.nodes.Get(0);
    ApplicationContainer apps = MqttBrokerHelper().Install(first);
    KeyVerificationHelper keys(lan.addresses[0]);
    keys.SetAttribute("MaxCount", UintegerValue(2));
    apps.Add(keys.InstallRegistry(apps));
    MqttSubscriberHelper subscriber(lan.addresses[0], "t/#");
    MqttPublisherHelper publisher(lan.addresses[0], "t/{node}");
    publisher.SetAttribute("MaxCount", UintegerValue(2));
    FabricHelper fabric;
    fabric.SetOrderers(first);
    fabric.AddOrganization("Org1", first);
    apps.Add(fabric.Install());
    FabricClientHelper load(fabric, "Org1", "CreateAsset");
    load.SetAttribute("MaxCount", UintegerValue(2));
    apps.Add(subscriber.Install(first));
    apps.Start(Seconds(2)); // IPv6 has checked its addresses
    int64_t stream = fabric.AssignStreams(lan.nodes, 0);
    for (auto* helper : std::vector<IotApplicationHelper*>{&keys, &publisher, &load})
    {
        auto clients = helper->Install(lan.nodes);
        clients.Start(Seconds(3));
        apps.Add(clients);
        stream += helper->AssignStreams(lan.nodes, stream);
    }
    stream += subscriber.AssignStreams(lan.nodes, stream);
    MqttBrokerHelper().AssignStreams(lan.nodes, stream);
    return apps;
}

class HelpersOnOwnNodes : public testing::TestWithParam<std::tuple<bool, bool>>
{
};

TEST_P(HelpersOnOwnNodes, DeliverEverythingAndLeaveTheSimulationToTheUser)
{
    const auto [isIpv6, usesTls] = GetParam();
    const OwnLan lan(3, isIpv6);
    Config::SetDefault("ns3::iotledger::TransportSecurity::Tls", BooleanValue(usesTls));
    InstallAllSystems(lan);
    IotLedgerResultsHelper results;
    results.InstallAll();

    RunUntil(Seconds(20));

    EXPECT_EQ(Simulator::Now(), Seconds(20));
    EXPECT_EQ(NodeList::GetNNodes(), 3U);
    EXPECT_EQ(Names::FindName(lan.nodes.Get(0)), "");
    for (const auto* flow : {"telemetry", "datasend", "CreateAsset"})
    {
        EXPECT_EQ(results.GetLatencies(flow).size(), 3U * 2) << flow;
    }
}

INSTANTIATE_TEST_SUITE_P(Ipv6AndTls,
                         HelpersOnOwnNodes,
                         testing::Combine(testing::Bool(), testing::Bool()));

TEST(IotLedgerHelper, PinnedStreamsGiveTheSameTimesTwice)
{
    const auto run = [] {
        const OwnLan lan(3);
        InternetStackHelper().AssignStreams(lan.nodes, 1000);
        std::vector<Time> times;
        const auto apps = InstallAllSystems(lan);
        for (auto app = apps.Begin(); app != apps.End(); ++app)
        {
            (*app)->TraceConnectWithoutContext("Tx", MakeSink<Ptr<const Packet>>([&times](auto) {
                                                   times.push_back(Simulator::Now());
                                               }));
        }
        RunUntil(Seconds(15));
        return times;
    };

    const auto first = run();

    EXPECT_GT(first.size(), 100U);
    EXPECT_EQ(run(), first);
}

TEST(MessageTraces, WhatTheApplicationsWriteIsWhatTheyRead)
{
    const OwnLan lan(3);
    InstallAllSystems(lan);
    std::map<std::string, std::map<std::string, uint64_t>> bytes; // by trace source and class
    for (const std::string source : {"Tx", "Rx"})
    {
        for (const std::string type :
             {"MqttBroker", "MqttClient", "FabricOrderer", "FabricPeer", "FabricClient"})
        {
            const auto count = [sum = &bytes[source][type]](Ptr<const Packet> packet) {
                *sum += packet->GetSize();
            };
            auto path = "/NodeList/*/ApplicationList/*/$ns3::iotledger::" + type;
            Config::ConnectWithoutContext(path.append("/").append(source),
                                          MakeSink<Ptr<const Packet>>(count));
        }
    }

    RunUntil(MilliSeconds(19'777)); // between two messages

    auto& sent = bytes["Tx"];
    auto& read = bytes["Rx"];
    EXPECT_GT(sent["MqttClient"], 1000U);
    EXPECT_EQ(sent["MqttClient"], read["MqttBroker"]);
    EXPECT_EQ(sent["MqttBroker"], read["MqttClient"]);
    EXPECT_GT(sent["FabricClient"], 1000U);
    EXPECT_EQ(sent["FabricClient"] + sent["FabricOrderer"] + sent["FabricPeer"],
              read["FabricClient"] + read["FabricOrderer"] + read["FabricPeer"]);
}

TEST(ClassLog, EachApplicationHasAComponentAndItsOwnOrItsClientsTraces)
{
    const std::set<std::string> withoutConnections{"KeyRegistry",
                                                   "ServiceApplication",
                                                   "ServiceProvider"};
    const std::string prefix = "ns3::iotledger::";
    uint32_t applications = 0;
    for (uint16_t number = 0; number < TypeId::GetRegisteredN(); ++number)
    {
        const TypeId type = TypeId::GetRegistered(number);
        if (type.GetName().rfind(prefix, 0) == 0 && type.IsChildOf(Application::GetTypeId()))
        {
            const auto name = type.GetName().substr(prefix.size());
            ++applications;
            EXPECT_EQ(LogComponent::GetComponentList()->count(name), 1U) << name;
            const bool hasTraces =
                type.LookupTraceSourceByName("Tx") && type.LookupTraceSourceByName("Rx");
            EXPECT_EQ(hasTraces, withoutConnections.count(name) == 0) << name;
        }
    }
    EXPECT_GE(applications, 24U);
}

TEST(ClassLog, InfoTellsTheStory)
{
    std::ostringstream story;
    auto* const terminal = std::clog.rdbuf(story.rdbuf());
    const auto components = {"MqttBroker", "MqttPublisher", "FabricOrderer", "FabricPeer"};
    for (const auto* component : components)
    {
        LogComponentEnable(component, LOG_INFO);
    }
    {
        const OwnLan lan(3);
        InstallAllSystems(lan);
        RunUntil(Seconds(15));
    }
    for (const auto* component : components)
    {
        LogComponentDisable(component, LOG_INFO);
    }
    std::clog.rdbuf(terminal);

    for (const auto* step : {"publisher1 connected",
                             "publisher1 published 100 B to t/publisher1",
                             "orderer1 was elected leader",
                             "orderer1 cut block 2",
                             "peer1.org1 committed block 2"})
    {
        EXPECT_NE(story.str().find(step), std::string::npos) << step;
    }
}

TEST(TcpTransport, TheUsersDefaultOfASocketWins)
{
    const auto findLargestPacket = [](bool setsDefault) {
        const OwnLan lan(2);
        if (setsDefault)
        {
            Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(536)); // ns-3's own
        }
        MqttBrokerHelper().Install(lan.nodes.Get(0));
        MqttPublisherHelper publisher(lan.addresses[0], "t");
        publisher.SetAttribute("PayloadSize", UintegerValue(10'000));
        publisher.Install(lan.nodes.Get(1));
        uint32_t largest = 0;
        const auto measure = [&largest](Ptr<const Packet> packet, auto, auto) {
            largest = std::max(largest, packet->GetSize());
        };
        Config::ConnectWithoutContext("/NodeList/1/$ns3::Ipv4L3Protocol/Tx",
                                      MakeSink<Ptr<const Packet>, Ptr<Ipv4>, uint32_t>(measure));
        RunUntil(Seconds(2));
        return largest;
    };

    EXPECT_EQ(findLargestPacket(true), 536U + 20 + 32); // with the headers of IP and TCP
    EXPECT_EQ(findLargestPacket(false), 1500U);
}

TEST(FabricClient, CancelsWhatItIsGivenAfterItsStop)
{
    const OwnLan lan(2);
    FabricHelper fabric;
    fabric.SetOrderers(lan.nodes.Get(0));
    fabric.AddOrganization("Org1", lan.nodes.Get(0));
    fabric.Install();
    FabricClientHelper load(fabric, "Org1", "CreateAsset");
    load.SetAttribute("Interval", TimeValue(Time()));
    const auto client = DynamicCast<FabricClient>(load.Install(lan.nodes.Get(1)).Get(0));
    client->SetStopTime(Seconds(20));
    std::vector<std::string> codes;
    for (const int second : {10, 25})
    {
        Simulator::Schedule(Seconds(second), [client, &codes] {
            client->Restart();
            client->Invoke(
                {"mychannel", "asset-transfer-basic", {SharedBytes("InitLedger")}},
                [&codes](const TransactionResult& result) { codes.push_back(result.code); });
        });
    }

    RunUntil(Seconds(30));

    EXPECT_EQ(codes, (std::vector<std::string>{"VALID", "CANCELLED"}));
}

TEST(FabricClient, LeavesASharedConnectionToTheOthersWhenItStops)
{
    FabricNetwork network;
    FabricNetwork::Settings settings;
    settings.organizations = {{"Org1", 1}};
    settings.channels = {"mychannel"};
    settings.chaincode = "key-value";
    settings.makeChaincode = [] { return MakeChaincode("key-value"); };
    HostPlacement everywhere;
    everywhere.nodes = NodeSelection({"*"});
    everywhere.profile = "x86-server";
    HostHelper hosts({everywhere});
    network.Build(settings, CreateObject<StarTopology>(), CreateObject<TcpTransport>(), hosts, 0);
    network.GetClients().front()->SetStopTime(MilliSeconds(5500));
    std::string code;
    Simulator::Schedule(Seconds(5), [&] { // the administrator has the first client's connection
        network.Define(settings.channels.front(),
                       [&](const TransactionResult& result) { code = result.code; });
    });

    RunUntil(Seconds(20));

    EXPECT_EQ(code, "VALID");
    network.Dispose();
    Simulator::Destroy();
    Names::Clear();
}

TEST(FabricHelper, ChoosesTheDefaultsOfBftAsAScenarioDoes)
{
    const OwnLan lan(4);
    FabricHelper fabric;
    fabric.SetAttribute("OrdererType", StringValue("BFT"));
    fabric.SetOrderers(lan.nodes);
    fabric.AddOrganization("Org1", lan.nodes.Get(0));

    const auto peer = fabric.Install().Get(4);

    StringValue value;
    peer->GetAttribute("Version", value);
    EXPECT_EQ(value.Get(), "3.1");
    peer->GetAttribute("BlockGossip", value);
    EXPECT_EQ(value.Get(), "false");
}

} // namespace

} // namespace iotledger
} // namespace ns3
