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
 * @brief Opens a channel of packets between two nodes that have packets, and of messages otherwise.
 *
 * A node has packets if it has an Internet stack; it accepts both kinds of channel.
 */
class MixedTransport : public Transport
{
  public:
    static TypeId GetTypeId();

    void SetTransports(Ptr<Transport> packets, Ptr<Transport> messages);

    /// Has a channel with a CellStation at one end always be of packets, for which all nodes need an
    /// Internet stack. @param isChosen the other nodes that have packets between each other
    void SetStationPeers(std::function<bool(Ptr<Node>)> isChosen);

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
    std::function<bool(Ptr<Node>)> m_isChosen; //!< null: there is no cell
};

} // namespace iotledger
} // namespace ns3

#endif /* MIXED_TRANSPORT_H */
