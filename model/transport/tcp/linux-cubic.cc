/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "linux-cubic.h"

#include "ns3/ns3-compatibility.h"
#include "ns3/simulator.h"
#include "ns3/tcp-option-ts.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(LinuxCubic);

namespace
{

constexpr double BETA = 0.7;                          // RFC 9438, section 4.6
constexpr double SCALE = 0.4;                         // section 5.1: C [segments/s^3]
constexpr double ALPHA = 3 * (1 - BETA) / (1 + BETA); // section 4.3
constexpr uint32_t SMALLEST = 2;                      // section 4.6 [segments]

/// @return the round trip that the latest acknowledgement has measured (RFC 7323, section 4.1).
/// Without time stamps, the state has only the smoothed one.
Time
GetRttSample(const TcpSocketState& state)
{
    const uint32_t echo = state.m_rcvTimestampEchoReply;
    return echo > 0 ? TcpOptionTS::ElapsedTimeFromTsValue(echo) : GetSmoothedRtt(state).Get();
}

} // namespace

uint32_t
CubicWindow::Grow(uint32_t window, uint32_t acked, Time roundTrip, Time at)
{
    if (m_window == 0)
    {
        m_began = at;
        m_largest = std::max<double>(m_largest, window);
        m_plateau = std::cbrt((m_largest - window) / SCALE);
        m_reno = window;
    }
    if (static_cast<uint32_t>(m_window) != window)
    {
        m_window = window; // its owner has changed it
    }
    const double least = m_hasLost ? m_window : 1.05 * m_window;
    const double target = std::clamp(GetTarget(roundTrip, at), least, 1.5 * m_window);
    m_reno += ALPHA * acked / m_window;
    m_window = std::max(m_window + (target - m_window) / m_window * acked, m_reno);
    return static_cast<uint32_t>(m_window);
}

uint32_t
CubicWindow::Shrink(uint32_t window)
{
    m_largest = window < m_largest ? window * (1 + BETA) / 2 : window; // section 4.7
    m_window = 0;
    m_hasLost = true;
    return std::max(static_cast<uint32_t>(window * BETA), SMALLEST);
}

void
CubicWindow::HandleAcknowledged(Time at)
{
    m_lastAcked = at;
}

void
CubicWindow::HandlePauseEnd(Time at)
{
    m_began += at - m_lastAcked;
    m_lastAcked = at;
}

double
CubicWindow::GetTarget(Time roundTrip, Time at) const
{
    const double time = (at - m_began + roundTrip).GetSeconds() - m_plateau;
    return SCALE * time * time * time + m_largest;
}

TypeId
LinuxCubic::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::LinuxCubic")
                            .SetParent<TcpCongestionOps>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<LinuxCubic>();
    return tid;
}

std::string
LinuxCubic::GetName() const
{
    return "LinuxCubic";
}

void
LinuxCubic::IncreaseWindow(Ptr<TcpSocketState> state, uint32_t segmentsAcked)
{
    const Time now = Simulator::Now();
    m_window.HandleAcknowledged(now);
    if (state->m_cWnd < state->m_ssThresh && state->m_lastAckedSeq != m_acked)
    {
        m_acked = state->m_lastAckedSeq;
        const Time roundTrip = std::max(GetRttSample(*state), MilliSeconds(1)); // as stamps tell
        m_shortest = std::min({m_shortest, roundTrip, std::max(state->m_minRtt, MilliSeconds(1))});
        const HyStart::Ack ack{now, roundTrip, m_shortest, m_acked, state->m_highTxMark};
        if (m_hyStart.EndsSlowStart(ack, state->GetCwndInSegments()))
        {
            state->m_ssThresh = state->m_cWnd.Get();
        }
    }
    if (state->m_cWnd < state->m_ssThresh)
    {
        const uint32_t grown = state->m_cWnd + segmentsAcked * state->m_segmentSize;
        state->m_cWnd = std::min(grown, state->m_ssThresh.Get());
        return;
    }
    state->m_cWnd =
        m_window.Grow(state->GetCwndInSegments(), segmentsAcked, GetSmoothedRtt(*state), now) *
        state->m_segmentSize;
}

uint32_t
LinuxCubic::GetSsThresh(Ptr<const TcpSocketState> state, uint32_t /* bytesInFlight */)
{
    return m_window.Shrink(state->GetCwndInSegments()) * state->m_segmentSize;
}

void
LinuxCubic::CwndEvent(Ptr<TcpSocketState> /* state */, TcpSocketState::TcpCAEvent_t event)
{
    if (event == TcpSocketState::CA_EVENT_TX_START)
    {
        m_window.HandlePauseEnd(Simulator::Now());
    }
}

void
LinuxCubic::CongestionStateSet(Ptr<TcpSocketState> /* state */, TcpSocketState::TcpCongState_t next)
{
    if (next == TcpSocketState::CA_LOSS) // Linux, cubictcp_state, but for its delay_min
    {
        m_window = {};
        m_hyStart = {};
    }
}

Ptr<TcpCongestionOps>
LinuxCubic::Fork()
{
    return CopyObject<LinuxCubic>(this);
}

Time
LinuxCubic::GetDelayThreshold(Time shortest)
{
    return HyStart::GetDelayThreshold(shortest);
}

} // namespace iotledger
} // namespace ns3
