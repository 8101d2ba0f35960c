/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-request-pool.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

BftRequestPool::BftRequestPool(const SmartBftOptions& options)
    : m_options(options)
{
}

void
BftRequestPool::Submit(const BftRequestId& id, const SharedBytes& request, Time now, Done done)
{
    const auto limit =
        m_options.requestMaxBytes > 0 ? m_options.requestMaxBytes : m_options.requestBatchMaxBytes;
    const auto error = request.GetSize() > limit
                           ? Format("submitted request ({}) is bigger than request max bytes ({})",
                                    request.GetSize(),
                                    limit)
                           : FindDuplicate(id);
    if (!error.empty())
    {
        done(error);
        return;
    }
    m_waiting.push_back({{id, request, now, now + Seconds(SUBMIT_TIMEOUT)}, std::move(done)});
    Admit(now);
}

std::string
BftRequestPool::FindDuplicate(const BftRequestId& id) const
{
    return m_items.count(id) > 0     ? "request already exists"
           : m_removed.count(id) > 0 ? "request already processed"
                                     : "";
}

void
BftRequestPool::Admit(Time now)
{
    while (!m_waiting.empty() && m_items.size() < m_options.requestPoolSize)
    {
        auto [item, done] = std::move(m_waiting.front());
        m_waiting.pop_front();
        const auto error = FindDuplicate(item.id);
        if (error.empty())
        {
            item.deadline = now + m_options.requestForwardTimeout;
            m_bytes += item.request.GetSize();
            const auto added = m_stages[0].insert(m_stages[0].end(), std::move(item));
            m_items.emplace(added->id, added);
        }
        done(error);
    }
}

void
BftRequestPool::Remove(const std::vector<BftRequestId>& ids, Time now)
{
    for (const auto& id : ids)
    {
        if (m_removed.insert(id).second)
        {
            m_removalOrder.push_back(id);
        }
        if (const auto found = m_items.find(id); found != m_items.end())
        {
            m_bytes -= found->second->request.GetSize();
            m_stages[found->second->stage].erase(found->second);
            m_items.erase(found);
        }
    }
    Admit(now);
}

void
BftRequestPool::Prune(const std::function<bool(const SharedBytes& request)>& isInvalid, Time now)
{
    std::vector<BftRequestId> invalid;
    for (const auto& stage : m_stages)
    {
        for (const auto& item : stage)
        {
            if (isInvalid(item.request))
            {
                invalid.push_back(item.id);
            }
        }
    }
    Remove(invalid, now);
}

void
BftRequestPool::Forget()
{
    for (; m_removalOrder.size() > REMEMBERED; m_removalOrder.pop_front())
    {
        m_removed.erase(m_removalOrder.front());
    }
}

void
BftRequestPool::StopTimers()
{
    m_areTimersStopped = true;
}

void
BftRequestPool::RestartTimers(Time now)
{
    m_areTimersStopped = false;
    m_stages[0].splice(m_stages[0].begin(), m_stages[1]);
    m_stages[0].splice(m_stages[0].begin(), m_stages[2]);
    for (auto& item : m_stages[0])
    {
        item.stage = 0;
        item.deadline = now + m_options.requestForwardTimeout;
    }
}

Time
BftRequestPool::GetDeadline() const
{
    Time deadline = m_waiting.empty() ? Time::Max() : m_waiting.front().item.deadline;
    for (const auto& stage : m_stages)
    {
        if (!m_areTimersStopped && !stage.empty())
        {
            deadline = std::min(deadline, stage.front().deadline);
        }
    }
    return deadline;
}

BftRequestPool::Expired
BftRequestPool::Expire(Time now)
{
    while (!m_waiting.empty() && m_waiting.front().item.deadline <= now)
    {
        const auto done = std::move(m_waiting.front().done);
        m_waiting.pop_front();
        done("acquiring semaphore for request: context deadline exceeded");
    }
    const auto isDue = [this, now](std::size_t stage) {
        return !m_areTimersStopped && !m_stages[stage].empty() &&
               m_stages[stage].front().deadline <= now;
    };
    Expired expired;
    while (isDue(2))
    {
        Remove({m_stages[2].front().id}, now);
    }
    while (isDue(1))
    {
        expired.complains = true;
        Advance(1, now + m_options.requestAutoRemoveTimeout);
    }
    while (isDue(0))
    {
        expired.forward.push_back(m_stages[0].front().request);
        Advance(0, now + m_options.requestComplainTimeout);
    }
    return expired;
}

void
BftRequestPool::Advance(std::size_t stage, Time deadline)
{
    auto& next = m_stages[stage + 1];
    next.splice(next.end(), m_stages[stage], m_stages[stage].begin());
    next.back().stage = stage + 1;
    next.back().deadline = std::move(deadline);
}

bool
BftRequestPool::HasFullBatch() const
{
    return m_items.size() >= m_options.requestBatchMaxCount ||
           m_bytes >= m_options.requestBatchMaxBytes;
}

BftBatch
BftRequestPool::GetBatch() const
{
    BftBatch batch{{}, HasFullBatch()};
    uint64_t bytes = 0;
    for (auto stage = m_stages.rbegin(); stage != m_stages.rend(); ++stage)
    {
        for (const auto& item : *stage)
        {
            bytes += item.request.GetSize();
            if (bytes > m_options.requestBatchMaxBytes ||
                batch.requests.size() == m_options.requestBatchMaxCount)
            {
                return batch;
            }
            batch.requests.push_back(item.request);
            batch.arrivals.push_back(item.arrival);
        }
    }
    return batch;
}

Time
BftRequestPool::GetOldestArrival() const
{
    const auto oldest = std::find_if(m_stages.rbegin(), m_stages.rend(), [](const auto& stage) {
        return !stage.empty();
    });
    return oldest->front().arrival;
}

std::size_t
BftRequestPool::GetSize() const
{
    return m_items.size();
}

uint64_t
BftRequestPool::GetBytes() const
{
    return m_bytes;
}

} // namespace iotledger
} // namespace ns3
