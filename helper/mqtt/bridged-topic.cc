/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bridged-topic.h"

#include "ns3/mqtt-topic-levels.h"
#include "ns3/name-list.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

BridgedTopic::BridgedTopic(const BridgeLayout& layout, const std::string& topic, uint32_t origin)
    : m_layout(layout),
      m_stops{{origin, {topic}}}
{
    constexpr std::size_t MOST_STOPS = 256; // only bridges that rename in a loop make so many
    for (std::size_t next = 0; layout.bridged > 0 && next < m_stops.size(); ++next)
    {
        const Stop from = m_stops[next];
        for (std::size_t bridge = 0; bridge < layout.bridges.size() && m_stops.size() < MOST_STOPS;
             ++bridge)
        {
            Cross(from, bridge);
        }
    }
}

void
BridgedTopic::Cross(const Stop& from, std::size_t bridge)
{
    using Direction = MqttBridgeTopic::Direction;
    const auto& crossed = m_layout.bridges[bridge];
    const auto& mount = m_layout.mountPoint;
    Stop to{crossed.remote, {}, true, from.out, from.in, bridge, from.broker};
    if (from.broker == OTHERS || m_layout.IsBridged(from.broker))
    {
        const MqttForwardedTopic local{(from.isVisible ? mount : "") + from.topic.name,
                                       from.topic.qos};
        const auto topic =
            from.bridge != bridge ? local.Cross(crossed.topics, Direction::OUT) : std::nullopt;
        if (topic && from.out[bridge])
        {
            m_isInLoop = m_isInLoop || (!crossed.endsLoops && Reaches(topic->name, crossed.remote));
        }
        else if (topic)
        {
            to.topic = *topic;
            to.out.set(bridge);
            Add(to);
        }
        return;
    }
    const auto topic = from.topic.Cross(crossed.topics, Direction::IN);
    if (from.broker != crossed.remote || from.in[bridge] || !topic)
    {
        return;
    }
    to.isVisible = topic->name.size() > mount.size() && topic->name.starts_with(mount);
    to.topic = {topic->name.substr(to.isVisible ? mount.size() : 0), topic->qos};
    to.in.set(bridge);
    const uint32_t origin = m_stops.front().broker;
    const uint32_t origins = m_layout.IsBridged(origin) ? 1 : 0;
    for (const auto& [broker, count] :
         {std::pair(OTHERS, m_layout.bridged - origins), {origin, origins}})
    {
        const bool isSender = from.bridge == bridge && from.from == broker && !crossed.echoes;
        if (count > (isSender ? 1 : 0))
        {
            to.broker = broker;
            Add(to);
        }
    }
}

void
BridgedTopic::Add(const Stop& stop)
{
    const auto isSame = [&stop](const Stop& known) {
        return known.broker == stop.broker && known.bridge == stop.bridge &&
               known.topic.name == stop.topic.name;
    };
    if (std::none_of(m_stops.begin(), m_stops.end(), isSame))
    {
        m_stops.push_back(stop);
    }
}

bool
BridgedTopic::IsAt(const Stop& stop, uint32_t broker) const
{
    const bool isOther = m_layout.IsBridged(broker) && broker != m_stops.front().broker;
    return stop.isVisible && stop.broker == (isOther ? OTHERS : broker);
}

std::vector<std::string>
BridgedTopic::ListOtherNames(const BridgeLayout& layout, const std::string& topic)
{
    if (layout.bridged == 0 && layout.mountPoint.empty())
    {
        return {};
    }
    const auto aliases = BridgedTopic(layout, topic, 1).ListAliases();
    std::vector names(aliases.begin() + 1, aliases.end());
    for (std::size_t i = 0; !layout.mountPoint.empty() && i < aliases.size(); ++i)
    {
        names.push_back(layout.mountPoint + aliases[i]);
    }
    return names;
}

const MqttForwardedTopic*
BridgedTopic::Find(uint32_t broker) const
{
    for (const auto& stop : m_stops)
    {
        if (IsAt(stop, broker))
        {
            return &stop.topic;
        }
    }
    return nullptr;
}

std::vector<std::string>
BridgedTopic::ListNames() const
{
    std::vector<std::string> names;
    for (const auto& stop : m_stops)
    {
        if (!std::ranges::contains(names, stop.topic.name))
        {
            names.push_back(stop.topic.name);
        }
    }
    return names;
}

std::vector<std::string>
BridgedTopic::ListAliases() const
{
    std::vector names{m_stops.front().topic.name};
    const auto add = [&names](const std::optional<std::string>& name) {
        if (name && !std::ranges::contains(names, *name))
        {
            names.push_back(*name);
        }
    };
    const auto cross = [&](auto rename) {
        for (const auto& name : std::vector(names))
        {
            for (const auto& bridge : m_layout.bridges)
            {
                for (const auto& rule : bridge.topics)
                {
                    add((rule.*rename)(name));
                }
            }
        }
    };
    if (m_layout.IsBridged(m_stops.front().broker))
    {
        cross(&MqttBridgeTopic::ToRemote);
    }
    cross(&MqttBridgeTopic::ToLocal);
    for (const auto& stop : m_stops)
    {
        add(stop.topic.name);
    }
    return names;
}

bool
BridgedTopic::Reaches(std::string_view filter, uint32_t broker) const
{
    return std::any_of(m_stops.begin(), m_stops.end(), [&](const Stop& stop) {
        return IsAt(stop, broker) && MqttTopicMatches(filter, stop.topic.name);
    });
}

bool
BridgedTopic::ReachesBy(std::string_view filter,
                        uint32_t broker,
                        std::size_t bridge,
                        bool isOut) const
{
    return std::any_of(m_stops.begin(), m_stops.end(), [&](const Stop& stop) {
        return (isOut ? stop.out : stop.in)[bridge] && IsAt(stop, broker) &&
               MqttTopicMatches(filter, stop.topic.name);
    });
}

bool
BridgedTopic::IsMeantFor(std::string_view filter, uint32_t broker) const
{
    const auto matches = [filter](const auto& name) { return MqttTopicMatches(filter, name); };
    if (Find(broker))
    {
        return Reaches(filter, broker) || matches(m_stops.front().topic.name);
    }
    const auto names = ListAliases();
    return std::any_of(names.begin(), names.end(), matches);
}

bool
BridgedTopic::IsInLoop() const
{
    return m_isInLoop;
}

} // namespace iotledger
} // namespace ns3
