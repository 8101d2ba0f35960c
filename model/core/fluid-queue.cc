/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fluid-queue.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return [1/step] the rate of the tasks that come more than @p gap [steps of Time] after the
/// previous one of their bunch. It is exact to the first order in the gap, and for an infinite one.
double
GetRateAfterGap(const TaskFlow& flow, double gap)
{
    if (flow.tasks <= 0)
    {
        return 0;
    }
    const double deviation = flow.deviation.GetDouble();
    const double chanceNear = deviation > 0 ? std::erf(gap / (2 * deviation)) : 1;
    const double neighbors = chanceNear * flow.tasks / flow.bunches; // on both sides of a task
    const double chanceFirst = neighbors > 0 ? -std::expm1(-neighbors) / neighbors : 1;
    return chanceFirst * flow.tasks / flow.period.GetDouble();
}

/// @return the probability that no thread works, if @p cores share @p load [cores] independently.
double
GetChanceWithoutWork(double load, double cores)
{
    return cores <= 1 ? std::max(1 - load, 0.0) : std::pow(std::max(1 - load / cores, 0.0), cores);
}

} // namespace

void
FluidQueue::SetFlow(Time now, const TaskFlow& flow, const SleepCosts& costs)
{
    Advance(now);
    m_end = (now + flow.period).GetTimeStep();
    m_rate = flow.work.GetDouble() / flow.period.GetDouble();
    m_each = flow.tasks > 0 ? flow.work.GetDouble() / flow.tasks : 0;
    m_coldAfter = costs.coldAfter.GetTimeStep();

    // A sleep begins one task's stay after an arrival. It ends at the first of these rates at its
    // start, and at the second one after coldAfter.
    const double stay = m_each + costs.wakeUp.GetDouble() + m_chanceCold * costs.cold.GetDouble();
    const double early = GetRateAfterGap(flow, stay);
    const double late = GetRateAfterGap(flow, stay + costs.coldAfter.GetDouble());
    m_chanceCold = std::exp(-(early + late) / 2 * costs.coldAfter.GetDouble());

    // These are the busy times for each unit of time asleep.
    const double warm = early * costs.wakeUp.GetDouble();
    const double cold = warm + late * m_chanceCold * costs.cold.GetDouble();
    m_warmShare = warm / (1 + warm);
    m_coldShare = cold / (1 + cold);
}

void
FluidQueue::SetRoom(Time now, Room room)
{
    Advance(now);
    if (m_room.isAwake)
    {
        m_awake = m_time;
    }
    m_room = room;
}

void
FluidQueue::Clear(Time now)
{
    Advance(now);
    m_end = m_time;
    m_levels.backlog = 0;
}

Time
FluidQueue::TakeBacklog(Time now, Time most)
{
    Advance(now);
    const auto taken = std::min(static_cast<int64_t>(m_levels.backlog), most.GetTimeStep());
    m_levels.backlog -= static_cast<double>(taken);
    return TimeStep(taken);
}

uint32_t
FluidQueue::CountTasks(Time work) const
{
    return m_each >= 1 ? static_cast<uint32_t>(std::lround(work.GetDouble() / m_each)) : 0;
}

bool
FluidQueue::IsFlowing(Time now) const
{
    return now.GetTimeStep() < m_end;
}

Time
FluidQueue::GetBacklog(Time now) const
{
    return TimeStep(static_cast<int64_t>(GetLevels(now).backlog));
}

Time
FluidQueue::GetBusyTime(Time now) const
{
    return TimeStep(static_cast<int64_t>(GetLevels(now).busy));
}

double
FluidQueue::GetChanceAsleep(Time now) const
{
    return IsFlowing(now) ? GetChanceWithoutWork(m_rate, m_room.cores) * (1 - m_coldShare) : 1;
}

double
FluidQueue::GetChanceCold(Time now) const
{
    return IsFlowing(now) ? m_chanceCold : 1;
}

FluidQueue::Levels
FluidQueue::GetLevels(Time now) const
{
    const int64_t until = std::min(now.GetTimeStep(), m_end);
    if (until <= m_time)
    {
        return m_levels;
    }
    const auto elapsed = static_cast<double>(until - m_time);
    const double offered = m_levels.backlog + m_rate * elapsed;
    const double capacity = m_room.cores * elapsed;
    const double served = std::min(offered, capacity);
    double wakeUps = 0;
    if (!m_room.isAwake)
    {
        const double free = elapsed * GetChanceWithoutWork(served / elapsed, m_room.cores);
        const auto late = static_cast<double>(until - m_awake - m_coldAfter);
        const double freeLate = std::clamp(late * free / elapsed, 0.0, free);
        wakeUps = m_warmShare * (free - freeLate) + m_coldShare * freeLate;
    }
    return {offered - served, m_levels.busy + std::min(served + wakeUps, capacity)};
}

void
FluidQueue::Advance(Time now)
{
    m_levels = GetLevels(now);
    m_time = now.GetTimeStep();
}

} // namespace iotledger
} // namespace ns3
