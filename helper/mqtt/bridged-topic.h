/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BRIDGED_TOPIC_H
#define BRIDGED_TOPIC_H

#include "ns3/mqtt-bridge-topic.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioFields;

/// What an error says that a rule of a bridge has to be. @ingroup iot-ledger
inline constexpr const char* EXPECTED_BRIDGE_TOPIC =
    "a topic filter, and optionally in, out or both, a QoS and two prefixes, such as plant/# out 1";

/// @return the valid entries of `mqtt.bridge.topics`, or else the default rule; none if the
/// scenario has no bridged broker. @ingroup iot-ledger
std::vector<MqttBridgeTopic> ReadBridgeTopics(const ScenarioFields& scenario);

/**
 * @ingroup iot-ledger
 * @brief Where a published message gets to in an MqttNetwork, and under which topic.
 *
 * All bridges have the same rules, and lead to the first broker. Brokers have the numbers of
 * NodeDescription::broker.
 */
class BridgedTopic
{
  public:
    /// @param rules of the bridges; they outlive this
    /// @param topic as published @param origin the publisher's broker
    BridgedTopic(const std::vector<MqttBridgeTopic>& rules,
                 const std::string& topic,
                 uint32_t origin);

    /// @return the other names in ListAliases of @p topic, wherever it is published.
    static std::vector<std::string> ListOtherNames(const std::vector<MqttBridgeTopic>& rules,
                                                   const std::string& topic);

    const MqttForwardedTopic* Find(uint32_t broker) const; //!< @return null: it does not get there

    std::vector<std::string> ListNames() const; //!< each once, the published one first

    /// @return ListNames, and the names that the rules' prefixes would give it if their patterns
    /// and directions let it pass.
    std::vector<std::string> ListAliases() const;

    /// @return whether a subscription at @p broker gets the message.
    bool Reaches(std::string_view filter, uint32_t broker) const;

    /// @return whether it does, or would but for the rules: they withhold or rename the message.
    bool IsMeantFor(std::string_view filter, uint32_t broker) const;

  private:
    const std::vector<MqttBridgeTopic>& m_rules;
    uint32_t m_origin;
    MqttForwardedTopic m_published;
    std::optional<MqttForwardedTopic> m_atFirst;
    std::optional<MqttForwardedTopic> m_atOthers;
};

} // namespace iotledger
} // namespace ns3

#endif // BRIDGED_TOPIC_H
