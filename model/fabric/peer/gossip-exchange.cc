/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-exchange.h"

#include "fabric-msp.pb.h"
#include "gossip-envelope.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/class-log.h"
#include "ns3/result-cache.h"
#include "ns3/simulator.h"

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
              const std::map<std::string, SharedBytes, std::less<>>& envelopes)
{
    ProtobufWriter elements;
    for (const auto& [pkiId, envelope] : envelopes)
    {
        elements.Bytes(1, envelope);
    }
    ProtobufWriter message;
    message.NonZero(fabric::GossipMessage::kTagFieldNumber, tag).Bytes(content, elements.Take());
    return JoinProtoBytes({}, GOSSIP_PAYLOAD, message.Take());
}

} // namespace

GossipExchange::GossipExchange(GossipSelf& self, GossipComm& comm, const PeerList& peers)
    : m_self(self),
      m_runtime(self.runtime),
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
        HandleAlive(envelope, origin);
    }
    else if (has(GOSSIP_STATE))
    {
        HandleState(envelope, origin);
    }
    else if (has(GOSSIP_SNAPSHOT))
    {
        for (const auto& state : ReadProtoRepeated(share({GOSSIP_PAYLOAD, GOSSIP_SNAPSHOT})))
        {
            HandleState(state, origin);
        }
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
            HandleAlive(alive, origin);
        }
    }
    else
    {
        return false;
    }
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
GossipExchange::PickMates(const std::string& channel) const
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
    for (const auto* peer : Pick(fitting))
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
GossipExchange::HandleAlive(const SharedBytes& envelope, GossipOrigin& origin)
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
    if (pkiId == m_self.GetPkiId() || !m_membership.IsNews(pkiId, member.made))
    {
        return;
    }
    Time cost;
    const bool isGenuine = Verify(member.identity, shared, cost);
    m_runtime.Run(cost, [this, isGenuine, claim, heard = Simulator::Now(), source = origin.pkiId] {
        auto told = claim->member;
        told.heard = heard;
        if (isGenuine && m_membership.Hear(claim->pkiId, told))
        {
            m_alive[claim->pkiId] = claim->envelope;
            Spread(claim->envelope, claim->pkiId, source);
        }
    });
}

void
GossipExchange::HandleState(const SharedBytes& envelope, const GossipOrigin& origin)
{
    const auto bytes = PeekField(PeekGossip(envelope), {GOSSIP_STATE});
    const auto about = PeekField(bytes, {fabric::StateInfo::kPkiIdFieldNumber});
    for (const auto& [name, states] : m_states)
    {
        const auto kept = states.latest.find(about);
        if (kept != states.latest.end() && kept->second == envelope)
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
    const auto alone = envelope.Detach(); // a slice would keep a whole snapshot alive
    Time cost;
    const bool isGenuine = Verify(member->identity, alone, cost);
    m_runtime.Run(cost, [this, isGenuine, channel, pkiId, state, alone, source = origin.pkiId] {
        if (isGenuine && m_membership.HearState(channel, pkiId, state))
        {
            KeepState(channel, pkiId, alone);
            Spread(alone, pkiId, source);
        }
    });
}

void
GossipExchange::HandleMembershipRequest(const SharedBytes& alive, GossipOrigin& origin)
{
    HandleAlive(alive, origin);
    using Message = fabric::GossipMessage;
    origin.reply(WrapEnvelopes(Message::EMPTY, Message::kMemResFieldNumber, m_alive));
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
        const auto tag = fabric::GossipMessage::CHAN_OR_ORG;
        states.snapshot = WrapEnvelopes(tag, GOSSIP_SNAPSHOT, states.latest);
    }
    origin.reply(states.snapshot);
}

void
GossipExchange::SendAlive()
{
    IOT_LOG_DEBUG(GossipService, m_runtime.environment.name << " sends an alive message");
    const Time cost = m_self.SignAlive();
    m_alive[m_self.GetPkiId()] = m_self.GetAlive();
    m_runtime.Run(cost, [this] { Spread(m_self.GetAlive(), m_self.GetPkiId(), ""); });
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
        m_runtime.Run(state.cost, [this, state] { Spread(state.value, m_self.GetPkiId(), ""); });
    }
}

void
GossipExchange::AskStates()
{
    for (const auto& [name, channel] : m_self.channels)
    {
        const auto request = m_self.MakeStateRequest(name);
        for (const auto* peer : Pick(m_membership.SelectAlive()))
        {
            m_comm.Send(peer->second.endpoint, request);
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
    fabric::GossipMessage message;
    message.set_tag(fabric::GossipMessage::EMPTY);
    DecodeMessage(*message.mutable_mem_req()->mutable_self_information(), m_self.GetAlive());
    const auto request = WrapGossip(message);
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
        m_comm.Send(endpoint, request);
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
GossipExchange::Verify(const std::string& identity, const SharedBytes& envelope, Time& cost)
{
    const SignedBytes claimed{
        SharedBytes(identity),
        ShareProtoBytes(envelope, {GOSSIP_PAYLOAD}).value_or(SharedBytes()),
        ShareProtoBytes(envelope, {GOSSIP_SIGNATURE}).value_or(SharedBytes())};
    for (const auto& [name, channel] : m_self.channels) // one must know the signer's organisation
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
GossipExchange::Spread(const SharedBytes& envelope,
                       const std::string& about,
                       const std::string& source)
{
    for (const auto* peer : Pick(m_membership.SelectAlive()))
    {
        if (peer->first != about && peer->first != source)
        {
            m_comm.Send(peer->second.endpoint, envelope);
        }
    }
}

GossipMembership::Selection
GossipExchange::Pick(const GossipMembership::Selection& peers) const
{
    GossipMembership::Selection picked;
    const auto count = static_cast<uint32_t>(peers.size());
    for (const auto place : m_runtime.Sample(m_runtime.settings.propagationPeers, count))
    {
        picked.push_back(peers[place]);
    }
    return picked;
}

} // namespace iotledger
} // namespace ns3
