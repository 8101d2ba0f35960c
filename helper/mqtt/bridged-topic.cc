/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bridged-topic.h"

#include "ns3/mqtt-topic-levels.h"
#include "ns3/name-list.h"
#include "ns3/scenario-fields.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

std::vector<MqttBridgeTopic>
ReadBridgeTopics(const ScenarioFields& scenario)
{
    std::vector<MqttBridgeTopic> rules;
    if (scenario.GetCount("mqtt.bridgedBrokers") == 0)
    {
        return rules;
    }
    auto texts = scenario.GetTexts("mqtt.bridge.topics");
    if (texts.empty())
    {
        texts = {"# both 2"};
    }
    for (const auto& text : texts)
    {
        if (const auto rule = MqttBridgeTopic::Parse("topic " + text))
        {
            rules.push_back(*rule);
        }
    }
    return rules;
}

BridgedTopic::BridgedTopic(const std::vector<MqttBridgeTopic>& rules,
                           const std::string& topic,
                           uint32_t origin)
    : m_rules(rules),
      m_origin(origin),
      m_published{topic}
{
    using Direction = MqttBridgeTopic::Direction;
    m_atFirst = origin == 0 ? m_published : m_published.Cross(rules, Direction::OUT);
    if (m_atFirst)
    {
        m_atOthers = m_atFirst->Cross(rules, Direction::IN);
    }
}

std::vector<std::string>
BridgedTopic::ListOtherNames(const std::vector<MqttBridgeTopic>& rules, const std::string& topic)
{
    const auto names = BridgedTopic(rules, topic, 1).ListAliases();
    return {names.begin() + 1, names.end()};
}

const MqttForwardedTopic*
BridgedTopic::Find(uint32_t broker) const
{
    if (broker == m_origin)
    {
        return &m_published;
    }
    const auto& forwarded = broker == 0 ? m_atFirst : m_atOthers;
    return forwarded ? &*forwarded : nullptr;
}

std::vector<std::string>
BridgedTopic::ListNames() const
{
    std::vector names{m_published.name};
    for (const auto* forwarded : {&m_atFirst, &m_atOthers})
    {
        if (*forwarded && !IsAmong((*forwarded)->name, names))
        {
            names.push_back((*forwarded)->name);
        }
    }
    return names;
}

std::vector<std::string>
BridgedTopic::ListAliases() const
{
    std::vector names{m_published.name};
    const auto cross = [&](auto rename) {
        const std::size_t before = names.size();
        for (std::size_t i = 0; i < before; ++i)
        {
            for (const auto& rule : m_rules)
            {
                if (const auto name = (rule.*rename)(names[i]); name && !IsAmong(*name, names))
                {
                    names.push_back(*name);
                }
            }
        }
    };
    if (m_origin != 0)
    {
        cross(&MqttBridgeTopic::ToRemote);
    }
    cross(&MqttBridgeTopic::ToLocal);
    return names;
}

bool
BridgedTopic::Reaches(std::string_view filter, uint32_t broker) const
{
    const auto* there = Find(broker);
    return there && MqttTopicMatches(filter, there->name);
}

bool
BridgedTopic::IsMeantFor(std::string_view filter, uint32_t broker) const
{
    const auto matches = [filter](const auto& name) { return MqttTopicMatches(filter, name); };
    if (const auto* there = Find(broker))
    {
        return matches(there->name) || matches(m_published.name);
    }
    const auto names = ListAliases();
    return std::any_of(names.begin(), names.end(), matches);
}

} // namespace iotledger
} // namespace ns3
