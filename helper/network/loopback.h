/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef IOT_LEDGER_LOOPBACK_H
#define IOT_LEDGER_LOOPBACK_H

#include "ns3/flow-network.h"

#include <span>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct NodeDescription;

/// @return a node's link to the loopback interface of its machine. A message crosses two of them.
FlowNetwork::LinkSpec GetLoopbackLink();

/// If one machine has all nodes, no traffic leaves it, and `network.link` describes its loopback
/// interface. This gives that key the values of GetLoopbackLink, unless the scenario describes the
/// link. All sections have declared their nodes.
void SetLoopbackDefaults(ScenarioPoint& point);

/// @return whether some nodes use a loopback interface in addition to their own links, to reach the
/// other nodes of their machine and site that do.
/// @param groups all nodes of the network
bool UsesLoopback(const ScenarioPoint& point,
                  const NodeDescription& nodes,
                  std::span<const NodeDescription> groups);

} // namespace iotledger
} // namespace ns3

#endif // IOT_LEDGER_LOOPBACK_H
