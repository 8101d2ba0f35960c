/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCKS_PROVIDER_H
#define BLOCKS_PROVIDER_H

#include "censorship-monitor.h"
#include "orderer-stream.h"

#include "ns3/fabric-environment.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class BlockIntake;
class PeerChannel;
class PeerRuntime;

/**
 * @brief Pulls a channel's blocks from one orderer, and chooses another when that fails. Internal.
 *
 * It reads the next block when the last one is verified and in the buffer. It leaves an orderer
 * that the channel's configuration no longer has, with the next block.
 *
 * With Raft, or with the delivery policy `simple`, it draws each orderer at random. After a failure
 * it waits 100 ms times 1.2 to the power of the failures in a row.
 *
 * With BFT, it takes the orderers in turn, in an order that it has drawn once, and waits 100 ms,
 * doubled for each whole round of failures. A block that does not link to the previous one is a
 * failure, and so is a suspicion of the CensorshipMonitor.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/pkg/peer/blocksprovider/blocksprovider.go
 * (DeliverBlocks), sampleconfig/core.yaml (peer.deliveryclient); v3.1.4,
 * common/deliverclient/blocksprovider/bft_deliverer.go, core/deliverservice/deliveryclient.go.
 */
class BlocksProvider
{
  public:
    BlocksProvider(const PeerRuntime& runtime,
                   PeerChannel& channel,
                   BlockIntake& intake,
                   const std::vector<FabricEndpoint>& orderers);

    void Start();

    /// @return whether it works as Fabric's BFT deliverer, whose blocks are never gossiped.
    bool IsBft() const;

  private:
    void Connect();
    void ConnectBft();
    void HandleBlock(const SharedBytes& block);
    void HandleCensorship(uint64_t block, Time waited);
    bool IsOrdererListed() const; //!< whether the configuration still has the one it pulls from
    void Fail();                  //!< gives the stream up, and connects again later

    const PeerRuntime& m_runtime;
    PeerChannel& m_channel;
    BlockIntake& m_intake;
    const std::vector<FabricEndpoint>& m_orderers;
    uint32_t m_orderer{0}; //!< index of the one that it pulls from, or tried last
    OrdererStream m_stream;
    uint32_t m_failures{0}; //!< in a row

    // Only with BFT:
    std::vector<uint32_t> m_turns; //!< indices of the orderers, the next one to try first
    ChainTip m_received;           //!< of the verified blocks
    ChainTip m_streamed;           //!< of the current stream's blocks
    CensorshipMonitor m_monitor;
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCKS_PROVIDER_H */
