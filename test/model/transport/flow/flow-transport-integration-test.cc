/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Messages as a whole take the time that their packets take.

#include "small-network.h"

#include "ns3/data-rate.h"
#include "ns3/double.h"
#include "ns3/mixed-transport.h"
#include "ns3/packet.h"
#include "ns3/star-topology.h"
#include "ns3/string.h"

#include <algorithm>
#include <numeric>
#include <set>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// A link, and what each of some devices sends over it.
struct FlowCase
{
    const char* name;
    const char* rate;
    Time delay;
    double loss;
    uint32_t devices;
    std::vector<uint32_t> sizes; //!< [B] of messages that each device sends in turn
    Time pause;                  //!< between the answer to one and the next
};

std::ostream&
operator<<(std::ostream& out, const FlowCase& test)
{
    return out << test.name;
}

/// Devices that send messages to a server, which answers each with one of the same size.
class Conversation : public SmallNetwork
{
  public:
    void TestBody() override
    {
    }

    /// @return how long each message and its answer took, in all [s]
    std::vector<double> Measure(const FlowCase& test, bool hasFlows)
    {
        if (hasFlows)
        {
            UseFlows();
        }
        auto star = CreateObject<StarTopology>();
        star->SetAttribute("LinkRate", StringValue(test.rate));
        star->SetAttribute("LinkDelay", TimeValue(test.delay));
        star->SetAttribute("LinkLoss", DoubleValue(test.loss));
        Build(star, test.devices);
        Listen();
        m_onAccepted = [](Ptr<MessageChannel> channel) {
            channel->SetReceivedCallback(
                [end = PeekPointer(channel)](const SharedBytes& message) { end->Send(message); });
        };
        std::vector<Ptr<MessageChannel>> channels(test.devices);
        std::vector<double> taken;
        for (uint32_t device = 0; device < test.devices; ++device)
        {
            Simulator::Schedule(MilliSeconds(device), [&, device] {
                channels[device] = Connect(device);
                Next(*channels[device], test, 0, taken);
            });
        }
        Simulator::Stop(Hours(10));
        Simulator::Run();
        return taken;
    }

  private:
    void Next(MessageChannel& channel,
              const FlowCase& test,
              std::size_t number,
              std::vector<double>& taken)
    {
        if (number == test.sizes.size())
        {
            channel.Close();
            return;
        }
        const Time begin = Simulator::Now();
        channel.SetReceivedCallback([&, number, begin](const SharedBytes&) {
            taken.push_back((Simulator::Now() - begin).GetSeconds());
            Simulator::Schedule(test.pause,
                                [&, number] { Next(channel, test, number + 1, taken); });
        });
        channel.Send(LengthFraming::Make(test.sizes[number], 1));
    }
};

std::vector<FlowCase>
MakeCases()
{
    const std::vector<uint32_t> mixed{100, 1500, 20000, 100, 300000, 8000, 50};
    const std::vector<uint32_t> small(200, 1000);
    return {
        {"NarrowBand", "250kbps", MilliSeconds(50), 0, 1, mixed, Seconds(1)},
        {"Fast", "1Gbps", MilliSeconds(5), 0, 1, mixed, Seconds(1)},
        {"Near", "1Gbps", MicroSeconds(50), 0, 1, mixed, MilliSeconds(1)},
        {"Far", "100Mbps", MilliSeconds(100), 0, 1, mixed, Seconds(1)},
        {"Long", "100Mbps", MilliSeconds(50), 0, 1, {1'000'000, 2'000'000}, Seconds(1)},
        {"Many", "1Gbps", MilliSeconds(5), 0, 10, {100, 1500, 20000, 200000}, MilliSeconds(1)},
        {"Lossy", "1Gbps", MilliSeconds(50), 0.01, 40, small, Seconds(1)},
    };
}

} // namespace

class FlowTransportTest : public ::testing::TestWithParam<FlowCase>
{
};

TEST_P(FlowTransportTest, TakesAsLongAsPackets)
{
    auto packets = Conversation().Measure(GetParam(), false);
    auto flows = Conversation().Measure(GetParam(), true);

    ASSERT_EQ(packets.size(), GetParam().devices * GetParam().sizes.size());
    ASSERT_EQ(flows.size(), packets.size());
    if (GetParam().devices == 1)
    {
        for (std::size_t i = 0; i < packets.size(); ++i)
        {
            EXPECT_NEAR(flows[i] / packets[i], 1, 0.05)
                << GetParam().sizes[i] << " B, " << packets[i];
        }
        return;
    }
    const auto mean = [](const std::vector<double>& times) {
        return std::accumulate(times.begin(), times.end(), 0.0) / times.size();
    };
    EXPECT_NEAR(mean(flows) / mean(packets), 1, 0.05) << mean(packets);
    std::sort(packets.begin(), packets.end());
    std::sort(flows.begin(), flows.end());
    // Of lost messages, and of lost answers; chance says how many there are of each.
    for (const double quantile : {0.5, 0.95, 0.985, 0.998})
    {
        const auto at = static_cast<std::size_t>(packets.size() * quantile);
        EXPECT_NEAR(flows[at] / packets[at], 1, 0.05) << quantile << " " << packets[at];
    }
}

INSTANTIATE_TEST_SUITE_P(Links,
                         FlowTransportTest,
                         ::testing::ValuesIn(MakeCases()),
                         [](const auto& test) { return std::string(test.param.name); });

namespace
{

/// A server and two devices, some of which have packets, and some of which have none.
class MixedNetwork : public SmallNetwork
{
  protected:
    static constexpr uint32_t SERVER = 0; //!< numbers of the nodes
    static constexpr uint32_t FIRST = 1;

    /// @param packets nodes that have packets
    void BuildMixed(Ptr<NetworkTopology> topology, const std::set<uint32_t>& packets)
    {
        auto flows = CreateObject<FlowNetwork>();
        topology->SetFlowNetwork(flows, [packets](Ptr<Node> node) {
            return packets.count(node->GetId()) > 0;
        });
        auto messages = CreateObject<FlowTransport>();
        messages->SetNetwork(flows, *m_tcp, m_mtu);
        auto mixed = CreateObject<MixedTransport>();
        mixed->SetTransports(m_tcp, messages);
        m_transport = mixed;
        Build(topology, 2);
    }
};

class MixedTransportTest : public MixedNetwork
{
};

/// A device that sends large messages to a server, and one that sends small ones over the same slow
/// link.
class Crowding : public MixedNetwork
{
  public:
    void TestBody() override
    {
    }

    /// @param packets nodes that have packets, if some have none @param size of the large messages
    /// [B]; 0: there are none @param delay of each device's link
    /// @return how long a small message and its answer take in the mean [s]
    double Measure(const std::set<uint32_t>& packets, uint32_t size, Time delay)
    {
        auto star = CreateObject<StarTopology>();
        star->SetAttribute("TrunkRate", StringValue("10Mbps"));
        star->SetAttribute("LinkDelay", TimeValue(delay));
        packets.empty() ? Build(star, 2) : BuildMixed(star, packets);
        Listen();
        m_onAccepted = [](Ptr<MessageChannel> channel) {
            channel->SetReceivedCallback([end = PeekPointer(channel)](const SharedBytes& message) {
                if (message.GetSize() <= SMALL)
                {
                    end->Send(message);
                }
            });
        };
        Ptr<MessageChannel> large;
        Ptr<MessageChannel> small;
        std::vector<double> taken;
        Time begin;
        Simulator::Schedule(Time(), [&] {
            large = Connect(0);
            small = Connect(1);
            small->SetReceivedCallback([&](const SharedBytes&) {
                taken.push_back((Simulator::Now() - begin).GetSeconds());
            });
        });
        for (uint32_t i = 1; i <= 100; ++i)
        {
            Simulator::Schedule(MilliSeconds(250 * i), [&] {
                if (size > 0)
                {
                    large->Send(LengthFraming::Make(size, 1));
                }
            });
            Simulator::Schedule(MilliSeconds(250 * i + 2 * i), [&] {
                begin = Simulator::Now();
                small->Send(LengthFraming::Make(SMALL, 1));
            });
        }
        Simulator::Stop(Seconds(40));
        Simulator::Run();
        EXPECT_EQ(taken.size(), 100u);
        return std::accumulate(taken.begin(), taken.end(), 0.0) / taken.size();
    }

  private:
    static constexpr uint32_t SMALL = 100; //!< [B] as LengthFraming makes it
};

} // namespace

TEST_F(MixedTransportTest, NodesWithPacketsAndWithoutReachOneServer)
{
    BuildMixed(CreateObject<StarTopology>(), {SERVER, FIRST});
    Listen();
    uint32_t packets = 0;
    m_servers.Get(0)->GetDevice(1)->TraceConnectWithoutContext(
        "PhyRxEnd",
        Callback<void, Ptr<const Packet>>([&](Ptr<const Packet>) { ++packets; }));
    std::vector<uint32_t> counts;
    for (uint32_t device = 0; device < 2; ++device)
    {
        auto channel = std::make_shared<Ptr<MessageChannel>>();
        Simulator::Schedule(Seconds(device), [this, device, channel] {
            *channel = Connect(device);
            (*channel)->Send(LengthFraming::Make(100, device));
        });
        Simulator::Schedule(Seconds(device) + MilliSeconds(900), [&counts, &packets, channel] {
            counts.push_back(packets);
            (*channel)->Close();
        });
    }
    Simulator::Stop(Seconds(3));
    Simulator::Run();

    EXPECT_EQ(m_accepted.size(), 2u);
    ASSERT_EQ(counts.size(), 2u);
    EXPECT_EQ(counts[0], 3u); // SYN, ACK, data
    EXPECT_EQ(m_devices.Get(1)->GetNDevices(), 0u);
}

TEST_F(MixedTransportTest, NobodyIsAcceptedWhereNobodyListens)
{
    BuildMixed(CreateObject<StarTopology>(), {SERVER, FIRST});
    Listen();
    m_transport->StopListening(m_servers.Get(0), PORT);
    std::vector<MessageChannel::CloseReason> reasons;
    std::vector<Ptr<MessageChannel>> channels;
    Simulator::Schedule(Time(), [&] {
        for (uint32_t device = 0; device < 2; ++device)
        {
            channels.push_back(Connect(device));
            channels.back()->SetClosedCallback(
                [&](MessageChannel::CloseReason reason) { reasons.push_back(reason); });
        }
    });
    Simulator::Stop(Seconds(100));
    Simulator::Run();

    EXPECT_EQ(reasons,
              std::vector<MessageChannel::CloseReason>(2, MessageChannel::CloseReason::REFUSED));
}

// Otherwise the keys that all of N devices get would be copied N times.
TEST_F(MixedTransportTest, ALongPayloadWithoutPacketsIsNotCopied)
{
    BuildMixed(CreateObject<StarTopology>(), {});
    Listen();
    const SharedBytes payload(std::string(5000, 'x'));
    SharedBytes received;
    m_onAccepted = [&](Ptr<MessageChannel> channel) {
        channel->SetReceivedCallback([&](const SharedBytes& message) { received = message; });
    };
    Ptr<MessageChannel> channel;
    Simulator::Schedule(Time(), [&] {
        channel = Connect(0);
        channel->Send(ByteWriter().U32(LengthFraming::HEADER + 5000).Bytes(payload).Take());
    });
    Simulator::Stop(Seconds(1));
    Simulator::Run();

    EXPECT_EQ(received.Slice(LengthFraming::HEADER, 5000).GetHead(), payload.GetHead());
}

TEST(MixedTransport, PacketsAndMessagesWaitForEachOther)
{
    constexpr uint32_t LARGE = 200000; // 160 ms of the link, every 250 ms
    for (const Time& delay : {MilliSeconds(1), MilliSeconds(5), MilliSeconds(12)})
    {
        SCOPED_TRACE(delay.As(Time::MS));
        const double alone = Crowding().Measure({}, 0, delay);
        const double packets = Crowding().Measure({}, LARGE, delay);
        ASSERT_GT(packets, 2 * alone);

        const double smallByMessage = Crowding().Measure({0, 1}, LARGE, delay);
        const double largeByMessage = Crowding().Measure({0, 2}, LARGE, delay);

        EXPECT_NEAR(smallByMessage / packets, 1, 0.05) << packets;
        EXPECT_NEAR(largeByMessage / packets, 1, 0.05) << packets;
    }
}
