/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "flow-window.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

FlowWindow::FlowWindow(uint32_t initial)
    : m_initial(initial),
      m_size(initial)
{
}

uint32_t
FlowWindow::GetSize() const
{
    return m_size;
}

bool
FlowWindow::IsSlowStart() const
{
    return m_size < m_threshold;
}

void
FlowWindow::HandleAcks(const Acks& acks, Sender& sender)
{
    const uint32_t count = (acks.segments + 1) / 2; // one for every second segment
    uint32_t uncounted = acks.segments;             // for the growth of the window
    for (uint32_t number = 0; number < count; ++number)
    {
        const auto between = [number, count](int64_t first, int64_t last) {
            return number == 0 ? first : first + (last - first) / (count - 1) * number;
        };
        const int64_t at = between(acks.first, acks.last);
        const uint32_t segments = std::min(acks.segments - 2 * number, 2U);
        m_acked += static_cast<int32_t>(segments);
        sender.flying -= segments;
        if (at != m_lastAck || number > 0)
        {
            BeginAck(at, at - between(acks.firstSent, acks.lastSent), sender);
        }
        const bool mayGrow = m_mayGrow && !acks.waitsForOwnLink;
        if (IsSlowStart())
        {
            m_size = mayGrow ? std::min(m_size + segments, m_threshold) : m_size;
            uncounted -= segments;
        }
        else if (mayGrow && uncounted > 0) // CUBIC's function changes little within a flight
        {
            const Time smoothed = TimeStep(sender.roundTrip.GetSmoothed());
            m_size = m_cubic.Grow(m_size, uncounted, smoothed, TimeStep(at));
            uncounted = 0;
        }

        const uint64_t limit = std::min<uint64_t>(m_size, sender.buffer);
        if (sender.waiting > 0 && sender.flying < limit)
        {
            const uint64_t sent = std::min(sender.waiting, limit - sender.flying);
            sender.waiting -= sent;
            sender.flying += static_cast<uint32_t>(sent);
            m_lastSent = std::max(m_lastSent, at);
            NoteUse(sender.flying);
        }
    }
    m_cubic.HandleAcknowledged(TimeStep(acks.last));
}

int64_t
FlowWindow::HandleSent(int64_t now, uint32_t flying)
{
    NoteUse(flying);
    m_lastSent = std::max(m_lastSent, now);
    return m_lastSent;
}

void
FlowWindow::HandlePauseEnd(int64_t now, int64_t timeout)
{
    if (now <= m_lastSent)
    {
        return;
    }
    m_cubic.HandlePauseEnd(TimeStep(now));
    const uint32_t rest =
        WindowUse::Restart(m_size, m_initial, TimeStep(now - m_lastSent), TimeStep(timeout));
    if (rest < m_size)
    {
        m_threshold = std::max(m_threshold, m_size * 3 / 4);
        m_size = rest;
    }
}

void
FlowWindow::HandleLoss()
{
    m_threshold = m_cubic.Shrink(m_size);
    m_size = m_threshold;
}

void
FlowWindow::HandleTimeout()
{
    HandleLoss();
    m_size = 1; // RFC 5681, section 3.1: the loss window
    m_cubic = {};
    m_hyStart = {};
}

void
FlowWindow::BeginAck(int64_t at, int64_t roundTrip, Sender& sender)
{
    m_lastAck = at;
    sender.roundTrip.Add(at, roundTrip, sender.minRto);
    const HyStart::Ack ack{TimeStep(at),
                           TimeStep(roundTrip),
                           TimeStep(sender.shortest),
                           m_acked,
                           m_acked + static_cast<int32_t>(sender.flying)};
    if (IsSlowStart() && m_hyStart.EndsSlowStart(ack, m_size))
    {
        m_threshold = m_size;
    }
    m_mayGrow = m_use.MayGrow(m_size, IsSlowStart());
}

void
FlowWindow::NoteUse(uint32_t flying)
{
    m_use.HandleSent(m_acked, m_acked + static_cast<int32_t>(flying), flying, m_size);
}

} // namespace iotledger
} // namespace ns3
