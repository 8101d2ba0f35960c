/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "wanted-subscriptions.h"

#include "ns3/mqtt-string.h"
#include "ns3/mqtt-topic-levels.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the part of a subscription's filter that topics have to match.
std::string_view
WithoutShare(std::string_view filter)
{
    const auto shared = SplitSharedFilter(filter);
    return shared ? shared->filter : filter;
}

} // namespace

void
WantedSubscriptions::Add(uint32_t client, const std::string& filter, State state)
{
    if (const uint32_t known = FindLink(client, filter); known != NONE)
    {
        SetState(m_all[known], state == State::GRANTED ? state : m_all[known].state);
        return;
    }
    if (m_free.empty())
    {
        m_free.push_back(static_cast<uint32_t>(m_all.size()));
        m_all.emplace_back();
    }
    const uint32_t index = m_free.back();
    m_free.pop_back();
    m_all[index] = {filter, client, GetFirst(client), State::GRANTED};
    GetFirst(client) = index;
    SetState(m_all[index], state);
    Index(index);
}

void
WantedSubscriptions::Remove(uint32_t client, const std::string& filter)
{
    if (uint32_t& link = FindLink(client, filter); link != NONE)
    {
        Unlink(link);
    }
}

void
WantedSubscriptions::End(uint32_t client, bool isWanted)
{
    while (!isWanted && GetFirst(client) != NONE)
    {
        Unlink(GetFirst(client));
    }
    for (uint32_t index = GetFirst(client); index != NONE; index = m_all[index].next)
    {
        SetState(m_all[index], State::LAPSED);
    }
}

bool
WantedSubscriptions::Has(uint32_t client, const std::string& filter)
{
    return FindLink(client, filter) != NONE;
}

bool
WantedSubscriptions::AreAllGranted() const
{
    return m_ungranted == 0;
}

std::vector<const WantedSubscriptions::Subscription*>
WantedSubscriptions::Find(const std::string& topic)
{
    // Most runs ask only for a few messages at their end. That is not worth the tree's memory.
    constexpr uint32_t MOST_SCANS = 32;
    std::vector<const Subscription*> found;
    if (!m_tree && ++m_scans <= MOST_SCANS)
    {
        for (const Subscription& subscription : m_all)
        {
            if (!subscription.filter.empty() &&
                MqttTopicMatches(WithoutShare(subscription.filter), topic))
            {
                found.push_back(&subscription);
            }
        }
        return found;
    }
    if (!m_tree)
    {
        m_tree.emplace();
        for (uint32_t index = 0; index < m_all.size(); ++index)
        {
            Index(index);
        }
    }
    for (const auto& match : m_tree->FindSubscriptions(topic, MqttTopicTree::NOBODY))
    {
        found.push_back(&m_all[match.subscriber]);
    }
    return found;
}

uint32_t&
WantedSubscriptions::GetFirst(uint32_t client)
{
    if (client >= m_first.size())
    {
        m_first.resize(client + std::size_t{1}, NONE);
    }
    return m_first[client];
}

uint32_t&
WantedSubscriptions::FindLink(uint32_t client, const std::string& filter)
{
    uint32_t* link = &GetFirst(client);
    while (*link != NONE && m_all[*link].filter != filter)
    {
        link = &m_all[*link].next;
    }
    return *link;
}

void
WantedSubscriptions::SetState(Subscription& subscription, State state)
{
    m_ungranted -= subscription.state == State::GRANTED ? 0 : 1;
    m_ungranted += state == State::GRANTED ? 0 : 1;
    subscription.state = state;
}

void
WantedSubscriptions::Unlink(uint32_t& link)
{
    const uint32_t index = link;
    Subscription& subscription = m_all[index];
    link = subscription.next;
    SetState(subscription, State::GRANTED);
    subscription.filter.clear();
    m_free.push_back(index);
    if (m_tree)
    {
        m_tree->UnsubscribeAll(index);
    }
}

void
WantedSubscriptions::Index(uint32_t index)
{
    const std::string& filter = m_all[index].filter;
    if (m_tree && !filter.empty())
    {
        m_tree->Subscribe(WithoutShare(filter), index, {});
    }
}

} // namespace iotledger
} // namespace ns3
