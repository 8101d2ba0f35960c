/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-coordinator.h"

#include "ns3/class-log.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cstdio>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(QueueCoordinator);

namespace
{

constexpr uint16_t OFFSET_KEY_VERSION = 1;
constexpr uint16_t OFFSET_VALUE_VERSION = 3;

QueueRecord
MakeOffsetRecord(const std::string& group, const QueuePartitionId& id, int64_t offset)
{
    const auto now = Simulator::Now().GetMilliSeconds();
    ByteWriter key;
    key.U16(OFFSET_KEY_VERSION);
    key.U16(static_cast<uint16_t>(group.size())).Bytes(group);
    key.U16(static_cast<uint16_t>(id.topic.size())).Bytes(id.topic);
    key.U32(id.index);
    ByteWriter value;
    value.U16(OFFSET_VALUE_VERSION);
    value.U64(offset);
    value.U32(UINT32_MAX); // leader epoch: -1
    value.U16(0);          // metadata
    value.U64(now);
    return {key.Take().ToString(), value.Take(), now};
}

} // namespace

QueueCoordinator::QueueCoordinator(int32_t broker, Time initialRebalanceDelay, Store store)
    : m_broker(broker),
      m_initialRebalanceDelay(initialRebalanceDelay),
      m_store(std::move(store))
{
}

QueueCoordinator::~QueueCoordinator()
{
    for (auto& [group, expiry] : m_expiries)
    {
        expiry.Cancel();
    }
}

void
QueueCoordinator::SetSessionTimeouts(Time least, Time most)
{
    m_minSessionTimeout = least;
    m_maxSessionTimeout = most;
}

int32_t
QueueCoordinator::GetPartitionOf(const std::string& group, uint32_t partitions)
{
    uint32_t hash = 0; // Java's String.hashCode
    for (const auto letter : group)
    {
        hash = 31 * hash + static_cast<uint8_t>(letter);
    }
    const auto positive = static_cast<int32_t>(hash) < 0 ? 0 - hash : hash;
    return static_cast<int32_t>((positive & INT32_MAX) % partitions);
}

void
QueueCoordinator::SetPartitions(uint32_t partitions)
{
    m_partitions = partitions;
}

void
QueueCoordinator::Lead(int32_t partition, const std::vector<QueueRecord>& records)
{
    m_led.insert(partition);
    for (const auto& record : records)
    {
        ByteReader key(SharedBytes(std::string_view(record.key.value_or(""))));
        key.U16(); // version
        const auto group = key.Text(key.U16());
        QueuePartitionId id;
        id.topic = key.Text(key.U16());
        id.index = static_cast<int32_t>(key.U32());
        ByteReader value(record.value);
        value.U16(); // version
        const auto offset = static_cast<int64_t>(value.U64());
        if (!key.Failed() && !value.Failed())
        {
            m_offsets[group][id] = offset;
        }
    }
}

void
QueueCoordinator::Resign(int32_t partition)
{
    if (m_led.erase(partition) == 0)
    {
        return;
    }
    for (auto group = m_groups.begin(); group != m_groups.end();)
    {
        if (GetPartitionOf(group->first, m_partitions) != partition)
        {
            ++group;
            continue;
        }
        group->second.Dissolve();
        m_expiries[group->first].Cancel();
        group = m_groups.erase(group);
    }
    for (auto group = m_offsets.begin(); group != m_offsets.end();)
    {
        group = GetPartitionOf(group->first, m_partitions) == partition ? m_offsets.erase(group)
                                                                        : std::next(group);
    }
}

bool
QueueCoordinator::Leads(const std::string& group) const
{
    return m_partitions > 0 && m_led.count(GetPartitionOf(group, m_partitions)) > 0;
}

QueueGroup&
QueueCoordinator::GetGroup(const std::string& id)
{
    return m_groups.emplace(id, m_initialRebalanceDelay).first->second;
}

std::string
QueueCoordinator::MakeMemberId(const std::string& clientId)
{
    // Where Kafka has a random UUID, this one says who gave it.
    char uuid[37];
    std::snprintf(uuid, sizeof uuid, "%08x-0000-4000-8000-%012x", m_broker, m_nextMember++);
    return clientId + "-" + uuid;
}

void
QueueCoordinator::Join(const QueueJoinGroupRequest& request,
                       const std::string& clientId,
                       Answer<QueueJoinGroupResponse> answer)
{
    IOT_LOG_INFO(QueueCoordinator, "a member joins its group");
    const auto session = MilliSeconds(request.sessionTimeoutMs);
    QueueJoinGroupResponse refusal;
    if (!Leads(request.group))
    {
        refusal.error = QueueError::NOT_COORDINATOR;
    }
    else if (session < m_minSessionTimeout || session > m_maxSessionTimeout)
    {
        refusal.error = QueueError::INVALID_SESSION_TIMEOUT;
    }
    if (refusal.error != QueueError::NONE)
    {
        answer(refusal);
        return;
    }
    GetGroup(request.group)
        .Join(request, MakeMemberId(clientId), Simulator::Now(), std::move(answer));
    Plan(request.group);
}

void
QueueCoordinator::Sync(const QueueSyncGroupRequest& request, Answer<QueueSyncGroupResponse> answer)
{
    if (!Leads(request.group))
    {
        answer({QueueError::NOT_COORDINATOR, SharedBytes()});
        return;
    }
    GetGroup(request.group).Sync(request, Simulator::Now(), std::move(answer));
    Plan(request.group);
}

QueueHeartbeatResponse
QueueCoordinator::Heartbeat(const QueueHeartbeatRequest& request)
{
    if (!Leads(request.group))
    {
        return {QueueError::NOT_COORDINATOR};
    }
    return {
        GetGroup(request.group).Heartbeat(request.generation, request.memberId, Simulator::Now())};
}

QueueLeaveGroupResponse
QueueCoordinator::Leave(const QueueLeaveGroupRequest& request)
{
    IOT_LOG_INFO(QueueCoordinator, "a member leaves its group");
    if (!Leads(request.group))
    {
        return {QueueError::NOT_COORDINATOR};
    }
    QueueLeaveGroupResponse response;
    for (const auto& member : request.members)
    {
        response.error = GetGroup(request.group).Leave(member.id, Simulator::Now());
    }
    Plan(request.group);
    return response;
}

void
QueueCoordinator::Commit(const QueueOffsetCommitRequest& request,
                         Answer<QueueOffsetCommitResponse> answer)
{
    auto error = QueueError::NOT_COORDINATOR;
    if (Leads(request.group))
    {
        error = GetGroup(request.group)
                    .Heartbeat(request.generation, request.memberId, Simulator::Now());
        // Until it has joined the next generation, a member may still say how far it came.
        error = error == QueueError::REBALANCE_IN_PROGRESS ? QueueError::NONE : error;
    }
    const auto finish = [request, answer = std::move(answer)](QueueError result) {
        QueueOffsetCommitResponse response;
        for (const auto& [id, committed] : request.partitions)
        {
            response.partitions[id].error = result;
        }
        answer(response);
    };
    if (error != QueueError::NONE || request.partitions.empty())
    {
        finish(error);
        return;
    }
    std::vector<QueueRecord> records;
    for (const auto& [id, committed] : request.partitions)
    {
        records.push_back(MakeOffsetRecord(request.group, id, committed.offset));
    }
    m_store(GetPartitionOf(request.group, m_partitions),
            records,
            [this, request, finish](QueueError result) {
                if (result == QueueError::NONE && Leads(request.group))
                {
                    for (const auto& [id, committed] : request.partitions)
                    {
                        m_offsets[request.group][id] = committed.offset;
                    }
                }
                finish(result);
            });
}

QueueOffsetFetchResponse
QueueCoordinator::Fetch(const QueueOffsetFetchRequest& request) const
{
    QueueOffsetFetchResponse response;
    if (!Leads(request.group))
    {
        response.error = QueueError::NOT_COORDINATOR;
        return response;
    }
    const auto group = m_offsets.find(request.group);
    for (const auto& [id, wanted] : request.partitions)
    {
        auto& partition = response.partitions[id];
        if (group != m_offsets.end() && group->second.count(id) > 0)
        {
            partition.offset = group->second.at(id);
        }
    }
    return response;
}

void
QueueCoordinator::Plan(const std::string& group)
{
    auto& expiry = m_expiries[group];
    expiry.Cancel();
    if (const auto deadline = GetGroup(group).GetDeadline())
    {
        expiry = Simulator::Schedule(std::max(*deadline - Simulator::Now(), Time()),
                                     &QueueCoordinator::Expire,
                                     this,
                                     group);
    }
}

void
QueueCoordinator::Expire(const std::string& group)
{
    IOT_LOG_DEBUG(QueueCoordinator, "checks the timeouts of the group " << group);
    GetGroup(group).Expire(Simulator::Now());
    Plan(group);
}

} // namespace iotledger
} // namespace ns3
