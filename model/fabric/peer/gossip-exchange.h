/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_EXCHANGE_H
#define GOSSIP_EXCHANGE_H

#include "gossip-discovery.h"

#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Exchanges alive messages and ledger heights (StateInfo) with other peers, message by
 * message. Internal.
 *
 * Both cross organisations. A new message is passed on to up to PropagatePeerNum other peers. Most
 * that arrive are copies of one that is kept; these are dropped without being decoded.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/gossip/gossip_impl.go, gossip/discovery and
 * gossip/gossip/channel/channel.go; sampleconfig/core.yaml (peer.gossip).
 */
class GossipExchange : public GossipDiscovery
{
  public:
    GossipExchange(GossipSelf& self, GossipComm& comm, const PeerList& peers);

    void Start() override;
    bool Handle(const SharedBytes& envelope, GossipOrigin& origin) override;
    std::vector<Peer> GetPeers(const std::string& channel) const override; //!< by pki-id
    std::vector<SignedPeer> GetSignedPeers(const std::string& channel) const override;
    std::vector<Mate> PickMates(const std::string& channel) const override;
    bool IsMate(const GossipOrigin& origin) const override;

  private:
    using Envelopes = std::map<std::string, SharedBytes, std::less<>>; //!< the latest, by pki-id

    /// The StateInfo of a channel.
    struct States
    {
        Envelopes latest;
        SharedBytes snapshot; //!< an envelope with all of them; empty: not yet encoded
        std::map<std::string, std::string> macs; //!< of the channel, by pki-id
    };

    void HandleAlive(const SharedBytes& envelope, GossipOrigin& origin);
    void HandleState(const SharedBytes& envelope, const GossipOrigin& origin);
    void HandleMembershipRequest(const SharedBytes& alive, GossipOrigin& origin);
    void HandleStateRequest(std::string_view mac, const GossipOrigin& origin);

    void SendAlive();
    void SendStates();
    void AskStates();
    void Reconnect();

    void KeepState(const std::string& channel, const std::string& pkiId, const SharedBytes& state);
    bool Verify(const std::string& identity, const SharedBytes& envelope, Time& cost);
    std::string FindChannel(std::string_view mac, const std::string& pkiId);

    /// Passes a message on. @param about, source pki-ids of peers that need not get it
    void Spread(const SharedBytes& envelope, const std::string& about, const std::string& source);

    /// @return up to PropagatePeerNum of @p peers, at random.
    GossipMembership::Selection Pick(const GossipMembership::Selection& peers) const;

    GossipSelf& m_self;
    const PeerRuntime& m_runtime;
    GossipComm& m_comm;
    const PeerList& m_peers;
    GossipMembership m_membership;
    Envelopes m_alive;
    std::map<std::string, States> m_states; //!< by channel
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_EXCHANGE_H */
