/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-consumer.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/class-log.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(QueueConsumer);

namespace
{

/// How much longer than the rebalance itself the answer to a JoinGroup may take: Kafka 3.9,
/// AbstractCoordinator.java (JOIN_GROUP_TIMEOUT_LAPSE).
constexpr int64_t JOIN_LAPSE_MS = 5000;

// Positions that are no offsets.
constexpr int64_t UNKNOWN_POSITION = -1; //!< also what a group has that has committed nothing
constexpr int64_t ASKED_POSITION = -2;   //!< a broker is being asked for it

} // namespace

NS_OBJECT_ENSURE_REGISTERED(QueueConsumer);

TypeId
QueueConsumer::GetTypeId()
{
    static TypeId tid =
        AddFetch(
            AddGroup(AddTxAndRx(TypeId("ns3::iotledger::QueueConsumer").SetParent<Application>())
                         .SetGroupName("IotLedger")
                         .AddConstructor<QueueConsumer>()))
            .AddAttribute("ClientId",
                          "Name that stands in every request; Kafka 3.9, client.id",
                          StringValue("consumer"),
                          MakeStringAccessor(&QueueConsumer::m_clientId),
                          MakeStringChecker())
            .AddTraceSource("Received",
                            "A record has come",
                            MakeTraceSourceAccessor(&QueueConsumer::m_receivedTrace),
                            "ns3::iotledger::QueueConsumer::ReceivedTracedCallback")
            .AddTraceSource("Assigned",
                            "The group has given this member its partitions",
                            MakeTraceSourceAccessor(&QueueConsumer::m_assigned),
                            "ns3::iotledger::QueueConsumer::AssignedTracedCallback")
            .AddTraceSource("Refused",
                            "The group does not take this member, which gives up",
                            MakeTraceSourceAccessor(&QueueConsumer::m_refused),
                            "ns3::iotledger::QueueConsumer::RefusedTracedCallback");
    return tid;
}

TypeId
QueueConsumer::AddGroup(TypeId tid)
{
    return tid
        .AddAttribute("GroupId",
                      "The consumer group; Kafka 3.9, group.id",
                      StringValue("group"),
                      MakeStringAccessor(&QueueConsumer::m_groupId),
                      MakeStringChecker())
        .AddAttribute("SessionTimeout",
                      "Time without a heartbeat after which a consumer is removed from its group "
                      "[s]. By default, the queue's brokers accept timeouts from 6 s to 30 min "
                      "(their ns-3 attributes GroupMinSessionTimeout and GroupMaxSessionTimeout). "
                      "Source: Kafka 3.9, session.timeout.ms.",
                      TimeValue(Seconds(45)),
                      MakeTimeAccessor(&QueueConsumer::m_sessionTimeout),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("HeartbeatInterval",
                      "Time between two heartbeats [s]; Kafka 3.9, heartbeat.interval.ms",
                      TimeValue(Seconds(3)),
                      MakeTimeAccessor(&QueueConsumer::m_heartbeatInterval),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("MaxPollInterval",
                      "How long a rebalance waits for this member [s]; Kafka 3.9, "
                      "max.poll.interval.ms",
                      TimeValue(Minutes(5)),
                      MakeTimeAccessor(&QueueConsumer::m_maxPollInterval),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("EnableAutoCommit",
                      "Whether it commits how far it has read; Kafka 3.9, enable.auto.commit",
                      BooleanValue(true),
                      MakeBooleanAccessor(&QueueConsumer::m_enableAutoCommit),
                      MakeBooleanChecker())
        .AddAttribute("AutoCommitInterval",
                      "Time between two commits [s]; Kafka 3.9, auto.commit.interval.ms",
                      TimeValue(Seconds(5)),
                      MakeTimeAccessor(&QueueConsumer::m_autoCommitInterval),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("AutoOffsetReset",
                      "Where a group begins that has committed nothing: earliest or latest; Kafka "
                      "3.9, auto.offset.reset",
                      StringValue("latest"),
                      MakeStringAccessor(&QueueConsumer::m_autoOffsetReset),
                      MakeStringChecker());
}

TypeId
QueueConsumer::AddFetch(TypeId tid)
{
    return tid
        .AddAttribute("FetchMinBytes",
                      "How much a broker waits for [B]; Kafka 3.9, fetch.min.bytes",
                      UintegerValue(1),
                      MakeUintegerAccessor(&QueueConsumer::m_fetchMinBytes),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("FetchMaxWait",
                      "How long it waits for that [s]; Kafka 3.9, fetch.max.wait.ms",
                      TimeValue(MilliSeconds(500)),
                      MakeTimeAccessor(&QueueConsumer::m_fetchMaxWait),
                      MakeTimeChecker(Time()))
        .AddAttribute("FetchMaxBytes",
                      "Most that a broker sends at a time [B]; Kafka 3.9, fetch.max.bytes",
                      UintegerValue(52'428'800),
                      MakeUintegerAccessor(&QueueConsumer::m_fetchMaxBytes),
                      MakeUintegerChecker<uint32_t>(1, INT32_MAX))
        .AddAttribute("MaxPartitionFetchBytes",
                      "Most that it sends of a partition [B]; Kafka 3.9, "
                      "max.partition.fetch.bytes",
                      UintegerValue(1'048'576),
                      MakeUintegerAccessor(&QueueConsumer::m_maxPartitionFetchBytes),
                      MakeUintegerChecker<uint32_t>(1, INT32_MAX))
        .AddAttribute("SendBufferBytes",
                      "Send buffer of a connection [B], 0: tuned by the system; Kafka 3.9, "
                      "send.buffer.bytes",
                      UintegerValue(131'072),
                      MakeUintegerAccessor(&QueueConsumer::m_sendBuffer),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("ReceiveBufferBytes",
                      "Receive buffer of a connection [B], 0: tuned by the system; Kafka 3.9, "
                      "receive.buffer.bytes",
                      UintegerValue(65'536),
                      MakeUintegerAccessor(&QueueConsumer::m_receiveBuffer),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("RequestTimeout",
                      "How long an answer may take [s]; Kafka 3.9, request.timeout.ms",
                      TimeValue(Seconds(30)),
                      MakeTimeAccessor(&QueueConsumer::m_requestTimeout),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("RetryBackoff",
                      "Time before a request is repeated [s]; Kafka 3.9, retry.backoff.ms",
                      TimeValue(MilliSeconds(100)),
                      MakeTimeAccessor(&QueueConsumer::m_retryBackoff),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("RetryBackoffMax",
                      "Each further time, that doubles up to this [s]; Kafka 3.9, "
                      "retry.backoff.max.ms",
                      TimeValue(Seconds(1)),
                      MakeTimeAccessor(&QueueConsumer::m_retryBackoffMax),
                      MakeTimeChecker(MilliSeconds(1)));
}

void
QueueConsumer::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
QueueConsumer::SetBootstrapServers(const std::vector<Address>& servers)
{
    m_servers = servers;
}

void
QueueConsumer::Subscribe(const std::vector<std::string>& topics, Received received)
{
    m_topics = topics;
    m_received = std::move(received);
}

QueueAssignment
QueueConsumer::GetAssignment() const
{
    QueueAssignment assignment;
    for (const auto& [id, position] : m_positions)
    {
        assignment.push_back(id);
    }
    return assignment;
}

void
QueueConsumer::DoDispose()
{
    Drop();
    m_received = nullptr;
    m_environment = {};
    Application::DoDispose();
}

void
QueueConsumer::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    NS_ABORT_MSG_IF(m_autoOffsetReset != "latest" && m_autoOffsetReset != "earliest",
                    "QueueConsumer: AutoOffsetReset is '" << m_autoOffsetReset
                                                          << "', not latest or earliest");
    m_client = std::make_unique<QueueClient>(m_environment,
                                             QueueClient::Settings{m_servers,
                                                                   m_clientId,
                                                                   m_requestTimeout,
                                                                   m_retryBackoff,
                                                                   m_retryBackoffMax,
                                                                   {m_sendBuffer, m_receiveBuffer}},
                                             [this] { HandleUpdate(); });
    for (const auto& topic : m_topics)
    {
        m_client->AddTopic(topic);
    }
}

void
QueueConsumer::StopApplication()
{
    m_state.Stop();
    m_isMember ? Leave(&QueueConsumer::Drop) : Drop();
}

void
QueueConsumer::Shutdown(const std::function<void()>& exited)
{
    constexpr int64_t CLOSE_TIMEOUT_MS = 30'000; // Kafka 3.9, ConsumerUtils.java
    if (!m_isMember)
    {
        Crashable::Shutdown(exited);
        return;
    }
    m_exited = exited;
    m_closeTimeout =
        Simulator::Schedule(MilliSeconds(CLOSE_TIMEOUT_MS), &QueueConsumer::Exit, this);
    Leave(&QueueConsumer::Exit);
}

void
QueueConsumer::Exit()
{
    Crashable::Shutdown(std::exchange(m_exited, nullptr));
}

void
QueueConsumer::Leave(void (QueueConsumer::*then)())
{
    m_isMember = false;
    m_heartbeat.Cancel();
    m_commit.Cancel();
    Commit([this, then] {
        QueueLeaveGroupRequest request;
        request.group = m_groupId;
        request.members.push_back({m_memberId});
        m_coordinator->Send(request, [this, then](const auto&) {
            // Its caller is a part of the connection, which is dropped later.
            m_retry.Cancel();
            m_retry = Simulator::ScheduleNow(then, this);
        });
    });
    m_positions.clear();
}

void
QueueConsumer::Crash()
{
    if (m_state.Crash())
    {
        Drop();
        m_environment.process->Kill();
    }
}

void
QueueConsumer::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
QueueConsumer::Drop()
{
    for (auto* event : {&m_retry, &m_heartbeat, &m_commit, &m_closeTimeout})
    {
        event->Cancel();
    }
    m_exited = nullptr;
    m_coordinator.reset();
    m_client.reset();
    m_positions.clear();
    m_fetching.clear();
    m_sessions.clear();
    m_memberId.clear();
    m_isSeeking = false;
    m_isMember = false;
}

void
QueueConsumer::HandleUpdate()
{
    const bool areAllKnown =
        std::all_of(m_topics.begin(), m_topics.end(), [this](const std::string& topic) {
            return m_client->CountPartitions(topic) > 0;
        });
    if (areAllKnown && !m_coordinator && !m_isSeeking)
    {
        FindCoordinator();
    }
    Poll();
}

void
QueueConsumer::Retry(void (QueueConsumer::*step)())
{
    m_retry.Cancel();
    m_retry = Simulator::Schedule(GetQueueBackoff(m_retryBackoff, m_retryBackoffMax, ++m_failures),
                                  step,
                                  this);
}

void
QueueConsumer::FindCoordinator()
{
    m_isSeeking = true;
    m_heartbeat.Cancel();
    m_coordinator.reset();
    m_client->GetAnyBroker().Send(QueueFindCoordinatorRequest{m_groupId},
                                  [this](const auto& response) { TakeCoordinator(response); });
}

void
QueueConsumer::TakeCoordinator(const Maybe<QueueFindCoordinatorResponse>& response)
{
    if (!response || response->error != QueueError::NONE)
    {
        m_client->Refresh();
        Retry(&QueueConsumer::FindCoordinator);
        return;
    }
    m_isSeeking = false;
    m_coordinator =
        std::make_unique<QueueConnection>(m_environment,
                                          QueueHost{response->host, response->port}.ToAddress(),
                                          m_clientId,
                                          m_requestTimeout,
                                          true,
                                          QueueSocketBuffers{m_sendBuffer, m_receiveBuffer});
    // The last coordinator may have gone before it said where the group had got to.
    const auto isAsked = [](const auto& position) { return position.second == ASKED_POSITION; };
    if (m_positions.empty() || std::any_of(m_positions.begin(), m_positions.end(), isAsked))
    {
        Join();
    }
    else
    {
        GoOn();
        SendHeartbeat(); // whose answer tells whether this coordinator knows the member
    }
}

void
QueueConsumer::GoOn()
{
    m_isMember = true;
    m_failures = 0;
    m_heartbeat = Simulator::Schedule(m_heartbeatInterval, &QueueConsumer::SendHeartbeat, this);
    if (m_enableAutoCommit)
    {
        m_commit = Simulator::Schedule(m_autoCommitInterval, &QueueConsumer::CommitSometimes, this);
    }
}

void
QueueConsumer::Join()
{
    m_heartbeat.Cancel();
    m_commit.Cancel();
    m_positions.clear();
    QueueJoinGroupRequest request;
    request.group = m_groupId;
    request.sessionTimeoutMs = static_cast<int32_t>(m_sessionTimeout.GetMilliSeconds());
    request.rebalanceTimeoutMs = static_cast<int32_t>(m_maxPollInterval.GetMilliSeconds());
    request.memberId = m_memberId;
    request.protocols.push_back({"range", EncodeQueueSubscription(m_topics)});
    m_coordinator->Send(
        request,
        [this](const auto& response) { TakeJoin(response); },
        m_maxPollInterval + MilliSeconds(JOIN_LAPSE_MS));
}

void
QueueConsumer::TakeJoin(const Maybe<QueueJoinGroupResponse>& response)
{
    const auto error = response ? response->error : QueueError::NETWORK_EXCEPTION;
    if (error == QueueError::MEMBER_ID_REQUIRED)
    {
        m_memberId = response->memberId;
        Join();
    }
    else if (error != QueueError::NONE)
    {
        HandleGroupError(error);
    }
    else
    {
        m_generation = response->generation;
        Sync(*response);
    }
}

void
QueueConsumer::Sync(const QueueJoinGroupResponse& joined)
{
    QueueSyncGroupRequest request;
    request.group = m_groupId;
    request.generation = m_generation;
    request.memberId = m_memberId;
    if (joined.leader == m_memberId)
    {
        std::map<std::string, std::vector<std::string>> subscriptions;
        std::map<std::string, uint32_t> partitions;
        for (const auto& member : joined.members)
        {
            subscriptions[member.id] =
                DecodeQueueSubscription(member.metadata).value_or(std::vector<std::string>());
            for (const auto& topic : subscriptions[member.id])
            {
                partitions[topic] = m_client->CountPartitions(topic);
            }
        }
        auto parts = AssignQueueRanges(subscriptions, partitions);
        for (const auto& [member, topics] : subscriptions)
        {
            request.assignments.push_back({member, EncodeQueueAssignment(parts[member])});
        }
    }
    m_coordinator->Send(request, [this](const auto& response) { TakeAssignment(response); });
}

void
QueueConsumer::TakeAssignment(const Maybe<QueueSyncGroupResponse>& response)
{
    const auto error = response ? response->error : QueueError::NETWORK_EXCEPTION;
    if (error != QueueError::NONE)
    {
        HandleGroupError(error);
        return;
    }
    const auto assignment = DecodeQueueAssignment(response->assignment).value_or(QueueAssignment());
    IOT_LOG_INFO(QueueConsumer,
                 m_memberId << " was assigned " << assignment.size() << " partitions");
    m_assigned(m_memberId, m_generation, static_cast<uint32_t>(assignment.size()));
    QueueOffsetFetchRequest request;
    request.group = m_groupId;
    for (const auto& id : assignment)
    {
        request.partitions[id] = {};
        m_positions[id] = ASKED_POSITION;
    }
    m_coordinator->Send(request, [this](const auto& committed) { TakeOffsets(committed); });
    GoOn();
}

void
QueueConsumer::TakeOffsets(const Maybe<QueueOffsetFetchResponse>& response)
{
    const auto error = response ? response->error : QueueError::NETWORK_EXCEPTION;
    if (error != QueueError::NONE)
    {
        HandleGroupError(error);
        return;
    }
    for (const auto& [id, committed] : response->partitions)
    {
        const auto position = m_positions.find(id);
        if (position != m_positions.end())
        {
            position->second = committed.offset;
        }
    }
    Poll();
}

void
QueueConsumer::SendHeartbeat()
{
    m_heartbeat.Cancel();
    QueueHeartbeatRequest request;
    request.group = m_groupId;
    request.generation = m_generation;
    request.memberId = m_memberId;
    m_coordinator->Send(request, [this](const Maybe<QueueHeartbeatResponse>& response) {
        const auto error = response ? response->error : QueueError::NETWORK_EXCEPTION;
        if (error != QueueError::NONE && m_isMember)
        {
            HandleGroupError(error);
        }
    });
    m_heartbeat = Simulator::Schedule(m_heartbeatInterval, &QueueConsumer::SendHeartbeat, this);
}

void
QueueConsumer::HandleGroupError(QueueError error)
{
    if (m_exited)
    {
        return; // it does not join again
    }
    m_isMember = false;
    m_heartbeat.Cancel();
    m_commit.Cancel();
    switch (error)
    {
    case QueueError::REBALANCE_IN_PROGRESS:
        Rejoin();
        break;
    case QueueError::UNKNOWN_MEMBER_ID:
    case QueueError::ILLEGAL_GENERATION:
        m_memberId.clear();
        m_positions.clear();
        Retry(&QueueConsumer::Join);
        break;
    case QueueError::INVALID_SESSION_TIMEOUT: // Kafka's consumer ends with an error
        m_refused(error);
        m_retry.Cancel();
        m_retry = Simulator::ScheduleNow(&QueueConsumer::Drop, this); // its connection calls this
        break;
    default: // the coordinator is gone, or is another broker
        m_isSeeking = true;
        Retry(&QueueConsumer::FindCoordinator);
    }
}

void
QueueConsumer::Rejoin()
{
    if (m_enableAutoCommit && !m_positions.empty())
    {
        Commit([this] { Join(); });
    }
    else
    {
        Join();
    }
}

void
QueueConsumer::Commit(std::function<void()> done)
{
    QueueOffsetCommitRequest request;
    request.group = m_groupId;
    request.generation = m_generation;
    request.memberId = m_memberId;
    for (const auto& [id, position] : m_positions)
    {
        if (position >= 0)
        {
            request.partitions[id].offset = position;
        }
    }
    m_coordinator->Send(request, [done = std::move(done)](const auto&) { done(); });
}

void
QueueConsumer::CommitSometimes()
{
    Commit([] {});
    m_commit = Simulator::Schedule(m_autoCommitInterval, &QueueConsumer::CommitSometimes, this);
}

void
QueueConsumer::Poll()
{
    std::map<int32_t, std::vector<QueuePartitionId>> leaders;
    for (const auto& [id, position] : m_positions)
    {
        const auto leader = m_client->GetLeader(id);
        if (leader >= 0 && m_fetching.count(leader) == 0)
        {
            leaders[leader].push_back(id);
        }
    }
    for (const auto& [leader, partitions] : leaders)
    {
        FetchFrom(leader, partitions);
    }
}

void
QueueConsumer::FetchFrom(int32_t leader, const std::vector<QueuePartitionId>& partitions)
{
    QueueFetchRequest request;
    request.maxWaitMs = static_cast<int32_t>(m_fetchMaxWait.GetMilliSeconds());
    request.minBytes = static_cast<int32_t>(m_fetchMinBytes);
    request.maxBytes = static_cast<int32_t>(m_fetchMaxBytes);
    for (const auto& id : partitions)
    {
        if (m_positions.at(id) == UNKNOWN_POSITION)
        {
            ResetOffset(id);
        }
        if (m_positions.at(id) < 0)
        {
            continue;
        }
        auto& partition = request.partitions[id];
        partition.fetchOffset = m_positions.at(id);
        partition.partitionMaxBytes = static_cast<int32_t>(m_maxPartitionFetchBytes);
    }
    if (!request.partitions.empty())
    {
        m_fetching.insert(leader);
        auto message = request;
        m_sessions[leader].Shorten(message);
        m_client->GetBroker(leader).Send(message, [this, leader, request](const auto& response) {
            TakeFetched(leader, request, response);
        });
    }
}

void
QueueConsumer::TakeFetched(int32_t leader,
                           const QueueFetchRequest& request,
                           const Maybe<QueueFetchResponse>& response)
{
    m_fetching.erase(leader);
    m_sessions[leader].Take(response ? &*response : nullptr);
    bool hasFailed = !response;
    for (const auto& [id, wanted] : request.partitions)
    {
        const auto position = m_positions.find(id);
        if (!response || response->partitions.count(id) == 0 || position == m_positions.end() ||
            position->second != wanted.fetchOffset)
        {
            continue; // nothing new, or no longer wanted from there
        }
        const auto& partition = response->partitions.at(id);
        if (partition.error == QueueError::OFFSET_OUT_OF_RANGE)
        {
            position->second = UNKNOWN_POSITION;
        }
        else if (partition.error != QueueError::NONE)
        {
            hasFailed = true;
        }
        else
        {
            TakeRecords(id, partition.records);
        }
    }
    if (hasFailed && m_client)
    {
        m_client->Refresh(); // and then it polls again
    }
    else if (m_client) // the reader has not stopped this consumer
    {
        Poll();
    }
}

void
QueueConsumer::TakeRecords(const QueuePartitionId& partition, const SharedBytes& records)
{
    for (const auto& record : QueueRecordBatch::ReadRecords(records))
    {
        const auto position = m_positions.find(partition);
        if (position == m_positions.end())
        {
            return;
        }
        if (record.offset < position->second)
        {
            continue; // of a batch that begins before the position
        }
        position->second = record.offset + 1;
        IOT_LOG_INFO(QueueConsumer, m_memberId << " consumed offset " << record.offset);
        m_receivedTrace(partition, record.offset, record.timestamp, record.value.GetSize());
        if (m_received)
        {
            m_received(partition, record);
        }
    }
}

void
QueueConsumer::ResetOffset(const QueuePartitionId& partition)
{
    m_positions.at(partition) = ASKED_POSITION;
    QueueListOffsetsRequest request;
    request.partitions[partition].timestamp = m_autoOffsetReset == "earliest"
                                                  ? QueueListOffsetsRequest::EARLIEST
                                                  : QueueListOffsetsRequest::LATEST;
    m_client->GetBroker(m_client->GetLeader(partition))
        .Send(request, [this, partition](const Maybe<QueueListOffsetsResponse>& response) {
            const auto position = m_positions.find(partition);
            if (position == m_positions.end() || position->second != ASKED_POSITION)
            {
                return;
            }
            if (!response || response->partitions.count(partition) == 0 ||
                response->partitions.at(partition).error != QueueError::NONE)
            {
                position->second = UNKNOWN_POSITION;
                m_client->Refresh();
                return;
            }
            position->second = response->partitions.at(partition).offset;
            Poll();
        });
}

} // namespace iotledger
} // namespace ns3
