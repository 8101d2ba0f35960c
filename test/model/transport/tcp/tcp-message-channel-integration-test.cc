/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "small-network.h"

#include "ns3/boolean.h"
#include "ns3/double.h"
#include "ns3/internet-stack-helper.h"
#include "ns3/ipv4-address-helper.h"
#include "ns3/ipv6-address-helper.h"
#include "ns3/point-to-point-helper.h"
#include "ns3/star-topology.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#ifdef __GLIBC__
#include <malloc.h>
#endif

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

using Reason = MessageChannel::CloseReason;

} // namespace

/// What holds for every transport: packets of TCP, or messages as a whole.
class MessageChannelTest : public SmallNetwork, public ::testing::WithParamInterface<const char*>
{
  protected:
    void SetUp() override
    {
        if (GetParam() == std::string("message"))
        {
            UseFlows();
        }
    }

    /// Runs with one channel from device 0; @p act gets both ends once both stand.
    void RunWithChannel(std::function<void()> act, Time until = Seconds(30))
    {
        Listen();
        m_onAccepted = [this](Ptr<MessageChannel> channel) {
            channel->SetReceivedCallback(
                [this](const SharedBytes& message) { m_atServer.push_back(message); });
            channel->SetClosedCallback([this](Reason reason) { m_serverEnds.push_back(reason); });
        };
        Simulator::Schedule(Time(), [this] {
            m_client = Connect(0);
            m_client->SetReceivedCallback(
                [this](const SharedBytes& message) { m_atClient.push_back(message); });
            m_client->SetClosedCallback([this](Reason reason) { m_clientEnds.push_back(reason); });
        });
        Simulator::Schedule(Seconds(1), std::move(act));
        Simulator::Stop(until);
        Simulator::Run();
    }

    Ptr<MessageChannel> m_client;
    std::vector<SharedBytes> m_atServer;
    std::vector<SharedBytes> m_atClient;
    std::vector<Reason> m_serverEnds;
    std::vector<Reason> m_clientEnds;
};

TEST_P(MessageChannelTest, CarriesMessagesOfAnySizeBothWaysInOrder)
{
    Build(CreateObject<TreeTopology>(), 1);
    std::vector<SharedBytes> messages;
    for (const uint32_t size : {4, 5, 100, 1447, 1448, 1449, 5000, 200000, 6})
    {
        messages.push_back(LengthFraming::Make(size, size % 251));
    }
    messages.push_back(LengthFraming::Make(4, 0).Slice(0, 0)); // an empty message is none
    RunWithChannel([&] {
        for (const auto& message : messages)
        {
            m_client->Send(message);
            m_accepted.front()->Send(message);
        }
    });

    messages.pop_back();
    EXPECT_EQ(m_atServer, messages);
    EXPECT_EQ(m_atClient, messages);
}

TEST_P(MessageChannelTest, MessagesSentBeforeTheConnectionStandsWaitForIt)
{
    Build(CreateObject<TreeTopology>(), 1);
    const auto message = LengthFraming::Make(10, 'x');
    Simulator::Schedule(MilliSeconds(1), [&] { m_client->Send(message); });

    RunWithChannel([] {});

    EXPECT_EQ(m_atServer, std::vector<SharedBytes>{message});
}

TEST_P(MessageChannelTest, ShortMessagesShareASegmentAndAreToldApart)
{
    Build(CreateObject<TreeTopology>(), 1);
    std::vector<SharedBytes> messages(100, LengthFraming::Make(10, 'm'));
    std::set<Time> arrivals;
    RunWithChannel([&] {
        m_accepted.front()->SetReceivedCallback([&](const SharedBytes& message) {
            m_atServer.push_back(message);
            arrivals.insert(Simulator::Now());
        });
        for (const auto& message : messages)
        {
            m_client->Send(message);
        }
    });

    EXPECT_EQ(m_atServer, messages);
    EXPECT_EQ(arrivals.size(), 1u); // 1,000 bytes fit in one segment of 1,448
}

TEST_P(MessageChannelTest, WhatTheSendBufferHasNoRoomForWaitsAndFollows)
{
    m_tcp->SetAttribute("SendBuffer", UintegerValue(16384));
    Build(CreateObject<TreeTopology>(), 1);
    std::vector<SharedBytes> messages(20, LengthFraming::Make(10000, 'b'));
    uint64_t backlog = 0;
    uint32_t drained = 0;
    RunWithChannel([&] {
        m_client->SetDrainedCallback([&] { ++drained; });
        for (const auto& message : messages)
        {
            m_client->Send(message);
        }
        backlog = m_client->GetBacklog();
    });

    EXPECT_EQ(backlog, 20 * 10000u - 16384u);
    EXPECT_EQ(m_client->GetBacklog(), 0u);
    EXPECT_EQ(drained, 1u);
    EXPECT_EQ(m_atServer, messages);
}

// Linux counts the segments that it has sent (tcp_packets_in_flight): two here, of the ten that may
// be under way (RFC 6928).
TEST_P(MessageChannelTest, AShortLastSegmentDoesNotHoldUpTheNextMessage)
{
    auto tree = CreateObject<TreeTopology>();
    tree->SetAttribute("LinkDelay", TimeValue(MilliSeconds(50)));
    Build(tree, 1);
    Time arrived;
    RunWithChannel([&] {
        m_accepted.front()->SetReceivedCallback(
            [&](const SharedBytes&) { arrived = Simulator::Now(); });
        m_client->Send(LengthFraming::Make(1448 + 89, 1));
        m_client->Send(LengthFraming::Make(100, 2));
    });

    EXPECT_LT(arrived, Seconds(1) + MilliSeconds(150)); // no round trip between them
}

// Two machines with Linux's defaults, 50 ms apart, on a link without a limit of its own, with
// CUBIC: 10 MB take 0.98 to 1.27 s if nothing disturbs them.
TEST_P(MessageChannelTest, ALargeMessageTakesAsLongAsOnLinux)
{
    constexpr uint32_t SIZE = 10'000'000; //!< [B]
    auto star = CreateObject<StarTopology>();
    star->SetAttribute("LinkRate", StringValue("10Gbps"));
    star->SetAttribute("LinkDelay", TimeValue(MilliSeconds(50)));
    star->SetAttribute("LinkQueue", UintegerValue(100000));
    Build(star, 1);
    Time arrived;
    RunWithChannel([&] {
        m_accepted.front()->SetReceivedCallback(
            [&](const SharedBytes&) { arrived = Simulator::Now() - Seconds(1); });
        m_client->Send(ByteWriter().U32(SIZE).Bytes(SharedBytes::Zeros(SIZE - 4)).Take());
    });

    EXPECT_GT(arrived, MilliSeconds(980));
    EXPECT_LT(arrived, MilliSeconds(1270));
}

// A program that asks for a receive buffer of 64 KB, as Kafka's consumers do, so switches Linux's
// tuning off: at most 64 KB come each round trip. So 1 MB over 50 ms each way needs at least two
// round trips of ten and twenty segments, fourteen of 64 KB, and half of one more. A real socket
// took 2.1 s, on a busy machine.
TEST_P(MessageChannelTest, ASmallReceiveBufferHoldsALargeMessageUp)
{
    constexpr uint32_t SIZE = 1'000'000; //!< [B]
    constexpr uint32_t BUFFER = 65'536;  //!< [B]
    auto star = CreateObject<StarTopology>();
    star->SetAttribute("LinkDelay", TimeValue(MilliSeconds(50)));
    Build(star, 1);
    Time arrived;
    RunWithChannel([&] {
        m_accepted.front()->SetBuffers(0, BUFFER);
        m_accepted.front()->SetReceivedCallback(
            [&](const SharedBytes&) { arrived = Simulator::Now() - Seconds(1); });
        m_client->Send(LengthFraming::Make(SIZE, 1));
    });

    EXPECT_GT(arrived, MilliSeconds(100 * (2 + 14) + 50));
    EXPECT_LT(arrived, MilliSeconds(2100));
}

// Messages 20 ms apart over 50 ms: by Nagle's rule those after the first wait until it is
// acknowledged, which takes the round trip and 40 ms, so that the median waits half of that. The
// same on two Linux machines: 56 to 70 ms more than with TCP_NODELAY.
TEST_P(MessageChannelTest, SmallMessagesWaitForAnAcknowledgementUnlessNoDelayIsSet)
{
    constexpr int MESSAGES = 200;
    m_tcp->SetAttribute("QuickAck", BooleanValue(false));
    auto star = CreateObject<StarTopology>();
    star->SetAttribute("LinkDelay", TimeValue(MilliSeconds(50)));
    Build(star, 1);
    std::vector<Time> sent;
    std::vector<Time> taken;
    RunWithChannel([&] {
        m_accepted.front()->SetReceivedCallback(
            [&](const SharedBytes&) { taken.push_back(Simulator::Now() - sent[taken.size()]); });
        for (int i = 0; i < 2 * MESSAGES; ++i)
        {
            Simulator::Schedule(MilliSeconds(20) * i, [&, i] {
                m_client->SetNoDelay(i < MESSAGES);
                sent.push_back(Simulator::Now());
                m_client->Send(LengthFraming::Make(100, 1));
            });
        }
    });

    ASSERT_EQ(taken.size(), 2u * MESSAGES);
    std::sort(taken.begin(), taken.begin() + MESSAGES);
    std::sort(taken.begin() + MESSAGES, taken.end());
    EXPECT_NEAR(taken[MESSAGES / 2].GetSeconds(), 0.05, 0.001);
    EXPECT_NEAR(taken[MESSAGES + MESSAGES / 2].GetSeconds(), 0.05 + 0.14 / 2, 0.011);
}

TEST_P(MessageChannelTest, BuffersMayBeSmallerThanASegment)
{
    m_tcp->SetAttribute("SendBuffer", UintegerValue(4096));
    m_tcp->SetAttribute("ReceiveBuffer", UintegerValue(4096));
    m_mtu = 9000;
    Build(CreateObject<TreeTopology>(), 1);
    const auto message = LengthFraming::Make(50000, 's');

    RunWithChannel([&] { m_client->Send(message); });

    EXPECT_EQ(m_atServer, std::vector<SharedBytes>{message});
}

TEST_P(MessageChannelTest, AVirtualTailArrivesAsZerosAndStaysVirtual)
{
    Build(CreateObject<TreeTopology>(), 1);
    constexpr uint32_t SIZE = 1000000;
    const auto message = ByteWriter().U32(SIZE).Bytes("header").Take().WithZeros(SIZE - 10);
    RunWithChannel([&] { m_client->Send(message); });

    ASSERT_EQ(m_atServer.size(), 1u);
    EXPECT_TRUE(m_atServer.front() == message);
    EXPECT_LT(m_atServer.front().GetHeadSize(), 5000u);
}

TEST_P(MessageChannelTest, LossDelaysButLosesNothing)
{
    auto topology = CreateObject<TreeTopology>();
    topology->SetAttribute("LinkLoss", DoubleValue(0.02));
    Build(topology, 1);
    std::vector<SharedBytes> messages;
    for (uint32_t i = 0; i < 200; ++i)
    {
        messages.push_back(LengthFraming::Make(1000 + i, i));
    }
    RunWithChannel(
        [&] {
            for (const auto& message : messages)
            {
                m_client->Send(message);
            }
        },
        Seconds(300));

    EXPECT_EQ(m_atServer, messages);
}

TEST_P(MessageChannelTest, AnOrderlyCloseDeliversWhatWasSentAndIsReportedToBothEnds)
{
    Build(CreateObject<TreeTopology>(), 1);
    const auto message = LengthFraming::Make(500000, 'z'); // more than the send buffer holds
    RunWithChannel([&] {
        m_client->Send(message);
        m_client->Close();
        m_client->Send(message); // too late
    });

    EXPECT_EQ(m_atServer, std::vector<SharedBytes>{message});
    EXPECT_EQ(m_serverEnds, std::vector<Reason>{Reason::CLOSED});
    EXPECT_EQ(m_clientEnds, std::vector<Reason>{Reason::CLOSED});
}

TEST_P(MessageChannelTest, AnAbortResetsThePeer)
{
    Build(CreateObject<TreeTopology>(), 1);

    RunWithChannel([&] { m_accepted.front()->Abort(); });

    EXPECT_EQ(m_clientEnds, std::vector<Reason>{Reason::RESET});
    EXPECT_TRUE(m_serverEnds.empty()); // who aborts knows
}

TEST_P(MessageChannelTest, BytesThatStartNoMessageEndTheChannel)
{
    Build(CreateObject<TreeTopology>(), 1);
    const SharedBytes wrong(std::vector<uint8_t>{0, 0, 0, 1});

    RunWithChannel([&] { m_client->Send(wrong); });

    EXPECT_EQ(m_serverEnds, std::vector<Reason>{Reason::MALFORMED});
    EXPECT_EQ(m_clientEnds, std::vector<Reason>{Reason::RESET});
    EXPECT_TRUE(m_atServer.empty());
}

TEST_P(MessageChannelTest, AConnectionThatNobodyAcceptsIsRefused)
{
    Build(CreateObject<TreeTopology>(), 1);
    std::vector<Reason> ends;
    Simulator::Schedule(Time(), [&] {
        m_client = Connect(0);
        m_client->SetClosedCallback([&](Reason reason) { ends.push_back(reason); });
    });
    Simulator::Run();

    EXPECT_EQ(ends, std::vector<Reason>{Reason::REFUSED});
}

TEST_P(MessageChannelTest, CanBeClosedBeforeTheConnectionStands)
{
#ifdef __GLIBC__
    mallopt(M_PERTURB, 165); // a socket that is gone and used all the same would crash
#endif
    Build(CreateObject<TreeTopology>(), 1);
    Simulator::Schedule(MilliSeconds(1), [&] { m_client->Close(); });

    RunWithChannel([] {});

#ifdef __GLIBC__
    mallopt(M_PERTURB, 0);
#endif
    EXPECT_EQ(m_clientEnds.size(), 1u);
    EXPECT_TRUE(m_accepted.empty());
}

TEST_P(MessageChannelTest, AListenerThatStoppedAcceptsNobody)
{
    Build(CreateObject<TreeTopology>(), 2);
    std::vector<Reason> ends;
    RunWithChannel([&] {
        m_transport->StopListening(m_servers.Get(0), PORT);
        auto late = Connect(1);
        late->SetClosedCallback([&ends, late](Reason reason) { ends.push_back(reason); });
        m_client->Send(LengthFraming::Make(8, 'y')); // accepted channels live on
    });

    EXPECT_EQ(ends, std::vector<Reason>{Reason::REFUSED});
    EXPECT_EQ(m_atServer.size(), 1u);
}

INSTANTIATE_TEST_SUITE_P(Fidelity,
                         MessageChannelTest,
                         ::testing::Values("packet", "message"),
                         [](const auto& test) { return std::string(test.param); });

class TcpMessageChannelTest : public SmallNetwork
{
  protected:
    Ptr<MessageChannel> m_client;
};

TEST_F(TcpMessageChannelTest, ATransportThatIsGoneAcceptsNobody)
{
    Build(CreateObject<TreeTopology>(), 1);
    auto gone = CreateObject<TcpTransport>();
    gone->Listen(m_servers.Get(0), PORT, m_framing, [this](Ptr<MessageChannel> channel) {
        m_accepted.push_back(channel);
    });
    gone = nullptr;
    std::vector<Reason> ends;
    Simulator::Schedule(Time(), [&] {
        m_client = Connect(0);
        m_client->SetClosedCallback([&ends](Reason reason) { ends.push_back(reason); });
    });
    Simulator::Stop(Seconds(30));
    Simulator::Run();

    EXPECT_EQ(ends, std::vector<Reason>{Reason::REFUSED});
    EXPECT_TRUE(m_accepted.empty());
}

TEST_F(TcpMessageChannelTest, ANodeWithBothVersionsOfIpListensOnBoth)
{
    m_servers.Create(1);
    m_devices.Create(1);
    PointToPointHelper link;
    const auto devices = link.Install(m_servers.Get(0), m_devices.Get(0));
    InternetStackHelper().Install(NodeContainer::GetGlobal());
    const auto ip4 = Ipv4AddressHelper("10.1.0.0", "255.255.0.0").Assign(devices);
    const auto ip6 = Ipv6AddressHelper(Ipv6Address("2001:db8::"), Ipv6Prefix(64)).Assign(devices);
    Listen();
    std::vector<Ptr<MessageChannel>> channels;
    Simulator::Schedule(Seconds(2), [&] { // addresses of IPv6 are checked first (RFC 4862, 5.4)
        for (const Address& remote : {Address(InetSocketAddress(ip4.GetAddress(0), PORT)),
                                      Address(Inet6SocketAddress(ip6.GetAddress(0, 1), PORT))})
        {
            channels.push_back(m_transport->Connect(m_devices.Get(0), remote, m_framing));
        }
    });
    Simulator::Stop(Seconds(5));
    Simulator::Run();

    EXPECT_EQ(m_accepted.size(), 2u);
}
