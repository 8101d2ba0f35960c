/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RUN_QUEUE_H
#define RUN_QUEUE_H

#include "ns3/executor.h"
#include "ns3/fluid-queue.h"
#include "ns3/nstime.h"
#include "ns3/scale-time.h"
#include "ns3/simple-ref-count.h"

#include <cmath>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What CoreScheduler knows of one process: its waiting and running tasks, what Process's
 * attributes say, and its share of the cores.
 */
class RunQueue : public SimpleRefCount<RunQueue>
{
  public:
    struct Work
    {
        Time left; //!< [core-time]
        Executor::Task done;
        uint64_t place{0}; //!< in the order of submission to the host
        enum class Kind
        {
            NEW_TASK,
            TASK,       //!< a task that has started
            SLEEP,      //!< the work of going to sleep, after the last task
            COLLECTION, //!< a slice of garbage collection
        } kind{Kind::NEW_TASK};
        std::optional<Time> begun{}; //!< when it got its thread, if it has one
        uint64_t life{0};            //!< RunQueue::life when it ran; after a kill it is outdated
        int64_t queued{0};           //!< [steps of Time] when a task last began to wait
        double tasks{1};             //!< that it stands for; each has a slice
    };

    uint32_t threads{0};       //!< tasks that run at once; 0: as many as there are cores
    Time preemptAfter;         //!< for how long a task keeps its thread; 0: until it ends
    Time wakeUpCost;           //!< [core-time]
    double busyWakeUpShare{1}; //!< part of wakeUpCost that remains when no core idles
    Time coldCost;             //!< [core-time] added after a sleep longer than coldAfter
    Time coldAfter;
    Time sleepCost; //!< [core-time]

    Time collectionCost;                //!< [core-time]
    double assistRatio{0};              //!< a task's work for a collection, relative to its own
    std::function<Time()> drawInterval; //!< [core-time] of tasks between collections; null: none

    std::size_t number{0}; //!< among the processes of its host, in the order they were added

    std::deque<Work> waiting;
    std::deque<Work> returning; //!< tasks of threads that come back from a blocking call
    uint32_t returnEvery{0};    //!< one new task in so many may be a returning one; 0: no such line
    uint32_t starts{0};         //!< new tasks started since the last returning one
    uint32_t running{0};        //!< threads on a core
    uint64_t life{0};           //!< how often the process was killed
    double weight{1};           //!< of the process among others; fair scheduling only
    Time virtualTime;           //!< virtual run time, which CoreScheduler explains

    /// The Freezer::Owner whose process this is; Freezer::RUN if several nodes share it.
    std::optional<uint32_t> owner;
    bool isStopped{false}; //!< its owner is frozen, and dispatches it when it is thawed

    std::unique_ptr<FluidQueue> fluid; //!< null until the process gets a TaskFlow

    /// Gives the fluid its next flow, and counts the last one towards the next collection.
    /// @return [core-time] that the last one took on idle cores
    Time SetFlow(Time now, const TaskFlow& flow);

    bool HasWork() const
    {
        return !waiting.empty() || !returning.empty();
    }

    bool IsIdle() const
    {
        return running == 0 && !HasWork();
    }

    /// Takes back a task whose slice is over. The task keeps its thread, or lines up again if it
    /// has had it for preemptAfter.
    void Resume(Work work, Time now)
    {
        work.queued = now.GetTimeStep();
        if (preemptAfter.IsStrictlyPositive() && now - *work.begun >= preemptAfter)
        {
            work.begun.reset();
            waiting.push_back(std::move(work));
        }
        else
        {
            waiting.push_front(std::move(work));
        }
    }

    /// @return the line whose first task is the next to run; at least one line must not be empty.
    std::deque<Work>& GetNextLine()
    {
        if (waiting.empty() || returning.empty())
        {
            return returning.empty() ? waiting : returning;
        }
        // New tasks of the fluid stand ahead of one that was preempted.
        const auto& next = waiting.front();
        const bool isPreempted = next.kind == Work::Kind::TASK && !next.begun;
        const bool isNew = next.kind == Work::Kind::NEW_TASK || (fluid && isPreempted);
        return isNew && starts + 1 >= returnEvery ? returning : waiting;
    }

    /// @return [core-time] by how much a task takes longer because it wakes the process.
    /// @param tasks how many it stands for. They come that many times as often, so their sleeps are
    /// that many times shorter, and each of them also puts the process to sleep.
    Time GetWakeUpCost(Time now, bool hasIdleCore, double tasks = 1) const
    {
        const Time cost = hasIdleCore
                              ? wakeUpCost
                              : TimeStep(std::llround(busyWakeUpShare * wakeUpCost.GetTimeStep()));
        const bool isCold = now - m_stopped > ScaleTime(coldAfter, tasks);
        const double chanceAsleep = fluid ? fluid->GetChanceAsleep(now) : 1;
        const double chanceCold = fluid ? fluid->GetChanceCold(now) : 1;
        const Time each = isCold ? cost + ScaleTime(coldCost, chanceCold) : cost;
        return ScaleTime(each, tasks * chanceAsleep) + ScaleTime(sleepCost, tasks - 1);
    }

    /// @return [core-time] the part of the fluid's backlog that runs ahead of @p task, which is
    /// about to get a thread. Tasks that wait together wait for one such part.
    Time TakeFluidBacklog(Time now, const Work& task);

    /// Has @p work, which is about to start, assist the collection under way or count towards the
    /// next. @return whether a collection begins.
    bool Collect(Work& work);

    /// @return the next slice of the collection under way; its length is 0 when the collection is
    /// done.
    Work TakeCollectionSlice(Time longest);

    /// Ends the process: drops the tasks that wait, and disables the callbacks of those that run.
    void Kill();

    /// Counts a thread as running on a core.
    void Start(Time now)
    {
        ++running;
        m_starts += now;
    }

    /// Counts a thread as off its core, where it was for @p ran.
    void Stop(Time now, Time ran)
    {
        --running;
        m_starts -= now - ran;
        m_ran += ran;
        m_stopped = now;
    }

    /// @return [core-time] used until now, with the elapsed part of current runs.
    Time GetBusyTime(Time now) const
    {
        const Time ofFluid = fluid ? fluid->GetBusyTime(now) : Time();
        return m_ran + now * static_cast<int64_t>(running) - m_starts + ofFluid;
    }

  private:
    Time m_collectionLeft;  //!< [core-time]
    Time m_untilCollection; //!< [core-time] of tasks
    Time m_fluidCounted;    //!< [core-time] of the fluid that m_untilCollection includes
    Time m_fluidTaken;      //!< when a task last took from its backlog
    bool m_isDrawn{false};  //!< whether m_untilCollection has been drawn
    Time m_ran;             //!< [core-time] of runs that have ended
    Time m_stopped;         //!< when a run last ended
    Time m_starts;          //!< sum of the times at which the current runs began
};

} // namespace iotledger
} // namespace ns3

#endif /* RUN_QUEUE_H */
