/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "indexed-tcp-l4-protocol.h"

#include "ns3/indexed-tcp-socket.h"
#include "ns3/ipv4-header.h"
#include "ns3/ipv4-interface.h"
#include "ns3/node.h"
#include "ns3/packet.h"
#include "ns3/tcp-header.h"

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(IndexedTcpL4Protocol);

namespace
{

/// @return whether @p segment arrived as it was sent, as far as its checksum can tell.
bool
IsIntact(Ptr<const Packet> segment, const Ipv4Header& header)
{
    constexpr uint8_t TCP = 6; //!< in an IP header; ns-3's constant moves from release to release
    TcpHeader tcp;
    tcp.EnableChecksums();
    tcp.InitializeChecksum(header.GetSource(), header.GetDestination(), TCP);
    segment->PeekHeader(tcp);
    return tcp.IsChecksumOk();
}

} // namespace

TypeId
IndexedTcpL4Protocol::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::IndexedTcpL4Protocol")
                            .SetParent<TcpL4Protocol>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<IndexedTcpL4Protocol>();
    return tid;
}

IpL4Protocol::RxStatus
IndexedTcpL4Protocol::Receive(Ptr<Packet> packet,
                              const Ipv4Header& header,
                              Ptr<Ipv4Interface> incomingInterface)
{
    if (!m_hasChecksums)
    {
        m_hasChecksums = Node::ChecksumEnabled();
    }
    uint8_t tcp[14]; // the header up to its flags: RFC 9293, section 3.1
    if (packet->CopyData(tcp, sizeof(tcp)) == sizeof(tcp))
    {
        const uint16_t peerPort = (tcp[0] << 8) | tcp[1];
        const uint16_t localPort = (tcp[2] << 8) | tcp[3];
        auto found = m_sockets.find(MakeKey(header.GetSource(), peerPort, localPort));
        if (found == m_sockets.end() && tcp[13] == TcpHeader::SYN)
        {
            found = m_sockets.find(MakeKey(Ipv4Address::GetAny(), 0, localPort));
        }
        // Segments that are not intact are left to ns-3's TCP, which drops them.
        if (found != m_sockets.end() && found->second->IsOpenAt(header.GetDestination()) &&
            (!*m_hasChecksums || IsIntact(packet, header)))
        {
            // The connection may end, and its socket die, while it takes the segment.
            Ptr<IndexedTcpSocket> socket = found->second;
            socket->Take(packet, header, peerPort, incomingInterface);
            return IpL4Protocol::RX_OK;
        }
    }
    return TcpL4Protocol::Receive(packet, header, incomingInterface);
}

void
IndexedTcpL4Protocol::DoDispose()
{
    m_sockets.clear();
    TcpL4Protocol::DoDispose();
}

uint64_t
IndexedTcpL4Protocol::MakeKey(Ipv4Address peer, uint16_t peerPort, uint16_t localPort)
{
    return (uint64_t(peer.Get()) << 32) | (uint64_t(peerPort) << 16) | localPort;
}

} // namespace iotledger
} // namespace ns3
