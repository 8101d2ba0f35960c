/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-results.h"

#include "ns3/cause-code.h"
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
MqttResults::AddBroker(Ptr<Installation> installation)
{
    const auto broker = installation->GetObject<MqttBroker>();
    const auto& name = installation->environment.name;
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
    m_results.AddCosts({0, "broker", "", "", "", "", ""});
    m_results.load.Watch("inbox", name, "broker", [broker] { return broker->GetInboxWait(); });
    m_results.load.Watch("outbox", name, "broker", [broker] { return broker->GetOutboxWait(); });
}

void
MqttResults::AddClient(Ptr<Installation> installation,
                       Ptr<MqttClient> client,
                       const std::string& section)
{
    const auto& name = installation->environment.name;
    m_results.connections.Watch(client, name, "broker");
    m_results.Watch(installation, section, ProgramResults::MakeSource(*installation));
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
    const auto readQos = [](const MqttClient& client) {
        return static_cast<uint8_t>(ReadAttribute<UintegerValue>(client, "Qos"));
    };
    for (const auto& subscriber : m_subscribers)
    {
        const auto filter = ReadAttribute<StringValue>(*subscriber, "Filter");
        const auto number =
            m_recorder.AddReceiver({subscriber->GetClientId(), {filter}, readQos(*subscriber)});
        const auto receive = [this, number](const MqttPublish& publish, uint32_t, const Time&) {
            // Other clients may send any bytes.
            const auto id = TelemetryId::FromPayload(publish.payload);
            const auto& senders = m_recorder.GetSenders();
            if (id && id->publisher < senders.size() &&
                senders[id->publisher].topic == publish.topic)
            {
                m_recorder.HandleReceived(number, publish.payload);
            }
        };
        subscriber->TraceConnectWithoutContext(
            "Received",
            MakeSink<const MqttPublish&, uint32_t, Time>(receive));
    }
    for (const auto& publisher : m_publishers)
    {
        publisher->SetNumber(static_cast<uint32_t>(m_recorder.GetSenders().size()));
        m_recorder.AddPublisher(
            TelemetryRecorder::Sender{publisher->GetClientId(),
                                      ReadAttribute<StringValue>(*publisher, "Topic"),
                                      ReadAttribute<UintegerValue>(*publisher, "PayloadSize"),
                                      readQos(*publisher)},
            publisher);
        m_results.latencies.try_emplace("telemetry");
    }
}

/// Notes that a message is lost for the subscribers that have no subscription now. If one receives
/// it all the same, that counts.
void
MqttResults::NoteUnsubscribed(const MqttPublish& publish)
{
    const auto id = TelemetryId::FromPayload(publish.payload);
    const auto& senders = m_recorder.GetSenders();
    if (!id || id->publisher >= senders.size() || senders[id->publisher].topic != publish.topic)
    {
        return;
    }
    for (const auto& subscriber : m_subscribers)
    {
        if (!subscriber->IsSubscribed())
        {
            const auto& name = subscriber->GetClientId();
            m_recorder.SetFate(*id,
                               name,
                               {MessageFate::LOST, CauseCode::SUBSCRIBER_NOT_SUBSCRIBED},
                               name);
        }
    }
}

void
MqttResults::Finish()
{
    for (auto& events : m_events)
    {
        events.Finish();
    }
    m_recorder.Finish(m_balance, false, false, Simulator::Now() - Seconds(LOST_AFTER));
    for (const auto& sender : m_recorder.GetSenders())
    {
        for (std::size_t row = 0; row < sender.received.size(); ++row)
        {
            if (!sender.received[row].IsNegative())
            {
                const Time sent = sender.sent[row / sender.receivers.size()];
                m_results.latencies["telemetry"].push_back(sender.received[row] - sent);
            }
        }
    }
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
