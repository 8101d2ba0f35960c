/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RAFT_LOOP_H
#define RAFT_LOOP_H

#include "ns3/active-node-tracker.h"
#include "ns3/event-id.h"
#include "ns3/lifeline.h"
#include "ns3/orderer-context.h"
#include "ns3/raft-node.h"
#include "ns3/raft-storage.h"
#include "ns3/strand.h"

#include <functional>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Runs a Raft node with its clock, its disk and its messages. Internal.
 *
 * It does what one RaftReady asks for, then takes the next one. First it writes to the log on disk,
 * synchronised if need be. Then it hands committed entries to the chain, and waits until the chain
 * takes them. Then it sends the messages. So followers get entries only when the leader's disk has
 * them, and answer only when their own disk does. Messages and proposals are taken at any time.
 *
 * Data that is not synchronised is lost with this object: `storage` holds only what is on disk.
 *
 * Source: Hyperledger Fabric v2.4.3, orderer/consensus/etcdraft/node.go (run, send, takeSnapshot)
 * and storage.go (Store, TakeSnapshot).
 */
class RaftLoop
{
  public:
    /// What the chain gets: entries that are agreed upon, and changes of the leader or of the
    /// node's role.
    struct Apply
    {
        RaftEntries entries;
        std::optional<RaftSoftState> softState;
    };

    using Taken = std::function<void()>; //!< the chain calls it when it takes them

    struct Hooks
    {
        std::function<void(Apply apply, Taken taken)> apply;
        std::function<void(RaftSnapshot snapshot, Taken taken)> restore;
        /// Returns false if the message is lost.
        std::function<bool(const RaftMessage& message, const SharedBytes& metadata)> send;
    };

    /// @param storage outlives the loop
    RaftLoop(const OrdererContext& context,
             RaftSettings settings,
             Time tick,
             RaftStorage& storage,
             Hooks hooks);
    ~RaftLoop();

    /// Makes a new node start with these voters. A node that joins a running cluster has none yet.
    void Bootstrap(const std::vector<uint64_t>& voters);

    /// Starts the clock, out of phase with other nodes by a random part of a tick.
    /// @param campaigns whether it stands for election every two heartbeats until there is a leader
    void Start(bool campaigns);

    /// Decodes a RaftMessage and hands it to the node. @param metadata that came with it
    void Receive(const SharedBytes& message, const SharedBytes& metadata);
    void Propose(SharedBytes data, std::function<void(bool isTaken)> done);
    void ProposeConfChange(const RaftConfChange& change);
    const std::vector<uint64_t>& ApplyConfChange(const RaftConfChange& change);
    void TransferLeadership(uint64_t to);
    void ReportUnreachable(uint64_t node);

    /// Keeps a snapshot and the last 4 entries up to it, and drops all earlier ones.
    void TakeSnapshot(uint64_t index, std::vector<uint64_t> voters, SharedBytes data);

    uint64_t GetStoredIndex() const; //!< of the last entry on disk
    RaftStatus GetStatus() const;
    const ActiveNodeTracker::Nodes& GetActiveNodes() const;

  private:
    void Tick();
    void TickNode();
    void Campaign();
    void Proceed(); //!< takes the next RaftReady, unless one is being worked on
    void Store();
    void Persist();
    void Restore();
    void HandOver();
    void Send();
    void Finish();
    void Transmit(const std::vector<RaftMessage>& messages);

    const OrdererContext& m_context;
    Time m_tick;
    RaftStorage& m_storage;
    Hooks m_hooks;
    RaftNode m_node;
    ActiveNodeTracker m_tracker;
    uint64_t m_id;
    Ptr<Strand> m_thread; //!< takes incoming messages in order
    uint32_t m_heartbeatTick;

    RaftReady m_ready; //!< being worked on
    bool m_isBusy{false};
    bool m_hasMissedTick{false};             //!< a tick came while it was busy; one is made up for
    std::optional<RaftHardState> m_unsynced; //!< written, but not synchronised
    bool m_campaigns{false};
    EventId m_clock;
    EventId m_campaign;
    Lifeline m_life;
};

} // namespace iotledger
} // namespace ns3

#endif /* RAFT_LOOP_H */
