/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "installation.h"

#include "ns3/abort.h"
#include "ns3/host-profile.h"
#include "ns3/ipv4-interface.h"
#include "ns3/ipv4-l3-protocol.h"
#include "ns3/ipv4-route.h"
#include "ns3/mqtt-wiring.h"
#include "ns3/node-address.h"
#include "ns3/packet.h"
#include "ns3/simulator.h"
#include "ns3/tcp-l4-protocol.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(Installation);

namespace
{

constexpr uint16_t MQTT_PORT = 1883;     // IANA: mqtt
constexpr uint16_t MQTT_TLS_PORT = 8883; // IANA: secure-mqtt

/// Every helper draws its certificate authority from this stream, so that all have the same one.
/// Users number their streams from 0.
constexpr int64_t AUTHORITY_STREAM = 1LL << 61;

/// Has a node's TCP deliver the segments for the node's own IPv4 addresses, as Linux's local
/// routing table does. ns-3 leaves them to the routing protocol, and AODV and OLSR drop them. A
/// segment with an on-link route, as static routing gives it, still goes through IP.
void
DeliverOwnSegments(Node& node)
{
    auto* const tcp = PeekPointer(node.GetObject<TcpL4Protocol>());
    auto* const ip = PeekPointer(node.GetObject<Ipv4L3Protocol>());
    if (!ip)
    {
        return;
    }
    const auto send = [tcp, ip, below = tcp->GetDownTarget()](Ptr<Packet> segment,
                                                              Ipv4Address source,
                                                              Ipv4Address destination,
                                                              uint8_t protocol,
                                                              Ptr<Ipv4Route> route) {
        const bool isOnLink = route && route->GetGateway().IsAny();
        const int32_t interface = isOnLink ? -1 : ip->GetInterfaceForAddress(destination);
        if (interface < 0)
        {
            below(segment, source, destination, protocol, route);
            return;
        }
        Ipv4Header header;
        header.SetSource(source);
        header.SetDestination(destination);
        header.SetProtocol(protocol);
        const auto copy = segment->Copy();
        copy->RemoveAllPacketTags(); // they are for the layers below
        Simulator::ScheduleNow([=] { tcp->Receive(copy, header, ip->GetInterface(interface)); });
    };
    tcp->SetDownTarget(IpL4Protocol::DownTargetCallback(send));
}

} // namespace

TypeId
Installation::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::Installation").SetParent<Object>().SetGroupName("IotLedger");
    return tid;
}

Ptr<Installation>
Installation::On(Ptr<Node> node, const std::string& role, std::string name)
{
    if (name.empty())
    {
        const auto others = FindAll(NodeContainer(node));
        const auto alike = std::count_if(others.begin(), others.end(), [&role](const auto& other) {
            return other->role == role;
        });
        name = role + std::to_string(node->GetId());
        name += alike > 0 ? "." + std::to_string(alike + 1) : "";
    }
    auto installation = CreateObject<Installation>();
    installation->role = role;
    installation->charged = std::make_shared<ChargedOperations>();
    auto& environment = installation->environment;
    environment.node = node;
    environment.name = std::move(name);
    environment.machine = node->GetObject<HostProfile>()->GetMachine();
    environment.machine.profile = std::make_shared<CryptoProfile>(
        environment.machine.profile->Recording(installation->charged));
    return installation;
}

std::vector<Ptr<Installation>>
Installation::FindAll(const NodeContainer& nodes)
{
    std::vector<Ptr<Installation>> found;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        for (uint32_t number = 0; number < (*node)->GetNApplications(); ++number)
        {
            if (const auto own = (*node)->GetApplication(number)->GetObject<Installation>())
            {
                found.push_back(own);
            }
        }
    }
    return found;
}

Ptr<Application>
Installation::GetApplication() const
{
    return GetObject<Application>();
}

void
Installation::DoDispose()
{
    environment = {};
    tls = nullptr;
    if (backlog)
    {
        std::exchange(backlog, nullptr)->Dispose();
    }
    assignStreams = nullptr;
    record = nullptr;
    Object::DoDispose();
}

NodeContainer
PrepareNodes(const NodeContainer& nodes)
{
    NodeContainer local;
    NodeContainer without;
    std::set<uint32_t> seen; // a container may have a node twice
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        if ((*node)->GetSystemId() != Simulator::GetSystemId())
        {
            continue;
        }
        NS_ABORT_MSG_IF(!(*node)->GetObject<TcpL4Protocol>(),
                        "node " << (*node)->GetId()
                                << " has no Internet stack: install one before its applications");
        local.Add(*node);
        if (!seen.insert((*node)->GetId()).second || !Installation::FindAll(*node).empty())
        {
            continue;
        }
        DeliverOwnSegments(**node);
        if (!(*node)->GetObject<HostProfile>())
        {
            without.Add(*node);
        }
    }
    HostProfileHelper().Install(without);
    return local;
}

namespace
{

/// Puts a listen backlog on top of a broker's TCP, unless the default of its Size is 0.
void
AddListenBacklog(Installation& installation)
{
    const auto backlog = CreateObject<ListenBacklog>();
    UintegerValue size;
    backlog->GetAttribute("Size", size);
    if (size.Get() == 0)
    {
        return;
    }
    auto& environment = installation.environment;
    TimeValue minRto;
    environment.transport->GetAttribute("MinRto", minRto);
    backlog->SetAttribute("MinRto", minRto);
    backlog->SetTransport(environment.transport);
    backlog->SetStrand(environment.strand);
    environment.transport = backlog;
    installation.backlog = backlog;
}

} // namespace

MqttEquipment::MqttEquipment(Ptr<Transport> tcp, bool usesTls)
    : m_tcp(std::move(tcp))
{
    if (usesTls)
    {
        m_tls = CreateObject<TlsProvisioning>();
        m_tls->AssignStreams(AUTHORITY_STREAM);
        Simulator::ScheduleDestroy(&TlsProvisioning::Dispose, m_tls);
    }
}

void
MqttEquipment::Equip(Installation& installation) const
{
    auto& environment = installation.environment;
    if (!environment.strand)
    {
        environment.strand = CreateObject<Strand>(environment.machine.host);
    }
    environment.crypto = CreateObject<Crypto>();
    environment.crypto->SetProfile(environment.machine.profile);
    environment.transport = m_tcp;
    // Clients know a broker by its address alone, so every broker's certificate has this name.
    const std::string server = "broker";
    if (installation.role == server)
    {
        AddListenBacklog(installation);
    }
    AddTls(environment, m_tls, installation.role == server ? server : environment.name, server);
    installation.tls = m_tls;
}

void
MqttEquipment::Certify() const
{
    if (m_tls)
    {
        m_tls->Certify();
    }
}

Address
MqttEquipment::AddPort(const Address& broker) const
{
    return MakeSocketAddress(broker, GetUsualPort());
}

uint16_t
MqttEquipment::GetUsualPort() const
{
    return m_tls ? MQTT_TLS_PORT : MQTT_PORT;
}

} // namespace iotledger
} // namespace ns3
