/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "queue-group.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

QueueGroup::QueueGroup(Time initialRebalanceDelay)
    : m_initialDelay(initialRebalanceDelay)
{
}

void
QueueGroup::Join(const QueueJoinGroupRequest& request,
                 const std::string& newId,
                 Time now,
                 Joined joined)
{
    QueueJoinGroupResponse refusal;
    refusal.memberId = request.memberId;
    if (request.memberId.empty())
    {
        m_invited[newId] = now + MilliSeconds(request.sessionTimeoutMs);
        refusal.memberId = newId;
        refusal.error = QueueError::MEMBER_ID_REQUIRED;
        joined(refusal);
        return;
    }
    const bool isNew = m_members.count(request.memberId) == 0;
    if ((isNew && m_invited.erase(request.memberId) == 0) || request.protocols.empty())
    {
        refusal.error = QueueError::UNKNOWN_MEMBER_ID;
        joined(refusal);
        return;
    }
    auto& member = m_members[request.memberId];
    member.sessionTimeout = MilliSeconds(request.sessionTimeoutMs);
    member.rebalanceTimeout = MilliSeconds(request.rebalanceTimeoutMs);
    member.protocol = request.protocols.front().name;
    member.metadata = request.protocols.front().metadata;
    member.deadline = now + member.sessionTimeout;
    member.joined = std::move(joined);
    if (m_state != State::PREPARING)
    {
        Prepare(now);
    }
    else if (isNew)
    {
        m_hasNewcomer = true;
    }
    CompleteIfAllJoined(now);
}

void
QueueGroup::Prepare(Time now)
{
    m_isFirst = m_state == State::EMPTY;
    m_state = State::PREPARING;
    Time longest;
    for (auto& [id, member] : m_members)
    {
        longest = std::max(longest, member.rebalanceTimeout);
        if (const auto synced = std::exchange(member.synced, nullptr))
        {
            synced({QueueError::REBALANCE_IN_PROGRESS, SharedBytes()});
        }
    }
    m_joinDeadline = now + longest;
    if (m_isFirst)
    {
        m_firstDeadline = m_joinDeadline;
        m_joinDeadline = std::min(now + m_initialDelay, m_firstDeadline);
        m_hasNewcomer = false;
    }
}

void
QueueGroup::CompleteIfAllJoined(Time now)
{
    const bool haveAllJoined =
        m_invited.empty() && std::all_of(m_members.begin(), m_members.end(), [](const auto& entry) {
            return entry.second.joined != nullptr;
        });
    if (m_state == State::PREPARING && !m_isFirst && haveAllJoined)
    {
        Complete(now);
    }
}

void
QueueGroup::Complete(Time now)
{
    for (auto member = m_members.begin(); member != m_members.end();)
    {
        member = member->second.joined ? std::next(member) : m_members.erase(member);
    }
    m_generation++;
    if (m_members.empty())
    {
        m_state = State::EMPTY;
        return;
    }
    m_state = State::COMPLETING;
    if (m_members.count(m_leader) == 0)
    {
        m_leader = m_members.begin()->first;
    }
    QueueJoinGroupResponse response;
    response.generation = m_generation;
    response.protocol = m_members[m_leader].protocol;
    response.leader = m_leader;
    std::vector<std::pair<Joined, QueueJoinGroupResponse>> answers;
    for (auto& [id, member] : m_members)
    {
        member.deadline = now + member.sessionTimeout;
        member.assignment = SharedBytes();
        answers.emplace_back(std::exchange(member.joined, nullptr), response);
        answers.back().second.memberId = id;
        if (id == m_leader)
        {
            for (const auto& [other, its] : m_members)
            {
                answers.back().second.members.push_back({other, its.metadata});
            }
        }
    }
    for (const auto& [joined, answer] : answers)
    {
        joined(answer);
    }
}

void
QueueGroup::Sync(const QueueSyncGroupRequest& request, Time now, Synced synced)
{
    const auto error = Heartbeat(request.generation, request.memberId, now);
    if (error != QueueError::NONE)
    {
        synced({error, SharedBytes()});
        return;
    }
    auto& member = m_members[request.memberId];
    if (m_state == State::STABLE)
    {
        synced({QueueError::NONE, member.assignment});
        return;
    }
    member.synced = std::move(synced);
    if (request.memberId != m_leader)
    {
        return;
    }
    for (const auto& part : request.assignments)
    {
        const auto found = m_members.find(part.memberId);
        if (found != m_members.end())
        {
            found->second.assignment = part.assignment;
        }
    }
    m_state = State::STABLE;
    for (auto& [id, other] : m_members)
    {
        if (const auto answer = std::exchange(other.synced, nullptr))
        {
            other.deadline = now + other.sessionTimeout;
            answer({QueueError::NONE, other.assignment});
        }
    }
}

QueueError
QueueGroup::Heartbeat(int32_t generation, const std::string& memberId, Time now)
{
    const auto found = m_members.find(memberId);
    if (found == m_members.end())
    {
        return QueueError::UNKNOWN_MEMBER_ID;
    }
    if (generation != m_generation)
    {
        return QueueError::ILLEGAL_GENERATION;
    }
    found->second.deadline = now + found->second.sessionTimeout;
    return m_state == State::PREPARING ? QueueError::REBALANCE_IN_PROGRESS : QueueError::NONE;
}

QueueError
QueueGroup::Leave(const std::string& memberId, Time now)
{
    if (m_members.count(memberId) == 0)
    {
        return QueueError::UNKNOWN_MEMBER_ID;
    }
    Remove(memberId, now);
    return QueueError::NONE;
}

void
QueueGroup::Remove(const std::string& memberId, Time now)
{
    m_members.erase(memberId);
    if (m_state == State::PREPARING)
    {
        CompleteIfAllJoined(now);
    }
    else if (m_members.empty())
    {
        m_state = State::EMPTY;
        m_generation++;
    }
    else
    {
        Prepare(now);
    }
}

void
QueueGroup::Dissolve()
{
    const auto members = std::exchange(m_members, {});
    for (const auto& [id, member] : members)
    {
        if (member.joined)
        {
            QueueJoinGroupResponse refusal;
            refusal.error = QueueError::NOT_COORDINATOR;
            refusal.memberId = id;
            member.joined(refusal);
        }
        if (member.synced)
        {
            member.synced({QueueError::NOT_COORDINATOR, SharedBytes()});
        }
    }
    m_state = State::EMPTY;
}

std::optional<Time>
QueueGroup::GetDeadline() const
{
    std::optional<Time> deadline;
    const auto consider = [&](Time time) { deadline = std::min(deadline.value_or(time), time); };
    if (m_state == State::PREPARING)
    {
        consider(m_joinDeadline);
    }
    for (const auto& [id, until] : m_invited)
    {
        consider(until);
    }
    for (const auto& [id, member] : m_members)
    {
        if (!member.IsWaiting())
        {
            consider(member.deadline);
        }
    }
    return deadline;
}

void
QueueGroup::Expire(Time now)
{
    for (auto invited = m_invited.begin(); invited != m_invited.end();)
    {
        invited = invited->second <= now ? m_invited.erase(invited) : std::next(invited);
    }
    std::vector<std::string> silent;
    for (const auto& [id, member] : m_members)
    {
        if (!member.IsWaiting() && member.deadline <= now)
        {
            silent.push_back(id);
        }
    }
    for (const auto& id : silent)
    {
        Remove(id, now);
    }
    if (m_state == State::PREPARING && m_joinDeadline <= now && !ExtendFirstDelay(now))
    {
        m_isFirst = false;
        Complete(now);
    }
    CompleteIfAllJoined(now);
}

bool
QueueGroup::ExtendFirstDelay(Time now)
{
    if (!m_isFirst || !std::exchange(m_hasNewcomer, false) || now >= m_firstDeadline)
    {
        return false;
    }
    m_joinDeadline = std::min(now + m_initialDelay, m_firstDeadline);
    return true;
}

std::size_t
QueueGroup::GetSize() const
{
    return m_members.size();
}

bool
QueueGroup::IsStable() const
{
    return m_state == State::STABLE;
}

} // namespace iotledger
} // namespace ns3
