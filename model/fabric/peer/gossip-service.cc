/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-service.h"

#include "fabric-msp.pb.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// The stream that this peer opens to another one when it has something to send.
struct GossipService::Link
{
    FabricEndpoint remote;
    Ptr<GrpcClient> client;
    Ptr<GrpcStream> stream; //!< null: none
    Time broken{Seconds(-1)};       //!< when a stream last ended with an error
    Time brokenBefore{Seconds(-1)}; //!< when the one before it did
};

GossipService::GossipService(const PeerRuntime& runtime,
                             const Channels& channels,
                             const std::vector<FabricEndpoint>& peers,
                             uint64_t incarnation,
                             BlockCallback block)
    : m_runtime(runtime),
      m_channels(channels),
      m_onBlock(std::move(block)),
      m_endpoint(runtime.environment.name + ":" + std::to_string(FabricPeerSettings::PORT)),
      m_incarnation(incarnation)
{
    const auto& identity = runtime.environment.signer->GetIdentity();
    m_mspId = identity.GetMspId();
    fabric::SerializedIdentity serialized;
    DecodeMessage(serialized, identity.Serialize());
    m_pkiId = Sha256({serialized.mspid(), serialized.id_bytes()});
    for (const auto& peer : peers)
    {
        m_links[peer.name] = std::make_unique<Link>(Link{peer, nullptr, nullptr});
    }
}

GossipService::~GossipService()
{
    for (const auto& [endpoint, link] : m_links)
    {
        if (link->client)
        {
            link->client->Close();
        }
    }
}

void
GossipService::Start(GrpcServer& server)
{
    const auto& settings = m_runtime.settings;
    server.Handle("/gossip.Gossip/GossipStream",
                  m_runtime.Guard([this](Ptr<GrpcStream> stream) { Accept(stream); }));
    m_runtime.After(Time(), [this] { Reconnect(); });
    m_runtime.Every(settings.aliveInterval, [this] {
        m_membership.Expire(Simulator::Now() - m_runtime.settings.aliveExpiration);
        SendAlive();
    });
    m_runtime.Every(settings.reconnectInterval, [this] { Reconnect(); });
    m_runtime.Every(settings.stateInfoInterval, [this] { SendStates(); });
    m_runtime.Every(settings.stateInfoInterval, [this] { AskStates(); });
    if (settings.isBlockGossipEnabled)
    {
        m_runtime.Every(settings.pullInterval, [this] { AskMissingBlocks(); });
    }
}

std::vector<GossipService::ChannelPeer>
GossipService::GetPeers(const std::string& channel) const
{
    std::vector<ChannelPeer> peers;
    for (const auto& pkiId : m_membership.GetAlive())
    {
        if (const auto* state = m_membership.FindState(channel, pkiId))
        {
            const auto* member = m_membership.Find(pkiId);
            peers.push_back({member->endpoint, member->mspId, state->height, state->chaincodes});
        }
    }
    return peers;
}

uint64_t
GossipService::GetToldHeight(const std::string& channel) const
{
    const auto gossip = m_gossip.find(channel);
    return gossip == m_gossip.end() ? 1 : gossip->second.GetToldHeight();
}

std::vector<GossipService::SignedPeer>
GossipService::GetSignedPeers(const std::string& channel) const
{
    std::vector<SignedPeer> peers;
    const auto gossip = m_gossip.find(channel);
    for (const auto& [pkiId, alive] : m_alive)
    {
        const bool isOwn = pkiId == m_pkiId;
        const auto* known = m_membership.FindState(channel, pkiId);
        const auto* state = gossip == m_gossip.end() ? nullptr : gossip->second.FindState(pkiId);
        if (!state || (!isOwn && !known))
        {
            continue;
        }
        SignedPeer peer;
        peer.mspId = isOwn ? m_mspId : m_membership.Find(pkiId)->mspId;
        peer.chaincodes = isOwn ? m_channels.at(channel)->kept.names : known->chaincodes;
        *peer.peer.mutable_state_info() = *state;
        *peer.peer.mutable_membership_info() = alive;
        peer.peer.set_identity(
            isOwn ? m_runtime.environment.signer->GetIdentity().Serialize().ToString()
                  : m_membership.Find(pkiId)->identity);
        peers.push_back(std::move(peer));
    }
    return peers;
}

void
GossipService::Propagate(const std::string& channel,
                         uint64_t number,
                         const SharedBytes& block,
                         const std::string& source)
{
    GetChannel(channel).Propagate(number, block, source);
}

void
GossipService::SetPrivateDataCallback(PrivateDataCallback callback)
{
    m_onPrivateData = std::move(callback);
}

std::vector<GossipService::ReachablePeer>
GossipService::GetReachablePeers(const std::string& channel) const
{
    std::vector<ReachablePeer> peers;
    for (const auto& pkiId : m_membership.GetAlive())
    {
        const auto* state = m_membership.FindState(channel, pkiId);
        const auto* member = m_membership.Find(pkiId);
        const auto link = m_links.find(member->endpoint);
        // The first error only closes the connection; the second is that of connecting again.
        if (state && link != m_links.end() && link->second->brokenBefore < member->heard)
        {
            peers.push_back({member->endpoint, member->mspId, member->identity, state->height});
        }
    }
    return peers;
}

uint64_t
GossipService::SendPrivate(const std::string& endpoint, fabric::GossipMessage message)
{
    auto& link = *m_links.at(endpoint);
    if (link.client && !link.stream && !link.client->IsConnected())
    {
        std::exchange(link.client, nullptr)->Close(); // Fabric's gossip dials without a back-off
    }
    message.set_tag(fabric::GossipMessage::CHAN_ONLY);
    message.set_nonce(m_incarnation + ++m_sequence); // about as long as Fabric's random number
    Time cost;
    SendTo(endpoint, EncodeMessage(Sign(message, cost)));
    return message.nonce();
}

GossipChannel&
GossipService::GetChannel(const std::string& name)
{
    return m_gossip
        .try_emplace(name,
                     m_runtime,
                     *m_channels.at(name),
                     [this, name](const GossipChannel::Burst& burst) { SpreadBlocks(name, burst); })
        .first->second;
}

void
GossipService::Accept(Ptr<GrpcStream> stream)
{
    const Origin origin{[this, stream](const fabric::GossipMessage& message) {
                            Time cost;
                            stream->Send(EncodeMessage(Sign(message, cost)));
                        },
                        std::make_shared<std::string>(),
                        "",
                        std::make_shared<std::string>()};
    stream->SetMessageCallback(
        m_runtime.Guard([this, origin](const SharedBytes& message) { Receive(message, origin); }));
    stream->SetCloseSendCallback([stream] { stream->End({GrpcCode::OK, ""}); });
}

void
GossipService::Receive(const SharedBytes& bytes, const Origin& origin)
{
    fabric::GossipEnvelope envelope;
    fabric::GossipMessage message;
    if (!DecodeMessage(envelope, bytes) || !DecodeMessage(message, envelope.payload()))
    {
        return;
    }
    if (message.has_alive_msg() && origin.mspId && origin.mspId->empty())
    {
        fabric::SerializedIdentity identity; // it stands for the handshake
        DecodeMessage(identity, message.alive_msg().identity());
        *origin.mspId = identity.mspid();
    }
    if (message.has_data_msg())
    {
        HandleData(message, origin); // blocks have a cost of their own
        return;
    }
    m_runtime.Run(m_runtime.costs.gossipMessage,
                  [this, envelope, message, origin] { Handle(envelope, message, origin); });
}

void
GossipService::Handle(const fabric::GossipEnvelope& envelope,
                      const fabric::GossipMessage& message,
                      const Origin& origin)
{
    switch (message.content_case())
    {
    case fabric::GossipMessage::kAliveMsg:
        HandleAlive(envelope, message.alive_msg(), origin);
        break;
    case fabric::GossipMessage::kMemReq:
        HandleMembershipRequest(message.mem_req(), origin);
        break;
    case fabric::GossipMessage::kMemRes:
        HandleMembership(message.mem_res(), origin);
        break;
    case fabric::GossipMessage::kStateInfo:
        HandleState(envelope, message.state_info(), origin);
        break;
    case fabric::GossipMessage::kStateInfoPullReq:
        HandleStateRequest(message.state_info_pull_req(), origin);
        break;
    case fabric::GossipMessage::kStateSnapshot:
        HandleSnapshot(message.state_snapshot(), origin);
        break;
    case fabric::GossipMessage::kAck:
    case fabric::GossipMessage::kPrivateData:
    case fabric::GossipMessage::kPrivateReq:
    case fabric::GossipMessage::kPrivateRes:
        HandlePrivateData(message, origin);
        break;
    default:
        HandlePull(message, origin);
    }
}

void
GossipService::HandleAlive(const fabric::GossipEnvelope& envelope,
                           const fabric::AliveMessage& alive,
                           const Origin& origin)
{
    const auto pkiId = alive.membership().pki_id();
    GossipMembership::Member member;
    member.endpoint = alive.membership().endpoint();
    member.made = {alive.timestamp().inc_num(), alive.timestamp().seq_num()};
    member.heard = Simulator::Now();
    member.identity = alive.identity();
    fabric::SerializedIdentity identity;
    if (!DecodeMessage(identity, alive.identity()) ||
        Sha256({identity.mspid(), identity.id_bytes()}) != pkiId)
    {
        return;
    }
    if (origin.pkiId->empty() && (origin.endpoint.empty() || origin.endpoint == member.endpoint))
    {
        *origin.pkiId = pkiId; // the peer at the other end introduces itself first
    }
    if (pkiId == m_pkiId || !m_membership.IsNews(pkiId, member.made))
    {
        return;
    }
    member.mspId = identity.mspid();
    Time cost;
    const bool isGenuine = Verify(alive.identity(), envelope, cost);
    m_runtime.Run(cost, [this, isGenuine, pkiId, member, envelope, source = *origin.pkiId] {
        if (isGenuine && m_membership.Hear(pkiId, member))
        {
            m_alive[pkiId] = envelope;
            SpreadNews(envelope, pkiId, source);
        }
    });
}

void
GossipService::HandleState(const fabric::GossipEnvelope& envelope,
                           const fabric::StateInfo& info,
                           const Origin& origin)
{
    const auto pkiId = info.pki_id();
    const auto channel = FindChannel(info.channel_mac(), pkiId);
    const auto* member = m_membership.Find(pkiId);
    GossipMembership::State state;
    state.made = {info.timestamp().inc_num(), info.timestamp().seq_num()};
    if (channel.empty() || !member || !m_membership.IsStateNews(channel, pkiId, state.made))
    {
        return; // the peer is not known yet; its next message will do
    }
    state.height = info.properties().ledger_height();
    for (const auto& chaincode : info.properties().chaincodes())
    {
        state.chaincodes.push_back(chaincode.name());
    }
    Time cost;
    const bool isGenuine = Verify(member->identity, envelope, cost);
    m_runtime.Run(cost, [this, isGenuine, channel, pkiId, state, envelope, source = *origin.pkiId] {
        if (isGenuine && m_membership.HearState(channel, pkiId, state))
        {
            GetChannel(channel).KeepState(pkiId, envelope);
            SpreadNews(envelope, pkiId, source);
        }
    });
}

void
GossipService::HandleSnapshot(const fabric::StateInfoSnapshot& snapshot, const Origin& origin)
{
    for (const auto& element : snapshot.elements())
    {
        fabric::GossipMessage message;
        if (DecodeMessage(message, element.payload()) && message.has_state_info() &&
            message.state_info().pki_id() != m_pkiId)
        {
            HandleState(element, message.state_info(), origin);
        }
    }
}

void
GossipService::HandleMembership(const fabric::MembershipResponse& response, const Origin& origin)
{
    for (const auto& alive : response.alive())
    {
        fabric::GossipMessage message;
        if (DecodeMessage(message, alive.payload()) && message.has_alive_msg())
        {
            HandleAlive(alive, message.alive_msg(), origin);
        }
    }
}

void
GossipService::HandleData(const fabric::GossipMessage& message, const Origin& origin)
{
    const auto* sender = m_membership.Find(*origin.pkiId);
    if (m_channels.count(message.channel()) == 0 || !sender || sender->mspId != m_mspId)
    {
        return; // blocks are for mates only
    }
    const auto& payload = message.data_msg().payload();
    m_onBlock(message.channel(),
              payload.seq_num(),
              SharedBytes(std::string_view(payload.data())),
              *origin.pkiId);
}

void
GossipService::HandleMembershipRequest(const fabric::MembershipRequest& request,
                                       const Origin& origin)
{
    fabric::GossipMessage self;
    const auto& about = request.self_information();
    if (DecodeMessage(self, about.payload()) && self.has_alive_msg())
    {
        HandleAlive(about, self.alive_msg(), origin);
    }
    fabric::GossipMessage answer;
    answer.set_tag(fabric::GossipMessage::EMPTY);
    answer.mutable_mem_res();
    for (const auto& [pkiId, alive] : m_alive)
    {
        *answer.mutable_mem_res()->add_alive() = alive;
    }
    origin.reply(answer);
}

void
GossipService::HandleStateRequest(const fabric::StateInfoPullRequest& request, const Origin& origin)
{
    const auto channel = FindChannel(request.channel_mac(), *origin.pkiId);
    const auto snapshot = channel.empty() ? std::nullopt : GetChannel(channel).MakeSnapshot();
    if (snapshot)
    {
        origin.reply(*snapshot);
    }
}

void
GossipService::HandlePrivateData(const fabric::GossipMessage& message, const Origin& origin)
{
    const auto channel = m_channels.find(message.channel());
    if (channel != m_channels.end() || message.has_ack())
    {
        m_onPrivateData(message.has_ack() ? nullptr : channel->second.get(),
                        message,
                        origin.mspId ? *origin.mspId : std::string(),
                        origin.reply);
    }
}

void
GossipService::HandlePull(const fabric::GossipMessage& message, const Origin& origin)
{
    if (m_channels.count(message.channel()) == 0)
    {
        return;
    }
    if (const auto answer = GetChannel(message.channel()).AnswerPull(message))
    {
        origin.reply(*answer);
    }
    for (const auto& envelope : message.data_update().data())
    {
        fabric::GossipMessage data;
        if (DecodeMessage(data, envelope.payload()) && data.has_data_msg())
        {
            HandleData(data, origin);
        }
    }
}

void
GossipService::SendAlive()
{
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::EMPTY);
    auto& alive = *message.mutable_alive_msg();
    alive.mutable_membership()->set_endpoint(m_endpoint);
    alive.mutable_membership()->set_pki_id(m_pkiId);
    alive.mutable_timestamp()->set_inc_num(m_incarnation);
    alive.mutable_timestamp()->set_seq_num(++m_sequence);
    alive.set_identity(m_runtime.environment.signer->GetIdentity().Serialize().ToString());
    Time cost;
    m_alive[m_pkiId] = Sign(message, cost);
    m_runtime.Run(cost, [this] { SpreadNews(m_alive[m_pkiId], m_pkiId, ""); });
}

void
GossipService::SendStates()
{
    for (const auto& [name, channel] : m_channels)
    {
        auto& gossip = GetChannel(name);
        if (!gossip.HasGrown())
        {
            continue; // nothing new (channel.go, shouldGossipStateInfo)
        }
        Time cost;
        const auto state = Sign(gossip.MakeStateInfo(m_pkiId, {m_incarnation, ++m_sequence}), cost);
        gossip.KeepState(m_pkiId, state);
        m_runtime.Run(cost, [this, state] { SpreadNews(state, m_pkiId, ""); });
    }
}

void
GossipService::AskStates()
{
    for (const auto& [name, channel] : m_channels)
    {
        fabric::GossipMessage message;
        message.set_tag(fabric::GossipMessage::CHAN_OR_ORG);
        message.mutable_state_info_pull_req()->set_channel_mac(Sha256({m_pkiId, name}));
        Time cost;
        const auto bytes = EncodeMessage(Sign(message, cost));
        for (const auto& pkiId : PickPeers([](const std::string&) { return true; }))
        {
            SendTo(m_membership.Find(pkiId)->endpoint, bytes);
        }
    }
}

void
GossipService::AskMissingBlocks()
{
    for (const auto& [name, channel] : m_channels)
    {
        Time cost;
        const auto bytes = EncodeMessage(Sign(GetChannel(name).MakeHello(++m_sequence), cost));
        for (const auto& pkiId : PickPeers([this](const std::string& candidate) {
                 return m_membership.Find(candidate)->mspId == m_mspId;
             }))
        {
            SendTo(m_membership.Find(pkiId)->endpoint, bytes);
        }
    }
}

void
GossipService::Reconnect()
{
    if (m_alive.count(m_pkiId) == 0)
    {
        SendAlive();
    }
    // Peers that are not known to be alive are asked for the members that they know. The answer
    // tells that they are alive.
    fabric::GossipMessage request;
    request.set_tag(fabric::GossipMessage::EMPTY);
    *request.mutable_mem_req()->mutable_self_information() = m_alive[m_pkiId];
    fabric::GossipEnvelope envelope;
    envelope.set_payload(request.SerializeAsString());
    std::set<std::string> alive;
    for (const auto& pkiId : m_membership.GetAlive())
    {
        alive.insert(m_membership.Find(pkiId)->endpoint);
    }
    for (const auto& [endpoint, link] : m_links)
    {
        if (alive.count(endpoint) == 0)
        {
            SendTo(endpoint, EncodeMessage(envelope));
        }
    }
}

void
GossipService::SpreadBlocks(const std::string& channel, const GossipChannel::Burst& burst)
{
    const auto mates = PickPeers([this, &channel](const std::string& pkiId) {
        return m_membership.Find(pkiId)->mspId == m_mspId &&
               m_membership.FindState(channel, pkiId) != nullptr;
    });
    for (const auto& [envelope, source] : burst)
    {
        for (const auto& pkiId : mates)
        {
            if (pkiId != source)
            {
                SendTo(m_membership.Find(pkiId)->endpoint, envelope);
            }
        }
    }
}

fabric::GossipEnvelope
GossipService::Sign(const fabric::GossipMessage& message, Time& cost) const
{
    fabric::GossipEnvelope envelope;
    envelope.set_payload(message.SerializeAsString());
    if (message.has_alive_msg() || message.has_state_info())
    {
        const auto signature =
            m_runtime.environment.signer->Sign(SharedBytes(std::string_view(envelope.payload())));
        envelope.set_signature(signature.value.ToString());
        cost += signature.cost;
    }
    return envelope;
}

bool
GossipService::Verify(const std::string& identity,
                      const fabric::GossipEnvelope& envelope,
                      Time& cost)
{
    for (const auto& [name, channel] : m_channels) // one must know the signer's organisation
    {
        const auto verdict = channel->Verify({SharedBytes(std::string_view(identity)),
                                              SharedBytes(std::string_view(envelope.payload())),
                                              SharedBytes(std::string_view(envelope.signature()))},
                                             MspManager::NO_TIME);
        cost += verdict.cost;
        if (verdict.identity)
        {
            return true;
        }
    }
    return false;
}

std::string
GossipService::FindChannel(const std::string& mac, const std::string& pkiId) const
{
    for (const auto& [name, channel] : m_channels)
    {
        if (Sha256({pkiId, name}) == mac)
        {
            return name;
        }
    }
    return {};
}

std::vector<std::string>
GossipService::PickPeers(std::function<bool(const std::string&)> fits) const
{
    std::vector<std::string> picked;
    for (auto& pkiId : m_membership.GetAlive())
    {
        if (fits(pkiId))
        {
            picked.push_back(std::move(pkiId));
        }
    }
    m_runtime.Shuffle(picked);
    picked.resize(std::min<std::size_t>(picked.size(), m_runtime.settings.propagationPeers));
    return picked;
}

void
GossipService::SendTo(const std::string& endpoint, const SharedBytes& envelope)
{
    const auto found = m_links.find(endpoint);
    if (found == m_links.end())
    {
        return; // gossip tells of a peer whose address was not given
    }
    auto& link = *found->second;
    if (!link.client)
    {
        link.client = m_runtime.Connect(link.remote);
    }
    if (!link.stream)
    {
        link.stream = link.client->Open("/gossip.Gossip/GossipStream");
        const Origin origin{[this, &link](const fabric::GossipMessage& message) {
                                Time cost;
                                if (link.stream)
                                {
                                    link.stream->Send(EncodeMessage(Sign(message, cost)));
                                }
                            },
                            std::make_shared<std::string>(),
                            endpoint};
        link.stream->SetMessageCallback(m_runtime.Guard(
            [this, origin](const SharedBytes& message) { Receive(message, origin); }));
        link.stream->SetEndedCallback(
            m_runtime.Guard([&link, opened = Simulator::Now()](const GrpcStatus& status) {
                link.stream = nullptr;
                if (!status.IsOk() && Simulator::Now() > opened) // not by a back-off
                {
                    link.brokenBefore = std::exchange(link.broken, Simulator::Now());
                }
            }));
        const auto own = m_alive.find(m_pkiId);
        if (own != m_alive.end())
        {
            link.stream->Send(EncodeMessage(own->second));
        }
    }
    m_runtime.Run(m_runtime.costs.gossipMessage +
                      CostOfBytes(m_runtime.costs.blockByte, envelope.GetSize()),
                  [&link, envelope] {
                      if (link.stream)
                      {
                          link.stream->Send(envelope);
                      }
                  });
}

void
GossipService::SpreadNews(const fabric::GossipEnvelope& envelope,
                          const std::string& about,
                          const std::string& source)
{
    const auto bytes = EncodeMessage(envelope);
    for (const auto& pkiId : PickPeers([](const std::string&) { return true; }))
    {
        if (pkiId != about && pkiId != source)
        {
            SendTo(m_membership.Find(pkiId)->endpoint, bytes);
        }
    }
}

} // namespace iotledger
} // namespace ns3
