/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-exchange.h"

#include "fabric-msp.pb.h"
#include "gossip-envelope.h"
#include "gossip-spread.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/class-log.h"
#include "ns3/result-cache.h"
#include "ns3/scale-time.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <memory>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DECLARE(GossipService);

namespace
{

/// What an alive message says.
struct AliveClaim
{
    std::string pkiId;
    GossipMembership::Member member;
    SharedBytes envelope; //!< in storage that all its receivers share
};

/// @return null if the message is malformed, or its pki-id is not that of its identity.
std::shared_ptr<const AliveClaim>
ReadAlive(const SharedBytes& envelope)
{
    constexpr std::size_t LIMIT = 4 << 20; // [B] messages that peers get at about the same time
    static ResultCache<std::shared_ptr<const AliveClaim>> claims(LIMIT);
    if (const auto* known = claims.Find(envelope))
    {
        return *known;
    }
    fabric::AliveMessage alive;
    fabric::SerializedIdentity identity;
    if (!DecodeGossip(alive, PeekField(PeekGossip(envelope), {GOSSIP_ALIVE})) ||
        !DecodeMessage(identity, alive.identity()) ||
        Sha256({identity.mspid(), identity.id_bytes()}) != alive.membership().pki_id())
    {
        return nullptr;
    }
    const auto claim = std::make_shared<AliveClaim>();
    claim->pkiId = alive.membership().pki_id();
    claim->member.endpoint = alive.membership().endpoint();
    claim->member.mspId = identity.mspid();
    claim->member.identity = alive.identity();
    claim->member.made = {alive.timestamp().inc_num(), alive.timestamp().seq_num()};
    claim->envelope = envelope.Detach();
    return claims.Keep(claim->envelope, claim);
}

/// @return an envelope with a message whose field @p content has @p envelopes as its field 1.
SharedBytes
WrapEnvelopes(fabric::GossipMessage::Tag tag,
              uint32_t content,
              const std::vector<SharedBytes>& envelopes)
{
    ProtobufWriter elements;
    for (const auto& envelope : envelopes)
    {
        elements.Bytes(1, envelope);
    }
    ProtobufWriter message;
    message.NonZero(fabric::GossipMessage::kTagFieldNumber, tag).Bytes(content, elements.Take());
    return JoinProtoBytes({}, GOSSIP_PAYLOAD, message.Take());
}

/// @return an envelope that asks a peer for the members that it knows. @param alive of the sender
SharedBytes
WrapMembershipRequest(const SharedBytes& alive)
{
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::EMPTY);
    DecodeMessage(*message.mutable_mem_req()->mutable_self_information(), alive);
    return WrapGossip(message);
}

} // namespace

GossipExchange::GossipExchange(GossipSelf& self,
                               GossipCpu& cpu,
                               GossipComm& comm,
                               const PeerList& peers)
    : m_self(self),
      m_runtime(self.runtime),
      m_cpu(cpu),
      m_comm(comm),
      m_peers(peers)
{
}

void
GossipExchange::Start()
{
    const auto& settings = m_runtime.settings;
    m_runtime.After(Time(), [this] { Reconnect(); });
    m_runtime.Every(settings.aliveInterval, [this] {
        m_membership.Expire(Simulator::Now() - m_runtime.settings.aliveExpiration);
        SendAlive();
    });
    m_runtime.Every(settings.reconnectInterval, [this] { Reconnect(); });
    m_runtime.Every(settings.stateInfoInterval, [this] { SendStates(); });
    m_runtime.Every(settings.stateInfoInterval, [this] { AskStates(); });
    m_runtime.Every(settings.pullInterval, [this] { AskMembers(); });
}

bool
GossipExchange::Handle(const SharedBytes& envelope, GossipOrigin& origin)
{
    using Message = fabric::GossipMessage;
    const auto message = PeekGossip(envelope);
    const auto has = [message](uint32_t content) { return !PeekField(message, {content}).empty(); };
    const auto share = [&envelope](std::initializer_list<uint32_t> path) {
        return ShareProtoBytes(envelope, path).value_or(SharedBytes());
    };
    if (has(GOSSIP_ALIVE))
    {
        HandleAlive(envelope, origin, Arrival::PUSHED);
    }
    else if (has(GOSSIP_STATE))
    {
        HandleStates({envelope}, origin, Arrival::PUSHED);
    }
    else if (has(GOSSIP_SNAPSHOT))
    {
        const auto snapshot = share({GOSSIP_PAYLOAD, GOSSIP_SNAPSHOT});
        HandleStates(ReadProtoRepeated(snapshot), origin, Arrival::IN_ANSWER);
    }
    else if (has(Message::kStateInfoPullReqFieldNumber))
    {
        HandleStateRequest(PeekField(message,
                                     {Message::kStateInfoPullReqFieldNumber,
                                      fabric::StateInfoPullRequest::kChannelMACFieldNumber}),
                           origin);
    }
    else if (has(Message::kMemReqFieldNumber))
    {
        HandleMembershipRequest(share({GOSSIP_PAYLOAD,
                                       Message::kMemReqFieldNumber,
                                       fabric::MembershipRequest::kSelfInformationFieldNumber}),
                                origin);
    }
    else if (has(Message::kMemResFieldNumber))
    {
        const auto response = share({GOSSIP_PAYLOAD, Message::kMemResFieldNumber});
        for (const auto& alive : ReadProtoRepeated(response))
        {
            HandleAlive(alive, origin, Arrival::IN_ANSWER);
        }
    }
    else
    {
        return false;
    }
    m_cpu.Count(m_runtime.costs.gossipMessage); // GossipService has run it
    return true;
}

std::vector<GossipDiscovery::Peer>
GossipExchange::GetPeers(const std::string& channel) const
{
    std::vector<Peer> peers;
    for (const auto* peer : m_membership.SelectAlive())
    {
        if (const auto* state = m_membership.FindState(channel, peer->first))
        {
            peers.push_back({&peer->second, state, peer->second.heard});
        }
    }
    return peers;
}

std::vector<GossipDiscovery::SignedPeer>
GossipExchange::GetSignedPeers(const std::string& channel) const
{
    std::vector<SignedPeer> peers;
    const auto states = m_states.find(channel);
    if (states == m_states.end())
    {
        return peers;
    }
    for (const auto& [pkiId, state] : states->second.latest)
    {
        const auto& alive = m_alive.at(pkiId);
        if (pkiId == m_self.GetPkiId())
        {
            const auto& chaincodes = m_self.channels.at(channel)->kept.names;
            peers.push_back(MakeSignedPeer(m_self.GetMember(), chaincodes, alive, state));
        }
        else if (const auto* known = m_membership.FindState(channel, pkiId))
        {
            const auto& member = *m_membership.Find(pkiId);
            peers.push_back(MakeSignedPeer(member, known->chaincodes, alive, state));
        }
    }
    return peers;
}

std::vector<GossipDiscovery::Mate>
GossipExchange::PickMates(const std::string& channel, uint32_t most) const
{
    GossipMembership::Selection fitting;
    for (const auto* peer : m_membership.SelectAlive())
    {
        if (peer->second.mspId == m_self.GetMember().mspId &&
            (channel.empty() || m_membership.FindState(channel, peer->first)))
        {
            fitting.push_back(peer);
        }
    }
    std::vector<Mate> mates;
    for (const auto* peer : Pick(fitting, most))
    {
        mates.push_back({peer->first, peer->second.endpoint});
    }
    return mates;
}

bool
GossipExchange::IsMate(const GossipOrigin& origin) const
{
    const auto* sender = m_membership.Find(origin.pkiId);
    return sender && sender->mspId == m_self.GetMember().mspId;
}

void
GossipExchange::HandleAlive(const SharedBytes& envelope, GossipOrigin& origin, Arrival arrival)
{
    const auto claim = ReadAlive(envelope);
    if (!claim)
    {
        return;
    }
    const auto& [pkiId, member, shared] = *claim;
    if (origin.pkiId.empty() && (origin.endpoint.empty() || origin.endpoint == member.endpoint))
    {
        origin.pkiId = pkiId; // the peer at the other end introduces itself first
    }
    const auto pushed = m_pushed.find(pkiId);
    const bool isKnown = pushed != m_pushed.end();
    if (isKnown && !(pushed->second < member.made) && arrival != Arrival::IN_REQUEST)
    {
        return;
    }
    Time cost;
    if (!Verify(member, shared, &GossipChecks::alive, cost) || pkiId == m_self.GetPkiId())
    {
        m_cpu.Run(cost, [] {});
        return;
    }
    // A simulated peer starts by asking all others, where Fabric asks a few. So the first message
    // of a peer counts as pushed, or it would be verified again with each answer.
    if (arrival == Arrival::PUSHED || !isKnown)
    {
        m_pushed[pkiId] = member.made;
    }
    m_cpu.Run(cost, [this, claim, arrival, heard = Simulator::Now(), source = origin.pkiId] {
        auto told = claim->member;
        told.heard = heard;
        if (m_membership.Hear(claim->pkiId, told))
        {
            m_alive[claim->pkiId] = claim->envelope;
        }
        if (arrival == Arrival::PUSHED)
        {
            Spread(claim->envelope, source);
        }
    });
}

void
GossipExchange::HandleStates(const std::vector<SharedBytes>& envelopes,
                             const GossipOrigin& origin,
                             Arrival arrival)
{
    Time cost;
    std::vector<News> news;
    for (const auto& envelope : envelopes)
    {
        // A slice would keep a whole snapshot alive.
        if (auto checked = CheckState(envelope.Detach(), cost))
        {
            news.push_back(std::move(*checked));
        }
    }
    m_cpu.RunInTurn(cost, [this, news = std::move(news), arrival, source = origin.pkiId] {
        for (const auto& [channel, pkiId, state, envelope] : news)
        {
            m_membership.HearState(channel, pkiId, state);
            KeepState(channel, pkiId, envelope);
            if (arrival == Arrival::PUSHED)
            {
                Spread(envelope, source);
            }
        }
    });
}

std::optional<GossipExchange::News>
GossipExchange::CheckState(const SharedBytes& envelope, Time& cost)
{
    const auto bytes = PeekField(PeekGossip(envelope), {GOSSIP_STATE});
    const std::string pkiId(PeekField(bytes, {fabric::StateInfo::kPkiIdFieldNumber}));
    const bool isOwn = pkiId == m_self.GetPkiId();
    const auto* member = isOwn ? &m_self.GetMember() : m_membership.Find(pkiId);
    if (!member || !Verify(*member, envelope, &GossipChecks::state, cost) || isOwn)
    {
        return std::nullopt; // if the peer is not known yet, a later copy will do
    }
    for (const auto& [name, states] : m_states) // most are copies, which need no decoding
    {
        const auto kept = states.latest.find(pkiId);
        if (kept != states.latest.end() && kept->second == envelope)
        {
            return std::nullopt;
        }
    }
    fabric::StateInfo info;
    const auto channel = DecodeGossip(info, bytes) ? FindChannel(info.channel_mac(), pkiId) : "";
    GossipMembership::State state;
    state.made = {info.timestamp().inc_num(), info.timestamp().seq_num()};
    if (channel.empty() || !(m_states[channel].admitted[pkiId] < state.made))
    {
        return std::nullopt;
    }
    Verify(*member, envelope, &GossipChecks::admission, cost);
    m_states[channel].admitted[pkiId] = state.made;
    state.height = info.properties().ledger_height();
    for (const auto& chaincode : info.properties().chaincodes())
    {
        state.chaincodes.push_back(chaincode.name());
    }
    return News{channel, pkiId, std::move(state), envelope};
}

void
GossipExchange::HandleMembershipRequest(const SharedBytes& alive, GossipOrigin& origin)
{
    HandleAlive(alive, origin, Arrival::IN_REQUEST);
    std::vector<SharedBytes> members{m_self.GetAlive()};
    for (const auto* peer : m_membership.SelectAlive())
    {
        members.push_back(m_alive.at(peer->first));
    }
    using Message = fabric::GossipMessage;
    origin.reply(WrapEnvelopes(Message::EMPTY, Message::kMemResFieldNumber, members));
}

void
GossipExchange::HandleStateRequest(std::string_view mac, const GossipOrigin& origin)
{
    const auto channel = FindChannel(mac, origin.pkiId);
    if (channel.empty() || m_states[channel].latest.empty())
    {
        return;
    }
    auto& states = m_states[channel];
    if (states.snapshot.IsEmpty())
    {
        std::vector<SharedBytes> elements;
        elements.reserve(states.latest.size());
        for (const auto& [pkiId, envelope] : states.latest)
        {
            elements.push_back(envelope);
        }
        const auto tag = fabric::GossipMessage::CHAN_OR_ORG;
        states.snapshot = WrapEnvelopes(tag, GOSSIP_SNAPSHOT, elements);
    }
    origin.reply(states.snapshot);
}

void
GossipExchange::SendAlive()
{
    IOT_LOG_DEBUG(GossipService, m_runtime.environment.name << " sends an alive message");
    const Time cost = m_self.SignAlive();
    m_alive[m_self.GetPkiId()] = m_self.GetAlive();
    m_cpu.Run(cost, [this] { Spread(m_self.GetAlive(), ""); });
}

void
GossipExchange::SendStates()
{
    for (const auto& [name, channel] : m_self.channels)
    {
        if (!m_self.HasGrown(name))
        {
            continue; // nothing new (channel.go, shouldGossipStateInfo)
        }
        const auto state = m_self.SignState(name);
        KeepState(name, m_self.GetPkiId(), state.value);
        m_cpu.Run(state.cost, [this, state] { Spread(state.value, ""); });
    }
}

void
GossipExchange::AskMembers()
{
    if (m_membership.SelectAlive().empty())
    {
        return;
    }
    const auto alive = m_self.SignUnpushedAlive();
    m_cpu.Run(alive.cost, [this, request = WrapMembershipRequest(alive.value)] {
        for (const auto* peer : Pick(m_membership.SelectAlive(), GOSSIP_PULL_PEERS))
        {
            Send(peer->second.endpoint, request);
        }
    });
}

void
GossipExchange::AskStates()
{
    for (const auto& [name, channel] : m_self.channels)
    {
        const auto request = m_self.MakeStateRequest(name);
        for (const auto* peer : Pick(m_membership.SelectAlive(), GOSSIP_PULL_PEERS))
        {
            Send(peer->second.endpoint, request);
        }
    }
}

void
GossipExchange::Reconnect()
{
    if (m_self.GetAlive().IsEmpty())
    {
        SendAlive();
    }
    // Peers that are not known to be alive are asked for the members that they know. The answer
    // tells that they are alive.
    const auto request = WrapMembershipRequest(m_self.GetAlive());
    std::set<std::string> silent;
    for (const auto& peer : m_peers.GetAll())
    {
        silent.insert(peer.name);
    }
    silent.erase(m_runtime.endpoint);
    for (const auto* peer : m_membership.SelectAlive())
    {
        silent.erase(peer->second.endpoint);
    }
    for (const auto& endpoint : silent)
    {
        Send(endpoint, request);
    }
}

void
GossipExchange::KeepState(const std::string& channel,
                          const std::string& pkiId,
                          const SharedBytes& state)
{
    auto& states = m_states[channel];
    states.latest[pkiId] = state;
    states.snapshot = {};
}

bool
GossipExchange::Verify(const GossipMembership::Member& signer,
                       const SharedBytes& envelope,
                       double GossipChecks::*check,
                       Time& cost)
{
    const double checks = m_self.GetChecks(signer.mspId == m_self.GetMember().mspId ? 1 : 0).*check;
    const SignedBytes claimed{
        SharedBytes(signer.identity),
        ShareProtoBytes(envelope, {GOSSIP_PAYLOAD}).value_or(SharedBytes()),
        ShareProtoBytes(envelope, {GOSSIP_SIGNATURE}).value_or(SharedBytes())};
    for (const auto& [name, channel] : m_self.channels) // one must know the signer's organisation
    {
        const auto verdict = channel->Verify(claimed, MspManager::NO_TIME);
        cost += verdict.cost + ScaleTime(verdict.signatureCost, std::max(checks - 1, 0.0));
        if (verdict.identity)
        {
            return true;
        }
    }
    return false;
}

std::string
GossipExchange::FindChannel(std::string_view mac, const std::string& pkiId)
{
    for (const auto& [name, channel] : m_self.channels)
    {
        auto& known = m_states[name].macs[pkiId];
        if (known.empty())
        {
            known = GossipSelf::MakeChannelMac(pkiId, name);
        }
        if (known == mac)
        {
            return name;
        }
    }
    return {};
}

void
GossipExchange::Spread(const SharedBytes& envelope, const std::string& source)
{
    const auto& peers = m_membership.SelectAlive();
    const auto isOther = [&](uint32_t place) { return peers[place]->first != source; };
    const auto count = static_cast<uint32_t>(peers.size());
    for (const auto place : m_runtime.Sample(m_runtime.settings.propagationPeers, count, isOther))
    {
        Send(peers[place]->second.endpoint, envelope);
    }
}

void
GossipExchange::Send(const std::string& endpoint, const SharedBytes& envelope)
{
    m_cpu.Count(m_runtime.costs.gossipMessage); // GossipComm runs it
    m_comm.Send(endpoint, envelope);
}

GossipMembership::Selection
GossipExchange::Pick(const GossipMembership::Selection& peers, uint32_t most) const
{
    GossipMembership::Selection picked;
    const auto count = static_cast<uint32_t>(peers.size());
    for (const auto place : m_runtime.Sample(most, count))
    {
        picked.push_back(peers[place]);
    }
    return picked;
}

} // namespace iotledger
} // namespace ns3
