/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_CHAIN_H
#define BFT_CHAIN_H

#include "ns3/bft-equivocator.h"
#include "ns3/bft-node.h"
#include "ns3/bft-synchronizer.h"
#include "ns3/bft-thread.h"
#include "ns3/consensus-chain.h"
#include "ns3/library-component.h"
#include "ns3/orderer-observer.h"
#include "ns3/strand.h"

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Orders a channel by SmartBFT: gives a BftNode its clock, CPU, disk and network. Internal.
 *
 * An envelope is acknowledged when it is in the request pool. Every orderer verifies each envelope
 * of a proposal again, on all cores, and synchronizes its write-ahead log twice for a block.
 * Messages of different senders are received in parallel, and then handled by one thread.
 *
 * An orderer that tells OrdererLie::OMIT keeps envelopes out of its pool, and never asks for a view
 * change nor helps with one.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/smartbft/chain.go, assembler.go, egress.go
 * and util.go (ConfigFromMetadataOptions).
 */
class BftChain : public ConsensusChain, private BftApplication
{
  public:
    /// @param log the last record of the write-ahead log, or null; outlives the chain
    BftChain(const OrdererContext& context,
             OrdererCluster& cluster,
             const OrdererObserver& observer,
             OrdererLedger& ledger,
             std::shared_ptr<const BftRecord>& log);
    ~BftChain() override;

    void Start() override;
    void Submit(Submission submission) override;
    void Receive(uint64_t sender, const SharedBytes& message, const SharedBytes& metadata) override;
    bool IsLeader() const override;
    std::size_t CountVoters() const override;
    uint64_t GetMemoryBytes() const override;

    /// The leader is busy from assembling a block until it has written it. A block that is not full
    /// counts in proportion, because more requests would have taken no further decision. Requests
    /// wait if the pool has more than one block's.
    ResourceLoad GetLoad() const override;

  private:
    void Send(const std::vector<uint64_t>& to, const fabric::BftMessage& message) override;
    void Forward(uint64_t leader, const SharedBytes& request) override;
    void Save(const BftRecord& record) override;
    BftProposalPtr Assemble(const fabric::BftViewMetadata& metadata,
                            BftBatch batch,
                            Time waited) override;
    bool VerifyProposal(const BftProposal& proposal) override;
    std::vector<BftRequestId> GetRequests(const BftProposal& proposal) override;
    fabric::BftSignature SignProposal(const BftProposal& proposal) override;
    bool VerifyVote(const fabric::BftSignature& signature, const BftProposal& proposal) override;
    std::string Sign(const std::string& data) override;
    bool Verify(uint64_t signer, const std::string& data, const std::string& signature) override;
    void Deliver(const BftDecision& decision) override;
    void Synchronize() override;
    void NotifyLeading(uint64_t view) override;
    void NotifyComplaint(uint64_t nextView, const char* cause) override;

    template <typename Value>
    Value Pay(Costed<Value> result); //!< has the thread compute for its cost

    void Pool(Submission submission);
    void Wake();
    void Extend(const OrderedBlock& block);
    void WriteFetched(const OrderedBlock& block, std::function<void()> next);
    const std::optional<OrderedBlock>& Open(const BftProposal& proposal); //!< until the next call
    ClusterLink* FindLink(uint64_t id);
    SmartBftOptions GetOptions() const;
    BftDecision GetLastDecision() const;

    /// The last proposal that this orderer has sent as the leader.
    struct OwnProposal
    {
        std::string digest;
        Time sent;
    };

    const OrdererContext& m_context;
    OrdererCluster& m_cluster;
    const OrdererObserver& m_observer;
    OrdererLedger& m_ledger;
    std::shared_ptr<const BftRecord>& m_log;
    uint64_t m_id;
    std::vector<uint64_t> m_ids; //!< of all consenters, in ascending order
    OrderedBlock m_last;         //!< decided or fetched; the ledger may not have taken it yet
    std::string m_openedDigest;
    std::optional<OrderedBlock> m_opened;
    OwnProposal m_ownProposal;
    Time m_assembled; //!< when its last own block was
    double m_fill{0}; //!< of that block, from 0 to 1
    Time m_busy;      //!< see GetLoad
    Time m_decided;   //!< when its last proposal was written
    BftVerifier m_verifier;
    BftEquivocator m_equivocator;
    std::map<uint64_t, Ptr<Strand>> m_ingress; //!< by sender: the goroutine that reads its stream
    BftThread m_thread;
    BftNode m_node;
    std::unique_ptr<BftSynchronizer> m_synchronizer;
    bool m_isHalted{false};
    bool m_isPoolFull{false}; //!< since it was last half empty
    EventId m_alarm;
    Time m_alarmTime{Time::Max()};
    Lifeline m_life;
};

/// Has the arguments of BftChain's constructor.
inline constexpr ComponentFunction<std::unique_ptr<ConsensusChain>(
    const OrdererContext&,
    OrdererCluster&,
    const OrdererObserver&,
    OrdererLedger&,
    std::shared_ptr<const BftRecord>&)>
    MAKE_BFT_CHAIN{"ledger-extras", "MAKE_BFT_CHAIN"};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_CHAIN_H */
