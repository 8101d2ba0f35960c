/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FLUID_QUEUE_H
#define FLUID_QUEUE_H

#include "ns3/nstime.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/// Many short tasks that arrive at random during a period, in bunches. Internal.
struct TaskFlow
{
    Time period;       //!< from now on; positive
    Time work;         //!< CPU time of all the tasks
    double tasks{0};   //!< their number
    double bunches{0}; //!< their number, which is positive if that of the tasks is
    Time deviation;    //!< standard deviation of the arrival times within a bunch
};

/**
 * @brief The TaskFlow of one process as a fluid, which needs no events. Internal.
 *
 * Work flows in at a constant rate, and the cores that the scheduler leaves idle serve it. The rest
 * is the backlog. After the period of the last flow, the queue stands still.
 *
 * The tasks would wake the process, so a share of the time that it would sleep is busy time. That
 * share is derived for a Poisson cluster process (Neyman-Scott): bunches arrive independently, and
 * each has a Poisson number of tasks at normally distributed times.
 *
 * Left out: the waits that come from the randomness of the arrivals.
 */
class FluidQueue
{
  public:
    /// What it costs the process to sleep; Process explains these.
    struct SleepCosts
    {
        Time wakeUp; //!< [core-time] of waking up and of going to sleep again
        Time cold;   //!< [core-time]
        Time coldAfter;
    };

    /// What the scheduler leaves to the fluid.
    struct Room
    {
        double cores{0};
        bool isAwake{false}; //!< whether other tasks keep the process from sleeping
    };

    /// Replaces the flow from @p now on. @param flow with its work in core-time
    void SetFlow(Time now, const TaskFlow& flow, const SleepCosts& costs);

    void SetRoom(Time now, Room room);
    void Clear(Time now); //!< drops the flow and the backlog

    /// Removes up to @p most of the backlog, for the caller to run. @return [core-time] that part
    Time TakeBacklog(Time now, Time most);

    uint32_t CountTasks(Time work) const; //!< @return how many of the flow make up @p work
    bool IsFlowing(Time now) const;
    Time GetBacklog(Time now) const;  //!< [core-time]
    Time GetBusyTime(Time now) const; //!< [core-time] on idle cores so far, with wake-ups

    /// @return the probability that the flow leaves the process asleep at a random moment.
    double GetChanceAsleep(Time now) const;

    /// @return the probability that such a sleep has lasted for coldAfter.
    double GetChanceCold(Time now) const;

  private:
    /// Amounts of core-time [steps of Time].
    struct Levels
    {
        double backlog{0};
        double busy{0};
    };

    Levels GetLevels(Time now) const;
    void Advance(Time now);

    Levels m_levels;
    int64_t m_time{0}; //!< [steps of Time] of m_levels
    int64_t m_end{0};  //!< [steps of Time] of the flow
    double m_rate{0};  //!< [cores] of the flow
    double m_each{0};  //!< [steps of Time] core-time of one of its tasks; 0: it has none
    Room m_room;

    int64_t m_awake{0};     //!< [steps of Time] when other tasks last kept the process awake
    int64_t m_coldAfter{0}; //!< [steps of Time]
    double m_warmShare{0};  //!< of the time without work that wake-ups take, soon after m_awake
    double m_coldShare{0};  //!< likewise later, when some of them find the caches cold
    double m_chanceCold{1};
};

} // namespace iotledger
} // namespace ns3

#endif /* FLUID_QUEUE_H */
