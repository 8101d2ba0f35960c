/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_STATE_H
#define BFT_STATE_H

#include "ns3/bft-application.h"
#include "ns3/bft-consenters.h"

#include <deque>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief What the parts of one SmartBFT node share, and what they ask of each other. Internal.
 *
 * Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/state.go and util.go.
 */
struct BftState
{
    /// A request for a view change.
    struct Complaint
    {
        uint64_t view; //!< that is complained about
        bool stopsView;
        const char* cause;
    };

    /// @param all the ids of all nodes @param last the last decision in the ledger
    BftState(uint64_t self,
             std::vector<uint64_t> all,
             SmartBftOptions settings,
             BftApplication& program,
             BftDecision last);

    uint64_t GetLeader(uint64_t view) const;
    uint64_t GetDecided() const; //!< @return the sequence of the last decision
    void Broadcast(const fabric::BftMessage& message);
    void Save(const BftRecord& record); //!< also remembers the proposal in flight
    void Complain(const Complaint& complaint);
    void Deliver(const BftDecision& decision); //!< unless the node has it already

    uint64_t id;
    std::vector<uint64_t> nodes; //!< in ascending order
    std::vector<uint64_t> others;
    std::size_t faults; //!< f
    std::size_t quorum;
    SmartBftOptions options;
    BftApplication& application;

    Time now;
    BftDecision checkpoint;  //!< the last decision
    BftProposalPtr inFlight; //!< the last proposal that was accepted; may be null
    bool isInFlightPrepared{false};

    /// What heartbeats and state responses tell: the sequence with which the latest view began or
    /// ended, or of its last decision.
    uint64_t viewSequence{0};
    bool isViewActive{false};
    bool hasVoted{false}; //!< since the last tick, which saves a leader its heartbeat

    std::deque<Complaint> complaints;
    bool wantsSync{false};
    bool isSyncing{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_STATE_H */
