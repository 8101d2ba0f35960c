/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-helper.h"

#include "ns3/abort.h"
#include "ns3/delivery-observer.h"
#include "ns3/host-profile.h"
#include "ns3/inet-socket-address.h"
#include "ns3/inet6-socket-address.h"
#include "ns3/installation.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-publisher.h"
#include "ns3/mqtt-results.h"
#include "ns3/mqtt-subscriber.h"
#include "ns3/mqtt-wiring.h"
#include "ns3/node-address.h"
#include "ns3/string.h"
#include "ns3/tcp-transport.h"
#include "ns3/uinteger.h"

#include <sstream>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Replaces `{node}` in an attribute of @p client, if it has one of this name.
void
FillInName(MqttClient& client, const std::string& attribute, const std::string& name)
{
    StringValue value;
    if (!client.GetAttributeFailSafe(attribute, value))
    {
        return;
    }
    const std::string placeholder = "{node}";
    std::string text = value.Get();
    for (auto at = text.find(placeholder); at != std::string::npos;
         at = text.find(placeholder, at + name.size()))
    {
        text.replace(at, placeholder.size(), name);
    }
    client.SetAttribute(attribute, StringValue(text));
}

/// @return the IP address of a socket address, as text.
std::string
NameHost(const Address& address)
{
    std::ostringstream text;
    if (InetSocketAddress::IsMatchingType(address))
    {
        text << InetSocketAddress::ConvertFrom(address).GetIpv4();
    }
    else
    {
        text << Inet6SocketAddress::ConvertFrom(address).GetIpv6();
    }
    return text.str();
}

Ptr<Installation>
FindBroker(Ptr<Node> node)
{
    for (const auto& installation : Installation::FindAll(NodeContainer(node)))
    {
        if (installation->role == "broker")
        {
            return installation;
        }
    }
    NS_ABORT_MSG("MqttBridgeHelper: install a broker on node " << node->GetId() << " first");
    return nullptr;
}

} // namespace

MqttBrokerHelper::MqttBrokerHelper()
    : IotApplicationHelper({"broker"}, {{MqttBroker::GetTypeId()}})
{
}

MqttBrokerHelper::MqttBrokerHelper(uint16_t port)
    : MqttBrokerHelper()
{
    SetAttribute("Port", UintegerValue(port));
}

ApplicationContainer
MqttBrokerHelper::DoInstall(const NodeContainer& nodes)
{
    const MqttEquipment equipment(MakeTransport(), UsesTls());
    ApplicationContainer brokers;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const auto broker = MakeApplication<MqttBroker>();
        const auto installation = Installation::On(*node, "broker");
        NS_ABORT_MSG_IF(
            installation->environment.machine.profile->IsMicrocontroller() &&
                !(IsSet("PacketCost") && IsSet("DeliveryCost")),
            "MqttBrokerHelper: node "
                << (*node)->GetId()
                << " is a microcontroller, which cannot run mosquitto; give it a host profile such "
                   "as raspberry-pi-4, or set the PacketCost and DeliveryCost of its own broker");
        equipment.Equip(*installation);
        if (installation->tls && !IsSet("Port"))
        {
            broker->SetAttribute("Port", UintegerValue(equipment.GetUsualPort()));
        }
        WireBroker(*broker, installation->environment, installation->backlog);
        installation->assignStreams = [installation](int64_t stream) {
            const int64_t taken = installation->environment.crypto->AssignStreams(stream);
            const auto& backlog = installation->backlog;
            return taken + (backlog ? backlog->AssignStreams(stream + taken) : 0);
        };
        installation->record = [installation](ProgramResults& results) {
            results.Get<MqttResults>().AddBroker(installation);
        };
        broker->AggregateObject(installation);
        (*node)->AddApplication(broker);
        brokers.Add(broker);
    }
    equipment.Certify();
    return brokers;
}

MqttClientHelper::MqttClientHelper(const Address& broker)
    : MqttClientHelper(broker, MqttClient::GetTypeId(), "mqtt-client")
{
}

MqttClientHelper::MqttClientHelper(const Address& broker, TypeId type, const std::string& role)
    : IotApplicationHelper({role}, {{type}, {TcpTransport::GetTypeId(), {"Local"}}}),
      m_role(role)
{
    SetAttribute("Remote", AddressValue(broker));
}

ApplicationContainer
MqttClientHelper::DoInstall(const NodeContainer& nodes)
{
    const MqttEquipment equipment(MakeTransport(), UsesTls());
    ApplicationContainer clients;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const auto client = MakeApplication<MqttClient>();
        if (m_role == "publisher")
        {
            (*node)->GetObject<HostProfile>()->AssumeBoard();
        }
        const auto installation = Installation::On(*node, m_role);
        auto& environment = installation->environment;
        for (const char* attribute : {"ClientId", "Topic", "Filter"})
        {
            FillInName(*client, attribute, environment.name);
        }
        if (!client->GetClientId().empty())
        {
            environment.name = client->GetClientId();
        }
        equipment.Equip(*installation);
        const auto remote = equipment.AddPort(ReadAttribute<AddressValue>(*client, "Remote"));
        WireClient(*client, environment, remote, environment.name);
        installation->assignStreams = [client, crypto = environment.crypto](int64_t stream) {
            const int64_t taken = crypto->AssignStreams(stream);
            return taken + client->AssignStreams(stream + taken);
        };
        installation->record = [installation, client](ProgramResults& results) {
            results.Get<MqttResults>().AddClient(installation, client, "traffic");
        };
        client->AggregateObject(installation);
        (*node)->AddApplication(client);
        DeliveryObserver::Get()->WatchClient(*client);
        clients.Add(client);
    }
    equipment.Certify();
    return clients;
}

MqttPublisherHelper::MqttPublisherHelper(const Address& broker, const std::string& topic)
    : MqttClientHelper(broker, MqttPublisher::GetTypeId(), "publisher")
{
    SetAttribute("Topic", StringValue(topic));
}

MqttSubscriberHelper::MqttSubscriberHelper(const Address& broker, const std::string& filter)
    : MqttClientHelper(broker, MqttSubscriber::GetTypeId(), "subscriber")
{
    SetAttribute("Filter", StringValue(filter));
}

MqttBridgeHelper::MqttBridgeHelper(const Address& remote, const std::string& topic)
    : IotApplicationHelper({"bridge"},
                           {{MqttBridge::GetTypeId()}, {TcpTransport::GetTypeId(), {"Local"}}}),
      m_remote(remote)
{
    AddTopic(topic);
}

void
MqttBridgeHelper::AddTopic(const std::string& topic)
{
    const auto parsed = MqttBridgeTopic::Parse(topic);
    NS_ABORT_MSG_IF(!parsed,
                    "MqttBridgeHelper: expected a line such as 'topic sensors/# both 1', got '"
                        << topic << "'");
    m_topics.push_back(*parsed);
}

ApplicationContainer
MqttBridgeHelper::DoInstall(const NodeContainer& nodes)
{
    const MqttEquipment equipment(MakeTransport(), UsesTls());
    const Address remote = equipment.AddPort(m_remote);
    ApplicationContainer bridges;
    for (auto node = nodes.Begin(); node != nodes.End(); ++node)
    {
        const auto broker = FindBroker(*node);
        const auto bridge = MakeApplication<MqttBridge>();
        if (!IsSet("LocalName"))
        {
            const auto local = equipment.AddPort(FindIpAddress(*node));
            bridge->SetAttribute("LocalName", StringValue(NameHost(local)));
        }
        if (!IsSet("RemoteName"))
        {
            bridge->SetAttribute("RemoteName", StringValue(NameHost(remote)));
        }
        bridge->SetBroker(broker->GetObject<MqttBroker>());
        for (const auto& topic : m_topics)
        {
            bridge->AddTopic(topic);
        }
        const auto installation = Installation::On(*node, "bridge");
        auto& environment = installation->environment;
        environment.strand = broker->environment.strand;
        equipment.Equip(*installation);
        WireClient(*bridge->GetClient(), environment, remote, environment.name);
        installation->assignStreams = [bridge, crypto = environment.crypto](int64_t stream) {
            int64_t taken = crypto->AssignStreams(stream);
            taken += bridge->GetClient()->AssignStreams(stream + taken);
            return taken + bridge->AssignStreams(stream + taken);
        };
        installation->record = [installation, bridge](ProgramResults& results) {
            results.Get<MqttResults>().AddClient(installation, bridge->GetClient(), "mqtt");
        };
        DeliveryObserver::Get()->WatchBridge(
            {broker->GetObject<MqttBroker>(), bridge->GetClient(), m_topics});
        bridge->AggregateObject(installation);
        (*node)->AddApplication(bridge);
        bridges.Add(bridge);
    }
    equipment.Certify();
    return bridges;
}

} // namespace iotledger
} // namespace ns3
