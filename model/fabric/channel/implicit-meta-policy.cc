/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "implicit-meta-policy.h"

#include "ns3/text-format.h"

#include <algorithm>
#include <array>
#include <map>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The names of the rules, in the order of the enumeration.
const std::array<std::string, 3> RULES{"ANY", "ALL", "MAJORITY"};

std::size_t
FindThreshold(ImplicitMetaRule rule, std::size_t groups)
{
    if (groups == 0)
    {
        return 0;
    }
    switch (rule)
    {
    case ImplicitMetaRule::ANY:
        return 1;
    case ImplicitMetaRule::ALL:
        return groups;
    case ImplicitMetaRule::MAJORITY:
        break;
    }
    return groups / 2 + 1;
}

void
Renumber(SignaturePolicy::Rule& rule, const std::vector<int32_t>& positions)
{
    if (rule.signedBy >= 0)
    {
        rule.signedBy = positions[rule.signedBy];
    }
    for (auto& part : rule.parts)
    {
        Renumber(part, positions);
    }
}

} // namespace

ImplicitMetaDefinition
ImplicitMetaDefinition::Parse(const std::string& text)
{
    const auto space = text.find(' ');
    const auto rule = std::find(RULES.begin(), RULES.end(), text.substr(0, space));
    if (rule == RULES.end())
    {
        throw PolicyError("position 1: expected ANY, ALL or MAJORITY, got '" + text + "'");
    }
    const auto subPolicy = space == std::string::npos ? std::string() : text.substr(space + 1);
    if (subPolicy.empty() || subPolicy.find(' ') != std::string::npos)
    {
        throw PolicyError(Format("position {}: expected the name of a policy, got '{}'",
                                 rule->size() + 2,
                                 subPolicy));
    }
    return {static_cast<ImplicitMetaRule>(rule - RULES.begin()), subPolicy};
}

std::string
ImplicitMetaDefinition::ToString() const
{
    return RULES.at(static_cast<std::size_t>(rule)) + " " + subPolicy;
}

ImplicitMetaPolicy::ImplicitMetaPolicy(ImplicitMetaRule rule,
                                       std::vector<std::shared_ptr<const Policy>> subPolicies)
    : m_subPolicies(std::move(subPolicies)),
      m_threshold(FindThreshold(rule, m_subPolicies.size()))
{
}

std::size_t
ImplicitMetaPolicy::GetThreshold() const
{
    return m_threshold;
}

bool
ImplicitMetaPolicy::Evaluate(const Signers& signers) const
{
    std::size_t met = 0;
    for (auto policy = m_subPolicies.begin(); policy != m_subPolicies.end() && met < m_threshold;
         ++policy)
    {
        met += *policy && (*policy)->Evaluate(signers) ? 1 : 0;
    }
    return met >= m_threshold;
}

Policy::Evaluation
ImplicitMetaPolicy::EvaluateSignedData(const Signers& signers) const
{
    std::size_t met = 0;
    double ofMet = 0; // verifications of the groups that agree
    double ofUnmet = 0;
    for (const auto& policy : m_subPolicies)
    {
        const auto evaluation = policy ? policy->EvaluateSignedData(signers) : Evaluation();
        if (evaluation.isMet)
        {
            ++met;
            ofMet += evaluation.verifications;
        }
        else
        {
            ofUnmet += evaluation.verifications;
        }
    }
    if (met < m_threshold || m_threshold == 0)
    {
        return {m_threshold == 0, ofMet + ofUnmet};
    }
    // A group is asked if fewer than the threshold of the agreeing ones come before it.
    const auto threshold = static_cast<double>(m_threshold);
    const auto agreeing = static_cast<double>(met);
    return {true, ofMet * threshold / agreeing + ofUnmet * threshold / (agreeing + 1)};
}

SignaturePolicy
ImplicitMetaPolicy::ToSignaturePolicy() const
{
    SignaturePolicy::Rule rule;
    rule.required = static_cast<int32_t>(m_threshold);
    std::vector<MspPrincipal> principals;
    std::map<std::string, int32_t> known; // indices in principals, by encoding
    for (const auto& subPolicy : m_subPolicies)
    {
        SignaturePolicy::Rule part;
        part.required = 1; // without parts it is never met
        if (subPolicy)
        {
            const auto policy = subPolicy->ToSignaturePolicy();
            std::vector<int32_t> positions;
            for (const auto& principal : policy.GetPrincipals())
            {
                const auto [entry, isNew] = known.emplace(principal.Encode().ToString(),
                                                          static_cast<int32_t>(principals.size()));
                if (isNew)
                {
                    principals.push_back(principal);
                }
                positions.push_back(entry->second);
            }
            part = policy.GetRule();
            Renumber(part, positions);
        }
        rule.parts.push_back(std::move(part));
    }
    return SignaturePolicy(std::move(rule), std::move(principals));
}

} // namespace iotledger
} // namespace ns3
