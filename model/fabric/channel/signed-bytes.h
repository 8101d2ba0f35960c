/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SIGNED_BYTES_H
#define SIGNED_BYTES_H

#include "ns3/fabric-policy.h"
#include "ns3/msp-manager.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/// A signature over bytes, and the identity that is said to have made it. Its bytes must not
/// change once it has been verified. Internal.
struct SignedBytes
{
    SharedBytes identity; //!< SerializedIdentity
    SharedBytes data;
    SharedBytes signature;
    mutable MspManager::Findings findings{}; //!< for the other nodes that share this object
};

/// Signatures that have been verified once. Internal.
struct VerifiedSignatures
{
    Policy::Signers signers; //!< the valid identities whose signatures verify, in order
    Time cost;               //!< CPU time of verifying the signatures, without the certificates

    /// @param policy null: one that is never met
    /// @param total is increased by the CPU time of the verifications after the first
    /// @return whether the signers meet @p policy
    bool Meet(const Policy* policy, Time& total) const;
};

/**
 * Finds out whose signatures are right. Internal.
 *
 * A certificate counts once, even if it stands in several SerializedIdentities. Wrong signatures
 * are ignored. After the first right signature of a certificate, its further ones are not verified.
 *
 * @param cost is increased by the CPU time that it took
 *
 * Source: Hyperledger Fabric v2.4.3, common/policies/policy.go (SignatureSetToValidIdentities).
 */
VerifiedSignatures VerifySignatures(const std::vector<SignedBytes>& signatures,
                                    MspManager& msps,
                                    Crypto& crypto,
                                    Time& cost);

} // namespace iotledger
} // namespace ns3

#endif /* SIGNED_BYTES_H */
