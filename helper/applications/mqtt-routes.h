/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_ROUTES_H
#define MQTT_ROUTES_H

#include "ns3/mqtt-bridge-topic.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-client.h"

#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Which brokers a message is meant to reach, by its publisher's broker and the bridges.
 * Internal.
 */
class MqttRoutes
{
  public:
    /// A broker, null if it is none of those added, and the name of a topic there.
    using Stop = std::pair<const MqttBroker*, std::string>;

    struct Bridge
    {
        Ptr<MqttBroker> local;
        Ptr<MqttClient> client; //!< of the remote broker
        std::vector<MqttBridgeTopic> topics;
        const MqttBroker* remote{nullptr}; //!< MqttRoutes sets it
    };

    void SetBrokers(std::vector<Ptr<MqttBroker>> brokers);
    void AddBridge(Bridge bridge);

    /// @return the broker at a client's address and port. Otherwise the only broker, whose address
    /// may be translated, or null.
    const MqttBroker* FindBroker(const MqttClient& client) const;

    /// @return where the messages go that @p broker gets for @p topic.
    std::set<Stop> Follow(const MqttBroker* broker, const std::string& topic) const;

    /// @return @p topic, and the names that a rule's prefixes would give it. None without bridges.
    std::set<std::string> ListAliases(const std::string& topic) const;

  private:
    std::optional<Stop> Cross(const Bridge& bridge, const Stop& from) const;

    std::vector<Ptr<MqttBroker>> m_brokers;
    std::vector<Bridge> m_bridges;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_ROUTES_H */
