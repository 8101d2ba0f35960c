/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "core-scheduler.h"

#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"
#include "ns3/freezer.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

CoreScheduler::CoreScheduler(Settings settings)
    : m_settings(settings)
{
}

void
CoreScheduler::SetBusyCallback(std::function<void()> changed)
{
    m_changed = std::move(changed);
}

void
CoreScheduler::Add(Ptr<RunQueue> queue)
{
    queue->number = m_queues.size();
    m_queues.push_back(std::move(queue));
}

void
CoreScheduler::Submit(const Ptr<RunQueue>& queue, Time duration, Executor::Task done, double tasks)
{
    Add(queue, queue->waiting, duration, std::move(done), tasks);
}

void
CoreScheduler::Return(const Ptr<RunQueue>& queue, Time duration, Executor::Task done)
{
    Add(queue,
        queue->returnEvery > 0 ? queue->returning : queue->waiting,
        duration,
        std::move(done));
}

void
CoreScheduler::Add(const Ptr<RunQueue>& queue,
                   std::deque<RunQueue::Work>& line,
                   Time duration,
                   Executor::Task done,
                   double tasks)
{
    if (!std::exchange(m_isBound, true))
    {
        Simulator::ScheduleDestroy(&CoreScheduler::DropCallbacks, Ptr<CoreScheduler>(this));
    }
    RunQueue::Work work{duration, std::move(done), m_submitted++};
    work.queued = DirectSimulator::GetSteps();
    work.tasks = tasks;
    if (queue->IsIdle())
    {
        work.left += queue->GetWakeUpCost(GetNow(), m_busy < m_settings.cores, tasks);
        LimitCredit(*queue);
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->Compute(this, work.left.GetTimeStep(), work.done);
    }
    Freezer::Bind(work.done);
    if (const auto owner = Freezer::GetOwner(); Freezer::IsPrograms(owner) && queue->number > 0)
    {
        queue->owner = queue->owner.value_or(owner) == owner ? owner : Freezer::RUN;
    }
    line.push_back(std::move(work));
    Activate(*queue);
    Dispatch(*queue);
    m_changed();
}

void
CoreScheduler::LimitCredit(RunQueue& queue)
{
    queue.virtualTime =
        std::max(queue.virtualTime, GetLeastVirtualTime() - m_settings.sleeperCredit);
}

void
CoreScheduler::Dispatch(RunQueue& changed)
{
    if (!m_withFluid.empty())
    {
        // The other fluids take turns, so that an event's cost does not grow with their number.
        m_fluidTurn = (m_fluidTurn + 1) % m_withFluid.size();
        QueueFluidBacklog(changed);
        QueueFluidBacklog(*m_withFluid[m_fluidTurn]);
    }
    while (m_busy < m_settings.cores)
    {
        RunQueue* queue = Choose();
        if (!queue)
        {
            break;
        }
        Run(*queue);
        SetFluidRoom(*queue);
    }
    if (!m_withFluid.empty())
    {
        ShareIdleCores();
        SetFluidRoom(changed);
    }
}

void
CoreScheduler::SetFlow(RunQueue& queue, const TaskFlow& flow)
{
    if (!queue.fluid)
    {
        queue.fluid = std::make_unique<FluidQueue>();
        m_withFluid.push_back(&queue);
    }
    m_totals.served += queue.SetFlow(GetNow(), flow).GetDouble();
    Dispatch(queue);
    m_changed();
}

void
CoreScheduler::QueueFluidBacklog(RunQueue& queue)
{
    if (!queue.fluid || queue.HasWork() || queue.running >= GetThreads(queue) ||
        queue.fluid->GetBacklog(GetNow()) < m_settings.slice)
    {
        return;
    }
    if (queue.IsIdle())
    {
        LimitCredit(queue);
    }
    RunQueue::Work work{Time(), nullptr, m_submitted++};
    work.queued = DirectSimulator::GetSteps();
    work.left = queue.fluid->TakeBacklog(GetNow(), m_settings.slice);
    queue.waiting.push_back(std::move(work));
    Activate(queue);
}

void
CoreScheduler::ShareIdleCores()
{
    // On a large host, the fluids get 3/4 or more of the idle cores, and few events change that.
    const uint32_t idle = m_settings.cores - m_busy;
    const uint32_t margin = idle / 8;
    const auto fluids = static_cast<double>(m_withFluid.size());
    if (m_fluidShare <= idle / fluids && m_fluidShare >= (idle - 2 * margin) / fluids)
    {
        return;
    }
    m_fluidShare = (idle - margin) / fluids;
    for (auto* queue : m_withFluid)
    {
        SetFluidRoom(*queue);
    }
}

void
CoreScheduler::SetFluidRoom(RunQueue& queue) const
{
    if (queue.fluid)
    {
        const bool isFrozen = Freezer::IsFrozen(queue.owner.value_or(Freezer::RUN));
        const double freeThreads = isFrozen ? 0 : GetThreads(queue) - queue.running;
        queue.fluid->SetRoom(GetNow(), {std::min(m_fluidShare, freeThreads), !queue.IsIdle()});
    }
}

uint32_t
CoreScheduler::GetThreads(const RunQueue& queue) const
{
    return queue.threads == 0 ? m_settings.cores : queue.threads;
}

void
CoreScheduler::Activate(RunQueue& queue)
{
    const auto place = std::lower_bound(
        m_active.begin(),
        m_active.end(),
        queue.number,
        [](const RunQueue* one, std::size_t number) { return one->number < number; });
    if (place == m_active.end() || *place != &queue)
    {
        m_active.insert(place, &queue);
    }
}

RunQueue*
CoreScheduler::Choose()
{
    std::erase_if(m_active, [](const RunQueue* queue) { return queue->IsIdle(); });
    const auto comesBefore = [this](RunQueue& a, RunQueue& b) {
        return m_settings.fair ? a.virtualTime < b.virtualTime
                               : a.GetNextLine().front().place < b.GetNextLine().front().place;
    };
    RunQueue* best = nullptr;
    for (auto* queue : m_active)
    {
        if (Freezer::IsFrozen(queue->owner.value_or(Freezer::RUN)))
        {
            if (!std::exchange(queue->isStopped, true))
            {
                Freezer::Call(*queue->owner, [self = Ptr<CoreScheduler>(this), queue] {
                    queue->isStopped = false;
                    self->Dispatch(*queue);
                    self->m_changed();
                });
            }
            continue;
        }
        const uint32_t threads = GetThreads(*queue);
        if (queue->HasWork() && queue->running < threads && (!best || comesBefore(*queue, *best)))
        {
            best = queue;
        }
    }
    return best;
}

void
CoreScheduler::Run(RunQueue& queue)
{
    auto& line = queue.GetNextLine();
    const bool isReturn = &line == &queue.returning;
    RunQueue::Work work = std::move(line.front());
    line.pop_front();
    if (work.kind == RunQueue::Work::Kind::NEW_TASK)
    {
        work.kind = RunQueue::Work::Kind::TASK;
        ++m_totals.arrivals;
        queue.starts = isReturn ? 0 : queue.starts + 1;
        if (queue.Collect(work))
        {
            queue.waiting.push_front(queue.TakeCollectionSlice(m_settings.slice));
        }
    }
    work.life = queue.life;
    const Time slice = ScaleTime(m_settings.slice, work.tasks);
    Time run = m_settings.fair ? std::min(work.left, slice) : work.left;
    work.left -= run;
    if (work.kind == RunQueue::Work::Kind::TASK)
    {
        m_totals.waited += static_cast<double>(DirectSimulator::GetSteps() - work.queued);
        if (queue.fluid && !work.begun)
        {
            const Time ahead = queue.TakeFluidBacklog(GetNow(), work);
            work.begun = GetNow() + ahead;
            m_totals.waited += ahead.GetDouble();
            run += ahead;
        }
        m_totals.served += static_cast<double>(run.GetTimeStep());
    }
    if (!work.begun)
    {
        work.begun = GetNow();
    }
    queue.virtualTime += TimeStep(std::llround(run.GetTimeStep() / queue.weight));
    queue.Start(GetNow());
    ++m_busy;
    const Freezer::Scope ofRun;
    ScheduleTask(run,
                 [self = Ptr<CoreScheduler>(this), &queue, work = std::move(work), run]() mutable {
                     self->EndRun(queue, work, run);
                 });
}

void
CoreScheduler::EndRun(RunQueue& queue, RunQueue::Work& work, Time run)
{
    const bool isDone = !work.left.IsStrictlyPositive();
    if (isDone && work.done && work.life == queue.life)
    {
        work.done(); // still on its core, so that what this submits finds the process awake
    }
    queue.Stop(GetNow(), run);
    --m_busy;
    if (work.life == queue.life && isDone)
    {
        Continue(queue, work.kind);
    }
    else if (work.life == queue.life)
    {
        queue.Resume(std::move(work), GetNow());
    }
    Dispatch(queue);
    m_changed();
}

void
CoreScheduler::Continue(RunQueue& queue, RunQueue::Work::Kind ended)
{
    if (ended == RunQueue::Work::Kind::COLLECTION)
    {
        auto slice = queue.TakeCollectionSlice(m_settings.slice);
        if (slice.left.IsStrictlyPositive())
        {
            queue.waiting.push_front(std::move(slice));
        }
    }
    else if (queue.IsIdle() && ended != RunQueue::Work::Kind::SLEEP &&
             queue.sleepCost.IsStrictlyPositive() && !Choose())
    {
        queue.waiting.push_back(
            {queue.sleepCost, nullptr, m_submitted++, RunQueue::Work::Kind::SLEEP});
        Activate(queue);
    }
}

Time
CoreScheduler::GetLeastVirtualTime()
{
    bool isFound = false;
    Time least;
    for (const auto* queue : m_active)
    {
        if (!queue->IsIdle() && !queue->isStopped && (!isFound || queue->virtualTime < least))
        {
            isFound = true;
            least = queue->virtualTime;
        }
    }
    if (isFound)
    {
        m_leastVirtualTime = std::max(m_leastVirtualTime, least);
    }
    return m_leastVirtualTime;
}

void
CoreScheduler::DropCallbacks()
{
    m_isBound = false;
    for (const auto& queue : m_queues)
    {
        queue->Kill();
    }
}

uint32_t
CoreScheduler::GetBusyCores() const
{
    return m_busy;
}

Time
CoreScheduler::GetBusyTime() const
{
    Time busy;
    for (const auto& queue : m_queues)
    {
        busy += queue->GetBusyTime(GetNow());
    }
    return busy;
}

Time
CoreScheduler::GetWaitingWork() const
{
    Time work;
    for (const auto* queue : m_active)
    {
        for (const auto* line : {&queue->waiting, &queue->returning})
        {
            for (const auto& task : *line)
            {
                work += task.left;
            }
        }
    }
    return work;
}

const QueueTotals&
CoreScheduler::GetTotals() const
{
    return m_totals;
}

} // namespace iotledger
} // namespace ns3
