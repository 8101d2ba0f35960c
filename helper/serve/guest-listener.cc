/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "guest-listener.h"

#include "ns3/crypto.h"
#include "ns3/host-helper.h"
#include "ns3/object-factory.h"
#include "ns3/scenario-point.h"
#include "ns3/string.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

GuestListener::GuestListener(Ptr<Transport> own, Ptr<Transport> guests, Adapter adapter)
    : m_own(own),
      m_guests(guests),
      m_adapter(std::move(adapter))
{
}

Ptr<TlsTransport>
GuestListener::MakeTls(const ScenarioPoint& scenario,
                       Ptr<Transport> below,
                       const Machine& machine,
                       int64_t stream)
{
    const auto crypto = CreateObjectWithAttributes<Crypto>("Execution", StringValue("real"));
    crypto->SetProfile(machine.profile);
    crypto->AssignStreams(stream);
    auto tls = CreateObject<TlsTransport>();
    scenario.Configure(*tls, "network");
    if (scenario.GetText("network.tls.group") != "p-256")
    {
        tls->SetAttribute("Group", StringValue("x25519"));
    }
    tls->SetTransport(below);
    tls->SetCrypto(crypto);
    return tls;
}

void
GuestListener::Close()
{
    if (m_own && DynamicCast<TlsTransport>(m_guests)) // it is this listener's alone
    {
        m_guests->Dispose();
    }
    m_guests = nullptr;
    m_adapter = nullptr;
}

Ptr<MessageChannel>
GuestListener::Connect(Ptr<Node> node,
                       const Address& remote,
                       std::shared_ptr<const MessageFraming> framing)
{
    return GetTransports().front()->Connect(node, remote, std::move(framing));
}

void
GuestListener::Listen(Ptr<Node> node,
                      uint16_t port,
                      std::shared_ptr<const MessageFraming> framing,
                      AcceptedCallback accepted)
{
    if (m_own)
    {
        m_own->Listen(node, port, std::move(framing), accepted);
    }
    m_guests->Listen(node,
                     GetGuestPort(port),
                     std::make_shared<StreamFraming>(),
                     [this, accepted](Ptr<MessageChannel> channel) {
                         if (const auto adapted = m_adapter ? m_adapter(channel) : channel)
                         {
                             accepted(adapted);
                         }
                     });
}

void
GuestListener::StopListening(Ptr<Node> node, uint16_t port)
{
    if (m_own)
    {
        m_own->StopListening(node, port);
    }
    if (m_guests)
    {
        m_guests->StopListening(node, GetGuestPort(port));
    }
}

void
GuestListener::ForgetSessions()
{
    for (const auto& transport : GetTransports())
    {
        transport->ForgetSessions();
    }
}

void
GuestListener::SetThreads(const std::vector<Ptr<Strand>>& threads)
{
    for (const auto& transport : GetTransports())
    {
        transport->SetThreads(threads);
    }
}

uint16_t
GuestListener::GetGuestPort(uint16_t port) const
{
    return m_own ? port + PORT_OFFSET : port;
}

std::vector<Ptr<Transport>>
GuestListener::GetTransports() const
{
    std::vector<Ptr<Transport>> transports{m_own, m_guests};
    std::erase(transports, Ptr<Transport>());
    return transports;
}

} // namespace iotledger
} // namespace ns3
