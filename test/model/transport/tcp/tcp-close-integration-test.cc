/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "small-network.h"

#include "ns3/double.h"
#include "ns3/error-model.h"
#include "ns3/pointer.h"
#include "ns3/star-topology.h"
#include "ns3/uinteger.h"

#include <array>
#include <random>
#include <tuple>
#include <vector>

using namespace ns3;
using namespace ns3::iotledger;

/// Connections end in order over links that lose packets (RFC 9293, section 3.6).
class TcpCloseTest : public SmallNetwork
{
  protected:
    using Reason = MessageChannel::CloseReason;

    /// What one end of a connection has done and seen.
    struct End
    {
        Ptr<MessageChannel> channel;
        uint32_t sent{0};     //!< messages
        uint32_t received{0}; //!< messages
        std::vector<Reason> reasons;
    };

    using Ends = std::array<End, 2>; //!< the client's and the server's

    void BuildStar(uint32_t devices, double loss)
    {
        auto star = CreateObject<StarTopology>();
        star->SetAttribute("LinkDelay", TimeValue(MilliSeconds(50)));
        star->SetAttribute("LinkLoss", DoubleValue(loss));
        Build(star, devices);
    }

    static void Watch(End& end, Ptr<MessageChannel> channel)
    {
        end.channel = channel;
        channel->SetReceivedCallback([&end](const SharedBytes&) { ++end.received; });
        channel->SetClosedCallback([&end](Reason reason) { end.reasons.push_back(reason); });
    }

    /// Connects each device, and runs until both ends stand. A device's first message names it.
    void ConnectAll()
    {
        m_connections.resize(m_devices.GetN());
        m_onAccepted = [this](Ptr<MessageChannel> channel) {
            channel->SetReceivedCallback(
                [this, own = PeekPointer(channel)](const SharedBytes& first) {
                    const auto device = first.GetSize() - LengthFraming::HEADER;
                    Simulator::ScheduleNow(
                        [this, own, device] { Watch(m_connections[device][1], own); });
                });
        };
        Listen();
        Simulator::ScheduleNow([this] {
            for (uint32_t device = 0; device < m_devices.GetN(); ++device)
            {
                auto& client = m_connections[device][0];
                Watch(client, Connect(device));
                client.channel->Send(LengthFraming::Make(LengthFraming::HEADER + device, 0));
            }
        });
        Simulator::Run();
    }

    /// Has @p end send up to three messages within @p within [ms], and close up to as long after.
    void Act(End& end, uint32_t within, bool closes)
    {
        Time last;
        for (uint32_t messages = m_random() % 4; messages > 0; --messages)
        {
            const uint32_t largest = m_random() % 4 ? 100 : 30000; // [B]
            const auto size = static_cast<uint32_t>(10 + m_random() % largest);
            const Time at = MilliSeconds(m_random() % within);
            last = Max(last, at);
            Simulator::Schedule(at,
                                [&end, size] { end.channel->Send(LengthFraming::Make(size, 0)); });
            ++end.sent;
        }
        if (closes)
        {
            Simulator::Schedule(last + MilliSeconds(m_random() % within),
                                [&end] { end.channel->Close(); });
        }
        else if (m_pauses)
        {
            end.channel->SetReading(false);
            Simulator::Schedule(MilliSeconds(m_random() % 20000),
                                [&end] { end.channel->SetReading(true); });
        }
    }

    /// Has the client, the server or both close each connection, and checks what the ends see.
    void CloseAllAndCheck()
    {
        for (uint32_t device = 0; device < m_devices.GetN(); ++device)
        {
            const uint32_t within = std::array{1U, 150U, 1000U}[device / 3 % 3];
            for (const uint32_t side : {0U, 1U})
            {
                ASSERT_TRUE(m_connections[device][side].channel);
                Act(m_connections[device][side], within, device % 3 != side);
            }
        }
        Simulator::Stop(Hours(1));
        Simulator::Run();

        for (uint32_t device = 0; device < m_devices.GetN(); ++device)
        {
            const auto& ends = m_connections[device];
            EXPECT_EQ(ends[0].reasons, std::vector{Reason::CLOSED}) << device;
            EXPECT_EQ(ends[1].reasons, std::vector{Reason::CLOSED}) << device;
            // An end that is closed by its peer sends no more.
            if (const uint32_t open = device % 3; open < 2)
            {
                EXPECT_EQ(ends[open].received, ends[1 - open].sent) << device;
            }
        }
    }

    std::vector<Ends> m_connections;
    bool m_pauses{false};     //!< an end that does not close reads nothing for up to 20 s
    std::mt19937 m_random{1}; // NOLINT(bugprone-random-generator-seed)
};

/// By packets or by whole messages, and with this share of the packets lost.
class TcpLossyCloseTest : public TcpCloseTest,
                          public ::testing::WithParamInterface<std::tuple<bool, double>>
{
};

INSTANTIATE_TEST_SUITE_P(Links,
                         TcpLossyCloseTest,
                         ::testing::Combine(::testing::Bool(), ::testing::Values(0, 0.05, 0.15)));

TEST_P(TcpLossyCloseTest, BothEndsHearOfTheEndAfterAllThatWasSentBefore)
{
    if (!std::get<0>(GetParam()))
    {
        UseFlows();
    }
    BuildStar(900, std::get<1>(GetParam()));
    ConnectAll();

    CloseAllAndCheck();
}

// Retransmissions meet a window that is full, and FINs one that is closed.
TEST_F(TcpCloseTest, ReadersMayPauseWithSmallBuffers)
{
    m_tcp->SetAttribute("SendBuffer", UintegerValue(4096));
    m_tcp->SetAttribute("ReceiveBuffer", UintegerValue(4096));
    BuildStar(3000, 0.1);
    ConnectAll();
    m_pauses = true;
    m_random.seed(2);

    CloseAllAndCheck();
}

// Linux, tcp_close; RFC 2525, section 2.17.
TEST_F(TcpCloseTest, ClosingWithUnreadDataResetsBothEnds)
{
    BuildStar(1, 0);
    ConnectAll();
    auto& ends = m_connections[0];
    ends[1].channel->SetReading(false);
    Simulator::ScheduleNow([&] { ends[0].channel->Send(LengthFraming::Make(100, 0)); });
    Simulator::Schedule(Seconds(1), [&] { ends[1].channel->Close(); });
    Simulator::Run();

    EXPECT_EQ(ends[0].reasons, std::vector{Reason::RESET});
    EXPECT_EQ(ends[1].reasons, std::vector{Reason::RESET});
}

// A FIN is sent again as data is: 15 times (tcp_retries2), after 0.3 s doubled up to 120 s.
TEST_F(TcpCloseTest, AFinThatNobodyAnswersIsGivenUp)
{
    BuildStar(1, 0);
    ConnectAll();
    auto lost = CreateObject<RateErrorModel>();
    lost->SetRate(1);
    lost->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
    m_topology->GetSwitches().Get(0)->GetDevice(1)->SetAttribute("ReceiveErrorModel",
                                                                 PointerValue(lost));
    auto& client = m_connections[0][0];
    Simulator::ScheduleNow([&] { client.channel->Close(); });

    Simulator::Stop(Seconds(0.3 * 511 + 7 * 120 - 30));
    Simulator::Run();
    EXPECT_TRUE(client.reasons.empty());
    Simulator::Stop(Seconds(60));
    Simulator::Run();
    EXPECT_EQ(client.reasons, std::vector{Reason::TIMED_OUT});
}
