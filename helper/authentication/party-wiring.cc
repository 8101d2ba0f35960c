/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "party-wiring.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

PartyWiring::PartyWiring(std::shared_ptr<const SchemeLayout> layout,
                         const AuthenticationOptions& options,
                         Ptr<Transport> tcp,
                         Ptr<FlowNetwork> flows,
                         uint32_t mtu)
    : m_settings(std::make_shared<SchemeParty::Settings>(
          SchemeParty::Settings{layout,
                                options.timeout,
                                options.retransmissionTimeout,
                                options.retransmissions}))
{
    if (options.transport == "udp")
    {
        m_udp = std::make_shared<UdpCarrier::Network>(UdpCarrier::Network{std::move(flows), mtu});
    }
    if (options.transport == "tcp")
    {
        m_tcp = std::make_shared<TcpCarrier::Settings>(
            TcpCarrier::Settings{layout, std::move(tcp), options.connection == "new"});
        for (const auto& [sender, receiver] : layout->ListPairs())
        {
            m_peers.emplace(sender->id, receiver);
        }
    }
}

void
PartyWiring::SetObserver(AuthenticationObserver& observer) const
{
    m_settings->observer = &observer;
}

std::unique_ptr<SchemeParty>
PartyWiring::Make(std::size_t party,
                  const PartyNode& local,
                  const Ptr<Node>& node,
                  SchemeParty::Equipment equipment,
                  std::unique_ptr<SchemeCarrier> carrier) const
{
    if (m_udp)
    {
        carrier = std::make_unique<UdpCarrier>(m_udp, node, local);
    }
    if (m_tcp)
    {
        auto tcp = std::make_unique<TcpCarrier>(m_tcp, node, local);
        for (auto [peer, end] = m_peers.equal_range(local.id); peer != end; ++peer)
        {
            tcp->AddPeer(*peer->second);
        }
        carrier = std::move(tcp);
    }
    return std::make_unique<SchemeParty>(m_settings,
                                         party,
                                         std::move(equipment),
                                         std::move(carrier));
}

} // namespace iotledger
} // namespace ns3
