/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FREEZABLE_TRANSPORT_H
#define FREEZABLE_TRANSPORT_H

#include "ns3/message-channel.h"

#include <cstdint>
#include <list>
#include <map>
#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The border between programs, which the Freezer can stop, and their kernel's transport.
 *
 * The transport below runs as the kernel, and the callbacks run as the node's programs. While these
 * are frozen, the kernel goes on: it completes handshakes, and acknowledges data until the receive
 * buffer is full. The programs hear of new connections, messages and ends when they are thawed.
 *
 * Left out: what a channel has taken beyond its send buffer is still sent, and a peer's close is
 * answered at once. Connections that wait to be accepted have no limit without a ListenBacklog.
 */
class FreezableTransport : public Transport
{
  public:
    static TypeId GetTypeId();

    explicit FreezableTransport(Ptr<Transport> below);

    /// Has the channels of a node, which has just been frozen, read nothing until it is thawed.
    void Pause(Ptr<Node> node);

    /// @return the transport for a program that no freeze of its node stops.
    /// @param transport a FreezableTransport, or any other
    static Ptr<Transport> Bypass(Ptr<Transport> transport);

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override;
    Ptr<MessageChannel> ConnectAtOnce(Ptr<Node> node,
                                      const Address& remote,
                                      std::shared_ptr<const MessageFraming> framing) override;
    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override;
    void StopListening(Ptr<Node> node, uint16_t port) override;
    void FilterSyns(Ptr<Node> node, uint16_t port, const SynFilter& filter) override;

  protected:
    void DoDispose() override;

  private:
    class End;
    using Ends = std::list<End*>; //!< the oldest first

    struct Listener
    {
        AcceptedCallback accepted;
        bool hasBacklog{false}; //!< the callback is that of the kernel's queue, not the program's
    };

    std::shared_ptr<Ends> GetEnds(uint32_t node);
    Ptr<MessageChannel> MakeEnd(Ptr<MessageChannel> below, uint32_t node); //!< of a client

    Ptr<Transport> m_below;
    std::map<uint32_t, std::shared_ptr<Ends>> m_ends;                               //!< by node
    std::map<std::pair<uint32_t, uint16_t>, std::shared_ptr<Listener>> m_listeners; //!< and port
};

} // namespace iotledger
} // namespace ns3

#endif // FREEZABLE_TRANSPORT_H
