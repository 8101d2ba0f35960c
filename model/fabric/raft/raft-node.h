/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RAFT_NODE_H
#define RAFT_NODE_H

#include "ns3/raft-log.h"
#include "ns3/raft-message.h"
#include "ns3/raft-progress.h"
#include "ns3/raft-quorum.h"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The settings of a RaftNode.
 *
 * Source of the defaults: Hyperledger Fabric v2.4, sampleconfig/configtx.yaml, EtcdRaft.Options
 * (MaxInflightBlocks is maxInflightMessages), Orderer.BatchSize.PreferredMaxBytes (which is
 * maxSizePerMessage) and orderer/consensus/etcdraft/chain.go, NewChain (the rest).
 */
struct RaftSettings
{
    uint64_t id{0};                        //!< this node, not 0
    uint32_t electionTick{10};             //!< least time without a leader [ticks]
    uint32_t heartbeatTick{1};             //!< time between a leader's heartbeats [ticks]
    uint32_t maxInflightMessages{5};       //!< unanswered appends to one follower
    uint64_t maxSizePerMessage{2'097'152}; //!< entries in one append, but at least one [B]
    bool preVote{true};                    //!< ask before raising the term
    /// A leader without a quorum steps down. Nodes that hear from a leader refuse votes (leases).
    bool checkQuorum{true};
    bool disableProposalForwarding{true};   //!< only the leader takes proposals
    uint64_t applied{0};                    //!< after a restart: last entry applied before
    std::function<uint32_t(uint32_t)> draw; //!< uniform in [0, argument); required
};

/// The role of a node in its term.
enum class RaftRole : uint8_t
{
    FOLLOWER,
    PRE_CANDIDATE, //!< asks whether it would be elected, its term unchanged
    CANDIDATE,
    LEADER,
};

/// What a candidate asks the voters for.
enum class RaftElection : uint8_t
{
    PRE,      //!< would you vote for me?
    REAL,     //!< vote for me
    TRANSFER, //!< as REAL, on the leader's behalf: leases do not count
};

/// The state of a node that need not survive a restart.
struct RaftSoftState
{
    uint64_t leader{0}; //!< 0: not known
    RaftRole role{RaftRole::FOLLOWER};

    bool operator==(const RaftSoftState&) const = default;
};

/**
 * @ingroup iot-ledger
 * @brief What a RaftNode asks its owner to do.
 *
 * The owner puts hardState, snapshot and entries in the storage, and waits for the disk if mustSync
 * is set. It sends the messages, gives the snapshot and then committedEntries to the application,
 * and calls Advance(). An entry may be committed in the same RaftReady that asks to store it.
 *
 * Source: etcd-io/etcd v3.5, raft/node.go, Ready.
 */
struct RaftReady
{
    std::optional<RaftSoftState> softState; //!< none: as before
    std::optional<RaftHardState> hardState; //!< none: as before
    RaftEntries entries;                    //!< to store
    RaftSnapshot snapshot;                  //!< to store and apply; empty: none
    RaftEntries committedEntries;           //!< to apply; stored already, or among `entries`
    std::vector<RaftMessage> messages;      //!< to send once the rest is stored
    bool mustSync{false};                   //!< whether to wait for the disk before going on
};

/// The present state of a RaftNode.
struct RaftStatus
{
    uint64_t id{0};
    RaftHardState hardState;
    RaftSoftState softState;
    uint64_t applied{0};        //!< index
    uint64_t lastIndex{0};      //!< of the log
    uint64_t leadTransferee{0}; //!< node that is to take over as leader; 0: none
    std::vector<uint64_t> voters;
    std::map<uint64_t, RaftProgress> progress; //!< by node; empty unless it leads
};

/**
 * @ingroup iot-ledger
 * @brief One member of a Raft cluster: rules only, no clock and no network.
 *
 * Its owner calls Tick() at a steady pace and Step() with what other nodes sent, then does what
 * TakeReady() says and calls Advance(). Between those two further calls of Tick() and Step() are
 * fine, another TakeReady() is not. All state that must survive is in the RaftStorage.
 *
 * Source: etcd-io/etcd v3.5, raft/raft.go and rawnode.go; D. Ongaro, "Consensus: bridging theory
 * and practice", 2014, sections 3.10 (leadership transfer), 4 (membership, one node at a time),
 * 6.4 (a leader that hears of no quorum steps down) and 9.6 (pre-vote). Fabric v2.4 vendors a raft
 * of December 2018: same rules and bytes, but followers' hints carry no term there, so that more
 * probes may pass after logs have diverged.
 * Left out, as unused by Fabric: learners, joint consensus, reads, a limit to uncommitted entries.
 */
class RaftNode
{
  public:
    using Settings = RaftSettings;

    /**
     * A node that is new or, if @p storage holds something, restarts.
     * @param storage outlives the node
     */
    RaftNode(Settings settings, const RaftStorage& storage);

    /// Makes a new node, whose storage is empty, start with these voters: its log begins with an
    /// entry for each.
    void Bootstrap(const std::vector<uint64_t>& voters);

    void Tick();

    /// Takes a message from another node. @return false if it was refused.
    bool Step(const RaftMessage& message);

    /// @return false if the proposal was dropped: there is no leader, or it is another node.
    bool Propose(SharedBytes data);
    /// Like Propose(); while an earlier change is not applied, an empty entry is proposed instead.
    bool ProposeConfChange(const RaftConfChange& change);

    /// Must be called for each committed entry of type CONF_CHANGE. @return the new voters.
    const std::vector<uint64_t>& ApplyConfChange(const RaftConfChange& change);

    void Campaign(); //!< starts an election now
    void TransferLeadership(uint64_t to);
    /// Has a leader probe @p node again, since a message to it was lost.
    void ReportUnreachable(uint64_t node);
    /// Has a leader probe @p node again when a snapshot has arrived there, or has failed.
    void ReportSnapshot(uint64_t node, bool hasArrived);

    bool HasReady() const;
    RaftReady TakeReady();
    /// Marks the last RaftReady as done. Call it when all that it asks for is done.
    void Advance();

    RaftStatus GetStatus() const;

  private:
    // Terms and elections (raft-node-election.cc).
    bool IsPromotable() const;
    void Reset(uint64_t term);
    void BecomeFollower(uint64_t term, uint64_t leader);
    void BecomeLeader();
    void StartElection(RaftElection kind);
    void RunElection(RaftElection kind);
    void FinishElection();
    bool StepHigherTerm(const RaftMessage& message); //!< @return false to ignore it
    void AnswerLowerTerm(const RaftMessage& message);
    void AnswerVote(const RaftMessage& message);
    void CountVote(const RaftMessage& message);

    // As a leader (raft-node-leader.cc).
    void TickLeader();
    bool StepLeader(const RaftMessage& message);
    bool TakeProposal(RaftEntries entries);
    void AppendOwn(RaftEntries entries);
    void HandleRejection(const RaftMessage& message, RaftProgress& progress);
    void HandleAcceptance(const RaftMessage& message, RaftProgress& progress);
    void HandleHeartbeatResponse(uint64_t from, RaftProgress& progress);
    void HandleTransfer(uint64_t to);

    // What a leader sends (raft-node-sending.cc).
    void SendTimeoutNow(uint64_t to);
    bool SendAppend(uint64_t to, bool evenIfEmpty);
    bool SendSnapshot(uint64_t to, RaftProgress& progress);
    void BroadcastAppend();
    void BroadcastHeartbeat();
    bool TryCommit();
    bool IsQuorumActive();

    // As a follower or candidate (raft-node-follower.cc).
    bool StepCandidate(const RaftMessage& message);
    bool StepFollower(const RaftMessage& message);
    bool StepFromLeader(const RaftMessage& message);
    void HandleAppend(const RaftMessage& message);
    void HandleSnapshot(const RaftMessage& message);
    bool Restore(const RaftSnapshot& snapshot);

    // Membership (raft-node-membership.cc).
    void Configure(const std::vector<uint64_t>& voters);
    void FollowNewVoters();

    // The rest (raft-node.cc).
    bool Dispatch(const RaftMessage& message);
    bool ProposeEntry(RaftEntryType type, SharedBytes data);
    void Send(RaftMessage message);
    RaftProgress* FindProgress(uint64_t node);
    RaftHardState GetHardState() const;
    RaftSoftState GetSoftState() const;

    Settings m_settings;
    RaftLog m_log;
    uint64_t m_term{0};
    uint64_t m_vote{0};
    RaftRole m_role{RaftRole::FOLLOWER};
    uint64_t m_leader{0};
    uint64_t m_leadTransferee{0};
    uint64_t m_pendingConfIndex{0}; //!< to be applied before the next conf change
    RaftQuorum m_quorum;
    std::map<uint64_t, RaftProgress> m_progress; //!< of every voter
    std::map<uint64_t, bool> m_votes;            //!< in this node's election
    uint32_t m_electionElapsed{0};               //!< [ticks]
    uint32_t m_heartbeatElapsed{0};              //!< [ticks]
    uint32_t m_electionTimeout{0};               //!< randomised [ticks]
    std::vector<RaftMessage> m_messages;

    RaftHardState m_readyHardState; //!< as the last RaftReady left it
    RaftSoftState m_readySoftState;
    std::optional<RaftReady> m_taken; //!< without its messages; none after Advance()
};

} // namespace iotledger
} // namespace ns3

#endif /* RAFT_NODE_H */
