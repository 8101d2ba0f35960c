/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PEER_DIRECTORY_H
#define PEER_DIRECTORY_H

#include "endorser.h"
#include "gossip-service.h"

#include "ns3/fabric-environment.h"
#include "ns3/grpc-client.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PeerRuntime;

/**
 * @brief The endorsers and orderers that a gateway knows, best first, and how it calls them.
 * Internal.
 *
 * Peer 0 is the gateway's own, which it calls without the network. The peers of an organisation are
 * sorted by ledger height, as gossip last told it. Among equals the gateway's own peer is first,
 * and the others are in random order. Without gossip all peers count as equally high.
 *
 * A call to another peer that fails, for whatever reason, costs the connection to that peer, and so
 * all calls on it. A peer that answers with a refusal of the chaincode has not failed.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/pkg/gateway/registry.go.
 */
class PeerDirectory
{
  public:
    using Groups = std::map<std::string, std::vector<uint32_t>>; //!< peers by MSP, best first

    PeerDirectory(const PeerRuntime& runtime,
                  const Endorser::Channels& channels,
                  Endorser& own,
                  const GossipService* gossip,
                  const PeerList& peers,
                  const std::vector<FabricEndpoint>& orderers);
    ~PeerDirectory();

    /// @return the peers of @p channel that have @p chaincode.
    Groups FindEndorsers(const std::string& channel, const std::string& chaincode) const;

    /// @return the ledger height of each other peer, as gossip last told it; 0 if it is not known.
    std::vector<uint64_t> GetHeights(const std::string& channel) const;

    /// An endorser's answer, judged as Fabric's gateway does (responseStatus).
    struct Answer
    {
        GrpcCode code{GrpcCode::OK};
        std::string message;
        bool isRetried{false}; //!< whether Evaluate tries another peer
        fabric::ProposalResponse response;
    };

    using Answered = std::function<void(const Answer& answer)>;

    /// Has a peer process a proposal. The event loop calls @p answered.
    void Process(uint32_t peer, const fabric::SignedProposal& proposal, Answered answered);

    const std::vector<FabricEndpoint>& GetOrderers() const; //!< of all channels

    /// Opens a Broadcast call at an orderer. @param timeout of the call; zero: none
    Ptr<GrpcStream> Broadcast(uint32_t orderer, Time timeout);

    const std::string& GetPeerName(uint32_t peer) const;
    const FabricEndpoint& GetEndpoint(uint32_t peer) const;
    const std::string& GetMsp() const; //!< of the own peer

  private:
    struct Remote
    {
        Ptr<GrpcClient> client;             //!< null: there is no connection
        std::map<uint64_t, Answered> calls; //!< proposals under way, by number
    };

    struct Candidate
    {
        uint32_t peer;
        uint64_t height; //!< [block]
    };

    GrpcClient& GetClient(Remote& remote, const FabricEndpoint& endpoint) const;
    void HandleAnswer(Remote& remote,
                      uint64_t call,
                      const GrpcStatus& status,
                      const SharedBytes& message);
    /// Closes the connection to a peer. The calls on it end as unanswered.
    void Disconnect(Remote& remote);
    std::map<std::string, std::vector<Candidate>> FindCandidates(
        const std::string& channel,
        const std::string& chaincode) const; //!< by MSP, in any order
    static Answer Judge(const Endorser::Outcome& outcome);

    const PeerRuntime& m_runtime;
    const Endorser::Channels& m_channels;
    Endorser& m_own;
    const GossipService* m_gossip; //!< null: switched off
    FabricEndpoint m_self;
    const PeerList& m_list;             //!< a peer's number is its place there, plus 1
    std::map<uint32_t, Remote> m_peers; //!< those that have been called, by number
    std::vector<Remote> m_orderers;
    std::vector<FabricEndpoint> m_ordererEndpoints; //!< in the order of m_orderers
    uint64_t m_calls{0}; //!< to other peers so far
};

} // namespace iotledger
} // namespace ns3

#endif /* PEER_DIRECTORY_H */
