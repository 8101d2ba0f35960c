/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_DISCOVERY_H
#define GOSSIP_DISCOVERY_H

#include "fabric-discovery.pb.h"
#include "gossip-comm.h"

#include "ns3/fabric-message.h"
#include "ns3/gossip-membership.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief What a peer knows of the other peers: which are alive, and how high their ledgers are.
 * Internal.
 *
 * GossipExchange learns it from messages. GossipLookup looks it up, where membership gossip is a
 * load.
 */
class GossipDiscovery
{
  public:
    /// Another peer on a channel. The pointers are valid during the present event.
    struct Peer
    {
        const GossipMembership::Member* member;
        const GossipMembership::State* state; //!< as last told
        Time heard;                           //!< when its last alive message came
    };

    /// A peer on a channel, with the messages that it signed.
    struct SignedPeer
    {
        std::string mspId;
        std::vector<std::string> chaincodes;
        fabric::DiscoveredPeer peer;
    };

    /// Another peer of the same organisation.
    struct Mate
    {
        std::string pkiId;
        std::string endpoint;
    };

    virtual ~GossipDiscovery() = default;

    virtual void Start() = 0;

    virtual void Stop() //!< the peer has crashed
    {
    }

    /// Handles an envelope if it is about membership or heights. @return whether it is
    virtual bool Handle(const SharedBytes& envelope, GossipOrigin& origin) = 0;

    /// @return the other peers that are alive and have told their height on @p channel, always in
    /// the same order.
    virtual std::vector<Peer> GetPeers(const std::string& channel) const = 0;

    /// @return the same peers and this one, once it has told its height.
    virtual std::vector<SignedPeer> GetSignedPeers(const std::string& channel) const = 0;

    /// @return up to @p most of the mates that are alive, at random.
    /// @param channel on which they must have told their height; empty: none
    virtual std::vector<Mate> PickMates(const std::string& channel, uint32_t most) const = 0;

    virtual bool IsMate(const GossipOrigin& origin) const = 0;

  protected:
    /// @param alive, state envelopes
    static SignedPeer MakeSignedPeer(const GossipMembership::Member& member,
                                     const std::vector<std::string>& chaincodes,
                                     const SharedBytes& alive,
                                     const SharedBytes& state)
    {
        SignedPeer described{member.mspId, chaincodes, {}};
        DecodeMessage(*described.peer.mutable_state_info(), state);
        DecodeMessage(*described.peer.mutable_membership_info(), alive);
        described.peer.set_identity(member.identity);
        return described;
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_DISCOVERY_H */
