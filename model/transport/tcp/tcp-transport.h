/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TCP_TRANSPORT_H
#define TCP_TRANSPORT_H

#include "ns3/message-channel.h"
#include "ns3/nstime.h"
#include "ns3/tcp-socket-base.h"

#include <map>
#include <memory>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class IndexedTcpSocket;
class SocketWaits;

/**
 * @ingroup iot-ledger
 * @brief Opens and accepts message channels over ns-3's TCP, one connection for each.
 *
 *     auto tcp = CreateObject<TcpTransport>();
 *     auto framing = std::make_shared<MqttFraming>();
 *     tcp->Listen(broker, 1883, framing, [](Ptr<MessageChannel> accepted) { Serve(accepted); });
 *     auto channel = tcp->Connect(device, InetSocketAddress(brokerAddress, 1883), framing);
 *     channel->Send(packet);
 *
 * It works on any node with an ns-3 Internet stack, IPv4 or IPv6. If the node's TCP is an
 * IndexedTcpL4Protocol, the time to simulate a segment does not depend on the number of
 * connections.
 */
class TcpTransport : public Transport
{
  public:
    static TypeId GetTypeId();

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override;
    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override;
    void StopListening(Ptr<Node> node, uint16_t port) override;
    void FilterSyns(Ptr<Node> node, uint16_t port, const SynFilter& filter) override;

    uint32_t GetSendBuffer() const;    //!< @return [B] of a connection; 0: it grows
    uint32_t GetReceiveBuffer() const; //!< @return [B] of a connection that are for data

    /// Leaves the MSS option out of the SYNs from now on, as ns-3's socket does. That is for networks
    /// with one MTU, in which the option would change no segment size. Internal.
    void OmitMssOption();

    /// Has the connections that are opened from now on report their waits. Internal.
    void SetWaits(std::shared_ptr<SocketWaits> waits);
    const std::shared_ptr<SocketWaits>& GetWaits() const; //!< @return null: nobody records them

  protected:
    void DoDispose() override;

  private:
    struct Listener;

    using ListenerKey = std::pair<uint32_t, uint16_t>; //!< node id, port

    Ptr<IndexedTcpSocket> CreateSocket(Ptr<Node> node, bool ipv6) const;
    static void Accept(const Listener& listener, Ptr<Socket> socket);

    uint32_t m_sendBuffer;    //!< [B] 0: tuned
    uint32_t m_receiveBuffer; //!< [B] 0: tuned
    bool m_noDelay;
    Time m_minRto;
    Time m_delAckTimeout;
    bool m_quickAck;
    uint32_t m_initialCwnd; //!< [segments]
    uint32_t m_synRetries;
    uint32_t m_dataRetries;
    uint8_t m_tos{0};
    bool m_announcesMss{true};
    Address m_local; //!< invalid: the route decides
    std::map<ListenerKey, std::shared_ptr<Listener>> m_listeners;
    std::shared_ptr<SocketWaits> m_waits;
};

} // namespace iotledger
} // namespace ns3

#endif /* TCP_TRANSPORT_H */
