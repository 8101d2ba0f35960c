/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "direct-simulator.h"

#include "ns3/cause-observer.h"
#include "ns3/freezer.h"
#include "ns3/global-value.h"
#include "ns3/simulated-clock.h"
#include "ns3/string.h"

#include <tuple>
#include <typeinfo>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(DirectSimulator);

namespace
{

/// A task as an event of another simulator.
class TaskEvent : public EventImpl
{
  public:
    TaskEvent(void* task, DirectSimulator::TaskEnd end)
        : m_task(task),
          m_end(end)
    {
    }

    ~TaskEvent() override
    {
        if (m_task)
        {
            m_end(m_task, false);
        }
    }

  private:
    void Notify() override
    {
        m_end(std::exchange(m_task, nullptr), true);
    }

    void* m_task; //!< null: it has run
    DirectSimulator::TaskEnd m_end;
};

/// Does for an EventImpl what a TaskEnd does for a task.
void
EndEvent(void* target, bool happens)
{
    const Ptr<EventImpl> event(static_cast<EventImpl*>(target), false);
    if (happens)
    {
        event->Invoke();
    }
}

// These three stand apart, so that DirectSimulator::Add is inlined and needs no stack frame.

[[gnu::noinline]] void
ScheduleElsewhere(int64_t delay, void* task, DirectSimulator::TaskEnd end)
{
    Simulator::Schedule(TimeStep(delay), Ptr<EventImpl>(Create<TaskEvent>(task, end)));
}

[[noreturn, gnu::noinline]] void
RefusePast()
{
    NS_FATAL_ERROR("an event cannot be scheduled in the past");
}

[[gnu::noinline]] std::pair<void*, DirectSimulator::TaskEnd>
Observe(void* target, DirectSimulator::TaskEnd end)
{
    const char* type = end == EndEvent ? typeid(*static_cast<EventImpl*>(target)).name() : nullptr;
    CauseObserver::Get()->Schedule(target, end, type);
    return {target, end};
}

} // namespace

DirectSimulator* DirectSimulator::g_running = nullptr;
CauseObserver* CauseObserver::g_active = nullptr;

TypeId
DirectSimulator::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::DirectSimulator")
                            .SetParent<SimulatorImpl>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<DirectSimulator>();
    return tid;
}

void
DirectSimulator::Use()
{
    const std::string setting = "SimulatorImplementationType";
    StringValue chosen;
    GlobalValue::GetValueByName(setting, chosen);
    if (chosen.Get() == "ns3::DefaultSimulatorImpl")
    {
        GlobalValue::Bind(setting, StringValue(GetTypeId().GetName()));
        Simulator::GetImplementation(); // makes one if there is none
        GlobalValue::Bind(setting, chosen);
    }
}

void
DirectSimulator::AddTask(int64_t delay, void* task, TaskEnd end)
{
    if (g_running)
    {
        g_running->Add(g_running->m_context, delay, task, end);
    }
    else
    {
        ScheduleElsewhere(delay, task, end);
    }
}

DirectSimulator::DirectSimulator()
    : m_events(CreateObject<SimulatedClock>())
{
}

DirectSimulator::~DirectSimulator()
{
    if (g_running == this)
    {
        g_running = nullptr;
        Freezer::Reset(nullptr);
    }
}

void
DirectSimulator::SetScheduler(ObjectFactory /* factory */)
{
    if (std::exchange(g_running, this) != this) // ns-3 calls this when it takes one into use
    {
        Freezer::Reset(&m_context);
    }
}

void
DirectSimulator::DoDispose()
{
    SimulatedClock::Stop();
    while (!m_events->IsEmpty())
    {
        const auto next = m_events->TakeNext();
        next.end(next.target, false);
    }
    SimulatorImpl::DoDispose();
}

void
DirectSimulator::Destroy()
{
    Freezer::Reset(&m_context);
    while (!m_atDestroy.empty())
    {
        const Ptr<EventImpl> event = m_atDestroy.front();
        m_atDestroy.pop_front();
        event->Invoke();
        event->Cancel(); // so it has expired
    }
}

void
DirectSimulator::Run()
{
    m_stops = false;
    while (!m_stops && !m_events->SimulatedClock::IsEmpty())
    {
        const auto next = m_events->TakeNext();
        ++m_count;
        m_now = static_cast<int64_t>(next.key.m_ts);
        m_context = next.key.m_context;
        m_current = next.key.m_uid;
        if (Freezer::IsFrozen(m_context))
        {
            Freezer::HoldEvent(m_context, m_current, next.target, next.end);
            continue;
        }
        next.end(next.target, true);
    }
    m_context = Freezer::IsEnabled() ? Freezer::RUN : m_context;
}

bool
DirectSimulator::IsFinished() const
{
    return m_stops || m_events->IsEmpty();
}

void
DirectSimulator::Stop()
{
    m_stops = true;
}

DirectSimulator::Stopping
DirectSimulator::Stop(const Time& delay)
{
    return static_cast<Stopping>(Simulator::Schedule(delay, [this] { Stop(); }));
}

inline void
DirectSimulator::Add(uint32_t context, int64_t delay, void* target, TaskEnd end)
{
    if (delay < 0)
    {
        RefusePast();
    }
    if (CauseObserver::Get())
    {
        std::tie(target, end) = Observe(target, end);
    }
    const uint64_t due = static_cast<uint64_t>(m_now) + static_cast<uint64_t>(delay);
    m_events->Add({{due, m_next++, context}, target, end});
}

EventId
DirectSimulator::Schedule(const Time& delay, EventImpl* event)
{
    Add(m_context, delay.GetTimeStep(), event, EndEvent);
    return {event, static_cast<uint64_t>(m_now) + delay.GetTimeStep(), m_context, m_next - 1};
}

void
DirectSimulator::ScheduleWithContext(uint32_t context, const Time& delay, EventImpl* event)
{
    // A kernel sends a packet to another kernel. Anybody else initializes a node or an application.
    if (Freezer::IsEnabled() && m_context >= Freezer::PROGRAMS)
    {
        context |= Freezer::PROGRAMS;
    }
    Add(context, delay.GetTimeStep(), event, EndEvent);
}

EventId
DirectSimulator::ScheduleNow(EventImpl* event)
{
    return Schedule(Time(), event);
}

EventId
DirectSimulator::ScheduleDestroy(EventImpl* event)
{
    return {m_atDestroy.emplace_back(event, false),
            static_cast<uint64_t>(m_now),
            Simulator::NO_CONTEXT,
            EventId::UID::DESTROY};
}

void
DirectSimulator::Remove(const EventId& id)
{
    Cancel(id);
}

void
DirectSimulator::Cancel(const EventId& id)
{
    if (!IsExpired(id))
    {
        id.PeekEventImpl()->Cancel();
    }
}

bool
DirectSimulator::IsExpired(const EventId& id) const
{
    EventImpl* const event = id.PeekEventImpl();
    if (!event || event->IsCancelled())
    {
        return true;
    }
    const std::pair latest(static_cast<uint64_t>(m_now), m_current);
    return id.GetUid() != EventId::UID::DESTROY && std::pair(id.GetTs(), id.GetUid()) <= latest &&
           !Freezer::IsHeld(id.GetUid());
}

Time
DirectSimulator::Now() const
{
    return TimeStep(m_now);
}

Time
DirectSimulator::GetDelayLeft(const EventId& id) const
{
    return IsExpired(id) ? Time() : Max(TimeStep(id.GetTs()) - Now(), Time());
}

Time
DirectSimulator::GetMaximumSimulationTime() const
{
    return Time::Max();
}

uint32_t
DirectSimulator::GetSystemId() const
{
    return 0;
}

uint32_t
DirectSimulator::GetContext() const
{
    return Freezer::IsPrograms(m_context) ? m_context & ~Freezer::PROGRAMS : m_context;
}

uint64_t
DirectSimulator::GetEventCount() const
{
    return m_count;
}

} // namespace iotledger
} // namespace ns3
