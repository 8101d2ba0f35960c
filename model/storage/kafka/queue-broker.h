/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_BROKER_H
#define QUEUE_BROKER_H

#include "ns3/address.h"
#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/node-environment.h"
#include "ns3/program-state.h"
#include "ns3/queue-connection.h"
#include "ns3/queue-fetch-session.h"
#include "ns3/queue-purgatory.h"
#include "ns3/queue-replica.h"
#include "ns3/queue-server.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>

namespace ns3
{
namespace iotledger
{

class QueueCoordinator;
class QueueFollower;

/**
 * @ingroup iot-ledger
 * @brief A broker of a message queue: keeps records in partitions, and gives them to consumers.
 *
 *     auto broker = CreateObject<QueueBroker>();
 *     broker->SetAttribute("BrokerId", IntegerValue(1));
 *     broker->SetEnvironment(environment);
 *     broker->SetCluster(controllerAddress, {{1, address}, {2, otherAddress}});
 *     environment.node->AddApplication(broker);
 *
 * QueueNetwork installs a whole cluster. QueueReplica has the rules of replication,
 * QueueCoordinator those of consumer groups; this class joins them to the network. What is written
 * goes to the page cache, as Kafka leaves it to the operating system to flush it.
 *
 * Source: Kafka 3.9 documentation, 3.1 "Broker Configs" (the attributes and their defaults) and 4
 * "Design". Left out: transactions, quotas, access control, compaction
 * and reading from followers.
 */
class QueueBroker : public Application, public Crashable, public MessageTraces
{
  public:
    static constexpr uint16_t PORT = 9092;

    static TypeId GetTypeId();

    QueueBroker();
    ~QueueBroker() override;

    void SetEnvironment(const NodeEnvironment& environment);

    /// @param controller its address and port
    /// @param brokers addresses and ports of all, by id
    void SetCluster(const Address& controller, const std::map<int32_t, Address>& brokers);

    /// Keeps its logs, also what is only in the page cache: the machine goes on. Loses its
    /// connections, what the controller has said, and the members of its groups.
    void Crash() override;
    void Restart() override; //!< reads the controller's log from its beginning

    /// The controlled shutdown: goes on serving until the controller, which hands its partitions to
    /// other brokers, lets it go, but for 5 minutes at most. Then it closes its connections and
    /// flushes its logs. Source: Kafka 3.9, BrokerServer.scala and BrokerLifecycleManager.scala.
    void Shutdown(const std::function<void()>& exited) override;

    int32_t GetId() const;
    const NodeEnvironment& GetEnvironment() const;

    /// @return this broker's replica, or null if it has none
    const QueueReplica* GetReplica(const QueuePartitionId& partition) const;

    /// A producer's batch has been appended, at offset @p first.
    typedef void (*AppendedTracedCallback)(const QueuePartitionId& partition,
                                           int64_t first,
                                           uint32_t records,
                                           uint64_t bytes);
    /// A producer's batch has been refused.
    typedef void (*RefusedTracedCallback)(const QueuePartitionId& partition, QueueError error);
    /// The high watermark of a partition that this broker leads has risen.
    typedef void (*CommittedTracedCallback)(const QueuePartitionId& partition,
                                            int64_t highWatermark);
    /// This broker, as leader, has heard that @p inSync replicas are in sync now.
    typedef void (*IsrChangedTracedCallback)(const QueuePartitionId& partition, uint32_t inSync);
    /// This broker, as follower, has dropped so many records that the leader does not have.
    typedef void (*TruncatedTracedCallback)(const QueuePartitionId& partition, int64_t records);

  protected:
    void DoDispose() override;

  private:
    using Respond = std::function<void(const QueueFetchResponse&)>;

    /// A controlled shutdown that waits for the controller.
    struct Leaving
    {
        std::function<void()> exited;
        EventId exit;
        bool wasAnswered{false};
        uint32_t failures{0}; //!< heartbeats in a row without an answer
    };

    void StartApplication() override;
    void StopApplication() override;
    void Drop(); //!< ends all connections and events

    static TypeId AddLog(TypeId tid);         //!< the attributes of logs
    static TypeId AddReplication(TypeId tid); //!< the attributes of followers and their leaders
    static TypeId AddTraces(TypeId tid);
    void FetchMetadata();
    void TakeMetadata(const std::optional<QueueFetchResponse>& response);
    void Apply(const QueuePartitionId& id, const QueuePartitionState& state);
    QueueReplica& GetOrMakeReplica(const QueuePartitionId& partition);
    void Coordinate(int32_t partition, const QueueReplica& replica);
    uint32_t CountPartitions(const std::string& topic) const;
    void SendHeartbeat();
    void TakeShutdownAnswer(const std::optional<QueueBrokerHeartbeatResponse>& response);
    void ExitAfter(Time delay);
    void CheckLag();
    void DeleteOld();
    void CheckIsr(const QueuePartitionId& partition, QueueReplica& replica);
    void NoteCommitted(const QueuePartitionId& partition, const QueueReplica& replica);

    void Handle(const QueueRequestFrame& frame, const QueueServer::Answer& answer);
    void HandleGroup(const QueueRequestFrame& frame, const QueueServer::Answer& answer);
    void Produce(const QueueProduceRequest& request, const QueueServer::Answer& answer);
    QueueReplica::Appended Append(const QueuePartitionId& partition,
                                  const SharedBytes& records,
                                  int16_t acks);
    void AwaitReplication(const QueuePartitionMap<int64_t>& ends,
                          QueueProduceResponse response,
                          Time timeout,
                          std::function<void(const QueueProduceResponse&)> answer);
    void Fetch(const QueueFetchRequest& request, const Respond& respond);
    bool TryFetch(const QueueFetchRequest& request, const Respond& respond, bool isLast);
    QueueListOffsetsResponse ListOffsets(const QueueListOffsetsRequest& request) const;
    QueueMetadataResponse DescribeTopics(const QueueMetadataRequest& request) const;
    QueueFindCoordinatorResponse FindCoordinator(const QueueFindCoordinatorRequest& request) const;
    QueueInitProducerIdResponse MakeProducerId();
    void StoreOffsets(int32_t partition,
                      const std::vector<QueueRecord>& records,
                      const std::function<void(QueueError)>& done);

    int32_t m_id;
    uint32_t m_minInsyncReplicas;
    uint32_t m_messageMaxBytes; //!< [B]
    uint64_t m_segmentBytes;    //!< [B]
    Time m_roll;
    int64_t m_retentionBytes; //!< [B] -1: no limit
    Time m_retention;
    Time m_retentionCheckInterval;
    Time m_replicaLagTimeMax;
    Time m_replicaFetchWaitMax;
    uint32_t m_replicaFetchMaxBytes; //!< [B]
    Time m_replicaFetchBackoff;
    Time m_heartbeatInterval;
    Time m_initialRebalanceDelay;
    Time m_minSessionTimeout;
    Time m_maxSessionTimeout;
    Time m_requestCost;
    uint32_t m_sendBuffer;           //!< [B] 0: tuned
    uint32_t m_receiveBuffer;        //!< [B] 0: tuned
    uint32_t m_replicaReceiveBuffer; //!< [B] 0: tuned
    NodeEnvironment m_environment;
    ProgramState m_state;
    Address m_controllerAddress;
    std::map<int32_t, Address> m_brokers; //!< by id

    QueuePartitionMap<QueueReplica> m_replicas;          //!< on disk: they outlive a crash
    QueuePartitionMap<QueuePartitionState> m_partitions; //!< of the whole cluster
    QueuePartitionMap<int64_t> m_highWatermarks;         //!< as last told to m_committed
    int64_t m_metadataOffset{0};                         //!< next record of the controller's log
    int64_t m_producerIds{0};                            //!< given so far
    QueueServer m_server;
    QueuePurgatory m_purgatory;
    QueueFetchSessions m_sessions;
    std::unique_ptr<QueueConnection> m_controller; //!< for fetches, which wait for their answers
    std::unique_ptr<QueueConnection> m_reports;    //!< to the controller: heartbeats, proposals
    std::unique_ptr<QueueFollower> m_follower;
    std::unique_ptr<QueueCoordinator> m_coordinator;
    EventId m_metadataRetry;
    EventId m_heartbeat;
    EventId m_lagCheck;
    EventId m_retentionCheck;
    std::optional<Leaving> m_leaving;

    TraceSource<const QueuePartitionId&, int64_t, uint32_t, uint64_t> m_appended;
    TraceSource<const QueuePartitionId&, QueueError> m_refused;
    TraceSource<const QueuePartitionId&, int64_t> m_committed;
    TraceSource<const QueuePartitionId&, uint32_t> m_isrChanged;
    TraceSource<const QueuePartitionId&, int64_t> m_truncated;
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_BROKER_H */
