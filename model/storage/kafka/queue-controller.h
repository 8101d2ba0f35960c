/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_CONTROLLER_H
#define QUEUE_CONTROLLER_H

#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/node-environment.h"
#include "ns3/program-state.h"
#include "ns3/queue-log.h"
#include "ns3/queue-purgatory.h"
#include "ns3/queue-server.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class QueueLeadership;

/**
 * @ingroup iot-ledger
 * @brief Decides which broker of a message queue leads which partition.
 *
 * Brokers report by heartbeats; one that is silent for BrokerSessionTimeout counts as dead, and
 * others lead its partitions. What the controller decides stands in a log that all brokers fetch.
 *
 * A broker that asks to shut down loses its partitions at once. It may exit when the heartbeats of
 * all other live brokers show that they know the new leaders.
 *
 * Source: Kafka 3.9 documentation, 6.10 "KRaft", and KIP-631; for the controlled shutdown,
 * BrokerHeartbeatManager.java (calculateNextBrokerState) and ReplicationControlManager.java.
 * Simplified: one controller (Kafka has a Raft quorum); brokers and topics are known at the start.
 */
class QueueController : public Application, public Crashable, public MessageTraces
{
  public:
    static constexpr uint16_t PORT = 9093;

    static TypeId GetTypeId();

    QueueController();
    ~QueueController() override;

    void SetEnvironment(const NodeEnvironment& environment);
    void SetBrokers(const std::vector<int32_t>& brokers); //!< call it before AddTopic

    /// @param replicas of each partition, at most as many as there are brokers
    void AddTopic(const std::string& topic, uint32_t partitions, uint32_t replicas);

    const QueueLeadership& GetLeadership() const;

    /// Keeps all that it has decided, which is on disk, and forgets when it heard of each broker.
    /// Meanwhile leaders go on leading, and no dead one is replaced.
    void Crash() override;
    void Restart() override; //!< gives each broker a whole BrokerSessionTimeout

    /// A partition has another leader, or none (-1).
    typedef void (*LeaderElectedTracedCallback)(const QueuePartitionId& partition,
                                                int32_t leader,
                                                int32_t leaderEpoch);
    /// A broker counts as dead (@p isFenced), or is back.
    typedef void (*BrokerFencedTracedCallback)(int32_t broker, bool isFenced);

  protected:
    void DoDispose() override;

  private:
    void StartApplication() override;
    void StopApplication() override;
    void Drop(); //!< ends all connections and sessions

    void Handle(const QueueRequestFrame& frame, const QueueServer::Answer& answer);
    QueueBrokerHeartbeatResponse HearFrom(const QueueBrokerHeartbeatRequest& request);
    bool MayShutDown(int32_t broker); //!< takes the next step of its controlled shutdown
    QueueAlterPartitionResponse Alter(const QueueAlterPartitionRequest& request);
    bool TryFetch(const QueueFetchRequest& request,
                  const std::function<void(const QueueFetchResponse&)>& answer,
                  bool isLast) const;
    void AwaitHeartbeat(int32_t broker);
    void Fence(int32_t broker);
    void Publish(const std::vector<QueuePartitionId>& changed);

    Time m_sessionTimeout;
    NodeEnvironment m_environment;
    ProgramState m_state;
    std::vector<int32_t> m_brokers;
    std::unique_ptr<QueueLeadership> m_leadership;
    QueuePartitionMap<int32_t> m_leaders; //!< as last told to m_leaderElected
    QueueLog m_log{QueueLog::Settings()};
    QueueServer m_server;
    QueuePurgatory m_purgatory;
    std::map<int32_t, EventId> m_sessions; //!< by broker, when it counts as dead
    std::map<int32_t, int64_t> m_offsets; //!< by broker, how far it has read m_log

    /// Brokers in a controlled shutdown, which m_leadership treats as fenced, and the end of m_log
    /// once their partitions were handed over.
    std::map<int32_t, int64_t> m_leaving;

    TraceSource<const QueuePartitionId&, int32_t, int32_t> m_leaderElected;
    TraceSource<int32_t, bool> m_brokerFenced;
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_CONTROLLER_H */
