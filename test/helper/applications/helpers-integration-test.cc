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
#include "ns3/ipv4-header.h"
#include "ns3/ipv4-list-routing-helper.h"
#include "ns3/ipv4-static-routing-helper.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6-header.h"
#include "ns3/key-device.h"
#include "ns3/key-verification-helper.h"
#include "ns3/ledger-settings.h"
#include "ns3/log.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-helper.h"
#include "ns3/mqtt-publisher.h"
#include "ns3/names.h"
#include "ns3/node-address.h"
#include "ns3/node-list.h"
#include "ns3/star-topology.h"
#include "ns3/tcp-header.h"
#include "ns3/tcp-transport.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

#ifdef IOT_LEDGER_HAS_USER_MODULES // ns-3's modules aodv, olsr and config-store are linked
#include "ns3/aodv-helper.h"
#include "ns3/config-store.h"
#include "ns3/olsr-helper.h"
#endif

#include <algorithm>
#include <cstdio>
#include <fstream>
#include <gtest/gtest.h>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <unistd.h>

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
    MqttBrokerHelper().Install(servers.Get(0));
    MqttSubscriberHelper subscriber(broker, "#");
    subscriber.SetAttribute("Qos", UintegerValue(1));
    subscriber.Install(servers.Get(1));
    // Without a HostProfileHelper, a publisher gets the same board.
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
        "crypto.profile: x86-server\n"
        "keyVerification: {devices: 4, rounds: 100, pairs: [[1, 3]], payload: 100B}");

    const NodeContainer server(1);
    const NodeContainer devices(4);
    HostProfileHelper("x86-server").Install(devices); // a board's draws scatter beyond the bound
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

TEST(KeyVerificationHelper, GivesTheLatenciesOfTheScenarioWithSscp)
{
    const ScenarioRunFiles scenario(
        "network.topology.type: star\n"
        "crypto.profile: x86-server\n"
        "mqtt.noDelay: true\n"
        "keyVerification: {protocol: sscp, devices: 4, rounds: 100, pairs: [[1, B]],\n"
        "                  payload: 100B, topics: [{name: B, subscribers: [3, 4]}]}");

    // With Nagle's algorithm, a round would take longer than the 100 ms until the next.
    Config::SetDefault("ns3::iotledger::MqttBroker::NoDelay", BooleanValue(true));
    Config::SetDefault("ns3::iotledger::MqttClient::NoDelay", BooleanValue(true));
    const NodeContainer server(1);
    const NodeContainer publishers(2);
    const NodeContainer subscribers(2);
    const NodeContainer devices(publishers, subscribers);
    HostProfileHelper("x86-server").Install(devices); // a board's draws scatter beyond the bound
    KeyVerificationHelper keys(BuildStar(server, devices)->GetAddress(server.Get(0)));
    keys.SetAttribute("Protocol", StringValue("sscp"));
    keys.SetAttribute("Topic", StringValue("B"));
    keys.SetAttribute("Interval", TimeValue(Time()));
    keys.InstallRegistry(MqttBrokerHelper().Install(server));
    keys.SetAttribute("Subscribe", BooleanValue(false));
    const auto first = DynamicCast<KeyDevice>(keys.Install(publishers).Get(0));
    keys.SetAttribute("Subscribe", BooleanValue(true));
    keys.Install(subscribers);
    for (int round = 0; round < 100; ++round)
    {
        Simulator::Schedule(Seconds(10 + 0.1 * round),
                            [first] { first->GetSscp()->Send("B", SharedBytes::Zeros(100)); });
    }
    IotLedgerResultsHelper results;
    results.InstallAll();
    RunUntil(Seconds(20));

    EXPECT_EQ(results.GetLatencies("topic-subscribe").size(), 2U);
    for (const auto* operation : {"pubcheck", "topic-send"})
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
workload.rounds: [{label: a, operation: CreateAsset, txNumber: 180, rateControl: {type: fixed-rate, opts: {tps: 3}}}])");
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

/// All three systems on three nodes, with a load that ends by itself. The first node has the
/// servers, and each node has a client of each.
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

#ifdef IOT_LEDGER_HAS_USER_MODULES

/// Runs InstallAllSystems until @p end, and expects that everything succeeds.
/// @return the latencies by flow
std::map<std::string, std::vector<Time>>
RunAllSystems(Time end)
{
    IotLedgerResultsHelper results;
    results.InstallAll();
    RunUntil(end);
    std::map<std::string, std::vector<Time>> latencies;
    for (const auto* flow : {"telemetry", "datasend", "CreateAsset"})
    {
        latencies[flow] = results.GetLatencies(flow);
        EXPECT_EQ(latencies[flow].size(), 3U * 2) << flow;
    }
    return latencies;
}

/// ns-3 has AODV and OLSR for IPv4 only.
class HelpersUnderRouting : public testing::TestWithParam<std::string>
{
  protected:
    static InternetStackHelper MakeStack()
    {
        InternetStackHelper stack;
        if (GetParam() == "aodv")
        {
            stack.SetRoutingHelper(AodvHelper());
        }
        else if (GetParam() == "olsr")
        {
            stack.SetRoutingHelper(OlsrHelper());
        }
        else if (GetParam() == "static")
        {
            stack.SetRoutingHelper(Ipv4StaticRoutingHelper());
        }
        else
        {
            Ipv4ListRoutingHelper list;
            list.Add(Ipv4StaticRoutingHelper(), 0);
            list.Add(AodvHelper(), 100);
            stack.SetRoutingHelper(list);
        }
        return stack;
    }
};

TEST_P(HelpersUnderRouting, DeliverEverythingAlsoOnTheServersNode)
{
    const OwnLan lan(3, false, MakeStack());
    InstallAllSystems(lan);

    RunAllSystems(Seconds(20));
}

TEST_P(HelpersUnderRouting, FabricStartsBeforeTheRoutesAreKnown)
{
    const OwnLan lan(4, false, MakeStack());
    FabricHelper fabric;
    fabric.SetOrderers(lan.nodes.Get(0));
    fabric.AddOrganization("Org1", lan.nodes.Get(1));
    fabric.AddOrganization("Org2", lan.nodes.Get(2));
    fabric.Install();
    FabricClientHelper load(fabric, "Org1", "CreateAsset");
    load.SetAttribute("MaxCount", UintegerValue(10));
    load.Install(lan.nodes.Get(3));
    IotLedgerResultsHelper results;
    results.InstallAll();

    RunUntil(Seconds(30));

    EXPECT_EQ(results.GetLatencies("CreateAsset").size(), 10U);
}

TEST_P(HelpersUnderRouting, AClientMayDialLoopback)
{
    const OwnLan lan(1, false, MakeStack());
    MqttBrokerHelper().Install(lan.nodes);
    MqttSubscriberHelper(Ipv4Address::GetLoopback(), "t").Install(lan.nodes);
    const auto publisher = MqttPublisherHelper(lan.addresses[0], "t").Install(lan.nodes);
    ReplayTimes(publisher.Get(0), {Seconds(1)}, Time());
    IotLedgerResultsHelper results;
    results.InstallAll();

    RunUntil(Seconds(2));

    EXPECT_EQ(results.GetLatencies("telemetry").size(), 1U);
}

INSTANTIATE_TEST_SUITE_P(Protocols,
                         HelpersUnderRouting,
                         testing::Values("static", "aodv", "olsr", "list"));

class HelpersWithConfigStore : public testing::TestWithParam<std::tuple<bool, bool>>
{
};

TEST_P(HelpersWithConfigStore, LoadingTheSavedDefaultsRepeatsTheRun)
{
    const auto file = testing::TempDir() + "defaults-" + std::to_string(getpid());
    const auto run = [&file](const std::string& mode) {
        Config::SetDefault("ns3::ConfigStore::Filename", StringValue(file));
        Config::SetDefault("ns3::ConfigStore::Mode", StringValue(mode));
        ConfigStore().ConfigureDefaults();
        InternetStackHelper stack; // after loading, ns-3's nodes would share these two variables
        stack.SetIpv4ArpJitter(false);
        stack.SetIpv6NsRsJitter(false);
        const OwnLan lan(3, std::get<0>(GetParam()), stack); // at its end, it resets all defaults
        InternetStackHelper().AssignStreams(lan.nodes, 1000);
        InstallAllSystems(lan);
        return RunAllSystems(Seconds(15));
    };
    Config::SetDefault("ns3::iotledger::TransportSecurity::Tls", BooleanValue(true));
    Config::SetDefault("ns3::iotledger::MqttPublisher::PayloadSize", UintegerValue(10'000));
    if (std::get<1>(GetParam())) // a choice that equals ns-3's own default
    {
        Config::SetDefault("ns3::TcpSocket::SegmentSize", UintegerValue(536));
    }

    const auto saved = run("Save");
    // ns-3.37 cannot load the defaults that it saves of its module uan, which netanim links.
    std::string kept;
    std::ifstream lines(file);
    for (std::string line; std::getline(lines, line);)
    {
        kept += line.starts_with("default ns3::Uan") ? "" : line + "\n";
    }
    std::ofstream(file) << kept;

    EXPECT_EQ(run("Load"), saved);
    std::remove(file.c_str());
}

INSTANTIATE_TEST_SUITE_P(Ipv6AndSegments,
                         HelpersWithConfigStore,
                         testing::Values(std::tuple(false, false), std::tuple(true, true)));

#endif

TEST(IotLedgerHelper, EachApplicationSendsInTheContextOfItsNode)
{
    const OwnLan lan(3);
    const auto apps = InstallAllSystems(lan);
    std::set<std::pair<uint32_t, uint32_t>> contexts; // with the sender's node
    for (auto app = apps.Begin(); app != apps.End(); ++app)
    {
        const auto note = [&contexts, node = (*app)->GetNode()->GetId()](auto /* packet */) {
            contexts.emplace(Simulator::GetContext(), node);
        };
        (*app)->TraceConnectWithoutContext("Tx", MakeSink<Ptr<const Packet>>(note));
    }

    RunUntil(Seconds(15));

    EXPECT_EQ(contexts, (decltype(contexts){{0, 0}, {1, 1}, {2, 2}}));
}

class HelpersWithSocketOptions : public testing::TestWithParam<bool>
{
};

TEST_P(HelpersWithSocketOptions, TosAndLocalAreInEverySegment)
{
    const bool isIpv6 = GetParam();
    const OwnLan lan(2, isIpv6);
    MqttBrokerHelper broker;
    broker.SetAttribute("Tos", UintegerValue(0x28));
    broker.Install(lan.nodes.Get(0));
    MqttPublisherHelper publisher(lan.addresses[0], "t");
    publisher.SetAttribute("Tos", UintegerValue(0xb8));
    publisher.SetAttribute("Local", AddressValue(MakeSocketAddress(lan.addresses[1], 5000)));
    publisher.Install(lan.nodes.Get(1)).Start(Seconds(2));
    std::set<std::pair<int, int>> seen; // source ports and types of service
    const auto note = [&seen](const Packet& segment, uint8_t protocol, int tos) {
        if (TcpHeader tcp; protocol == 6 && segment.PeekHeader(tcp) > 0)
        {
            seen.emplace(tcp.GetSourcePort(), tos);
        }
    };
    Config::ConnectWithoutContext("/NodeList/*/$ns3::Ipv4L3Protocol/LocalDeliver",
                                  MakeSink<const Ipv4Header&, Ptr<const Packet>, uint32_t>(
                                      [&](const auto& ip, auto packet, auto) {
                                          note(*packet, ip.GetProtocol(), ip.GetTos());
                                      }));
    Config::ConnectWithoutContext("/NodeList/*/$ns3::Ipv6L3Protocol/LocalDeliver",
                                  MakeSink<const Ipv6Header&, Ptr<const Packet>, uint32_t>(
                                      [&](const auto& ip, auto packet, auto) {
                                          note(*packet, ip.GetNextHeader(), ip.GetTrafficClass());
                                      }));

    RunUntil(Seconds(5));

    EXPECT_EQ(seen, (decltype(seen){{1883, 0x28}, {5000, 0xb8}}));
}

INSTANTIATE_TEST_SUITE_P(Ipv6, HelpersWithSocketOptions, testing::Bool());

/// A user's subclass of an application, with an attribute of its own.
template <typename Base>
struct LabelledApplication : Base
{
    static TypeId GetTypeId()
    {
        static TypeId tid = TypeId("test::Labelled::" + Base::GetTypeId().GetName())
                                .SetParent(Base::GetTypeId())
                                .template AddConstructor<LabelledApplication>()
                                .AddAttribute("Label",
                                              "Any text.",
                                              StringValue(),
                                              MakeStringAccessor(&LabelledApplication::label),
                                              MakeStringChecker());
        return tid;
    }

    std::string label;
};

TEST(IotLedgerHelper, InstallsASubclassWithItsAttributes)
{
    const OwnLan lan(1);
    const auto label = [](IotLedgerHelper& helper, TypeId type) {
        helper.SetTypeId(type.GetName());
        helper.SetAttribute("Label", StringValue("mine"));
    };
    MqttBrokerHelper broker;
    label(broker, LabelledApplication<MqttBroker>::GetTypeId());
    auto apps = broker.Install(lan.nodes);
    KeyVerificationHelper keys(lan.addresses[0]);
    label(keys, LabelledApplication<KeyDevice>::GetTypeId());
    keys.InstallRegistry(apps);
    apps.Add(keys.Install(lan.nodes));
    MqttPublisherHelper publisher(lan.addresses[0], "t");
    label(publisher, LabelledApplication<MqttPublisher>::GetTypeId());
    apps.Add(publisher.Install(lan.nodes));
    FabricHelper fabric;
    label(fabric, LabelledApplication<FabricPeer>::GetTypeId());
    fabric.SetOrderers(lan.nodes);
    fabric.AddOrganization("Org1", lan.nodes);
    apps.Add(fabric.Install().Get(1));
    FabricClientHelper load(fabric, "Org1", "CreateAsset");
    label(load, LabelledApplication<FabricLoadClient>::GetTypeId());
    apps.Add(load.Install(lan.nodes));

    for (auto app = apps.Begin(); app != apps.End(); ++app)
    {
        StringValue found;
        (*app)->GetAttributeFailSafe("Label", found);
        EXPECT_EQ(found.Get(), "mine") << (*app)->GetInstanceTypeId().GetName();
    }
}

TEST(IotLedgerHelper, SkipsTheNodesOfOtherMpiRanks)
{
    OwnLan lan(3);
    Config::Set("/NodeList/*/SystemId", UintegerValue(1));

    EXPECT_EQ(InstallAllSystems(lan).GetN(), 0U);
    EXPECT_EQ(lan.nodes.Get(0)->GetNApplications(), 0U);
}

/// @return the times between the first four messages of each of two publishers.
std::vector<Time>
MeasurePublishGaps(const std::map<std::string, std::string>& attributes)
{
    const OwnLan lan(2);
    MqttPublisherHelper publisher(lan.addresses[0], "t");
    publisher.SetAttribute("MaxCount", UintegerValue(4));
    for (const auto& [name, value] : attributes)
    {
        publisher.SetAttribute(name, StringValue(value));
    }
    publisher.Install(lan.nodes);
    publisher.AssignStreams(lan.nodes, 0);
    std::map<uint32_t, std::vector<Time>> sent; // by node
    const auto note = [&sent](auto /* id */) {
        sent[Simulator::GetContext()].push_back(Simulator::Now());
    };
    Config::ConnectWithoutContext(
        "/NodeList/*/ApplicationList/*/$ns3::iotledger::MqttPublisher/Published",
        MakeSink<TelemetryId>(note));
    RunUntil(Seconds(30));
    std::vector<Time> gaps;
    for (const auto& [node, times] : sent)
    {
        for (std::size_t message = 1; message < times.size(); ++message)
        {
            gaps.push_back(times[message] - times[message - 1]);
        }
    }
    return gaps;
}

TEST(PacedSender, DrawsARandomIntervalFromAPinnedStreamOfItsOwn)
{
    const std::string uniform = "ns3::UniformRandomVariable[Min=2|Max=3]";

    const auto gaps = MeasurePublishGaps({{"RandomInterval", uniform}});

    const std::set<Time> different(gaps.begin(), gaps.end());
    ASSERT_EQ(different.size(), 6U);
    EXPECT_GE(*different.begin(), Seconds(2));
    EXPECT_LE(*different.rbegin(), Seconds(3));
    EXPECT_EQ(MeasurePublishGaps({{"RandomInterval", uniform}}), gaps);
}

TEST(PacedSender, TakesTheDefaultOfItsScheduleUnlessItHasAnInterval)
{
    Config::SetDefault("ns3::iotledger::ArrivalSchedule::Interval", StringValue("5s"));
    EXPECT_EQ(MeasurePublishGaps({}), std::vector(6, Seconds(5)));

    Config::SetDefault("ns3::iotledger::ArrivalSchedule::Interval", StringValue("5s"));
    EXPECT_EQ(MeasurePublishGaps({{"Interval", "1s"}}), std::vector(6, Seconds(1)));
}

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
        if (type.GetName().starts_with(prefix) && type.IsChildOf(Application::GetTypeId()))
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
