/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONFIGTX_KEYS_H
#define CONFIGTX_KEYS_H

#include "ns3/scenario-value.h"

namespace ns3
{
namespace iotledger
{

/**
 * Replaces `fabric.configtx` and `fabric.profile` by what that profile of a configtx.yaml says. The
 * scenario's own keys win over those of the profile.
 *
 * The profile gives the organisations (with one peer each, unless `fabric.organizations` names them
 * with more; Org1 is the one whose name in the file is Org1 or Org1MSP), their MSPs and policies,
 * the OrdererType, as many orderers as there are consenters, BatchTimeout, BatchSize, the options
 * of EtcdRaft or SmartBFT, the policies of the channel and its groups, and access control. Left
 * out: the organisations of the orderers, the ids of consenters, addresses and capabilities.
 *
 * @return the scenario with these keys; the same scenario if it names no file
 * @throws ScenarioError @ingroup iot-ledger
 */
ScenarioValue ResolveConfigtx(const ScenarioValue& scenario);

} // namespace iotledger
} // namespace ns3

#endif /* CONFIGTX_KEYS_H */
