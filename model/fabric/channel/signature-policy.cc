/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "signature-policy.h"

#include "fabric-msp.pb.h"
#include "layout-sampler.h"
#include "signature-policy-parser.h"

#include "ns3/fabric-message.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

void
EncodeRule(const SignaturePolicy::Rule& rule, fabric::SignaturePolicyRule& message)
{
    if (rule.signedBy >= 0)
    {
        message.set_signed_by(rule.signedBy);
        return;
    }
    message.mutable_n_out_of()->set_n(rule.required);
    for (const auto& part : rule.parts)
    {
        EncodeRule(part, *message.mutable_n_out_of()->add_rules());
    }
}

/// Reads @p message into @p rule. @return false if it is malformed, or refers to more than
/// @p principals.
bool
DecodeRule(const fabric::SignaturePolicyRule& message, int principals, SignaturePolicy::Rule& rule)
{
    if (message.has_n_out_of())
    {
        rule.required = message.n_out_of().n();
        rule.parts.resize(message.n_out_of().rules_size());
        for (int i = 0; i < message.n_out_of().rules_size(); i++)
        {
            if (!DecodeRule(message.n_out_of().rules(i), principals, rule.parts[i]))
            {
                return false;
            }
        }
        return true;
    }
    rule.signedBy = message.signed_by();
    return message.Type_case() == fabric::SignaturePolicyRule::kSignedBy && rule.signedBy >= 0 &&
           rule.signedBy < principals;
}

using Layout = SignaturePolicy::Layout;
using Layouts = std::vector<Layout>;

/// Appends to @p layouts, up to MAX_LAYOUTS, each sum of @p sum and of layouts that meet
/// @p required of the parts from @p next on. It leaves @p sum as it was.
void
Choose(const std::vector<Layouts>& parts,
       std::size_t next,
       int32_t required,
       Layout& sum,
       Layouts& layouts)
{
    if (required <= 0)
    {
        layouts.push_back(sum);
        return;
    }
    for (auto i = next; i + required <= parts.size(); i++)
    {
        for (const auto& layout : parts[i])
        {
            if (layouts.size() >= SignaturePolicy::MAX_LAYOUTS)
            {
                return;
            }
            for (const auto& [mspId, count] : layout)
            {
                sum[mspId] += count;
            }
            Choose(parts, i + 1, required - 1, sum, layouts);
            for (const auto& [mspId, count] : layout)
            {
                if ((sum[mspId] -= count) == 0)
                {
                    sum.erase(mspId);
                }
            }
        }
    }
}

Layouts
FindLayouts(const SignaturePolicy::Rule& rule,
            const std::vector<MspPrincipal>& principals,
            const SignaturePolicy::Draw& draw)
{
    if (rule.signedBy >= 0)
    {
        const auto& principal = principals[rule.signedBy];
        if (principal.kind == MspPrincipal::Kind::ROLE && principal.role != FabricRole::PEER)
        {
            return {}; // no peer can sign in that role
        }
        return {{{principal.GetMspId(), 1}}};
    }
    auto kept = rule;
    LimitCombinations(kept, draw);
    std::vector<Layouts> parts;
    for (const auto& part : kept.parts)
    {
        parts.push_back(FindLayouts(part, principals, draw));
    }
    // Parts that cannot be met would only lead Choose into dead ends.
    std::erase(parts, Layouts());
    Layout sum;
    Layouts layouts;
    Choose(parts, 0, rule.required, sum, layouts);
    return layouts;
}

uint64_t
CountSignatures(const Layout& layout)
{
    return std::accumulate(layout.begin(), layout.end(), uint64_t{0}, [](auto sum, auto& entry) {
        return sum + entry.second;
    });
}

} // namespace

SignaturePolicy::SignaturePolicy(Rule rule, std::vector<MspPrincipal> principals)
    : m_rule(std::move(rule)),
      m_principals(std::move(principals))
{
}

SignaturePolicy
SignaturePolicy::Parse(const std::string& text)
{
    return SignaturePolicyParser(text).Parse();
}

std::optional<SignaturePolicy>
SignaturePolicy::Decode(const SharedBytes& envelope)
{
    fabric::SignaturePolicyEnvelope message;
    if (!DecodeMessage(message, envelope) || message.version() != 0)
    {
        return std::nullopt;
    }
    std::vector<MspPrincipal> principals;
    for (const auto& encoded : message.identities())
    {
        auto principal = MspPrincipal::Decode(EncodeMessage(encoded));
        if (!principal)
        {
            return std::nullopt;
        }
        principals.push_back(std::move(*principal));
    }
    Rule rule;
    if (!DecodeRule(message.rule(), message.identities_size(), rule))
    {
        return std::nullopt;
    }
    return SignaturePolicy(std::move(rule), std::move(principals));
}

SharedBytes
SignaturePolicy::Encode() const
{
    fabric::SignaturePolicyEnvelope message;
    EncodeRule(m_rule, *message.mutable_rule());
    for (const auto& principal : m_principals)
    {
        DecodeMessage(*message.add_identities(), principal.Encode());
    }
    return EncodeMessage(message);
}

bool
SignaturePolicy::Evaluate(const Signers& signers) const
{
    std::vector<bool> used(signers.size());
    return Evaluate(m_rule, signers, used);
}

bool
SignaturePolicy::Evaluate(const Rule& rule, const Signers& signers, std::vector<bool>& used) const
{
    if (rule.signedBy >= 0)
    {
        const auto& principal = m_principals[rule.signedBy];
        for (std::size_t i = 0; i < signers.size(); i++)
        {
            if (!used[i] && principal.Matches(*signers[i]))
            {
                used[i] = true;
                return true;
            }
        }
        return false;
    }
    int32_t met = 0;
    for (const auto& part : rule.parts)
    {
        auto usedByPart = used;
        if (Evaluate(part, signers, usedByPart))
        {
            met++;
            used = std::move(usedByPart);
        }
    }
    return met >= rule.required;
}

SignaturePolicy
SignaturePolicy::ToSignaturePolicy() const
{
    return *this;
}

std::vector<SignaturePolicy::Layout>
SignaturePolicy::GetLayouts(const Draw& draw) const
{
    const auto all = FindLayouts(m_rule, m_principals, draw);
    std::map<uint64_t, std::set<Layout>> bySize;
    for (const auto& layout : all)
    {
        bySize[CountSignatures(layout)].insert(layout);
    }
    std::vector<Layout> smallest;
    std::set<Layout> done;
    for (const auto& layout : all)
    {
        bool isSmallest = done.insert(layout).second;
        for (auto size = bySize.begin(); isSmallest && size->first < CountSignatures(layout);
             ++size)
        {
            for (const auto& other : size->second)
            {
                isSmallest = isSmallest && !IsWithin(other, layout);
            }
        }
        if (isSmallest)
        {
            smallest.push_back(layout);
        }
    }
    return smallest;
}

std::string
SignaturePolicy::ToString() const
{
    return ToString(m_rule);
}

std::string
SignaturePolicy::ToString(const Rule& rule) const
{
    if (rule.signedBy >= 0)
    {
        return "'" + m_principals[rule.signedBy].ToString() + "'";
    }
    std::string parts;
    for (const auto& part : rule.parts)
    {
        parts += (parts.empty() ? "" : ", ") + ToString(part);
    }
    const auto all = static_cast<int32_t>(rule.parts.size());
    if (rule.required == 1)
    {
        return "OR(" + parts + ")";
    }
    return rule.required == all ? "AND(" + parts + ")"
                                : Format("OutOf({}, {})", rule.required, parts);
}

const SignaturePolicy::Rule&
SignaturePolicy::GetRule() const
{
    return m_rule;
}

const std::vector<MspPrincipal>&
SignaturePolicy::GetPrincipals() const
{
    return m_principals;
}

} // namespace iotledger
} // namespace ns3
