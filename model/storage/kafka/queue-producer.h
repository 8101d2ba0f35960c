/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_PRODUCER_H
#define QUEUE_PRODUCER_H

#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/node-environment.h"
#include "ns3/program-state.h"
#include "ns3/queue-client.h"
#include "ns3/queue-partitioner.h"
#include "ns3/queue-record-batch.h"
#include "ns3/random-variable-stream.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Sends records to a message queue, many at a time.
 *
 *     auto producer = CreateObject<QueueProducer>();
 *     producer->SetEnvironment(environment);
 *     producer->SetBootstrapServers({brokerAddress});
 *     environment.node->AddApplication(producer);
 *     producer->Send("coordinates", "tracker7", SharedBytes("25.03,121.56"));
 *
 * Records of one partition gather in a batch, which leaves when it is full or Linger old. Acks says
 * who must have it: "0" nobody knows, "1" the leader, "all" the in-sync replicas. What fails in
 * passing is sent again until DeliveryTimeout is over. With acks "all" the records are numbered, so
 * that none comes twice or in another order.
 *
 * Source: Kafka 3.9 documentation, 3.3 "Producer Configs". Left out: compression, transactions,
 * buffer.memory (there is always room), and the splitting of batches that are too large. What waits
 * when the application stops is lost.
 */
class QueueProducer : public Application, public Crashable, public MessageTraces
{
  public:
    /// A record has reached the queue at this offset (-1 with acks "0"), or never will.
    using Delivered =
        std::function<void(QueueError error, const QueuePartitionId& partition, int64_t offset)>;

    static TypeId GetTypeId();

    void SetEnvironment(const NodeEnvironment& environment);
    void SetBootstrapServers(const std::vector<Address>& servers); //!< some brokers, with port

    /// Sends a record; before the application has started, it waits.
    /// @param key decides the partition; none: any
    /// @param delivered may be null
    void Send(const std::string& topic,
              const std::optional<std::string>& key,
              const SharedBytes& value,
              Delivered delivered = nullptr);

    std::size_t GetWaiting() const; //!< records that are neither delivered nor given up

    /// Loses its producer id and all records that are not acknowledged: no callback comes for them.
    /// Those that it has sent may still get into the queue. Until it restarts, Send drops records.
    void Crash() override;
    void Restart() override; //!< asks for a new producer id

    /// Pins the choice of partitions. @return how many streams it took
    int64_t AssignStreams(int64_t first);

    /// A batch has been sent, for the @p attempt-th time.
    typedef void (*SentTracedCallback)(const QueuePartitionId& partition,
                                       uint32_t records,
                                       uint64_t bytes,
                                       uint32_t attempt);
    /// A record is in the queue, as far as Acks tells. @p given: when Send was called
    typedef void (*AcknowledgedTracedCallback)(const QueuePartitionId& partition,
                                               int64_t offset,
                                               Time given);
    /// A record is given up. @p partition has the index -1 if its topic has not become known.
    typedef void (*FailedTracedCallback)(const QueuePartitionId& partition, QueueError error);

  protected:
    void DoDispose() override;

  private:
    struct Pending
    {
        QueueRecord record;
        Delivered delivered;
        Time given;
        Time placeBefore; //!< else it is given up
    };

    struct Batch
    {
        uint64_t number{0}; //!< among all of this producer
        std::vector<Pending> records;
        uint64_t size{QueueRecordBatch::OVERHEAD}; //!< [B]
        Time created;
        Time notBefore; //!< earliest time to send it
        uint32_t attempts{0};
        QueueRecordBatch::Producer producer;
    };

    using Batches = QueuePartitionMap<Batch>;

    void StartApplication() override;
    void StopApplication() override;

    static TypeId AddDelivery(TypeId tid); //!< the attributes of acknowledgement and retries
    static TypeId AddTraces(TypeId tid);
    void SetAcks(std::string acks);
    std::string GetAcks() const;
    bool IsIdempotent() const;
    void Place(const std::string& topic, Pending pending);
    void PlaceWaiting();
    void Wake(Time at);
    void Run();
    QueuePartitionMap<std::vector<Pending>> TakeUnplaced();
    bool SendReady(); //!< @return whether it has sent a request
    bool IsReady(const std::deque<Batch>& batches) const;
    void Transmit(int32_t leader, Batches batches);
    void Number(const QueuePartitionId& partition, Batch& batch);
    void AskForId();
    void Take(Batches& batches, const std::optional<QueueProduceResponse>& response);
    void Finish(const QueuePartitionId& partition, const Batch& batch, int64_t offset);
    void Fail(const QueuePartitionId& partition, const Batch& batch, QueueError error);
    void Fail(const QueuePartitionId& partition,
              const std::vector<Pending>& records,
              QueueError error);
    void Retry(const QueuePartitionId& partition, Batch batch);

    std::string m_clientId;
    int16_t m_acks{-1};
    bool m_enableIdempotence;
    uint32_t m_batchSize; //!< [B]
    Time m_linger;
    uint32_t m_retries;
    Time m_retryBackoff;
    Time m_retryBackoffMax;
    Time m_maxBlock;
    Time m_requestTimeout;
    uint32_t m_sendBuffer;    //!< [B] 0: tuned
    uint32_t m_receiveBuffer; //!< [B] 0: tuned
    Time m_deliveryTimeout;
    uint32_t m_maxInFlight;
    uint32_t m_maxRequestSize; //!< [B]
    NodeEnvironment m_environment;
    ProgramState m_state;
    std::vector<Address> m_servers;
    Ptr<UniformRandomVariable> m_random{CreateObject<UniformRandomVariable>()};
    std::unique_ptr<QueueClient> m_client; //!< null while the application does not run
    std::map<std::string, QueuePartitioner> m_partitioners; //!< by topic
    std::map<std::string, std::deque<Pending>> m_unplaced;  //!< by topic not known yet
    QueuePartitionMap<std::vector<Pending>> m_refused;      //!< too large; to be told
    QueuePartitionMap<std::deque<Batch>> m_batches;         //!< not on their way
    QueuePartitionMap<int32_t> m_sequences;                 //!< of the next record
    QueueRecordBatch::Producer m_id;                        //!< of this producer
    bool m_isAskingForId{false};
    uint64_t m_nextBatch{0};
    std::size_t m_waiting{0}; //!< records
    EventId m_run;

    TraceSource<const QueuePartitionId&, uint32_t, uint64_t, uint32_t> m_sent;
    TraceSource<const QueuePartitionId&, int64_t, Time> m_acknowledged;
    TraceSource<const QueuePartitionId&, QueueError> m_failed;
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_PRODUCER_H */
