/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef IMPLICIT_META_POLICY_H
#define IMPLICIT_META_POLICY_H

#include "ns3/fabric-policy.h"
#include "ns3/signature-policy.h"

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// How many of the groups below must have their policy met. @ingroup iot-ledger
enum class ImplicitMetaRule
{
    ANY,
    ALL,
    MAJORITY, //!< more than half
};

/// What the text of an implicit meta policy says: "MAJORITY Endorsement". @ingroup iot-ledger
struct ImplicitMetaDefinition
{
    ImplicitMetaRule rule{ImplicitMetaRule::ANY};
    std::string subPolicy; //!< name that the policy has in each group below

    /// @throws PolicyError
    static ImplicitMetaDefinition Parse(const std::string& text);
    std::string ToString() const;

    bool operator==(const ImplicitMetaDefinition&) const = default;
};

/**
 * @ingroup iot-ledger
 * @brief A policy that is met when enough of the groups below meet their policy of a given name.
 *
 * Source: Hyperledger Fabric v2.4.3, common/policies/implicitmeta.go. Without groups below, ANY,
 * ALL and MAJORITY are always met.
 */
class ImplicitMetaPolicy : public Policy
{
  public:
    /// @param subPolicies one for each group below; null where it has no policy of that name, which
    /// then counts as a policy that is never met
    ImplicitMetaPolicy(ImplicitMetaRule rule,
                       std::vector<std::shared_ptr<const Policy>> subPolicies);

    /// @return how many of the groups must agree.
    std::size_t GetThreshold() const;

    bool Evaluate(const Signers& signers) const override;
    SignaturePolicy ToSignaturePolicy() const override;

    /**
     * Fabric asks one group after the other until enough agree, and each group's policy verifies
     * all signatures again. The order is that of a Go map, so it differs from node to node.
     *
     * @return the mean over all orders. With k signers of n organizations, MAJORITY asks
     * k (n + 1) / (k + 1) of them.
     */
    Evaluation EvaluateSignedData(const Signers& signers) const override;

  private:
    std::vector<std::shared_ptr<const Policy>> m_subPolicies;
    std::size_t m_threshold;
};

} // namespace iotledger
} // namespace ns3

#endif /* IMPLICIT_META_POLICY_H */
