/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef QUEUE_GROUP_H
#define QUEUE_GROUP_H

#include "ns3/nstime.h"
#include "ns3/queue-messages.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A consumer group, as its coordinator sees it: who is in it, and who reads what.
 *
 * When a member joins, leaves or falls silent, all others must join again (a rebalance). Once all
 * have, or the longest of their rebalance timeouts is over, a new generation begins: each is told,
 * the leader divides the partitions, and every member gets its part by SyncGroup. A group that was
 * empty waits for initialRebalanceDelay first, and again while further members come, so that they
 * start together.
 *
 * Answers may come later than the requests, so they go to callbacks. The owner calls Expire when
 * GetDeadline has come.
 *
 * Source: Kafka 3.9 protocol guide, "Group Membership API"; KIP-134 (the first delay), KIP-394 (the
 * first JoinGroup only gets a member id). Left out: static members and the choice among protocols:
 * the leader's first one counts.
 */
class QueueGroup
{
  public:
    using Joined = std::function<void(const QueueJoinGroupResponse& response)>;
    using Synced = std::function<void(const QueueSyncGroupResponse& response)>;

    explicit QueueGroup(Time initialRebalanceDelay);

    /// @param newId is given to a member that has none yet
    void Join(const QueueJoinGroupRequest& request,
              const std::string& newId,
              Time now,
              Joined joined);
    void Sync(const QueueSyncGroupRequest& request, Time now, Synced synced);

    /// A sign of life. @return whether the member may go on, or must join again
    QueueError Heartbeat(int32_t generation, const std::string& memberId, Time now);
    QueueError Leave(const std::string& memberId, Time now);

    /// Refuses all who wait for an answer, since another broker is the coordinator now.
    void Dissolve();

    std::optional<Time> GetDeadline() const; //!< when Expire has something to do; none: never
    void Expire(Time now);

    std::size_t GetSize() const; //!< members
    bool IsStable() const;       //!< everyone has its part

  private:
    enum class State
    {
        EMPTY,
        PREPARING,  //!< waits for members to join
        COMPLETING, //!< waits for the leader's division
        STABLE,
    };

    struct Member
    {
        Time sessionTimeout;
        Time rebalanceTimeout;
        std::string protocol;
        SharedBytes metadata;
        SharedBytes assignment;
        Time deadline; //!< for the next sign of life
        Joined joined; //!< waits for the generation to begin
        Synced synced; //!< waits for the leader's division

        bool IsWaiting() const
        {
            return joined || synced;
        }
    };

    void Prepare(Time now);
    void CompleteIfAllJoined(Time now);
    void Complete(Time now);
    void Remove(const std::string& memberId, Time now);
    bool ExtendFirstDelay(Time now);

    Time m_initialDelay;
    State m_state{State::EMPTY};
    std::map<std::string, Member> m_members;
    std::map<std::string, Time> m_invited; //!< ids given and not used yet, until when they hold
    std::string m_leader;
    int32_t m_generation{0};
    Time m_joinDeadline;
    bool m_isFirst{false}; //!< the rebalance of a group that was empty
    Time m_firstDeadline;  //!< the most that its first delay is extended to
    bool m_hasNewcomer{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* QUEUE_GROUP_H */
