/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "listen-backlog.h"

#include "ns3/abort.h"
#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(ListenBacklog);

namespace
{

constexpr int64_t LONGEST_RETRANSMISSION = 120; //!< [s] Linux, TCP_RTO_MAX

/// @return the step to which Linux rounds up a timer of @p timeout. Each level of its wheel has 64
/// steps, which are eight times those of the level before.
Time
GetTimerStep(Time timeout)
{
    Time step = MilliSeconds(4); // HZ 250
    while (timeout >= step * 64)
    {
        step = step * 8;
    }
    return step;
}

Address
WithoutPort(const Address& address)
{
    if (Inet6SocketAddress::IsMatchingType(address))
    {
        return Inet6SocketAddress::ConvertFrom(address).GetIpv6();
    }
    return InetSocketAddress::IsMatchingType(address)
               ? Address(InetSocketAddress::ConvertFrom(address).GetIpv4())
               : address;
}

} // namespace

TypeId
ListenBacklog::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::ListenBacklog")
            .SetParent<Transport>()
            .SetGroupName("IotLedger")
            .AddConstructor<ListenBacklog>()
            .AddAttribute("Size",
                          "The backlog that the server gives to listen(2); Linux lets one "
                          "connection more wait. Source: mosquitto 2.0, src/net.c.",
                          UintegerValue(100),
                          MakeUintegerAccessor(&ListenBacklog::m_size),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("AcceptCost",
                          "CPU time to accept a connection from the listen backlog. It is part "
                          "of a broker's cost per connection. The default was measured for "
                          "mosquitto 2.0.11 on an AMD EPYC, with tools/record_storm.py.",
                          TimeValue(MicroSeconds(23)),
                          MakeTimeAccessor(&ListenBacklog::m_acceptCost),
                          MakeTimeChecker(Time(0)))
            .AddAttribute("MinRto",
                          "That of the clients' TcpTransport (Linux: TCP_RTO_MIN).",
                          TimeValue(MilliSeconds(200)),
                          MakeTimeAccessor(&ListenBacklog::m_minRto),
                          MakeTimeChecker(MilliSeconds(1), Seconds(60)))
            .AddTraceSource("Overflowed",
                            "The queue is full, and a client's segment is dropped.",
                            MakeTraceSourceAccessor(&ListenBacklog::m_overflowed),
                            "ns3::iotledger::ListenBacklog::OverflowedCallback");
    return tid;
}

ListenBacklog::ListenBacklog()
    : m_lateness(CreateObject<UniformRandomVariable>())
{
}

ListenBacklog::~ListenBacklog()
{
    Withdraw();
}

void
ListenBacklog::SetTransport(Ptr<Transport> below)
{
    m_below = std::move(below);
}

void
ListenBacklog::SetStrand(Ptr<Strand> strand)
{
    m_strand = std::move(strand);
}

int64_t
ListenBacklog::AssignStreams(int64_t stream)
{
    m_lateness->SetStream(stream);
    return 1;
}

Time
ListenBacklog::GetAcceptCost() const
{
    return m_acceptCost;
}

Ptr<MessageChannel>
ListenBacklog::Connect(Ptr<Node> node,
                       const Address& remote,
                       std::shared_ptr<const MessageFraming> framing)
{
    return m_below->Connect(node, remote, std::move(framing));
}

void
ListenBacklog::Listen(Ptr<Node> node,
                      uint16_t port,
                      std::shared_ptr<const MessageFraming> framing,
                      AcceptedCallback accepted)
{
    NS_ABORT_MSG_IF(!m_below || !m_strand, "ListenBacklog: a transport and a strand must be set");
    NS_ABORT_MSG_IF(m_node, "ListenBacklog: it serves port " << m_port << " already");
    m_node = node;
    m_port = port;
    m_accepted = std::move(accepted);
    m_below->Listen(node, port, std::move(framing), [this](Ptr<MessageChannel> channel) {
        HandleConnection(channel);
    });
    m_below->FilterSyns(node, port, [this](const Address& from) { return HandleSyn(from); });
}

void
ListenBacklog::StopListening(Ptr<Node> /* node */, uint16_t /* port */)
{
    for (const auto& channel : Withdraw())
    {
        channel->Abort();
    }
}

void
ListenBacklog::DoDispose()
{
    Withdraw();
    m_below = nullptr;
    m_strand = nullptr;
    Transport::DoDispose();
}

bool
ListenBacklog::HasRoom(bool isSyn)
{
    const bool hasRoom = m_queue.size() <= m_size;
    if (!hasRoom)
    {
        m_overflowed(isSyn);
    }
    return hasRoom;
}

bool
ListenBacklog::HandleSyn(const Address& from)
{
    if (!HasRoom(true))
    {
        return false;
    }
    m_answered[WithoutPort(from)] = Simulator::Now();
    return true;
}

void
ListenBacklog::HandleConnection(Ptr<MessageChannel> channel)
{
    const auto answered = m_answered.find(WithoutPort(channel->GetPeer()));
    const Time roundTrip =
        answered == m_answered.end() ? Time() : Simulator::Now() - answered->second;
    const uint64_t number = m_connections++;
    m_pending.emplace(number, Pending{channel, roundTrip + m_minRto});
    channel->SetReceivedCallback(
        [this, number](const SharedBytes& message) { HandleMessage(number, message); });
    channel->SetClosedCallback(
        [this, number](MessageChannel::CloseReason reason) { HandleEnd(number, reason); });
    Enter(number);
}

void
ListenBacklog::HandleMessage(uint64_t number, const SharedBytes& message)
{
    auto& pending = m_pending.at(number);
    pending.messages.push_back(message);
    if (!pending.isQueued && pending.messages.size() == 1)
    {
        Enter(number);
    }
}

void
ListenBacklog::HandleEnd(uint64_t number, MessageChannel::CloseReason reason)
{
    auto& pending = m_pending.at(number);
    pending.end = reason;
    const bool retransmits =
        reason == MessageChannel::CloseReason::CLOSED && !pending.messages.empty();
    if (!pending.isQueued && !retransmits)
    {
        Simulator::ScheduleNow([left = Take(number).channel] {}); // we are in its callback
    }
}

void
ListenBacklog::Enter(uint64_t number)
{
    auto& pending = m_pending.at(number);
    if (HasRoom(false))
    {
        pending.isQueued = true;
        m_queue.push_back(number);
        if (m_queue.size() == 1)
        {
            StartAccept();
        }
    }
    else if (!pending.messages.empty())
    {
        const Time late =
            Seconds(m_lateness->GetValue(0, GetTimerStep(pending.timeout).GetSeconds()));
        pending.retransmission =
            Simulator::Schedule(pending.timeout + late, &ListenBacklog::Enter, this, number);
        if (pending.retransmissions++ > 0)
        {
            pending.timeout = std::min(pending.timeout * 2, Seconds(LONGEST_RETRANSMISSION));
        }
    }
}

void
ListenBacklog::StartAccept()
{
    m_strand->Submit(m_acceptCost, [self = Ptr<ListenBacklog>(this), number = m_queue.front()] {
        if (!self->m_queue.empty() && self->m_queue.front() == number) // else it stopped listening
        {
            self->FinishAccept();
        }
    });
}

void
ListenBacklog::FinishAccept()
{
    const Pending pending = Take(m_queue.front());
    m_queue.pop_front();
    m_accepted(pending.channel);
    pending.channel->Replay(pending.messages, pending.end);
    if (!m_queue.empty())
    {
        StartAccept(); // after the work on these messages
    }
}

ListenBacklog::Pending
ListenBacklog::Take(uint64_t number)
{
    Pending pending = std::move(m_pending.extract(number).mapped());
    pending.retransmission.Cancel();
    pending.channel->SetReceivedCallback(nullptr);
    pending.channel->SetClosedCallback(nullptr);
    return pending;
}

std::vector<Ptr<MessageChannel>>
ListenBacklog::Withdraw()
{
    if (const auto node = std::exchange(m_node, nullptr))
    {
        m_below->StopListening(node, m_port);
    }
    m_accepted = nullptr;
    m_answered.clear();
    m_queue.clear();
    std::vector<Ptr<MessageChannel>> channels;
    while (!m_pending.empty())
    {
        channels.push_back(Take(m_pending.begin()->first).channel);
    }
    return channels;
}

} // namespace iotledger
} // namespace ns3
