/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OWN_LAN_H
#define OWN_LAN_H

#include "ns3/config.h"
#include "ns3/internet-stack-helper.h"
#include "ns3/ipv4-address-helper.h"
#include "ns3/ipv6-address-helper.h"
#include "ns3/simple-net-device-helper.h"
#include "ns3/simulator.h"
#include "ns3/string.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/// Nodes on one LAN that ns-3's own helpers have built, as a user has them. It ends the simulation.
struct OwnLan
{
    explicit OwnLan(uint32_t count, bool isIpv6 = false, const InternetStackHelper& stack = {})
        : nodes(count)
    {
        SimpleNetDeviceHelper lan;
        lan.SetChannelAttribute("Delay", StringValue("1ms"));
        const auto devices = lan.Install(nodes);
        for (uint32_t i = 0; i < count; ++i)
        {
            devices.Get(i)->SetMtu(1500);
        }
        stack.Install(nodes);
        if (isIpv6)
        {
            const auto interfaces = Ipv6AddressHelper().Assign(devices);
            for (uint32_t i = 0; i < count; ++i)
            {
                addresses.push_back(interfaces.GetAddress(i, 1));
            }
            return;
        }
        const auto interfaces = Ipv4AddressHelper("192.168.7.0", "255.255.255.0").Assign(devices);
        for (uint32_t i = 0; i < count; ++i)
        {
            addresses.push_back(interfaces.GetAddress(i));
        }
    }

    OwnLan(const OwnLan&) = delete;
    OwnLan& operator=(const OwnLan&) = delete;

    ~OwnLan()
    {
        Simulator::Destroy(); // also forgets which addresses were assigned
        Config::Reset();
    }

    NodeContainer nodes;
    std::vector<Address> addresses; //!< by node
};

} // namespace iotledger
} // namespace ns3

#endif /* OWN_LAN_H */
