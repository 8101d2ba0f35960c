/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "endorsement-plan.h"

#include "ns3/assert.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

EndorsementPlan::EndorsementPlan(std::vector<Layout> layouts, Groups groups)
    : m_left(std::move(groups))
{
    for (auto& layout : layouts)
    {
        m_layouts.push_back({std::move(layout), {}, false});
    }
    for (const auto& [group, peers] : m_left)
    {
        for (const auto peer : peers)
        {
            m_groupOf[peer] = group;
        }
    }
}

EndorsementPlan::EndorsementPlan(Groups groups, Source source)
    : EndorsementPlan(std::vector<Layout>(), std::move(groups))
{
    m_source = std::move(source);
    AddLayout();
}

bool
EndorsementPlan::IsPossible() const
{
    return std::any_of(m_layouts.begin(), m_layouts.end(), [this](const Open& layout) {
        return HasPeersFor(layout);
    });
}

bool
EndorsementPlan::HasPeersFor(const Open& layout) const
{
    return std::all_of(layout.missing.begin(), layout.missing.end(), [this](const auto& wanted) {
        const auto left = m_left.find(wanted.first);
        return left != m_left.end() && left->second.size() >= wanted.second;
    });
}

bool
EndorsementPlan::AddLayout()
{
    Layout available;
    for (const auto& [group, endorsement] : m_endorsed)
    {
        available[group]++;
    }
    auto layout = available.empty() ? std::nullopt : m_source(available); // these may be enough
    if (!layout)
    {
        for (const auto& [group, peers] : m_left)
        {
            available[group] += static_cast<uint32_t>(peers.size());
        }
        layout = m_source(available);
    }
    if (!layout || layout->empty())
    {
        m_source = nullptr;
        return false;
    }
    m_layouts.push_back({std::move(*layout), {}, false});
    for (const auto& [group, endorsement] : m_endorsed)
    {
        Credit(m_layouts.size() - 1, group, endorsement);
    }
    return true;
}

void
EndorsementPlan::Credit(std::size_t layout,
                        const std::string& group,
                        const SharedBytes& endorsement)
{
    auto& open = m_layouts[layout];
    const auto wanted = open.missing.find(group);
    if (open.isAbandoned || wanted == open.missing.end())
    {
        return;
    }
    open.endorsements.push_back(endorsement);
    if (--wanted->second == 0)
    {
        open.missing.erase(wanted);
    }
    if (open.missing.empty())
    {
        m_complete = layout;
    }
}

std::string
EndorsementPlan::FindGroup(uint32_t peer) const
{
    const auto found = m_groupOf.find(peer);
    return found == m_groupOf.end() ? std::string() : found->second;
}

std::vector<uint32_t>
EndorsementPlan::TakeEndorsers()
{
    for (; m_next < m_layouts.size() || (m_source && AddLayout()); m_next++)
    {
        auto& layout = m_layouts[m_next];
        if (layout.isAbandoned || !HasPeersFor(layout))
        {
            layout.isAbandoned = true;
            continue;
        }
        std::vector<uint32_t> taken;
        for (const auto& [group, quantity] : layout.missing)
        {
            auto& left = m_left[group];
            taken.insert(taken.end(), left.begin(), left.begin() + quantity);
            left.erase(left.begin(), left.begin() + quantity);
        }
        return taken;
    }
    return {};
}

std::optional<uint32_t>
EndorsementPlan::TakeReplacement(uint32_t failed)
{
    const auto group = FindGroup(failed);
    if (auto& left = m_left[group]; !left.empty())
    {
        const auto peer = left.front();
        left.erase(left.begin());
        return peer;
    }
    for (auto i = m_next; i < m_layouts.size(); i++)
    {
        m_layouts[i].isAbandoned |= m_layouts[i].missing.count(group) > 0;
    }
    return std::nullopt;
}

void
EndorsementPlan::Abandon()
{
    m_layouts.at(m_next).isAbandoned = true;
}

bool
EndorsementPlan::Add(uint32_t peer, const SharedBytes& payload, SharedBytes endorsement)
{
    const auto group = FindGroup(peer);
    auto& left = m_left[group];
    std::erase(left, peer);
    if (!m_payload)
    {
        m_payload = payload;
    }
    else if (*m_payload != payload)
    {
        return false;
    }
    for (auto i = m_next; i < m_layouts.size() && !m_complete; i++)
    {
        Credit(i, group, endorsement);
    }
    if (m_source)
    {
        m_endorsed.emplace_back(group, std::move(endorsement));
    }
    return true;
}

bool
EndorsementPlan::IsComplete() const
{
    return m_complete.has_value();
}

const std::vector<SharedBytes>&
EndorsementPlan::GetEndorsements() const
{
    NS_ASSERT_MSG(m_complete, "no layout is satisfied yet");
    return m_layouts[*m_complete].endorsements;
}

const SharedBytes&
EndorsementPlan::GetPayload() const
{
    NS_ASSERT_MSG(m_payload, "no endorsement yet");
    return *m_payload;
}

} // namespace iotledger
} // namespace ns3
