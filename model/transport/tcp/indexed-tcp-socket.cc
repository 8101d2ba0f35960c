/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "indexed-tcp-socket.h"

#include "ns3/indexed-tcp-l4-protocol.h"
#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/ipv4-end-point.h"
#include "ns3/ipv4-interface.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/linux-cubic.h"
#include "ns3/linux-recovery.h"
#include "ns3/node.h"
#include "ns3/rtt-estimator.h"
#include "ns3/simulator.h"
#include "ns3/tcp-cubic.h"
#include "ns3/tcp-option-ts.h"
#include "ns3/tcp-prr-recovery.h"
#include "ns3/user-defaults.h"

#include <optional>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(IndexedTcpSocket);

namespace
{

/// @return an object of the type that TypeId attribute @p attribute of @p tcp names.
template <typename T>
Ptr<T>
CreateChosen(const TcpL4Protocol& tcp, const std::string& attribute)
{
    TypeIdValue type;
    tcp.GetAttribute(attribute, type);
    ObjectFactory factory;
    factory.SetTypeId(type.Get());
    return factory.Create<T>();
}

TypeId::AttributeInformation
FindSocketAttribute(const std::string& name)
{
    TypeId::AttributeInformation attribute;
    const bool isFound = IndexedTcpSocket::GetTypeId().LookupAttributeByName(name, &attribute);
    NS_ABORT_MSG_IF(!isFound, "a TCP socket has no attribute " << name);
    return attribute;
}

/// @return whether the IP address of a socket address is one of @p node.
bool
IsOwnAddress(const Node& node, const Address& address)
{
    if (InetSocketAddress::IsMatchingType(address))
    {
        const auto ip = InetSocketAddress::ConvertFrom(address).GetIpv4();
        return node.GetObject<Ipv4>()->GetInterfaceForAddress(ip) >= 0;
    }
    const auto ip = Inet6SocketAddress::ConvertFrom(address).GetIpv6();
    return node.GetObject<Ipv6>()->GetInterfaceForAddress(ip) >= 0;
}

/// @return the address of @p ip in the subnet of @p peer, or else its first one besides loopback.
Ipv4Address
ChooseSourceAddress(const Ipv4& ip, Ipv4Address peer)
{
    auto first = Ipv4Address::GetLoopback();
    for (uint32_t interface = 0; interface < ip.GetNInterfaces(); ++interface)
    {
        for (uint32_t index = 0; index < ip.GetNAddresses(interface); ++index)
        {
            const auto own = ip.GetAddress(interface, index);
            if (own.GetMask().IsMatch(own.GetLocal(), peer))
            {
                return own.GetLocal();
            }
            first = first.IsLocalhost() ? own.GetLocal() : first;
        }
    }
    return first;
}

/// Keeps a socket alive for the rest of this instant if its connection ends in a scope. ns-3
/// schedules ConnectionSucceeded and NotifyDataSent for the present instant, with a plain pointer.
class SocketKeeper
{
  public:
    SocketKeeper(Ptr<Socket> socket, Ipv4EndPoint*& endPoint, Ipv6EndPoint*& endPoint6)
        : m_socket(socket),
          m_endPoint(endPoint),
          m_endPoint6(endPoint6),
          m_wasOpen(IsOpen())
    {
    }

    SocketKeeper(const SocketKeeper&) = delete;
    SocketKeeper& operator=(const SocketKeeper&) = delete;

    ~SocketKeeper()
    {
        if (m_wasOpen && !IsOpen())
        {
            Simulator::ScheduleNow([socket = m_socket] {});
        }
    }

  private:
    bool IsOpen() const
    {
        return m_endPoint || m_endPoint6;
    }

    Ptr<Socket> m_socket;
    Ipv4EndPoint*& m_endPoint;
    Ipv6EndPoint*& m_endPoint6;
    bool m_wasOpen;
};

constexpr uint32_t USUAL_HEADER = 32; //!< [B] with the time stamp option and its padding

/// @return the header of @p segment if it is the usual one: ACK is its only flag, the time stamp
/// its only option, and its window is open (RFC 9293, section 3.1; RFC 7323, section 3.2).
std::optional<TcpHeader>
PeekUsualHeader(const Packet& segment)
{
    uint8_t bytes[USUAL_HEADER];
    const auto u16 = [&](int at) { return static_cast<uint16_t>(bytes[at] << 8 | bytes[at + 1]); };
    const auto u32 = [&](int at) { return uint32_t{u16(at)} << 16 | u16(at + 2); };
    std::optional<TcpHeader> header;
    if (segment.CopyData(bytes, USUAL_HEADER) == USUAL_HEADER &&
        (bytes[12] >> 4) * 4 == USUAL_HEADER && bytes[13] == TcpHeader::ACK && u16(14) > 0 &&
        bytes[20] == TcpOption::TS)
    {
        header.emplace();
        header->SetSourcePort(u16(0));
        header->SetDestinationPort(u16(2));
        header->SetSequenceNumber(SequenceNumber32(u32(4)));
        header->SetAckNumber(SequenceNumber32(u32(8)));
        header->SetFlags(TcpHeader::ACK);
        header->SetWindowSize(u16(14));
        static const auto blank = CreateObject<TcpOptionTS>(); // a copy looks for no attributes
        const auto stamp = CopyObject(blank);
        stamp->SetTimestamp(u32(22));
        stamp->SetEcho(u32(26));
        header->AppendOption(stamp);
    }
    return header;
}

} // namespace

TypeId
IndexedTcpSocket::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::IndexedTcpSocket")
                            .SetParent<OrderlyTcpSocket>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<IndexedTcpSocket>();
    return tid;
}

// A fork is a new connection: it enters the index under its own key.
IndexedTcpSocket::IndexedTcpSocket(const IndexedTcpSocket& socket)
    : OrderlyTcpSocket(socket)
{
}

IndexedTcpSocket::~IndexedTcpSocket()
{
    LeaveIndex();
}

Ptr<IndexedTcpSocket>
IndexedTcpSocket::CreateOn(Ptr<Node> node)
{
    auto tcp = node->GetObject<TcpL4Protocol>();
    NS_ABORT_MSG_IF(!tcp, "node " << node->GetId() << " has no TCP: install an Internet stack");
    auto socket = CreateObject<IndexedTcpSocket>();
    socket->SetNode(node);
    socket->SetTcp(tcp);
    socket->SetRtt(CreateChosen<RttEstimator>(*tcp, "RttEstimatorType"));
    auto control = CreateChosen<TcpCongestionOps>(*tcp, "SocketType");
    if (control->GetInstanceTypeId() == TcpCubic::GetTypeId())
    {
        control = CreateObject<LinuxCubic>(); // ns-3's default, as Linux has it
    }
    socket->SetCongestionControlAlgorithm(control);
    auto recovery = CreateChosen<TcpRecoveryOps>(*tcp, "RecoveryType");
    if (recovery->GetInstanceTypeId() == TcpPrrRecovery::GetTypeId())
    {
        recovery = CreateObject<LinuxRecovery>(); // ns-3's default, the same in every release
    }
    socket->SetRecoveryAlgorithm(recovery);
    tcp->AddSocket(socket);
    return socket;
}

bool
IndexedTcpSocket::HasUserDefault(const std::string& attribute)
{
    return IsDefaultChosen(GetTypeId(), FindSocketAttribute(attribute));
}

void
IndexedTcpSocket::OverrideDefault(const std::string& attribute, const AttributeValue& value)
{
    if (const auto found = FindSocketAttribute(attribute); !IsDefaultChosen(GetTypeId(), found))
    {
        found.accessor->Set(this, value);
    }
}

int
IndexedTcpSocket::Connect(const Address& address)
{
    int result = OrderlyTcpSocket::Connect(address);
    // ns-3 gives up without a callback if there is no route yet, as before OLSR has converged. The
    // SYN is lost instead, and is repeated.
    if (result != 0 && m_endPoint && GetErrno() == ERROR_NOROUTETOHOST)
    {
        if (m_endPoint->GetLocalAddress().IsAny())
        {
            m_endPoint->SetLocalAddress(
                ChooseSourceAddress(*m_node->GetObject<Ipv4>(), m_endPoint->GetPeerAddress()));
        }
        m_errno = ERROR_NOTERROR;
        m_synCount = m_synRetries;
        m_dataRetrCount = m_dataRetries;
        result = DoConnect();
    }
    if (result == 0)
    {
        EnterIndex();
    }
    return result;
}

int
IndexedTcpSocket::Listen()
{
    const int result = OrderlyTcpSocket::Listen();
    if (result == 0)
    {
        EnterIndex();
    }
    return result;
}

int
IndexedTcpSocket::Close()
{
    const SocketKeeper keeper(this, m_endPoint, m_endPoint6);
    return OrderlyTcpSocket::Close();
}

void
IndexedTcpSocket::Reset()
{
    if (m_endPoint || m_endPoint6)
    {
        const SocketKeeper keeper(this, m_endPoint, m_endPoint6);
        SendRST();
    }
}

TcpSocket::TcpStates_t
IndexedTcpSocket::GetState() const
{
    return m_state;
}

bool
IndexedTcpSocket::IsOpenAt(Ipv4Address local) const
{
    if (!m_endPoint || !m_endPoint->IsRxEnabled())
    {
        return false;
    }
    const auto own = m_endPoint->GetLocalAddress();
    return own == local || own == Ipv4Address::GetAny();
}

void
IndexedTcpSocket::Take(Ptr<Packet> packet,
                       const Ipv4Header& header,
                       uint16_t peerPort,
                       Ptr<Ipv4Interface> incomingInterface)
{
    // Header prediction (Linux, tcp_rcv_established). ForwardUp reads each header twice, and has a
    // factory make its options. The usual segment takes only those of its steps that concern it.
    const bool expectsUsual = m_state == ESTABLISHED && m_timestampEnabled && m_rWnd > 0U &&
                              m_persistEvent.IsExpired() &&
                              header.GetEcn() == Ipv4Header::ECN_NotECT && !m_hasLocalPeer;
    const auto usual = expectsUsual ? PeekUsualHeader(*packet) : std::nullopt;
    if (!usual)
    {
        ForwardUp(packet, header, peerPort, incomingInterface);
        return;
    }
    const auto begin = usual->GetSequenceNumber();
    if (IsValidTcpSegment(begin, USUAL_HEADER, packet->GetSize() - USUAL_HEADER))
    {
        SocketPriorityTag priority;
        packet->RemovePacketTag(priority);
        packet->RemoveAtStart(USUAL_HEADER);
        m_rxTrace(packet, *usual, this);
        ProcessOptionTimestamp(usual->GetOption(TcpOption::TS), begin);
        EstimateRtt(*usual);
        UpdateWindowSize(*usual);
        ProcessEstablished(packet, *usual);
    }
}

void
IndexedTcpSocket::DoForwardUp(Ptr<Packet> packet,
                              const Address& fromAddress,
                              const Address& toAddress)
{
    if (m_state < ESTABLISHED)
    {
        m_hasLocalPeer = IsOwnAddress(*m_node, fromAddress);
    }
    if (!m_hasLocalPeer)
    {
        Process(packet, fromAddress, toAddress);
        return;
    }
    Simulator::ScheduleNow([self = Ptr<IndexedTcpSocket>(this), packet, fromAddress, toAddress] {
        if (self->m_endPoint || self->m_endPoint6)
        {
            self->Process(packet, fromAddress, toAddress);
        }
    });
}

void
IndexedTcpSocket::Process(Ptr<Packet> packet, const Address& fromAddress, const Address& toAddress)
{
    const SocketKeeper keeper(this, m_endPoint, m_endPoint6);
    if (m_state == SYN_SENT)
    {
        TcpHeader header;
        packet->PeekHeader(header);
        constexpr uint8_t REFUSAL = TcpHeader::RST | TcpHeader::ACK;
        if ((header.GetFlags() & REFUSAL) == REFUSAL)
        {
            m_state = CLOSED; // tells this from used-up retries, which ns-3 reports in SYN_SENT
            NotifyConnectionFailed();
            m_closeNotified = true;
            CloseAndNotify();
            return;
        }
    }
    OrderlyTcpSocket::DoForwardUp(packet, fromAddress, toAddress);
}

Ptr<TcpSocketBase>
IndexedTcpSocket::Fork()
{
    return CopyObject<IndexedTcpSocket>(this);
}

void
IndexedTcpSocket::CompleteFork(Ptr<Packet> packet,
                               const TcpHeader& header,
                               const Address& fromAddress,
                               const Address& toAddress)
{
    OrderlyTcpSocket::CompleteFork(packet, header, fromAddress, toAddress);
    EnterIndex();
}

void
IndexedTcpSocket::EnterIndex()
{
    auto tcp = DynamicCast<IndexedTcpL4Protocol>(m_tcp);
    if (!tcp || !m_endPoint)
    {
        return; // IPv6, or the connection could not be set up
    }
    m_key = IndexedTcpL4Protocol::MakeKey(m_endPoint->GetPeerAddress(),
                                          m_endPoint->GetPeerPort(),
                                          m_endPoint->GetLocalPort());
    tcp->m_sockets[m_key] = this;
}

void
IndexedTcpSocket::LeaveIndex()
{
    auto tcp = DynamicCast<IndexedTcpL4Protocol>(m_tcp);
    if (!tcp || m_key == 0)
    {
        return;
    }
    const auto found = tcp->m_sockets.find(m_key);
    if (found != tcp->m_sockets.end() && found->second == this)
    {
        tcp->m_sockets.erase(found);
    }
}

} // namespace iotledger
} // namespace ns3
