/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_COST_DESCRIPTION_H
#define BROKER_COST_DESCRIPTION_H

#include <cstdint>
#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;
struct CostDescription;

/// The messages that sections send through the brokers. Each adds its own in Section::Check, to
/// `point.GetSettings<BrokerMessages>()`. Internal.
struct BrokerMessages
{
    uint64_t largestPayload{0};   //!< [B]
    std::set<std::string> levels; //!< of QoS

    void Add(uint64_t payload, const std::string& qos); //!< @param payload [B]
};

/// @return whether `mqtt.profile` is the user's, which the cost keys do not change. Internal.
bool HasOwnBrokerProfile(const ScenarioPoint& point);

/// Does Section::DescribeCosts for the section `mqtt`. Internal.
void DescribeBrokerCosts(const ScenarioPoint& point,
                         const NetworkDescription& network,
                         CostDescription& costs);

} // namespace iotledger
} // namespace ns3

#endif // BROKER_COST_DESCRIPTION_H
