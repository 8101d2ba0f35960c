/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CORE_SCHEDULER_H
#define CORE_SCHEDULER_H

#include "ns3/executor.h"
#include "ns3/nstime.h"
#include "ns3/run-queue.h"
#include "ns3/simple-ref-count.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Hands the cores of a Host to its processes' threads.
 *
 * The scheduler has two modes, and in both it considers only processes with a free thread.
 * First in, first out: a free core takes the task that was submitted first and runs it to its end.
 * Fair: a free core takes the first task of the process with the least virtual run time and runs it
 * for one slice at most. What is left of the task then waits at the head of its process's queue.
 *
 * Virtual run time is the core-time that a process has used, divided by its weight. A process that
 * was idle comes back with at least the least virtual run time of the active processes, minus the
 * sleeper's credit, so that it cannot claim the time it slept.
 *
 * The processes that have a TaskFlow share the idle cores equally for it. What these leave undone
 * runs ahead of the process's next task, without slices. If no task waits, it competes for a core
 * as a task of its own.
 *
 * Source: Linux 5.15, kernel/sched/fair.c (pick_next_entity, update_curr, place_entity), with the
 * process as the entity, as in group scheduling. Left out: queues per core and their balancing,
 * pre-emption on wake-up before the slice is over.
 */
class CoreScheduler : public SimpleRefCount<CoreScheduler>
{
  public:
    struct Settings
    {
        uint32_t cores;
        bool fair;
        Time slice;         //!< [core-time] longest run of a collection and, if fair, of a task
        Time sleeperCredit; //!< [core-time] fair only
    };

    explicit CoreScheduler(Settings settings);

    /// @param changed called when the number of busy cores may have changed
    void SetBusyCallback(std::function<void()> changed);

    /// Adds the queue of a process. It is never removed.
    void Add(Ptr<RunQueue> queue);

    /// Queues a task of @p duration [core-time] for the process whose @p queue was added.
    /// @param tasks how many it stands for; see Process::SubmitMerged
    void Submit(const Ptr<RunQueue>& queue, Time duration, Executor::Task done, double tasks = 1);

    /// Queues the task of a thread that comes back from a blocking call (see Process).
    void Return(const Ptr<RunQueue>& queue, Time duration, Executor::Task done);

    /// Replaces the TaskFlow of a process. @param flow with its work in core-time
    void SetFlow(RunQueue& queue, const TaskFlow& flow);

    uint32_t GetBusyCores() const;
    Time GetBusyTime() const;
    Time GetWaitingWork() const; //!< [core-time] of the tasks that have no core

    const QueueTotals& GetTotals() const; //!< of the tasks, and their waits for a core

  private:
    void Add(const Ptr<RunQueue>& queue,
             std::deque<RunQueue::Work>& line,
             Time duration,
             Executor::Task done,
             double tasks = 1);

    void Dispatch(RunQueue& changed);  //!< gives free cores work, after a change of one process
    void Activate(RunQueue& queue);    //!< has Choose consider a process that got work
    void LimitCredit(RunQueue& queue); //!< of a process that wakes

    void QueueFluidBacklog(RunQueue& queue);  //!< if it fills a slice and no task takes it along
    void ShareIdleCores();                    //!< among the fluids
    void SetFluidRoom(RunQueue& queue) const; //!< if it has a fluid

    uint32_t GetThreads(const RunQueue& queue) const;
    RunQueue* Choose();
    void Run(RunQueue& queue);
    void EndRun(RunQueue& queue, RunQueue::Work& work, Time run);
    /// Queues what follows the work that has ended: more garbage collection, or going to sleep.
    void Continue(RunQueue& queue, RunQueue::Work::Kind ended);
    Time GetLeastVirtualTime();
    void DropCallbacks(); //!< drops the callbacks, which may own objects that own this one

    Settings m_settings;
    std::vector<Ptr<RunQueue>> m_queues; //!< in the order they were added
    std::vector<RunQueue*> m_withFluid;  //!< those that have a FluidQueue
    std::size_t m_fluidTurn{0};          //!< index of the one whose backlog was last looked at
    double m_fluidShare{0};              //!< [cores] that each of them may use
    /// The queues that have work, in the same order; and some that had, until Choose finds out.
    std::vector<RunQueue*> m_active;
    uint32_t m_busy{0};      //!< cores that run a task
    uint64_t m_submitted{0}; //!< tasks so far, which numbers the next one
    Time m_leastVirtualTime; //!< of the active processes; it never falls
    QueueTotals m_totals;
    std::function<void()> m_changed;
    bool m_isBound{false}; //!< whether Simulator::Destroy will call DropCallbacks
};

} // namespace iotledger
} // namespace ns3

#endif /* CORE_SCHEDULER_H */
