/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_SIZE_H
#define LEDGER_SIZE_H

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct ScenarioWork;

/**
 * @file
 * How many peers and orderers a scenario may have, and how much its gossip takes to simulate.
 * Internal.
 */

/// Gives fabric.gossip.membership its default. Call it when the organizations are read.
void ChooseMembership(ScenarioPoint& point);

/// Refuses more peers and orderers than fit into memory. @throws ScenarioError
void CheckServers(const ScenarioPoint& point);

/// @return the work of a scenario's membership gossip.
ScenarioWork CountGossip(const ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_SIZE_H */
