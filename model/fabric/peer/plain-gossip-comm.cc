/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "plain-gossip-comm.h"

#include "peer-runtime.h"

#include "ns3/byte-io.h"
#include "ns3/flow-channel.h"
#include "ns3/message-framing.h"
#include "ns3/simulator.h"
#include "ns3/tls-record.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint64_t PLAIN_HEADER = 20; //!< [B]

class PlainGossipFraming : public MessageFraming
{
  public:
    Extent Measure(const uint8_t* data, std::size_t size) const override
    {
        if (size < GetHeaderLimit())
        {
            return {Verdict::INCOMPLETE, 0};
        }
        const auto stated = ByteReader(ByteWriter().Bytes(data, GetHeaderLimit()).Take()).U32();
        return {stated < PLAIN_HEADER ? Verdict::MALFORMED : Verdict::KNOWN, stated};
    }

    std::size_t GetHeaderLimit() const override
    {
        return sizeof(uint32_t);
    }
};

/// Ends a connection as the death of its program does.
void
Release(MessageChannel& channel)
{
    channel.SetReceivedCallback(nullptr);
    channel.SetClosedCallback(nullptr);
    channel.GetBacklog() > 0 ? channel.Abort() : channel.Close();
}

} // namespace

PlainGossipComm::PlainGossipComm(const PeerRuntime& runtime, GossipRoster& roster)
    : m_runtime(runtime),
      m_roster(roster),
      m_place(roster.peers.Find(runtime.endpoint).value())
{
}

void
PlainGossipComm::Start(GrpcServer& /* server */, Received received)
{
    m_received = std::move(received);
    m_roster.transport->Listen(m_runtime.environment.node,
                               PORT,
                               std::make_shared<PlainGossipFraming>(),
                               m_runtime.Guard([this](Ptr<MessageChannel> channel) {
                                   const auto number = m_accepts++;
                                   m_accepted[number] = channel;
                                   Listen(channel, [this, number] { m_accepted.erase(number); });
                               }));
    m_runtime.Every(m_runtime.settings.aliveInterval, [this] { CloseIdleLinks(); });
}

void
PlainGossipComm::Stop()
{
    m_roster.transport->StopListening(m_runtime.environment.node, PORT);
    for (const auto& [place, link] : std::exchange(m_links, {}))
    {
        Release(*link.channel);
    }
    for (const auto& [number, channel] : std::exchange(m_accepted, {}))
    {
        Release(*channel);
    }
}

void
PlainGossipComm::Send(const std::string& endpoint, const SharedBytes& envelope)
{
    if (const auto place = m_roster.peers.Find(endpoint))
    {
        m_runtime.Run(m_runtime.costs.gossipMessage + DrawCostOfBytes(envelope.GetSize()),
                      [this, place, envelope] { GetLink(*place).channel->Send(Wrap(envelope)); });
    }
}

void
PlainGossipComm::SkipBackOff(const std::string& /* endpoint */)
{
    // There is none.
}

uint32_t
PlainGossipComm::GetPlace() const
{
    return m_place;
}

double
PlainGossipComm::GetStreamBytes(double size, double rate) const
{
    constexpr double PREFIX = 5;      // [B] gRPC, doc/PROTOCOL-HTTP2.md, Length-Prefixed-Message
    constexpr double FRAME = 9;       // [B] RFC 9113, section 4.1
    constexpr double LARGEST = 16384; // [B] of a frame's payload, and of a TLS record's
    // To estimate the bandwidth, the receiver sends a WINDOW_UPDATE and a PING, which the sender
    // acknowledges (grpc-go, bdp_estimator.go). RFC 9113, sections 6.7 and 6.9, has their sizes.
    constexpr double CONTROL_FRAMES = (FRAME + 4) + 2 * (FRAME + 8); // [B]
    constexpr double CONTROL_WRITES = 2;
    constexpr double HEADERS = FlowChannel::HEADERS;
    const bool isSecure = m_runtime.environment.transport->IsSecure();
    const auto record =
        isSecure ? static_cast<double>(GetTlsRecordsSize(TlsVersion::TLS_1_3, 1) - 1) : 0;
    const double frames = std::ceil((size + PREFIX) / LARGEST);
    const double message = size + PREFIX + frames * (FRAME + record) + HEADERS;
    // Each write is a packet, and TCP acknowledges the last. Only one PING is under way at a time,
    // so the share of the envelopes that get one follows Erlang's loss formula for one server.
    const double control = CONTROL_FRAMES + CONTROL_WRITES * (record + HEADERS) + HEADERS;
    return message + control / (1 + rate * 2 * GetDelay().GetSeconds());
}

Time
PlainGossipComm::DrawCostOfBytes(uint64_t bytes) const
{
    Time cost = CostOfBytes(m_runtime.costs.blockByte, bytes);
    if (m_runtime.environment.transport->IsSecure())
    {
        auto& crypto = *m_runtime.environment.crypto;
        for (const auto operation :
             {CryptoOperation::AES_256_GCM_ENCRYPT, CryptoOperation::AES_256_GCM_DECRYPT})
        {
            cost += crypto.GetProfile().GetCost(operation, bytes, crypto.DrawQuantile());
        }
    }
    return cost;
}

void
PlainGossipComm::SendFiller(uint32_t place, uint64_t bytes)
{
    if (auto& channel = *GetLink(place).channel; channel.GetBacklog() == 0)
    {
        const auto padding = std::clamp<uint64_t>(bytes, PLAIN_HEADER, INT32_MAX) - PLAIN_HEADER;
        channel.Send(MakeHeader(padding, 0));
    }
}

Time
PlainGossipComm::GetDelay() const
{
    return m_delays.empty() ? Time() : m_delaySum / static_cast<int64_t>(m_delays.size());
}

PlainGossipComm::Link&
PlainGossipComm::GetLink(uint32_t place)
{
    auto& link = m_links[place];
    link.used = Simulator::Now();
    if (!link.channel)
    {
        static const auto framing = std::make_shared<const PlainGossipFraming>();
        const auto& remote = m_roster.peers.GetAll()[place];
        link.channel =
            m_roster.transport->ConnectAtOnce(m_runtime.environment.node, remote.address, framing);
        Listen(link.channel, [this, place, &remote] {
            m_links.erase(place);
            NoteError(remote.name);
        });
    }
    return link;
}

void
PlainGossipComm::Receive(const SharedBytes& message, const std::shared_ptr<GossipOrigin>& origin)
{
    ByteReader header(message.Slice(0, PLAIN_HEADER));
    header.U32();
    const uint32_t padding = header.U32();
    const uint32_t place = header.U32();
    const Time sent = NanoSeconds(header.U64());
    const auto envelope = message.Slice(PLAIN_HEADER + padding);
    if (envelope.IsEmpty())
    {
        const Time delay = Simulator::Now() - sent;
        const auto [shortest, isNew] = m_delays.try_emplace(place);
        if (isNew || delay < shortest->second)
        {
            m_delaySum += delay - std::exchange(shortest->second, delay);
        }
        return;
    }
    const auto& sender = m_roster.GetEntry(place);
    origin->pkiId = sender.pkiId;
    origin->mspId = sender.member.mspId;
    m_received(envelope, origin);
}

void
PlainGossipComm::Listen(const Ptr<MessageChannel>& channel, std::function<void()> closed)
{
    // The channel owns its callbacks, so they must not own it. An answer may come after its end.
    const auto open = std::make_shared<MessageChannel*>(PeekPointer(channel));
    const auto origin = std::make_shared<GossipOrigin>();
    origin->reply = m_runtime.Guard([this, weak = std::weak_ptr(open)](const SharedBytes& answer) {
        if (const auto alive = weak.lock())
        {
            (*alive)->Send(Wrap(answer));
        }
    });
    channel->SetReceivedCallback(
        [this, origin, open](const SharedBytes& message) { Receive(message, origin); });
    channel->SetClosedCallback(
        [closed = std::move(closed)](MessageChannel::CloseReason) { closed(); });
}

void
PlainGossipComm::CloseIdleLinks()
{
    constexpr std::size_t KEPT_LINKS = 128; // our choice: small networks never connect again
    const auto& settings = m_runtime.settings;
    const Time idleSince = Simulator::Now() - std::max(settings.pushAckTimeout, Seconds(5));
    for (auto link = m_links.begin(); link != m_links.end() && m_links.size() > KEPT_LINKS;)
    {
        const auto& [channel, used] = link->second;
        if (used < idleSince && channel->GetBacklog() == 0)
        {
            Release(*channel);
            link = m_links.erase(link);
        }
        else
        {
            ++link;
        }
    }
}

SharedBytes
PlainGossipComm::MakeHeader(uint64_t padding, uint64_t envelope) const
{
    ByteWriter header;
    header.U32(static_cast<uint32_t>(PLAIN_HEADER + padding + envelope))
        .U32(static_cast<uint32_t>(padding))
        .U32(m_place)
        .U64(static_cast<uint64_t>(Simulator::Now().GetNanoSeconds()));
    return header.Take().WithZeros(padding);
}

SharedBytes
PlainGossipComm::Wrap(const SharedBytes& envelope) const
{
    // The message makes a packet and an acknowledgement itself.
    const auto size = envelope.GetSize();
    const auto total = static_cast<uint64_t>(GetStreamBytes(static_cast<double>(size))) -
                       uint64_t{2} * FlowChannel::HEADERS;
    return MakeHeader(total - size - PLAIN_HEADER, size).Join(envelope);
}

} // namespace iotledger
} // namespace ns3
