/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-cost-description.h"

#include "ns3/cost-models.h"
#include "ns3/mqtt-broker-profile.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

void
BrokerMessages::Add(uint64_t payload, const std::string& qos)
{
    largestPayload = std::max(largestPayload, payload);
    levels.insert(qos);
}

bool
HasOwnBrokerProfile(const ScenarioPoint& point)
{
    const auto place = ProfilePlace::Find(BROKER_PROFILES, point.GetText("mqtt.profile"));
    return !place || !place->isShipped;
}

void
DescribeBrokerCosts(const ScenarioPoint& point,
                    const NetworkDescription& network,
                    CostDescription& costs)
{
    costs.models.AddProfile(CostModelList::BROKER,
                            BROKER_PROFILES,
                            "mqtt.profile",
                            point.GetText("mqtt.profile"));
    costs.models.AddNamed(CostModelList::BROKER, point, "mqtt.rateLimit.profile");

    CostProperties properties(BROKER_PROFILES, costs.properties);
    uint64_t clients = 0;
    std::set<std::string> profiles;
    for (const auto& nodes : network.GetGroups())
    {
        if (nodes.set->role == "broker")
        {
            profiles.insert(ProfilePlace::NameOf(nodes.host->profile));
            properties.AddSpeed(*nodes.host);
        }
        else if (nodes.broker)
        {
            clients += nodes.count;
        }
    }
    const auto& messages = point.Get<BrokerMessages>();
    properties.AddCount("clients", clients);
    properties.AddCount("payloadBytes", messages.largestPayload);
    properties.AddCount("threads", point.GetCount("mqtt.threads"));
    properties.AddWords("qos", messages.levels);
    properties.AddWords("hostProfile", profiles);
    for (const std::string cost : {"packetCost", "deliveryCost"})
    {
        properties.AddTime(cost, point.GetTime("mqtt." + cost));
    }
}

} // namespace iotledger
} // namespace ns3
