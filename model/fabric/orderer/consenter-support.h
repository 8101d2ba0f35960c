/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONSENTER_SUPPORT_H
#define CONSENTER_SUPPORT_H

#include "ns3/channel-config.h"
#include "ns3/consensus-chain.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What an orderer offers to a ConsensusChain of your own: blocks, messages and time.
 *
 * The shortest consensus has one orderer, which writes each block that it cuts:
 *
 *     support.SetCutCallback([&support](uint64_t number, const SharedBytes& block) {
 *         support.Write(block);
 *     });
 *     support.Order(submission); // in ConsensusChain::Submit
 *
 * The orderers of a channel have the ids from 1 to CountConsenters(). The support outlives its
 * chain, and calls nothing after the orderer has crashed.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/consensus.go (ConsenterSupport).
 * Left out: storage other than the blocks, and blocks with the signatures of several orderers.
 */
class ConsenterSupport
{
  public:
    /// Makes the chain for one channel, each time an orderer starts.
    using Maker = std::function<std::unique_ptr<ConsensusChain>(ConsenterSupport& support)>;
    using Cut = std::function<void(uint64_t number, const SharedBytes& block)>;

    virtual ~ConsenterSupport() = default;

    virtual const ChannelConfig& GetConfig() const = 0; //!< @return that of the last block
    virtual uint64_t GetId() const = 0;                 //!< @return this orderer's
    virtual uint64_t CountConsenters() const = 0;

    /// Sets who gets the blocks that Order leads to. Each follows the one before, or else the last
    /// one that was written.
    virtual void SetCutCallback(Cut cut) = 0;

    /// Acknowledges an envelope and adds it to the next block, which is cut by BatchSize and
    /// BatchTimeout. After a configuration block, envelopes wait until that block is written.
    virtual void Order(ConsensusChain::Submission submission) = 0;

    /// Drops the envelopes that wait for a block, and forgets the blocks that were cut but not
    /// written. Call it when this orderer no longer leads.
    virtual void StopOrdering() = 0;

    /// Signs an agreed block and appends it to the ledger, from where peers get it.
    /// @return false, and writes nothing, unless @p block follows the last one that was written
    virtual bool Write(const SharedBytes& block) = 0;

    /// @return the number of the next block to write. A crash loses the blocks not yet on disk.
    virtual uint64_t GetHeight() const = 0;

    /// @return a block for an orderer that has missed it; empty unless it is on disk.
    virtual SharedBytes GetBlock(uint64_t number) const = 0;

    /// Sends @p message to ConsensusChain::Receive of another orderer. Messages keep their order,
    /// but are lost if the connection breaks or its send buffer is full.
    virtual void Send(uint64_t to, const SharedBytes& message) = 0;

    /// Acknowledges an envelope and sends it to ConsensusChain::Submit of another orderer.
    virtual void Forward(uint64_t to, ConsensusChain::Submission submission) = 0;

    /// Calls @p task after the orderer's process has used the CPU for @p cost.
    virtual void Compute(Time cost, std::function<void()> task) = 0;

    virtual void Schedule(Time delay, std::function<void()> task) = 0; //!< a timer

    /// Reports that this orderer has become the leader. @param term rises with each new leader
    virtual void ReportElected(uint64_t term) = 0;
};

} // namespace iotledger
} // namespace ns3

#endif /* CONSENTER_SUPPORT_H */
