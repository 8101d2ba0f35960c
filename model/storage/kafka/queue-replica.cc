/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-replica.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

} // namespace

QueueReplica::QueueReplica(int32_t broker, Settings settings)
    : m_broker(broker),
      m_settings(settings),
      m_log(settings.log)
{
    Forget();
}

void
QueueReplica::Forget()
{
    m_state = {};
    m_state.partitionEpoch = -1;
    m_state.leaderEpoch = -1;
    m_followers.clear();
    m_proposed.clear();
}

bool
QueueReplica::Apply(const QueuePartitionState& state, Time now)
{
    if (state.partitionEpoch <= m_state.partitionEpoch)
    {
        return false;
    }
    const bool isNewEpoch = state.leaderEpoch != m_state.leaderEpoch;
    m_state = state;
    m_proposed.clear();
    if (isNewEpoch)
    {
        m_followers.clear();
        m_epochStart = m_log.GetEnd();
        for (const auto replica : state.replicas)
        {
            if (replica != m_broker && std::ranges::contains(state.isr, replica))
            {
                m_followers[replica].caughtUp = now;
            }
        }
    }
    for (auto follower = m_followers.begin(); follower != m_followers.end();)
    {
        // One that is out of sync holds nothing up until it fetches again.
        follower = std::ranges::contains(state.isr, follower->first) ? std::next(follower)
                                                                     : m_followers.erase(follower);
    }
    if (IsLeader())
    {
        RaiseHighWatermark(now);
    }
    return isNewEpoch;
}

bool
QueueReplica::IsLeader() const
{
    return m_state.leader == m_broker;
}

const QueuePartitionState&
QueueReplica::GetState() const
{
    return m_state;
}

const QueueLog&
QueueReplica::GetLog() const
{
    return m_log;
}

int64_t
QueueReplica::GetHighWatermark() const
{
    return m_highWatermark;
}

QueueReplica::Appended
QueueReplica::Append(QueueRecordBatch batch, int16_t acks, Time now)
{
    if (!IsLeader())
    {
        return {QueueError::NOT_LEADER_OR_FOLLOWER};
    }
    if (acks == -1 && m_state.isr.size() < m_settings.minInsyncReplicas)
    {
        return {QueueError::NOT_ENOUGH_REPLICAS};
    }
    int64_t known = -1;
    switch (m_log.Judge(batch, known))
    {
    case QueueLog::Sequence::OUT_OF_ORDER:
        return {QueueError::OUT_OF_ORDER_SEQUENCE_NUMBER};
    case QueueLog::Sequence::DUPLICATE:
        return {QueueError::NONE, known, known + batch.GetCount(), 0};
    case QueueLog::Sequence::NEXT:
        break;
    }
    batch.Place(m_log.GetEnd(), m_state.leaderEpoch);
    m_log.Append(batch);
    RaiseHighWatermark(now);
    return {QueueError::NONE, batch.GetBaseOffset(), batch.GetNextOffset(), batch.GetSize()};
}

std::optional<QueueError>
QueueReplica::GetAcknowledgement(int64_t nextOffset) const
{
    if (!IsLeader())
    {
        return QueueError::NOT_LEADER_OR_FOLLOWER;
    }
    if (m_highWatermark < nextOffset)
    {
        return std::nullopt;
    }
    return m_state.isr.size() < m_settings.minInsyncReplicas
               ? QueueError::NOT_ENOUGH_REPLICAS_AFTER_APPEND
               : QueueError::NONE;
}

QueueFetchResponse::Partition
QueueReplica::CheckFetch(int32_t replica, const QueueFetchRequest::Partition& fetch) const
{
    QueueFetchResponse::Partition answer;
    answer.highWatermark = m_highWatermark;
    answer.logStartOffset = m_log.GetStart();
    const auto epoch = fetch.currentLeaderEpoch;
    if (epoch >= 0 && epoch != m_state.leaderEpoch)
    {
        answer.error = epoch < m_state.leaderEpoch ? QueueError::FENCED_LEADER_EPOCH
                                                   : QueueError::UNKNOWN_LEADER_EPOCH;
    }
    else if (!IsLeader() || (replica >= 0 && !std::ranges::contains(m_state.replicas, replica)))
    {
        answer.error = QueueError::NOT_LEADER_OR_FOLLOWER;
    }
    else if (fetch.lastFetchedEpoch >= 0)
    {
        const auto end = m_log.GetEndOf(fetch.lastFetchedEpoch);
        if (end.epoch < fetch.lastFetchedEpoch || end.endOffset < fetch.fetchOffset)
        {
            answer.divergingEpoch = end;
            return answer;
        }
    }
    if (answer.error == QueueError::NONE &&
        (fetch.fetchOffset < m_log.GetStart() || fetch.fetchOffset > m_log.GetEnd()))
    {
        answer.error = QueueError::OFFSET_OUT_OF_RANGE;
    }
    return answer;
}

int64_t
QueueReplica::GetReadableEnd(int32_t replica) const
{
    return replica < 0 ? m_highWatermark : m_log.GetEnd();
}

void
QueueReplica::NoteFetch(int32_t replica, int64_t offset, Time now)
{
    auto& follower = m_followers[replica];
    if (offset >= m_log.GetEnd())
    {
        follower.caughtUp = now;
    }
    else if (follower.end >= 0 && offset >= follower.leaderEndAtFetch)
    {
        follower.caughtUp = std::max(follower.caughtUp.value_or(Time()), follower.lastFetch);
    }
    follower.end = offset;
    follower.leaderEndAtFetch = m_log.GetEnd();
    follower.lastFetch = now;
    RaiseHighWatermark(now);
}

QueueReplica::Follower
QueueReplica::GetFollower(int32_t replica) const
{
    const auto found = m_followers.find(replica);
    return found == m_followers.end() ? Follower() : found->second;
}

bool
QueueReplica::IsCaughtUp(const Follower& follower, Time now) const
{
    return follower.end == m_log.GetEnd() ||
           (follower.caughtUp && now - *follower.caughtUp <= m_settings.lagTimeMax);
}

void
QueueReplica::RaiseHighWatermark(Time now)
{
    if (m_state.isr.size() < m_settings.minInsyncReplicas)
    {
        return;
    }
    auto committed = m_log.GetEnd();
    for (const auto replica : m_state.replicas)
    {
        if (replica == m_broker)
        {
            continue;
        }
        const auto follower = GetFollower(replica);
        if (std::ranges::contains(m_state.isr, replica) ||
            std::ranges::contains(m_proposed, replica) || IsCaughtUp(follower, now))
        {
            committed = std::min(committed, follower.end);
        }
    }
    m_highWatermark = std::max(m_highWatermark, committed);
}

std::optional<std::vector<int32_t>>
QueueReplica::ProposeIsr(Time now)
{
    if (!IsLeader() || !m_proposed.empty())
    {
        return std::nullopt;
    }
    std::vector<int32_t> isr;
    for (const auto replica : m_state.replicas)
    {
        const auto follower = GetFollower(replica);
        const bool isInSync = std::ranges::contains(m_state.isr, replica)
                                  ? IsCaughtUp(follower, now)
                                  : follower.end >= std::max(m_highWatermark, m_epochStart);
        if (replica == m_broker || isInSync)
        {
            isr.push_back(replica);
        }
    }
    if (isr == m_state.isr)
    {
        return std::nullopt;
    }
    m_proposed = isr;
    return isr;
}

void
QueueReplica::DropProposal()
{
    m_proposed.clear();
}

QueueFetchRequest::Partition
QueueReplica::MakeFetch(uint32_t maxBytes) const
{
    QueueFetchRequest::Partition fetch;
    fetch.currentLeaderEpoch = m_state.leaderEpoch;
    fetch.fetchOffset = m_log.GetEnd();
    fetch.lastFetchedEpoch = m_log.GetLastEpoch();
    fetch.logStartOffset = m_log.GetStart();
    fetch.partitionMaxBytes = static_cast<int32_t>(maxBytes);
    return fetch;
}

std::optional<uint64_t>
QueueReplica::TakeFetched(const QueueFetchResponse::Partition& fetched)
{
    if (IsLeader())
    {
        return std::nullopt;
    }
    if (fetched.error == QueueError::OFFSET_OUT_OF_RANGE)
    {
        m_log.StartAt(fetched.logStartOffset);
        return 0;
    }
    const auto batches = QueueRecordBatch::Split(fetched.records);
    if (fetched.error != QueueError::NONE || !batches)
    {
        return std::nullopt;
    }
    uint64_t bytes = 0;
    if (fetched.divergingEpoch)
    {
        const auto own = m_log.GetEndOf(fetched.divergingEpoch->epoch);
        m_log.TruncateTo(std::min(own.endOffset, fetched.divergingEpoch->endOffset));
    }
    for (const auto& batch : *batches)
    {
        if (batch.GetBaseOffset() != m_log.GetEnd())
        {
            return std::nullopt;
        }
        m_log.Append(batch);
        bytes += batch.GetSize();
    }
    m_highWatermark = std::min(m_log.GetEnd(), fetched.highWatermark);
    return bytes;
}

void
QueueReplica::DeleteOld(Time now)
{
    m_log.DeleteOld(now.GetMilliSeconds(), m_highWatermark);
}

} // namespace iotledger
} // namespace ns3
