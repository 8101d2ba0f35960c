/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ACTIVE_NODE_TRACKER_H
#define ACTIVE_NODE_TRACKER_H

#include "ns3/raft-node.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Keeps track of which consenters of a channel are alive, as one orderer knows. Internal.
 *
 * At each tick the leader notes who has answered since its last check of the quorum. When their
 * number has been the same for four more ticks, it reports them to its followers:
 *
 *     ClusterMetadata { 1: active_nodes, packed }     (orderer/etcdraft/metadata.proto)
 *
 * An orderer without a leader knows of nobody. Fabric attaches each report to one message for each
 * follower. Here every heartbeat has the latest report, and one without a report says that all
 * consenters are alive. On a new channel that holds until the first report.
 *
 * Source: Hyperledger Fabric v2.5.15, orderer/consensus/etcdraft/tracker.go, disseminator.go and
 * chain.go (Consensus).
 */
class ActiveNodeTracker
{
  public:
    /// Raft ids; none: all consenters.
    using Nodes = std::optional<std::vector<uint64_t>>;

    void Bootstrap(); //!< call it first if the channel is new

    /// Call it at each tick. @param status of the node just before the tick
    void Check(const RaftStatus& status);

    /// @return the metadata for a heartbeat of this node
    SharedBytes MakeReport() const;

    /// Takes the metadata of the leader's heartbeat. It is ignored if it is malformed.
    void TakeReport(const SharedBytes& metadata);

    const Nodes& GetActive() const;

  private:
    Nodes m_active{std::in_place};
    Nodes m_reported{std::in_place}; //!< the latest report, of this or an earlier leader
    uint32_t m_stableTicks{0};
    bool m_awaitsFirstLeader{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* ACTIVE_NODE_TRACKER_H */
