/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bridged-topic.h"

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
    : m_origin(origin),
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
    std::vector<std::string> names;
    const auto renames = [](const auto& rule) { return rule.localPrefix != rule.remotePrefix; };
    if (std::none_of(rules.begin(), rules.end(), renames))
    {
        return names;
    }
    for (const uint32_t origin : {0, 1})
    {
        for (const auto& name : BridgedTopic(rules, topic, origin).ListNames())
        {
            if (name != topic && !IsAmong(name, names))
            {
                names.push_back(name);
            }
        }
    }
    return names;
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

} // namespace iotledger
} // namespace ns3
