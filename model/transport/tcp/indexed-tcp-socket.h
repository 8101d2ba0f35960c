/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INDEXED_TCP_SOCKET_H
#define INDEXED_TCP_SOCKET_H

#include "ns3/orderly-tcp-socket.h"

namespace ns3
{
namespace iotledger
{

class IndexedTcpL4Protocol;

/**
 * @ingroup iot-ledger
 * @brief A TCP socket that its IndexedTcpL4Protocol finds without a search.
 *
 * The socket enters the index when its addresses and ports are known (on Connect or Listen, or when
 * a listening socket forks it) and leaves it when it is destroyed.
 */
class IndexedTcpSocket : public OrderlyTcpSocket
{
  public:
    static TypeId GetTypeId();

    IndexedTcpSocket() = default;
    IndexedTcpSocket(const IndexedTcpSocket& socket);
    ~IndexedTcpSocket() override;

    /**
     * @return a new socket of the TCP on @p node, with the congestion control, recovery and RTT
     * estimator that the TCP's attributes name. Any TcpL4Protocol will do; only an
     * IndexedTcpL4Protocol has an index.
     */
    static Ptr<IndexedTcpSocket> CreateOn(Ptr<Node> node);

    /// @return whether the user has set the default of an attribute, as with Config::SetDefault.
    static bool HasUserDefault(const std::string& attribute);

    /// Sets an attribute, unless the user has set its default.
    void OverrideDefault(const std::string& attribute, const AttributeValue& value);

    int Connect(const Address& address) override;
    int Listen() override;
    int Close() override;

    /// Breaks the connection off: the peer gets a RST (RFC 9293, section 3.10.5, ABORT).
    void Reset();

    TcpStates_t GetState() const;

    /// @return whether this socket takes segments to @p local.
    bool IsOpenAt(Ipv4Address local) const;

    /// Takes a segment of this connection, or one that asks for a connection.
    void Take(Ptr<Packet> packet,
              const Ipv4Header& header,
              uint16_t peerPort,
              Ptr<Ipv4Interface> incomingInterface);

  protected:
    /// ns-3's socket ignores a refusal (RST and ACK in answer to its SYN: RFC 9293, section
    /// 3.10.7.3) and tries again until its retries are used up; this one ends at once.
    ///
    /// Up to ns-3.40, a segment to the node's own address arrives before the call that sends it has
    /// returned. This socket processes it in an event of its own.
    void DoForwardUp(Ptr<Packet> packet,
                     const Address& fromAddress,
                     const Address& toAddress) override;

    Ptr<TcpSocketBase> Fork() override;
    void CompleteFork(Ptr<Packet> packet,
                      const TcpHeader& header,
                      const Address& fromAddress,
                      const Address& toAddress) override;

  private:
    void Process(Ptr<Packet> packet, const Address& fromAddress, const Address& toAddress);
    void EnterIndex();
    void LeaveIndex();

    uint64_t m_key{0}; //!< where the index holds this socket; 0: nowhere

    bool m_hasLocalPeer{false}; //!< the other end is on the same node
};

} // namespace iotledger
} // namespace ns3

#endif /* INDEXED_TCP_SOCKET_H */
