/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "linux-recovery.h"

#include "ns3/tcp-socket-state.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(LinuxRecovery);

TypeId
LinuxRecovery::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::LinuxRecovery")
                            .SetParent<TcpRecoveryOps>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<LinuxRecovery>();
    return tid;
}

std::string
LinuxRecovery::GetName() const
{
    return "LinuxRecovery";
}

void
LinuxRecovery::Enter(TcpSocketState& state, uint32_t unacknowledged)
{
    m_delivered = 0;
    m_sent = 0;
    m_flight = std::max(unacknowledged, 1U);
    Reduce(state);
}

void
LinuxRecovery::Reduce(TcpSocketState& state)
{
    const int64_t delivered = state.m_lastAckedSackedBytes;
    const int64_t inFlight = state.m_bytesInFlight.Get();
    const int64_t threshold = state.m_ssThresh.Get();
    const int64_t segment = state.m_segmentSize;
    m_delivered += delivered;
    int64_t allowed = delivered; // [B] sndcnt
    if (inFlight > threshold)
    {
        allowed = (m_delivered * threshold + m_flight - 1) / m_flight - m_sent;
    }
    else
    {
        if (state.m_isRetransDataAcked)
        {
            const int64_t credit = m_delivered - m_sent;
            allowed = (credit < 0 ? credit : std::max(credit, delivered)) + segment;
        }
        allowed = std::min(allowed, threshold - inFlight);
    }
    allowed = std::max(allowed, m_sent > 0 ? 0 : segment); // the first retransmission always goes
    state.m_cWnd = static_cast<uint32_t>(inFlight + allowed);
    state.m_cWndInfl = state.m_cWnd;
}

void
LinuxRecovery::ExitRecovery(Ptr<TcpSocketState> state)
{
    state->m_cWndInfl = state->m_cWnd;
}

void
LinuxRecovery::UpdateBytesSent(uint32_t bytes)
{
    m_sent += bytes;
}

Ptr<TcpRecoveryOps>
LinuxRecovery::Fork()
{
    return CopyObject<LinuxRecovery>(this);
}

} // namespace iotledger
} // namespace ns3
