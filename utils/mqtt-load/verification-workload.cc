/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "verification-workload.h"

#include <utility>

namespace mqttload
{

namespace
{

constexpr const char* VERIFY_TOPIC = "mtp/verify";
constexpr const char* DATA_TOPIC = "mtp/data";

// By the grammar in model/keys/mtp-message.h, with RSA-2048 and AES-GCM.
constexpr std::size_t HEADING_SIZE = 13;                    //!< [B]
constexpr std::size_t VERIFY_SIZE = HEADING_SIZE + 2 + 294; //!< [B] with the key in DER
constexpr std::size_t ANSWER_SIZE = HEADING_SIZE + 1;       //!< [B]
/// [B] with the wrapped key, the IV and the tag, but without the ciphertext
constexpr std::size_t DATA_SIZE = HEADING_SIZE + (2 + 256) + (2 + 12) + (2 + 16);

std::string
GetDeviceTopic(std::size_t device)
{
    return "mtp/device/" + std::to_string(device + 1);
}

} // namespace

VerificationWorkload::VerificationWorkload(LoadClients& clients, Settings settings)
    : m_clients(clients),
      m_settings(std::move(settings))
{
    LoadClients::Handlers handlers;
    handlers.delivered = [this](std::size_t device, std::string_view topic, uint32_t number) {
        HandleDelivery(device, topic, number);
    };
    m_clients.SetHandlers(handlers);
}

std::size_t
VerificationWorkload::GetClientCount() const
{
    return m_settings.devices;
}

void
VerificationWorkload::Subscribe()
{
    for (std::size_t device = 0; device < m_settings.devices; ++device)
    {
        m_clients.Subscribe(device, {VERIFY_TOPIC, DATA_TOPIC, GetDeviceTopic(device)});
    }
}

void
VerificationWorkload::WarmUp()
{
    RunArrivals({0.0});
}

Completions
VerificationWorkload::Run()
{
    return RunArrivals(m_settings.arrivals);
}

Completions
VerificationWorkload::RunArrivals(const std::vector<double>& arrivals)
{
    m_operations.clear();
    m_completions = {};
    const double start = Now();
    while (m_completions.count < arrivals.size())
    {
        const std::size_t next = m_operations.size();
        if (next < arrivals.size() && start + arrivals[next] <= Now())
        {
            m_operations.push_back({start + arrivals[next]});
            StartIfReady(next);
        }
        else
        {
            m_clients.Poll();
        }
    }
    m_clients.AwaitResponses();
    return m_completions;
}

void
VerificationWorkload::StartIfReady(std::size_t number)
{
    const std::size_t devices = m_settings.devices;
    const bool isSenderFree = number < devices || m_operations[number - devices].answers == devices;
    if (number < m_operations.size() && isSenderFree)
    {
        m_clients.Publish(number % devices, VERIFY_TOPIC, number, VERIFY_SIZE);
    }
}

void
VerificationWorkload::HandleDelivery(std::size_t device, std::string_view topic, uint32_t number)
{
    const std::size_t devices = m_settings.devices;
    auto& operation = m_operations.at(number);
    if (topic == VERIFY_TOPIC)
    {
        m_clients.Publish(device, GetDeviceTopic(number % devices), number, ANSWER_SIZE);
    }
    else if (topic == DATA_TOPIC)
    {
        m_completions.count += ++operation.copies == devices ? 1 : 0;
    }
    else if (++operation.answers == devices)
    {
        m_completions.latencySum += Now() - operation.arrival;
        m_clients.Publish(device, DATA_TOPIC, number, DATA_SIZE + m_settings.payload);
        StartIfReady(number + devices);
    }
}

} // namespace mqttload
