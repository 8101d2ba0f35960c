/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "own-lan.h"
#include "scenario-run.h"

#include "ns3/boolean.h"
#include "ns3/fabric-helper.h"
#include "ns3/iot-ledger-results-helper.h"
#include "ns3/key-registry.h"
#include "ns3/key-verification-helper.h"
#include "ns3/mqtt-helper.h"
#include "ns3/mqtt-publisher.h"
#include "ns3/object-store-helper.h"
#include "ns3/queue-network.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/scenario-point.h"
#include "ns3/simulation.h"
#include "ns3/star-topology.h"
#include "ns3/stream-network.h"
#include "ns3/tcp-transport.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

#include <cstdlib>
#include <gtest/gtest.h>
#include <map>
#include <random>
#include <set>
#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double LAST_STOP = 25; //!< [s]

/// @return how many seeds a test tries; IOT_LEDGER_LIFETIMES sets more.
uint32_t
CountLifetimeSeeds()
{
    const char* count = std::getenv("IOT_LEDGER_LIFETIMES");
    return count ? std::stoul(count) : 8;
}

/// Starts, crashes, restarts and stops applications at random moments.
class RandomLifetimes
{
  public:
    explicit RandomLifetimes(uint32_t seed)
        : m_random(seed)
    {
    }

    /// @return a time below @p end [s]. Half of them are whole seconds, so that some coincide.
    Time Draw(double end)
    {
        const double seconds = std::uniform_real_distribution<double>(0, end)(m_random);
        return Seconds(Toss() ? std::floor(seconds) : seconds);
    }

    /// @return how long an application runs. Some stop in the middle of their handshakes.
    Time DrawLifetime()
    {
        return MilliSeconds(1) + (m_random() % 4 == 0 ? Draw(15) / 1000 : Draw(20));
    }

    bool Toss()
    {
        return m_random() % 2 == 0;
    }

    /// Plans the life of each application. A stopped one must not write to any connection.
    void Plan(bool setsStarts)
    {
        const auto nodes = NodeContainer::GetGlobal();
        for (auto node = nodes.Begin(); node != nodes.End(); ++node)
        {
            for (uint32_t number = 0; number < (*node)->GetNApplications(); ++number)
            {
                Plan((*node)->GetApplication(number), setsStarts);
            }
        }
    }

  private:
    void Plan(Ptr<Application> app, bool setsStart)
    {
        const Time start = setsStart ? Draw(3) : Seconds(3);
        const Time stop = Toss() ? Seconds(LAST_STOP) : start + DrawLifetime();
        if (setsStart && !DynamicCast<KeyRegistry>(app)) // it has to start before its devices
        {
            app->SetStartTime(start);
        }
        app->SetStopTime(stop);
        const auto check = [stop, type = app->GetInstanceTypeId().GetName()](auto /* packet */) {
            // A Kafka consumer first leaves its group.
            const Time grace = type == "ns3::iotledger::QueueConsumer" ? Minutes(1) : Time();
            EXPECT_LE(Simulator::Now(), stop + grace) << type << " sends after its stop";
        };
        app->TraceConnectWithoutContext("Tx", MakeSink<Ptr<const Packet>>(check));
        if (auto* program = dynamic_cast<Crashable*>(PeekPointer(app)); program && Toss())
        {
            const Time crash = Draw(LAST_STOP);
            Simulator::Schedule(crash, [program] { program->Crash(); });
            Simulator::Schedule(crash + Draw(5), [program] { program->Restart(); });
        }
    }

    std::mt19937 m_random;
};

/// Measures the latencies of all MqttPublishers by the ids in their payloads, which the results
/// helper does not read.
class PayloadLatencies
{
  public:
    PayloadLatencies()
    {
        const std::string all = "/NodeList/*/ApplicationList/*/$ns3::iotledger::";
        const auto publish = [this](TelemetryId id) {
            m_sent[{id.publisher, id.message}] = Simulator::Now();
        };
        const auto receive =
            [this](const std::string& path, const MqttPublish& message, auto, auto) {
                const auto id = TelemetryId::FromPayload(message.payload).value();
                if (m_received.emplace(path, id.publisher, id.message).second)
                {
                    latencies.insert(Simulator::Now() - m_sent.at({id.publisher, id.message}));
                }
            };
        Config::ConnectWithoutContext(all + "MqttPublisher/Published",
                                      MakeSink<TelemetryId>(publish));
        Config::Connect(all + "MqttSubscriber/Received",
                        Callback<void, std::string, const MqttPublish&, uint32_t, Time>(receive));
    }

    std::multiset<Time> latencies;

  private:
    std::map<std::pair<uint32_t, uint32_t>, Time> m_sent;
    std::set<std::tuple<std::string, uint32_t, uint32_t>> m_received;
};

void
InstallMqttAndKeys(const OwnLan& lan, RandomLifetimes& random)
{
    const NodeContainer brokers(lan.nodes.Get(0), lan.nodes.Get(1));
    const auto first = MqttBrokerHelper().Install(brokers).Get(0);
    MqttBridgeHelper(lan.addresses[0], "topic t/# both 1").Install(lan.nodes.Get(1));
    MqttSubscriberHelper subscriber(lan.addresses[1], "t/#");
    subscriber.SetAttribute("Qos", UintegerValue(random.Toss() ? 2 : 0));
    subscriber.Install(lan.nodes);
    MqttPublisherHelper publisher(lan.addresses[0], "t/{node}");
    publisher.SetAttribute("Qos", UintegerValue(random.Toss() ? 1 : 0));
    publisher.SetAttribute("PayloadSize", UintegerValue(5000));
    publisher.Install(lan.nodes);
    KeyVerificationHelper keys(lan.addresses[0]);
    keys.SetAttribute("Protocol", StringValue(random.Toss() ? "mtp" : "sscp"));
    keys.SetStrategy(random.Toss() ? "ns3::iotledger::BroadcastVerification"
                                   : "ns3::iotledger::DigestVerification");
    keys.InstallRegistry(first);
    keys.Install(lan.nodes);
}

void
InstallLedger(const OwnLan& lan)
{
    FabricHelper fabric;
    fabric.SetAttribute("BatchTimeout", TimeValue(MilliSeconds(300)));
    fabric.SetOrderers(lan.nodes);
    fabric.AddOrganization("Org1", NodeContainer(lan.nodes.Get(0), lan.nodes.Get(1)));
    fabric.Install();
    FabricClientHelper(fabric, "Org1", "CreateAsset").Install(lan.nodes);
}

/// Installs Kafka, IPFS and RTMP, which have no helpers.
void
InstallStores(const OwnLan& lan)
{
    const auto profile = std::make_shared<CryptoProfile>(CryptoProfile::Load("x86-server"));
    const auto transport = CreateObject<TcpTransport>();
    const auto equip = [&](uint32_t node) {
        const auto crypto = CreateObject<Crypto>();
        crypto->SetProfile(profile);
        return NodeEnvironment{lan.nodes.Get(node),
                               "node" + std::to_string(node),
                               CreateObject<Process>(CreateObject<Host>()),
                               CreateObject<DiskAccount>(CreateObject<Disk>()),
                               crypto,
                               transport};
    };
    const auto addresses = CreateObject<StarTopology>(); // asks the nodes, as it has built nothing
    const auto at = [&](uint32_t node, uint16_t port) {
        return addresses->GetSocketAddress(lan.nodes.Get(node), port);
    };

    QueueNetwork queue;
    queue.AddTopic("t", 2, 2);
    queue.Install(equip(0), {equip(0), equip(1)}, addresses);
    const auto producer = queue.AddProducer(equip(0));
    queue.AddConsumer(equip(1), "g")->Subscribe({"t"}, [](const auto&, const auto&) {});
    StreamNetwork streams;
    const auto server = streams.AddServer(equip(0));
    const auto remote = at(0, 1935);
    streams.AddCamera(equip(0), remote, "door");
    const auto viewer = streams.AddViewer(equip(2), remote);
    ObjectStoreHelper objects;
    objects.AddBootstrap(at(0, ObjectStoreHelper::PORT));
    objects.Install(equip(0), at(0, ObjectStoreHelper::PORT));
    objects.Install(equip(1), at(1, ObjectStoreHelper::PORT));
    for (int second = 4; second < LAST_STOP + 4; second += 4)
    {
        Simulator::Schedule(Seconds(second), [producer, viewer] {
            producer->Send("t", "key", SharedBytes("value"));
            viewer->Play("door", "no token");
        });
    }
}

TEST(Lifetimes, ApplicationsOnSharedNodesSurviveAnyOrderAndEndWithTheirStop)
{
    for (uint32_t seed = 0; seed < CountLifetimeSeeds(); ++seed)
    {
        SCOPED_TRACE(seed);
        RandomLifetimes random(seed);
        const OwnLan lan(3, seed % 2 == 1);
        Config::SetDefault("ns3::iotledger::TransportSecurity::Tls", BooleanValue(random.Toss()));
        InstallMqttAndKeys(lan, random);
        InstallLedger(lan);
        InstallStores(lan);
        IotLedgerResultsHelper results;
        results.InstallAll();
        PayloadLatencies expected;
        random.Plan(true);

        const bool isCutShort = seed % 4 >= 2;
        Simulator::Stop(isCutShort ? random.Draw(LAST_STOP) : Hours(10));
        Simulator::Run();

        // Once TCP has closed its connections, nothing is left to happen.
        const uint64_t events = Simulator::GetEventCount();
        if (!isCutShort)
        {
            Simulator::Stop(Hours(10));
            Simulator::Run();
            EXPECT_EQ(Simulator::GetEventCount(), events + 1);
        }
        const auto latencies = results.GetLatencies("telemetry");
        EXPECT_EQ(std::multiset<Time>(latencies.begin(), latencies.end()), expected.latencies);
    }
}

TEST(Lifetimes, ThePlatformsApplicationsSurviveStopsAndCrashes)
{
    const auto scenario = Scenario::Parse(R"(fabric: {orderers: 1, BatchTimeout: 200ms}
workload.settleTime: 1s
platform: {duration: 15s, providers: [{services: [lock]}], applications: [{service: lock, interval: 1s}]})");
    for (uint32_t seed = 0; seed < CountLifetimeSeeds() / 2; ++seed)
    {
        SCOPED_TRACE(seed);
        RandomLifetimes random(seed);
        Simulation simulation(scenario.GetPoint(), 1, {});
        simulation.Start(testing::TempDir());
        random.Plan(false);

        simulation.Advance(Seconds(10) + random.Draw(LAST_STOP));

        EXPECT_GT(Simulator::GetEventCount(), 100U);
    }
}

TEST(Lifetimes, AClientMayReachItsOwnNodeAtAnotherAddress)
{
    const OwnLan lan(1);
    const Ipv4Address second("192.168.7.200");
    lan.nodes.Get(0)->GetObject<Ipv4>()->AddAddress(1, {second, "255.255.255.0"});
    auto applications = MqttBrokerHelper().Install(lan.nodes);
    applications.Add(MqttSubscriberHelper(second, "t").Install(lan.nodes));
    applications.Add(MqttPublisherHelper(second, "t").Install(lan.nodes));
    applications.Stop(Seconds(10));
    IotLedgerResultsHelper results;
    results.InstallAll();

    Simulator::Run();

    EXPECT_EQ(results.GetLatencies("telemetry").size(), 10U);
}

TEST(Lifetimes, AClientThatStopsDuringItsHandshakeDoesNothingMore)
{
    for (int stop = 1; stop < 30; ++stop)
    {
        const OwnLan lan(2);
        Config::SetDefault("ns3::iotledger::TransportSecurity::Tls", BooleanValue(true));
        MqttBrokerHelper().Install(lan.nodes.Get(0)).Stop(Seconds(1));
        MqttClientHelper(lan.addresses[0]).Install(lan.nodes.Get(1)).Stop(MilliSeconds(stop));
        Simulator::Stop(Hours(10));
        Simulator::Run();
        const uint64_t events = Simulator::GetEventCount();

        Simulator::Stop(Hours(10));
        Simulator::Run();

        EXPECT_EQ(Simulator::GetEventCount(), events + 1) << stop;
    }
}

TEST(Lifetimes, AResetWhileConnectingEndsTheConnection)
{
    const ScenarioRunFiles run(
        R"(network.links: [{nodes: [broker, device1, device2], delay: 300ms, jitter: 100ms, natTimeout: 250us, natAction: reset}]
keyVerification: {verification: {type: ledger}, operationTimeout: 60s}
fabric.costs: none
timeLimit: 200s)");

    EXPECT_NE(run.GetText("events.csv").find("connection-lost"), std::string::npos);
}

TEST(Lifetimes, AResetMayArriveWithTheAcknowledgementThatReleasesData)
{
    // With most seeds, the resets already prevent the definition of the chaincode.
    const ScenarioRunFiles run(R"(seed: 15
mixSeed: false
network.tcp.quickAck: false
fabric: {chaincode: iot-service-platform, costs: none}
workload: {workers: 4, clients: 4, rounds: [{label: request, operation: request, txNumber: 20, rateControl: {type: documented-feedback-rate}}]}
network.links: [{nodes: [client1], profile: lorawan-backhaul, jitter: 220ms, wakeTime: 150ms, sleepAfter: 440ms, natTimeout: 340ms, natAction: reset}])");

    EXPECT_NE(run.GetText("events.csv").find("nat-timeout"), std::string::npos);
}

} // namespace

} // namespace iotledger
} // namespace ns3
