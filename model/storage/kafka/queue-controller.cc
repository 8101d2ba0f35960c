/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-controller.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/queue-leadership.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(QueueController);

NS_OBJECT_ENSURE_REGISTERED(QueueController);

TypeId
QueueController::GetTypeId()
{
    static TypeId tid =
        AddTxAndRx(TypeId("ns3::iotledger::QueueController").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<QueueController>()
            .AddAttribute("BrokerSessionTimeout",
                          "After this time without a heartbeat a broker counts as dead [s]; Kafka "
                          "3.9, broker.session.timeout.ms",
                          TimeValue(Seconds(9)),
                          MakeTimeAccessor(&QueueController::m_sessionTimeout),
                          MakeTimeChecker(MilliSeconds(1)))
            .AddTraceSource("LeaderElected",
                            "A partition has another leader, or none",
                            MakeTraceSourceAccessor(&QueueController::m_leaderElected),
                            "ns3::iotledger::QueueController::LeaderElectedTracedCallback")
            .AddTraceSource("BrokerFenced",
                            "A broker counts as dead, or is back",
                            MakeTraceSourceAccessor(&QueueController::m_brokerFenced),
                            "ns3::iotledger::QueueController::BrokerFencedTracedCallback");
    return tid;
}

QueueController::QueueController() = default;

QueueController::~QueueController() = default;

void
QueueController::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
QueueController::SetBrokers(const std::vector<int32_t>& brokers)
{
    m_brokers = brokers;
    m_leadership = std::make_unique<QueueLeadership>(brokers);
}

void
QueueController::AddTopic(const std::string& topic, uint32_t partitions, uint32_t replicas)
{
    m_leadership->AddTopic(topic, partitions, replicas);
}

const QueueLeadership&
QueueController::GetLeadership() const
{
    return *m_leadership;
}

void
QueueController::Crash()
{
    m_state.Crash();
    Drop();
}

void
QueueController::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
QueueController::DoDispose()
{
    StopApplication();
    m_environment = {};
    Application::DoDispose();
}

void
QueueController::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    NS_ABORT_MSG_IF(!m_leadership, "QueueController: SetBrokers has not been called");
    std::vector<QueuePartitionId> all;
    for (const auto& [id, partition] : m_leadership->GetPartitions())
    {
        all.push_back(id);
    }
    if (m_log.GetEnd() == 0) // else it restarts
    {
        Publish(all);
    }
    for (const auto broker : m_brokers)
    {
        AwaitHeartbeat(broker);
    }
    m_server.Start(m_environment, PORT, [this](const auto& frame, const auto& answer) {
        Handle(frame, answer);
    });
}

void
QueueController::StopApplication()
{
    m_state.Stop();
    Drop();
}

void
QueueController::Drop()
{
    m_server.Stop();
    m_purgatory.Clear();
    m_offsets.clear();
    for (auto& [broker, session] : m_sessions)
    {
        session.Cancel();
    }
}

void
QueueController::Handle(const QueueRequestFrame& frame, const QueueServer::Answer& answer)
{
    switch (frame.api)
    {
    case QueueApi::FETCH:
        QueueServer::Read<QueueFetchRequest>(frame,
                                             answer,
                                             [this](const auto& request, const auto& respond) {
                                                 m_purgatory.Add(
                                                     {{QueuePartitionChange::LOG, 0}},
                                                     MilliSeconds(request.maxWaitMs),
                                                     [this, request, respond](bool isLast) {
                                                         return TryFetch(request, respond, isLast);
                                                     });
                                             });
        break;
    case QueueApi::BROKER_HEARTBEAT:
        QueueServer::Read<QueueBrokerHeartbeatRequest>(
            frame,
            answer,
            [this](const auto& request, const auto& respond) { respond(HearFrom(request)); });
        break;
    case QueueApi::ALTER_PARTITION:
        QueueServer::Read<QueueAlterPartitionRequest>(
            frame,
            answer,
            [this](const auto& request, const auto& respond) { respond(Alter(request)); });
        break;
    default:
        answer(std::nullopt);
    }
}

bool
QueueController::TryFetch(const QueueFetchRequest& request,
                          const std::function<void(const QueueFetchResponse&)>& answer,
                          bool isLast) const
{
    const auto wanted = request.partitions.find({QueuePartitionChange::LOG, 0});
    const auto offset = wanted == request.partitions.end() ? 0 : wanted->second.fetchOffset;
    if (offset >= m_log.GetEnd() && !isLast)
    {
        return false;
    }
    QueueFetchResponse response;
    auto& partition = response.partitions[{QueuePartitionChange::LOG, 0}];
    partition.highWatermark = m_log.GetEnd();
    partition.logStartOffset = m_log.GetStart();
    partition.records = m_log.Read(offset, m_log.GetEnd(), request.maxBytes);
    answer(response);
    return true;
}

QueueBrokerHeartbeatResponse
QueueController::HearFrom(const QueueBrokerHeartbeatRequest& request)
{
    if (m_sessions.count(request.brokerId) == 0)
    {
        return {QueueError::INELIGIBLE_REPLICA, true};
    }
    AwaitHeartbeat(request.brokerId);
    m_offsets[request.brokerId] = request.metadataOffset;
    if (request.wantShutDown)
    {
        const bool mayShutDown = MayShutDown(request.brokerId);
        return {QueueError::NONE, mayShutDown, mayShutDown};
    }
    if (m_leaving.count(request.brokerId) > 0) // it was killed meanwhile, and has restarted
    {
        Fence(request.brokerId);
    }
    if (m_leadership->IsFenced(request.brokerId) && request.metadataOffset >= m_log.GetEnd())
    {
        const auto changed = m_leadership->Unfence(request.brokerId);
        IOT_LOG_DEBUG(QueueController, "unfenced broker " << request.brokerId);
        m_brokerFenced(request.brokerId, false);
        Publish(changed);
    }
    return {QueueError::NONE, m_leadership->IsFenced(request.brokerId)};
}

bool
QueueController::MayShutDown(int32_t broker)
{
    const auto& partitions = m_leadership->GetPartitions();
    if (std::any_of(partitions.begin(), partitions.end(), [broker](const auto& partition) {
            return partition.second.leader == broker;
        }))
    {
        Publish(m_leadership->Fence(broker));
        m_leaving[broker] = m_log.GetEnd();
        return false;
    }
    const auto leaving = m_leaving.find(broker);
    const auto isBehind = [&](int32_t other) {
        return !m_leadership->IsFenced(other) && m_offsets[other] < leaving->second;
    };
    if (leaving != m_leaving.end() && std::any_of(m_brokers.begin(), m_brokers.end(), isBehind))
    {
        return false;
    }
    Fence(broker);
    return true;
}

QueueAlterPartitionResponse
QueueController::Alter(const QueueAlterPartitionRequest& request)
{
    QueueAlterPartitionResponse response;
    std::vector<QueuePartitionId> changed;
    for (const auto& [id, proposal] : request.partitions)
    {
        response.partitions[id] = m_leadership->Alter(request.brokerId, id, proposal);
        if (response.partitions[id].error == QueueError::NONE)
        {
            changed.push_back(id);
        }
    }
    Publish(changed);
    return response;
}

void
QueueController::AwaitHeartbeat(int32_t broker)
{
    m_sessions[broker].Cancel();
    m_sessions[broker] =
        Simulator::Schedule(m_sessionTimeout, &QueueController::Fence, this, broker);
}

void
QueueController::Fence(int32_t broker)
{
    if (m_leaving.erase(broker) == 0 && m_leadership->IsFenced(broker))
    {
        return; // it has not come back since its last session ended
    }
    const auto changed = m_leadership->Fence(broker);
    IOT_LOG_INFO(QueueController, "fenced broker " << broker);
    m_brokerFenced(broker, true);
    Publish(changed);
}

void
QueueController::Publish(const std::vector<QueuePartitionId>& changed)
{
    if (changed.empty())
    {
        return;
    }
    std::vector<QueueRecord> records;
    for (const auto& id : changed)
    {
        const auto& partition = m_leadership->GetPartitions().at(id);
        QueueRecord record;
        record.value = EncodeQueueBody(QueuePartitionChange{id, partition});
        record.timestamp = Simulator::Now().GetMilliSeconds();
        records.push_back(record);
        const auto known = m_leaders.find(id);
        if (known == m_leaders.end() || known->second != partition.leader)
        {
            m_leaders[id] = partition.leader;
            IOT_LOG_INFO(QueueController,
                         "elected broker " << partition.leader << " as the leader of a partition");
            m_leaderElected(id, partition.leader, partition.leaderEpoch);
        }
    }
    QueueRecordBatch batch(records, {});
    batch.Place(m_log.GetEnd(), 0);
    m_log.Append(batch);
    m_environment.disk->WriteAndSync(batch.GetSize(), nullptr);
    m_purgatory.Check({QueuePartitionChange::LOG, 0});
}

} // namespace iotledger
} // namespace ns3
