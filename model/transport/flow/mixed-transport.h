/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MIXED_TRANSPORT_H
#define MIXED_TRANSPORT_H

#include "ns3/message-channel.h"

#include <functional>
#include <memory>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Opens a channel of packets between some nodes, and of messages between the others.
 *
 * A node that has an Internet stack accepts both kinds of channel. By default, a channel is of
 * packets if both its nodes have one.
 */
class MixedTransport : public Transport
{
  public:
    static TypeId GetTypeId();

    void SetTransports(Ptr<Transport> packets, Ptr<Transport> messages);

    /// Returns whether a channel between two nodes with an Internet stack is of packets.
    using PacketRule = std::function<bool(const Ptr<Node>& node, const Ptr<Node>& peer)>;

    void SetPacketRule(PacketRule rule);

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
    Transport& Choose(const Ptr<Node>& node, const Address& remote) const;
    bool UsesPackets(const Ptr<Node>& node, const Ptr<Node>& peer) const;

    Ptr<Transport> m_packets;
    Ptr<Transport> m_messages;
    PacketRule m_rule; //!< null: all such channels are
};

} // namespace iotledger
} // namespace ns3

#endif /* MIXED_TRANSPORT_H */
