/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SERVED_DISCOVERY_H
#define SERVED_DISCOVERY_H

#include "fabric-discovery.pb.h"

#include "ns3/external-client.h"

namespace ns3
{
namespace iotledger
{

/**
 * Rewrites an answer of the discovery service for a real program. Internal.
 *
 * Peers and orderers get their served addresses. Those without one are left out, as Fabric leaves
 * out peers without an external endpoint, and so are the layouts that need them.
 * Left out: a new signature of a peer's alive message, which fabric-network does not verify.
 */
void UseServedAddresses(fabric::DiscoveryResult& result,
                        const ExternalClient::Addresses& addresses);

} // namespace iotledger
} // namespace ns3

#endif /* SERVED_DISCOVERY_H */
