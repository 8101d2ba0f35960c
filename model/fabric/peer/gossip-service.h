/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GOSSIP_SERVICE_H
#define GOSSIP_SERVICE_H

#include "fabric-gossip.pb.h"
#include "gossip-channel.h"
#include "gossip-comm.h"
#include "gossip-cpu.h"
#include "gossip-discovery.h"
#include "gossip-self.h"
#include "peer-list.h"

#include "ns3/grpc-server.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class GossipRoster;

/**
 * @brief The gossip of a peer: it spreads blocks, and carries private data. Internal.
 *
 * Blocks go to mates only, the peers of the same organisation. GossipChannel makes the messages
 * about the blocks of one channel, a GossipDiscovery knows the other peers, and a GossipComm has
 * the connections.
 *
 * Source: Hyperledger Fabric v2.4.3, gossip/gossip/gossip_impl.go; sampleconfig/core.yaml
 * (peer.gossip).
 * Left out: waiting for the digests of several peers, leadership, anti-entropy.
 */
class GossipService
{
  public:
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

    /// @param roster null unless membership gossip is a load
    GossipService(const PeerRuntime& runtime,
                  const GossipSelf::Channels& channels,
                  const PeerList& peers,
                  GossipRoster* roster,
                  uint64_t incarnation,
                  BlockCallback block);

    void Start(GrpcServer& server);
    void Stop();

    const GossipDiscovery& GetDiscovery() const;
    GossipUsage GetUsage() const;

    /// @return the height of this peer's ledger as it has last told others.
    uint64_t GetToldHeight(const std::string& channel) const;

    /// Sends a verified block to mates. @param source pki-id of the peer that it came from; empty:
    /// an orderer
    void Propagate(const std::string& channel,
                   uint64_t number,
                   const SharedBytes& block,
                   const std::string& source);

    void SetPrivateDataCallback(PrivateDataCallback callback);

    /// @return the peers on @p channel that are alive, and to which no connection has failed since
    /// their last alive message. Fabric presumes the others dead (gossip/comm/comm_impl.go,
    /// sendToEndpoint).
    std::vector<ReachablePeer> GetReachablePeers(const std::string& channel) const;

    /// Sends a message about private data to one peer. @return its nonce, which the answer has too
    uint64_t SendPrivate(const std::string& endpoint, fabric::GossipMessage message);

  private:
    GossipChannel& GetChannel(const std::string& name); //!< of a channel that the peer has joined
    void Receive(const SharedBytes& envelope, const std::shared_ptr<GossipOrigin>& origin);
    void Handle(const SharedBytes& envelope, GossipOrigin& origin);
    void HandleData(const SharedBytes& message, const GossipOrigin& origin);
    void HandlePrivateData(const fabric::GossipMessage& message, const GossipOrigin& origin);
    void HandlePull(const fabric::GossipMessage& message, const GossipOrigin& origin);
    void AskMissingBlocks();
    void SpreadBlocks(const std::string& channel, const GossipChannel::Burst& burst);

    const PeerRuntime& m_runtime;
    const PeerList& m_peers;
    GossipSelf m_self;
    GossipCpu m_cpu;
    std::unique_ptr<GossipComm> m_comm;
    std::unique_ptr<GossipDiscovery> m_discovery;
    BlockCallback m_onBlock;
    PrivateDataCallback m_onPrivateData;
    std::map<std::string, GossipChannel> m_gossip; //!< by channel
};

} // namespace iotledger
} // namespace ns3

#endif /* GOSSIP_SERVICE_H */
