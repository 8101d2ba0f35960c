/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-retained-store.h"

#include "ns3/mqtt-topic-levels.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

void
MqttRetainedStore::Put(MqttMessagePtr message)
{
    RemoveExpired(message->received); // which is not later than now
    const auto& publish = message->publish;
    const auto known = m_topics.find(publish.topic);
    if (known != m_topics.end())
    {
        Remove(known);
    }
    if (!publish.payload.IsEmpty())
    {
        m_bytes += publish.payload.GetSize();
        const Time expiry = message->GetExpiry();
        const std::string& topic = publish.topic;
        const auto added = m_topics.emplace(topic, std::move(message)).first;
        if (expiry != Time::Max())
        {
            m_expiries.emplace(expiry, added->first);
        }
    }
}

std::vector<MqttMessagePtr>
MqttRetainedStore::Find(std::string_view filter, Time now)
{
    RemoveExpired(now);
    const std::string_view prefix = filter.substr(0, filter.find_first_of("+#"));
    // "sport/#" also means "sport" (4.7.1.2), which stands before "sport/".
    const std::string_view start = prefix.empty() || prefix.size() == filter.size()
                                       ? prefix
                                       : prefix.substr(0, prefix.size() - 1);
    std::vector<MqttMessagePtr> found;
    for (auto topic = m_topics.lower_bound(start);
         topic != m_topics.end() && topic->first.starts_with(start);
         ++topic)
    {
        if (MqttTopicMatches(filter, topic->first))
        {
            found.push_back(topic->second);
        }
    }
    return found;
}

std::vector<MqttMessagePtr>
MqttRetainedStore::GetAll() const
{
    std::vector<MqttMessagePtr> all;
    all.reserve(m_topics.size());
    for (const auto& [topic, message] : m_topics)
    {
        all.push_back(message);
    }
    return all;
}

MqttHeld
MqttRetainedStore::GetHeld(Time now) const
{
    MqttHeld held{m_topics.size(), m_bytes};
    for (auto expiry = m_expiries.begin(); expiry != m_expiries.end() && expiry->first <= now;
         ++expiry)
    {
        --held.messages;
        held.bytes -= m_topics.find(expiry->second)->second->publish.payload.GetSize();
    }
    return held;
}

void
MqttRetainedStore::NoteLevels(const std::string& topic)
{
    std::vector<uint32_t> ranks;
    for (std::size_t end = 0; end <= topic.size(); ++end)
    {
        if (end == topic.size() || topic[end] == '/')
        {
            ranks.push_back(m_levels++);
            ranks = m_ranks.try_emplace(topic.substr(0, end), ranks).first->second;
        }
    }
}

void
MqttRetainedStore::PruneLevels(std::string_view topic)
{
    for (auto end = topic.size(); end != std::string_view::npos; end = topic.rfind('/'))
    {
        topic = topic.substr(0, end);
        const std::string prefix = std::string(topic) + '/';
        const auto below = m_ranks.lower_bound(prefix);
        if (m_topics.count(topic) > 0 ||
            (below != m_ranks.end() && below->first.starts_with(prefix)))
        {
            return;
        }
        m_ranks.erase(std::string(topic));
    }
}

void
MqttRetainedStore::SortAsMosquitto(std::vector<MqttMessagePtr>& messages,
                                   std::string_view filter) const
{
    if (m_ranks.empty())
    {
        return;
    }
    const std::size_t separators = std::count(filter.begin(), filter.end(), '/');
    std::multimap<std::vector<uint32_t>, MqttMessagePtr> sorted;
    for (const auto& message : std::exchange(messages, {}))
    {
        const auto noted = m_ranks.find(message->publish.topic);
        auto ranks = noted == m_ranks.end() ? std::vector<uint32_t>() : noted->second;
        if (ranks.size() == separators)
        {
            ranks.push_back(UINT32_MAX);
        }
        sorted.emplace(std::move(ranks), message);
    }
    for (const auto& [ranks, message] : sorted)
    {
        messages.push_back(message);
    }
}

void
MqttRetainedStore::Remove(Topics::iterator message)
{
    m_bytes -= message->second->publish.payload.GetSize();
    m_expiries.erase({message->second->GetExpiry(), message->first});
    m_topics.erase(message);
}

void
MqttRetainedStore::RemoveExpired(Time now)
{
    while (!m_expiries.empty() && m_expiries.begin()->first <= now)
    {
        Remove(m_topics.find(m_expiries.begin()->second));
    }
}

} // namespace iotledger
} // namespace ns3
