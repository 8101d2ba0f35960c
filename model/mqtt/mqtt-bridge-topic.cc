/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-bridge-topic.h"

#include "ns3/mqtt-string.h"
#include "ns3/mqtt-topic-levels.h"

#include <algorithm>
#include <cctype>
#include <iomanip>
#include <sstream>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the words of @p line; one in quotes may be empty, or have spaces.
std::vector<std::string>
SplitWords(std::string_view line)
{
    std::istringstream stream{std::string(line)};
    std::vector<std::string> words;
    for (std::string word; stream >> std::quoted(word, '"', '\0');)
    {
        words.push_back(word);
    }
    return words;
}

std::optional<std::string>
Rename(const std::string& topic, const std::string& from, const std::string& to)
{
    if (!topic.starts_with(from))
    {
        return std::nullopt;
    }
    std::string renamed = to + topic.substr(from.size());
    return IsMqttTopicName(renamed) ? std::optional(std::move(renamed)) : std::nullopt;
}

bool
IsPrefix(const std::string& text)
{
    return text.empty() || IsMqttTopicName(text);
}

bool
IsForwardedBy(const MqttBridgeTopic& rule, bool isOut, const std::string& topic)
{
    const auto filter = isOut ? rule.GetLocalFilter() : rule.GetRemoteFilter();
    const auto shared = SplitSharedFilter(filter);
    return (isOut ? rule.IsOut() : rule.IsIn()) &&
           MqttTopicMatches(shared ? shared->filter : std::string_view(filter), topic);
}

} // namespace

std::optional<MqttBridgeTopic>
MqttBridgeTopic::Parse(std::string_view line)
{
    const auto words = SplitWords(line);
    const std::size_t count = words.size();
    if (count < 2 || count > 6 || words[0] != "topic")
    {
        return std::nullopt;
    }
    MqttBridgeTopic topic;
    topic.pattern = words[1];
    if (count > 2)
    {
        std::string word = words[2];
        for (char& letter : word)
        {
            letter = static_cast<char>(std::tolower(static_cast<unsigned char>(letter)));
        }
        if (word != "out" && word != "in" && word != "both")
        {
            return std::nullopt;
        }
        topic.direction = word == "out"  ? Direction::OUT
                          : word == "in" ? Direction::IN
                                         : Direction::BOTH;
    }
    if (count > 3)
    {
        if (words[3] != "0" && words[3] != "1" && words[3] != "2")
        {
            return std::nullopt;
        }
        topic.qos = static_cast<uint8_t>(words[3][0] - '0');
    }
    topic.localPrefix = count > 4 ? words[4] : "";
    topic.remotePrefix = count > 5 ? words[5] : "";
    return topic.IsValid() ? std::optional(topic) : std::nullopt;
}

bool
MqttBridgeTopic::IsValid() const
{
    const bool isNamed = !pattern.empty() || (!localPrefix.empty() && !remotePrefix.empty());
    return qos <= 2 && isNamed && IsPrefix(localPrefix) && IsPrefix(remotePrefix) &&
           IsMqttTopicFilter(GetLocalFilter()) && IsMqttTopicFilter(GetRemoteFilter());
}

bool
MqttBridgeTopic::IsOut() const
{
    return direction != Direction::IN;
}

bool
MqttBridgeTopic::IsIn() const
{
    return direction != Direction::OUT;
}

std::string
MqttBridgeTopic::GetLocalFilter() const
{
    return localPrefix + pattern;
}

std::string
MqttBridgeTopic::GetRemoteFilter() const
{
    return remotePrefix + pattern;
}

std::optional<std::string>
MqttBridgeTopic::ToRemote(const std::string& localTopic) const
{
    return Rename(localTopic, localPrefix, remotePrefix);
}

std::optional<std::string>
MqttBridgeTopic::ToLocal(const std::string& remoteTopic) const
{
    return Rename(remoteTopic, remotePrefix, localPrefix);
}

std::optional<std::string>
RemapMqttTopic(const std::vector<MqttBridgeTopic>& rules,
               MqttBridgeTopic::Direction direction,
               const std::string& topic)
{
    const bool isOut = direction == MqttBridgeTopic::Direction::OUT;
    for (const auto& rule : rules)
    {
        const auto& from = isOut ? rule.localPrefix : rule.remotePrefix;
        const auto& to = isOut ? rule.remotePrefix : rule.localPrefix;
        if ((!from.empty() || !to.empty()) && !IsMarkedAsShared(from + rule.pattern) &&
            IsForwardedBy(rule, isOut, topic))
        {
            return Rename(topic, topic.starts_with(from) ? from : "", to);
        }
    }
    return topic;
}

std::optional<MqttForwardedTopic>
MqttForwardedTopic::Cross(const std::vector<MqttBridgeTopic>& rules,
                          MqttBridgeTopic::Direction direction) const
{
    std::optional<uint8_t> highest;
    for (const auto& rule : rules)
    {
        if (IsForwardedBy(rule, direction == MqttBridgeTopic::Direction::OUT, name))
        {
            highest = std::max(highest.value_or(0), rule.qos);
        }
    }
    const auto renamed = highest ? RemapMqttTopic(rules, direction, name) : std::nullopt;
    if (!renamed)
    {
        return std::nullopt;
    }
    return MqttForwardedTopic{*renamed, std::min(qos, *highest)};
}

} // namespace iotledger
} // namespace ns3
