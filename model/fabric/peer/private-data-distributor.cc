/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "private-data-distributor.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/cause-observer.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

PrivateDataDistributor::PrivateDataDistributor(const PeerRuntime& runtime,
                                               GossipService* gossip,
                                               const PeerList& peers)
    : m_runtime(runtime),
      m_gossip(gossip),
      m_peers(peers)
{
}

void
PrivateDataDistributor::Distribute(PeerChannel& channel,
                                   const std::string& txId,
                                   const std::vector<PrivateWriteSet>& sets,
                                   Done done)
{
    const auto distribution = std::make_shared<Distribution>(
        Distribution{&channel, txId, sets, channel.GetHeight(), std::move(done)});
    // Fabric checks the membership of every known peer for each collection.
    const auto peers = m_gossip ? m_gossip->GetReachablePeers(channel.GetName()).size() : 0;
    m_runtime.Run(
        channel.collections.DrawMembershipCost(static_cast<uint32_t>(peers * sets.size())),
        [this, distribution] { Start(distribution); });
}

void
PrivateDataDistributor::Start(const std::shared_ptr<Distribution>& distribution)
{
    auto& channel = *distribution->channel;
    const auto peers = m_gossip ? m_gossip->GetReachablePeers(channel.GetName())
                                : std::vector<GossipService::ReachablePeer>();
    std::vector<std::pair<CollectionStore::Collection, std::vector<std::string>>> plan;
    for (const auto& set : distribution->sets)
    {
        const auto collection = channel.collections.Find(set.chaincode, set.collection);
        const auto isOtherMember = [this, &collection](const FabricEndpoint& peer) {
            return peer.name != m_runtime.endpoint && collection->AdmitsPeersOf(peer.mspId);
        };
        const auto& listed = m_peers.GetAll();
        if (!m_gossip && collection && std::any_of(listed.begin(), listed.end(), isOtherMember))
        {
            Fail(*distribution,
                 "private data needs fabric.gossip.enabled to reach the other peers of " +
                     set.collection);
            return;
        }
        auto chosen = collection ? ChoosePeers(*collection, peers) : std::vector<std::string>();
        if (collection && chosen.size() < collection->requiredPeerCount)
        {
            Fail(*distribution,
                 Format("could not build private data dissemination plan for chaincode {} and "
                        "collection {}: required to disseminate to at least {} peers, but know of "
                        "only {} eligible peers",
                        set.chaincode,
                        set.collection,
                        collection->requiredPeerCount,
                        chosen.size()));
            return;
        }
        plan.emplace_back(collection, std::move(chosen));
    }
    for (std::size_t i = 0; i < plan.size(); i++)
    {
        const auto& set = distribution->sets[i];
        const auto& [collection, chosen] = plan[i];
        for (std::size_t peer = 0; peer < chosen.size() && peer < collection->maxPeerCount; peer++)
        {
            fabric::GossipMessage message;
            message.set_channel(channel.GetName());
            auto& payload = *message.mutable_private_data()->mutable_payload();
            payload.set_collection_name(set.collection);
            payload.set_namespace_(set.chaincode);
            payload.set_tx_id(distribution->txId);
            payload.set_private_rwset(set.writes);
            payload.set_private_sim_height(distribution->height);
            payload.set_collection_configs(CollectionConfig::Encode({*collection}));
            Send({distribution, peer < collection->requiredPeerCount},
                 chosen[peer],
                 std::move(message));
        }
    }
    if (distribution->pushes == 0)
    {
        Finish(distribution);
    }
}

std::vector<std::string>
PrivateDataDistributor::ChoosePeers(const CollectionConfig& collection,
                                    std::vector<GossipService::ReachablePeer> peers) const
{
    m_runtime.Shuffle(peers);
    std::set<std::string> organizations;
    std::vector<std::string> chosen;
    std::vector<std::string> others;
    for (const auto& peer : peers)
    {
        if (collection.AdmitsPeersOf(peer.mspId))
        {
            (organizations.insert(peer.mspId).second ? chosen : others).push_back(peer.endpoint);
        }
    }
    m_runtime.Shuffle(chosen); // an organization with more peers is no more likely to be first
    chosen.insert(chosen.end(), others.begin(), others.end());
    return chosen;
}

void
PrivateDataDistributor::Send(const Push& push,
                             const std::string& endpoint,
                             fabric::GossipMessage message)
{
    const auto nonce = m_gossip->SendPrivate(endpoint, std::move(message));
    m_pushes.emplace(nonce, push);
    push.distribution->pushes++;
    push.distribution->waiting++;
    if (auto* causes = CauseObserver::Get())
    {
        causes->NameDelay(CauseObserver::Kind::TIMER, "private-data-push");
    }
    m_runtime.After(m_runtime.settings.pushAckTimeout, [this, nonce] { EndPush(nonce, false); });
}

void
PrivateDataDistributor::HandleAcknowledgement(const fabric::GossipMessage& message)
{
    EndPush(message.nonce(), message.ack().error().empty());
}

void
PrivateDataDistributor::EndPush(uint64_t nonce, bool isAcknowledged)
{
    if (const auto ended = m_pushes.extract(nonce))
    {
        const auto& [distribution, isRequired] = ended.mapped();
        distribution->failures += isRequired && !isAcknowledged ? 1 : 0;
        if (--distribution->waiting == 0)
        {
            Finish(distribution);
        }
    }
}

void
PrivateDataDistributor::Finish(const std::shared_ptr<Distribution>& distribution)
{
    if (distribution->failures > 0)
    {
        Fail(*distribution,
             Format("Failed disseminating {} out of {} private dissemination plans",
                    distribution->failures,
                    distribution->pushes));
        return;
    }
    Store(*distribution->channel,
          distribution->txId,
          std::move(distribution->sets),
          distribution->height,
          [distribution] { distribution->done(""); });
}

void
PrivateDataDistributor::Fail(const Distribution& distribution, const std::string& reason)
{
    distribution.done(Format("failed to distribute private collection, txID {}, channel {}: {}",
                             distribution.txId,
                             distribution.channel->GetName(),
                             reason));
}

void
PrivateDataDistributor::HandlePush(PeerChannel& channel,
                                   const fabric::GossipMessage& message,
                                   const GossipService::Reply& reply)
{
    const auto& payload = message.private_data().payload();
    if (payload.private_rwset().empty())
    {
        return;
    }
    fabric::GossipMessage answer;
    answer.set_nonce(message.nonce());
    answer.mutable_ack();
    Store(channel,
          payload.tx_id(),
          {{payload.namespace_(), payload.collection_name(), payload.private_rwset()}},
          payload.private_sim_height(),
          [this, reply, answer] {
              m_runtime.Run(m_runtime.costs.gossipMessage, [reply, answer] { reply(answer); });
          });
}

void
PrivateDataDistributor::Store(PeerChannel& channel,
                              const std::string& txId,
                              std::vector<PrivateWriteSet> sets,
                              uint64_t height,
                              std::function<void()> stored)
{
    const auto& costs = m_runtime.costs;
    uint64_t bytes = 0;
    for (const auto& set : sets)
    {
        bytes += set.writes.size();
    }
    const auto cost = costs.privateWriteSet * static_cast<int64_t>(sets.size()) +
                      CostOfBytes(costs.commitByte, bytes);
    auto keep = [&channel, txId, sets = std::move(sets), height, stored = std::move(stored)] {
        for (const auto& set : sets)
        {
            channel.kept.transientStore.Add(txId, set, height);
            channel.kept.privateData.NoteKeys(set.writes);
        }
        stored();
    };
    m_runtime.Run(cost, [this, bytes, keep = std::move(keep)] {
        m_unsyncedBytes += bytes + m_runtime.costs.indexEntryBytes;
        auto& next = m_unsynced.emplace_back(keep);
        if (!m_isSyncing)
        {
            SyncStore();
        }
        else if (auto* causes = CauseObserver::Get())
        {
            causes->Defer("wait for the transient store", next);
        }
    });
}

void
PrivateDataDistributor::SyncStore()
{
    m_isSyncing = !m_unsynced.empty();
    if (!m_isSyncing)
    {
        return;
    }
    const auto synced = [this, writes = std::exchange(m_unsynced, {})] {
        SyncStore();
        for (const auto& next : writes)
        {
            next();
        }
    };
    m_runtime.Sync(std::exchange(m_unsyncedBytes, 0),
                   [this, synced] { m_runtime.RunAfterSync(Time(), synced); });
}

} // namespace iotledger
} // namespace ns3
