/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_ROSTER_H
#define GOSSIP_ROSTER_H

#include "peer-list.h"

#include "ns3/gossip-membership.h"
#include "ns3/message-channel.h"
#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What membership gossip has one peer do, on average. Internal.
struct GossipWork
{
    double messages{0};   //!< different ones, each of which comes in several copies
    double receptions{0}; //!< of copies; the peer transmits as many
    double bytes{0};      //!< [B] of these
    double sends{0};      //!< also to peers that turn out to be unreachable
    double alive{0};      //!< alive messages that it verifies
    double pushed{0};     //!< copies of StateInfo that are pushed to it
    double listed{0};     //!< StateInfo in the snapshots that it gets
    double admitted{0};   //!< StateInfo that is new to it

    void Add(const GossipWork& work, double factor);
};

/**
 * @brief What all peers have told by gossip, kept once for the whole network. Internal.
 *
 * It takes the place of alive and StateInfo messages where membership gossip is a load. It is the
 * one thing that simulated nodes share apart from messages. A peer's place is that in the PeerList.
 *
 * Peers pass each other's messages on. So the running peers that can reach each other, directly or
 * through others, form an island, and an announcement reaches its island at once. The roster keeps
 * the islands that there were at each announcement, and so can tell what any peer has heard last.
 * For each island, it sums the work that the announcements would have caused.
 */
class GossipRoster
{
  public:
    /// Tells whether two nodes can reach each other directly, in both directions, by their ids.
    using Connects = std::function<bool(uint32_t a, uint32_t b)>;

    struct Island
    {
        std::vector<uint32_t> places;                //!< of its peers, in their order
        std::map<std::string, uint32_t> members;     //!< how many of them are on each channel
        GossipWork ofAll;                            //!< so far, for each of its peers
        std::map<std::string, GossipWork> ofMembers; //!< in addition, by channel
        uint32_t missed{0}; //!< peers outside it that its peers still believe to be alive
        Time recount;       //!< when that number is out of date
    };

    /// The islands from one change of the network to the next.
    struct Islands
    {
        std::vector<Island> all;
        std::vector<std::optional<uint32_t>> numbers; //!< by place; none: the peer does not run

        bool Joins(uint32_t a, uint32_t b) const;
        Island& Of(uint32_t place); //!< of a peer that runs
    };

    /// The latest announcement of one kind that a peer has made among the same islands.
    struct Announcement
    {
        Time time;
        std::shared_ptr<const Islands> islands;
        SharedBytes envelope;
        GossipMembership::State state{}; //!< of a StateInfo
    };

    using History = std::vector<Announcement>; //!< oldest first

    struct Entry
    {
        std::string pkiId; //!< empty: it has never run
        GossipMembership::Member member;
        uint32_t node{0};
        bool isRunning{false};
        History alive;
        std::map<std::string, History> states; //!< by the channels that it has joined
        double chargedBytes{0};                //!< [B] so far, in each direction of its link
    };

    /// @param peers with the port of PlainGossipComm @param transport without TLS
    GossipRoster(PeerList peers, Ptr<Transport> transport);

    void SetNetwork(Connects connects); //!< without one, all nodes reach each other

    /// Has the islands found again before they are next needed.
    void NoteChange();

    /// Notes that a peer has started. @param entry its pki-id, member, node and channels
    /// @param memory for how long it may ask for an announcement that a later one has replaced
    void Join(uint32_t place, const Entry& entry, Time memory);
    void Leave(uint32_t place);

    /// Notes a new alive message, or with a @p channel a new StateInfo, and the work that it
    /// causes.
    /// @param announcement its envelope and state @param fanout PropagatePeerNum
    void Announce(uint32_t place,
                  const std::string& channel,
                  Announcement announcement,
                  uint32_t fanout);

    /// Lets the present island of a peer learn its latest StateInfo, as peers do by asking.
    void Repeat(uint32_t place, const std::string& channel);

    void NoteCharged(uint32_t place, double bytes);

    /// @return the latest of @p history, made by @p origin, that has reached @p observer at or
    /// after @p since; null if there is none.
    static const Announcement* FindHeard(const History& history,
                                         uint32_t origin,
                                         uint32_t observer,
                                         Time since);

    const std::shared_ptr<Islands>& GetIslands(); //!< at present
    const Entry& GetEntry(uint32_t place) const;
    const std::vector<uint32_t>& GetOrganization(const std::string& mspId) const; //!< its places

    /// The shares of the checks of a peer's identity that miss the cache of its organisation.
    struct Misses
    {
        double atRandom{0}; //!< if peers come in a random order
        double inTurn{0};   //!< if all come in turn, as in a snapshot: each pushes out a later one
    };

    const Misses& GetMisses() const;

    const PeerList peers;
    const Ptr<Transport> transport;

  private:
    Island FindIsland(std::vector<uint32_t>& unplaced) const; //!< takes its peers out of these
    void Keep(History& history, Announcement announcement);

    Time m_memory;
    Misses m_misses;
    Connects m_connects;
    std::vector<Entry> m_entries;
    std::map<std::string, std::vector<uint32_t>> m_organizations; //!< by MSP
    std::shared_ptr<Islands> m_islands;                           //!< null: they have changed
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_ROSTER_H */
