/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "run-queue.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

Time
RunQueue::SetFlow(Time now, const TaskFlow& flow)
{
    fluid->SetFlow(now, flow, {wakeUpCost + sleepCost, coldCost, coldAfter});
    const Time busy = fluid->GetBusyTime(now) - m_fluidCounted;
    m_fluidCounted += busy;
    m_untilCollection -= busy;
    return busy;
}

Time
RunQueue::TakeFluidBacklog(Time now, const Work& task)
{
    if (task.queued < m_fluidTaken.GetTimeStep())
    {
        return {};
    }
    m_fluidTaken = now;
    // It gets the turn of one goroutine (Go 1.19, runtime/proc.go, forcePreemptNS).
    const Time taken = fluid->TakeBacklog(now, MilliSeconds(10));
    m_untilCollection -= taken;
    starts += fluid->CountTasks(taken);
    return taken;
}

bool
RunQueue::Collect(Work& work)
{
    if (!drawInterval)
    {
        return false;
    }
    if (!m_isDrawn)
    {
        m_isDrawn = true;
        m_untilCollection = drawInterval();
    }
    if (m_collectionLeft.IsStrictlyPositive())
    {
        const Time share = TimeStep(std::llround(assistRatio * work.left.GetTimeStep()));
        const Time assist = std::min(m_collectionLeft, share);
        m_collectionLeft -= assist;
        work.left += assist;
        return false;
    }
    m_untilCollection -= work.left;
    if (m_untilCollection.IsStrictlyPositive())
    {
        return false;
    }
    m_untilCollection = drawInterval();
    m_collectionLeft = collectionCost;
    return true;
}

void
RunQueue::Kill()
{
    ++life;
    m_collectionLeft = Time();
    m_isDrawn = false;
    // The callbacks are destroyed last, because what they own may call this object once more.
    const auto lines = std::make_pair(std::exchange(waiting, {}), std::exchange(returning, {}));
}

RunQueue::Work
RunQueue::TakeCollectionSlice(Time longest)
{
    const Time slice = std::min(m_collectionLeft, longest);
    m_collectionLeft -= slice;
    Work work;
    work.left = slice;
    work.kind = Work::Kind::COLLECTION;
    return work;
}

} // namespace iotledger
} // namespace ns3
