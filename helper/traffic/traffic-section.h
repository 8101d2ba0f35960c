/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRAFFIC_SECTION_H
#define TRAFFIC_SECTION_H

#include "ns3/bridge-layout.h"
#include "ns3/node-group.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A group of nodes that publish alike. @ingroup iot-ledger
struct PublisherGroup : NodeGroup
{
    std::string topic; //!< {node} in it stands for the node's name

    std::string GetTopic(const std::string& node) const; //!< of one of its nodes

    /// @param number of one of its nodes among all publishers, from 1 on
    std::string GetNodeName(uint32_t number) const
    {
        const auto name = fields.find("name");
        return "publisher" + std::to_string(number) +
               (name == fields.end() ? "" : "." + name->second);
    }
};

/// A group of nodes that subscribe alike. @ingroup iot-ledger
struct SubscriberGroup
{
    uint32_t count{1};
    std::vector<std::string> topics; //!< filters
    uint8_t qos{0};
};

/// Who publishes and who subscribes, as `traffic:` says. @ingroup iot-ledger
struct TrafficSettings
{
    std::vector<PublisherGroup> publishers;
    std::vector<SubscriberGroup> subscribers;
    std::vector<MqttBridgeTopic> bridgeTopics{}; //!< of the first bridge; empty: there is none
    BridgeLayout bridges{};

    bool HasQos() const; //!< @return whether any group publishes at QoS 1 or 2

    std::vector<std::string> GetNodeNames() const; //!< publisher1 …, subscriber1 …
};

/// Reads `traffic.publishers:` and `traffic.subscribers:`. @param qos of groups that have none
/// @param mayBeIncomplete whether a sweep may bring the publishers @throws ScenarioError
TrafficSettings ReadTraffic(const ScenarioFields& scenario,
                            const std::string& qos,
                            bool mayBeIncomplete);

/// Who hears whom, as topics and filters say. @ingroup iot-ledger
struct TrafficReach
{
    /// By group of publishers: how many subscribers each of its nodes reaches, summed over the
    /// nodes.
    std::vector<double> subscribers;
    std::set<std::string> silentFilters; //!< that fit no topic

    /// By group of subscribers: of the groups of publishers that it hears, the first one with the
    /// highest QoS.
    std::vector<std::optional<std::size_t>> highestQos{};
};

TrafficReach FindReach(const TrafficSettings& traffic); //!< @return what the settings lead to

} // namespace iotledger
} // namespace ns3

#endif // TRAFFIC_SECTION_H
