/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mixed-transport.h"

#include "ns3/flow-network.h"
#include "ns3/inet-socket-address.h"
#include "ns3/ipv4.h"
#include "ns3/node-list.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(MixedTransport);

namespace
{

bool
HasPackets(Ptr<Node> node)
{
    return node->GetObject<Ipv4>() != nullptr;
}

} // namespace

TypeId
MixedTransport::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::MixedTransport")
                            .SetParent<Transport>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<MixedTransport>();
    return tid;
}

void
MixedTransport::SetTransports(Ptr<Transport> packets, Ptr<Transport> messages)
{
    m_packets = packets;
    m_messages = messages;
}

void
MixedTransport::SetPacketRule(PacketRule rule)
{
    m_rule = std::move(rule);
}

bool
MixedTransport::UsesPackets(const Ptr<Node>& node, const Ptr<Node>& peer) const
{
    return HasPackets(node) && HasPackets(peer) && (!m_rule || m_rule(node, peer));
}

Transport&
MixedTransport::Choose(const Ptr<Node>& node, const Address& remote) const
{
    const auto address = InetSocketAddress::ConvertFrom(remote).GetIpv4();
    const uint32_t peer = FlowNetwork::FindNode(address);
    const bool isKnown = peer < NodeList::GetNNodes();
    const bool both = isKnown && UsesPackets(node, NodeList::GetNode(peer));
    return *PeekPointer(both ? m_packets : m_messages);
}

Ptr<MessageChannel>
MixedTransport::Connect(Ptr<Node> node,
                        const Address& remote,
                        std::shared_ptr<const MessageFraming> framing)
{
    return Choose(node, remote).Connect(node, remote, std::move(framing));
}

Ptr<MessageChannel>
MixedTransport::ConnectAtOnce(Ptr<Node> node,
                              const Address& remote,
                              std::shared_ptr<const MessageFraming> framing)
{
    return Choose(node, remote).ConnectAtOnce(node, remote, std::move(framing));
}

void
MixedTransport::Listen(Ptr<Node> node,
                       uint16_t port,
                       std::shared_ptr<const MessageFraming> framing,
                       AcceptedCallback accepted)
{
    if (HasPackets(node))
    {
        m_packets->Listen(node, port, framing, accepted);
    }
    m_messages->Listen(node, port, std::move(framing), std::move(accepted));
}

void
MixedTransport::StopListening(Ptr<Node> node, uint16_t port)
{
    m_packets->StopListening(node, port);
    m_messages->StopListening(node, port);
}

void
MixedTransport::FilterSyns(Ptr<Node> node, uint16_t port, const SynFilter& filter)
{
    if (HasPackets(node))
    {
        m_packets->FilterSyns(node, port, filter);
    }
    m_messages->FilterSyns(node, port, filter);
}

void
MixedTransport::DoDispose()
{
    m_packets = nullptr;
    m_messages = nullptr;
    m_rule = nullptr;
    Transport::DoDispose();
}

} // namespace iotledger
} // namespace ns3
