/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PARTITION_WORK_H
#define PARTITION_WORK_H

#include "ns3/library-component.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// What a partition is expected to simulate. Packets are those of MQTT, sent or received.
/// @ingroup iot-ledger
struct PartitionWork
{
    double clients{0};
    double accepted{0}; //!< connections of clients, at its brokers
    double publisherPackets{0};
    double otherPackets{0};  //!< at brokers and subscribers
    double remotePackets{0}; //!< of both kinds, those whose other end is in another partition
};

/**
 * @ingroup iot-ledger
 * Estimates the work of each partition from the scenario, without simulating it.
 *
 * Left out: the size of messages, losses, reconnections, and which subscribers get more messages
 * than others. @throws ScenarioError if the scenario cannot be partitioned
 */
std::vector<PartitionWork> EstimatePartitionWork(const ScenarioPoint& scenario);

/// Calls EstimatePartitionWork.
inline constexpr ComponentFunction<decltype(EstimatePartitionWork)> ESTIMATE_PARTITION_WORK{
    "mqtt",
    "ESTIMATE_PARTITION_WORK"};

} // namespace iotledger
} // namespace ns3

#endif // PARTITION_WORK_H
