/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-shared-groups.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

bool
MqttSharedGroups::Subscribe(const std::string& shared,
                            std::string_view filter,
                            uint32_t subscriber,
                            const MqttGrant& grant)
{
    const uint32_t index = GetOrAdd(shared, filter);
    Group& group = *m_groups.GetAt(index);
    m_tree.Subscribe(filter, index, {});
    const auto member = std::find_if(group.members.begin(),
                                     group.members.end(),
                                     [&](const Member& m) { return m.subscriber == subscriber; });
    if (member != group.members.end())
    {
        member->grant = grant;
        return false;
    }
    group.members.push_back({subscriber, grant});
    m_bySubscriber[subscriber].push_back(index);
    ++m_subscriptions;
    return true;
}

uint32_t
MqttSharedGroups::GetOrAdd(const std::string& shared, std::string_view filter)
{
    if (const auto name = m_names.find(shared); name != m_names.end())
    {
        return name->second;
    }
    Group& group = m_groups.Add();
    group.shared = shared;
    group.filter = filter;
    m_names.emplace(shared, group.id.slot);
    return group.id.slot;
}

bool
MqttSharedGroups::Unsubscribe(const std::string& shared, uint32_t subscriber)
{
    const auto name = m_names.find(shared);
    const auto groups = m_bySubscriber.find(subscriber);
    if (name == m_names.end() || groups == m_bySubscriber.end())
    {
        return false;
    }
    const auto group = std::find(groups->second.begin(), groups->second.end(), name->second);
    if (group == groups->second.end())
    {
        return false;
    }
    groups->second.erase(group);
    Remove(name->second, subscriber);
    return true;
}

void
MqttSharedGroups::UnsubscribeAll(uint32_t subscriber)
{
    const auto groups = m_bySubscriber.find(subscriber);
    if (groups != m_bySubscriber.end())
    {
        for (const uint32_t group : groups->second)
        {
            Remove(group, subscriber);
        }
        m_bySubscriber.erase(groups);
    }
}

void
MqttSharedGroups::Remove(uint32_t index, uint32_t subscriber)
{
    Group& group = *m_groups.GetAt(index);
    group.members.remove_if([&](const Member& member) { return member.subscriber == subscriber; });
    --m_subscriptions;
    if (group.members.empty())
    {
        m_tree.Unsubscribe(group.filter, index);
        m_names.erase(group.shared);
        m_groups.Remove(group.id);
    }
}

void
MqttSharedGroups::Choose(std::string_view topic,
                         const IsConnected& isConnected,
                         std::vector<MqttTopicTree::Match>& chosen)
{
    if (m_subscriptions == 0)
    {
        return;
    }
    for (const auto& match : m_tree.FindSubscribers(topic))
    {
        Group& group = *m_groups.GetAt(match.subscriber);
        const auto connected = FindConnected(group, isConnected);
        chosen.push_back(
            TakeTurn(group,
                     connected == group.members.end() ? group.members.begin() : connected,
                     match.order));
    }
}

std::optional<MqttTopicTree::Match>
MqttSharedGroups::ChooseAgain(MqttSlotId id,
                              const IsConnected& isConnected,
                              std::optional<uint32_t> keeper)
{
    Group* group = m_groups.Find(id);
    if (!group)
    {
        return std::nullopt;
    }
    auto member = FindConnected(*group, isConnected);
    if (member == group->members.end())
    {
        if (keeper)
        {
            group->keepers.insert(*keeper);
            return std::nullopt;
        }
        member = group->members.begin();
    }
    return TakeTurn(*group, member, 0);
}

std::set<uint32_t>
MqttSharedGroups::TakeKeepers(uint32_t subscriber)
{
    std::set<uint32_t> keepers;
    if (const auto groups = m_bySubscriber.find(subscriber); groups != m_bySubscriber.end())
    {
        for (const uint32_t group : groups->second)
        {
            keepers.merge(m_groups.GetAt(group)->keepers);
            m_groups.GetAt(group)->keepers.clear();
        }
    }
    return keepers;
}

MqttSharedGroups::Members::iterator
MqttSharedGroups::FindConnected(Group& group, const IsConnected& isConnected)
{
    return std::find_if(group.members.begin(), group.members.end(), [&](const Member& member) {
        return isConnected(member.subscriber);
    });
}

/// Chooses @p member, whose turn comes again after the others'.
MqttTopicTree::Match
MqttSharedGroups::TakeTurn(Group& group, Members::iterator member, uint64_t order)
{
    const MqttGrant& grant = member->grant;
    MqttTopicTree::Match
        match{order, member->subscriber, grant.qos, false, grant.retainAsPublished, {}, group.id};
    if (grant.identifier != 0)
    {
        match.identifiers.push_back(grant.identifier);
    }
    group.members.splice(group.members.end(), group.members, member);
    return match;
}

bool
MqttSharedGroups::IsWanted(std::string_view topic) const
{
    return m_subscriptions > 0 && !m_tree.FindSubscribers(topic).empty();
}

const std::string&
MqttSharedGroups::GetFilter(MqttSlotId group) const
{
    return m_groups.Find(group)->shared;
}

uint64_t
MqttSharedGroups::GetSubscriptions() const
{
    return m_subscriptions;
}

std::size_t
MqttSharedGroups::GetGroups() const
{
    return m_names.size();
}

} // namespace iotledger
} // namespace ns3
