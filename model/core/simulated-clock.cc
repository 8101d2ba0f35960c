/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "simulated-clock.h"

#include "ns3/object-factory.h"
#include "ns3/simulator.h"

#include <atomic>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(SimulatedClock);

namespace
{

std::atomic<uint64_t> g_latest{0}; //!< [ns], ns-3's resolution unless a program sets another
bool g_isRunning{false};           //!< known to the thread that simulates

void (*g_watcher)(){nullptr};
const SimulatedClock* g_clock{nullptr}; //!< the latest that was made, while it is there

} // namespace

TypeId
SimulatedClock::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::SimulatedClock")
                            .SetParent<PriorityQueueScheduler>()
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

Scheduler::Event
SimulatedClock::RemoveNext()
{
    const Event next = PriorityQueueScheduler::RemoveNext();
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
