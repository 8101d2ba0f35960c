/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SSCP_NETWORK_H
#define SSCP_NETWORK_H

#include "ns3/key-network.h"
#include "ns3/sscp-device.h"
#include "ns3/sscp-registry.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The SSCP programs of the broker and the devices of an KeyNetwork.
 *
 *     KeyNetwork network;
 *     network.Build(topology, transport, hosts, settings);
 *     SscpNetwork topics;
 *     topics.Build(network);
 *     Simulator::Schedule(Seconds(1), [&] { topics.GetDevices().front()->Register("T1"); });
 */
class SscpNetwork
{
  public:
    /// Installs SSCP at the broker and the devices of @p network, whose programs are installed.
    void Build(const KeyNetwork& network);

    Ptr<SscpRegistry> GetRegistry() const;

    const std::vector<Ptr<SscpDevice>>& GetDevices() const; //!< device1 first

    void Dispose();

  private:
    Ptr<SscpRegistry> m_registry;
    std::vector<Ptr<SscpDevice>> m_devices;
};

} // namespace iotledger
} // namespace ns3

#endif /* SSCP_NETWORK_H */
