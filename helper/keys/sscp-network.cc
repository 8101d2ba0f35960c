/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "sscp-network.h"

#include "ns3/key-wiring.h"

namespace ns3
{
namespace iotledger
{

void
SscpNetwork::Build(const KeyNetwork& network)
{
    const auto& mqtt = network.GetMqtt();
    m_registry = WireSscpRegistry(mqtt.GetBroker(),
                                  mqtt.GetBrokerEnvironment(),
                                  network.GetRegistry(),
                                  network.GetSettings());
    for (const auto& device : network.GetDevices())
    {
        const auto& environment = network.GetDeviceEnvironments()[m_devices.size()];
        m_devices.push_back(WireSscpDevice(device, environment, network.GetSettings()));
    }
}

Ptr<SscpRegistry>
SscpNetwork::GetRegistry() const
{
    return m_registry;
}

const std::vector<Ptr<SscpDevice>>&
SscpNetwork::GetDevices() const
{
    return m_devices;
}

void
SscpNetwork::Dispose()
{
    for (const auto& device : m_devices)
    {
        device->Dispose();
    }
    if (m_registry)
    {
        m_registry->Dispose();
    }
}

} // namespace iotledger
} // namespace ns3
