/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "timeout-waits.h"

#include "ns3/node-list.h"
#include "ns3/partition-exchange.h"
#include "ns3/resource-recorder.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

std::size_t
AddUp(const std::vector<std::function<uint32_t()>>& counts)
{
    std::size_t sum = 0;
    for (const auto& count : counts)
    {
        sum += count();
    }
    return sum;
}

} // namespace

TimeoutWaits::TimeoutWaits(ResourceRecorder& resources, PartitionExchange* exchange)
    : m_resources(resources)
{
    if (exchange)
    {
        m_partitions = exchange->GetCount();
        m_lookahead = exchange->GetLookahead();
        const auto post = exchange->AddKind<Notice>(
            [this](uint32_t, Notice notice, const auto&) { Handle(notice); });
        m_post = [post](uint32_t partition, Notice notice) { post(partition, notice, {}); };
    }
}

void
TimeoutWaits::AddWork(std::function<uint32_t()> count)
{
    m_work.push_back(std::move(count));
}

void
TimeoutWaits::Begin(const void* waiter, Time grace)
{
    m_waiters[waiter] = grace;
    ReportProgress();
}

void
TimeoutWaits::End(const void* waiter)
{
    ReportProgress();
    m_waiters.erase(waiter);
    if (m_waiters.empty() && !m_isQuiet)
    {
        m_alarm.Cancel();
    }
}

void
TimeoutWaits::ReportProgress()
{
    if (m_isQuiet ? m_alarm.IsSet() /* by ReportTimeout */ : m_waiters.empty())
    {
        return;
    }
    m_progress = Simulator::Now();
    if (std::exchange(m_isQuiet, false))
    {
        m_arrival = m_progress + m_lookahead;
        Announce(Notice::ACTIVE);
    }
    if (!m_alarm.IsSet())
    {
        m_alarm.Set(GetGrace(), [this] { CheckQuiet(); });
    }
}

void
TimeoutWaits::ReportTimeout()
{
    if (m_isQuiet && m_waiters.size() > 1)
    {
        // Another waiter may yet show that this time was work. Unless this one goes on with new
        // work, the recorder stays suspended until that is known.
        m_alarm.Set(Time(), [this] {
            if (AddUp(m_work) > m_waiters.size())
            {
                ReportProgress();
            }
        });
        return;
    }
    Announce(Notice::TIMEOUT);
}

std::string
TimeoutWaits::GetAwaited() const
{
    return m_post && Simulator::Now() <= m_arrival ? "the other partitions" : "";
}

Time
TimeoutWaits::GetGrace() const
{
    constexpr int64_t SHARE = 1000;
    Time grace =
        std::max((m_progress - m_excluded) / SHARE, MicroSeconds(10ULL * NodeList::GetNNodes()));
    for (const auto& [waiter, least] : m_waiters)
    {
        grace = std::max(grace, least);
    }
    return grace;
}

void
TimeoutWaits::CheckQuiet()
{
    if (const Time rest = m_progress + GetGrace() - Simulator::Now(); rest.IsStrictlyPositive())
    {
        m_alarm.Set(rest, [this] { CheckQuiet(); });
        return;
    }
    if (AddUp(m_work) <= m_waiters.size()) // else we look again when some work is finished
    {
        m_isQuiet = true;
        Announce(Notice::QUIET);
    }
}

void
TimeoutWaits::Announce(Notice notice)
{
    if (!m_post)
    {
        Handle(notice);
        return;
    }
    for (uint32_t partition = 0; partition < m_partitions; ++partition)
    {
        m_post(partition, notice);
    }
}

void
TimeoutWaits::Handle(Notice notice)
{
    if (notice == Notice::QUIET && ++m_quiet == m_partitions)
    {
        m_suspended = Simulator::Now();
        m_resources.Suspend();
    }
    else if (notice == Notice::ACTIVE && m_quiet-- == m_partitions)
    {
        m_resources.Resume();
    }
    else if (notice == Notice::TIMEOUT && m_quiet == m_partitions)
    {
        m_excluded += Simulator::Now() - std::exchange(m_suspended, Simulator::Now());
        m_resources.ExcludeSuspended();
    }
}

} // namespace iotledger
} // namespace ns3
