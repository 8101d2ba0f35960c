/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "simulated-clock.h"

#include "ns3/object-factory.h"
#include "ns3/prefetch.h"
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

// How far from each end of the row an event may enter it [events]. Only the speed depends on it.
constexpr std::size_t EARLY_REACH = 16;
constexpr std::size_t LATE_REACH = 4;

constexpr std::size_t PREFETCH_AHEAD = 4; //!< [events] in the row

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
    : m_row(256)
{
    g_clock = this;
    g_isRunning = true;
    g_latest.store(0, std::memory_order_relaxed);
}

SimulatedClock::~SimulatedClock()
{
    g_clock = g_clock == this ? nullptr : g_clock;
}

bool
SimulatedClock::Entry::operator>(const Entry& other) const
{
    return key > other.key;
}

inline SimulatedClock::Entry&
SimulatedClock::At(std::size_t place)
{
    return m_row[(m_first + place) & (m_row.size() - 1)];
}

void
SimulatedClock::Insert(const Event& event)
{
    Add({event.key, event.impl, nullptr});
}

void
SimulatedClock::GrowRow()
{
    std::rotate(m_row.data(), &At(0), m_row.data() + m_length);
    m_row.resize(2 * m_length);
    m_first = 0;
}

void
SimulatedClock::Add(const Entry& entry)
{
    if (m_length == m_row.size())
    {
        GrowRow();
    }
    Entry* const ring = m_row.data();
    const std::size_t mask = m_row.size() - 1;
    const std::size_t end = m_first + m_length;
    std::size_t place = end;
    if (m_length == 0 || ring[m_first & mask] > entry)
    {
        place = --m_first;
    }
    else if (m_length <= LATE_REACH || entry > ring[(end - LATE_REACH) & mask])
    {
        for (; ring[(place - 1) & mask] > entry; --place)
        {
            ring[place & mask] = ring[(place - 1) & mask];
        }
    }
    else if (m_length <= EARLY_REACH || ring[(m_first + EARLY_REACH) & mask] > entry)
    {
        for (place = --m_first; entry > ring[(place + 1) & mask]; ++place)
        {
            ring[place & mask] = ring[(place + 1) & mask];
        }
    }
    else
    {
        AddToHeap(entry);
        AddToHeap(At(--m_length)); // so that timers do not block the late end for long
        return;
    }
    ring[place & mask] = entry;
    ++m_length;
}

void
SimulatedClock::AddToHeap(const Entry& entry)
{
    m_heap.push_back(entry);
    std::push_heap(m_heap.begin(), m_heap.end(), std::greater<>());
}

bool
SimulatedClock::IsEmpty() const
{
    return m_length == 0 && m_heap.empty();
}

inline bool
SimulatedClock::IsNextInRow() const
{
    return m_length > 0 && (m_heap.empty() || m_heap.front() > m_row[m_first & (m_row.size() - 1)]);
}

Scheduler::Event
SimulatedClock::PeekNext() const
{
    const Entry& next = IsNextInRow() ? m_row[m_first & (m_row.size() - 1)] : m_heap.front();
    return {static_cast<EventImpl*>(next.target), next.key};
}

void
SimulatedClock::Remove(const Event& event)
{
    for (; m_length > 0; --m_length)
    {
        m_heap.push_back(At(m_length - 1));
    }
    const auto isIt = [&event](const Entry& other) { return other.key.m_uid == event.key.m_uid; };
    std::erase_if(m_heap, isIt);
    std::make_heap(m_heap.begin(), m_heap.end(), std::greater<>());
}

Scheduler::Event
SimulatedClock::RemoveNext()
{
    const Entry next = TakeNext();
    return {static_cast<EventImpl*>(next.target), next.key};
}

SimulatedClock::Entry
SimulatedClock::TakeNext()
{
    const bool isInRow = IsNextInRow();
    const Entry next = isInRow ? At(0) : m_heap.front();
    if (isInRow)
    {
        ++m_first;
        --m_length;
        Prefetch(static_cast<const char*>(At(PREFETCH_AHEAD).target)); // a stale one does no harm
    }
    else
    {
        std::pop_heap(m_heap.begin(), m_heap.end(), std::greater<>());
        m_heap.pop_back();
        Prefetch(m_heap.empty() ? nullptr : static_cast<const char*>(m_heap.front().target));
    }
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
