/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "silence-timer.h"

#include "ns3/cause-observer.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

void
SilenceTimer::Start(Time limit, LastActivity last, ExpiredCallback expired, Looks looks)
{
    Stop();
    m_limit = limit;
    m_looks = looks;
    m_last = std::move(last);
    m_expired = std::move(expired);
    Arm(limit);
}

void
SilenceTimer::Stop()
{
    m_alarm.Cancel();
}

void
SilenceTimer::Arm(Time delay)
{
    if (m_looks.interval.IsStrictlyPositive())
    {
        const int64_t interval = m_looks.interval.GetTimeStep();
        const int64_t late = (GetNow() + delay - m_looks.first).GetTimeStep() % interval;
        delay += TimeStep(late > 0 ? interval - late : 0);
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameDelay(CauseObserver::Kind::TIMER, "keep-alive");
    }
    m_alarm.Set(delay, [this] { RunOut(); });
}

void
SilenceTimer::RunOut()
{
    const Time idle = GetNow() - m_last();
    if (idle < m_limit)
    {
        Arm(m_limit - idle);
        return;
    }
    Arm(m_limit);
    m_expired();
}

} // namespace iotledger
} // namespace ns3
