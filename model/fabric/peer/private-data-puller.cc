/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "private-data-puller.h"

#include "peer-channel.h"
#include "peer-runtime.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

bool
IsEndorserOf(const PrivateDataPuller::Request& request, const GossipService::ReachablePeer& peer)
{
    const auto& endorsers = request.endorsers;
    return request.collection->HasOrganization(peer.mspId) &&
           std::find(endorsers.begin(), endorsers.end(), peer.identity) != endorsers.end();
}

PrivateDataId
ReadDigest(const fabric::PvtDataDigest& digest)
{
    return {digest.block_seq(), digest.seq_in_block(), digest.namespace_(), digest.collection()};
}

} // namespace

PrivateDataPuller::PrivateDataPuller(const PeerRuntime& runtime, GossipService* gossip)
    : m_runtime(runtime),
      m_gossip(gossip)
{
}

void
PrivateDataPuller::Fetch(PeerChannel& channel, Requests requests, Done done)
{
    FindMembers(std::make_shared<Pull>(Pull{&channel, std::move(requests), std::move(done)}), 0);
}

void
PrivateDataPuller::FindMembers(const PullPtr& pull, uint32_t polls)
{
    constexpr uint32_t MOST_POLLS = 5; // maxMembershipPollIterations, a second apart
    auto peers =
        m_gossip ? m_gossip->GetReachablePeers(pull->channel->GetName()) : std::vector<Peer>();
    if (peers.empty() && polls + 1 < MOST_POLLS)
    {
        m_runtime.After(Seconds(1), [this, pull, polls] { FindMembers(pull, polls + 1); });
        return;
    }
    uint32_t checks = 0;
    for (auto& peer : peers)
    {
        const auto mayHold = [&peer, &checks](const Requests::value_type& wanted) {
            const bool isEndorser = IsEndorserOf(wanted.second, peer);
            checks += isEndorser ? 0 : 1;
            return isEndorser || wanted.second.collection->AdmitsPeersOf(peer.mspId);
        };
        if (std::any_of(pull->left.begin(), pull->left.end(), mayHold))
        {
            pull->members.push_back(std::move(peer));
        }
    }
    pull->result.hasMembers = !pull->members.empty();
    m_runtime.Shuffle(pull->members);
    m_runtime.Run(pull->channel->collections.DrawMembershipCost(checks),
                  [this, pull] { Assign(pull); });
}

void
PrivateDataPuller::SkipExpiring(Pull& pull) const
{
    for (auto wanted = pull.left.begin(); wanted != pull.left.end();)
    {
        const auto block = wanted->first.block;
        const auto blockToLive = wanted->second.collection->blockToLive;
        const auto isNearExpiry = [&](const Peer& peer) {
            const auto height = peer.height + m_runtime.settings.btlPullMargin;
            return blockToLive > 0 && height >= block && height - block >= blockToLive;
        };
        const bool isSkipped = std::any_of(pull.members.begin(), pull.members.end(), isNearExpiry);
        if (isSkipped)
        {
            pull.result.sets.try_emplace(wanted->first);
        }
        wanted = isSkipped ? pull.left.erase(wanted) : std::next(wanted);
    }
}

void
PrivateDataPuller::Assign(const PullPtr& pull)
{
    SkipExpiring(*pull);
    auto& members = pull->members;
    std::map<std::string, fabric::GossipMessage> messages;
    uint32_t checks = 0;
    pull->awaited = 0;
    for (const auto& wanted : pull->left)
    {
        const auto& request = wanted.second;
        auto holder = std::find_if(members.begin(), members.end(), [&request](const Peer& peer) {
            return IsEndorserOf(request, peer);
        });
        if (holder == members.end())
        {
            holder = std::find_if(members.begin(), members.end(), [&](const Peer& peer) {
                checks++;
                return request.collection->AdmitsPeersOf(peer.mspId);
            });
        }
        if (holder != members.end())
        {
            auto& message = messages[holder->endpoint];
            message.set_channel(pull->channel->GetName());
            auto& digest = *message.mutable_private_req()->add_digests();
            digest.set_tx_id(request.txId);
            digest.set_namespace_(wanted.first.chaincode);
            digest.set_collection(wanted.first.collection);
            digest.set_block_seq(wanted.first.block);
            digest.set_seq_in_block(wanted.first.transaction);
            pull->awaited++;
        }
    }
    if (messages.empty())
    {
        pull->done(pull->result);
        return;
    }
    const auto isAsked = [&messages](const Peer& peer) {
        return messages.count(peer.endpoint) > 0;
    };
    std::erase_if(members, isAsked);
    m_runtime.Run(pull->channel->collections.DrawMembershipCost(checks) +
                      m_runtime.costs.privateWriteSet * static_cast<int64_t>(pull->awaited),
                  [this, pull, messages] { Ask(pull, messages); });
}

void
PrivateDataPuller::Ask(const PullPtr& pull,
                       const std::map<std::string, fabric::GossipMessage>& messages)
{
    for (const auto& [endpoint, message] : messages)
    {
        pull->nonces.push_back(m_gossip->SendPrivate(endpoint, message));
        m_pulls.emplace(pull->nonces.back(), pull);
    }
    const auto responseWaitTime = Seconds(5);
    m_runtime.After(responseWaitTime, [this, nonce = pull->nonces.front()] { EndRound(nonce); });
}

void
PrivateDataPuller::HandleResponse(const fabric::GossipMessage& message)
{
    const auto found = m_pulls.find(message.nonce());
    if (found == m_pulls.end())
    {
        return; // it is late
    }
    auto& pull = *found->second;
    for (const auto& element : message.private_res().elements())
    {
        const auto id = ReadDigest(element.digest());
        if (!element.payload().empty() && pull.left.erase(id) > 0)
        {
            pull.result.sets[id].assign(element.payload().begin(), element.payload().end());
            pull.awaited--;
        }
    }
    if (pull.awaited == 0)
    {
        EndRound(message.nonce());
    }
}

void
PrivateDataPuller::EndRound(uint64_t nonce)
{
    const auto found = m_pulls.find(nonce);
    if (found == m_pulls.end())
    {
        return;
    }
    const auto pull = found->second;
    for (const auto sent : std::exchange(pull->nonces, {}))
    {
        m_pulls.erase(sent);
    }
    Assign(pull);
}

void
PrivateDataPuller::HandleRequest(PeerChannel& channel,
                                 const fabric::GossipMessage& message,
                                 const std::string& mspId,
                                 const GossipService::Reply& reply) const
{
    fabric::GossipMessage answer;
    answer.set_nonce(message.nonce());
    answer.set_channel(message.channel());
    answer.set_tag(fabric::GossipMessage::CHAN_ONLY);
    auto& response = *answer.mutable_private_res();
    for (const auto& digest : message.private_req().digests())
    {
        const auto id = ReadDigest(digest);
        std::vector<std::string> sets;
        if (id.block >= channel.GetHeight())
        {
            sets = channel.kept.transientStore.Find(digest.tx_id(), id.chaincode, id.collection);
        }
        else if (auto committed = channel.kept.privateData.Find(id))
        {
            sets.push_back(std::move(*committed));
        }
        const auto collection = channel.collections.Find(id.chaincode, id.collection);
        if (!sets.empty() && collection && collection->AdmitsPeersOf(mspId))
        {
            auto& element = *response.add_elements();
            *element.mutable_digest() = digest;
            element.mutable_payload()->Add(sets.begin(), sets.end());
        }
    }
    const auto& costs = m_runtime.costs;
    m_runtime.Run(costs.gossipMessage + CostOfBytes(costs.blockByte, answer.ByteSizeLong()) +
                      costs.privateWriteSet * message.private_req().digests_size() +
                      channel.collections.DrawMembershipCost(response.elements_size()),
                  [reply, answer] { reply(answer); });
}

} // namespace iotledger
} // namespace ns3
