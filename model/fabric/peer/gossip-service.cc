/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-service.h"

#include "gossip-envelope.h"
#include "gossip-exchange.h"
#include "gossip-lookup.h"
#include "gossip-spread.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/class-log.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

IOT_LOG_SHARED_COMPONENT_DEFINE(GossipService);

GossipService::GossipService(const PeerRuntime& runtime,
                             const GossipSelf::Channels& channels,
                             const PeerList& peers,
                             GossipRoster* roster,
                             uint64_t incarnation,
                             BlockCallback block)
    : m_runtime(runtime),
      m_peers(peers),
      m_self(runtime, channels, incarnation),
      m_cpu(runtime),
      m_onBlock(std::move(block))
{
    if (roster)
    {
        auto comm = std::make_unique<PlainGossipComm>(runtime, *roster);
        m_discovery = std::make_unique<GossipLookup>(m_self, m_cpu, *comm, *roster);
        m_comm = std::move(comm);
    }
    else
    {
        m_comm = std::make_unique<GrpcGossipComm>(m_self, peers);
        m_discovery = std::make_unique<GossipExchange>(m_self, m_cpu, *m_comm, peers);
    }
}

void
GossipService::Start(GrpcServer& server)
{
    IOT_LOG_INFO(GossipService, m_runtime.environment.name << " joins the gossip");
    m_comm->Start(server, [this](const auto& envelope, const auto& origin) {
        Receive(envelope, origin);
    });
    m_discovery->Start();
    if (m_runtime.settings.isBlockGossipEnabled)
    {
        m_runtime.Every(m_runtime.settings.pullInterval, [this] { AskMissingBlocks(); });
    }
}

void
GossipService::Stop()
{
    m_discovery->Stop();
    m_comm->Stop();
}

const GossipDiscovery&
GossipService::GetDiscovery() const
{
    return *m_discovery;
}

GossipUsage
GossipService::GetUsage() const
{
    return m_cpu.GetUsage();
}

uint64_t
GossipService::GetToldHeight(const std::string& channel) const
{
    return m_self.GetToldHeight(channel);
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
    for (const auto& [member, state, heard] : m_discovery->GetPeers(channel))
    {
        if (m_peers.Find(member->endpoint) && !m_comm->HasFailedSince(member->endpoint, heard))
        {
            peers.push_back({member->endpoint, member->mspId, member->identity, state->height});
        }
    }
    return peers;
}

uint64_t
GossipService::SendPrivate(const std::string& endpoint, fabric::GossipMessage message)
{
    message.set_tag(fabric::GossipMessage::CHAN_ONLY);
    // The nonce is about as long as Fabric's random number.
    message.set_nonce(m_self.GetIncarnation() + m_self.TakeSequence());
    m_comm->SkipBackOff(endpoint); // Fabric's gossip dials without one
    m_comm->Send(endpoint, WrapGossip(message));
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
                     *m_self.channels.at(name),
                     [this, name](const GossipChannel::Burst& burst) { SpreadBlocks(name, burst); })
        .first->second;
}

void
GossipService::Receive(const SharedBytes& envelope, const std::shared_ptr<GossipOrigin>& origin)
{
    const auto message = PeekGossip(envelope);
    if (message.empty())
    {
        return;
    }
    if (!PeekField(message, {GOSSIP_DATA}).empty())
    {
        // Blocks have a cost of their own.
        HandleData(ShareProtoBytes(envelope, {GOSSIP_PAYLOAD}).value_or(SharedBytes()), *origin);
        return;
    }
    m_runtime.Run(m_runtime.costs.gossipMessage,
                  [this, envelope, origin] { Handle(envelope, *origin); });
}

void
GossipService::Handle(const SharedBytes& envelope, GossipOrigin& origin)
{
    fabric::GossipMessage message;
    if (m_discovery->Handle(envelope, origin) || !DecodeGossip(message, PeekGossip(envelope)))
    {
        return;
    }
    switch (message.content_case())
    {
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
GossipService::HandleData(const SharedBytes& message, const GossipOrigin& origin)
{
    const auto share = [](const SharedBytes& bytes, std::initializer_list<uint32_t> path) {
        return ShareProtoBytes(bytes, path).value_or(SharedBytes());
    };
    const auto channel = share(message, {fabric::GossipMessage::kChannelFieldNumber}).ToString();
    if (m_self.channels.count(channel) == 0 || !m_discovery->IsMate(origin))
    {
        return; // blocks are for mates only
    }
    const auto payload = share(message, {GOSSIP_DATA, fabric::DataMessage::kPayloadFieldNumber});
    const auto number =
        FindProtoNumber({reinterpret_cast<const char*>(payload.GetHead()), payload.GetHeadSize()},
                        fabric::GossipPayload::kSeqNumFieldNumber);
    const auto block = share(payload, {fabric::GossipPayload::kDataFieldNumber});
    if (number && !block.IsEmpty())
    {
        m_onBlock(channel, *number, block, origin.pkiId);
    }
}

void
GossipService::HandlePrivateData(const fabric::GossipMessage& message, const GossipOrigin& origin)
{
    const auto channel = m_self.channels.find(message.channel());
    if (channel != m_self.channels.end() || message.has_ack())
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
GossipService::HandlePull(const fabric::GossipMessage& message, const GossipOrigin& origin)
{
    if (m_self.channels.count(message.channel()) == 0)
    {
        return;
    }
    if (const auto answer = GetChannel(message.channel()).AnswerPull(message))
    {
        origin.reply(WrapGossip(*answer));
    }
    for (const auto& envelope : message.data_update().data())
    {
        HandleData(SharedBytes(envelope.payload()), origin);
    }
}

void
GossipService::AskMissingBlocks()
{
    for (const auto& [name, channel] : m_self.channels)
    {
        const auto envelope = WrapGossip(GetChannel(name).MakeHello(m_self.TakeSequence()));
        for (const auto& mate : m_discovery->PickMates("", GOSSIP_PULL_PEERS))
        {
            m_comm->Send(mate.endpoint, envelope);
        }
    }
}

void
GossipService::SpreadBlocks(const std::string& channel, const GossipChannel::Burst& burst)
{
    IOT_LOG_INFO(GossipService, m_runtime.environment.name << " pushes blocks of " << channel);
    const auto mates = m_discovery->PickMates(channel, m_runtime.settings.propagationPeers);
    for (const auto& [envelope, source] : burst)
    {
        for (const auto& mate : mates)
        {
            if (mate.pkiId != source)
            {
                m_comm->Send(mate.endpoint, envelope);
            }
        }
    }
}

} // namespace iotledger
} // namespace ns3
