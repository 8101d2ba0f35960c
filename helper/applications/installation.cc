/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "installation.h"

#include "ns3/abort.h"
#include "ns3/host-profile.h"
#include "ns3/mqtt-wiring.h"
#include "ns3/node-address.h"
#include "ns3/simulator.h"
#include "ns3/tcp-l4-protocol.h"
#include "ns3/tcp-transport.h"

#include <algorithm>
#include <set>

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
    assignStreams = nullptr;
    record = nullptr;
    Object::DoDispose();
}

void
PrepareNodes(const NodeContainer& nodes)
{
    NodeContainer without;
    std::set<uint32_t> seen; // a container may have a node twice
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        NS_ABORT_MSG_IF(!(*node)->GetObject<TcpL4Protocol>(),
                        "node " << (*node)->GetId()
                                << " has no Internet stack: install one before its applications");
        if (!(*node)->GetObject<HostProfile>() && seen.insert((*node)->GetId()).second)
        {
            without.Add(*node);
        }
    }
    HostProfileHelper().Install(without);
}

bool
IsLocal(const Node& node)
{
    return node.GetSystemId() == Simulator::GetSystemId();
}

MqttEquipment::MqttEquipment(bool usesTls)
    : m_tcp(CreateObject<TcpTransport>())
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
