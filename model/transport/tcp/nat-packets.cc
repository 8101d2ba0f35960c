/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "nat-packets.h"

#include "ns3/ipv4-header.h"
#include "ns3/node.h"
#include "ns3/tcp-header.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr uint32_t NAT_ADDRESS_OF_NODE_0 = 0x0A000001; //!< as FlowNetwork::GetAddress has it
constexpr uint8_t TCP_IN_IP = 6;                       //!< protocol number (RFC 9293, section 3.1)
constexpr uint8_t UDP_IN_IP = 17;                      //!< protocol number (RFC 768)
constexpr uint8_t TIME_TO_LIVE = 64;                   //!< ns-3's and Linux's default

} // namespace

struct NatPackets::Segment
{
    uint32_t from;
    uint32_t to;
    uint16_t fromPort;
    uint16_t toPort;
    uint32_t sequence;
    uint32_t acknowledged;
    uint8_t flags;
};

NatPackets::Connection::Connection(CarrierNat& nat, uint32_t peer)
    : mapping(nat, peer)
{
}

NatPackets::NatPackets(Sender send)
    : m_send(std::move(send))
{
}

bool
NatPackets::Pass(const Packet& packet, uint32_t offset)
{
    // IPv4 without options (RFC 791, section 3.1), then TCP up to its flags (RFC 9293,
    // section 3.1).
    constexpr uint32_t SIZE = 20 + 14;
    std::array<uint8_t, std::size_t{2} * SIZE> bytes{};
    NS_ASSERT(offset <= SIZE);
    const uint8_t* ip = bytes.data() + offset;
    const uint32_t copied = packet.CopyData(bytes.data(), offset + SIZE);
    const auto u16 = [ip](int at) { return static_cast<uint16_t>(ip[at] << 8 | ip[at + 1]); };
    const auto u32 = [&u16](int at) { return uint32_t{u16(at)} << 16 | u16(at + 2); };
    if (ip[9] == UDP_IN_IP)
    {
        return CarrierNat::PassDatagram(u32(12) - NAT_ADDRESS_OF_NODE_0,
                                        u32(16) - NAT_ADDRESS_OF_NODE_0);
    }
    if (copied < offset + SIZE || ip[9] != TCP_IN_IP)
    {
        return true;
    }
    const Segment segment{u32(12) - NAT_ADDRESS_OF_NODE_0,
                          u32(16) - NAT_ADDRESS_OF_NODE_0,
                          u16(20),
                          u16(22),
                          u32(24),
                          u32(28),
                          ip[33]};
    return Pass(segment, true) && Pass(segment, false);
}

bool
NatPackets::Pass(const Segment& segment, bool isOutward)
{
    const Key key = isOutward ? Key(segment.from, segment.fromPort, segment.to, segment.toPort)
                              : Key(segment.to, segment.toPort, segment.from, segment.fromPort);
    CarrierNat* nat = CarrierNat::Find(std::get<0>(key));
    if (nat && isOutward && !nat->m_switch)
    {
        nat->m_switch = this;
    }
    if (!nat || nat->m_switch != this)
    {
        return true;
    }
    const auto has = [&segment](uint8_t flags) { return (segment.flags & flags) == flags; };
    const std::size_t sender = isOutward ? 1 : 0;
    if (has(TcpHeader::SYN))
    {
        m_connections.erase(key);
    }
    if (has(TcpHeader::SYN | TcpHeader::ACK))
    {
        auto& made = m_connections.try_emplace(key, *nat, std::get<2>(key)).first->second;
        made.awaited[1 - sender] = segment.sequence + 1;
        made.mapping.resetPeer = [this, key, &made] { SendReset(key, false, made.awaited[0]); };
        made.mapping.resetNode = [this, key, &made] { SendReset(key, true, made.awaited[1]); };
    }
    const auto found = m_connections.find(key);
    if (found == m_connections.end())
    {
        return true;
    }
    Connection& connection = found->second;
    if (connection.mapping.IsExpired())
    {
        if (isOutward && connection.mapping.Rejects() && !has(TcpHeader::RST))
        {
            SendReset(key, true, segment.acknowledged); // RFC 9293, section 3.5.2
        }
        return false;
    }
    connection.mapping.Refresh(GetNow());
    if (has(TcpHeader::ACK))
    {
        connection.awaited[sender] = segment.acknowledged;
    }
    connection.hasClosed[sender] = connection.hasClosed[sender] || has(TcpHeader::FIN);
    if (has(TcpHeader::RST) || (connection.hasClosed[0] && connection.hasClosed[1]))
    {
        m_connections.erase(found);
    }
    return true;
}

void
NatPackets::SendReset(const Key& key, bool isToNode, uint32_t sequence) const
{
    const auto [node, nodePort, peer, peerPort] = key;
    const uint32_t to = isToNode ? node : peer;
    Ipv4Header ip;
    ip.SetSource(Ipv4Address(NAT_ADDRESS_OF_NODE_0 + (isToNode ? peer : node)));
    ip.SetDestination(Ipv4Address(NAT_ADDRESS_OF_NODE_0 + to));
    ip.SetProtocol(TCP_IN_IP);
    ip.SetTtl(TIME_TO_LIVE);
    TcpHeader tcp;
    tcp.SetSourcePort(isToNode ? peerPort : nodePort);
    tcp.SetDestinationPort(isToNode ? nodePort : peerPort);
    tcp.SetSequenceNumber(SequenceNumber32(sequence));
    tcp.SetFlags(TcpHeader::RST);
    if (Node::ChecksumEnabled())
    {
        ip.EnableChecksum();
        tcp.EnableChecksums();
        tcp.InitializeChecksum(ip.GetSource(), ip.GetDestination(), TCP_IN_IP);
    }
    const auto packet = Create<Packet>();
    packet->AddHeader(tcp);
    ip.SetPayloadSize(static_cast<uint16_t>(packet->GetSize()));
    packet->AddHeader(ip);
    m_send(packet, node, peer, to);
}

} // namespace iotledger
} // namespace ns3
