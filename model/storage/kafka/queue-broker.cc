/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-broker.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/integer.h"
#include "ns3/queue-client.h"
#include "ns3/queue-coordinator.h"
#include "ns3/queue-follower.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(QueueBroker);

namespace
{

// Kafka 3.9: raft/…/QuorumConfig.java (controller.quorum.request.timeout.ms and .retry.backoff.ms)
// and KafkaRaftClient.java (MAX_FETCH_WAIT_MS).
constexpr int64_t CONTROLLER_TIMEOUT_MS = 2000;
constexpr int64_t CONTROLLER_BACKOFF_MS = 20;
constexpr int32_t CONTROLLER_FETCH_WAIT_MS = 500;

constexpr int64_t OFFSETS_COMMIT_TIMEOUT_MS = 5000; //!< Kafka 3.9, offsets.commit.timeout.ms

/// How many producer ids the controller gives a broker at a time: Kafka 3.9,
/// server-common/…/ProducerIdsBlock.java.
constexpr int64_t PRODUCER_IDS = 1000;

// The controlled shutdown: Kafka 3.9, KafkaBroker.scala (shutdown) and
// BrokerLifecycleManager.scala. The backoff ends at the default of broker.session.timeout.ms; its
// jitter of 2 % is left out.
constexpr int64_t SHUTDOWN_TIMEOUT_MS = 300'000;
constexpr int64_t SECOND_HEARTBEAT_MS = 50;
constexpr int64_t HEARTBEAT_BACKOFF_MS = 100;
constexpr int64_t HEARTBEAT_BACKOFF_MAX_MS = 9000;

} // namespace

NS_OBJECT_ENSURE_REGISTERED(QueueBroker);

TypeId
QueueBroker::GetTypeId()
{
    static TypeId tid = AddTraces(AddReplication(AddLog(
        AddTxAndRx(TypeId("ns3::iotledger::QueueBroker").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<QueueBroker>()
            .AddAttribute("BrokerId",
                          "Number of this broker in its cluster; Kafka 3.9, node.id",
                          IntegerValue(1),
                          MakeIntegerAccessor(&QueueBroker::m_id),
                          MakeIntegerChecker<int32_t>(0))
            .AddAttribute("GroupInitialRebalanceDelay",
                          "How long a consumer group that was empty waits for further members [s]; "
                          "Kafka 3.9, group.initial.rebalance.delay.ms",
                          TimeValue(Seconds(3)),
                          MakeTimeAccessor(&QueueBroker::m_initialRebalanceDelay),
                          MakeTimeChecker(Time()))
            .AddAttribute("SocketSendBufferBytes",
                          "Send buffer of a client's connection [B], 0: tuned by the system; Kafka "
                          "3.9, socket.send.buffer.bytes",
                          UintegerValue(102'400),
                          MakeUintegerAccessor(&QueueBroker::m_sendBuffer),
                          MakeUintegerChecker<uint32_t>(0, INT32_MAX))
            .AddAttribute("SocketReceiveBufferBytes",
                          "Receive buffer of a client's connection [B], 0: tuned by the system; "
                          "Kafka 3.9, socket.receive.buffer.bytes",
                          UintegerValue(102'400),
                          MakeUintegerAccessor(&QueueBroker::m_receiveBuffer),
                          MakeUintegerChecker<uint32_t>(0, INT32_MAX))
            .AddAttribute("GroupMinSessionTimeout",
                          "Shortest session that a group's member may ask for [s]; Kafka 3.9, "
                          "group.min.session.timeout.ms",
                          TimeValue(Seconds(6)),
                          MakeTimeAccessor(&QueueBroker::m_minSessionTimeout),
                          MakeTimeChecker(Time()))
            .AddAttribute("GroupMaxSessionTimeout",
                          "Longest session that a group's member may ask for [s]; Kafka 3.9, "
                          "group.max.session.timeout.ms",
                          TimeValue(Minutes(30)),
                          MakeTimeAccessor(&QueueBroker::m_maxSessionTimeout),
                          MakeTimeChecker(Time()))
            .AddAttribute("BrokerHeartbeatInterval",
                          "Time between two heartbeats to the controller [s]; Kafka 3.9, "
                          "broker.heartbeat.interval.ms",
                          TimeValue(Seconds(2)),
                          MakeTimeAccessor(&QueueBroker::m_heartbeatInterval),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddAttribute(
                "RequestCost",
                "CPU time of each request on a core of speed 1 [s]. Kafka publishes none, "
                "so it is 0; measure it where it matters",
                TimeValue(Time()),
                MakeTimeAccessor(&QueueBroker::m_requestCost),
                MakeTimeChecker(Time())))));
    return tid;
}

QueueBroker::QueueBroker() = default;

QueueBroker::~QueueBroker() = default;

TypeId
QueueBroker::AddLog(TypeId tid)
{
    return tid
        .AddAttribute("MessageMaxBytes",
                      "Largest record batch that is taken [B]; Kafka 3.9, message.max.bytes",
                      UintegerValue(1'048'588),
                      MakeUintegerAccessor(&QueueBroker::m_messageMaxBytes),
                      MakeUintegerChecker<uint32_t>(QueueRecordBatch::OVERHEAD))
        .AddAttribute("LogSegmentBytes",
                      "Size at which a log begins a new segment [B]; Kafka 3.9, log.segment.bytes",
                      UintegerValue(1'073'741'824),
                      MakeUintegerAccessor(&QueueBroker::m_segmentBytes),
                      MakeUintegerChecker<uint64_t>(QueueRecordBatch::OVERHEAD))
        .AddAttribute("LogRoll",
                      "Age at which a log begins a new segment [s]; Kafka 3.9, log.roll.ms",
                      TimeValue(Hours(168)),
                      MakeTimeAccessor(&QueueBroker::m_roll),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("LogRetentionBytes",
                      "Size beyond which a log loses its oldest segments [B], -1: none; Kafka 3.9, "
                      "log.retention.bytes",
                      IntegerValue(-1),
                      MakeIntegerAccessor(&QueueBroker::m_retentionBytes),
                      MakeIntegerChecker<int64_t>(-1))
        .AddAttribute("LogRetention",
                      "Age beyond which a log loses its segments [s]; Kafka 3.9, log.retention.ms",
                      TimeValue(Hours(168)),
                      MakeTimeAccessor(&QueueBroker::m_retention),
                      MakeTimeChecker(Time()))
        .AddAttribute("LogRetentionCheckInterval",
                      "Time between two looks for old segments [s]; Kafka 3.9, "
                      "log.retention.check.interval.ms",
                      TimeValue(Minutes(5)),
                      MakeTimeAccessor(&QueueBroker::m_retentionCheckInterval),
                      MakeTimeChecker(MilliSeconds(1)));
}

TypeId
QueueBroker::AddReplication(TypeId tid)
{
    return tid
        .AddAttribute("MinInsyncReplicas",
                      "Minimum number of in-sync replicas that a partition needs to accept records "
                      "sent with acks=all (Kafka 3.9, min.insync.replicas).",
                      UintegerValue(1),
                      MakeUintegerAccessor(&QueueBroker::m_minInsyncReplicas),
                      MakeUintegerChecker<uint32_t>(1))
        .AddAttribute("ReplicaLagTimeMax",
                      "A follower that has not had all records for longer is out of sync [s]; "
                      "Kafka 3.9, replica.lag.time.max.ms",
                      TimeValue(Seconds(30)),
                      MakeTimeAccessor(&QueueBroker::m_replicaLagTimeMax),
                      MakeTimeChecker(MilliSeconds(2)))
        .AddAttribute("ReplicaFetchWaitMax",
                      "How long a leader without new records holds back its answer to a follower "
                      "[s]; Kafka 3.9, replica.fetch.wait.max.ms",
                      TimeValue(MilliSeconds(500)),
                      MakeTimeAccessor(&QueueBroker::m_replicaFetchWaitMax),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("ReplicaFetchMaxBytes",
                      "Most that a follower fetches of a partition at a time [B]; Kafka 3.9, "
                      "replica.fetch.max.bytes",
                      UintegerValue(1'048'576),
                      MakeUintegerAccessor(&QueueBroker::m_replicaFetchMaxBytes),
                      MakeUintegerChecker<uint32_t>(1, INT32_MAX))
        .AddAttribute("ReplicaSocketReceiveBufferBytes",
                      "Receive buffer of a follower's connection [B], 0: tuned by the system; "
                      "Kafka 3.9, replica.socket.receive.buffer.bytes",
                      UintegerValue(65'536),
                      MakeUintegerAccessor(&QueueBroker::m_replicaReceiveBuffer),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("ReplicaFetchBackoff",
                      "After an error a follower waits so long [s]; Kafka 3.9, "
                      "replica.fetch.backoff.ms",
                      TimeValue(Seconds(1)),
                      MakeTimeAccessor(&QueueBroker::m_replicaFetchBackoff),
                      MakeTimeChecker(MilliSeconds(1)));
}

TypeId
QueueBroker::AddTraces(TypeId tid)
{
    return tid
        .AddTraceSource("Appended",
                        "A producer's batch has been appended",
                        MakeTraceSourceAccessor(&QueueBroker::m_appended),
                        "ns3::iotledger::QueueBroker::AppendedTracedCallback")
        .AddTraceSource("Refused",
                        "A producer's batch has been refused",
                        MakeTraceSourceAccessor(&QueueBroker::m_refused),
                        "ns3::iotledger::QueueBroker::RefusedTracedCallback")
        .AddTraceSource("Committed",
                        "The high watermark of a partition led here has risen",
                        MakeTraceSourceAccessor(&QueueBroker::m_committed),
                        "ns3::iotledger::QueueBroker::CommittedTracedCallback")
        .AddTraceSource("IsrChanged",
                        "The in-sync replicas of a partition led here have changed",
                        MakeTraceSourceAccessor(&QueueBroker::m_isrChanged),
                        "ns3::iotledger::QueueBroker::IsrChangedTracedCallback")
        .AddTraceSource("Truncated",
                        "A replica here has dropped records that its leader does not have",
                        MakeTraceSourceAccessor(&QueueBroker::m_truncated),
                        "ns3::iotledger::QueueBroker::TruncatedTracedCallback");
}

void
QueueBroker::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
QueueBroker::SetCluster(const Address& controller, const std::map<int32_t, Address>& brokers)
{
    m_controllerAddress = controller;
    m_brokers = brokers;
}

int32_t
QueueBroker::GetId() const
{
    return m_id;
}

const NodeEnvironment&
QueueBroker::GetEnvironment() const
{
    return m_environment;
}

const QueueReplica*
QueueBroker::GetReplica(const QueuePartitionId& partition) const
{
    const auto found = m_replicas.find(partition);
    return found == m_replicas.end() ? nullptr : &found->second;
}

void
QueueBroker::DoDispose()
{
    StopApplication();
    m_environment = {};
    Application::DoDispose();
}

void
QueueBroker::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    NS_ABORT_MSG_IF(m_brokers.count(m_id) == 0, "QueueBroker: SetCluster has no broker " << m_id);
    const auto name = "broker-" + std::to_string(m_id);
    const auto timeout = MilliSeconds(CONTROLLER_TIMEOUT_MS);
    m_controller =
        std::make_unique<QueueConnection>(m_environment, m_controllerAddress, name, timeout);
    m_reports =
        std::make_unique<QueueConnection>(m_environment, m_controllerAddress, name, timeout);
    QueueFollower::Settings fetch;
    fetch.waitMax = m_replicaFetchWaitMax;
    fetch.maxBytes = m_replicaFetchMaxBytes;
    fetch.backoff = m_replicaFetchBackoff;
    fetch.receiveBuffer = m_replicaReceiveBuffer;
    m_follower = std::make_unique<QueueFollower>(m_environment, m_id, m_replicas, m_brokers, fetch);
    m_follower->SetTruncatedCallback(
        [this](const QueuePartitionId& id, int64_t records) { m_truncated(id, records); });
    m_coordinator = std::make_unique<QueueCoordinator>(
        m_id,
        m_initialRebalanceDelay,
        [this](int32_t partition, const auto& records, const auto& done) {
            StoreOffsets(partition, records, done);
        });
    m_coordinator->SetSessionTimeouts(m_minSessionTimeout, m_maxSessionTimeout);
    m_server.SetRequestCost(m_requestCost);
    m_server.SetBuffers({m_sendBuffer, m_receiveBuffer});
    m_server.Start(m_environment, PORT, [this](const auto& frame, const auto& answer) {
        Handle(frame, answer);
    });
    IOT_LOG_INFO(QueueBroker, "broker " << m_id << " started");
    m_metadataOffset = 0;
    FetchMetadata();
    SendHeartbeat();
    m_lagCheck = Simulator::Schedule(m_replicaLagTimeMax / 2, &QueueBroker::CheckLag, this);
    m_retentionCheck = Simulator::Schedule(m_retentionCheckInterval, &QueueBroker::DeleteOld, this);
}

void
QueueBroker::StopApplication()
{
    m_state.Stop();
    Drop();
}

void
QueueBroker::Drop()
{
    m_server.Stop();
    m_purgatory.Clear();
    m_sessions.Clear();
    m_controller.reset();
    m_reports.reset();
    m_follower.reset();
    m_coordinator.reset();
    m_metadataRetry.Cancel();
    m_heartbeat.Cancel();
    m_lagCheck.Cancel();
    m_retentionCheck.Cancel();
    if (m_leaving)
    {
        m_leaving->exit.Cancel();
        m_leaving.reset();
    }
}

void
QueueBroker::Crash()
{
    if (!m_state.Crash())
    {
        return;
    }
    Drop();
    m_environment.process->Kill();
    m_partitions.clear();
    for (auto& [id, replica] : m_replicas)
    {
        replica.Forget();
    }
}

void
QueueBroker::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
QueueBroker::Shutdown(const std::function<void()>& exited)
{
    if (!m_reports || m_partitions.empty()) // it does not run, or is still starting
    {
        Crashable::Shutdown(exited);
        return;
    }
    m_leaving = Leaving{exited, EventId()};
    ExitAfter(MilliSeconds(SHUTDOWN_TIMEOUT_MS));
    m_heartbeat.Cancel();
    SendHeartbeat();
}

void
QueueBroker::TakeShutdownAnswer(const std::optional<QueueBrokerHeartbeatResponse>& response)
{
    Time pause = m_heartbeatInterval;
    if (!response || response->error != QueueError::NONE)
    {
        pause = GetQueueBackoff(MilliSeconds(HEARTBEAT_BACKOFF_MS),
                                MilliSeconds(HEARTBEAT_BACKOFF_MAX_MS),
                                ++m_leaving->failures);
    }
    else if (response->shouldShutDown)
    {
        ExitAfter(Time()); // the caller is a connection, which is dropped then
        return;
    }
    else
    {
        m_leaving->failures = 0;
        pause = std::exchange(m_leaving->wasAnswered, true) ? pause
                                                            : MilliSeconds(SECOND_HEARTBEAT_MS);
    }
    m_heartbeat = Simulator::Schedule(pause, &QueueBroker::SendHeartbeat, this);
}

void
QueueBroker::ExitAfter(Time delay)
{
    m_leaving->exit.Cancel();
    m_leaving->exit = Simulator::Schedule(delay, [this] {
        const auto exited = m_leaving->exited;
        Crash();
        m_environment.disk->WriteAndSync(0, exited);
    });
}

void
QueueBroker::FetchMetadata()
{
    QueueFetchRequest request;
    request.replicaId = m_id;
    request.maxWaitMs = CONTROLLER_FETCH_WAIT_MS;
    request.partitions[{QueuePartitionChange::LOG, 0}].fetchOffset = m_metadataOffset;
    m_controller->Send(request, [this](const auto& response) { TakeMetadata(response); });
}

void
QueueBroker::TakeMetadata(const std::optional<QueueFetchResponse>& response)
{
    if (!response || response->partitions.empty())
    {
        m_metadataRetry = Simulator::Schedule(MilliSeconds(CONTROLLER_BACKOFF_MS),
                                              &QueueBroker::FetchMetadata,
                                              this);
        return;
    }
    QueuePartitionMap<QueuePartitionState> changed; // only the last change of each counts
    for (const auto& record :
         QueueRecordBatch::ReadRecords(response->partitions.begin()->second.records))
    {
        if (const auto change = DecodeQueueBody<QueuePartitionChange>(record.value))
        {
            changed[change->id] = change->state;
        }
        m_metadataOffset = record.offset + 1;
    }
    for (const auto& [id, state] : changed)
    {
        Apply(id, state);
    }
    m_coordinator->SetPartitions(CountPartitions(QueueCoordinator::TOPIC));
    FetchMetadata();
}

void
QueueBroker::Apply(const QueuePartitionId& id, const QueuePartitionState& state)
{
    m_partitions[id] = state;
    if (std::find(state.replicas.begin(), state.replicas.end(), m_id) == state.replicas.end())
    {
        return;
    }
    auto& replica = GetOrMakeReplica(id);
    const auto inSync = replica.GetState().isr.size();
    if (replica.Apply(state, Simulator::Now()))
    {
        m_follower->Follow(id);
        if (id.topic == QueueCoordinator::TOPIC)
        {
            Coordinate(id.index, replica);
        }
    }
    if (m_leaving && std::find(state.isr.begin(), state.isr.end(), m_id) == state.isr.end())
    {
        m_follower->Unfollow(id);
    }
    if (replica.IsLeader() && state.isr.size() != inSync)
    {
        IOT_LOG_INFO(QueueBroker, "a partition has " << state.isr.size() << " in-sync replicas");
        m_isrChanged(id, static_cast<uint32_t>(state.isr.size()));
    }
    NoteCommitted(id, replica);
    m_purgatory.Check(id);
}

QueueReplica&
QueueBroker::GetOrMakeReplica(const QueuePartitionId& partition)
{
    QueueReplica::Settings settings;
    settings.log.segmentBytes = m_segmentBytes;
    settings.log.segmentMs = m_roll.GetMilliSeconds();
    settings.minInsyncReplicas = m_minInsyncReplicas;
    settings.lagTimeMax = m_replicaLagTimeMax;
    if (partition.topic == QueueCoordinator::TOPIC)
    {
        settings.log.retentionMs = -1; // offsets are kept until others replace them
    }
    else
    {
        settings.log.retentionBytes = m_retentionBytes;
        settings.log.retentionMs = m_retention.GetMilliSeconds();
    }
    return m_replicas.emplace(partition, QueueReplica(m_id, settings)).first->second;
}

void
QueueBroker::Coordinate(int32_t partition, const QueueReplica& replica)
{
    if (!replica.IsLeader())
    {
        m_coordinator->Resign(partition);
        return;
    }
    const auto& log = replica.GetLog();
    m_coordinator->Lead(
        partition,
        QueueRecordBatch::ReadRecords(log.Read(log.GetStart(), log.GetEnd(), log.GetSize())));
}

uint32_t
QueueBroker::CountPartitions(const std::string& topic) const
{
    return static_cast<uint32_t>(std::distance(m_partitions.lower_bound({topic, 0}),
                                               m_partitions.upper_bound({topic, INT32_MAX})));
}

void
QueueBroker::SendHeartbeat()
{
    QueueBrokerHeartbeatRequest request;
    request.brokerId = m_id;
    request.metadataOffset = m_metadataOffset;
    if (m_leaving)
    {
        request.wantShutDown = true;
        m_reports->Send(request, [this](const auto& response) { TakeShutdownAnswer(response); });
        return;
    }
    m_reports->Send(request, [](const auto&) {});
    m_heartbeat = Simulator::Schedule(m_heartbeatInterval, &QueueBroker::SendHeartbeat, this);
}

void
QueueBroker::CheckLag()
{
    for (auto& [id, replica] : m_replicas)
    {
        CheckIsr(id, replica);
    }
    m_lagCheck = Simulator::Schedule(m_replicaLagTimeMax / 2, &QueueBroker::CheckLag, this);
}

void
QueueBroker::DeleteOld()
{
    for (auto& [id, replica] : m_replicas)
    {
        replica.DeleteOld(Simulator::Now());
    }
    m_retentionCheck = Simulator::Schedule(m_retentionCheckInterval, &QueueBroker::DeleteOld, this);
}

void
QueueBroker::CheckIsr(const QueuePartitionId& partition, QueueReplica& replica)
{
    const auto isr = replica.ProposeIsr(Simulator::Now());
    if (!isr)
    {
        return;
    }
    QueueAlterPartitionRequest request;
    request.brokerId = m_id;
    const auto& state = replica.GetState();
    request.partitions[partition] = {state.leaderEpoch, *isr, state.partitionEpoch};
    m_reports->Send(request,
                    [&replica](const std::optional<QueueAlterPartitionResponse>& response) {
                        const bool isTaken =
                            response && !response->partitions.empty() &&
                            response->partitions.begin()->second.error == QueueError::NONE;
                        if (!isTaken) // if it is, the controller's log will say so
                        {
                            replica.DropProposal();
                        }
                    });
}

void
QueueBroker::NoteCommitted(const QueuePartitionId& partition, const QueueReplica& replica)
{
    auto& last = m_highWatermarks[partition];
    if (replica.IsLeader() && replica.GetHighWatermark() > last)
    {
        last = replica.GetHighWatermark();
        IOT_LOG_DEBUG(QueueBroker, "a partition is committed up to offset " << last);
        m_committed(partition, last);
    }
}

void
QueueBroker::Handle(const QueueRequestFrame& frame, const QueueServer::Answer& answer)
{
    const auto reply = [&](auto request, auto serve) {
        QueueServer::Read<decltype(request)>(
            frame,
            answer,
            [&](const auto& read, const auto& respond) { respond(serve(read)); });
    };
    switch (frame.api)
    {
    case QueueApi::PRODUCE:
        QueueServer::Read<QueueProduceRequest>(
            frame,
            answer,
            [&](const auto& request, const auto&) { Produce(request, answer); });
        break;
    case QueueApi::FETCH:
        QueueServer::Read<QueueFetchRequest>(
            frame,
            answer,
            [this](const auto& request, const auto& respond) { Fetch(request, respond); });
        break;
    case QueueApi::LIST_OFFSETS:
        reply(QueueListOffsetsRequest(), [this](const auto& read) { return ListOffsets(read); });
        break;
    case QueueApi::METADATA:
        reply(QueueMetadataRequest(), [this](const auto& read) { return DescribeTopics(read); });
        break;
    case QueueApi::INIT_PRODUCER_ID:
        reply(QueueInitProducerIdRequest(), [this](const auto&) { return MakeProducerId(); });
        break;
    case QueueApi::FIND_COORDINATOR:
        reply(QueueFindCoordinatorRequest(),
              [this](const auto& read) { return FindCoordinator(read); });
        break;
    default:
        HandleGroup(frame, answer);
    }
}

void
QueueBroker::HandleGroup(const QueueRequestFrame& frame, const QueueServer::Answer& answer)
{
    auto& groups = *m_coordinator;
    switch (frame.api)
    {
    case QueueApi::JOIN_GROUP:
        QueueServer::Read<QueueJoinGroupRequest>(frame,
                                                 answer,
                                                 [&](const auto& request, const auto& respond) {
                                                     groups.Join(request, frame.clientId, respond);
                                                 });
        break;
    case QueueApi::SYNC_GROUP:
        QueueServer::Read<QueueSyncGroupRequest>(
            frame,
            answer,
            [&](const auto& request, const auto& respond) { groups.Sync(request, respond); });
        break;
    case QueueApi::HEARTBEAT:
        QueueServer::Read<QueueHeartbeatRequest>(
            frame,
            answer,
            [&](const auto& request, const auto& respond) { respond(groups.Heartbeat(request)); });
        break;
    case QueueApi::LEAVE_GROUP:
        QueueServer::Read<QueueLeaveGroupRequest>(
            frame,
            answer,
            [&](const auto& request, const auto& respond) { respond(groups.Leave(request)); });
        break;
    case QueueApi::OFFSET_COMMIT:
        QueueServer::Read<QueueOffsetCommitRequest>(
            frame,
            answer,
            [&](const auto& request, const auto& respond) { groups.Commit(request, respond); });
        break;
    case QueueApi::OFFSET_FETCH:
        QueueServer::Read<QueueOffsetFetchRequest>(
            frame,
            answer,
            [&](const auto& request, const auto& respond) { respond(groups.Fetch(request)); });
        break;
    default:
        answer(std::nullopt);
    }
}

void
QueueBroker::Produce(const QueueProduceRequest& request, const QueueServer::Answer& answer)
{
    QueueProduceResponse response;
    QueuePartitionMap<int64_t> ends;
    bool areTaken = true;
    for (const auto& [id, partition] : request.partitions)
    {
        const auto appended = Append(id, partition.records, request.acks);
        response.partitions[id] = {appended.error, appended.firstOffset};
        if (appended.error == QueueError::NONE)
        {
            ends[id] = appended.nextOffset;
        }
        else
        {
            areTaken = false;
            m_refused(id, appended.error);
        }
    }
    if (request.acks == 0)
    {
        // The producer awaits no answer: a broken connection is all that tells it of an error.
        answer(areTaken ? std::optional<SharedBytes>(SharedBytes()) : std::nullopt);
        return;
    }
    const auto respond = [answer](const QueueProduceResponse& done) {
        answer(EncodeQueueBody(done));
    };
    if (request.acks == 1)
    {
        respond(response);
        return;
    }
    AwaitReplication(ends, response, MilliSeconds(request.timeoutMs), respond);
}

QueueReplica::Appended
QueueBroker::Append(const QueuePartitionId& partition, const SharedBytes& records, int16_t acks)
{
    const auto found = m_replicas.find(partition);
    if (found == m_replicas.end())
    {
        return {m_partitions.count(partition) > 0 ? QueueError::NOT_LEADER_OR_FOLLOWER
                                                  : QueueError::UNKNOWN_TOPIC_OR_PARTITION};
    }
    const auto batches = QueueRecordBatch::Split(records);
    if (!batches || batches->size() != 1)
    {
        return {QueueError::CORRUPT_MESSAGE};
    }
    if (records.GetSize() > m_messageMaxBytes)
    {
        return {QueueError::MESSAGE_TOO_LARGE};
    }
    auto& replica = found->second;
    const auto appended = replica.Append(batches->front(), acks, Simulator::Now());
    if (appended.bytes > 0)
    {
        m_environment.disk->Write(appended.bytes, nullptr);
        m_appended(partition,
                   appended.firstOffset,
                   static_cast<uint32_t>(batches->front().GetCount()),
                   appended.bytes);
        NoteCommitted(partition, replica);
        m_purgatory.Check(partition);
    }
    return appended;
}

void
QueueBroker::AwaitReplication(const QueuePartitionMap<int64_t>& ends,
                              QueueProduceResponse response,
                              Time timeout,
                              std::function<void(const QueueProduceResponse&)> answer)
{
    std::vector<QueuePartitionId> partitions;
    for (const auto& [id, end] : ends)
    {
        partitions.push_back(id);
    }
    m_purgatory.Add(partitions,
                    timeout,
                    [this, ends, response = std::move(response), answer = std::move(answer)](
                        bool isLast) mutable {
                        for (const auto& [id, end] : ends)
                        {
                            const auto acknowledgement = m_replicas.at(id).GetAcknowledgement(end);
                            if (!acknowledgement && !isLast)
                            {
                                return false;
                            }
                            response.partitions[id].error =
                                acknowledgement.value_or(QueueError::REQUEST_TIMED_OUT);
                        }
                        answer(response);
                        return true;
                    });
}

void
QueueBroker::Fetch(const QueueFetchRequest& received, const Respond& respond)
{
    auto request = received;
    QueueFetchResponse refusal;
    refusal.error = m_sessions.Complete(request, Simulator::Now());
    if (refusal.error != QueueError::NONE)
    {
        respond(refusal);
        return;
    }
    std::vector<QueuePartitionId> partitions;
    for (const auto& [id, fetch] : request.partitions)
    {
        partitions.push_back(id);
        const auto found = m_replicas.find(id);
        if (request.replicaId < 0 || found == m_replicas.end())
        {
            continue;
        }
        auto& replica = found->second;
        const auto checked = replica.CheckFetch(request.replicaId, fetch);
        if (checked.error == QueueError::NONE && !checked.divergingEpoch)
        {
            replica.NoteFetch(request.replicaId, fetch.fetchOffset, Simulator::Now());
            NoteCommitted(id, replica);
            m_purgatory.Check(id);
            const auto& isr = replica.GetState().isr;
            if (std::find(isr.begin(), isr.end(), request.replicaId) == isr.end())
            {
                CheckIsr(id, replica);
            }
        }
    }
    m_purgatory.Add(
        partitions,
        MilliSeconds(request.maxWaitMs),
        [this, request, respond](bool isLast) { return TryFetch(request, respond, isLast); });
}

bool
QueueBroker::TryFetch(const QueueFetchRequest& request, const Respond& respond, bool isLast)
{
    QueueFetchResponse response;
    bool isUrgent = isLast;
    uint64_t available = 0; // [B]
    for (const auto& [id, fetch] : request.partitions)
    {
        auto& partition = response.partitions[id];
        const auto* replica = GetReplica(id);
        if (!replica)
        {
            partition.error = QueueError::UNKNOWN_TOPIC_OR_PARTITION;
            isUrgent = true;
            continue;
        }
        partition = replica->CheckFetch(request.replicaId, fetch);
        if (partition.error != QueueError::NONE || partition.divergingEpoch)
        {
            isUrgent = true;
            continue;
        }
        available += replica->GetLog().Measure(fetch.fetchOffset,
                                               replica->GetReadableEnd(request.replicaId),
                                               fetch.partitionMaxBytes);
    }
    if (!isUrgent && available < static_cast<uint64_t>(request.minBytes))
    {
        return false;
    }
    int64_t left = request.maxBytes;
    for (auto& [id, partition] : response.partitions)
    {
        const auto& fetch = request.partitions.at(id);
        if (partition.error == QueueError::NONE && !partition.divergingEpoch && left > 0)
        {
            const auto* replica = GetReplica(id);
            partition.records =
                replica->GetLog().Read(fetch.fetchOffset,
                                       replica->GetReadableEnd(request.replicaId),
                                       std::min<int64_t>(left, fetch.partitionMaxBytes));
            left -= static_cast<int64_t>(partition.records.GetSize());
        }
    }
    m_sessions.Shorten(request, response);
    respond(response);
    return true;
}

QueueListOffsetsResponse
QueueBroker::ListOffsets(const QueueListOffsetsRequest& request) const
{
    QueueListOffsetsResponse response;
    for (const auto& [id, wanted] : request.partitions)
    {
        const auto* replica = GetReplica(id);
        if (!replica || !replica->IsLeader())
        {
            response.partitions[id].error = QueueError::NOT_LEADER_OR_FOLLOWER;
            continue;
        }
        response.partitions[id].offset = wanted.timestamp == QueueListOffsetsRequest::EARLIEST
                                             ? replica->GetLog().GetStart()
                                             : replica->GetHighWatermark();
    }
    return response;
}

QueueMetadataResponse
QueueBroker::DescribeTopics(const QueueMetadataRequest& request) const
{
    QueueMetadataResponse response;
    for (const auto& [id, address] : m_brokers)
    {
        const auto host = QueueHost::FromAddress(address);
        response.brokers.push_back({id, host.name, host.port});
    }
    for (const auto& wanted : request.topics)
    {
        auto& topic = response.topics.emplace_back();
        topic.name = wanted.name;
        const auto end = m_partitions.upper_bound({wanted.name, INT32_MAX});
        for (auto at = m_partitions.lower_bound({wanted.name, 0}); at != end; ++at)
        {
            const auto& state = at->second;
            topic.partitions.push_back(
                {state.leader < 0 ? QueueError::LEADER_NOT_AVAILABLE : QueueError::NONE,
                 at->first.index,
                 state.leader,
                 state.leaderEpoch,
                 state.replicas,
                 state.isr});
        }
        topic.error =
            topic.partitions.empty() ? QueueError::UNKNOWN_TOPIC_OR_PARTITION : QueueError::NONE;
    }
    return response;
}

QueueFindCoordinatorResponse
QueueBroker::FindCoordinator(const QueueFindCoordinatorRequest& request) const
{
    const auto count = CountPartitions(QueueCoordinator::TOPIC);
    const auto leader = count == 0
                            ? -1
                            : m_partitions
                                  .at({QueueCoordinator::TOPIC,
                                       QueueCoordinator::GetPartitionOf(request.group, count)})
                                  .leader;
    if (m_brokers.count(leader) == 0)
    {
        return {QueueError::COORDINATOR_NOT_AVAILABLE, -1, "", -1};
    }
    const auto host = QueueHost::FromAddress(m_brokers.at(leader));
    return {QueueError::NONE, leader, host.name, host.port};
}

QueueInitProducerIdResponse
QueueBroker::MakeProducerId()
{
    // A broker's blocks are every n-th one, as if the controller had given them in turn.
    const auto rank = std::distance(m_brokers.begin(), m_brokers.find(m_id));
    const auto block = m_producerIds / PRODUCER_IDS * static_cast<int64_t>(m_brokers.size()) + rank;
    return {QueueError::NONE, block * PRODUCER_IDS + m_producerIds++ % PRODUCER_IDS, 0};
}

void
QueueBroker::StoreOffsets(int32_t partition,
                          const std::vector<QueueRecord>& records,
                          const std::function<void(QueueError)>& done)
{
    const QueuePartitionId id{QueueCoordinator::TOPIC, partition};
    ByteWriter writer;
    QueueRecordBatch(records, {}).WriteTo(writer);
    const auto appended = Append(id, writer.Take(), -1);
    if (appended.error != QueueError::NONE)
    {
        done(appended.error);
        return;
    }
    AwaitReplication({{id, appended.nextOffset}},
                     {},
                     MilliSeconds(OFFSETS_COMMIT_TIMEOUT_MS),
                     [id, done](const QueueProduceResponse& response) {
                         done(response.partitions.at(id).error);
                     });
}

} // namespace iotledger
} // namespace ns3
