/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PROCESS_H
#define PROCESS_H

#include "ns3/executor.h"
#include "ns3/host.h"
#include "ns3/nstime.h"
#include "ns3/random-variable-stream.h"

#include <cstddef>
#include <cstdint>

namespace ns3
{
namespace iotledger
{

class RunQueue;
struct TaskFlow;

/**
 * @ingroup iot-ledger
 * @brief An operating-system process on a Host: a multi-threaded program, such as one written in
 * Go.
 *
 *     auto host = CreateObject<Host>();
 *     host->SetAttribute("Cores", UintegerValue(2));
 *     auto peer = CreateObject<Process>(host);
 *     peer->SetAttribute("Threads", UintegerValue(1));
 *     peer->Submit(MilliSeconds(5), [] { std::cout << "one thread ran for 5 ms\n"; });
 *
 * Tasks wait in order of submission for one of the process's Threads (Go's GOMAXPROCS). A thread
 * with a task waits for one of the host's cores, which the processes share as the host's attribute
 * Scheduling says.
 *
 * A process without work sleeps. The task that wakes it takes WakeUpCost longer, because the poller
 * returns and a thread is started. When every core is busy, none has to be woken, and only
 * BusyWakeUpShare of that cost remains. After a sleep longer than ColdAfter the caches are cold,
 * which costs ColdCost on top. When its last task has ended and no other process waits for the
 * core, the process works for another SleepCost: idle threads look for work, then park in the
 * poller. This delays none of its tasks while it has another thread. All these costs are busy time,
 * so an unloaded process uses more core-time per task than a loaded one.
 *
 * A program with a garbage collector, such as one in Go, collects each time its tasks have used
 * CollectionInterval of core-time. One thread then works for CollectionCost, ahead of the tasks
 * that wait. Meanwhile every task that starts also does AssistRatio times its own core-time of the
 * collection's work (mutator assists: Go 1.19, runtime/mgcpacer.go). On a loaded host that stalls
 * the process.
 *
 * Variation multiplies the duration of each task. It stands for lock waits, allocation and all else
 * that makes equal work take unequal time. Each millisecond of a task has a factor of its own, so
 * long tasks, which are made of many steps, vary less.
 *
 * A thread that comes back from a blocking call has lost its place (Go: its P), so its task waits
 * in a second line. That line is served when no other task waits, and at each ReturnEvery-th task
 * that starts (Go 1.19, runtime/proc.go: schedule looks at the global run queue every 61st time).
 * If ReturnEvery is 0, there is no second line.
 *
 * With fair scheduling, a task that runs for longer than the host's Slice gives up its core but
 * keeps its thread until it ends, so that no task of its own process overtakes it. Once it has had
 * the thread for PreemptAfter, it lines up behind the tasks that wait.
 */
class Process : public Executor
{
  public:
    static TypeId GetTypeId();

    explicit Process(Ptr<Host> host);
    ~Process() override;

    void Submit(Time duration, Task done) override;

    /// Queues the task of a thread that comes back from a blocking call, such as a disk's sync.
    void SubmitAfterBlocking(Time duration, Task done);

    /**
     * Queues one task in place of several, for work that arrives too often to be simulated task by
     * task. The caller submits that many times less often. The process uses the same CPU time on
     * average, with that of waking up, but other work waits longer behind the merged task.
     * @param duration of one of the tasks @param tasks how many it stands for, at least 1
     */
    void SubmitMerged(Time duration, double tasks, Task done);

    /// Replaces the work that the process does as a fluid (FluidQueue). It counts as busy time, but
    /// not among the running tasks or the host's busy cores. Internal.
    void SetFlow(const TaskFlow& flow);

    /// @return the work of those flows that is not done, in the terms of their own. Internal.
    Time GetFlowBacklog() const;

    /// Ends the process as SIGKILL does: no submitted task calls back. A running task still holds
    /// its core until it ends or, with fair scheduling, its slice does. The process takes new tasks
    /// at once, but not through the Strands that it had.
    void Kill();

    /// @return the core-time used until now, with wake-ups and the elapsed part of running tasks.
    Time GetBusyTime() const override;

    std::size_t GetQueueLength() const; //!< tasks waiting, without those running
    uint32_t GetRunning() const;        //!< tasks running now, each on a core
    Ptr<Host> GetHost() const;

    /// From now on, all work of the process takes @p factor times as long, as on slower cores. That
    /// includes waking up and garbage collection. The factors of several calls multiply.
    void ScaleCosts(double factor);

    Time GetCoreTime(Time cost) const; //!< @return what a cost takes on the host, without Variation

    /// Fixes the streams of Variation and CollectionInterval. @return how many it took.
    int64_t AssignStreams(int64_t first);

  private:
    Time Vary(Time duration) const;
    Time GetCost(Time duration) const; //!< @return a task's CPU time on a core of speed 1
    void SetThreads(uint32_t threads);
    void SetReturnEvery(uint32_t tasks);
    void SetNiceness(uint32_t niceness);
    void SetPreemptAfter(Time time);
    void SetWakeUpCost(Time cost);
    void SetBusyWakeUpShare(double share);
    void SetColdCost(Time cost);
    void SetColdAfter(Time sleep);
    void SetSleepCost(Time cost);
    void SetCollectionCost(Time cost);
    void SetAssistRatio(double ratio);
    void SetCollectionInterval(Ptr<RandomVariableStream> interval);

    Ptr<RandomVariableStream> m_variation;
    Ptr<RandomVariableStream> m_collectionInterval;
    Ptr<Host> m_host;
    Ptr<RunQueue> m_queue;
    double m_costFactor{1};
};

} // namespace iotledger
} // namespace ns3

#endif /* PROCESS_H */
