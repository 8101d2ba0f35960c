/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-results.h"

#include "ns3/broker-waits.h"
#include "ns3/cause-code.h"
#include "ns3/mqtt-topic-levels.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

MqttResults::MqttResults(ProgramResults& results)
    : m_results(results),
      m_recorder(results.run)
{
}

void
MqttResults::AddBroker(const Ptr<Installation>& installation)
{
    const auto broker = installation->GetObject<MqttBroker>();
    const auto& name = installation->environment.name;
    m_routes.AddBroker(broker);
    m_recorder.WatchBroker(broker);
    broker->TraceConnectWithoutContext(
        "Received",
        MakeSink<const std::string&, const MqttPublish&, uint32_t, Time>(
            [this](const auto&, const auto& publish, auto, const auto&) {
                NoteUnsubscribed(publish);
            }));
    m_events.emplace_back(m_results.events, broker, name);
    m_results.connections.Watch(broker, name);
    auto source = ProgramResults::MakeSource(*installation);
    source.memory = [broker] { return broker->GetMemory(); };
    source.isSampled = true;
    m_results.Watch(installation, "mqtt", source);
    const auto& profile = broker->GetProfile();
    m_results.AddCosts({0, "broker", "", "", "", profile.GetName(), profile.GetDigest()},
                       "brokers/" + profile.GetName());
    m_results.NameProfile("mqtt.profile", profile.GetName());
    WatchBrokerWaits(m_results.load.GetWaits(), broker, name);
    m_results.load.Watch("inbox", name, "broker", [broker] { return broker->GetInboxWait(); });
    m_results.load.Watch("outbox", name, "broker", [broker] { return broker->GetOutboxWait(); });
}

void
MqttResults::AddBridge(const Ptr<Installation>& installation, const MqttRoutes::Bridge& bridge)
{
    m_routes.AddBridge(bridge);
    AddClient(installation, bridge.client, "mqtt");
}

void
MqttResults::AddClient(const Ptr<Installation>& installation,
                       Ptr<MqttClient> client,
                       const std::string& section)
{
    const auto& name = installation->environment.name;
    m_results.connections.Watch(client, name, "broker");
    m_results.Watch(installation, section, ProgramResults::MakeSource(*installation));
    const auto getTotals = [client] { return client->GetWindowTotals(); };
    m_results.load.GetWaits().Watch("window",
                                    name,
                                    installation->role,
                                    "mqtt.sendMaximum",
                                    getTotals);
    m_results.load.WatchLoad("window", name, installation->role, [client] {
        return ResourceLoad{Time(), client->GetWindowWait()};
    });
    if (const auto publisher = DynamicCast<MqttPublisher>(client))
    {
        m_publishers.push_back(publisher);
    }
    if (const auto subscriber = DynamicCast<MqttSubscriber>(client))
    {
        m_subscribers.push_back(subscriber);
    }
}

void
MqttResults::Start()
{
    for (const auto& subscriber : m_subscribers)
    {
        WatchSubscriber(*PeekPointer(subscriber));
    }
    for (const auto& publisher : m_publishers)
    {
        WatchPublisher(publisher);
    }
}

void
MqttResults::WatchSubscriber(MqttSubscriber& subscriber)
{
    const auto filter = ReadAttribute<StringValue>(subscriber, "Filter");
    const auto qos = static_cast<uint8_t>(ReadAttribute<UintegerValue>(subscriber, "Qos"));
    const auto number = m_recorder.AddReceiver({subscriber.GetClientId(), {filter}, qos});
    const auto receive = [this, number](const MqttPublish& publish, uint32_t, const Time&) {
        if (Identify(publish))
        {
            m_recorder.HandleReceived(number, publish.payload);
        }
    };
    subscriber.TraceConnectWithoutContext("Received",
                                          MakeSink<const MqttPublish&, uint32_t, Time>(receive));
}

void
MqttResults::WatchPublisher(Ptr<MqttPublisher> publisher)
{
    TelemetryRecorder::Sender sender{
        publisher->GetClientId(),
        ReadAttribute<StringValue>(*publisher, "Topic"),
        ReadAttribute<UintegerValue>(*publisher, "PayloadSize"),
        static_cast<uint8_t>(ReadAttribute<UintegerValue>(*publisher, "Qos"))};
    std::set<std::size_t> receivers;
    auto& topics = m_topics.emplace_back();
    for (const auto& [broker, topic] : m_routes.Follow(*publisher, sender.topic))
    {
        topics.insert(topic);
        for (std::size_t number = 0; number < m_subscribers.size(); ++number)
        {
            if (MqttTopicMatches(m_recorder.GetReceivers()[number].topics.front(), topic) &&
                m_routes.FindBroker(*m_subscribers[number]) == broker)
            {
                receivers.insert(number);
            }
        }
    }
    sender.receivers.assign(receivers.begin(), receivers.end());

    const auto number = static_cast<uint32_t>(m_recorder.GetSenders().size());
    publisher->SetNumber(number);
    m_recorder.AddPublisher(std::move(sender), publisher);
    m_dropped.emplace_back();
    const auto drop = [this, number](const auto& /* client */, auto /* code */) {
        NoteDropped(number);
    };
    publisher->TraceConnectWithoutContext("Dropped",
                                          MakeSink<const std::string&, MqttReasonCode>(drop));
}

std::optional<TelemetryId>
MqttResults::Identify(const MqttPublish& publish) const
{
    const auto id = TelemetryId::FromPayload(publish.payload);
    const bool isKnown =
        id && id->publisher < m_topics.size() && m_topics[id->publisher].count(publish.topic) > 0;
    return isKnown ? id : std::nullopt;
}

/// Notes that a message is lost for the subscribers that have no subscription now. If one receives
/// it all the same, that counts.
void
MqttResults::NoteUnsubscribed(const MqttPublish& publish)
{
    const auto id = Identify(publish);
    if (!id)
    {
        return;
    }
    for (const auto receiver : m_recorder.GetSenders()[id->publisher].receivers)
    {
        if (!m_subscribers[receiver]->IsSubscribed())
        {
            const auto& name = m_subscribers[receiver]->GetClientId();
            m_recorder.SetFate(*id,
                               name,
                               {MessageFate::LOST, CauseCode::SUBSCRIBER_NOT_SUBSCRIBED},
                               name);
        }
    }
}

/// Notes that a publisher has dropped a message. The messages that wait in it are its latest ones.
void
MqttResults::NoteDropped(uint32_t publisher)
{
    const auto& sender = m_recorder.GetSenders()[publisher];
    auto message = static_cast<uint32_t>(sender.sent.size());
    do
    {
        if (message == 0)
        {
            return;
        }
        --message;
    } while (!m_dropped[publisher].insert(message).second);
    const auto cause = m_publishers[publisher]->IsConnected() ? CauseCode::NOT_RECEIVED
                                                              : CauseCode::PUBLISHER_NOT_CONNECTED;
    for (const auto receiver : sender.receivers)
    {
        m_recorder.SetFate({publisher, message},
                           m_subscribers[receiver]->GetClientId(),
                           {MessageFate::LOST, cause},
                           sender.name);
    }
}

void
MqttResults::AddTo(ProgramResults::Flows& flows) const
{
    for (const auto& sender : m_recorder.GetSenders())
    {
        auto& flow = flows["telemetry"];
        for (std::size_t row = 0; row < sender.received.size(); ++row)
        {
            if (sender.received[row].IsNegative())
            {
                ++flow.others["not arrived"];
                continue;
            }
            const Time sent = sender.sent[row / sender.receivers.size()];
            flow.latencies.push_back(sender.received[row] - sent);
        }
    }
}

uint64_t
MqttResults::Finish(Time lostBefore)
{
    for (auto& events : m_events)
    {
        events.Finish();
    }
    m_recorder.Finish(m_balance, false, false, lostBefore);
    return 0; // a message in flight has its row
}

void
MqttResults::Write(const std::string& folder) const
{
    if (!m_publishers.empty())
    {
        m_recorder.Write(folder + "/telemetry.csv");
        m_balance.MakeTable(m_results.run).Write(folder + "/balance.csv");
    }
}

} // namespace iotledger
} // namespace ns3
