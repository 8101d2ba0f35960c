/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Lets a server send any bytes to a client (LLVM's libFuzzer).
// Input: a byte with the client's version (lowest bit), then records of two bytes, what happens and
// a number, and the bytes that belong to it; see Step.

#include "loopback-transport.h"

#include "ns3/abort.h"
#include "ns3/mqtt-client.h"
#include "ns3/mqtt-codec.h"
#include "ns3/mqtt-framing.h"
#include "ns3/node.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cstdint>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

constexpr uint16_t PORT = 1883;

class World
{
  public:
    explicit World(MqttVersion version)
        : m_version(version)
    {
        m_transport->Listen(nullptr,
                            PORT,
                            std::make_shared<MqttFraming>(),
                            [this](Ptr<MessageChannel> channel) {
                                m_channel = DynamicCast<InMemoryChannel>(channel);
                                channel->SetReceivedCallback([this](const SharedBytes& packet) {
                                    NS_ABORT_MSG_IF(!MqttCodec::Decode(packet, m_version),
                                                    "the client sent bytes that are no packet");
                                });
                                channel->SetClosedCallback(
                                    [this](MessageChannel::CloseReason) { m_channel = nullptr; });
                            });
        m_node->AddApplication(m_client);
        m_client->SetTransport(m_transport);
        m_client->SetAttribute("ClientId", StringValue("client"));
        m_client->SetAttribute("Remote",
                               AddressValue(InetSocketAddress(Ipv4Address::GetLoopback(), PORT)));
        m_client->SetAttribute("ProtocolVersion", UintegerValue(static_cast<uint8_t>(version)));
        m_client->SetAttribute("ReconnectDelay", TimeValue(Seconds(1)));
        RunFor(MilliSeconds(3));
    }

    ~World()
    {
        m_channel = nullptr;
        Simulator::Destroy();
    }

    World(const World&) = delete;
    World& operator=(const World&) = delete;

    /// @param kind modulo 8: 0 to 3 the server sends @p size bytes, 4 it closes, 5 @p size seconds
    /// pass, 6 the client publishes at a QoS, 7 it subscribes or unsubscribes
    /// @return how many of the bytes at @p data it took
    std::size_t Step(uint8_t kind, uint8_t size, const uint8_t* data, std::size_t left)
    {
        std::size_t taken = 0;
        switch (kind % 8)
        {
        case 4:
            if (m_channel)
            {
                m_channel->Close();
            }
            break;
        case 5:
            RunFor(Seconds(size));
            break;
        case 6:
            m_client->Publish("topic", SharedBytes::Zeros(size), size % 3, nullptr);
            break;
        case 7:
            size % 2 == 0 ? m_client->Subscribe({{"topic/#", 2}}, nullptr)
                          : m_client->Unsubscribe({0, {"topic/#"}, {}}, nullptr);
            break;
        default:
            taken = std::min<std::size_t>(size, left);
            if (m_channel)
            {
                m_channel->SendRaw({data, data + taken});
            }
        }
        RunFor(MilliSeconds(3));
        return taken;
    }

  private:
    static void RunFor(Time time)
    {
        Simulator::Stop(time);
        Simulator::Run();
    }

    MqttVersion m_version;
    Ptr<LoopbackTransport> m_transport = CreateObject<LoopbackTransport>(MilliSeconds(1));
    Ptr<InMemoryChannel> m_channel; //!< the server's end; null: there is no connection
    Ptr<Node> m_node = CreateObject<Node>();
    Ptr<MqttClient> m_client = CreateObject<MqttClient>();
};

} // namespace

extern "C" int
LLVMFuzzerTestOneInput(const uint8_t* data, std::size_t size)
{
    World world(size > 0 && data[0] & 1 ? MqttVersion::V5_0 : MqttVersion::V3_1_1);
    for (std::size_t at = 1; at + 2 <= size;)
    {
        const uint8_t* record = data + at;
        at += 2 + world.Step(record[0], record[1], record + 2, size - at - 2);
    }
    return 0;
}
