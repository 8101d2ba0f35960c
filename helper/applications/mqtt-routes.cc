/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-routes.h"

#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/ipv4.h"
#include "ns3/ipv6.h"
#include "ns3/mqtt-topic-levels.h"
#include "ns3/node.h"
#include "ns3/program-results.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether a client on @p node reaches @p broker at the socket address @p remote.
bool
ListensAt(const MqttBroker& broker, const Address& remote, Ptr<Node> node)
{
    const auto port = ReadAttribute<UintegerValue>(broker, "Port");
    const auto host = broker.GetNode();
    if (InetSocketAddress::IsMatchingType(remote))
    {
        const auto address = InetSocketAddress::ConvertFrom(remote);
        const auto ip = host->GetObject<Ipv4>();
        return address.GetPort() == port && (host == node || !address.GetIpv4().IsLocalhost()) &&
               ip && ip->GetInterfaceForAddress(address.GetIpv4()) >= 0;
    }
    const auto address = Inet6SocketAddress::ConvertFrom(remote);
    const auto ip = host->GetObject<Ipv6>();
    return address.GetPort() == port && (host == node || !address.GetIpv6().IsLocalhost()) && ip &&
           ip->GetInterfaceForAddress(address.GetIpv6()) >= 0;
}

} // namespace

void
MqttRoutes::SetBrokers(std::vector<Ptr<MqttBroker>> brokers)
{
    m_brokers = std::move(brokers);
    for (auto& bridge : m_bridges)
    {
        bridge.remote = FindBroker(*bridge.client);
    }
}

void
MqttRoutes::AddBridge(Bridge bridge)
{
    bridge.remote = FindBroker(*bridge.client);
    m_bridges.push_back(std::move(bridge));
}

const MqttBroker*
MqttRoutes::FindBroker(const MqttClient& client) const
{
    if (m_brokers.size() == 1)
    {
        return PeekPointer(m_brokers.front());
    }
    const auto remote = ReadAttribute<AddressValue>(client, "Remote");
    for (const auto& broker : m_brokers)
    {
        if (ListensAt(*broker, remote, client.GetNode()))
        {
            return PeekPointer(broker);
        }
    }
    return nullptr;
}

std::set<MqttRoutes::Stop>
MqttRoutes::Follow(const MqttBroker* broker, const std::string& topic) const
{
    std::set<Stop> reached;
    std::vector<Stop> newest{{broker, topic}};
    // No path without a loop has more hops, and a loop may lengthen a topic for ever.
    for (std::size_t hops = 0; hops <= m_bridges.size(); ++hops)
    {
        for (const auto& stop : std::exchange(newest, {}))
        {
            if (!reached.insert(stop).second)
            {
                continue;
            }
            for (const auto& bridge : m_bridges)
            {
                if (const auto next = Cross(bridge, stop))
                {
                    newest.push_back(*next);
                }
            }
        }
    }
    return reached;
}

std::set<std::string>
MqttRoutes::ListAliases(const std::string& topic) const
{
    std::set<std::string> names;
    for (const auto& bridge : m_bridges)
    {
        for (const auto& rule : bridge.topics)
        {
            names.insert(
                {topic, rule.ToRemote(topic).value_or(topic), rule.ToLocal(topic).value_or(topic)});
        }
    }
    return names;
}

/// @return where @p bridge takes a message: nowhere, or to its other broker.
std::optional<MqttRoutes::Stop>
MqttRoutes::Cross(const Bridge& bridge, const Stop& from) const
{
    const auto& [broker, name] = from;
    const auto* const local = PeekPointer(bridge.local);
    const auto* const remote = bridge.remote;
    if (broker != local && broker != remote)
    {
        return std::nullopt;
    }
    using Direction = MqttBridgeTopic::Direction;
    const bool goesOut = broker == local;
    const auto forwarded =
        MqttForwardedTopic{name}.Cross(bridge.topics, goesOut ? Direction::OUT : Direction::IN);
    if (!forwarded)
    {
        return std::nullopt;
    }
    return Stop{goesOut ? remote : local, forwarded->name};
}

} // namespace iotledger
} // namespace ns3
