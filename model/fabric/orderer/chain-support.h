/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAIN_SUPPORT_H
#define CHAIN_SUPPORT_H

#include "ns3/cluster-link.h"
#include "ns3/consenter-support.h"
#include "ns3/orderer-ledger.h"
#include "ns3/orderer-observer.h"
#include "ns3/strand.h"
#include "ns3/timed-block-cutter.h"

#include <deque>

namespace ns3
{
namespace iotledger
{

/**
 * @brief The ConsenterSupport of one channel on one orderer. Internal.
 *
 * It charges the CPU time that RaftChain does for ordering, cutting, sending and forwarding.
 */
class ChainSupport : public ConsenterSupport
{
  public:
    /// All arguments outlive it. @param blocks those of @p ledger
    ChainSupport(const OrdererContext& context,
                 OrdererCluster& cluster,
                 const OrdererObserver& observer,
                 OrdererLedger& ledger,
                 const BlockStore& blocks);
    ~ChainSupport() override;

    const ChannelConfig& GetConfig() const override;
    uint64_t GetId() const override;
    uint64_t CountConsenters() const override;
    void SetCutCallback(Cut cut) override;
    void Order(ConsensusChain::Submission submission) override;
    void StopOrdering() override;
    bool Write(const SharedBytes& block) override;
    uint64_t GetHeight() const override;
    SharedBytes GetBlock(uint64_t number) const override;
    void Send(uint64_t to, const SharedBytes& message) override;
    void Forward(uint64_t to, ConsensusChain::Submission submission) override;
    void Compute(Time cost, std::function<void()> task) override;
    void Schedule(Time delay, std::function<void()> task) override;
    void ReportElected(uint64_t term) override;

    /// @return how many acknowledged envelopes the chain has not yet got in a block.
    uint64_t GetPendingCount() const;

  private:
    void OrderNext(); //!< does one thing at a time, like the loop of a chain in Fabric
    void Add(const ConsensusChain::Submission& submission);
    void Propose(const TimedBlockCutter::Batches& batches, Time cost);
    void Work(Time cost, std::function<void()> task); //!< a step of that loop
    void WriteNext();
    void Configure();
    ClusterLink* FindLink(uint64_t to);

    const OrdererContext& m_context;
    OrdererCluster& m_cluster;
    const OrdererObserver& m_observer;
    OrdererLedger& m_ledger;
    const BlockStore& m_blocks;
    Ptr<Strand> m_sender; //!< keeps the order of messages
    Cut m_cut;

    /// The state that StopOrdering resets.
    struct Ordering
    {
        std::deque<ConsensusChain::Submission> waiting;
        std::optional<OrderedBlock> lastCut;
        uint64_t unproposed{0}; //!< envelopes in blocks that the chain has yet to get
        bool isBusy{false};
        bool hasExpired{false}; //!< the batch timer
        Lifeline life;
    };

    TimedBlockCutter m_cutter;
    std::unique_ptr<Ordering> m_ordering;
    OrderedBlock m_lastAgreed;
    std::deque<OrderedBlock> m_unwritten; //!< agreed; the ledger has been given the first
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* CHAIN_SUPPORT_H */
