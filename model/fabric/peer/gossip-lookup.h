/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_LOOKUP_H
#define GOSSIP_LOOKUP_H

#include "gossip-discovery.h"
#include "gossip-load.h"
#include "gossip-roster.h"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Looks the other peers up in the GossipRoster instead of exchanging messages with them.
 * Internal.
 *
 * The peer signs its own alive messages and heights at the times at which GossipExchange does, and
 * counts another peer as dead by the same rule. GossipLoad charges the work for all messages.
 *
 * Left out: the time that a message takes to spread, and the chance that it misses a peer. A peer
 * that starts knows at once, and at no cost, which peers it can reach. Peers that were separated
 * meet again with their next alive messages, not with the next attempt to reconnect. Membership
 * requests cost their work, but do not keep a peer from expiring.
 */
class GossipLookup : public GossipDiscovery
{
  public:
    GossipLookup(GossipSelf& self, GossipCpu& cpu, PlainGossipComm& comm, GossipRoster& roster);

    void Start() override;
    void Stop() override;
    bool Handle(const SharedBytes& envelope, GossipOrigin& origin) override;
    std::vector<Peer> GetPeers(const std::string& channel) const override; //!< by place
    std::vector<SignedPeer> GetSignedPeers(const std::string& channel) const override;
    std::vector<Mate> PickMates(const std::string& channel, uint32_t most) const override;
    bool IsMate(const GossipOrigin& origin) const override;

  private:
    void SendAlive();
    void SendStates();
    void AskMembers();
    void AskStates();
    void Announce(const std::string& channel, GossipRoster::Announcement announcement);

    /// @return when another peer was last heard of; none if it counts as dead.
    std::optional<Time> FindAlive(uint32_t place) const;

    /// @return the StateInfo that another peer has last told this one; null if there is none.
    const GossipRoster::Announcement* FindState(uint32_t place, const std::string& channel) const;

    GossipSelf& m_self;
    const PeerRuntime& m_runtime;
    GossipCpu& m_cpu;
    GossipRoster& m_roster;
    uint32_t m_place; //!< own
    GossipLoad m_load;
    Time m_started;
    std::shared_ptr<const GossipRoster::Islands> m_first; //!< when it started; null: not yet
    Time m_expired; //!< peers that were last heard of before this time are dead
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_LOOKUP_H */
