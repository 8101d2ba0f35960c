/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BRIDGE_LAYOUT_H
#define BRIDGE_LAYOUT_H

#include "ns3/mqtt-bridge-topic.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Which brokers of an MqttNetwork are bridged to which.
 *
 * Broker 0 is the main one. Brokers 1 to `bridged` all have the same bridges. Each of these leads
 * to the main broker, or to a further remote one, which is numbered after them.
 */
struct BridgeLayout
{
    static constexpr std::size_t MOST_BRIDGES = 64; //!< of one broker

    struct Bridge
    {
        std::vector<MqttBridgeTopic> topics{{"#", MqttBridgeTopic::Direction::BOTH, 2, "", ""}};
        uint32_t remote{0};             //!< the number of that broker
        std::string clientId{"{node}"}; //!< {node} stands for the name of the bridged broker
        std::string transport;          //!< tcp, tls or mutual-tls; empty: that of the clients
        bool echoes{false};             //!< the remote broker sends it its own messages, too
        bool endsLoops{true};           //!< by the property "via" of MqttBridge

        std::string GetClientId(const std::string& node) const
        {
            constexpr std::string_view NODE = "{node}";
            const auto place = clientId.find(NODE);
            return place == std::string::npos
                       ? clientId
                       : std::string(clientId).replace(place, NODE.size(), node);
        }
    };

    uint32_t bridged{0};
    std::vector<Bridge> bridges = std::vector<Bridge>(1); //!< at least one
    std::string mountPoint; //!< of the bridged brokers, or else of the only broker

    bool IsBridged(uint32_t broker) const
    {
        return broker >= 1 && broker <= bridged;
    }

    uint32_t GetLastBroker() const
    {
        uint32_t last = bridged;
        for (const auto& bridge : bridges)
        {
            last = std::max(last, bridge.remote);
        }
        return last;
    }
};

} // namespace iotledger
} // namespace ns3

#endif // BRIDGE_LAYOUT_H
