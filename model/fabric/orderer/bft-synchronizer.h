/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_SYNCHRONIZER_H
#define BFT_SYNCHRONIZER_H

#include "ns3/bft-verifier.h"
#include "ns3/block-puller.h"
#include "ns3/cluster-link.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Fetches, once, the blocks that a BFT orderer has missed. Internal.
 *
 * It asks all other consenters for their newest block, over new connections, and waits for each
 * answer or for PROBE_TIMEOUT. It then fetches the blocks that f + 1 of them have, so that one
 * honest orderer has them, and verifies the signatures of each. Blocks that are decided meanwhile
 * are left to the next synchronization.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/smartbft/synchronizer_bft.go and
 * orderer/common/localconfig/config.go.
 * Left out: the watch for censorship. A forged block, or STALL_TIMEOUT without one, ends the
 * synchronization, where Fabric would turn to another source.
 */
class BftSynchronizer
{
  public:
    static constexpr int64_t PROBE_TIMEOUT = 5;  //!< [s] ReplicationPullTimeout
    static constexpr int64_t STALL_TIMEOUT = 20; //!< [s] a third of 12 retries of 5 s

    /// Starts at once.
    /// @param received is given each verified block behind the last one of @p ledger
    /// @param finished is told how many there were; it may not destroy the synchronizer
    BftSynchronizer(const OrdererContext& context,
                    const OrdererCluster& cluster,
                    const OrdererLedger& ledger,
                    BftVerifier& verifier,
                    BlockPuller::Received received,
                    std::function<void(uint64_t blocks)> finished);
    ~BftSynchronizer();

  private:
    struct Source
    {
        Ptr<GrpcClient> client;
        uint64_t height{0}; //!< 0: it has not answered
    };

    void Probe(std::size_t source);
    void Pull();
    void Take(const OrderedBlock& block, std::function<void()> next);
    void FinishIn(Time delay);
    void Close();

    const OrdererContext& m_context;
    const OrdererLedger& m_ledger;
    BftVerifier& m_verifier;
    BlockPuller::Received m_received;
    std::function<void(uint64_t blocks)> m_finished;
    std::vector<Source> m_sources;
    std::size_t m_probing{0}; //!< sources that are waited for
    std::unique_ptr<BlockPuller> m_puller;
    uint64_t m_fetched{0};
    EventId m_end;
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_SYNCHRONIZER_H */
