/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LAYOUT_SAMPLER_H
#define LAYOUT_SAMPLER_H

#include "ns3/signature-policy.h"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Up to this number of layouts, a request lists and shuffles them all. Beyond it, it draws one at
/// a time, because the number grows exponentially with the organisations. Our choice.
inline constexpr std::size_t MAX_LISTED_LAYOUTS = 20;

/// Removes parts of @p rule until they can be combined in at most SignaturePolicy::MAX_LAYOUTS ways
/// (Fabric v2.5.15, common/graph/perm.go). @param draw chooses which; null: the last. Internal.
void LimitCombinations(SignaturePolicy::Rule& rule, const SignaturePolicy::Draw& draw);

/// @return all layouts that meet each of @p policies. Internal.
std::vector<SignaturePolicy::Layout> ListLayouts(const std::vector<SignaturePolicy>& policies,
                                                 const SignaturePolicy::Draw& draw);

/// @return whether @p large has all signatures that @p small asks for. Internal.
bool IsWithin(const SignaturePolicy::Layout& small, const SignaturePolicy::Layout& large);

/// @return a random one of the @p layouts that are within @p available; none if none is. Internal.
std::optional<SignaturePolicy::Layout> PickLayout(
    const std::vector<SignaturePolicy::Layout>& layouts,
    const SignaturePolicy::Layout& available,
    const SignaturePolicy::Draw& draw);

/**
 * @brief Draws layouts that meet some endorsement policies, without listing them. Internal.
 *
 * It begins with all signatures that are available, and drops in random order each one that the
 * policies can do without. If a policy asks for n of some organisations, each layout is equally
 * likely, as with Fabric's shuffled list. For nested policies that is only approximate.
 */
class LayoutSampler
{
  public:
    using Layout = SignaturePolicy::Layout;

    /// @return whether @p policies can be met together in more than MAX_LISTED_LAYOUTS ways
    static bool IsNeeded(const std::vector<SignaturePolicy>& policies);

    /// Use a new one for each request, as it applies LimitCombinations once.
    /// @param preferred the MSP that layouts should have, if they can
    LayoutSampler(std::vector<SignaturePolicy> policies,
                  std::string preferred,
                  SignaturePolicy::Draw draw);

    /// @param available peers by MSP @return none if they cannot meet the policies
    std::optional<Layout> operator()(const Layout& available);

  private:
    using Counts = std::vector<uint32_t>; //!< signatures, by index in m_msps

    /// Limits the combinations of @p rule, and has it name indices in m_msps.
    void Prepare(SignaturePolicy::Rule& rule, const std::vector<MspPrincipal>& principals);
    bool AreMet(Counts& counts) const; //!< leaves @p counts as they were
    Layout Reduce(Counts counts) const;

    std::vector<SignaturePolicy> m_policies;
    std::string m_preferred;
    SignaturePolicy::Draw m_draw;
    std::vector<SignaturePolicy::Rule> m_rules; //!< of the policies, prepared
    std::vector<std::string> m_msps;
    Counts m_mentions;                           //!< how often the rules name each MSP
    std::optional<std::vector<Layout>> m_listed; //!< all layouts, if they were needed
};

} // namespace iotledger
} // namespace ns3

#endif /* LAYOUT_SAMPLER_H */
