/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-producer.h"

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

IOT_LOG_COMPONENT_DEFINE(QueueProducer);

namespace
{

/// @return whether a batch that is refused so may be taken later
bool
MayRetryBatch(QueueError error)
{
    return error != QueueError::MESSAGE_TOO_LARGE;
}

} // namespace

NS_OBJECT_ENSURE_REGISTERED(QueueProducer);

TypeId
QueueProducer::GetTypeId()
{
    static TypeId tid = AddTraces(AddDelivery(
        AddTxAndRx(TypeId("ns3::iotledger::QueueProducer").SetParent<Application>())
            .SetGroupName("IotLedger")
            .AddConstructor<QueueProducer>()
            .AddAttribute("ClientId",
                          "Name that stands in every request; Kafka 3.9, client.id",
                          StringValue(""),
                          MakeStringAccessor(&QueueProducer::m_clientId),
                          MakeStringChecker())
            .AddAttribute("BatchSize",
                          "A batch of this size leaves at once [B]; Kafka 3.9, batch.size",
                          UintegerValue(16384),
                          MakeUintegerAccessor(&QueueProducer::m_batchSize),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Linger",
                          "How long a batch waits for further records [s]; Kafka 3.9, linger.ms",
                          TimeValue(Time()),
                          MakeTimeAccessor(&QueueProducer::m_linger),
                          MakeTimeChecker(Time()))
            .AddAttribute("MaxRequestSize",
                          "Most record bytes of a request; a record that is larger by itself is "
                          "refused [B]; Kafka 3.9, max.request.size",
                          UintegerValue(1'048'576),
                          MakeUintegerAccessor(&QueueProducer::m_maxRequestSize),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("MaxInFlightRequestsPerConnection",
                          "How many requests may wait for their answers; Kafka 3.9, "
                          "max.in.flight.requests.per.connection",
                          UintegerValue(5),
                          MakeUintegerAccessor(&QueueProducer::m_maxInFlight),
                          MakeUintegerChecker<uint32_t>(1))));
    return tid;
}

TypeId
QueueProducer::AddDelivery(TypeId tid)
{
    return tid
        .AddAttribute("Acks",
                      "Which replicas must have a record before the producer considers it sent: 1 "
                      "(the leader) or all (the in-sync replicas), as with acks in Kafka 3.9. Only "
                      "C++ programs can set 0 (no acknowledgement).",
                      StringValue("all"),
                      MakeStringAccessor(&QueueProducer::SetAcks, &QueueProducer::GetAcks),
                      MakeStringChecker())
        .AddAttribute("EnableIdempotence",
                      "Whether records are numbered, so that none comes twice; without effect "
                      "unless Acks is all; Kafka 3.9, enable.idempotence",
                      BooleanValue(true),
                      MakeBooleanAccessor(&QueueProducer::m_enableIdempotence),
                      MakeBooleanChecker())
        .AddAttribute("Retries",
                      "How often a batch is sent again; Kafka 3.9, retries",
                      UintegerValue(INT32_MAX),
                      MakeUintegerAccessor(&QueueProducer::m_retries),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("RetryBackoff",
                      "Time before a batch is sent again [s]; Kafka 3.9, retry.backoff.ms",
                      TimeValue(MilliSeconds(100)),
                      MakeTimeAccessor(&QueueProducer::m_retryBackoff),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("RetryBackoffMax",
                      "Each further time, that doubles up to this [s]; Kafka 3.9, "
                      "retry.backoff.max.ms",
                      TimeValue(Seconds(1)),
                      MakeTimeAccessor(&QueueProducer::m_retryBackoffMax),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("MaxBlock",
                      "How long a record waits until its topic is known [s]; Kafka 3.9, "
                      "max.block.ms",
                      TimeValue(Seconds(60)),
                      MakeTimeAccessor(&QueueProducer::m_maxBlock),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("SendBufferBytes",
                      "Send buffer of a connection [B], 0: tuned by the system; Kafka 3.9, "
                      "send.buffer.bytes",
                      UintegerValue(131'072),
                      MakeUintegerAccessor(&QueueProducer::m_sendBuffer),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("ReceiveBufferBytes",
                      "Receive buffer of a connection [B], 0: tuned by the system; Kafka 3.9, "
                      "receive.buffer.bytes",
                      UintegerValue(32'768),
                      MakeUintegerAccessor(&QueueProducer::m_receiveBuffer),
                      MakeUintegerChecker<uint32_t>(0, INT32_MAX))
        .AddAttribute("RequestTimeout",
                      "How long an answer may take [s]; Kafka 3.9, request.timeout.ms",
                      TimeValue(Seconds(30)),
                      MakeTimeAccessor(&QueueProducer::m_requestTimeout),
                      MakeTimeChecker(MilliSeconds(1)))
        .AddAttribute("DeliveryTimeout",
                      "Timeout for delivering a record [s]; Kafka 3.9, delivery.timeout.ms",
                      TimeValue(Minutes(2)),
                      MakeTimeAccessor(&QueueProducer::m_deliveryTimeout),
                      MakeTimeChecker(MilliSeconds(1)));
}

TypeId
QueueProducer::AddTraces(TypeId tid)
{
    return tid
        .AddTraceSource("Sent",
                        "A batch has been sent",
                        MakeTraceSourceAccessor(&QueueProducer::m_sent),
                        "ns3::iotledger::QueueProducer::SentTracedCallback")
        .AddTraceSource("Acknowledged",
                        "A record is in the queue",
                        MakeTraceSourceAccessor(&QueueProducer::m_acknowledged),
                        "ns3::iotledger::QueueProducer::AcknowledgedTracedCallback")
        .AddTraceSource("Failed",
                        "A record is abandoned",
                        MakeTraceSourceAccessor(&QueueProducer::m_failed),
                        "ns3::iotledger::QueueProducer::FailedTracedCallback");
}

void
QueueProducer::SetAcks(std::string acks)
{
    NS_ABORT_MSG_IF(acks != "0" && acks != "1" && acks != "all" && acks != "-1",
                    "QueueProducer: Acks is '" << acks << "', not 0, 1 or all");
    m_acks = acks == "0" ? 0 : acks == "1" ? 1 : -1;
}

std::string
QueueProducer::GetAcks() const
{
    return m_acks < 0 ? "all" : std::to_string(m_acks);
}

bool
QueueProducer::IsIdempotent() const
{
    return m_enableIdempotence && m_acks < 0;
}

void
QueueProducer::SetEnvironment(const NodeEnvironment& environment)
{
    m_environment = environment;
    m_environment.transport = Tap(environment.transport);
}

void
QueueProducer::SetBootstrapServers(const std::vector<Address>& servers)
{
    m_servers = servers;
}

std::size_t
QueueProducer::GetWaiting() const
{
    return m_waiting;
}

int64_t
QueueProducer::AssignStreams(int64_t first)
{
    m_random->SetStream(first);
    return 1;
}

void
QueueProducer::Crash()
{
    if (!m_state.Crash())
    {
        return;
    }
    m_run.Cancel();
    m_client.reset();
    m_partitioners.clear();
    m_unplaced.clear();
    m_refused.clear();
    m_batches.clear();
    m_id = {};
    m_isAskingForId = false;
    m_waiting = 0;
}

void
QueueProducer::Restart()
{
    if (m_state.Restart())
    {
        StartApplication();
    }
}

void
QueueProducer::DoDispose()
{
    StopApplication();
    m_unplaced.clear();
    m_refused.clear();
    m_batches.clear();
    m_environment = {};
    Application::DoDispose();
}

void
QueueProducer::StartApplication()
{
    if (!m_state.Start())
    {
        return;
    }
    m_client = std::make_unique<QueueClient>(m_environment,
                                             QueueClient::Settings{m_servers,
                                                                   m_clientId,
                                                                   m_requestTimeout,
                                                                   m_retryBackoff,
                                                                   m_retryBackoffMax,
                                                                   {m_sendBuffer, m_receiveBuffer}},
                                             [this] {
                                                 PlaceWaiting();
                                                 Wake(Simulator::Now());
                                             });
    for (auto& [topic, records] : m_unplaced)
    {
        m_client->AddTopic(topic);
        for (auto& pending : records)
        {
            pending.placeBefore = Simulator::Now() + m_maxBlock;
        }
    }
    Wake(Simulator::Now());
}

void
QueueProducer::StopApplication()
{
    m_state.Stop();
    m_run.Cancel();
    m_client.reset();
}

void
QueueProducer::Send(const std::string& topic,
                    const std::optional<std::string>& key,
                    const SharedBytes& value,
                    Delivered delivered)
{
    if (m_state.HasCrashed())
    {
        return;
    }
    const auto now = Simulator::Now();
    m_waiting++;
    Pending pending{{key, value, now.GetMilliSeconds()},
                    std::move(delivered),
                    now,
                    now + m_maxBlock};
    if (m_client && m_client->CountPartitions(topic) > 0)
    {
        Place(topic, std::move(pending));
        return;
    }
    m_unplaced[topic].push_back(std::move(pending));
    if (m_client)
    {
        m_client->AddTopic(topic);
        Wake(now + m_maxBlock);
    }
}

void
QueueProducer::PlaceWaiting()
{
    for (auto topic = m_unplaced.begin(); topic != m_unplaced.end();)
    {
        if (m_client->CountPartitions(topic->first) == 0)
        {
            ++topic;
            continue;
        }
        for (auto& pending : topic->second)
        {
            Place(topic->first, std::move(pending));
        }
        topic = m_unplaced.erase(topic);
    }
}

void
QueueProducer::Place(const std::string& topic, Pending pending)
{
    const auto draw = [random = m_random](uint32_t count) {
        return random->GetInteger(0, count - 1);
    };
    auto& partitioner =
        m_partitioners.emplace(topic, QueuePartitioner(m_batchSize, draw)).first->second;
    const auto& record = pending.record;
    const auto alone = QueueRecordBatch::GetRecordSize(record, 0, record.timestamp);
    const QueuePartitionId id{
        topic,
        partitioner.Choose(record.key, alone, m_client->CountPartitions(topic))};
    if (QueueRecordBatch::OVERHEAD + alone > m_maxRequestSize)
    {
        m_refused[id].push_back(std::move(pending));
        Wake(Simulator::Now());
        return;
    }
    auto& batches = m_batches[id];
    const auto measure = [&record](const Batch& batch) {
        return QueueRecordBatch::GetRecordSize(record,
                                               static_cast<uint32_t>(batch.records.size()),
                                               batch.records.front().record.timestamp);
    };
    const auto now = Simulator::Now();
    if (batches.empty() || batches.back().attempts > 0 ||
        batches.back().size + measure(batches.back()) > m_batchSize)
    {
        auto& batch = batches.emplace_back();
        batch.number = m_nextBatch++;
        batch.created = now;
        batch.notBefore = now + m_linger;
        batch.size += alone;
    }
    else
    {
        batches.back().size += measure(batches.back());
    }
    batches.back().records.push_back(std::move(pending));
    Wake(IsReady(batches) ? now : batches.front().notBefore);
}

void
QueueProducer::Wake(Time at)
{
    const auto delay = std::max(at - Simulator::Now(), Time());
    if (m_run.IsExpired() || Simulator::GetDelayLeft(m_run) > delay)
    {
        m_run.Cancel();
        m_run = Simulator::Schedule(delay, &QueueProducer::Run, this);
    }
}

void
QueueProducer::Run()
{
    const auto now = Simulator::Now();
    const auto refused = std::exchange(m_refused, {});
    const auto unplaced = TakeUnplaced();
    std::vector<std::pair<QueuePartitionId, Batch>> late;
    for (auto& [id, batches] : m_batches)
    {
        while (!batches.empty() && now - batches.front().created >= m_deliveryTimeout)
        {
            late.emplace_back(id, std::move(batches.front()));
            batches.pop_front();
        }
    }
    while (SendReady())
    {
    }
    for (const auto& [id, batches] : m_batches)
    {
        if (!batches.empty())
        {
            // One that could be sent already waits for its broker, which will wake this producer.
            const auto& first = batches.front();
            Wake(IsReady(batches) ? first.created + m_deliveryTimeout : first.notBefore);
        }
    }
    for (const auto& [id, records] : refused)
    {
        Fail(id, records, QueueError::MESSAGE_TOO_LARGE);
    }
    for (const auto& [id, records] : unplaced)
    {
        Fail(id, records, QueueError::REQUEST_TIMED_OUT);
    }
    for (const auto& [id, batch] : late)
    {
        Fail(id, batch, QueueError::REQUEST_TIMED_OUT);
    }
}

/// Takes out the records whose topic has not become known in time.
QueuePartitionMap<std::vector<QueueProducer::Pending>>
QueueProducer::TakeUnplaced()
{
    QueuePartitionMap<std::vector<Pending>> late;
    for (auto& [topic, records] : m_unplaced)
    {
        while (!records.empty() && records.front().placeBefore <= Simulator::Now())
        {
            late[{topic, -1}].push_back(std::move(records.front()));
            records.pop_front();
        }
        if (!records.empty())
        {
            Wake(records.front().placeBefore);
        }
    }
    return late;
}

bool
QueueProducer::IsReady(const std::deque<Batch>& batches) const
{
    const auto& first = batches.front();
    const bool isFull = first.attempts == 0 && (batches.size() > 1 || first.size >= m_batchSize);
    return isFull || first.notBefore <= Simulator::Now();
}

bool
QueueProducer::SendReady()
{
    if (IsIdempotent() && m_id.id < 0)
    {
        AskForId();
        return false;
    }
    std::map<int32_t, Batches> requests; // by leader
    std::map<int32_t, uint64_t> sizes;   // [B]
    for (auto& [id, batches] : m_batches)
    {
        const auto leader = m_client->GetLeader(id);
        if (batches.empty() || !IsReady(batches) || leader < 0)
        {
            continue;
        }
        auto& broker = m_client->GetBroker(leader);
        broker.Open();
        if (!broker.IsConnected() || broker.GetWaiting() >= m_maxInFlight)
        {
            continue;
        }
        auto& size = sizes[leader];
        if (size == 0 || size + batches.front().size <= m_maxRequestSize)
        {
            size += batches.front().size;
            requests[leader][id] = std::move(batches.front());
            batches.pop_front();
        }
    }
    for (auto& [leader, batches] : requests)
    {
        Transmit(leader, std::move(batches));
    }
    return !requests.empty();
}

void
QueueProducer::AskForId()
{
    if (std::exchange(m_isAskingForId, true))
    {
        return;
    }
    m_client->GetAnyBroker().Send(
        QueueInitProducerIdRequest(),
        [this](const std::optional<QueueInitProducerIdResponse>& response) {
            m_isAskingForId = false;
            if (response)
            {
                m_id = {response->producerId, response->producerEpoch, 0};
                m_sequences.clear();
            }
            else
            {
                m_client->Refresh();
            }
            Wake(Simulator::Now() + (response ? Time() : m_retryBackoff));
        });
}

void
QueueProducer::Number(const QueuePartitionId& partition, Batch& batch)
{
    if (IsIdempotent() && batch.producer.id != m_id.id)
    {
        auto& next = m_sequences[partition];
        batch.producer = {m_id.id, m_id.epoch, next};
        next += static_cast<int32_t>(batch.records.size());
    }
}

void
QueueProducer::Transmit(int32_t leader, Batches batches)
{
    QueueProduceRequest request;
    request.acks = m_acks;
    request.timeoutMs = static_cast<int32_t>(m_requestTimeout.GetMilliSeconds());
    for (auto& [id, batch] : batches)
    {
        Number(id, batch);
        batch.attempts++;
        std::vector<QueueRecord> records;
        for (const auto& pending : batch.records)
        {
            records.push_back(pending.record);
        }
        const QueueRecordBatch encoded(records, batch.producer);
        ByteWriter writer(encoded.GetSize());
        encoded.WriteTo(writer);
        request.partitions[id].records = writer.Take();
        IOT_LOG_INFO(QueueProducer, m_clientId << " produced " << records.size() << " records");
        m_sent(id, static_cast<uint32_t>(records.size()), encoded.GetSize(), batch.attempts);
    }
    auto& broker = m_client->GetBroker(leader);
    if (m_acks == 0)
    {
        broker.SendUnanswered(request);
        for (const auto& [id, batch] : batches)
        {
            Finish(id, batch, -1);
        }
        return;
    }
    broker.Send(request, [this, batches = std::move(batches)](const auto& response) mutable {
        Take(batches, response);
    });
}

void
QueueProducer::Take(Batches& batches, const std::optional<QueueProduceResponse>& response)
{
    for (auto& [id, batch] : batches)
    {
        auto error = QueueError::NETWORK_EXCEPTION;
        int64_t offset = -1;
        if (response && response->partitions.count(id) > 0)
        {
            error = response->partitions.at(id).error;
            offset = response->partitions.at(id).baseOffset;
        }
        if (error == QueueError::NONE)
        {
            Finish(id, batch, offset);
        }
        else if (!MayRetryBatch(error) || batch.attempts > m_retries)
        {
            Fail(id, batch, error);
        }
        else
        {
            Retry(id, std::move(batch));
        }
    }
    Wake(Simulator::Now());
}

void
QueueProducer::Retry(const QueuePartitionId& partition, Batch batch)
{
    m_client->Refresh();
    batch.notBefore = Simulator::Now() + GetQueueBackoff(m_retryBackoff,
                                                         m_retryBackoffMax,
                                                         batch.attempts,
                                                         m_random->GetValue(0.8, 1.2));
    auto& batches = m_batches[partition];
    // Numbered batches keep their order; others come back as they fail, as Kafka warns.
    const auto place = std::find_if(batches.begin(), batches.end(), [&](const Batch& other) {
        return !IsIdempotent() || other.number > batch.number;
    });
    batches.insert(place, std::move(batch));
}

void
QueueProducer::Finish(const QueuePartitionId& partition, const Batch& batch, int64_t offset)
{
    m_waiting -= batch.records.size();
    for (const auto& pending : batch.records)
    {
        IOT_LOG_DEBUG(QueueProducer, m_clientId << ": offset " << offset << " is acknowledged");
        m_acknowledged(partition, offset, pending.given);
        if (pending.delivered)
        {
            pending.delivered(QueueError::NONE, partition, offset);
        }
        offset += offset < 0 ? 0 : 1;
    }
}

void
QueueProducer::Fail(const QueuePartitionId& partition, const Batch& batch, QueueError error)
{
    if (batch.producer.id >= 0 && batch.producer.id == m_id.id)
    {
        m_id = {}; // the numbers behind it would leave a gap
    }
    Fail(partition, batch.records, error);
}

void
QueueProducer::Fail(const QueuePartitionId& partition,
                    const std::vector<Pending>& records,
                    QueueError error)
{
    m_waiting -= records.size();
    for (const auto& pending : records)
    {
        m_failed(partition, error);
        if (pending.delivered)
        {
            pending.delivered(error, partition, -1);
        }
    }
}

} // namespace iotledger
} // namespace ns3
