/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// What applications see of TCP over links that lose packets.

#include "small-network.h"

#include "ns3/boolean.h"
#include "ns3/data-rate.h"
#include "ns3/double.h"
#include "ns3/error-model.h"
#include "ns3/linux-tcp-socket.h"
#include "ns3/pointer.h"
#include "ns3/star-topology.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cmath>
#include <random>
#include <tuple>
#include <utility>

using namespace ns3;
using namespace ns3::iotledger;

class TcpLossTest : public SmallNetwork
{
  protected:
    /// Joins the server and @p devices devices by links of @p delay.
    void BuildStar(uint32_t devices,
                   double loss,
                   uint32_t queue = 1000,
                   Time delay = MilliSeconds(50))
    {
        auto star = CreateObject<StarTopology>();
        star->SetAttribute("LinkDelay", TimeValue(delay));
        star->SetAttribute("LinkLoss", DoubleValue(loss));
        star->SetAttribute("LinkQueue", UintegerValue(queue));
        Build(star, devices);
    }

    /// Has every device send @p messages of @p size bytes, one each @p interval, which the server
    /// answers with a short one. @return how long those that arrived within an hour took
    std::vector<Time> Send(uint32_t messages, uint32_t size, Time interval)
    {
        Listen();
        std::vector<Time> taken;
        std::vector<std::vector<Time>> sent(m_devices.GetN());
        std::vector<std::size_t> arrived(m_devices.GetN());
        m_onAccepted = [&](Ptr<MessageChannel> channel) {
            channel->SetReceivedCallback(
                [&, end = PeekPointer(channel)](const SharedBytes& message) {
                    const uint8_t device = message[LengthFraming::HEADER];
                    taken.push_back(Simulator::Now() - sent[device][arrived[device]++]);
                    end->Send(LengthFraming::Make(LengthFraming::HEADER, 0));
                });
        };
        std::vector<Ptr<MessageChannel>> channels(m_devices.GetN());
        for (uint32_t device = 0; device < m_devices.GetN(); ++device)
        {
            Simulator::Schedule(Time(), [&, device] { channels[device] = Connect(device); });
            for (uint32_t i = 0; i < messages; ++i)
            {
                // Apart, so that the devices' messages do not meet.
                const Time at = Seconds(5) + MilliSeconds(250) * device + interval * i;
                Simulator::Schedule(at, [&, device, size] {
                    sent[device].push_back(Simulator::Now());
                    channels[device]->Send(LengthFraming::Make(size, device));
                });
            }
        }
        Simulator::Stop(Hours(1));
        Simulator::Run();
        return taken;
    }
};

// A pause must not pass for a round trip: the time stamp that a TCP echoes is that of the last
// segment it has acknowledged, by whatever segment (RFC 7323, section 4.3).
TEST_F(TcpLossTest, MessagesWithPausesBetweenAllArriveSoon)
{
    constexpr uint32_t DEVICES = 20;
    constexpr uint32_t MESSAGES = 300;
    BuildStar(DEVICES, 0.01);

    const auto taken = Send(MESSAGES, 1024, Seconds(10));

    EXPECT_EQ(taken.size(), DEVICES * MESSAGES);
    // Five losses in a row would take longer; of 6,000 messages 6e-7 meet them.
    EXPECT_LT(*std::max_element(taken.begin(), taken.end()), Seconds(10));
}

/// With a receive buffer of this size [B], or 0 for that of Linux, and with TCP_NODELAY or without.
class TcpBurstTest : public TcpLossTest,
                     public ::testing::WithParamInterface<std::tuple<uint32_t, bool>>
{
};

INSTANTIATE_TEST_SUITE_P(Sockets,
                         TcpBurstTest,
                         ::testing::Combine(::testing::Values(0U, 4096U), ::testing::Bool()));

// Both ends send a few messages at nearly the same time, which crowd the server's link, and then
// pause: whichever segments are lost, no connection goes silent.
TEST_P(TcpBurstTest, BurstsInBothDirectionsAllArriveSoon)
{
    constexpr uint32_t DEVICES = 20;
    constexpr uint32_t BURSTS = 60;
    constexpr int64_t PAUSE = 100; //!< [s]
    m_transport->SetAttribute("ReceiveBuffer", UintegerValue(std::get<0>(GetParam())));
    m_transport->SetAttribute("NoDelay", BooleanValue(std::get<1>(GetParam())));
    BuildStar(DEVICES, 0.05, 1000, MilliSeconds(15));
    m_servers.Get(0)->GetDevice(1)->SetAttribute("DataRate", DataRateValue(DataRate("2Mbps")));
    Listen();
    std::vector<Ptr<MessageChannel>> ends;
    uint32_t underWay = 0;
    const auto add = [&](Ptr<MessageChannel> end) {
        end->SetReceivedCallback([&](const SharedBytes&) { --underWay; });
        ends.push_back(end);
    };
    m_onAccepted = add;
    for (uint32_t device = 0; device < DEVICES; ++device)
    {
        Simulator::Schedule(Time(), [&, device] { add(Connect(device)); });
    }
    std::mt19937 random(1);
    const auto send = [&](Ptr<MessageChannel> end) {
        const uint32_t largest = random() % 2 ? 100 : 4000; // [B]
        end->Send(LengthFraming::Make(10 + random() % largest, 0));
        ++underWay;
    };
    Simulator::Stop(Seconds(PAUSE));
    Simulator::Run();
    ASSERT_EQ(ends.size(), 2 * DEVICES);

    for (uint32_t burst = 0; burst < BURSTS; ++burst)
    {
        for (const auto& end : ends)
        {
            for (uint32_t messages = random() % 5; messages > 0; --messages)
            {
                Simulator::Schedule(MilliSeconds(random() % 80), [&, end] { send(end); });
            }
        }
        Simulator::Stop(Seconds(PAUSE)); // enough for a time-out of 0.5 s to double six times
        Simulator::Run();
        ASSERT_EQ(underWay, 0U) << "burst " << burst;
    }
}

TEST_F(TcpLossTest, AReceiversWindowMayBeSmallerThanTheSendersBuffer)
{
    m_transport->SetAttribute("ReceiveBuffer", UintegerValue(65536));
    BuildStar(2, 0.001);

    EXPECT_EQ(Send(10, 1 << 20, Seconds(60)).size(), 20u);
}

TEST_F(TcpLossTest, AQueueMayBeShorterThanAWindow)
{
    m_transport->SetAttribute("ReceiveBuffer", UintegerValue(65536));
    BuildStar(2, 0, 20);

    EXPECT_EQ(Send(10, 1 << 20, Seconds(60)).size(), 20u);
}

// A window that out-of-order segments have closed while all data is sent: seldom, and then a crash.
TEST_F(TcpLossTest, AClosedWindowIsNotProbedWithoutData)
{
    class Socket : public LinuxTcpSocket
    {
      public:
        bool ProbeWindow()
        {
            PersistTimeout();
            return !m_persistEvent.IsExpired();
        }
    };

    EXPECT_FALSE(CreateObject<Socket>()->ProbeWindow());
}

// What is sent again before its acknowledgement can come tells the round trip all the same, by its
// time stamp (RFC 7323, section 4.1): else the first time-out, 1 s, would stay.
TEST_F(TcpLossTest, ALongRoundTripIsLearned)
{
    BuildStar(1, 0, 1000, Seconds(2));

    Listen();
    Time arrived;
    m_onAccepted = [&](Ptr<MessageChannel> channel) {
        channel->SetReceivedCallback([&](const SharedBytes&) { arrived = Simulator::Now(); });
    };
    Ptr<MessageChannel> channel;
    Simulator::Schedule(Time(), [&] { channel = Connect(0); });
    const auto send = [&](uint32_t size) { channel->Send(LengthFraming::Make(size, 0)); };
    Simulator::Schedule(Seconds(10), [&] { send(100); });
    Simulator::Schedule(Seconds(20), [&] { send(1 << 20); });
    Simulator::Stop(Hours(1));
    Simulator::Run();

    // Ten segments, then twice as many each round trip of 4 s.
    EXPECT_LT(arrived, Seconds(20 + 8 * 4));
}

// RFC 8985, section 6.2: a segment is lost once a later one has arrived and, beside the round trip,
// a quarter of the shortest one has passed since it was sent (RACK_reo_wnd); at once when three
// later ones have arrived.
TEST_F(TcpLossTest, AGapMayBeReorderingUntilThreeLaterSegmentsHaveArrived)
{
    class FirstLarge : public ErrorModel // loses the first packet that is not small
    {
        bool DoCorrupt(Ptr<Packet> packet) override
        {
            return packet->GetSize() > 1000 && !std::exchange(m_hasLost, true);
        }

        void DoReset() override
        {
        }

        bool m_hasLost{false};
    };

    constexpr double ROUND_TRIP = 0.1; //!< [s]
    constexpr uint32_t SEGMENT = 1448; //!< [B]
    const uint32_t devices = 4;        //!< the first sends two segments, and so on
    BuildStar(devices, 0);
    Listen();
    std::vector<double> arrived; // [s]
    m_onAccepted = [&](Ptr<MessageChannel> channel) {
        channel->SetReceivedCallback([&](const SharedBytes&) {
            arrived.push_back(std::fmod(Simulator::Now().GetSeconds(), 10));
        });
    };
    std::vector<Ptr<MessageChannel>> channels(devices);
    for (uint32_t device = 0; device < devices; ++device)
    {
        Simulator::Schedule(Time(), [&, device] { channels[device] = Connect(device); });
        Simulator::Schedule(Seconds(10 * (device + 1)), [&, device] {
            m_servers.Get(0)->GetDevice(1)->SetAttribute("ReceiveErrorModel",
                                                         PointerValue(CreateObject<FirstLarge>()));
            channels[device]->Send(LengthFraming::Make((device + 2) * SEGMENT, 1));
        });
        // Segments with data tell nothing of gaps here: they must not make the sender forget this
        // one.
        Simulator::Schedule(Seconds(10 * (device + 1)) + MilliSeconds(60),
                            [&, device] { m_accepted[device]->Send(LengthFraming::Make(100, 1)); });
    }
    Simulator::Stop(Seconds(100));
    Simulator::Run();

    ASSERT_EQ(arrived.size(), devices);
    for (uint32_t later = 1; later <= devices; ++later)
    {
        const double wait = later < 3 ? ROUND_TRIP / 4 : 0;
        EXPECT_NEAR(arrived[later - 1], 1.5 * ROUND_TRIP + wait, 0.002) << later;
    }
}

// Linux gives a connection up when its data has been sent again 15 times (tcp_retries2), at least
// 924.6 s after the first: Documentation/networking/ip-sysctl.rst. Here the round trip is 100 ms:
// 0.3 s, doubled up to 120 s.
TEST_F(TcpLossTest, ADeadConnectionIsGivenUpAsLateAsByLinux)
{
    BuildStar(1, 0);
    Listen();
    Ptr<MessageChannel> channel;
    Time ended;
    Simulator::Schedule(Time(), [&] {
        channel = Connect(0);
        channel->SetClosedCallback([&](MessageChannel::CloseReason reason) {
            EXPECT_EQ(reason, MessageChannel::CloseReason::TIMED_OUT);
            ended = Simulator::Now();
        });
    });
    Simulator::Schedule(Seconds(1), [&] {
        auto lost = CreateObject<RateErrorModel>();
        lost->SetRate(1);
        lost->SetUnit(RateErrorModel::ERROR_UNIT_PACKET);
        m_topology->GetSwitches().Get(0)->GetDevice(1)->SetAttribute("ReceiveErrorModel",
                                                                     PointerValue(lost));
        channel->Send(LengthFraming::Make(1000, 1));
    });
    Simulator::Run();

    EXPECT_NEAR((ended - Seconds(1)).GetSeconds(), 0.3 * 511 + 7 * 120, 1);
}

// Since Linux 6.5 the first SYNs follow each other by 1 s, as recorded on 7.3 (SYNs at 0, 1, 2, 3,
// 4, 5, 7, 11 and 19 s); four more than tcp_syn_retries, 6, go out (tcp_syn_linear_timeouts).
TEST_F(TcpLossTest, AServerThatNeverAnswersIsGivenUpAfter131Seconds)
{
    BuildStar(1, 1);
    std::vector<int64_t> asked; // [s]
    m_devices.Get(0)->GetDevice(1)->TraceConnectWithoutContext(
        "PhyTxBegin",
        Callback<void, Ptr<const Packet>>([&asked](Ptr<const Packet>) {
            asked.push_back(Simulator::Now().GetTimeStep() / Seconds(1).GetTimeStep());
        }));
    Ptr<MessageChannel> channel;
    Time ended;
    Simulator::Schedule(Time(), [&] {
        channel = Connect(0);
        channel->SetClosedCallback([&](MessageChannel::CloseReason reason) {
            EXPECT_EQ(reason, MessageChannel::CloseReason::TIMED_OUT);
            ended = Simulator::Now();
        });
    });
    Simulator::Run();

    EXPECT_EQ(asked, (std::vector<int64_t>{0, 1, 2, 3, 4, 5, 7, 11, 19, 35, 67}));
    EXPECT_EQ(ended, Seconds(131));
}

// Memory that is used after its end shows with sanitizers, or with MALLOC_PERTURB_.
TEST_F(TcpLossTest, AChannelMayGoWhenItHearsThatNobodyAnswers)
{
    BuildStar(1, 1);
    auto channel = Ptr<MessageChannel>();
    uint32_t ended = 0;
    Simulator::Schedule(Time(), [&] {
        channel = Connect(0);
        channel->SetClosedCallback([&](MessageChannel::CloseReason) {
            channel = nullptr;
            ++ended;
        });
    });
    Simulator::Run();

    EXPECT_EQ(ended, 1U);
}
