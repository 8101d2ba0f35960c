/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_SERVICE_H
#define GOSSIP_SERVICE_H

#include "fabric-discovery.pb.h"
#include "fabric-gossip.pb.h"
#include "gossip-channel.h"

#include "ns3/fabric-environment.h"
#include "ns3/gossip-membership.h"
#include "ns3/grpc-client.h"
#include "ns3/grpc-server.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerChannel;
class PeerRuntime;

/**
 * @brief Exchanges gossip with other peers: who is alive, how high ledgers are, and the blocks
 * themselves. Internal.
 *
 * Alive messages and ledger heights cross organisations, blocks do not: they go to mates only, the
 * peers of the same organisation. A new message is passed on to up to PropagatePeerNum other peers.
 * GossipChannel makes the messages about one channel.
 *
 * An envelope is an encoded GossipEnvelope, which is kept and passed on as it came. Most alive and
 * StateInfo messages are copies of one that is kept; these are dropped without being decoded.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/gossip/gossip_impl.go and gossip/discovery;
 * sampleconfig/core.yaml (peer.gossip).
 * Left out: the handshake of connections (each opens with an alive message, which states the
 * identity), waiting for the digests of several peers, leadership, anti-entropy.
 */
class GossipService
{
  public:
    using Channels = std::map<std::string, std::unique_ptr<PeerChannel>>;

    /// Called with each block that a peer sends. @param source pki-id of that peer
    using BlockCallback = std::function<void(const std::string& channel,
                                             uint64_t number,
                                             const SharedBytes& block,
                                             const std::string& source)>;

    using Reply = std::function<void(const fabric::GossipMessage& message)>;

    /// Called with each message about private data.
    /// @param channel null for an acknowledgement @param mspId of the peer that sends a request
    using PrivateDataCallback = std::function<void(PeerChannel* channel,
                                                   const fabric::GossipMessage& message,
                                                   const std::string& mspId,
                                                   const Reply& reply)>;

    /// A peer that private data can be exchanged with.
    struct ReachablePeer
    {
        std::string endpoint;
        std::string mspId;
        std::string identity; //!< SerializedIdentity
        uint64_t height;      //!< [block] as last told
    };

    /// What gossip tells of another peer on a channel.
    struct ChannelPeer
    {
        std::string endpoint;
        std::string mspId;
        uint64_t height; //!< [block] as last told
        std::vector<std::string> chaincodes;
    };

    /// A peer on a channel, with the messages that it signed.
    struct SignedPeer
    {
        std::string mspId;
        std::vector<std::string> chaincodes;
        fabric::DiscoveredPeer peer;
    };

    GossipService(const PeerRuntime& runtime,
                  const Channels& channels,
                  const std::vector<FabricEndpoint>& peers,
                  uint64_t incarnation,
                  BlockCallback block);
    ~GossipService();

    void Start(GrpcServer& server);

    /// @return the other peers on @p channel that are alive, in the order of their pki-ids.
    std::vector<ChannelPeer> GetPeers(const std::string& channel) const;

    /// @return the height of this peer's ledger as it has last told others.
    uint64_t GetToldHeight(const std::string& channel) const;

    /// @return the peers on @p channel that are alive and have told their height, this one
    /// included, in the order of their pki-ids.
    std::vector<SignedPeer> GetSignedPeers(const std::string& channel) const;

    /// Sends a verified block to mates. @param source pki-id of the peer that it came from; empty:
    /// an orderer
    void Propagate(const std::string& channel,
                   uint64_t number,
                   const SharedBytes& block,
                   const std::string& source);

    void SetPrivateDataCallback(PrivateDataCallback callback);

    /// @return those of GetPeers() to which no connection has failed since their last alive
    /// message. Fabric presumes the others dead (gossip/comm/comm_impl.go, sendToEndpoint).
    std::vector<ReachablePeer> GetReachablePeers(const std::string& channel) const;

    /// Sends a message about private data to one peer. @return its nonce, which the answer has too
    uint64_t SendPrivate(const std::string& endpoint, fabric::GossipMessage message);

  private:
    struct Link;

    /// The other end of a stream.
    struct Origin
    {
        std::function<void(const SharedBytes& envelope)> reply;
        std::string endpoint{}; //!< empty: it opened the stream
        std::string pkiId{};    //!< empty until it is known
        std::string mspId{};    //!< empty until it is known, and unless it opened the stream
    };

    using Peer = GossipMembership::Members::value_type; //!< a member with its pki-id

    GossipChannel& GetChannel(const std::string& name); //!< of a channel that the peer has joined
    void Accept(Ptr<GrpcStream> stream);
    void Listen(GrpcStream& stream, Origin origin);
    void Receive(const SharedBytes& envelope, const std::shared_ptr<Origin>& origin);
    void Handle(const SharedBytes& envelope, Origin& origin);
    void HandleAlive(const SharedBytes& envelope, Origin& origin);
    void HandleState(const SharedBytes& envelope, const Origin& origin);
    void HandleData(std::string_view message, const Origin& origin);
    void HandleMembershipRequest(const fabric::MembershipRequest& request, Origin& origin);
    void HandleStateRequest(const fabric::StateInfoPullRequest& request, const Origin& origin);
    void HandlePrivateData(const fabric::GossipMessage& message, const Origin& origin);
    void HandlePull(const fabric::GossipMessage& message, const Origin& origin);

    void SendAlive();
    void SendStates();
    void AskStates();
    void AskMissingBlocks();
    void Reconnect();
    void SpreadBlocks(const std::string& channel, const GossipChannel::Burst& burst);

    Costed<SharedBytes> Sign(const fabric::GossipMessage& message) const; //!< @return an envelope
    bool Verify(const std::string& identity, const SharedBytes& envelope, Time& cost);
    std::string FindChannel(const std::string& mac, const std::string& pkiId);

    /// @return up to PropagatePeerNum of the peers that are alive and fit, at random.
    /// @param fits null: all do
    std::vector<const Peer*> PickPeers(const std::function<bool(const Peer&)>& fits = {}) const;
    void SendTo(const std::string& endpoint, const SharedBytes& envelope);
    void SpreadNews(const SharedBytes& envelope,
                    const std::string& about,
                    const std::string& source);

    const PeerRuntime& m_runtime;
    const Channels& m_channels;
    BlockCallback m_onBlock;
    PrivateDataCallback m_onPrivateData;
    std::string m_endpoint; //!< own
    std::string m_mspId;    //!< own
    std::string m_pkiId;    //!< own
    uint64_t m_incarnation;
    uint64_t m_sequence{0};
    std::map<std::string, std::unique_ptr<Link>> m_links; //!< by endpoint
    GossipMembership m_membership;
    std::map<std::string, SharedBytes, std::less<>> m_alive; //!< latest alive messages, by pki-id
    std::map<std::string, GossipChannel> m_gossip;         //!< by channel
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_SERVICE_H */
