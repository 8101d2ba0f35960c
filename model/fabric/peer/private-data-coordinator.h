/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_DATA_COORDINATOR_H
#define PRIVATE_DATA_COORDINATOR_H

#include "private-data-puller.h"
#include "private-data-reconciler.h"
#include "transaction-check.h"

#include "ns3/fabric-ledger.h"
#include "ns3/nstime.h"
#include "ns3/resource-load.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief Gathers the private write sets of a validated block, and commits them with it. Internal.
 *
 * What the transient store lacks is pulled from other peers, again and again with a pause of 1 s,
 * until PullRetryThreshold has passed. Meanwhile this block and all later ones wait. The block is
 * then committed anyway, and PrivateDataReconciler goes on looking.
 *
 * Source: Hyperledger Fabric v3.1.4, gossip/privdata/coordinator.go (StoreBlock) and
 * pvtdataprovider.go.
 */
class PrivateDataCoordinator
{
  public:
    /// The transactions of a block that write to collections, by their indices.
    using Transactions = std::map<uint32_t, std::shared_ptr<const CheckedTransaction>>;

    PrivateDataCoordinator(const PeerRuntime& runtime,
                           PeerChannel& channel,
                           PrivateDataPuller& puller);

    /// Gathers the write sets of the ledger's next block.
    /// @param codes the verdicts on signatures and endorsements
    /// @param done is called at once if there are no @p transactions
    void Retrieve(const Transactions& transactions,
                  const std::vector<uint8_t>& codes,
                  std::function<void()> done);

    uint64_t GetBytes() const; //!< [B] of what it has gathered

    /// @return how long blocks have waited for other peers' data in all, and the present one so
    /// far.
    ResourceLoad GetLoad() const;

    /// Commits that, after the ledger has committed the block, and adds to the block's counts.
    void Commit(FabricLedger::Commit& commit);

  private:
    /// A write set that the peer is entitled to, and has yet to get.
    struct Awaited
    {
        std::size_t index; //!< in m_writes
        std::string hash;
        PrivateDataPuller::Request request;
    };

    void Add(uint32_t index, const CheckedTransaction& transaction, bool mayPull);
    /// Keeps the one of @p sets that has the awaited hash. @return whether there is one
    bool Accept(const Awaited& awaited, const std::vector<std::string>& sets);
    void Pull();
    void HandlePulled(const PrivateDataPuller::Result& result);
    void Finish();

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    PrivateDataPuller& m_puller;
    PrivateDataReconciler m_reconciler;
    std::vector<PrivateDataStore::Writes> m_writes; //!< of the block being worked on
    std::map<PrivateDataId, Awaited> m_awaited;
    Time m_pullBegun;
    Time m_waited; //!< in all pulls that have ended
    bool m_isPulling{false};
    std::function<void()> m_done;
};

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_DATA_COORDINATOR_H */
