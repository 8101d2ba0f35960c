/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_VIEW_H
#define BFT_VIEW_H

#include "ns3/bft-state.h"

#include <deque>
#include <map>
#include <optional>
#include <set>

namespace ns3
{
namespace iotledger
{

/// @return the view and the sequence of a pre-prepare, a prepare or a commit.
fabric::BftViewAndSequence GetViewAndSequence(const fabric::BftMessage& message);

/**
 * @brief The three phases by which SmartBFT decides under one leader, one sequence at a time.
 * Internal.
 *
 * A node logs the leader's proposal (pre-prepare) and sends its digest to all (prepare). When a
 * quorum has done so, it signs the proposal, logs that and sends the signature to all (commit). A
 * quorum of signatures is a decision. The view keeps messages for the next sequence, answers those
 * for the previous one, and drops all others. A stopped view drops everything.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/view.go.
 * Left out: leader rotation with its blacklist, and the limit IncomingMessageBufferSize.
 */
class BftView
{
  public:
    struct Outcome
    {
        BftDecision decision;
        std::vector<BftRequestId> requests; //!< empty for a resumed proposal, as in SmartBFT
    };

    /// @param position its number, and the sequence and the count of its next decision
    BftView(BftState& state, uint64_t leader, fabric::BftViewMetadata position);

    /// Continues with a proposal that the node has accepted or signed before, and repeats its vote.
    void Resume(const BftRecord& record);

    void Propose(BftProposalPtr proposal); //!< as the leader
    void Receive(uint64_t sender, const fabric::BftMessage& message);

    /// Goes as far as the votes allow. @return the decision, if that is reached.
    std::optional<Outcome> Advance();

    void Stop();
    bool IsStopped() const;
    bool IsIdle() const; //!< no proposal is in flight
    const fabric::BftViewMetadata& GetPosition() const;

  private:
    enum class Phase
    {
        COMMITTED,
        PROPOSED,
        PREPARED,
    };

    /// The first vote of each sender, as far as it has not been counted.
    template <typename Vote>
    struct Votes
    {
        void Add(uint64_t sender, const Vote& vote)
        {
            if (senders.insert(sender).second)
            {
                pending.push_back(vote);
            }
        }

        std::set<uint64_t> senders;
        std::deque<Vote> pending;
    };

    /// What has been received and sent for one sequence.
    struct Slot
    {
        BftProposalPtr proposal;
        Votes<std::string> prepares;
        Votes<fabric::BftCommit> commits;
        std::size_t prepared{0};                      //!< matching prepares of others
        std::vector<fabric::BftSignature> signatures; //!< valid ones of others
        std::vector<BftRequestId> requests;
        std::optional<fabric::BftMessage> ownPrepare;
        std::optional<fabric::BftMessage> ownCommit;
    };

    void Accept();
    void SendPrepare();
    void SendCommit(const fabric::BftSignature& signature);
    void CountPrepares();
    bool CountCommits(); //!< @return whether there are enough
    void Assist(uint64_t sender, const fabric::BftMessage& message);
    void CheckIfBehind(uint64_t sender, const fabric::BftMessage& message);

    BftState& m_state;
    uint64_t m_leader;
    fabric::BftViewMetadata m_position;
    Phase m_phase{Phase::COMMITTED};
    bool m_isStopped{false};
    Slot m_previous;
    Slot m_current;
    Slot m_next;
    std::map<uint64_t, fabric::BftCommit> m_strayCommits; //!< the last of each sender
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_VIEW_H */
