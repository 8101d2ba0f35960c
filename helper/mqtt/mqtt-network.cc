/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-network.h"

#include "ns3/abort.h"
#include "ns3/boolean.h"
#include "ns3/mqtt-wiring.h"
#include "ns3/names.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"
#include "ns3/websocket-transport.h"

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string BROKER = "broker";
constexpr uint16_t FIRST_BRIDGE_PORT = 8884; // ours
constexpr uint16_t SECURE_MQTT_PORT = 8883; // IANA: secure-mqtt

Ptr<Node>
MakeNode(const std::string& name)
{
    auto node = CreateObject<Node>();
    Names::Add(name, node);
    return node;
}

} // namespace

bool
MqttNetwork::Environment::IsHere() const
{
    return strand != nullptr;
}

MqttNetwork::MqttNetwork()
{
    m_brokerFactory.SetTypeId(MqttBroker::GetTypeId());
    m_clientFactory.SetTypeId(MqttClient::GetTypeId());
    m_cryptoFactory.SetTypeId(Crypto::GetTypeId());
}

ObjectFactory&
MqttNetwork::GetBrokerFactory()
{
    return m_brokerFactory;
}

ObjectFactory&
MqttNetwork::GetClientFactory()
{
    return m_clientFactory;
}

ObjectFactory&
MqttNetwork::GetCryptoFactory()
{
    return m_cryptoFactory;
}

void
MqttNetwork::FixClientFactory()
{
    m_modelClient = m_clientFactory.Create<MqttClient>();
}

void
MqttNetwork::SetTls(Ptr<TlsProvisioning> tls)
{
    m_tls = tls;
    m_brokerFactory.Set("Port", UintegerValue(SECURE_MQTT_PORT));
}

Ptr<TlsProvisioning>
MqttNetwork::GetTls() const
{
    return m_tls;
}

void
MqttNetwork::UseWebSocket()
{
    m_webSocketPort = m_tls ? WebSocketTransport::SECURE_PORT : WebSocketTransport::PORT;
    m_brokerFactory.Set("Port", UintegerValue(m_webSocketPort));
}

void
MqttNetwork::SetBridgeLayout(BridgeLayout layout)
{
    m_layout = std::move(layout);
}

const BridgeLayout&
MqttNetwork::GetBridgeLayout() const
{
    return m_layout;
}

Ptr<TlsProvisioning>
MqttNetwork::GetAnyTls() const
{
    return m_tls ? m_tls : m_bridgeTls;
}

void
MqttNetwork::SetBrokerWatcher(BrokerWatcher watcher)
{
    m_brokerWatcher = std::move(watcher);
}

void
MqttNetwork::SetBacklog(const ObjectFactory& factory)
{
    m_backlogFactory = factory;
}

void
MqttNetwork::SetJitterStreams(int64_t first)
{
    m_jitterStreams = first;
}

void
MqttNetwork::SetFilter(NodeFilter isHere)
{
    m_isHere = std::move(isHere);
}

void
MqttNetwork::SetBrokerChoice(BrokerChoice choose)
{
    m_chooseBroker = std::move(choose);
}

void
MqttNetwork::SetClientWatcher(ClientWatcher watcher)
{
    m_watcher = std::move(watcher);
}

MqttNetwork::Environment
MqttNetwork::Place(const std::string& name, HostHelper& hosts, Ptr<Transport> transport)
{
    const auto node = MakeNode(name);
    if (const uint32_t broker = ChooseBroker(name); m_isHere && !m_isHere(node->GetId(), name, broker))
    {
        ++m_clients;
        return {node, name, {}, nullptr, nullptr, nullptr, broker};
    }
    const auto machine = hosts.Place(name);
    return Join(node, name, machine, CreateObject<Strand>(machine.host), transport);
}

MqttNetwork::Environment
MqttNetwork::Join(Ptr<Node> node,
                  const std::string& name,
                  const Machine& machine,
                  Ptr<Strand> strand,
                  Ptr<Transport> transport)
{
    NS_ABORT_MSG_IF(m_brokers.empty(), "MqttNetwork: the broker is to be placed before " << name);
    const uint32_t broker = ChooseBroker(name);
    ++m_clients;
    const auto& server = m_brokers[broker].environment.name;
    return Secure({node, name, machine, nullptr, strand, transport, broker}, server);
}

void
MqttNetwork::PlaceBroker(HostHelper& hosts, Ptr<Transport> transport, uint32_t bridged)
{
    m_plain = transport;
    m_layout.bridged = bridged;
    for (const auto& bridge : m_layout.bridges)
    {
        if (!GetAnyTls() && !bridge.transport.empty() && bridge.transport != "tcp")
        {
            m_bridgeTls = CreateObject<TlsProvisioning>();
        }
    }
    for (uint32_t number = 0; number <= m_layout.GetLastBroker(); ++number)
    {
        const auto name = number == 0 ? BROKER : BROKER + std::to_string(number);
        const auto node = MakeNode(name);
        if (m_isHere && !m_isHere(node->GetId(), name, number))
        {
            m_brokers.emplace_back().environment = {node, name, {}, nullptr, nullptr, nullptr};
            continue;
        }
        const auto machine = hosts.Place(name);
        const auto strand = CreateObject<Strand>(machine.host);
        const Environment plain{node, name, machine, nullptr, strand, transport};
        Broker broker;
        Environment listening = plain;
        if (m_backlogFactory)
        {
            broker.backlog = m_backlogFactory->Create<ListenBacklog>();
            broker.backlog->SetTransport(transport);
            broker.backlog->SetStrand(strand);
            listening.transport = broker.backlog;
        }
        broker.environment = Secure(listening, name);
        broker.environment.transport = AddWebSocket(broker.environment.transport, name);
        if (number > 0)
        {
            broker.bridge = Secure(plain, BROKER);
        }
        m_brokers.push_back(std::move(broker));
    }
}

void
MqttNetwork::InstallBroker(Ptr<const NetworkTopology> topology)
{
    for (auto& broker : m_brokers)
    {
        const auto& environment = broker.environment;
        const auto program = m_brokerFactory.Create<MqttBroker>();
        UintegerValue port;
        program->GetAttribute("Port", port);
        broker.remote = topology->GetSocketAddress(environment.node, port.Get());
        if (!environment.IsHere())
        {
            continue;
        }
        broker.program = program;
        if (m_brokerWatcher)
        {
            m_brokerWatcher(*program, environment.name);
        }
        WireBroker(*broker.program, environment, broker.backlog);
        environment.node->AddApplication(broker.program);
    }
    for (std::size_t index = 0; index < m_layout.bridges.size(); ++index)
    {
        const auto listener = AddListener(index, *topology);
        for (uint32_t number = 1; number <= m_layout.bridged; ++number)
        {
            if (auto& broker = m_brokers[number]; broker.program)
            {
                broker.bridges.push_back(Bridge(broker, m_layout.bridges[index], listener));
                broker.toFirst = broker.bridges.front();
            }
        }
    }
}

Ptr<MqttClient>
MqttNetwork::AddClient(const Environment& environment, const std::string& clientId) const
{
    auto client = m_modelClient ? CopyObject(m_modelClient) : m_clientFactory.Create<MqttClient>();
    SetUp(client, environment, clientId);
    client->AssignJitterStream(m_jitterStreams + environment.node->GetId());
    if (m_watcher)
    {
        m_watcher(*client, environment);
    }
    environment.node->AddApplication(client);
    return client;
}

Ptr<Crypto>
MqttNetwork::MakeCrypto(const Machine& machine) const
{
    auto crypto = m_cryptoFactory.Create<Crypto>();
    crypto->SetProfile(machine.profile);
    return crypto;
}

const std::vector<MqttNetwork::Broker>&
MqttNetwork::GetBrokers() const
{
    return m_brokers;
}

Ptr<MqttBroker>
MqttNetwork::GetBroker() const
{
    return m_brokers.front().program;
}

const MqttNetwork::Environment&
MqttNetwork::GetBrokerEnvironment() const
{
    return m_brokers.front().environment;
}

void
MqttNetwork::SetExtensionMemory(std::function<uint64_t()> memory)
{
    m_extensionMemory = std::move(memory);
}

uint64_t
MqttNetwork::GetExtensionMemory() const
{
    return m_extensionMemory ? m_extensionMemory() : 0;
}

uint32_t
MqttNetwork::ChooseBroker(const std::string& node) const
{
    if (m_brokers.size() < 2)
    {
        return 0;
    }
    const auto chosen = m_chooseBroker ? m_chooseBroker(node) : std::nullopt;
    return chosen.value_or(1 + m_clients % m_layout.bridged);
}

/// @return @p environment with cryptography and, if the network has it, TLS over its transport.
/// @param server whose certificate is expected; the node's own name if it is a server
MqttNetwork::Environment
MqttNetwork::Secure(Environment environment, const std::string& server) const
{
    environment.crypto = MakeCrypto(environment.machine);
    AddTls(environment, m_tls, environment.name, server);
    return environment;
}

/// @return @p below, with WebSocket on top if the network uses it.
Ptr<Transport>
MqttNetwork::AddWebSocket(Ptr<Transport> below, const std::string& server) const
{
    if (m_webSocketPort == 0)
    {
        return below;
    }
    // The path is the default of paho 1.6.1; MQTT-6.0.0-3 names the subprotocol.
    const auto host = server + ":" + std::to_string(m_webSocketPort);
    return CreateObject<WebSocketTransport>(below, WebSocketHandshake{host, "/mqtt", {"mqtt"}});
}

void
MqttNetwork::SetUp(Ptr<MqttClient> client,
                   const Environment& environment,
                   const std::string& clientId) const
{
    const auto& broker = m_brokers[environment.broker];
    WireClient(*client, environment, broker.remote, clientId);
    if (m_webSocketPort != 0)
    {
        client->SetTransport(AddWebSocket(environment.transport, broker.environment.name));
    }
}

Ptr<Transport>
MqttNetwork::MakeBridgeTransport(const std::string& kind,
                                 const Environment& own,
                                 const std::string& server)
{
    if (kind == "tcp" || (kind.empty() && !m_tls))
    {
        return m_plain;
    }
    const auto tls = GetAnyTls()->Wrap(own.name, server, m_plain, own.crypto, own.strand);
    if (!kind.empty())
    {
        tls->SetAttribute("ClientAuthentication", BooleanValue(kind == "mutual-tls"));
    }
    return tls;
}

std::optional<Address>
MqttNetwork::AddListener(std::size_t index, const NetworkTopology& topology)
{
    const auto& plan = m_layout.bridges[index];
    if (plan.transport.empty() || (plan.transport == "tcp" && !m_tls && m_webSocketPort == 0))
    {
        return std::nullopt;
    }
    const auto& remote = m_brokers[plan.remote];
    const auto& own = remote.environment;
    const auto port = static_cast<uint16_t>(FIRST_BRIDGE_PORT + index);
    if (remote.program)
    {
        remote.program->AddListener(MakeBridgeTransport(plan.transport, own, own.name), port);
    }
    return topology.GetSocketAddress(own.node, port);
}

Ptr<MqttBridge>
MqttNetwork::Bridge(const Broker& broker,
                    const BridgeLayout::Bridge& plan,
                    const std::optional<Address>& listener)
{
    const auto& remoteName = m_brokers[plan.remote].environment.name;
    Environment environment = broker.bridge;
    environment.broker = plan.remote;
    if (listener || plan.remote != 0)
    {
        environment.transport = MakeBridgeTransport(plan.transport, environment, remoteName);
    }
    auto bridge = CreateObject<MqttBridge>();
    bridge->SetBroker(broker.program);
    for (const auto& topic : plan.topics)
    {
        bridge->AddTopic(topic);
    }
    bridge->SetAttribute("LocalName", StringValue(environment.name));
    bridge->SetAttribute("RemoteName", StringValue(remoteName));
    const auto clientId = plan.GetClientId(environment.name);
    listener ? WireClient(*bridge->GetClient(), environment, *listener, clientId)
             : SetUp(bridge->GetClient(), environment, clientId);
    bridge->GetClient()->AssignJitterStream(m_jitterStreams + environment.node->GetId());
    environment.node->AddApplication(bridge);
    return bridge;
}

} // namespace iotledger
} // namespace ns3
