/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/linux-cubic.h"
#include "ns3/ns3-compatibility.h"
#include "ns3/simulator.h"

#include <cmath>
#include <gtest/gtest.h>

using namespace ns3;
using namespace ns3::iotledger;

class LinuxCubicTest : public ::testing::Test
{
  protected:
    static constexpr uint32_t SEGMENT = 1448; //!< [B]

    ~LinuxCubicTest() override
    {
        Simulator::Destroy();
    }

    /// Loses a segment with a congestion window of @p segments.
    void Lose(uint32_t segments)
    {
        m_state->m_segmentSize = SEGMENT;
        GetSmoothedRtt(*m_state) = ROUND_TRIP;
        m_state->m_cWnd = segments * SEGMENT;
        m_state->m_ssThresh = m_cubic->GetSsThresh(m_state, 0);
        m_state->m_cWnd = m_state->m_ssThresh.Get();
    }

    /// Has the whole window acknowledged once each round trip. @return [segments] the window then
    uint32_t Use(Time duration)
    {
        const Time end = Simulator::Now() + duration;
        for (Time at = ROUND_TRIP; at <= duration; at += ROUND_TRIP)
        {
            Simulator::Schedule(at, [this] {
                m_cubic->IncreaseWindow(m_state, m_state->GetCwndInSegments());
            });
        }
        Simulator::Stop(duration);
        Simulator::Run();
        EXPECT_EQ(Simulator::Now(), end);
        return m_state->GetCwndInSegments();
    }

    /// Has a round of slow start acknowledged, two segments at a time, @p roundTrip after it was
    /// sent. @param smoothed the socket's estimate of the round trip meanwhile
    void AcknowledgeRound(Time roundTrip, Time smoothed)
    {
        const uint32_t segments = m_state->GetCwndInSegments();
        m_state->m_rcvTimestampEchoReply = Simulator::Now().GetMilliSeconds();
        m_state->m_lastAckedSeq = m_state->m_highTxMark;
        m_state->m_highTxMark += segments * SEGMENT;
        GetSmoothedRtt(*m_state) = smoothed;
        Simulator::Stop(roundTrip);
        Simulator::Run();
        for (uint32_t acked = 0; acked < segments; acked += 2)
        {
            m_state->m_lastAckedSeq += 2 * SEGMENT;
            m_cubic->IncreaseWindow(m_state, 2);
        }
    }

    /// Begins slow start, and acknowledges its first round after the shortest round trip.
    void Start()
    {
        m_state->m_segmentSize = SEGMENT;
        m_state->m_cWnd = 10 * SEGMENT;
        m_state->m_ssThresh = UINT32_MAX;
        Simulator::Stop(Seconds(1));
        Simulator::Run();
        AcknowledgeRound(ROUND_TRIP, ROUND_TRIP);
    }

    const Time ROUND_TRIP{MilliSeconds(100)};
    Ptr<LinuxCubic> m_cubic{CreateObject<LinuxCubic>()};
    Ptr<TcpSocketState> m_state{CreateObject<TcpSocketState>()};
};

// RFC 9438, figures 2 and 5: the window falls to 0.7 of its size and is back after
// K = cbrt(W_max * 0.3 / 0.4) seconds.
TEST_F(LinuxCubicTest, ALargeWindowIsBackAfterK)
{
    Lose(1000);
    EXPECT_EQ(m_state->GetCwndInSegments(), 700u);

    const double k = std::cbrt(1000 * 0.3 / 0.4);
    EXPECT_NEAR(Use(Seconds(k)), 1000, 10);
}

// RFC 9438, section 4.3: Reno's window, 3 * 0.3 / 1.7 segments more each round trip, where the
// cubic function would stand still.
TEST_F(LinuxCubicTest, ASmallWindowGrowsAsRenos)
{
    Lose(20);

    EXPECT_NEAR(Use(Seconds(1)), 14 + 10 * 3 * 0.3 / 1.7, 1);
}

// RFC 9438, section 5.8: time without data does not count.
TEST_F(LinuxCubicTest, AWindowDoesNotGrowInAPause)
{
    Lose(1000);
    const uint32_t before = Use(Seconds(2));
    Simulator::Stop(Hours(1));
    Simulator::Run();
    m_cubic->CwndEvent(m_state, TcpSocketState::CA_EVENT_TX_START);

    EXPECT_LT(Use(MilliSeconds(200)), before + 20);
}

// Linux, cubictcp_acked: HyStart looks at each sample. One delayed acknowledgement raises the
// smoothed round trip for many of them.
TEST_F(LinuxCubicTest, SlowStartGoesOnAfterADelayedAcknowledgement)
{
    Start();
    AcknowledgeRound(ROUND_TRIP, ROUND_TRIP + MilliSeconds(20));

    EXPECT_EQ(m_state->GetCwndInSegments(), 40u);
    EXPECT_EQ(m_state->m_ssThresh, UINT32_MAX);
}

// Linux, hystart_update: eight samples, of which the shortest is more than an eighth too long.
TEST_F(LinuxCubicTest, SlowStartEndsInTheFirstRoundThatQueues)
{
    Start();
    AcknowledgeRound(ROUND_TRIP + MilliSeconds(13), ROUND_TRIP);

    EXPECT_LT(m_state->m_ssThresh, 40 * SEGMENT);
}
