/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_POLICY_H
#define FABRIC_POLICY_H

#include "ns3/fabric-identity.h"

#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

class SignaturePolicy;

/**
 * @ingroup iot-ledger
 * @brief A rule on who must have signed.
 *
 * Source: Hyperledger Fabric v2.4.3, common/policies/policy.go.
 */
class Policy
{
  public:
    /// Valid identities whose signatures verified, in order, none of them twice
    /// (common/policies/policy.go, SignatureSetToIdentities).
    using Signers = std::vector<std::shared_ptr<const FabricIdentity>>;

    virtual ~Policy() = default;

    virtual bool Evaluate(const Signers& signers) const = 0;

    /// @return an equivalent signature policy (common/policies/convert.go), by which gateways plan
    /// endorsements.
    virtual SignaturePolicy ToSignaturePolicy() const = 0;

    /// Whether a policy is met, and the work that Fabric does to find that out.
    struct Evaluation
    {
        bool isMet{false};
        double verifications{0}; //!< of each signature, on average
    };

    /// Evaluates the policy as Fabric's EvaluateSignedData does. Unless this is overridden, it
    /// verifies each signature once (common/cauthdsl/policy.go).
    virtual Evaluation EvaluateSignedData(const Signers& signers) const
    {
        return {Evaluate(signers), 1};
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_POLICY_H */
