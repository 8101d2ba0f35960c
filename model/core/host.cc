/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "host.h"

#include "ns3/abort.h"
#include "ns3/assert.h"
#include "ns3/cause-observer.h"
#include "ns3/core-scheduler.h"
#include "ns3/direct-simulator.h"
#include "ns3/double.h"
#include "ns3/freezer.h"
#include "ns3/log.h"
#include "ns3/prefetch.h"
#include "ns3/run-queue.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_LOG_COMPONENT_DEFINE("Host");
NS_OBJECT_ENSURE_REGISTERED(Host);

TypeId
Host::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::Host")
            .SetParent<Executor>()
            .SetGroupName("IotLedger")
            .AddConstructor<Host>()
            .AddAttribute("Cores",
                          "Number of CPU cores of the host. In the C++ API, the number cannot be "
                          "changed once a task has been submitted to the host. The maximum of 8192 "
                          "cores is Linux's limit (arch/x86/Kconfig, NR_CPUS).",
                          UintegerValue(1),
                          MakeUintegerAccessor(&Host::SetCores, &Host::GetCores),
                          MakeUintegerChecker<uint32_t>(1, 8192))
            .AddAttribute(
                "Speed",
                "Speed of each core, relative to the machine on which the crypto profile's CPU "
                "times were measured. At speed 2, a task takes half as long as at speed 1. In the "
                "C++ API, a change of speed affects only tasks submitted afterward.",
                DoubleValue(1.0),
                MakeDoubleAccessor(&Host::m_speed),
                MakeDoubleChecker<double>(1e-6, 1e6))
            .AddAttribute(
                "Scheduling",
                "How processes share the cores: fifo (tasks in order of submission) or fair (equal "
                "CPU time for each that has work); fixed once the host has a process.",
                StringValue("fifo"),
                MakeStringAccessor(&Host::SetScheduling, &Host::GetScheduling),
                MakeStringChecker())
            .AddAttribute("Slice",
                          "Longest run on a core while another process waits: of a task with "
                          "fair scheduling, of garbage collection with any. Linux's "
                          "min_granularity on two cores is 1.5 ms "
                          "(kernel/sched/fair.c).",
                          TimeValue(MicroSeconds(1500)),
                          MakeTimeAccessor(&Host::m_slice),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("SleeperCredit",
                          "CPU time by which a process that wakes may be ahead of those that run; "
                          "fair scheduling only. Linux's is half the latency of 12 ms on two cores "
                          "(kernel/sched/fair.c).",
                          TimeValue(MilliSeconds(6)),
                          MakeTimeAccessor(&Host::m_sleeperCredit),
                          MakeTimeChecker(Time(0)))
            .AddTraceSource("Utilization",
                            "The number of busy cores has changed.",
                            MakeTraceSourceAccessor(&Host::m_utilization),
                            "ns3::iotledger::Host::UtilizationCallback");
    return tid;
}

Host::Host() = default;

Host::Host(const Host& model)
    : Executor(model),
      m_cores(model.m_cores),
      m_speed(model.m_speed),
      m_slice(model.m_slice),
      m_sleeperCredit(model.m_sleeperCredit),
      m_isFair(model.m_isFair)
{
}

Host::~Host()
{
    if (m_scheduler)
    {
        m_scheduler->SetBusyCallback([] {}); // pending events may keep the scheduler alive
    }
}

void
Host::SetCores(uint32_t cores)
{
    NS_ABORT_MSG_IF(!m_freeAt.empty() || m_scheduler,
                    "Host: Cores is fixed once work is submitted or a process made");
    m_cores = cores;
}

void
Host::SetScheduling(const std::string& scheduling)
{
    NS_ABORT_MSG_IF(scheduling != "fifo" && scheduling != "fair",
                    "Host: Scheduling is fifo or fair, not " << scheduling);
    NS_ABORT_MSG_IF(m_scheduler, "Host: Scheduling is fixed once a process is made");
    m_isFair = scheduling == "fair";
}

std::string
Host::GetScheduling() const
{
    return m_isFair ? "fair" : "fifo";
}

Ptr<RunQueue>
Host::AddRunQueue()
{
    if (!m_scheduler)
    {
        NS_ABORT_MSG_IF(!m_freeAt.empty(), "Host: processes are made before work is submitted");
        m_scheduler = Create<CoreScheduler>(
            CoreScheduler::Settings{m_cores, m_isFair, m_slice, m_sleeperCredit});
        m_scheduler->SetBusyCallback([this] { ReportUtilization(); });
        if (auto* causes = CauseObserver::Get())
        {
            causes->AddScheduler(PeekPointer(m_scheduler), this);
        }
        m_ownQueue = Create<RunQueue>();
        m_scheduler->Add(m_ownQueue);
    }
    auto queue = Create<RunQueue>();
    m_scheduler->Add(queue);
    return queue;
}

Time
Host::GetCoreTime(Time duration) const
{
    return m_speed == 1.0 ? duration : TimeStep(std::llround(duration.GetTimeStep() / m_speed));
}

void
Host::SubmitTo(const Ptr<RunQueue>& queue, Time duration, Task done, double tasks)
{
    NS_ASSERT_MSG(!duration.IsStrictlyNegative(), "a task cannot take " << duration);
    m_scheduler->Submit(queue, GetCoreTime(duration), std::move(done), tasks);
}

void
Host::ReturnTo(const Ptr<RunQueue>& queue, Time duration, Task done)
{
    NS_ASSERT_MSG(!duration.IsStrictlyNegative(), "a task cannot take " << duration);
    m_scheduler->Return(queue, GetCoreTime(duration), std::move(done));
}

void
Host::Submit(Time duration, Task done)
{
    NS_LOG_FUNCTION(this << duration);
    NS_ASSERT_MSG(!duration.IsStrictlyNegative(), "a task cannot take " << duration);
    if (m_scheduler)
    {
        SubmitTo(m_ownQueue, duration, std::move(done));
        return;
    }
    Prefetch(GetStrandLoads().data());
    const int64_t coreTime =
        m_speed == 1.0 ? duration.GetTimeStep() : GetCoreTime(duration).GetTimeStep();
    if (auto* causes = CauseObserver::Get())
    {
        causes->Compute(this, coreTime, done);
    }
    Freezer::Bind(done);
    const Freezer::Scope ofRun;
    m_submitted += coreTime;
    ScheduleTask(TimeStep(Reserve(coreTime)),
                 [self = Ptr<Host>(this), done = std::move(done)] { self->Finish(done); });
    ReportUtilization();
}

inline int64_t
Host::Reserve(int64_t duration)
{
    const int64_t now = DirectSimulator::GetSteps();
    ++m_tasks;
    if (m_unfinished++ == 0) // all cores are free
    {
        m_freeAt.resize(1);
        m_freeAt.front() = now + duration;
        return duration;
    }
    if (m_freeAt.size() < m_cores)
    {
        m_freeAt.push_back(now); // a core not used so far
    }
    else
    {
        std::pop_heap(m_freeAt.begin(), m_freeAt.end(), std::greater<>());
    }
    const int64_t end = m_freeAt.back() = std::max(now, m_freeAt.back()) + duration;
    m_waited += static_cast<double>(end - duration - now);
    if (m_freeAt.size() > 1)
    {
        std::push_heap(m_freeAt.begin(), m_freeAt.end(), std::greater<>());
    }
    return end - now;
}

void
Host::Finish(const Task& done)
{
    --m_unfinished;
    if (done)
    {
        done();
    }
    ReportUtilization();
}

inline void
Host::ReportUtilization()
{
    if (const uint32_t busy = GetBusyCores(); busy != m_reported)
    {
        m_reported = busy;
        m_utilization(busy, m_cores);
    }
}

uint32_t
Host::GetCores() const
{
    return m_cores;
}

uint32_t
Host::GetBusyCores() const
{
    if (m_scheduler)
    {
        return m_scheduler->GetBusyCores();
    }
    // No core idles while a task waits.
    return std::min(m_unfinished, m_cores);
}

Time
Host::GetBusyTime() const
{
    if (m_scheduler)
    {
        return m_scheduler->GetBusyTime();
    }
    // A core that becomes free later than now is busy from now until then without a gap.
    const int64_t now = DirectSimulator::GetSteps();
    int64_t busy = m_submitted;
    for (const int64_t freeAt : m_freeAt)
    {
        busy -= std::max<int64_t>(freeAt - now, 0);
    }
    return TimeStep(busy);
}

Time
Host::GetWait() const
{
    if (m_scheduler)
    {
        return m_scheduler->GetWaitingWork() / static_cast<int64_t>(m_cores);
    }
    return m_unfinished > m_cores ? TimeStep(m_freeAt.front()) - GetNow() : Time();
}

QueueTotals
Host::GetTotals() const
{
    return m_scheduler ? m_scheduler->GetTotals()
                       : QueueTotals{m_tasks, m_waited, static_cast<double>(m_submitted)};
}

} // namespace iotledger
} // namespace ns3
