/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "crypto-test-support.h"
#include "tshark.h"

#include "ns3/config.h"
#include "ns3/ipv4.h"
#include "ns3/names.h"
#include "ns3/packet-capture.h"
#include "ns3/queue-coordinator.h"
#include "ns3/queue-leadership.h"
#include "ns3/queue-network.h"
#include "ns3/simulator.h"
#include "ns3/star-topology.h"
#include "ns3/string.h"
#include "ns3/tcp-transport.h"
#include "ns3/tls-provisioning.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <gtest/gtest.h>
#include <map>
#include <set>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const std::string COORDINATES = "coordinates";

/// Three brokers, their controller, and clients, at one switch, 10 ms from it.
class QueueCluster : public ::testing::Test
{
  protected:
    using Values = std::vector<std::string>;

    ~QueueCluster() override
    {
        Simulator::Destroy();
        Names::Clear();
        Config::Reset();
    }

    /// @param partitions of the topic; each has three replicas
    void Build(uint32_t partitions, uint32_t minInsyncReplicas = 1)
    {
        m_servers.Create(4);
        m_devices.Create(3);
        m_topology->SetAttribute("LinkDelay", TimeValue(MilliSeconds(10)));
        m_topology->SetAttribute("TrunkDelay", TimeValue(MilliSeconds(10)));
        m_topology->Build(m_servers, m_devices);
        m_queue.GetBrokerFactory().Set("MinInsyncReplicas", UintegerValue(minInsyncReplicas));
        m_queue.GetConsumerFactory().Set("AutoOffsetReset", StringValue("earliest"));
        m_queue.AddTopic(COORDINATES, partitions, 3);
        std::vector<NodeEnvironment> brokers;
        for (uint32_t i = 1; i <= 3; i++)
        {
            brokers.push_back(MakeEnvironment(m_servers.Get(i), "broker" + std::to_string(i)));
        }
        m_queue.Install(MakeEnvironment(m_servers.Get(0), "controller"), brokers, m_topology);
    }

    NodeEnvironment MakeEnvironment(Ptr<Node> node, const std::string& name)
    {
        const auto host = CreateObject<Host>();
        host->SetAttribute("Cores", UintegerValue(2));
        NodeEnvironment environment;
        environment.node = node;
        environment.name = name;
        environment.process = CreateObject<Process>(host);
        m_streams += environment.process->AssignStreams(m_streams);
        environment.disk = CreateObject<DiskAccount>(CreateObject<Disk>());
        environment.crypto = MakeCrypto("modelled", m_streams, "x86-server");
        m_streams += 10;
        environment.transport = CreateObject<TcpTransport>();
        if (m_tls)
        {
            environment.transport = m_tls->Wrap(name,
                                                name, // each may be a server
                                                environment.transport,
                                                environment.crypto,
                                                CreateObject<Strand>(environment.process));
            environment.transport->SetAttribute("ServerName", StringValue("")); // asks many brokers
        }
        return environment;
    }

    Ptr<QueueProducer> AddProducer(const std::string& acks)
    {
        m_queue.GetProducerFactory().Set("Acks", StringValue(acks));
        const auto producer = m_queue.AddProducer(MakeEnvironment(m_devices.Get(0), "producer"));
        m_streams += producer->AssignStreams(m_streams);
        return producer;
    }

    /// Adds a member of the group "map". @return where the values that it reads will be
    std::shared_ptr<Values> AddConsumer(uint32_t device, Time start)
    {
        const auto values = std::make_shared<Values>();
        const auto consumer = m_queue.AddConsumer(
            MakeEnvironment(m_devices.Get(device), "consumer" + std::to_string(device)),
            "map");
        consumer->Subscribe({COORDINATES},
                            [this, values](const auto& id, const QueueRecord& record) {
                                values->push_back(record.value.ToString());
                                m_read[id].push_back(record.value.ToString());
                            });
        consumer->SetStartTime(start);
        m_consumers.push_back(consumer);
        return values;
    }

    /// Has @p producer send @p value at @p at, and notes in m_delivered that it was acknowledged.
    void SendAt(Time at,
                Ptr<QueueProducer> producer,
                const std::string& value,
                const std::optional<std::string>& key = std::nullopt)
    {
        Simulator::Schedule(at, [this, producer, value, key] {
            producer->Send(
                COORDINATES,
                key,
                SharedBytes(std::string_view(value)),
                [this, value](QueueError error, const QueuePartitionId&, int64_t) {
                    (error == QueueError::NONE ? m_delivered : m_failed).push_back(value);
                });
        });
    }

    /// Has the topic's first leader crash when it has just got "second", which no follower has
    /// fetched yet: they are still being sent "first". Later a consumer reads all.
    /// @return what it reads
    Values LoseLeaderAfterSecondRecord(const std::string& acks)
    {
        m_queue.GetBrokerFactory().Set("ReplicaFetchWaitMax", TimeValue(Seconds(10)));
        Build(1, 2);
        const auto producer = AddProducer(acks);
        SendAt(Seconds(5), producer, "warm-up");
        SendAt(Seconds(10), producer, "first");
        SendAt(MilliSeconds(10'005), producer, "second");
        Simulator::Schedule(MilliSeconds(10'035), [this] { m_queue.GetBrokers()[0]->Crash(); });
        Simulator::Schedule(Seconds(40), [this] { m_queue.GetBrokers()[0]->Restart(); });
        const auto values = AddConsumer(1, Seconds(30));
        RunUntil(Seconds(60));
        return *values;
    }

    /// Sends SIGTERM to @p program at @p at. m_exits gets the seconds until it has exited.
    void ShutDownAt(Time at, Crashable& program)
    {
        Simulator::Schedule(at, [this, at, &program] {
            program.Shutdown(
                [this, at] { m_exits.push_back((Simulator::Now() - at).GetSeconds()); });
        });
    }

    const QueuePartitionState& GetFirstPartition() const
    {
        return m_queue.GetController()->GetLeadership().GetPartitions().at({COORDINATES, 0});
    }

    static void RunUntil(Time time)
    {
        Simulator::Stop(time - Simulator::Now());
        Simulator::Run();
    }

    Ptr<StarTopology> m_topology = CreateObject<StarTopology>();
    NodeContainer m_servers; //!< the controller, then the brokers
    NodeContainer m_devices;
    Ptr<TlsProvisioning> m_tls; //!< null: TCP alone
    QueueNetwork m_queue;
    std::vector<Ptr<QueueConsumer>> m_consumers;
    QueuePartitionMap<Values> m_read;
    Values m_delivered;
    Values m_failed;
    std::vector<double> m_exits;
    int64_t m_streams{1000};
};

} // namespace

// Kafka 3.9 documentation, 1.1: any consumer of a given topic-partition will always read that
// partition's events in exactly the same order as they were written.
TEST_F(QueueCluster, DeliversEachKeysRecordsInOrder)
{
    Build(3);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(1));
    for (int i = 0; i < 60; i++)
    {
        const auto key = "tracker" + std::to_string(i % 6);
        SendAt(Seconds(10) + MilliSeconds(7 * i), producer, key + ":" + std::to_string(i), key);
    }
    RunUntil(Seconds(15));

    EXPECT_EQ(values->size(), 60u);
    EXPECT_EQ(m_delivered.size(), 60u);
    EXPECT_EQ(m_read.size(), 3u) << "the keys are spread over the partitions";
    std::map<std::string, int> last;
    for (const auto& value : *values)
    {
        const auto key = value.substr(0, value.find(':'));
        const auto number = std::stoi(value.substr(value.find(':') + 1));
        EXPECT_TRUE(last.count(key) == 0 || last[key] < number) << value;
        last[key] = number;
    }
}

// Kafka 3.9, receive.buffer.bytes of a consumer: 64 KB, which switches Linux's tuning off. So it
// gets no more in a round trip, which takes 40 ms here.
TEST_F(QueueCluster, AConsumerReadsAsMuchEachRoundTripAsItsBufferHolds)
{
    constexpr uint32_t SIZE = 1'000'000; // [B]
    const Time roundTrip = MilliSeconds(40);
    Build(1);
    const auto producer = AddProducer("all");
    const auto consumer = m_queue.AddConsumer(MakeEnvironment(m_devices.Get(1), "consumer"), "map");
    Time read;
    consumer->Subscribe({COORDINATES}, [&](const auto&, const auto&) { read = Simulator::Now(); });
    Time committed;
    Simulator::Schedule(Seconds(10), [&] {
        producer->Send(COORDINATES,
                       std::nullopt,
                       SharedBytes::Zeros(SIZE),
                       [&](QueueError, const QueuePartitionId&, int64_t) {
                           committed = Simulator::Now() - roundTrip / 2;
                       });
    });
    RunUntil(Seconds(20));

    EXPECT_GT(read - committed, roundTrip * (SIZE / 65'536 - 1));
    EXPECT_LT(read - committed, roundTrip * (SIZE / 65'536 + 3)); // slow start
}

// Kafka 3.9, NetworkClient.java: a new connection asks for the API's versions before all else. So
// there are six round trips: TCP's, versions and metadata, and again TCP's, versions and the
// record.
TEST_F(QueueCluster, TheFirstRecordTakesSixRoundTrips)
{
    Build(1);
    const auto producer = AddProducer("1");
    producer->SetStartTime(Seconds(5));
    Time acknowledged;
    Simulator::Schedule(Seconds(5), [&] {
        producer->Send(COORDINATES, std::nullopt, SharedBytes("first"), [&](auto...) {
            acknowledged = Simulator::Now();
        });
    });
    RunUntil(Seconds(10));

    const Time roundTrip = MilliSeconds(2 * (10 + 10)); // the device's link and the trunk
    EXPECT_NEAR((acknowledged - Seconds(5)).GetSeconds(), 6 * roundTrip.GetSeconds(), 0.005);
}

// Kafka 3.9, KafkaProducer.java, ensureValidRecordSize: the limit is the producer's own, 1 MiB.
TEST_F(QueueCluster, ARecordAboveTheProducersLimitIsNeverSent)
{
    m_queue.GetBrokerFactory().Set("MessageMaxBytes", UintegerValue(10'000'000));
    Build(1);
    const auto producer = AddProducer("all");
    uint32_t sent = 0;
    producer->TraceConnectWithoutContext(
        "Sent",
        Callback<void, const QueuePartitionId&, uint32_t, uint64_t, uint32_t>(
            [&sent](const QueuePartitionId&, uint32_t, uint64_t, uint32_t) { sent++; }));
    SendAt(Seconds(5), producer, std::string(1'048'576, 'x'));
    SendAt(Seconds(6), producer, "small");
    RunUntil(Seconds(8));

    EXPECT_EQ(m_failed.size(), 1u);
    EXPECT_EQ(m_delivered, (Values{"small"}));
    EXPECT_EQ(sent, 1u);
}

// Kafka 3.9 documentation, max.block.ms: 60 s.
TEST_F(QueueCluster, ARecordForATopicThatDoesNotExistIsGivenUpAfterAMinute)
{
    Build(1);
    const auto producer = AddProducer("all");
    Time failed;
    Simulator::Schedule(Seconds(5), [&] {
        producer->Send("unknown", std::nullopt, SharedBytes("x"), [&](QueueError error, auto...) {
            EXPECT_EQ(error, QueueError::REQUEST_TIMED_OUT);
            failed = Simulator::Now();
        });
    });
    RunUntil(Seconds(70));

    EXPECT_EQ(failed, Seconds(65));
    EXPECT_EQ(producer->GetWaiting(), 0u);
}

// Kafka 3.9 documentation, group.min.session.timeout.ms: 6 s.
TEST_F(QueueCluster, AMemberWithATooShortSessionIsRefused)
{
    Build(1);
    m_queue.GetConsumerFactory().Set("SessionTimeout", TimeValue(Seconds(2)));
    AddConsumer(1, Seconds(1));
    std::vector<QueueError> refusals;
    m_consumers[0]->TraceConnectWithoutContext(
        "Refused",
        Callback<void, QueueError>([&refusals](QueueError error) { refusals.push_back(error); }));
    RunUntil(Seconds(20));

    EXPECT_EQ(refusals, std::vector<QueueError>{QueueError::INVALID_SESSION_TIMEOUT});
    EXPECT_TRUE(m_consumers[0]->GetAssignment().empty());
}

// Kafka 3.9 documentation, acks=1: should the leader fail immediately after acknowledging the
// record but before the followers have replicated it then the record will be lost.
TEST_F(QueueCluster, LosesAnAcknowledgedRecordWithItsLeaderIfAcksIsOne)
{
    const auto values = LoseLeaderAfterSecondRecord("1");

    EXPECT_EQ(m_delivered, (Values{"warm-up", "first", "second"}));
    EXPECT_EQ(values, (Values{"warm-up", "first"}));
    const auto* returned = m_queue.GetBrokers()[0]->GetReplica({COORDINATES, 0});
    EXPECT_EQ(returned->GetLog().GetEnd(), 2) << "the old leader drops it when it is back";
    EXPECT_EQ(returned->GetState().isr.size(), 3u);
}

// The same, acks=all: the record will not be lost as long as at least one in-sync replica remains
// alive; 4.6: and the producer's retry does not duplicate it.
TEST_F(QueueCluster, LosesAndRepeatsNothingIfAcksIsAll)
{
    const auto values = LoseLeaderAfterSecondRecord("all");

    EXPECT_EQ(m_delivered, (Values{"warm-up", "first", "second"}));
    EXPECT_EQ(values, (Values{"warm-up", "first", "second"}));
}

// The same, acks=0: the record will be considered sent, and no guarantee can be made that the
// server has received it.
TEST_F(QueueCluster, DoesNotKnowOfALossIfAcksIsZero)
{
    Build(1);
    const auto producer = AddProducer("0");
    SendAt(Seconds(5), producer, "arrives");
    SendAt(Seconds(10), producer, "lost");
    Simulator::Schedule(MilliSeconds(10'010), [this] { m_queue.GetBrokers()[0]->Crash(); });
    const auto values = AddConsumer(1, Seconds(30));
    RunUntil(Seconds(50));

    EXPECT_EQ(m_delivered, (Values{"arrives", "lost"}));
    EXPECT_EQ(*values, (Values{"arrives"}));
}

// Kafka 3.9 documentation, min.insync.replicas: with two of three replicas demanded, a producer
// with acks=all raises an exception if a majority of replicas does not receive a write.
TEST_F(QueueCluster, RefusesRecordsWhileTooFewReplicasAreInSync)
{
    Build(1, 2);
    m_queue.GetProducerFactory().Set("DeliveryTimeout", TimeValue(Seconds(5)));
    const auto producer = AddProducer("all");
    std::vector<QueueError> refusals;
    m_queue.GetBrokers()[0]->TraceConnectWithoutContext(
        "Refused",
        Callback<void, const QueuePartitionId&, QueueError>(
            [&](const QueuePartitionId&, QueueError error) { refusals.push_back(error); }));
    Simulator::Schedule(Seconds(5), [this] {
        m_queue.GetBrokers()[1]->Crash();
        m_queue.GetBrokers()[2]->Crash();
    });
    SendAt(Seconds(20), producer, "refused");
    Simulator::Schedule(Seconds(30), [this] { m_queue.GetBrokers()[1]->Restart(); });
    SendAt(Seconds(40), producer, "taken");
    RunUntil(Seconds(50));

    ASSERT_FALSE(refusals.empty());
    EXPECT_EQ(refusals.front(), QueueError::NOT_ENOUGH_REPLICAS);
    EXPECT_EQ(m_failed, (Values{"refused"}));
    EXPECT_EQ(m_delivered, (Values{"taken"}));
}

// Kafka 3.9 documentation, 4.5: each partition is consumed by exactly one consumer within each
// subscribing consumer group at any given time.
TEST_F(QueueCluster, GivesEachPartitionToOneMemberOfAGroup)
{
    Build(5);
    AddConsumer(1, Seconds(1));
    AddConsumer(2, Seconds(20));
    RunUntil(Seconds(19));
    EXPECT_EQ(m_consumers[0]->GetAssignment().size(), 5u);

    RunUntil(Seconds(40));

    auto all = m_consumers[0]->GetAssignment();
    const auto second = m_consumers[1]->GetAssignment();
    EXPECT_EQ(all.size(), 3u);
    EXPECT_EQ(second.size(), 2u);
    all.insert(all.end(), second.begin(), second.end());
    std::sort(all.begin(), all.end());
    EXPECT_EQ(std::unique(all.begin(), all.end()), all.end());
}

// Kafka 3.9 documentation, 4.6: when the new process takes over, the first few messages it receives
// will already have been processed. This corresponds to at-least-once semantics.
TEST_F(QueueCluster, ReadsARecordTwiceRatherThanNeverAfterAConsumersCrash)
{
    Build(1);
    const auto producer = AddProducer("all");
    const auto first = AddConsumer(1, Seconds(1));
    for (int i = 0; i < 40; i++)
    {
        SendAt(Seconds(10 + i), producer, std::to_string(i));
    }
    Simulator::Schedule(MilliSeconds(30'500), [this] { m_consumers[0]->Crash(); });
    const auto second = AddConsumer(2, Seconds(35));
    RunUntil(Seconds(120));

    ASSERT_FALSE(first->empty());
    ASSERT_FALSE(second->empty());
    EXPECT_EQ(first->back(), "20");
    EXPECT_EQ(second->back(), "39");
    EXPECT_LE(std::stoi(second->front()), 20) << "it begins at the last commit";
    EXPECT_GT(std::stoi(second->front()), 10) << "which is at most 5 s old";
    EXPECT_EQ(second->size(), 40u - std::stoul(second->front()));
}

TEST_F(QueueCluster, LeavesItsPartitionsToOthersWhenAConsumerStops)
{
    Build(5);
    AddConsumer(1, Seconds(1));
    AddConsumer(2, Seconds(1));
    m_consumers[0]->SetStopTime(Seconds(20));
    RunUntil(Seconds(19));
    EXPECT_EQ(m_consumers[1]->GetAssignment().size(), 2u);

    RunUntil(Seconds(25)); // long before the session of the first would be over

    EXPECT_EQ(m_consumers[1]->GetAssignment().size(), 5u);
}

TEST_F(QueueCluster, KeepsAGroupsOffsetsWhenItsCoordinatorCrashes)
{
    Build(1);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(1));
    for (int i = 0; i < 40; i++)
    {
        SendAt(Seconds(10 + i), producer, std::to_string(i));
    }
    const auto partition = QueueCoordinator::GetPartitionOf("map", 50);
    Simulator::Schedule(MilliSeconds(22'500), [this, partition] {
        const auto& partitions = m_queue.GetController()->GetLeadership().GetPartitions();
        const auto leader = partitions.at({QueueCoordinator::TOPIC, partition}).leader;
        m_queue.GetBrokers()[leader - 1]->Crash();
    });
    RunUntil(Seconds(80));

    std::set<std::string> different(values->begin(), values->end());
    EXPECT_EQ(different.size(), 40u);
    EXPECT_LE(values->size(), 40u + 5 + 9 + 1)
        << "what comes again was read since the last commit, until the next coordinator was there";
}

// Kafka 3.9 documentation, 4.6: a new process takes over at the position that was last saved.
TEST_F(QueueCluster, ARestartedConsumerGoesOnAtItsLastCommitWhenItsOldSessionIsOver)
{
    m_queue.GetConsumerFactory().Set("SessionTimeout", TimeValue(Seconds(10)));
    Build(1);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(1));
    SendAt(Seconds(6), producer, "committed");
    SendAt(Seconds(20), producer, "read twice");
    Simulator::Schedule(MilliSeconds(20'200), [this] { m_consumers[0]->Crash(); });
    Simulator::Schedule(Seconds(21), [this] { m_consumers[0]->Restart(); });

    RunUntil(Seconds(27)); // its last heartbeat was at most 3 s before the crash
    EXPECT_EQ(*values, (Values{"committed", "read twice"}));

    RunUntil(Seconds(32));
    EXPECT_EQ(*values, (Values{"committed", "read twice", "read twice"}));
}

TEST_F(QueueCluster, ACrashedProducerLosesWhatItHasNotSent)
{
    m_queue.GetProducerFactory().Set("Linger", TimeValue(Seconds(1)));
    Build(1);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(1));
    SendAt(Seconds(5), producer, "before");
    SendAt(Seconds(10), producer, "lingers");
    Simulator::Schedule(MilliSeconds(10'500), [producer] { producer->Crash(); });
    SendAt(Seconds(11), producer, "while down");
    Simulator::Schedule(Seconds(12), [producer] { producer->Restart(); });
    SendAt(Seconds(13), producer, "after");
    RunUntil(Seconds(20));

    EXPECT_EQ(*values, (Values{"before", "after"}));
    EXPECT_EQ(m_delivered, *values);
    EXPECT_EQ(producer->GetWaiting(), 0U);
}

// KIP-631: the controller elects leaders, and a broker's lease lasts broker.session.timeout.ms.
TEST_F(QueueCluster, NoLeaderIsReplacedWhileTheControllerIsDown)
{
    Build(1);
    const auto controller = m_queue.GetController();
    const auto getLeader = [controller] {
        return controller->GetLeadership().GetPartitions().at({COORDINATES, 0}).leader;
    };
    const auto producer = AddProducer("all");
    Simulator::Schedule(Seconds(5), [controller] { controller->Crash(); });
    SendAt(Seconds(6), producer, "needs no controller");
    Simulator::Schedule(Seconds(7), [this] { m_queue.GetBrokers()[0]->Crash(); });
    SendAt(Seconds(8), producer, "needs a leader");
    Simulator::Schedule(Seconds(20), [controller] { controller->Restart(); });

    RunUntil(MilliSeconds(28'900));
    EXPECT_EQ(getLeader(), 1);
    EXPECT_EQ(m_delivered, (Values{"needs no controller"}));

    RunUntil(Seconds(32));
    EXPECT_EQ(getLeader(), 2);
    EXPECT_EQ(m_delivered, (Values{"needs no controller", "needs a leader"}));
}

// Kafka 3.9, BrokerLifecycleManager: heartbeats go at once, 50 ms after the first answer, and then
// every 2 s. The other brokers report at even seconds, so the third one is granted.
TEST_F(QueueCluster, AStoppedBrokerHandsOverAtOnceAndExitsWhenTheOthersKnow)
{
    Build(1);
    ShutDownAt(MilliSeconds(10'500), *m_queue.GetBrokers()[0]);

    RunUntil(MilliSeconds(10'519));
    EXPECT_EQ(GetFirstPartition().leader, 1);
    RunUntil(MilliSeconds(10'521)); // half a round trip of 40 ms
    EXPECT_EQ(GetFirstPartition().leader, 2);
    RunUntil(Seconds(20));

    EXPECT_EQ(GetFirstPartition().isr, (std::vector<int32_t>{2, 3}));
    ASSERT_EQ(m_exits.size(), 1U);
    EXPECT_NEAR(m_exits[0], 3 * 0.04 + 0.05 + 2, 0.003);
}

// The consumer reads some records again, because it rejoins at each new coordinator.
TEST_F(QueueCluster, ARollingRestartLosesNothing)
{
    Build(3, 2);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(0));
    Values sent;
    for (int i = 0; i < 150; i++)
    {
        SendAt(Seconds(8) + MilliSeconds(200) * i, producer, sent.emplace_back(std::to_string(i)));
    }
    for (int i = 0; i < 3; i++)
    {
        const auto broker = m_queue.GetBrokers()[i];
        ShutDownAt(Seconds(10.5 + 10 * i), *broker);
        Simulator::Schedule(Seconds(14 + 10 * i), [broker] { broker->Restart(); });
    }

    RunUntil(Seconds(45));

    EXPECT_EQ(m_exits.size(), 3U);
    EXPECT_EQ(GetFirstPartition().isr.size(), 3U);
    EXPECT_EQ(m_delivered.size(), sent.size());
    EXPECT_EQ(std::set<std::string>(values->begin(), values->end()),
              std::set<std::string>(sent.begin(), sent.end()));
}

TEST_F(QueueCluster, ABrokerThatLeadsNothingExitsAfterOneRoundTrip)
{
    Build(1);
    const auto broker = m_queue.GetBrokers()[0];
    ShutDownAt(Seconds(1), *broker);
    Simulator::Schedule(Seconds(5), [broker] { broker->Restart(); });
    ShutDownAt(MilliSeconds(10'500), *broker);

    RunUntil(Seconds(11));

    ASSERT_EQ(m_exits.size(), 2U);
    EXPECT_NEAR(m_exits[1], 0.04, 0.002);
    EXPECT_EQ(GetFirstPartition().isr, (std::vector<int32_t>{2, 3}));
}

// Kafka 3.9, KafkaBroker.scala: shutdown(Duration.ofMinutes(5)).
TEST_F(QueueCluster, WithoutAControllerAStoppedBrokerServesForFiveMinutes)
{
    Config::SetDefault("ns3::iotledger::QueueBroker::ReplicaFetchWaitMax", TimeValue(Seconds(10)));
    Build(1);
    const auto controller = m_queue.GetController();
    Simulator::Schedule(Seconds(1), [controller] {
        controller->GetNode()->GetObject<Ipv4>()->SetDown(1);
    });
    ShutDownAt(Seconds(2), *m_queue.GetBrokers()[0]);
    SendAt(Seconds(290), AddProducer("all"), "late");

    RunUntil(Seconds(303));

    EXPECT_EQ(m_delivered, Values{"late"});
    ASSERT_EQ(m_exits.size(), 1U);
    EXPECT_NEAR(m_exits[0], 300, 0.002);
}

TEST_F(QueueCluster, ABrokerThatIsKilledWhileItStopsGetsBackInSync)
{
    Build(1);
    const auto broker = m_queue.GetBrokers()[0];
    ShutDownAt(MilliSeconds(10'500), *broker);
    Simulator::Schedule(Seconds(11), [broker] {
        broker->Crash();
        broker->Restart();
    });

    RunUntil(Seconds(20));

    EXPECT_TRUE(m_exits.empty());
    EXPECT_EQ(GetFirstPartition().leader, 2);
    EXPECT_EQ(GetFirstPartition().isr.size(), 3U);
}

// It commits and leaves, one round trip each. So its successor waits only for the
// group.initial.rebalance.delay.ms of 3 s, not for the session of 45 s.
TEST_F(QueueCluster, AStoppedConsumerReadsNothingTwiceAndIsBackAtOnce)
{
    Build(1);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(0));
    SendAt(Seconds(10), producer, "before");
    ShutDownAt(Seconds(11), *m_consumers[0]);
    SendAt(Seconds(12), producer, "after");
    Simulator::Schedule(Seconds(13), [this] { m_consumers[0]->Restart(); });

    RunUntil(Seconds(18));

    EXPECT_EQ(*values, (Values{"before", "after"}));
    ASSERT_EQ(m_exits.size(), 1U);
    EXPECT_LT(m_exits[0], 0.25); // and the commit's replication
}

TEST_F(QueueCluster, WorksOverTls)
{
    m_tls = CreateObject<TlsProvisioning>();
    Build(2, 2);
    const auto producer = AddProducer("all");
    const auto values = AddConsumer(1, Seconds(1));
    m_tls->AssignStreams(1);
    m_tls->Certify();
    SendAt(Seconds(10), producer, "25.03,121.56", "tracker7");
    RunUntil(Seconds(12));

    EXPECT_EQ(*values, (Values{"25.03,121.56"}));
}

// Records without a key, whose partitions are drawn, and a broker that crashes.
TEST_F(QueueCluster, RepeatsARunToTheNanosecond)
{
    class World : public QueueCluster
    {
      public:
        std::vector<int64_t> Run()
        {
            std::vector<int64_t> times;
            Build(5);
            const auto producer = AddProducer("all");
            producer->SetAttribute("BatchSize", UintegerValue(100));
            producer->TraceConnectWithoutContext(
                "Acknowledged",
                Callback<void, const QueuePartitionId&, int64_t, Time>(
                    [&](const QueuePartitionId& id, int64_t offset, Time) {
                        times.insert(times.end(),
                                     {id.index, offset, Simulator::Now().GetNanoSeconds()});
                    }));
            for (int i = 0; i < 30; i++)
            {
                SendAt(Seconds(5) + MilliSeconds(20 * i), producer, std::string(50, 'x'));
            }
            Simulator::Schedule(MilliSeconds(5'300), [this] { m_queue.GetBrokers()[1]->Crash(); });
            RunUntil(Seconds(30));
            return times;
        }

        void TestBody() override
        {
        }
    };

    const auto first = std::make_unique<World>()->Run();

    EXPECT_EQ(first.size(), 3 * 30u);
    EXPECT_EQ(std::make_unique<World>()->Run(), first);
}

// Wireshark 4.0 knows these versions of all requests of clients but Produce, Fetch and ListOffsets,
// which are checked in queue-messages-test.cc.
TEST_F(QueueCluster, SpeaksWhatWiresharkReadsAsKafka)
{
    if (!Tshark::IsInstalled())
    {
        GTEST_SKIP() << "tshark is not installed";
    }
    TemporaryFolder folder;
    Build(2);
    {
        PacketCapture capture(folder.GetPath());
        capture.Record(m_devices.Get(0), "client");
        const auto producer = AddProducer("all");
        AddConsumer(0, Seconds(1));
        SendAt(Seconds(6), producer, "25.03,121.56", "tracker7");
        RunUntil(Seconds(15));
        capture.Close();
    }
    const Tshark tshark(folder.GetPath() + "/client.pcap", "-d tcp.port==9092,kafka");
    const std::string known = "kafka.api_key >= 3";

    EXPECT_EQ(tshark.Read(known + " && _ws.malformed", {"frame.number", "_ws.expert.message"}),
              std::vector<Tshark::Row>());
    std::set<std::string> answered;
    for (const auto& row : tshark.Read(known, {"kafka.response_key"}))
    {
        answered.insert(row.front());
    }
    for (const auto* key : {"3", "8", "9", "10", "11", "12", "14", "18", "22"})
    {
        EXPECT_TRUE(answered.count(key)) << "request " << key;
    }
}
