/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_CLIENTS_H
#define WORKLOAD_CLIENTS_H

#include "ns3/fabric-section.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

// Who sends a workload: the gateways, organizations and identities of `workload.clients`.
// Client c belongs to worker c mod workers, and to the organization of its gateway.

/// Has the clients connect as Caliper's workers do, but for what the scenario says of it. Each
/// worker has a connection to the first peer of each organisation, and uses that of the first, with
/// one identity. Source: Caliper 0.5, PeerGateway.js. @throws ScenarioError
void ConnectAsCaliper(ScenarioPoint& point, LedgerSettings& ledger);

/// @return for each client, which of CaliperNetwork::invokers it stands for; nothing if
/// `workload.network` lists none of its organization. A worker's clients take them in turn.
std::vector<std::optional<uint32_t>> AssignInvokers(const ScenarioPoint& point);

/**
 * Shares out `workload.identities`: round-robin, unless `workload.network` lists several. Then
 * they form sets with one identity for each listed name, and the workers take the sets in turn. One
 * set is what Caliper's local workers share; remote workers may each read a file of their own.
 * @return for each client, the first client that has its identity, from 0
 */
std::vector<uint32_t> AssignIdentityOwners(const ScenarioPoint& point);

/// Checks that clients with one identity connect to peers of one organisation, which issues it.
/// @throws ScenarioError
void CheckIdentities(const ScenarioPoint& point);

/// Checks that the organizations that rounds and operations name exist, and have clients if they
/// are to send. @throws ScenarioError
void CheckCallers(const ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif // WORKLOAD_CLIENTS_H
