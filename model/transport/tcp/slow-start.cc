/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "slow-start.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

Time
HyStart::GetDelayThreshold(Time shortest)
{
    return std::clamp(shortest / 8, MilliSeconds(4), MilliSeconds(16));
}

bool
HyStart::EndsSlowStart(const Ack& ack, uint32_t window)
{
    if (m_hasEnded)
    {
        return false;
    }
    if (ack.acked > m_roundEnd)
    {
        m_roundEnd = ack.sent;
        m_roundBegan = ack.at;
        m_trainEnd = ack.at;
        m_roundShortest = Time::Max();
        m_samples = 0;
    }
    if (window < LOW_WINDOW)
    {
        return false;
    }
    if (ack.at - m_trainEnd <= MilliSeconds(2)) // hystart_ack_delta_us
    {
        m_trainEnd = ack.at;
        m_hasEnded = ack.at - m_roundBegan > ack.shortest / 2;
    }
    m_roundShortest = std::min(m_roundShortest, ack.roundTrip);
    if (m_samples < SAMPLES)
    {
        ++m_samples;
    }
    else if (m_roundShortest > ack.shortest + GetDelayThreshold(ack.shortest))
    {
        m_hasEnded = true;
    }
    return m_hasEnded;
}

uint32_t
WindowUse::Restart(uint32_t window, uint32_t initial, Time pause, Time timeout)
{
    for (; pause > timeout && window > initial; pause -= timeout)
    {
        window = std::max(window / 2, initial);
    }
    return window;
}

void
WindowUse::HandleSent(SequenceNumber32 acked,
                      SequenceNumber32 sent,
                      uint32_t flying,
                      uint32_t window)
{
    const bool isFull = flying >= window;
    if (acked >= m_end || isFull || (!m_wasFull && flying > m_mostFlying))
    {
        m_end = sent;
        m_mostFlying = flying;
        m_wasFull = isFull;
    }
}

bool
WindowUse::MayGrow(uint32_t window, bool isSlowStart) const
{
    return m_wasFull || (isSlowStart && window < 2 * m_mostFlying);
}

} // namespace iotledger
} // namespace ns3
