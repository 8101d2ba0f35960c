/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_BRIDGE_TOPIC_H
#define MQTT_BRIDGE_TOPIC_H

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Says which topics two brokers share, in which direction, and what each of them calls them.
 *
 * A message of the local topic localPrefix + x has the remote topic remotePrefix + x, where x
 * matches the pattern.
 *
 * Source: mosquitto.conf(5) of mosquitto 2.0.11, option `topic` of a bridge:
 * @code
 * topic pattern [[[ out | in | both ] qos-level] local-prefix remote-prefix]
 * @endcode
 * with "" for an empty pattern or prefix; the defaults are out, 0 and no prefixes.
 */
struct MqttBridgeTopic
{
    enum class Direction : uint8_t
    {
        OUT,  //!< from the local to the remote broker
        IN,   //!< from the remote to the local broker
        BOTH, //!< either way
    };

    std::string pattern;
    Direction direction{Direction::OUT};
    uint8_t qos{0}; //!< the highest at which a message is passed on
    std::string localPrefix;
    std::string remotePrefix;

    /// Reads @p line, an option as above. @return nothing if it is not valid.
    static std::optional<MqttBridgeTopic> Parse(std::string_view line);

    /// @return whether the QoS and both topic filters are valid, the prefixes have no wildcards,
    /// and an empty pattern comes with both prefixes (the table in mosquitto.conf(5)).
    bool IsValid() const;

    bool IsOut() const;
    bool IsIn() const;
    std::string GetLocalFilter() const;  //!< the local broker's topics to send
    std::string GetRemoteFilter() const; //!< the remote broker's topics to receive

    /// @return the name that a matching topic has at the other broker. Nothing, if the topic does
    /// not start with the prefix (L/# also matches L) or would have no valid name there.
    std::optional<std::string> ToRemote(const std::string& localTopic) const;
    std::optional<std::string> ToLocal(const std::string& remoteTopic) const;
};

/// @return the name of @p topic behind a bridge, by the first matching rule that has a prefix;
/// nothing if that name is not valid. Source: mosquitto 2.0.11, src/bridge_topic.c and
/// lib/send_publish.c. @param direction OUT or IN @ingroup iot-ledger
std::optional<std::string> RemapMqttTopic(const std::vector<MqttBridgeTopic>& rules,
                                          MqttBridgeTopic::Direction direction,
                                          const std::string& topic);

/// The topic of a message at some broker. @ingroup iot-ledger
struct MqttForwardedTopic
{
    std::string name;
    uint8_t qos{2}; //!< the highest that the bridges on its way allow

    /// @return what a bridge with these @p rules makes of it; nothing if it does not forward it.
    /// @param direction OUT or IN
    std::optional<MqttForwardedTopic> Cross(const std::vector<MqttBridgeTopic>& rules,
                                            MqttBridgeTopic::Direction direction) const;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_BRIDGE_TOPIC_H */
