/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-results.h"

#include "ns3/broker-waits.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-publisher.h"
#include "ns3/mqtt-subscriber.h"

#include <optional>

namespace ns3
{
namespace iotledger
{

MqttResults::MqttResults(ProgramResults& results)
    : m_results(results)
{
}

void
MqttResults::AddBroker(const Ptr<Installation>& installation)
{
    const auto broker = installation->GetObject<MqttBroker>();
    const auto& name = installation->environment.name;
    m_events.emplace_back(m_results.events, broker, name);
    m_results.connections.Watch(broker, name);
    auto source = ProgramResults::MakeSource(*installation);
    source.memory = [broker] { return broker->GetMemory(); };
    source.isSampled = true;
    source.disk = broker->GetDisk();
    m_results.Watch(installation, "mqtt", source);
    const auto& profile = broker->GetProfile();
    m_results.AddCosts({0, "broker", "", "", "", profile.GetName(), profile.GetDigest()},
                       "brokers/" + profile.GetName());
    m_results.NameProfile("mqtt.profile", profile.GetName());
    WatchBrokerWaits(m_results.load.GetWaits(), broker, name);
    m_results.load.WatchDepartures(
        "inbox",
        name,
        "broker",
        [broker] {
            return ResourceLoad{Time(), broker->GetInboxWait()};
        },
        [broker] { return broker->GetTotals().inbox; });
    m_results.load.Watch("outbox", name, "broker", [broker] { return broker->GetOutboxWait(); });
}

void
MqttResults::AddClient(const Ptr<Installation>& installation,
                       Ptr<MqttClient> client,
                       const std::string& section)
{
    const auto& name = installation->environment.name;
    m_clients.push_back(client);
    m_results.WatchConnection(installation, client);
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
        publisher->SetNumber(m_publishers++);
    }
    if (const auto subscriber = DynamicCast<MqttSubscriber>(client))
    {
        m_results.WatchWait(installation, [subscriber] {
            const bool waits = subscriber->IsConnected() && !subscriber->IsSubscribed();
            return waits ? "the broker to grant the subscription" : "";
        });
    }
}

void
MqttResults::Start()
{
    if (!m_clients.empty())
    {
        m_observer->Start();
    }
}

void
MqttResults::AddTo(ProgramResults::Flows& flows, Time lostBefore)
{
    if (m_publishers > 0)
    {
        flows.try_emplace("telemetry");
    }
    for (const auto& outcome : m_observer->List(m_clients, lostBefore))
    {
        auto& flow = flows["telemetry"];
        switch (outcome.fate.outcome)
        {
        case MessageFate::DELIVERED:
            flow.latencies.push_back(outcome.latency);
            break;
        case MessageFate::NO_SUBSCRIBER:
            ++flow.others["published without a subscriber"];
            break;
        case MessageFate::IN_FLIGHT:
            ++flow.others["in flight"];
            break;
        case MessageFate::LOST:
            ++flow.others["lost (" + std::string(outcome.fate.GetCauseName()) + ")"];
            break;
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
    m_outcomes = m_observer->List(m_clients, lostBefore);
    return 0; // a message in flight has its row
}

void
MqttResults::Write(const std::string& folder) const
{
    if (m_publishers == 0 && m_outcomes.empty())
    {
        return;
    }
    auto table = MakeCsvTable(TelemetryRow::Describe());
    MessageBalance balance;
    for (auto [row, fate, node, latency] : m_outcomes)
    {
        std::optional<MessageDisorder> disorder;
        if (fate.outcome == MessageFate::DELIVERED)
        {
            disorder = MessageDisorder{row.duplicates, row.reordered};
        }
        balance.Add("publisher", row.receiver, fate, node, 1, disorder);
        if (!row.receiver.empty())
        {
            row.run = m_results.run;
            AddRow(table, row);
        }
    }
    table.Write(folder + "/telemetry.csv");
    balance.MakeTable(m_results.run).Write(folder + "/balance.csv");
}

} // namespace iotledger
} // namespace ns3
