/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FLOW_TRANSPORT_H
#define FLOW_TRANSPORT_H

#include "ns3/flow-channel.h"
#include "ns3/message-channel.h"
#include "ns3/tcp-transport.h"

#include <map>
#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Opens and accepts message channels without packets: an event brings each message.
 *
 *     auto flows = CreateObject<FlowTransport>();
 *     flows->SetNetwork(network, *tcp, mtu); // the FlowNetwork that the topology was built with
 *     auto channel = flows->Connect(device, topology->GetSocketAddress(broker, 1883), framing);
 *
 * What is above a Transport works as over TcpTransport, whose settings hold.
 */
class FlowTransport : public Transport
{
  public:
    static TypeId GetTypeId();

    /// @param tcp its attributes hold for all connections @param mtu of the links [B]
    void SetNetwork(Ptr<FlowNetwork> network, const TcpTransport& tcp, uint32_t mtu);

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
    friend class FlowBorder;

    struct Listener
    {
        std::shared_ptr<const MessageFraming> framing;
        AcceptedCallback accepted;
        SynFilter filter{}; //!< null: all SYNs are answered
    };

    using ListenerKey = std::pair<uint32_t, uint16_t>; //!< node id, port

    Ptr<FlowChannel> OpenClient(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) const;
    Ptr<FlowChannel> OpenServer(FlowChannel& client, const Listener& listener);

    /// Hands @p server to the program that listens, after @p delay, unless either has gone by then.
    static void Accept(Ptr<FlowChannel> server, std::weak_ptr<const Listener> listener, Time delay);

    /// Asks for a connection for the first time, or again. @param attempt from 0
    void Ask(Ptr<FlowChannel> client, uint16_t port, uint32_t attempt);
    /// @param asked when the SYN was sent
    void Answer(Ptr<FlowChannel> client, uint16_t port, uint32_t attempt, Time asked);

    std::shared_ptr<const FlowSettings> m_settings;
    std::map<ListenerKey, std::shared_ptr<Listener>> m_listeners;
    /// Takes the place of Answer for a server in another partition.
    std::function<void(Ptr<FlowChannel> client, uint16_t port, uint32_t attempt)> m_askElsewhere;
    uint16_t m_nextPort{49152}; //!< of a client (RFC 6335, section 6)
};

} // namespace iotledger
} // namespace ns3

#endif /* FLOW_TRANSPORT_H */
