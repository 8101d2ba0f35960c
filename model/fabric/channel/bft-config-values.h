/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_CONFIG_VALUES_H
#define BFT_CONFIG_VALUES_H

#include "ns3/bft-consenters.h"
#include "ns3/signature-policy.h"

#include <optional>

namespace ns3
{
namespace iotledger
{

/// @return the metadata of ConsensusType (orderer/smartbft/configuration.proto, Options).
/// @ingroup iot-ledger
SharedBytes EncodeSmartBftOptions(const SmartBftOptions& options);

/// @return the options in @p metadata; empty if it is malformed, turns leader rotation on, or has
/// times or counts that SmartBFT refuses (pkg/types/config.go, Validate). The two limits of a
/// batch are not checked, since BatchSize overrides them. @ingroup iot-ledger
std::optional<SmartBftOptions> DecodeSmartBftOptions(const SharedBytes& metadata);

/// @return the value "Orderers" (common/configuration.proto). @ingroup iot-ledger
SharedBytes EncodeConsenterMapping(const std::vector<BftConsenter>& consenters);

/// @return the consenters in the value "Orderers"; empty if it is malformed, has none, or has an
/// id that is 0 or occurs twice. @ingroup iot-ledger
std::optional<std::vector<BftConsenter>> DecodeConsenterMapping(const SharedBytes& value);

/// @return the policy BlockValidation of a BFT channel: a quorum of the consenters' identities.
/// Source: Hyperledger Fabric v3.1.4, common/policies/bft.go. @ingroup iot-ledger
SignaturePolicy MakeBftBlockValidation(const std::vector<BftConsenter>& consenters);

} // namespace iotledger
} // namespace ns3

#endif /* BFT_CONFIG_VALUES_H */
