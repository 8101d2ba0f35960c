/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_CONSUMER_H
#define QUEUE_CONSUMER_H

#include "ns3/application.h"
#include "ns3/crashable.h"
#include "ns3/event-id.h"
#include "ns3/message-traces.h"
#include "ns3/node-environment.h"
#include "ns3/program-state.h"
#include "ns3/queue-assignment.h"
#include "ns3/queue-client.h"
#include "ns3/queue-fetch-session.h"
#include "ns3/queue-record-batch.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Reads records from a message queue, as one member of a consumer group.
 *
 *     auto consumer = CreateObject<QueueConsumer>();
 *     consumer->SetAttribute("GroupId", StringValue("map"));
 *     consumer->SetEnvironment(environment);
 *     consumer->SetBootstrapServers({brokerAddress});
 *     consumer->Subscribe({"coordinates"}, [](const auto& partition, const auto& record) {
 *         std::cout << partition.index << ": " << record.value.ToString() << "\n";
 *     });
 *     environment.node->AddApplication(consumer);
 *
 * The members of a group divide the partitions of their topics among themselves, and do so anew
 * whenever one joins, leaves or falls silent. Every AutoCommitInterval a member commits how far it
 * has read. After a crash another member goes on from there, so a record may come twice, but none
 * is skipped.
 *
 * Source: Kafka 3.9 documentation, 3.4 "Consumer Configs", 4.6 "Message Delivery Semantics"; the
 * classic group protocol with RangeAssignor. Left out: reading without a group, cooperative
 * rebalancing, and the time that the reader takes for a record (max.poll.records).
 */
class QueueConsumer : public Application, public Crashable, public MessageTraces
{
  public:
    using Received =
        std::function<void(const QueuePartitionId& partition, const QueueRecord& record)>;

    static TypeId GetTypeId();

    void SetEnvironment(const NodeEnvironment& environment);
    void SetBootstrapServers(const std::vector<Address>& servers); //!< some brokers, with port

    /// Call it before the application starts. @param received may be null
    void Subscribe(const std::vector<std::string>& topics, Received received);

    /// Loses its membership and how far it has read since its last commit. The group hears nothing,
    /// and waits for it until SessionTimeout is over. StopApplication leaves the group in order.
    void Crash() override;
    void Restart() override; //!< joins the group as a new member

    /// A member commits its position and leaves the group, for 30 s at most, as a program does that
    /// calls KafkaConsumer.close on SIGTERM (Kafka 3.9, ConsoleConsumer.java).
    void Shutdown(const std::function<void()>& exited) override;

    QueueAssignment GetAssignment() const; //!< the partitions that it reads now

    /// A record has come. @p timestamp: when its producer was given it [ms]
    typedef void (*ReceivedTracedCallback)(const QueuePartitionId& partition,
                                           int64_t offset,
                                           int64_t timestamp,
                                           uint64_t bytes);
    /// The group has given this member so many partitions.
    typedef void (*AssignedTracedCallback)(const std::string& memberId,
                                           int32_t generation,
                                           uint32_t partitions);
    /// The group does not take this member, such as for its SessionTimeout.
    typedef void (*RefusedTracedCallback)(QueueError error);

  protected:
    void DoDispose() override;

  private:
    template <typename Response>
    using Maybe = std::optional<Response>;

    void StartApplication() override;
    void StopApplication() override;

    static TypeId AddGroup(TypeId tid); //!< the attributes of the membership
    static TypeId AddFetch(TypeId tid);
    void HandleUpdate();
    void FindCoordinator();
    void TakeCoordinator(const Maybe<QueueFindCoordinatorResponse>& response);
    void GoOn(); //!< reports to the coordinator and commits, from time to time
    void Join();
    void TakeJoin(const Maybe<QueueJoinGroupResponse>& response);
    void Sync(const QueueJoinGroupResponse& joined);
    void TakeAssignment(const Maybe<QueueSyncGroupResponse>& response);
    void TakeOffsets(const Maybe<QueueOffsetFetchResponse>& response);
    void SendHeartbeat();
    void Rejoin();
    void HandleGroupError(QueueError error);
    void Retry(void (QueueConsumer::*step)()); //!< takes the step again after RetryBackoff
    void Commit(std::function<void()> done);
    void CommitSometimes();
    void Poll();
    void FetchFrom(int32_t leader, const std::vector<QueuePartitionId>& partitions);
    void TakeFetched(int32_t leader,
                     const QueueFetchRequest& request,
                     const Maybe<QueueFetchResponse>& response);
    void TakeRecords(const QueuePartitionId& partition, const SharedBytes& records);
    void ResetOffset(const QueuePartitionId& partition);
    void Leave(void (QueueConsumer::*then)());
    void Exit(); //!< ends a Shutdown
    void Drop(); //!< ends all connections and events

    std::string m_groupId;
    std::string m_clientId;
    std::string m_autoOffsetReset;
    bool m_enableAutoCommit;
    Time m_autoCommitInterval;
    Time m_sessionTimeout;
    Time m_heartbeatInterval;
    Time m_maxPollInterval;
    Time m_requestTimeout;
    uint32_t m_sendBuffer;    //!< [B] 0: tuned
    uint32_t m_receiveBuffer; //!< [B] 0: tuned
    Time m_retryBackoff;
    Time m_retryBackoffMax;
    Time m_fetchMaxWait;
    uint32_t m_fetchMinBytes;          //!< [B]
    uint32_t m_fetchMaxBytes;          //!< [B]
    uint32_t m_maxPartitionFetchBytes; //!< [B]
    NodeEnvironment m_environment;
    ProgramState m_state;
    std::vector<Address> m_servers;
    std::vector<std::string> m_topics;
    Received m_received;

    std::unique_ptr<QueueClient> m_client;          //!< null while the application does not run
    std::unique_ptr<QueueConnection> m_coordinator; //!< null until it is found
    uint32_t m_failures{0};                         //!< steps in a row that were in vain
    bool m_isSeeking{false};                        //!< for the coordinator
    std::string m_memberId;                         //!< empty: not given yet
    int32_t m_generation{-1};
    bool m_isMember{false};                          //!< has a part, and is not joining again
    QueuePartitionMap<int64_t> m_positions;          //!< next offset of each partition, or negative
    std::set<int32_t> m_fetching;                    //!< brokers whose answer is awaited
    std::map<int32_t, QueueFetchSession> m_sessions; //!< by broker
    EventId m_retry;
    EventId m_heartbeat;
    EventId m_commit;
    EventId m_closeTimeout;
    std::function<void()> m_exited; //!< null unless it shuts down

    TraceSource<const QueuePartitionId&, int64_t, int64_t, uint64_t> m_receivedTrace;
    TraceSource<const std::string&, int32_t, uint32_t> m_assigned;
    TraceSource<QueueError> m_refused;
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_CONSUMER_H */
