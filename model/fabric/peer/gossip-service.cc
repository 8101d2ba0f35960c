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
#include "ns3/class-log.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/protobuf-coding.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(GossipService);

namespace
{

constexpr uint32_t GOSSIP_PAYLOAD = fabric::GossipEnvelope::kPayloadFieldNumber;
constexpr uint32_t GOSSIP_SIGNATURE = fabric::GossipEnvelope::kSignatureFieldNumber;
constexpr uint32_t GOSSIP_ALIVE = fabric::GossipMessage::kAliveMsgFieldNumber;
constexpr uint32_t GOSSIP_DATA = fabric::GossipMessage::kDataMsgFieldNumber;
constexpr uint32_t GOSSIP_STATE = fabric::GossipMessage::kStateInfoFieldNumber;
constexpr uint32_t GOSSIP_SNAPSHOT = fabric::GossipMessage::kStateSnapshotFieldNumber;

/// @return the field of @p message that @p path leads to; empty if it is missing or malformed.
std::string_view
PeekField(std::string_view message, std::initializer_list<uint32_t> path)
{
    return FindProtoBytes(message, path).value_or("");
}

/// @return the encoded GossipMessage in @p envelope; empty if there is none.
std::string_view
PeekGossip(const SharedBytes& envelope)
{
    const auto* head = reinterpret_cast<const char*>(envelope.GetHead());
    return PeekField({head, envelope.GetHeadSize()}, {GOSSIP_PAYLOAD});
}

/// @return whether @p bytes are such a message as @p message, which is read off them.
bool
DecodeGossip(google::protobuf::MessageLite& message, std::string_view bytes)
{
    return message.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
}

/// @return an envelope with @p message and no signature.
SharedBytes
WrapGossip(const fabric::GossipMessage& message)
{
    return ProtobufWriter().Bytes(GOSSIP_PAYLOAD, EncodeMessage(message)).Take();
}

} // namespace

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
    IOT_LOG_INFO(GossipService, m_runtime.environment.name << " joins the gossip");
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
        DecodeMessage(*peer.peer.mutable_state_info(), *state);
        DecodeMessage(*peer.peer.mutable_membership_info(), alive);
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
    SendTo(endpoint, WrapGossip(message));
    return message.nonce();
}

GossipChannel&
GossipService::GetChannel(const std::string& name)
{
    if (const auto found = m_gossip.find(name); found != m_gossip.end())
    {
        return found->second;
    }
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
    Listen(*stream, {[stream](const SharedBytes& envelope) { stream->Send(envelope); }});
    stream->SetCloseSendCallback([stream] { stream->End({GrpcCode::OK, ""}); });
}

void
GossipService::Listen(GrpcStream& stream, Origin origin)
{
    stream.SetMessageCallback(
        m_runtime.Guard([this, shared = std::make_shared<Origin>(std::move(origin))](
                            const SharedBytes& envelope) { Receive(envelope, shared); }));
}

void
GossipService::Receive(const SharedBytes& envelope, const std::shared_ptr<Origin>& origin)
{
    const auto message = PeekGossip(envelope);
    if (message.empty())
    {
        return;
    }
    if (origin->endpoint.empty() && origin->mspId.empty()) // an alive message is the handshake
    {
        origin->mspId = PeekField(message,
                                  {GOSSIP_ALIVE,
                                   fabric::AliveMessage::kIdentityFieldNumber,
                                   fabric::SerializedIdentity::kMspidFieldNumber});
    }
    if (!PeekField(message, {GOSSIP_DATA}).empty())
    {
        HandleData(message, *origin); // blocks have a cost of their own
        return;
    }
    m_runtime.Run(m_runtime.costs.gossipMessage,
                  [this, envelope, origin] { Handle(envelope, *origin); });
}

void
GossipService::Handle(const SharedBytes& envelope, Origin& origin)
{
    const auto bytes = PeekGossip(envelope);
    if (!PeekField(bytes, {GOSSIP_ALIVE}).empty())
    {
        HandleAlive(envelope, origin);
        return;
    }
    if (!PeekField(bytes, {GOSSIP_STATE}).empty())
    {
        HandleState(envelope, origin);
        return;
    }
    const auto snapshot = ShareProtoBytes(envelope, {GOSSIP_PAYLOAD, GOSSIP_SNAPSHOT});
    if (snapshot && !snapshot->IsEmpty())
    {
        for (const auto& state : ReadProtoRepeated(*snapshot))
        {
            HandleState(state, origin);
        }
        return;
    }
    fabric::GossipMessage message;
    if (!DecodeGossip(message, bytes))
    {
        return;
    }
    switch (message.content_case())
    {
    case fabric::GossipMessage::kMemReq:
        HandleMembershipRequest(message.mem_req(), origin);
        break;
    case fabric::GossipMessage::kMemRes:
        for (const auto& alive : message.mem_res().alive())
        {
            HandleAlive(EncodeMessage(alive), origin);
        }
        break;
    case fabric::GossipMessage::kStateInfoPullReq:
        HandleStateRequest(message.state_info_pull_req(), origin);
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
GossipService::HandleAlive(const SharedBytes& envelope, Origin& origin)
{
    const auto bytes = PeekField(PeekGossip(envelope), {GOSSIP_ALIVE});
    const auto kept = m_alive.find(PeekField(
        bytes,
        {fabric::AliveMessage::kMembershipFieldNumber, fabric::GossipMember::kPkiIdFieldNumber}));
    if (!origin.pkiId.empty() && kept != m_alive.end() && kept->second == envelope)
    {
        return;
    }
    fabric::AliveMessage alive;
    fabric::SerializedIdentity identity;
    if (!DecodeGossip(alive, bytes) || !DecodeMessage(identity, alive.identity()))
    {
        return;
    }
    const auto& pkiId = alive.membership().pki_id();
    const auto* known = m_membership.Find(pkiId);
    if (!(known && known->identity == alive.identity()) &&
        Sha256({identity.mspid(), identity.id_bytes()}) != pkiId)
    {
        return;
    }
    GossipMembership::Member member;
    member.endpoint = alive.membership().endpoint();
    member.made = {alive.timestamp().inc_num(), alive.timestamp().seq_num()};
    if (origin.pkiId.empty() && (origin.endpoint.empty() || origin.endpoint == member.endpoint))
    {
        origin.pkiId = pkiId; // the peer at the other end introduces itself first
    }
    if (pkiId == m_pkiId || !m_membership.IsNews(pkiId, member.made))
    {
        return;
    }
    member.heard = Simulator::Now();
    member.mspId = identity.mspid();
    member.identity = std::move(*alive.mutable_identity());
    Time cost;
    const bool isGenuine = Verify(member.identity, envelope, cost);
    m_runtime.Run(
        cost,
        [this, isGenuine, pkiId, member = std::move(member), envelope, source = origin.pkiId] {
            if (isGenuine && m_membership.Hear(pkiId, member))
            {
                m_alive[pkiId] = envelope;
                SpreadNews(envelope, pkiId, source);
            }
        });
}

void
GossipService::HandleState(const SharedBytes& envelope, const Origin& origin)
{
    const auto bytes = PeekField(PeekGossip(envelope), {GOSSIP_STATE});
    const auto about = PeekField(bytes, {fabric::StateInfo::kPkiIdFieldNumber});
    for (const auto& [name, gossip] : m_gossip)
    {
        if (const auto* kept = gossip.FindState(about); kept && *kept == envelope)
        {
            return;
        }
    }
    const std::string pkiId(about);
    const auto* member = m_membership.Find(pkiId);
    fabric::StateInfo info;
    if (!member || !DecodeGossip(info, bytes))
    {
        return; // the peer is not known yet; its next message will do
    }
    const auto channel = FindChannel(info.channel_mac(), pkiId);
    GossipMembership::State state;
    state.made = {info.timestamp().inc_num(), info.timestamp().seq_num()};
    if (channel.empty() || !m_membership.IsStateNews(channel, pkiId, state.made))
    {
        return;
    }
    state.height = info.properties().ledger_height();
    for (const auto& chaincode : info.properties().chaincodes())
    {
        state.chaincodes.push_back(chaincode.name());
    }
    Time cost;
    const bool isGenuine = Verify(member->identity, envelope, cost);
    m_runtime.Run(cost, [this, isGenuine, channel, pkiId, state, envelope, source = origin.pkiId] {
        if (isGenuine && m_membership.HearState(channel, pkiId, state))
        {
            GetChannel(channel).KeepState(pkiId, envelope);
            SpreadNews(envelope, pkiId, source);
        }
    });
}

void
GossipService::HandleData(std::string_view message, const Origin& origin)
{
    const std::string channel(PeekField(message, {fabric::GossipMessage::kChannelFieldNumber}));
    const auto* sender = m_membership.Find(origin.pkiId);
    if (m_channels.count(channel) == 0 || !sender || sender->mspId != m_mspId)
    {
        return; // blocks are for mates only
    }
    const auto payload =
        PeekField(message, {GOSSIP_DATA, fabric::DataMessage::kPayloadFieldNumber});
    const auto number = FindProtoNumber(payload, fabric::GossipPayload::kSeqNumFieldNumber);
    const auto block = PeekField(payload, {fabric::GossipPayload::kDataFieldNumber});
    if (number && !block.empty())
    {
        m_onBlock(channel, *number, SharedBytes(block), origin.pkiId);
    }
}

void
GossipService::HandleMembershipRequest(const fabric::MembershipRequest& request, Origin& origin)
{
    HandleAlive(EncodeMessage(request.self_information()), origin);
    fabric::GossipMessage answer;
    answer.set_tag(fabric::GossipMessage::EMPTY);
    auto& members = *answer.mutable_mem_res();
    for (const auto& [pkiId, alive] : m_alive)
    {
        DecodeMessage(*members.add_alive(), alive);
    }
    origin.reply(WrapGossip(answer));
}

void
GossipService::HandleStateRequest(const fabric::StateInfoPullRequest& request, const Origin& origin)
{
    const auto channel = FindChannel(request.channel_mac(), origin.pkiId);
    const auto snapshot = channel.empty() ? SharedBytes() : GetChannel(channel).GetSnapshot();
    if (!snapshot.IsEmpty())
    {
        origin.reply(snapshot);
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
                        origin.mspId,
                        [reply = origin.reply](const fabric::GossipMessage& answer) {
                            reply(WrapGossip(answer));
                        });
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
        origin.reply(WrapGossip(*answer));
    }
    for (const auto& envelope : message.data_update().data())
    {
        HandleData(envelope.payload(), origin);
    }
}

void
GossipService::SendAlive()
{
    IOT_LOG_DEBUG(GossipService, m_runtime.environment.name << " sends an alive message");
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::EMPTY);
    auto& alive = *message.mutable_alive_msg();
    alive.mutable_membership()->set_endpoint(m_endpoint);
    alive.mutable_membership()->set_pki_id(m_pkiId);
    alive.mutable_timestamp()->set_inc_num(m_incarnation);
    alive.mutable_timestamp()->set_seq_num(++m_sequence);
    alive.set_identity(m_runtime.environment.signer->GetIdentity().Serialize().ToString());
    const auto envelope = Sign(message);
    m_alive[m_pkiId] = envelope.value;
    m_runtime.Run(envelope.cost, [this] { SpreadNews(m_alive[m_pkiId], m_pkiId, ""); });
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
        const auto state = Sign(gossip.MakeStateInfo(m_pkiId, {m_incarnation, ++m_sequence}));
        gossip.KeepState(m_pkiId, state.value);
        m_runtime.Run(state.cost, [this, state] { SpreadNews(state.value, m_pkiId, ""); });
    }
}

void
GossipService::AskStates()
{
    for (const auto& [name, channel] : m_channels)
    {
        fabric::GossipMessage message;
        message.set_tag(fabric::GossipMessage::CHAN_OR_ORG);
        message.mutable_state_info_pull_req()->set_channel_mac(GetChannel(name).GetMac(m_pkiId));
        const auto envelope = WrapGossip(message);
        for (const auto* peer : PickPeers())
        {
            SendTo(peer->second.endpoint, envelope);
        }
    }
}

void
GossipService::AskMissingBlocks()
{
    for (const auto& [name, channel] : m_channels)
    {
        const auto envelope = WrapGossip(GetChannel(name).MakeHello(++m_sequence));
        for (const auto* mate :
             PickPeers([this](const Peer& peer) { return peer.second.mspId == m_mspId; }))
        {
            SendTo(mate->second.endpoint, envelope);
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
    DecodeMessage(*request.mutable_mem_req()->mutable_self_information(), m_alive[m_pkiId]);
    std::set<std::string> alive;
    for (const auto& pkiId : m_membership.GetAlive())
    {
        alive.insert(m_membership.Find(pkiId)->endpoint);
    }
    for (const auto& [endpoint, link] : m_links)
    {
        if (alive.count(endpoint) == 0)
        {
            SendTo(endpoint, WrapGossip(request));
        }
    }
}

void
GossipService::SpreadBlocks(const std::string& channel, const GossipChannel::Burst& burst)
{
    IOT_LOG_INFO(GossipService, m_runtime.environment.name << " pushes blocks of " << channel);
    const auto mates = PickPeers([this, &channel](const Peer& peer) {
        return peer.second.mspId == m_mspId &&
               m_membership.FindState(channel, peer.first) != nullptr;
    });
    for (const auto& [envelope, source] : burst)
    {
        for (const auto* mate : mates)
        {
            if (mate->first != source)
            {
                SendTo(mate->second.endpoint, envelope);
            }
        }
    }
}

Costed<SharedBytes>
GossipService::Sign(const fabric::GossipMessage& message) const
{
    const auto payload = EncodeMessage(message);
    const auto signature = m_runtime.environment.signer->Sign(payload);
    ProtobufWriter envelope;
    envelope.Bytes(GOSSIP_PAYLOAD, payload).Bytes(GOSSIP_SIGNATURE, signature.value);
    return {envelope.Take(), signature.cost};
}

bool
GossipService::Verify(const std::string& identity, const SharedBytes& envelope, Time& cost)
{
    const SignedBytes claimed{
        SharedBytes(identity),
        ShareProtoBytes(envelope, {GOSSIP_PAYLOAD}).value_or(SharedBytes()),
        ShareProtoBytes(envelope, {GOSSIP_SIGNATURE}).value_or(SharedBytes())};
    for (const auto& [name, channel] : m_channels) // one must know the signer's organisation
    {
        const auto verdict = channel->Verify(claimed, MspManager::NO_TIME);
        cost += verdict.cost;
        if (verdict.identity)
        {
            return true;
        }
    }
    return false;
}

std::string
GossipService::FindChannel(const std::string& mac, const std::string& pkiId)
{
    for (const auto& [name, channel] : m_channels)
    {
        if (GetChannel(name).GetMac(pkiId) == mac)
        {
            return name;
        }
    }
    return {};
}

std::vector<const GossipService::Peer*>
GossipService::PickPeers(const std::function<bool(const Peer&)>& fits) const
{
    const auto& members = m_membership.GetMembers();
    std::vector<const Peer*> picked;
    picked.reserve(members.size());
    for (const auto& peer : members)
    {
        if (peer.second.isAlive && (!fits || fits(peer)))
        {
            picked.push_back(&peer);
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
        const auto reply = [&link](const SharedBytes& answer) {
            if (link.stream)
            {
                link.stream->Send(answer);
            }
        };
        Listen(*link.stream, {reply, endpoint});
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
            link.stream->Send(own->second);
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
GossipService::SpreadNews(const SharedBytes& envelope,
                          const std::string& about,
                          const std::string& source)
{
    for (const auto* peer : PickPeers())
    {
        if (peer->first != about && peer->first != source)
        {
            SendTo(peer->second.endpoint, envelope);
        }
    }
}

} // namespace iotledger
} // namespace ns3
