/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "socket-waits.h"

#include "ns3/direct-simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

SocketBacklog::SocketBacklog(std::shared_ptr<SocketWaits> owner, const SocketWaits::Holdup& holdup)
    : m_owner(std::move(owner)),
      m_place(m_owner->m_backlogs.emplace(holdup.node, this)),
      m_holdup(holdup)
{
    auto& hasWaited = m_owner->m_hasWaited;
    hasWaited.resize(std::max<std::size_t>(hasWaited.size(), holdup.node + 1));
    if (!hasWaited[holdup.node] && m_owner->m_listener)
    {
        hasWaited[holdup.node] = true;
        m_owner->m_listener(holdup.node);
    }
}

SocketBacklog::~SocketBacklog()
{
    if (m_owner->m_listener) // else the run is over, and the clock may be gone
    {
        Report();
    }
    m_owner->m_backlogs.erase(m_place);
}

void
SocketBacklog::Add(uint64_t size)
{
    Count();
    m_messages.push_back({m_counted, size});
    m_bytes += size;
    ++m_totals.arrivals;
}

bool
SocketBacklog::Shorten(uint64_t unsent)
{
    Count();
    while (!m_messages.empty() && m_bytes - m_messages.front().size >= unsent)
    {
        m_bytes -= m_messages.front().size;
        m_messages.pop_front();
    }
    return !m_messages.empty();
}

void
SocketBacklog::SetObstacle(SocketObstacle obstacle)
{
    if (obstacle != m_holdup.obstacle)
    {
        Report();
        m_holdup.obstacle = obstacle;
    }
}

void
SocketBacklog::Count()
{
    const int64_t now = DirectSimulator::GetSteps();
    const auto elapsed = static_cast<double>(now - std::exchange(m_counted, now));
    m_totals.waited += elapsed * static_cast<double>(m_messages.size());
}

void
SocketBacklog::Report()
{
    Count();
    m_owner->m_totals[m_holdup] += std::exchange(m_totals, {});
}

void
SocketWaits::SetListener(std::function<void(uint32_t node)> listener)
{
    m_listener = std::move(listener);
}

void
SocketWaits::AddRetransmission(uint32_t node, Ipv4Address peer, int64_t wait)
{
    m_totals[{node, peer, SocketObstacle::LOSS}].Add(wait);
}

Time
SocketWaits::GetWait(uint32_t node) const
{
    const int64_t now = DirectSimulator::GetSteps();
    int64_t oldest = now;
    const auto [first, last] = m_backlogs.equal_range(node);
    for (auto entry = first; entry != last; ++entry)
    {
        oldest = std::min(oldest, entry->second->m_messages.front().written);
    }
    return TimeStep(now - oldest);
}

std::map<SocketWaits::Holdup, QueueTotals>
SocketWaits::TakeTotals()
{
    for (const auto& [node, backlog] : m_backlogs)
    {
        backlog->Report();
    }
    return std::exchange(m_totals, {});
}

} // namespace iotledger
} // namespace ns3
