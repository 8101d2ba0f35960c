/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERER_CHANNEL_H
#define ORDERER_CHANNEL_H

#include "ns3/block-puller.h"
#include "ns3/block-store.h"
#include "ns3/cluster-link.h"
#include "ns3/consensus-chain.h"
#include "ns3/deliver-session.h"
#include "ns3/orderer-ledger.h"
#include "ns3/orderer-observer.h"
#include "ns3/raft-storage.h"

#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

struct BftRecord;

class ChainSupport;

/// @brief What an orderer's disk holds of a channel. Internal.
struct OrdererFiles
{
    explicit OrdererFiles(uint64_t blocksInMemory);

    RaftStorage log;
    std::shared_ptr<const BftRecord> bftLog; //!< its last record; null if it is empty
    BlockStore blocks;
    uint64_t joinedAt{0};                  //!< number of the block that it last joined with
    std::vector<RaftConsenter> joinedFrom; //!< that block's consenters, if it is not block 0
};

/**
 * @brief One channel on one orderer: its ledger, who reads it, and who writes it. Internal.
 *
 * While the orderer is a consenter of the channel, a ConsensusChain writes the ledger. Otherwise
 * the orderer follows the channel: it fetches the blocks from the consenters until a configuration
 * makes it one of them.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/common/multichannel/chainsupport.go and
 * orderer/common/follower/follower_chain.go.
 */
class OrdererChannel : public DeliverChain
{
  public:
    /// @param files hold at least the first block; outlive the channel
    /// @param observer need not have `erred` and `halted`, which the channel hears itself
    OrdererChannel(const OrdererContext& context,
                   OrdererFiles& files,
                   OrdererCluster& cluster,
                   OrdererObserver observer);
    ~OrdererChannel() override;

    void Start();

    /// Ends the chain, if there is one, and starts anew as the files say.
    void Rejoin();

    uint64_t GetHeight() const override;
    uint64_t GetConfigSequence() const override;
    SharedBytes GetBlock(uint64_t number) const;
    bool IsErrored() const override; //!< it has no leader
    OrdererLedger& GetLedger();
    ConsensusChain* GetChain(); //!< null while it follows
    uint64_t GetUnsharedCount() const; //!< acknowledged envelopes that a crash would lose

  private:
    bool IsConsenter(uint64_t last) const;  //!< @param last number of the last block that it has
    void StartWhenWritten(uint64_t number); //!< calls Start once this block is on disk
    void BecomeConsenter();
    std::unique_ptr<ConsensusChain> MakeChain(); //!< for the channel's orderer type
    void Follow();
    void FollowBlock(const OrderedBlock& block, std::function<void()> next);

    const OrdererContext& m_context;
    OrdererFiles& m_files;
    OrdererCluster& m_cluster;
    OrdererObserver m_observer;
    OrdererLedger m_ledger;
    std::unique_ptr<ChainSupport> m_support; //!< of a chain that is neither Raft nor BFT
    std::unique_ptr<ConsensusChain> m_chain;
    std::unique_ptr<BlockPuller> m_puller;
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* ORDERER_CHANNEL_H */
