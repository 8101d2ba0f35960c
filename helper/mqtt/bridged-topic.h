/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BRIDGED_TOPIC_H
#define BRIDGED_TOPIC_H

#include "ns3/bridge-layout.h"

#include <bitset>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What an error says that a rule of a bridge has to be. @ingroup iot-ledger
inline constexpr const char* EXPECTED_BRIDGE_TOPIC =
    "a topic filter, and optionally in, out or both, a QoS and two prefixes, such as plant/# out 1";

/**
 * @ingroup iot-ledger
 * @brief Where a published message gets to in an MqttNetwork, and under which topics.
 *
 * Topics are those that clients use, without a mount point. A route takes each bridge at most once
 * in each direction.
 */
class BridgedTopic
{
  public:
    /// @param layout outlives this @param topic as published @param origin the publisher's broker
    BridgedTopic(const BridgeLayout& layout, const std::string& topic, uint32_t origin);

    /// @return the other names that @p topic may have in a broker, wherever it is published.
    static std::vector<std::string> ListOtherNames(const BridgeLayout& layout,
                                                   const std::string& topic);

    /// @return its topic on the shortest route; null if it does not get there.
    const MqttForwardedTopic* Find(uint32_t broker) const;

    std::vector<std::string> ListNames() const; //!< each once, the published one first

    /// @return ListNames, and the names that the rules' prefixes would give it if their patterns
    /// and directions let it pass.
    std::vector<std::string> ListAliases() const;

    /// @return whether a subscription at @p broker gets the message. A topic is a filter, too.
    bool Reaches(std::string_view filter, uint32_t broker) const;

    /// @return whether it gets it by way of a bridge of this index, in this direction.
    bool ReachesBy(std::string_view filter, uint32_t broker, std::size_t bridge, bool isOut) const;

    /// @return whether it gets it, or would but for the rules: they withhold or rename the message.
    bool IsMeantFor(std::string_view filter, uint32_t broker) const;

    bool IsInLoop() const; //!< whether a bridge forwards it again when it has come back

  private:
    static constexpr uint32_t OTHERS = UINT32_MAX; //!< all bridged brokers but the origin

    struct Stop
    {
        uint32_t broker;
        MqttForwardedTopic topic;
        bool isVisible{true}; //!< to clients; else it lies outside of their mount point
        std::bitset<BridgeLayout::MOST_BRIDGES> out{}; //!< bridges on its route
        std::bitset<BridgeLayout::MOST_BRIDGES> in{};
        std::size_t bridge{BridgeLayout::MOST_BRIDGES}; //!< the last of these
        uint32_t from{0};                               //!< the broker before
    };

    void Cross(const Stop& from, std::size_t bridge);
    void Add(const Stop& stop);
    bool IsAt(const Stop& stop, uint32_t broker) const;

    const BridgeLayout& m_layout;
    std::vector<Stop> m_stops; //!< the origin first
    bool m_isInLoop{false};
};

} // namespace iotledger
} // namespace ns3

#endif // BRIDGED_TOPIC_H
