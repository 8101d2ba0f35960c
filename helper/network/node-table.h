/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NODE_TABLE_H
#define NODE_TABLE_H

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;

/// Adds nodes.csv to a description: a row for each of its groups. @ingroup iot-ledger
void AddNodeTable(const ScenarioPoint& point, NetworkDescription& network);

/// Adds network.csv, which says what connects these nodes. @ingroup iot-ledger
void AddNetworkTable(const ScenarioPoint& point, NetworkDescription& network);

} // namespace iotledger
} // namespace ns3

#endif // NODE_TABLE_H
