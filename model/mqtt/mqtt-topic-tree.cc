/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-topic-tree.h"

#include "ns3/assert.h"
#include "ns3/mqtt-string.h"
#include "ns3/mqtt-topic-levels.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// A node that a search has reached, and the levels of the topic that come after it.
struct MqttTopicTree::Branch
{
    const Node* node;
    MqttTopicLevels rest;
    bool isFound; //!< a filter ends here
};

MqttTopicTree::MqttTopicTree()
    : m_nodes(1)
{
}

MqttTopicTree::~MqttTopicTree() = default;

MqttTopicTree::Node*
MqttTopicTree::FindChild(const Node& node, std::string_view level)
{
    const auto child = node.children->find(level);
    return child == node.children->end() ? nullptr : child->second;
}

MqttTopicTree::Subscription&
MqttTopicTree::Find(const Place& place)
{
    auto& all = place.node->subscriptions;
    return *std::partition_point(all.begin(), all.end(), [&place](const Subscription& other) {
        return other.order < place.order;
    });
}

MqttTopicTree::Node&
MqttTopicTree::GetOrAddChild(Node& node, std::string_view level)
{
    if (Node* child = FindChild(node, level))
    {
        return *child;
    }
    if (m_free.empty())
    {
        m_free.push_back(&m_nodes.emplace_back());
    }
    Node& child = *m_free.back();
    m_free.pop_back();
    child.level = level;
    child.parent = &node;
    node.children.Edit().emplace(child.level, &child);
    node.wildcards += MqttTopicLevels::IsWildcard(level) ? 1 : 0;
    return child;
}

bool
MqttTopicTree::Subscribe(std::string_view filter, uint32_t subscriber, const MqttGrant& grant)
{
    NS_ASSERT_MSG(IsMqttTopicFilter(filter), "not a topic filter: " << filter);
    Node* node = &m_nodes.front();
    for (MqttTopicLevels levels(filter); levels.HasNext();)
    {
        node = &GetOrAddChild(*node, levels.Next());
    }
    m_places.resize(std::max<std::size_t>(m_places.size(), subscriber + 1));
    const auto place = FindPlace(subscriber, node);
    if (place != m_places[subscriber].end())
    {
        Find(*place).grant = grant;
        return false;
    }
    node->subscriptions.push_back({m_nextOrder, subscriber, grant});
    m_places[subscriber].push_back({node, m_nextOrder++});
    ++m_subscriptions;
    return true;
}

std::vector<std::pair<std::string, MqttGrant>>
MqttTopicTree::GetFilters(uint32_t subscriber) const
{
    std::vector<std::pair<std::string, MqttGrant>> filters;
    if (subscriber >= m_places.size())
    {
        return filters;
    }
    for (const Place& place : m_places[subscriber])
    {
        std::string filter = place.node->level;
        for (const Node* node = place.node->parent; node->parent; node = node->parent)
        {
            filter.insert(0, node->level + '/');
        }
        filters.emplace_back(std::move(filter), Find(place).grant);
    }
    return filters;
}

MqttTopicTree::Node*
MqttTopicTree::FindFilter(std::string_view filter)
{
    Node* node = &m_nodes.front();
    for (MqttTopicLevels levels(filter); node && levels.HasNext();)
    {
        node = FindChild(*node, levels.Next());
    }
    return node;
}

bool
MqttTopicTree::Unsubscribe(std::string_view filter, uint32_t subscriber)
{
    if (subscriber >= m_places.size())
    {
        return false;
    }
    const auto place = FindPlace(subscriber, FindFilter(filter));
    if (place == m_places[subscriber].end())
    {
        return false;
    }
    Remove(*place);
    m_places[subscriber].erase(place);
    return true;
}

void
MqttTopicTree::UnsubscribeAll(uint32_t subscriber)
{
    if (subscriber < m_places.size())
    {
        for (const auto& place : std::exchange(m_places[subscriber], {}))
        {
            Remove(place);
        }
    }
}

MqttTopicTree::Places::iterator
MqttTopicTree::FindPlace(uint32_t subscriber, const Node* node)
{
    auto& places = m_places[subscriber];
    return std::find_if(places.begin(), places.end(), [node](const Place& place) {
        return place.node == node;
    });
}

void
MqttTopicTree::Remove(const Place& place)
{
    Find(place).subscriber = NOBODY;
    if (auto& all = place.node->subscriptions; 2 * ++place.node->removed >= all.size())
    {
        const auto isRemoved = [](const Subscription& own) { return own.subscriber == NOBODY; };
        std::erase_if(all, isRemoved);
        place.node->removed = 0;
    }
    --m_subscriptions;
    for (Node* empty = place.node;
         empty->parent && empty->children->empty() && empty->subscriptions.empty();)
    {
        Node* parent = empty->parent;
        parent->children.Edit().erase(empty->level);
        parent->wildcards -= MqttTopicLevels::IsWildcard(empty->level) ? 1 : 0;
        m_free.push_back(empty);
        empty = parent;
    }
}

const std::vector<const MqttTopicTree::Node*>&
MqttTopicTree::FindFilters(std::string_view topic) const
{
    m_found.clear();
    if (m_subscriptions > 0) // most trees of plug-ins and of shared subscriptions have none
    {
        m_branches.push_back({&m_nodes.front(), MqttTopicLevels(topic), false});
    }
    while (!m_branches.empty())
    {
        Branch branch = m_branches.back();
        m_branches.pop_back();
        const auto addWildcard = [this, &branch](std::string_view wildcard, bool endsFilter) {
            if (const Node* child = FindChild(*branch.node, wildcard))
            {
                m_branches.push_back({child, branch.rest, endsFilter});
            }
        };
        auto& [node, rest, isFound] = branch;
        while (node && !isFound && rest.HasNext())
        {
            const std::string_view level = rest.Next();
            // 4.7.2: a filter that starts with a wildcard matches no topic that starts with $.
            if (node->wildcards > 0 && (node->parent || topic.front() != '$'))
            {
                addWildcard(MqttTopicLevels::ANY_REMAINING, true);
                addWildcard(MqttTopicLevels::ANY, false);
            }
            node = FindChild(*node, level);
        }
        if (node)
        {
            m_found.push_back(node);
        }
        if (node && !isFound && node->wildcards > 0) // 4.7.1.2: # includes the parent level
        {
            addWildcard(MqttTopicLevels::ANY_REMAINING, true);
        }
    }
    return m_found;
}

std::vector<MqttTopicTree::Match>
MqttTopicTree::FindSubscriptions(std::string_view topic,
                                 uint32_t publisher,
                                 bool* hasOverlaps) const
{
    NS_ASSERT_MSG(IsMqttTopicName(topic), "not a topic name: " << topic);
    const auto& filters = FindFilters(topic);
    std::size_t size = 0;
    std::size_t largest = 0;
    for (const Node* node : filters)
    {
        size += node->subscriptions.size();
        largest = std::max(largest, node->subscriptions.size());
    }
    std::vector<Match> matches;
    matches.reserve(size);
    for (const Node* node : filters)
    {
        for (const auto& [order, subscriber, grant] : node->subscriptions)
        {
            if (subscriber != NOBODY && (!grant.noLocal || subscriber != publisher))
            {
                matches.push_back(
                    {order, subscriber, grant.qos, grant.noLocal, grant.retainAsPublished, {}});
                if (grant.identifier != 0)
                {
                    matches.back().identifiers.push_back(grant.identifier);
                }
            }
        }
    }
    if (hasOverlaps)
    {
        *hasOverlaps = size > largest; // a subscriber has each filter only once
    }
    return matches;
}

std::vector<MqttTopicTree::Match>
MqttTopicTree::FindSubscribers(std::string_view topic, uint32_t publisher) const
{
    bool hasOverlaps = false;
    auto matches = FindSubscriptions(topic, publisher, &hasOverlaps);
    if (hasOverlaps)
    {
        MergeOverlaps(matches, [](uint32_t) { return true; });
    }
    return matches;
}

uint64_t
MqttTopicTree::GetSubscriptions() const
{
    return m_subscriptions;
}

std::size_t
MqttTopicTree::GetNodes() const
{
    return m_nodes.size() - 1 - m_free.size();
}

} // namespace iotledger
} // namespace ns3
