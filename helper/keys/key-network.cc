/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-network.h"

#include "ns3/broadcast-verification.h"
#include "ns3/key-fault-spec.h"
#include "ns3/key-wiring.h"
#include "ns3/mtp-topic.h"

namespace ns3
{
namespace iotledger
{

KeyNetwork::KeyNetwork(std::shared_ptr<MqttNetwork> mqtt)
    : m_mqtt(std::move(mqtt)),
      m_makeVerification([] { return CreateObject<BroadcastVerification>(); }),
      m_pool(std::make_shared<KeyPool>())
{
}

MqttNetwork&
KeyNetwork::GetMqtt() const
{
    return *m_mqtt;
}

void
KeyNetwork::SetAttackers(uint32_t count)
{
    m_attackers = count;
}

void
KeyNetwork::SetVerificationMaker(VerificationMaker maker)
{
    m_makeVerification = std::move(maker);
}

void
KeyNetwork::Place(HostHelper& hosts, Ptr<Transport> transport, const Settings& settings)
{
    m_settings = settings;
    m_deviceEnvironments.reserve(settings.devices);
    m_devices.reserve(settings.devices);
    for (uint32_t number = 1; number <= settings.devices; ++number)
    {
        m_deviceEnvironments.push_back(m_mqtt->Place(mtptopic::ClientId(number), hosts, transport));
    }
    for (uint32_t number = 1; number <= m_attackers; ++number)
    {
        m_attackerEnvironments.push_back(m_mqtt->Place(GetAttackerName(number), hosts, transport));
    }
}

uint32_t
KeyNetwork::Add(const Environment& environment)
{
    m_deviceEnvironments.push_back(environment);
    return static_cast<uint32_t>(m_deviceEnvironments.size());
}

void
KeyNetwork::Install()
{
    const auto broker = m_mqtt->GetBroker();
    const auto& environment = m_mqtt->GetBrokerEnvironment();
    m_proverCrypto = m_mqtt->MakeCrypto(environment.machine);
    std::tie(m_registry, m_prover) = WireMtpRegistry(broker, environment, m_proverCrypto, m_pool);
    for (const auto& device : m_deviceEnvironments)
    {
        InstallDevice(device);
    }
}

void
KeyNetwork::Build(Ptr<NetworkTopology> topology,
                  Ptr<Transport> transport,
                  HostHelper& hosts,
                  const Settings& settings)
{
    m_mqtt->PlaceBroker(hosts, transport);
    Place(hosts, transport, settings);
    NodeContainer clients;
    for (const auto* environments : {&m_deviceEnvironments, &m_attackerEnvironments})
    {
        for (const auto& environment : *environments)
        {
            clients.Add(environment.node);
        }
    }
    topology->Build(NodeContainer(m_mqtt->GetBrokerEnvironment().node), clients);
    m_mqtt->InstallBroker(topology);
    Install();
}

int64_t
KeyNetwork::AssignStreams(int64_t stream)
{
    int64_t next = stream;
    for (const auto& device : m_deviceEnvironments)
    {
        next += device.crypto->AssignStreams(next);
    }
    return next - stream;
}

int64_t
KeyNetwork::AssignVerificationStreams(int64_t stream)
{
    int64_t next = stream;
    for (const auto& device : m_devices)
    {
        next += device->GetSender()->GetVerification()->AssignStreams(next);
    }
    next += m_proverCrypto->AssignStreams(next);
    return next - stream;
}

int64_t
KeyNetwork::AssignAttackerStreams(int64_t stream)
{
    int64_t next = stream;
    for (const auto& attacker : m_attackerEnvironments)
    {
        next += attacker.crypto->AssignStreams(next);
    }
    return next - stream;
}

void
KeyNetwork::ProvisionBrokerKey()
{
    const auto key = m_prover->ProvisionKey();
    for (const auto& device : m_devices)
    {
        device->GetSender()->GetVerification()->SetBrokerKey(key);
    }
}

const KeyNetwork::Settings&
KeyNetwork::GetSettings() const
{
    return m_settings;
}

Ptr<MtpRegistry>
KeyNetwork::GetRegistry() const
{
    return m_registry;
}

const std::vector<Ptr<MtpDevice>>&
KeyNetwork::GetDevices() const
{
    return m_devices;
}

const std::vector<KeyNetwork::Environment>&
KeyNetwork::GetDeviceEnvironments() const
{
    return m_deviceEnvironments;
}

const std::vector<KeyNetwork::Environment>&
KeyNetwork::GetAttackerEnvironments() const
{
    return m_attackerEnvironments;
}

void
KeyNetwork::Dispose()
{
    for (const auto& device : m_devices)
    {
        device->Dispose();
    }
    if (m_registry)
    {
        m_prover->Dispose();
        m_registry->Dispose();
    }
}

void
KeyNetwork::InstallDevice(const Environment& environment)
{
    const auto number = static_cast<uint32_t>(m_devices.size()) + 1;
    const auto client = m_mqtt->AddClient(environment, mtptopic::ClientId(number));
    m_devices.push_back(
        WireMtpDevice(client, environment, number, m_settings, m_pool, m_makeVerification()));
}

} // namespace iotledger
} // namespace ns3
