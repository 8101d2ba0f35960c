/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "node-address.h"

#include "ns3/abort.h"
#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"

namespace ns3
{
namespace iotledger
{

Address
FindIpAddress(Ptr<Node> node)
{
    const auto ipv4 = node->GetObject<Ipv4>();
    for (uint32_t interface = 0; ipv4 && interface < ipv4->GetNInterfaces(); ++interface)
    {
        if (ipv4->GetNAddresses(interface) > 0 &&
            !ipv4->GetAddress(interface, 0).GetLocal().IsLocalhost())
        {
            return ipv4->GetAddress(interface, 0).GetLocal();
        }
    }
    const auto ipv6 = node->GetObject<Ipv6>();
    for (uint32_t interface = 0; ipv6 && interface < ipv6->GetNInterfaces(); ++interface)
    {
        for (uint32_t index = 0; index < ipv6->GetNAddresses(interface); ++index)
        {
            const auto address = ipv6->GetAddress(interface, index);
            if (address.GetScope() == Ipv6InterfaceAddress::GLOBAL)
            {
                return address.GetAddress();
            }
        }
    }
    NS_ABORT_MSG("node " << node->GetId()
                         << " has no IP address: assign one before you install its applications");
    return {};
}

Address
MakeSocketAddress(const Address& address, uint16_t port)
{
    if (Ipv4Address::IsMatchingType(address))
    {
        return InetSocketAddress(Ipv4Address::ConvertFrom(address), port);
    }
    if (Ipv6Address::IsMatchingType(address))
    {
        return Inet6SocketAddress(Ipv6Address::ConvertFrom(address), port);
    }
    return address;
}

} // namespace iotledger
} // namespace ns3
