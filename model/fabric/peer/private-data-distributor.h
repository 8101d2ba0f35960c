/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_DATA_DISTRIBUTOR_H
#define PRIVATE_DATA_DISTRIBUTOR_H

#include "gossip-service.h"

#include "ns3/collection-config.h"
#include "ns3/private-write-set.h"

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
 * @brief Pushes an endorser's private write sets to other members' peers, and stores those that
 * other endorsers push. Internal.
 *
 * Each write set goes to up to maxPeerCount peers that are chosen at random, at first one of each
 * organization. The endorser waits for all of their acknowledgements, for up to PushAckTimeout. It
 * fails if one of the first requiredPeerCount has not answered; no other peer takes its place.
 * Then it writes to its own transient store. Writes that arrive during a sync of that store share
 * the next one, as goleveldb merges them (db_write.go; its limit of 128 KB is left out).
 *
 * Source: Hyperledger Fabric v3.1.4, gossip/privdata/distributor.go, gossip/comm/ack.go,
 * gossip/service/gossip_service.go (DistributePrivateData), gossip/state/state.go
 * (privateDataMessage).
 */
class PrivateDataDistributor
{
  public:
    using Done = std::function<void(const std::string& error)>; //!< empty: it has succeeded

    /// @param gossip null: it is switched off, so a write fails if another of @p peers is a member
    PrivateDataDistributor(const PeerRuntime& runtime,
                           GossipService* gossip,
                           const PeerList& peers);

    /// @param sets of collections that exist, at least one @param done is called from the event
    /// loop
    void Distribute(PeerChannel& channel,
                    const std::string& txId,
                    const std::vector<PrivateWriteSet>& sets,
                    Done done);

    void HandlePush(PeerChannel& channel,
                    const fabric::GossipMessage& message,
                    const GossipService::Reply& reply);
    void HandleAcknowledgement(const fabric::GossipMessage& message);

  private:
    /// The pushes of one transaction.
    struct Distribution
    {
        PeerChannel* channel;
        std::string txId;
        std::vector<PrivateWriteSet> sets;
        uint64_t height; //!< [block] of the ledger at the endorsement
        Done done;
        uint32_t pushes{0};
        uint32_t waiting{0};  //!< pushes that have neither been acknowledged nor timed out
        uint32_t failures{0}; //!< of required pushes
    };

    struct Push
    {
        std::shared_ptr<Distribution> distribution;
        bool isRequired;
    };

    void Start(const std::shared_ptr<Distribution>& distribution);
    /// @return the endpoints of all of @p peers that are members, in the order of choice
    std::vector<std::string> ChoosePeers(const CollectionConfig& collection,
                                         std::vector<GossipService::ReachablePeer> peers) const;
    void Send(const Push& push, const std::string& endpoint, fabric::GossipMessage message);
    void EndPush(uint64_t nonce, bool isAcknowledged);
    void Finish(const std::shared_ptr<Distribution>& distribution);
    static void Fail(const Distribution& distribution, const std::string& reason);
    void Store(PeerChannel& channel,
               const std::string& txId,
               std::vector<PrivateWriteSet> sets,
               uint64_t height,
               std::function<void()> stored);
    void SyncStore();

    const PeerRuntime& m_runtime;
    GossipService* m_gossip;
    const PeerList& m_peers;
    std::map<uint64_t, Push> m_pushes; //!< that wait for their acknowledgements, by nonce

    bool m_isSyncing{false};
    std::vector<std::function<void()>> m_unsynced; //!< what follows each write of the next sync
    uint64_t m_unsyncedBytes{0};                   //!< [B]
};

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_DATA_DISTRIBUTOR_H */
