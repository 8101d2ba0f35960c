/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_SCHEDULE_H
#define BFT_SCHEDULE_H

#include "ns3/bft-node.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief One course of faults in a SmartBFT cluster, and a checker of what its nodes decide.
 *
 * Nodes crash, restart and freeze; links fail in one or both directions and change their delay;
 * requests reach some nodes or all. Liars propose and vote for two proposals at once, omit
 * requests, hide what they have prepared, and send messages with arbitrary views and sequences.
 * They cannot forge another node's signature.
 *
 * At every commit the checker asserts that honest nodes agree.
 */
class BftSchedule
{
  public:
    using Draw = std::function<uint64_t(uint64_t bound)>; //!< uniform in [0, bound)

    /// What happened, to tell whether a test saw enough.
    struct Coverage
    {
        uint64_t decisions{0};
        uint64_t views{0};    //!< entered by their leaders, after the first
        uint64_t fetched{0};  //!< decisions
        uint64_t resumed{0};  //!< restarts with a proposal in the log
        uint64_t deceived{0}; //!< twins that were proposed
    };

    /// @param liars how many of the nodes 1 to @p size lie, from node 1 on
    BftSchedule(uint64_t size, uint64_t liars, Draw draw);
    ~BftSchedule();

    void Step(); //!< one fault, repair or request, and some time

    /// How a schedule ends. The three stalls are states that SmartBFT cannot leave.
    /// Source: hyperledger-labs/SmartBFT at eb005eef, internal/bft/viewchanger.go.
    enum class End
    {
        RECOVERED, //!< every node has decided a request that was submitted after the faults
        /// No quorum is in a view or asks for the same one, and no node moves on, since a node
        /// counts only votes for the view after its own (processMsg).
        SPLIT,
        /// Too many of the nodes that change the view report a proposal that is older than their
        /// last decision, and such a report is refused (ValidateInFlight).
        STALE,
        /// Their reports neither confirm a prepared proposal nor rule it out (CheckInFlight).
        UNDECIDABLE,
        UNEXPLAINED, //!< none of these after an hour
    };

    /// Ends all faults, delays and lies, and submits requests to all nodes.
    End Heal();

    /// @return each node's view, what it has asked for and decided, and its proposal in flight.
    std::string Describe() const;

    const std::string& GetViolation() const; //!< the first; empty: none
    const Coverage& GetCoverage() const;

  private:
    class Member;

    struct Link
    {
        bool isCut{false};
        Time delay{MilliSeconds(1)};
        Time lastArrival;
        uint64_t overflows{0};
    };

    /// @param quiet how long no node must have asked for a view to count as split
    End ExplainStall(Time quiet) const;

    Member& Pick();
    void Divide();
    void Submit(bool isForAll);
    void Run(Time duration);
    void Post(Member& from, uint64_t to, std::function<void(Member& receiver)> arrive);
    void Check(const Member& member);

    Draw m_draw;
    SmartBftOptions m_options;
    std::vector<uint64_t> m_ids;
    std::vector<std::unique_ptr<Member>> m_members;
    std::map<std::pair<uint64_t, uint64_t>, Link> m_links; //!< by sender and receiver
    std::multimap<Time, std::function<void()>> m_events;
    Time m_now;
    Time m_lastComplaint;
    uint64_t m_requests{0};
    std::set<uint64_t> m_deceived;                 //!< who gets twins, and votes for them
    std::map<std::string, BftProposalPtr> m_twins; //!< by the original's digest
    std::vector<std::string> m_decided;            //!< digests, by sequence
    Coverage m_coverage;
    std::string m_violation;
};

} // namespace iotledger
} // namespace ns3

#endif /* BFT_SCHEDULE_H */
