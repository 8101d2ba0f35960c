/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "layout-sampler.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Draws after which a layout without the preferred MSP is accepted, or a list is searched.
constexpr uint32_t LAYOUT_DRAWS = 16;

/// @return whether there are more than MAX_LAYOUTS ways to take @p required of @p parts.
bool
HasTooManyWays(std::size_t parts, int32_t required)
{
    double ways = 1; // one factor after the other, each a binomial coefficient
    for (int32_t taken = 1; taken <= required; taken++)
    {
        ways = ways * static_cast<double>(parts - required + taken) / taken;
        if (ways > SignaturePolicy::MAX_LAYOUTS)
        {
            return true;
        }
    }
    return false;
}

/// @return in how many ways @p rule can be met, whoever its principals are.
double
CountWays(const SignaturePolicy::Rule& rule)
{
    if (rule.signedBy >= 0 || rule.required <= 0)
    {
        return 1;
    }
    if (static_cast<std::size_t>(rule.required) > rule.parts.size())
    {
        return 0;
    }
    std::vector<double> ways(rule.required + 1); // to meet so many of the parts so far
    ways[0] = 1;
    for (const auto& part : rule.parts)
    {
        const double own = CountWays(part);
        for (auto met = ways.size() - 1; met > 0; met--)
        {
            ways[met] += ways[met - 1] * own;
        }
    }
    return ways.back();
}

/// Moves signatures from @p taken back to @p left, until @p taken has @p size of them.
void
ReturnSignatures(std::vector<uint32_t>& left, std::vector<int32_t>& taken, std::size_t size)
{
    for (; taken.size() > size; taken.pop_back())
    {
        left[taken.back()]++;
    }
}

/// Moves signatures that meet @p rule from @p left to @p taken, for the first parts that can be
/// met. @return false if that fails; then none has moved
bool
TakeSignatures(const SignaturePolicy::Rule& rule,
               std::vector<uint32_t>& left,
               std::vector<int32_t>& taken)
{
    if (rule.signedBy >= 0)
    {
        if (left[rule.signedBy] == 0)
        {
            return false;
        }
        left[rule.signedBy]--;
        taken.push_back(rule.signedBy);
        return true;
    }
    const auto before = taken.size();
    int32_t met = 0;
    for (auto part = rule.parts.begin(); part != rule.parts.end() && met < rule.required; ++part)
    {
        met += TakeSignatures(*part, left, taken) ? 1 : 0;
    }
    if (met < rule.required)
    {
        ReturnSignatures(left, taken, before);
    }
    return met >= rule.required;
}

} // namespace

void
LimitCombinations(SignaturePolicy::Rule& rule, const SignaturePolicy::Draw& draw)
{
    auto& parts = rule.parts;
    while (rule.required < static_cast<int64_t>(parts.size()) &&
           HasTooManyWays(parts.size(), rule.required))
    {
        const auto last = static_cast<uint32_t>(parts.size()) - 1;
        parts.erase(parts.begin() + (draw ? draw(last + 1) : last));
    }
}

std::vector<SignaturePolicy::Layout>
ListLayouts(const std::vector<SignaturePolicy>& policies, const SignaturePolicy::Draw& draw)
{
    std::vector<SignaturePolicy::Layout> layouts{{}};
    for (const auto& policy : policies)
    {
        std::vector<SignaturePolicy::Layout> combined;
        for (const auto& own : policy.GetLayouts(draw))
        {
            for (auto layout : layouts)
            {
                for (const auto& [msp, count] : own)
                {
                    layout[msp] = std::max(layout[msp], count);
                }
                combined.push_back(std::move(layout));
            }
        }
        layouts = std::move(combined);
    }
    return layouts;
}

bool
IsWithin(const SignaturePolicy::Layout& small, const SignaturePolicy::Layout& large)
{
    return std::all_of(small.begin(), small.end(), [&large](const auto& wanted) {
        const auto found = large.find(wanted.first);
        return found != large.end() && found->second >= wanted.second;
    });
}

std::optional<SignaturePolicy::Layout>
PickLayout(const std::vector<SignaturePolicy::Layout>& layouts,
           const SignaturePolicy::Layout& available,
           const SignaturePolicy::Draw& draw)
{
    for (uint32_t i = 0; i < LAYOUT_DRAWS && !layouts.empty(); i++)
    {
        const auto& layout = layouts[draw(static_cast<uint32_t>(layouts.size()))];
        if (IsWithin(layout, available))
        {
            return layout;
        }
    }
    std::vector<const SignaturePolicy::Layout*> possible;
    for (const auto& layout : layouts)
    {
        if (IsWithin(layout, available))
        {
            possible.push_back(&layout);
        }
    }
    if (possible.empty())
    {
        return std::nullopt;
    }
    return *possible[draw(static_cast<uint32_t>(possible.size()))];
}

bool
LayoutSampler::IsNeeded(const std::vector<SignaturePolicy>& policies)
{
    double ways = 1;
    for (const auto& policy : policies)
    {
        ways *= CountWays(policy.GetRule());
    }
    return ways > MAX_LISTED_LAYOUTS;
}

LayoutSampler::LayoutSampler(std::vector<SignaturePolicy> policies,
                             std::string preferred,
                             SignaturePolicy::Draw draw)
    : m_policies(std::move(policies)),
      m_preferred(std::move(preferred)),
      m_draw(std::move(draw))
{
    for (const auto& policy : m_policies)
    {
        m_rules.push_back(policy.GetRule());
        Prepare(m_rules.back(), policy.GetPrincipals());
    }
}

std::optional<LayoutSampler::Layout>
LayoutSampler::operator()(const Layout& available)
{
    Counts counts;
    bool isContested = false; // several parts may ask for the same peer
    bool hasPreferred = false;
    for (std::size_t msp = 0; msp < m_msps.size(); msp++)
    {
        const auto found = available.find(m_msps[msp]);
        counts.push_back(found == available.end() ? 0 : std::min(found->second, m_mentions[msp]));
        isContested |= counts[msp] > 0 && counts[msp] < m_mentions[msp];
        hasPreferred |= counts[msp] > 0 && m_msps[msp] == m_preferred;
    }
    if (AreMet(counts))
    {
        auto layout = Reduce(counts);
        for (uint32_t i = 1; i < LAYOUT_DRAWS && hasPreferred && layout.count(m_preferred) == 0;
             i++)
        {
            layout = Reduce(counts);
        }
        return layout;
    }
    if (!isContested)
    {
        return std::nullopt;
    }
    if (!m_listed) // an earlier part may have taken a peer that only a later one needs
    {
        m_listed = ListLayouts(m_policies, m_draw);
    }
    return PickLayout(*m_listed, available, m_draw);
}

void
LayoutSampler::Prepare(SignaturePolicy::Rule& rule, const std::vector<MspPrincipal>& principals)
{
    if (rule.signedBy < 0)
    {
        LimitCombinations(rule, m_draw);
        for (auto& part : rule.parts)
        {
            Prepare(part, principals);
        }
        return;
    }
    const auto& principal = principals[rule.signedBy];
    if (principal.kind == MspPrincipal::Kind::ROLE && principal.role != FabricRole::PEER)
    {
        rule = {-1, 1, {}}; // it is never met, as no peer can sign in that role
        return;
    }
    const auto id = principal.GetMspId();
    const std::size_t msp = std::find(m_msps.begin(), m_msps.end(), id) - m_msps.begin();
    if (msp == m_msps.size())
    {
        m_msps.push_back(id);
        m_mentions.push_back(0);
    }
    m_mentions[msp]++;
    rule.signedBy = static_cast<int32_t>(msp);
}

bool
LayoutSampler::AreMet(Counts& counts) const
{
    std::vector<int32_t> taken;
    taken.reserve(counts.size());
    for (const auto& rule : m_rules)
    {
        if (!TakeSignatures(rule, counts, taken))
        {
            return false;
        }
        ReturnSignatures(counts, taken, 0); // a signature counts for each policy
    }
    return true;
}

LayoutSampler::Layout
LayoutSampler::Reduce(Counts counts) const
{
    std::vector<std::size_t> signatures;
    for (std::size_t msp = 0; msp < counts.size(); msp++)
    {
        signatures.insert(signatures.end(), counts[msp], msp);
    }
    for (auto i = signatures.size(); i > 1; i--)
    {
        std::swap(signatures[i - 1], signatures[m_draw(static_cast<uint32_t>(i))]);
    }
    std::stable_partition(signatures.begin(), signatures.end(), [this](std::size_t msp) {
        return m_msps[msp] != m_preferred;
    });
    Layout layout;
    for (const auto msp : signatures)
    {
        counts[msp]--;
        if (!AreMet(counts))
        {
            counts[msp]++;
            layout[m_msps[msp]]++;
        }
    }
    return layout;
}

} // namespace iotledger
} // namespace ns3
