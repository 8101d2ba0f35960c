/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_POLICY_INTEREST_H
#define KEY_POLICY_INTEREST_H

#include "fabric-peer.pb.h"

#include "ns3/signature-policy.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class StateDatabase;

/**
 * @file
 * How endorsers tell a gateway of the policies of written keys, in a ChaincodeInterest, and how the
 * gateway and the discovery service read them. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/endorser/endorser.go (buildChaincodeInterest) and
 * discovery/endorsement/endorsement.go (computePrincipalSets).
 */

/**
 * Adds the policies of the written keys to the call of their chaincode, and marks it if the
 * chaincode's own policy is not needed. Removes the call of a collection that the transaction does
 * not read, if all keys that it writes there have a policy.
 *
 * @param state that the transaction was simulated on
 */
void AddKeyPolicies(const SharedBytes& readWriteSet,
                    const StateDatabase& state,
                    fabric::ChaincodeInterest& interest);

/// @return whether @p policy cannot even be unmarshalled. Endorsers refuse a write of its key, and
/// a write that was endorsed earlier halts the channel. Other wrong policies are merely never met.
bool IsMalformedKeyPolicy(const std::string& policy);

/// @return whether one of the keys in @p interest has such a policy
bool HasMalformedKeyPolicy(const fabric::ChaincodeInterest& interest);

/// @return the policies of keys in @p interest, each once; none if one cannot be decoded
std::optional<std::vector<SignaturePolicy>> ReadKeyPolicies(
    const fabric::ChaincodeInterest& interest);

/// @return the layouts that meet each of @p policies and have no signature to spare
std::vector<SignaturePolicy::Layout> ListSmallestLayouts(
    const std::vector<SignaturePolicy>& policies,
    const SignaturePolicy::Draw& draw);

} // namespace iotledger
} // namespace ns3

#endif /* KEY_POLICY_INTEREST_H */
