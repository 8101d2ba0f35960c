/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_WATCH_H
#define GOSSIP_WATCH_H

namespace ns3
{
namespace iotledger
{

class FabricNetwork;
struct SharedNetwork;

/// Has load.csv show the share and the backlog of membership gossip at the peers. If it is a load,
/// also tells it which peers the faults of a run separate. Internal.
void WatchGossipLoad(SharedNetwork& network, const FabricNetwork& fabric);

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_WATCH_H */
