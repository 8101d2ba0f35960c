/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SINGLE_LINK_ROUTING_H
#define SINGLE_LINK_ROUTING_H

#include "ns3/ipv4-routing-protocol.h"
#include "ns3/ns3-compatibility.h"

#include <memory>
#include <set>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief IPv4 routing of an end node that has one link, over which it sends all packets
 * but those to the other nodes of its machine.
 *
 * Received packets are delivered if they are for the link's own address and refused otherwise,
 * because an end node forwards nothing. Unlike ns-3's static routing, this class searches no table
 * and makes no route per packet.
 */
class SingleLinkRouting : public Ipv4RoutingProtocol
{
  public:
    /// The type of argument N of RouteInput: a value until ns-3.38, a reference since.
    template <std::size_t N>
    using RouteInputArgument = ArgumentOf<&Ipv4RoutingProtocol::RouteInput, N>;

    static TypeId GetTypeId();

    /// Has packets to @p neighbors leave by @p device, which has an interface after the link's.
    void SetLoopback(Ptr<NetDevice> device, std::shared_ptr<const std::set<Ipv4Address>> neighbors);

    Ptr<Ipv4Route> RouteOutput(Ptr<Packet> packet,
                               const Ipv4Header& header,
                               Ptr<NetDevice> oif,
                               Socket::SocketErrno& sockerr) override;
    bool RouteInput(Ptr<const Packet> packet,
                    const Ipv4Header& header,
                    Ptr<const NetDevice> idev,
                    RouteInputArgument<3> ucb,
                    RouteInputArgument<4> mcb,
                    RouteInputArgument<5> lcb,
                    RouteInputArgument<6> ecb) override;
    void NotifyInterfaceUp(uint32_t interface) override;
    void NotifyInterfaceDown(uint32_t interface) override;
    void NotifyAddAddress(uint32_t interface, Ipv4InterfaceAddress address) override;
    void NotifyRemoveAddress(uint32_t interface, Ipv4InterfaceAddress address) override;
    void SetIpv4(Ptr<Ipv4> ipv4) override;
    void PrintRoutingTable(Ptr<OutputStreamWrapper> stream, Time::Unit unit) const override;

  protected:
    void DoDispose() override;

  private:
    void FindLink();

    Ptr<Ipv4> m_ipv4;
    Ptr<Ipv4Route> m_route;  //!< the one route, shared by all packets; null: the link is down
    uint32_t m_interface{0}; //!< the link's interface number
    Ipv4Address m_local;     //!< the link's address
    Ptr<Ipv4Route> m_loopback; //!< to the neighbors
    std::shared_ptr<const std::set<Ipv4Address>> m_neighbors; //!< null: there are none
};

} // namespace iotledger
} // namespace ns3

#endif /* SINGLE_LINK_ROUTING_H */
