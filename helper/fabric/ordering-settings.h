/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERING_SETTINGS_H
#define ORDERING_SETTINGS_H

#include "ns3/channel-config.h"
#include "ns3/scenario-point.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/// Sets the defaults that depend on `fabric.OrdererType`: the release and the number of orderers.
/// All points of a sweep over the type get the same. @ingroup iot-ledger
void ChooseOrderingDefaults(ScenarioPoint& point);

/**
 * @ingroup iot-ledger
 * Refuses an ordering service that Fabric would not start, and warns of settings that Fabric
 * ignores.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/smartbft/util.go (createSmartBftConfig) and
 * util/util.go; hyperledger-labs/SmartBFT at eb005eef, pkg/types/config.go (Validate).
 * @throws ScenarioError
 */
void CheckOrdering(ScenarioPoint& point);

/// Removes the defaults from @p printed that CheckOrdering would warn of, and those that depend on
/// a swept version. @ingroup iot-ledger
void PrintOrdering(const ScenarioPoint& point, ScenarioValue& printed);

/// @return the key of the timer that gives an idle orderer its events. @ingroup iot-ledger
std::string GetOrdererTickKey(const ScenarioPoint& point);

/// Sets the orderer type, the batches and the options of the consensus. @ingroup iot-ledger
void ConfigureOrdering(const ScenarioPoint& point, ChannelConfig& config);

/// @return the keys that mean what @p config says of its ordering service, by their dotted names.
/// @ingroup iot-ledger
std::map<std::string, std::string> DescribeOrdering(const ChannelConfig& config);

} // namespace iotledger
} // namespace ns3

#endif // ORDERING_SETTINGS_H
