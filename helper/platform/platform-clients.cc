/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-clients.h"

#include "ns3/trace-handlers.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

PlatformClients::PlatformClients(SharedNetwork& network, LedgerPart& ledger)
    : m_network(network),
      m_ledger(ledger),
      m_nodes(network, ledger)
{
}

std::vector<Ptr<PlatformSdk>>
PlatformClients::AddProvider(const Provider& provider)
{
    OfferingDevice device{provider.services, {}};
    std::vector<Ptr<PlatformSdk>> sdks;
    for (std::size_t i = 0; i < provider.organizations.size(); ++i)
    {
        const auto client = provider.firstClient + i;
        for (const auto& channel : m_nodes.GetChannels(provider.node, client))
        {
            sdks.push_back(MakeSdk(provider.node, client, channel));
            device.memberships.push_back({provider.organizations[i], channel, sdks.back()});
        }
    }
    m_devices.push_back(std::move(device));
    return sdks;
}

Ptr<ServiceApplication>
PlatformClients::MakeApplication(const ServiceDemand& demand, std::size_t client)
{
    auto application = CreateObject<ServiceApplication>();
    for (const auto& channel : m_nodes.GetChannels(demand.node, client))
    {
        auto providers = FindProviders(demand, channel);
        if (!providers.empty())
        {
            application->Join(MakeSdk(demand.node, client, channel));
            m_applications.push_back(
                {demand.node, application, demand.service, std::move(providers)});
            m_network.faults.AddProgram(demand.node, *application); // also before its start
            return application;
        }
    }
    NS_ABORT_MSG(demand.node << " has no channel with a device that offers " << demand.service);
}

void
PlatformClients::Connect()
{
    for (; m_connected < m_connections.size(); ++m_connected)
    {
        const auto& [sdk, node, client, channel] = m_connections[m_connected];
        m_nodes.Connect(*sdk, node, client, channel);
    }
    for (auto i = m_started; i < m_applications.size(); ++i)
    {
        const auto& application = m_applications[i];
        std::vector<std::vector<std::string>> services; // keys
        for (const auto& provider : application.providers)
        {
            const auto& identity = provider->GetIdentity();
            services.push_back({identity.organizationId, identity.deviceId, application.service});
        }
        application.program->Use(std::move(services));
    }
}

void
PlatformClients::StartApplications()
{
    for (; m_started < m_applications.size(); ++m_started)
    {
        const auto& application = m_applications[m_started];
        application.program->SetStartTime(Time());
        m_nodes.GetEnvironment(application.node).node->AddApplication(application.program);
    }
}

Ptr<ServiceApplication>
PlatformClients::StartApplication(const ServiceDemand& demand)
{
    const auto channels = m_nodes.GetChannels(demand.node);
    if (std::all_of(channels.begin(), channels.end(), [&](const auto& channel) {
            return FindProviders(demand, channel).empty();
        }))
    {
        return nullptr;
    }
    const auto application = MakeApplication(demand, 0);
    Connect();
    StartApplications();
    return application;
}

Ptr<PlatformSdk>
PlatformClients::MakeSdk(const std::string& node, std::size_t client, const std::string& channel)
{
    auto sdk = CreateObject<PlatformSdk>();
    m_network.scenario.Configure(*sdk, "platform");
    sdk->TraceConnectWithoutContext(
        "Ended",
        MakeSink<const std::string&, const TransactionResult&>(
            [this, node](const std::string& function, const TransactionResult& result) {
                const uint64_t id = HandleEnded(node, function, result);
                if (m_listener)
                {
                    m_listener(node, function, id, result);
                }
            }));
    m_connections.push_back({sdk, node, client, channel});
    return sdk;
}

/// @return the devices on the channel that offer the service, each by one of its identities: that
/// of the organisation that asks, if there is one.
std::vector<Ptr<PlatformSdk>>
PlatformClients::FindProviders(const ServiceDemand& demand, const std::string& channel) const
{
    std::vector<Ptr<PlatformSdk>> providers;
    for (const auto& [services, memberships] : m_devices)
    {
        if (!std::ranges::contains(services, demand.service))
        {
            continue;
        }
        Ptr<PlatformSdk> chosen;
        for (const auto& membership : memberships)
        {
            if (membership.channel == channel &&
                (!chosen || membership.organization == demand.organization))
            {
                chosen = membership.sdk;
            }
        }
        if (chosen)
        {
            providers.push_back(chosen);
        }
    }
    if (!providers.empty())
    {
        const auto first = static_cast<std::ptrdiff_t>(demand.number % providers.size());
        std::rotate(providers.begin(), providers.begin() + first, providers.end());
    }
    return providers;
}

uint64_t
PlatformClients::HandleEnded(const std::string& node,
                             const std::string& operation,
                             const TransactionResult& result)
{
    m_ledger.RecordEnded(ROUND, m_transactions, node, operation, result);
    return m_transactions++;
}

void
PlatformClients::SetListener(Listener listener)
{
    m_listener = std::move(listener);
}

void
PlatformClients::GiveUp()
{
    for (const auto& application : m_applications)
    {
        application.program->GiveUp();
    }
}

void
PlatformClients::Finish()
{
    for (const auto& connection : m_connections)
    {
        connection.sdk->LeaveInFlight();
    }
    m_ledger.GetRecorder().HandleRoundEnded(ROUND);
}

void
PlatformClients::Dispose()
{
    for (const auto& application : m_applications)
    {
        application.program->Dispose();
    }
    for (const auto& connection : m_connections)
    {
        connection.sdk->Dispose();
    }
}

} // namespace iotledger
} // namespace ns3
