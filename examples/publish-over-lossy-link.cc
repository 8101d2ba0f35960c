/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// Devices publish at QoS 1 over links that lose packets. For every message a line tells how long it
// took to a subscriber beside the broker, and how long until its acknowledgement came back [s].

#include "ns3/boolean.h"
#include "ns3/command-line.h"
#include "ns3/config.h"
#include "ns3/double.h"
#include "ns3/iot-ledger-module.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/tcp-header.h"
#include "ns3/uinteger.h"

#include <iostream>
#include <map>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

/// How long a message took; negative: it is still under way.
struct Journey
{
    Time published;
    Time delivery{-1};
    Time acknowledgement{-1};
};

/// Publishes through one client and remembers every message.
class Publisher
{
  public:
    Publisher(Ptr<MqttClient> client, const std::string& topic, uint32_t size)
        : m_client(client),
          m_topic(topic),
          m_size(size)
    {
    }

    /// Publishes once, and again as often as @p interval and @p end allow; an interval of zero:
    /// as soon as the message is acknowledged.
    void Publish(Time interval, Time end)
    {
        if (Simulator::Now() >= end)
        {
            return;
        }
        const std::size_t number = m_journeys.size();
        m_journeys.push_back({Simulator::Now()});
        MqttPublish publish;
        publish.topic = m_topic;
        publish.payload = SharedBytes::Zeros(m_size);
        publish.qos = 1;
        m_client->Publish(publish,
                          nullptr,
                          [this, number, interval, end](MqttReasonCode, const MqttProperties&) {
                              auto& journey = m_journeys[number];
                              journey.acknowledgement = Simulator::Now() - journey.published;
                              if (interval.IsZero())
                              {
                                  Publish(interval, end);
                              }
                          });
        if (!interval.IsZero())
        {
            Simulator::Schedule(interval, &Publisher::Publish, this, interval, end);
        }
    }

    /// The subscriber has the next message.
    void HandleDelivered()
    {
        auto& journey = m_journeys[m_delivered++];
        journey.delivery = Simulator::Now() - journey.published;
    }

    const std::vector<Journey>& GetJourneys() const
    {
        return m_journeys;
    }

  private:
    Ptr<MqttClient> m_client;
    std::string m_topic;
    uint32_t m_size; //!< [B]
    std::vector<Journey> m_journeys;
    std::size_t m_delivered{0};
};

/// Counts the segments with data that sockets send, and those that they send again.
struct SegmentCounter
{
    void Count(Ptr<const Packet> packet, const TcpHeader& header, Ptr<const TcpSocketBase> socket)
    {
        if (packet->GetSize() == 0)
        {
            return;
        }
        auto& next = m_next[socket];
        const auto end = header.GetSequenceNumber() + packet->GetSize();
        ++segments;
        again += end <= next;
        next = std::max(next, end);
    }

    uint64_t segments{0};
    uint64_t again{0};
    std::map<Ptr<const TcpSocketBase>, SequenceNumber32> m_next; //!< first byte that was never sent
};

} // namespace

int
main(int argc, char* argv[])
{
    double loss = 0.01;
    Time delay = MilliSeconds(50);
    uint32_t clients = 40;
    uint32_t size = 1024;
    uint32_t window = 1;
    Time interval = Seconds(10);
    Time duration = Seconds(900);
    CommandLine command(__FILE__);
    command.AddValue("loss", "share of packets that a link loses, in each direction", loss);
    command.AddValue("delay", "one-way delay of a link", delay);
    command.AddValue("clients", "number of devices", clients);
    command.AddValue("size", "payload of a message [B]", size);
    command.AddValue("interval", "between messages; 0s: each follows an acknowledgement", interval);
    command.AddValue("window", "messages under way at a time, with --interval=0s", window);
    command.AddValue("duration", "for which the devices publish", duration);
    command.Parse(argc, argv);

    NodeContainer servers(2); // the broker and the subscriber beside it
    NodeContainer nodes(clients);
    auto topology = CreateObject<StarTopology>();
    topology->SetAttribute("LinkLoss", DoubleValue(loss));
    topology->SetAttribute("LinkDelay", TimeValue(delay));
    topology->Build(servers, nodes);
    topology->AssignStreams(0);
    auto transport = CreateObject<TcpTransport>();
    auto broker = CreateObject<MqttBroker>();
    broker->SetAttribute("Mosquitto", StringValue("2.0.11")); // as in the recording of doc/tcp.rst
    broker->SetAttribute("NoDelay", BooleanValue(true));      // likewise
    broker->SetTransport(transport);
    servers.Get(0)->AddApplication(broker);

    const auto join = [&](Ptr<Node> node, const std::string& name) {
        auto client = CreateObject<MqttClient>();
        client->SetTransport(transport);
        client->SetAttribute("NoDelay", BooleanValue(true));
        client->SetAttribute("ClientId", StringValue(name));
        client->SetAttribute("Remote",
                             AddressValue(topology->GetSocketAddress(servers.Get(0), 1883)));
        node->AddApplication(client);
        return client;
    };
    std::map<std::string, Publisher> publishers;
    auto subscriber = join(servers.Get(1), "subscriber");
    subscriber->SetCallbacks(
        [&] {
            subscriber->Subscribe({{"#", 0}}, nullptr);
        },
        [&](const MqttPublish& publish, Time) { publishers.at(publish.topic).HandleDelivered(); },
        nullptr);
    for (uint32_t i = 0; i < clients; ++i)
    {
        const std::string name = "device" + std::to_string(i + 1);
        auto& publisher =
            publishers.try_emplace(name, join(nodes.Get(i), name), name, size).first->second;
        for (uint32_t ahead = 0; ahead < (interval.IsZero() ? window : 1); ++ahead)
        {
            const Time start = Seconds(30) + interval * i / clients;
            Simulator::Schedule(start,
                                [&, start] { publisher.Publish(interval, start + duration); });
        }
    }
    SegmentCounter counter;
    Simulator::Schedule(Seconds(29), [&] {
        for (uint32_t i = 0; i < clients; ++i)
        {
            Config::ConnectWithoutContext("/NodeList/" + std::to_string(nodes.Get(i)->GetId()) +
                                              "/$ns3::TcpL4Protocol/SocketList/*/Tx",
                                          MakeCallback(&SegmentCounter::Count, &counter));
        }
    });
    Simulator::Stop(Seconds(60) + interval + duration + Minutes(5));
    Simulator::Run();

    std::cout << "delivery_s,acknowledgement_s\n";
    Time sum;
    int64_t delivered = 0;
    for (const auto& [name, publisher] : publishers)
    {
        for (const auto& journey : publisher.GetJourneys())
        {
            std::cout << journey.delivery.GetSeconds() << ","
                      << journey.acknowledgement.GetSeconds() << "\n";
            if (journey.delivery.IsPositive())
            {
                sum += journey.delivery;
                ++delivered;
            }
        }
    }
    if (delivered > 0)
    {
        std::cerr << "mean delivery time " << (sum / delivered).GetSeconds() << " s\n";
    }
    std::cerr << counter.segments << " segments with data, " << counter.again << " sent again\n";
    Simulator::Destroy();
    return 0;
}
