/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-heartbeat-monitor.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

BftHeartbeatMonitor::BftHeartbeatMonitor(BftState& state)
    : m_state(state)
{
}

void
BftHeartbeatMonitor::EnterView(uint64_t view)
{
    m_view = view;
    m_isSilent = false;
    m_hasTimedOut = false;
    m_lastHeartbeat = m_lastTick;
    m_ahead.clear();
}

void
BftHeartbeatMonitor::Silence()
{
    m_isSilent = true;
}

bool
BftHeartbeatMonitor::IsLeader() const
{
    return m_state.GetLeader(m_view) == m_state.id;
}

void
BftHeartbeatMonitor::Tick()
{
    if (std::exchange(m_state.hasVoted, false) && IsLeader())
    {
        m_lastHeartbeat = m_lastTick;
    }
    m_lastTick = m_state.now;
    m_lastHeartbeat = m_lastHeartbeat.value_or(m_state.now);
    if (!IsLeader() || m_isSilent)
    {
        TickAsFollower();
        return;
    }
    const auto count = static_cast<int64_t>(m_state.options.leaderHeartbeatCount);
    if ((m_state.now - *m_lastHeartbeat) * count >= m_state.options.leaderHeartbeatTimeout &&
        m_state.isViewActive)
    {
        fabric::BftMessage message;
        message.mutable_heart_beat()->set_view(m_view);
        message.mutable_heart_beat()->set_seq(m_state.viewSequence);
        m_state.Broadcast(message);
        m_lastHeartbeat = m_state.now;
    }
}

void
BftHeartbeatMonitor::TickAsFollower()
{
    if (m_hasTimedOut)
    {
        return;
    }
    if (m_state.now - *m_lastHeartbeat >= m_state.options.leaderHeartbeatTimeout)
    {
        m_hasTimedOut = true;
        if (!IsLeader())
        {
            m_state.Complain({m_view, true, "heartbeat timeout"});
        }
    }
    else if (m_isBehind && ++m_ticksBehind >= TICKS_BEHIND)
    {
        m_ticksBehind = 0;
        m_state.wantsSync = true;
    }
}

void
BftHeartbeatMonitor::HandleHeartbeat(uint64_t sender,
                                     const fabric::BftViewAndSequence& beat,
                                     bool isImplied)
{
    if (beat.view() < m_view)
    {
        fabric::BftMessage message;
        message.mutable_heart_beat_response()->set_view(m_view);
        m_state.application.Send({sender}, message);
        return;
    }
    if (!m_isSilent && sender != m_state.GetLeader(m_view))
    {
        return;
    }
    const bool isComparable = m_state.isViewActive && !isImplied;
    const auto own = m_state.viewSequence;
    if (beat.view() > m_view || (isComparable && own + 1 < beat.seq()))
    {
        m_state.wantsSync = true;
        return;
    }
    m_isBehind = isComparable && own + 1 == beat.seq();
    if (m_isBehind && own > m_behindSequence)
    {
        m_behindSequence = own;
        m_ticksBehind = 0;
    }
    m_lastHeartbeat = m_lastTick;
}

void
BftHeartbeatMonitor::HandleResponse(uint64_t sender, uint64_t view)
{
    if (IsLeader() && view > m_view && m_ahead.insert(sender).second &&
        m_ahead.size() == m_state.faults + 1)
    {
        m_state.wantsSync = true;
    }
}

} // namespace iotledger
} // namespace ns3
