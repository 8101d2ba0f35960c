/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "simulated-clock.h"

#include "ns3/object-factory.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <atomic>
#include <functional>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(SimulatedClock);

namespace
{

constexpr std::size_t ROW_LENGTH = 128; //!< [events] at most
constexpr std::size_t NEAR = 3; //!< [events] at the row's early end, where most new ones belong

std::atomic<uint64_t> g_latest{0}; //!< [ns], ns-3's resolution unless a program sets another
bool g_isRunning{false};           //!< known to the thread that simulates

void (*g_watcher)(){nullptr};
const SimulatedClock* g_clock{nullptr}; //!< the latest that was made, while it is there

} // namespace

TypeId
SimulatedClock::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::SimulatedClock")
                            .SetParent<Scheduler>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<SimulatedClock>();
    return tid;
}

double
SimulatedClock::GetSeconds()
{
    return static_cast<double>(g_latest.load(std::memory_order_relaxed)) * 1e-9;
}

void
SimulatedClock::Stop()
{
    g_isRunning = false;
}

void
SimulatedClock::SetWatcher(void (*watcher)())
{
    g_watcher = watcher;
}

void
SimulatedClock::Use()
{
    if (!g_clock)
    {
        Simulator::SetScheduler(ObjectFactory(GetTypeId().GetName()));
    }
}

Time
SimulatedClock::GetNextTime()
{
    if (!g_clock) // the user has chosen another scheduler
    {
        return Simulator::Now();
    }
    return g_clock->IsEmpty() ? Time::Max() : TimeStep(g_clock->PeekNext().key.m_ts);
}

SimulatedClock::SimulatedClock()
{
    g_clock = this;
    g_isRunning = true;
    g_latest.store(0, std::memory_order_relaxed);
}

SimulatedClock::~SimulatedClock()
{
    g_clock = g_clock == this ? nullptr : g_clock;
}

void
SimulatedClock::Insert(const Event& event)
{
    if (m_row.size() == ROW_LENGTH)
    {
        const bool isLatest = event > m_row.front();
        m_heap.push_back(isLatest ? event : m_row.front());
        std::push_heap(m_heap.begin(), m_heap.end(), std::greater<>());
        if (isLatest)
        {
            return;
        }
        m_row.erase(m_row.begin());
    }
    if (m_row.empty() || event < m_row.back())
    {
        m_row.push_back(event);
        return;
    }
    const bool isNear = m_row.size() > NEAR && event < *(m_row.end() - NEAR - 1);
    const auto first = isNear ? m_row.end() - NEAR : m_row.begin();
    m_row.insert(std::upper_bound(first, m_row.end() - 1, event, std::greater<>()), event);
}

bool
SimulatedClock::IsEmpty() const
{
    return m_row.empty() && m_heap.empty();
}

bool
SimulatedClock::IsNextInRow() const
{
    return !m_row.empty() && (m_heap.empty() || m_row.back() < m_heap.front());
}

Scheduler::Event
SimulatedClock::PeekNext() const
{
    return IsNextInRow() ? m_row.back() : m_heap.front();
}

void
SimulatedClock::Remove(const Event& event)
{
    const auto isIt = [&event](const Event& other) { return other.key.m_uid == event.key.m_uid; };
    if (const auto inRow = std::find_if(m_row.begin(), m_row.end(), isIt); inRow != m_row.end())
    {
        m_row.erase(inRow);
        return;
    }
    m_heap.erase(std::remove_if(m_heap.begin(), m_heap.end(), isIt), m_heap.end());
    std::make_heap(m_heap.begin(), m_heap.end(), std::greater<>());
}

Scheduler::Event
SimulatedClock::RemoveNext()
{
    const bool isInRow = IsNextInRow();
    if (!isInRow)
    {
        std::pop_heap(m_heap.begin(), m_heap.end(), std::greater<>());
    }
    auto& events = isInRow ? m_row : m_heap;
    const Event next = events.back();
    events.pop_back();
    if (g_isRunning)
    {
        g_latest.store(next.key.m_ts, std::memory_order_relaxed);
        if (++m_count % 16 == 0 && g_watcher)
        {
            g_watcher();
        }
    }
    return next;
}

} // namespace iotledger
} // namespace ns3
