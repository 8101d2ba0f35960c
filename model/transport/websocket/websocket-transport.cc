/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "websocket-transport.h"

#include "ns3/fingerprint.h"
#include "ns3/simulator.h"
#include "ns3/websocket-frame.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

WebSocketTransport::WebSocketTransport(Ptr<Transport> below, const WebSocketHandshake& handshake)
    : m_below(below),
      m_settings(
          std::make_shared<WebSocketChannel::Settings>(WebSocketChannel::Settings{handshake}))
{
}

Ptr<MessageChannel>
WebSocketTransport::Connect(Ptr<Node> node,
                            const Address& remote,
                            std::shared_ptr<const MessageFraming> framing)
{
    Fingerprint keys;
    keys.Add(node ? node->GetId() : 0).Add(Simulator::Now().GetNanoSeconds());
    return CreateObject<WebSocketChannel>(
        m_below->Connect(node, remote, std::make_shared<WebSocketFraming>()),
        m_settings,
        std::move(framing),
        keys);
}

void
WebSocketTransport::Listen(Ptr<Node> node,
                           uint16_t port,
                           std::shared_ptr<const MessageFraming> framing,
                           AcceptedCallback accepted)
{
    m_below->Listen(node,
                    port,
                    std::make_shared<WebSocketFraming>(),
                    [settings = m_settings, framing, accepted](Ptr<MessageChannel> below) {
                        accepted(CreateObject<WebSocketChannel>(below, settings, framing));
                    });
}

void
WebSocketTransport::StopListening(Ptr<Node> node, uint16_t port)
{
    m_below->StopListening(node, port);
}

void
WebSocketTransport::ForgetSessions()
{
    m_below->ForgetSessions();
}

void
WebSocketTransport::SetThreads(const std::vector<Ptr<Strand>>& threads)
{
    m_below->SetThreads(threads);
}

bool
WebSocketTransport::IsSecure() const
{
    return m_below->IsSecure();
}

} // namespace iotledger
} // namespace ns3
