/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "telemetry-workload.h"

namespace mqttload
{

namespace
{

constexpr double WARM_UP = 0.25; //!< of the duration

std::string
GetTelemetryTopic(std::size_t publisher)
{
    return "telemetry/publisher" + std::to_string(publisher + 1);
}

} // namespace

TelemetryWorkload::TelemetryWorkload(LoadClients& clients, Settings settings)
    : m_clients(clients),
      m_settings(settings),
      m_pingBatch((settings.window + 1) / 2)
{
    LoadClients::Handlers handlers;
    handlers.delivered = [this](std::size_t client, std::string_view, uint32_t number) {
        HandleDelivery(client, number);
    };
    handlers.pingAnswered = [this] { Publish(m_pingBatch); };
    m_clients.SetHandlers(handlers);
}

std::size_t
TelemetryWorkload::GetClientCount() const
{
    return m_settings.publishers + m_settings.subscribers;
}

void
TelemetryWorkload::Subscribe()
{
    for (std::size_t subscriber = 0; subscriber < m_settings.subscribers; ++subscriber)
    {
        const auto filter = IsPaired() ? GetTelemetryTopic(subscriber) : "telemetry/#";
        m_clients.Subscribe(m_settings.publishers + subscriber, {filter});
    }
}

void
TelemetryWorkload::WarmUp()
{
    RunFor(WARM_UP * m_settings.duration);
}

Completions
TelemetryWorkload::Run()
{
    return RunFor(m_settings.duration);
}

Completions
TelemetryWorkload::RunFor(double duration)
{
    m_messages.clear();
    m_delivered = 0;
    m_completions = {};
    m_end = Now() + duration;
    Publish(m_settings.window);
    while (Now() < m_end || m_delivered < m_messages.size())
    {
        m_clients.Poll();
    }
    m_clients.AwaitResponses();
    return m_completions;
}

void
TelemetryWorkload::Publish(std::size_t count)
{
    if (!m_messages.empty() && Now() >= m_end)
    {
        return;
    }
    for (std::size_t published = 0; published < count; ++published)
    {
        const std::size_t number = m_messages.size();
        const std::size_t publisher = number % m_settings.publishers;
        m_messages.push_back({Now(), IsPaired() ? 1 : m_settings.subscribers});
        m_clients.Publish(publisher, GetTelemetryTopic(publisher), number, m_settings.payload);
    }
}

void
TelemetryWorkload::HandleDelivery(std::size_t subscriber, uint32_t number)
{
    auto& message = m_messages.at(number);
    ++m_completions.count;
    m_completions.latencySum += Now() - message.published;
    if (--message.missing > 0)
    {
        return;
    }
    ++m_delivered;
    // mosquitto reads one packet of each connection in turn. So the acknowledgments of a subscriber
    // of many publishers would fall ever further behind, unless a ping confirms that they are read.
    const bool needsPing = m_clients.GetQos() > 0 && m_settings.publishers > m_settings.subscribers;
    if (!needsPing)
    {
        Publish(1);
    }
    else if (m_delivered % m_pingBatch == 0)
    {
        m_clients.Ping(subscriber);
    }
}

bool
TelemetryWorkload::IsPaired() const
{
    return m_settings.publishers == m_settings.subscribers;
}

} // namespace mqttload
