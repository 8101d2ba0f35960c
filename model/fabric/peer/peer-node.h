/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_NODE_H
#define PEER_NODE_H

#include "block-committer.h"
#include "block-event-stream.h"
#include "block-intake.h"
#include "blocks-provider.h"
#include "discovery-service.h"
#include "endorser.h"
#include "gateway-service.h"
#include "gossip-service.h"
#include "peer-channel.h"
#include "peer-directory.h"
#include "peer-runtime.h"
#include "private-data-distributor.h"
#include "private-data-puller.h"

#include "ns3/grpc-server.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief All parts of a peer while it runs. Internal.
 */
class PeerNode
{
  public:
    using Ledgers = std::map<std::string, std::shared_ptr<PeerLedger>>;

    PeerNode(std::unique_ptr<PeerRuntime> runtime,
             const Ledgers& ledgers,
             std::shared_ptr<const PeerList> peers,
             std::shared_ptr<GossipRoster> roster,
             const std::vector<FabricEndpoint>& orderers,
             uint64_t incarnation);
    ~PeerNode();

    void Start();

    void Join(const std::string& name, PeerLedger& kept); //!< adds a channel

    /// Ends all work and all connections for good.
    void Stop();
    void ReportCommits(); //!< see FabricPeer::ReportCommits

    ResourceLoad GetPrivateDataLoad() const;             //!< see FabricPeer::GetPrivateDataLoad
    GossipUsage GetGossipUsage() const;                  //!< since it started
    /// See FabricPeer::IsCommitting.
    bool IsCommitting(const std::string& channel, uint64_t block) const;

    uint64_t GetQueuedBytes() const;     //!< [B] of blocks that wait to be verified or validated
    uint64_t GetConnectionBytes() const; //!< [B] of what connections from others hold

  private:
    /// The parts that bring blocks into one channel.
    struct Inflow
    {
        std::unique_ptr<BlockCommitter> committer;
        std::unique_ptr<BlockIntake> intake;
        std::unique_ptr<BlocksProvider> provider;
    };

    std::unique_ptr<GossipService> MakeGossip(uint64_t incarnation); //!< null: it is switched off
    void AddInflow(const std::string& name, PeerChannel& channel);
    void HandleProposal(const SharedBytes& request, const std::shared_ptr<ServedCall>& call);
    void HandlePrivateData(PeerChannel* channel,
                           const fabric::GossipMessage& message,
                           const std::string& mspId,
                           const GossipService::Reply& reply);

    std::unique_ptr<PeerRuntime> m_runtime;
    std::shared_ptr<const PeerList> m_peers;
    std::shared_ptr<GossipRoster> m_roster; //!< null unless membership gossip is a load
    std::vector<FabricEndpoint> m_orderers;
    Endorser::Channels m_channels;
    std::unique_ptr<GossipService> m_gossip;       //!< null: switched off
    PrivateDataDistributor m_distributor;
    PrivateDataPuller m_puller;
    Endorser m_endorser;
    std::unique_ptr<DiscoveryService> m_discovery; //!< null without gossip, which it tells of
    PeerDirectory m_directory;
    GatewayService m_gateway;
    std::shared_ptr<ConcurrencyLimit> m_limit; //!< of proposals
    std::shared_ptr<ConcurrencyLimit> m_deliverLimit;
    std::map<std::string, Inflow> m_inflows; //!< by channel
    Ptr<GrpcServer> m_server;
    bool m_isStarted{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* PEER_NODE_H */
