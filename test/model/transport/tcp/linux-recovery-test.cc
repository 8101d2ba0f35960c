/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/linux-recovery.h"
#include "ns3/tcp-socket-state.h"

#include <gtest/gtest.h>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// Loses the first @p lost of @p window segments of @p size [B], with a threshold of half the
/// window. @return how many segments may be sent at each acknowledgement of a later one
std::vector<uint32_t>
RecoverProportionally(uint32_t window, uint32_t lost, uint32_t size)
{
    const auto state = CreateObject<TcpSocketState>();
    const auto recovery = CreateObject<LinuxRecovery>();
    state->m_segmentSize = size;
    state->m_ssThresh = window / 2 * size;
    state->m_bytesInFlight = (window - lost) * size;
    state->m_lastAckedSackedBytes = size;
    std::vector<uint32_t> sent;
    for (uint32_t ack = lost; ack < window; ++ack)
    {
        state->m_bytesInFlight -= size;
        if (ack == lost)
        {
            recovery->Enter(*state, window * size);
        }
        else
        {
            recovery->Reduce(*state);
        }
        sent.push_back((state->m_cWnd.Get() - state->m_bytesInFlight.Get()) / size);
        recovery->UpdateBytesSent(sent.back() * size);
        state->m_bytesInFlight += sent.back() * size;
    }
    return sent;
}

} // namespace

// RFC 6937, section 3: a halved window is reached by sending at every second acknowledgement.
// With 2,000 segments, delivered bytes times the threshold exceed 32 bits.
TEST(LinuxRecovery, SendsInProportionToWhatArrives)
{
    for (const uint32_t window : {20U, 2000U})
    {
        const auto sent = RecoverProportionally(window, 1, 1448);

        EXPECT_EQ(sent.front(), 1U);
        uint32_t all = 0;
        for (uint32_t acks = 1; acks <= sent.size(); ++acks)
        {
            all += sent[acks - 1];
            ASSERT_NEAR(all, acks / 2.0, 1) << window;
        }
    }
}

// RFC 6937, section 3.1: after a burst of 15 losses of 20, packet conservation sends one for one.
TEST(LinuxRecovery, BelowTheThresholdSendsAsMuchAsArrives)
{
    EXPECT_EQ(RecoverProportionally(20, 15, 1448), std::vector<uint32_t>(5, 1));
}
