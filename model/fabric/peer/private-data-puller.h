/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_DATA_PULLER_H
#define PRIVATE_DATA_PULLER_H

#include "gossip-service.h"

#include "ns3/collection-config.h"
#include "ns3/private-data-store.h"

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

class PeerChannel;
class PeerRuntime;

/**
 * @brief Asks other members' peers for private write sets, and answers their requests. Internal.
 *
 * A pull asks one peer for each write set, an endorser if it can, and waits up to 5 s for all of
 * them. A peer leaves out of its answer what it lacks, so that costs the full 5 s. The pull then
 * asks peers that it has not asked yet. It does not ask for what expires within BtlPullMargin
 * blocks of another member's height.
 *
 * Source: Hyperledger Fabric v3.1.4, gossip/privdata/pull.go and dataretriever.go.
 */
class PrivateDataPuller
{
  public:
    struct Request
    {
        std::string txId; //!< empty: only committed write sets will do
        std::shared_ptr<const CollectionConfig> collection;
        std::vector<std::string> endorsers{}; //!< each a SerializedIdentity
    };

    using Requests = std::map<PrivateDataId, Request>;

    struct Result
    {
        /// What holders have sent, several sets if endorsers disagreed; no set if it expires soon.
        std::map<PrivateDataId, std::vector<std::string>> sets;
        bool hasMembers{true}; //!< false: no other member's peer is known to be alive
    };

    using Done = std::function<void(const Result& result)>;

    /// @param gossip null: the peer knows no others
    PrivateDataPuller(const PeerRuntime& runtime, GossipService* gossip);

    /// @param done is called from the event loop
    void Fetch(PeerChannel& channel, Requests requests, Done done);

    /// @param mspId of the peer that asks
    void HandleRequest(PeerChannel& channel,
                       const fabric::GossipMessage& message,
                       const std::string& mspId,
                       const GossipService::Reply& reply) const;
    void HandleResponse(const fabric::GossipMessage& message);

  private:
    using Peer = GossipService::ReachablePeer;

    struct Pull
    {
        PeerChannel* channel;
        Requests left;
        Done done;
        Result result{};
        std::vector<Peer> members{};    //!< that have not been asked yet
        std::vector<uint64_t> nonces{}; //!< of the requests under way
        std::size_t awaited{0};         //!< write sets that these have yet to bring
    };

    using PullPtr = std::shared_ptr<Pull>;

    /// @param polls how often it has looked for other peers so far
    void FindMembers(const PullPtr& pull, uint32_t polls);
    void SkipExpiring(Pull& pull) const;
    void Assign(const PullPtr& pull);
    /// @param messages by endpoint
    void Ask(const PullPtr& pull, const std::map<std::string, fabric::GossipMessage>& messages);
    void EndRound(uint64_t nonce);

    const PeerRuntime& m_runtime;
    GossipService* m_gossip;
    std::map<uint64_t, PullPtr> m_pulls; //!< by the nonces of their requests
};

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_DATA_PULLER_H */
