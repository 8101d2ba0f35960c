/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_DATA_RECONCILER_H
#define PRIVATE_DATA_RECONCILER_H

#include "private-data-puller.h"

#include "ns3/nstime.h"

#include <cstdint>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief Fetches the private write sets that a peer's committed blocks lack. Internal.
 *
 * A cycle begins ReconcileSleepInterval after the peer's start, or after the end of the last cycle.
 * It works through the blocks in batches, the latest first, and ends early if no other member is
 * alive. What the living members cannot supply is deprioritized: one batch of that is tried for
 * each DeprioritizedDataReconcilerInterval. While nothing is missing, no event is scheduled.
 *
 * Source: Hyperledger Fabric v3.1.4, gossip/privdata/reconcile.go and
 * core/ledger/pvtdatastorage/store.go (GetMissingPvtDataInfoForMostRecentBlocks).
 */
class PrivateDataReconciler
{
  public:
    PrivateDataReconciler(const PeerRuntime& runtime,
                          PeerChannel& channel,
                          PrivateDataPuller& puller);

    /// Schedules the next cycle if anything is missing, unless one is scheduled or running.
    void Continue();

  private:
    void FetchBatch();
    void CommitBatch(const std::vector<PrivateDataId>& batch,
                     const PrivateDataPuller::Result& result);
    void EndCycle();

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    PrivateDataPuller& m_puller;
    Time m_lastCycle;         //!< when it ended, or when the peer started
    Time m_nextDeprioritized; //!< from when on a batch is of deprioritized write sets
    bool m_isActive{false};   //!< a cycle is scheduled or running
    uint32_t m_reconciled{0}; //!< write sets, in this cycle
};

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_DATA_RECONCILER_H */
