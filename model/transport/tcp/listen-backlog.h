/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LISTEN_BACKLOG_H
#define LISTEN_BACKLOG_H

#include "ns3/event-id.h"
#include "ns3/message-channel.h"
#include "ns3/random-variable-stream.h"
#include "ns3/strand.h"
#include "ns3/trace-source.h"

#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The kernel's queue of connections that a server has not accepted yet, at one port.
 *
 *     auto backlog = CreateObject<ListenBacklog>();
 *     backlog->SetTransport(CreateObject<TcpTransport>());
 *     backlog->SetStrand(strand); // the server's
 *     broker->SetTransport(backlog);
 *     broker->SetAcceptCost(backlog->GetAcceptCost());
 *
 * The server takes one connection at a time, as a task of its strand. So a busy server lets the
 * queue fill. It holds Size + 1 connections. While it is full, the kernel tells nobody and drops
 *
 * - a SYN, which the client's TCP sends again;
 * - the last segment of a handshake whose SYN it has answered. This client believes that it is
 *   connected. Its first bytes, and each retransmission of them, are a further try to get in.
 *
 * The first retransmission is a probe after the round trip and MinRto. The second follows as long
 * after it, and then the time doubles, up to 120 s. Each is late by a random part of the step of
 * Linux's timers, as the clocks of two machines do not tick together. The transport below has
 * delivered the bytes at once, and they wait here. So links do not carry these retransmissions.
 *
 * Source: Linux, net/ipv4/tcp_minisocks.c, tcp_check_req (tcp_abort_on_overflow 0), and
 * kernel/time/timer.c (HZ 250); RFC 8985, section 7; mosquitto 2.0.11, src/mux_epoll.c. Size + 1 is
 * measured by tools/record_storm.py.
 * Left out: the server's repeated SYN-ACKs, and a limit of connections that are half open (Linux
 * answers beyond it with SYN cookies).
 */
class ListenBacklog : public Transport
{
  public:
    static TypeId GetTypeId();

    ListenBacklog();
    ~ListenBacklog() override;

    void SetTransport(Ptr<Transport> below);
    void SetStrand(Ptr<Strand> strand);    //!< of the server; it must be set before Listen
    int64_t AssignStreams(int64_t stream); //!< @return how many random streams it took
    Time GetAcceptCost() const;            //!< @return what it charges the server per connection

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override;
    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override;
    /// Also resets the connections that the server has not accepted.
    void StopListening(Ptr<Node> node, uint16_t port) override;

    /// The full queue has turned a client away. @p isSyn false: TCP's handshake was done for it.
    typedef void (*OverflowedCallback)(bool isSyn);

  protected:
    void DoDispose() override;

  private:
    /// A connection that the server has not accepted, and what has come by it.
    struct Pending
    {
        Ptr<MessageChannel> channel;
        Time timeout; //!< until the client's next retransmission
        bool isQueued{false};
        uint32_t retransmissions{0};
        EventId retransmission{};
        std::vector<SharedBytes> messages{};
        std::optional<MessageChannel::CloseReason> end{};
    };

    bool HasRoom(bool isSyn); //!< fires Overflowed if not
    bool HandleSyn(const Address& from);
    void HandleConnection(Ptr<MessageChannel> channel);
    void HandleMessage(uint64_t number, const SharedBytes& message);
    void HandleEnd(uint64_t number, MessageChannel::CloseReason reason);
    void Enter(uint64_t number); //!< tries to; if it fails, the client retransmits what it has sent
    void StartAccept();
    void FinishAccept();
    Pending Take(uint64_t number);               //!< forgets a connection, and stops watching it
    std::vector<Ptr<MessageChannel>> Withdraw(); //!< stops listening @return what was pending

    uint32_t m_size;
    Time m_acceptCost;
    Time m_minRto;
    Ptr<UniformRandomVariable> m_lateness;
    Ptr<Transport> m_below;
    Ptr<Strand> m_strand;

    Ptr<Node> m_node; //!< null: it does not listen
    uint16_t m_port{0};
    AcceptedCallback m_accepted;
    std::map<Address, Time> m_answered;    //!< when a SYN was, by the client's IP address
    std::map<uint64_t, Pending> m_pending; //!< by number
    std::deque<uint64_t> m_queue;          //!< their numbers; the server is accepting the first
    uint64_t m_connections{0};             //!< so far
    TraceSource<bool> m_overflowed;
};

} // namespace iotledger
} // namespace ns3

#endif /* LISTEN_BACKLOG_H */
