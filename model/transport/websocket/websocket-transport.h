/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WEBSOCKET_TRANSPORT_H
#define WEBSOCKET_TRANSPORT_H

#include "ns3/message-channel.h"
#include "ns3/websocket-channel.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief WebSocket over another Transport, such as TCP (ws) or TLS (wss).
 *
 *     const WebSocketHandshake handshake{"broker:80", "/mqtt", {"mqtt"}};
 *     client->SetTransport(CreateObject<WebSocketTransport>(tcp, handshake));
 *
 * A server gets each channel before its upgrade, so the server's limit of connections and its
 * crash also apply to connections that are not upgraded yet. A client's nonce and masking keys
 * follow from its node and the time at which it connects, so they are the same in each repetition
 * and in each partition.
 */
class WebSocketTransport : public Transport
{
  public:
    static constexpr uint16_t PORT = 80;         //!< of ws; RFC 6455, section 3
    static constexpr uint16_t SECURE_PORT = 443; //!< of wss

    WebSocketTransport(Ptr<Transport> below, const WebSocketHandshake& handshake);

    Ptr<MessageChannel> Connect(Ptr<Node> node,
                                const Address& remote,
                                std::shared_ptr<const MessageFraming> framing) override;
    void Listen(Ptr<Node> node,
                uint16_t port,
                std::shared_ptr<const MessageFraming> framing,
                AcceptedCallback accepted) override;
    void StopListening(Ptr<Node> node, uint16_t port) override;
    void ForgetSessions() override;
    void SetThreads(const std::vector<Ptr<Strand>>& threads) override;
    bool IsSecure() const override;

  private:
    Ptr<Transport> m_below;
    std::shared_ptr<const WebSocketChannel::Settings> m_settings;
};

} // namespace iotledger
} // namespace ns3

#endif // WEBSOCKET_TRANSPORT_H
