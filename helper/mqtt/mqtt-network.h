/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_NETWORK_H
#define MQTT_NETWORK_H

#include "ns3/bridge-layout.h"
#include "ns3/crypto.h"
#include "ns3/host-helper.h"
#include "ns3/listen-backlog.h"
#include "ns3/message-channel.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-client.h"
#include "ns3/network-topology.h"
#include "ns3/object-factory.h"
#include "ns3/tls-provisioning.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An MQTT broker and its clients, each on a node and a machine, over TCP or TLS.
 *
 * There can be more brokers, each bridged to the first: then the clients connect to these in turn,
 * unless SetBrokerChoice says otherwise.
 *
 * First the nodes are placed, then a topology connects them, then come the programs:
 *
 *     MqttNetwork mqtt;
 *     mqtt.PlaceBroker(hosts, transport);
 *     const auto sensor = mqtt.Place("sensor1", hosts, transport);
 *     topology->Build(NodeContainer(mqtt.GetBrokerEnvironment().node), NodeContainer(sensor.node));
 *     mqtt.InstallBroker(topology);
 *     Ptr<MqttClient> client = mqtt.AddClient(sensor, "sensor1");
 */
class MqttNetwork
{
  public:
    /// A node with what a program on it needs.
    struct Environment
    {
        Ptr<Node> node;
        std::string name; //!< such as broker, device1 or attacker1
        Machine machine;
        Ptr<Crypto> crypto;
        Ptr<Strand> strand;
        Ptr<Transport> transport;
        uint32_t broker{0}; //!< which of GetBrokers it connects to

        /// @return false if another partition simulates it: then it has only node, name and broker.
        bool IsHere() const;
    };

    struct Broker
    {
        Environment environment;
        Environment bridge;      //!< of its client of the first broker; the first has none
        Ptr<MqttBroker> program; //!< null before InstallBroker
        Ptr<MqttBridge> toFirst; //!< the first has none
        Address remote;          //!< for clients

        Ptr<ListenBacklog> backlog; //!< null: it takes every connection at once

        std::vector<Ptr<MqttBridge>> bridges{}; //!< those of the BridgeLayout; toFirst is the first
    };

    MqttNetwork();

    ObjectFactory& GetBrokerFactory(); //!< of MqttBroker
    ObjectFactory& GetClientFactory(); //!< of MqttClient
    ObjectFactory& GetCryptoFactory(); //!< of Crypto

    /// Has all clients from now on be copies of one that the factory makes now, which is faster
    /// than
    /// making each. The factory has to make MqttClient itself, not a subclass.
    void FixClientFactory();

    /// Has every node that is placed from now on speak TLS, and the broker listen on port 8883.
    void SetTls(Ptr<TlsProvisioning> tls);
    Ptr<TlsProvisioning> GetTls() const; //!< @return null: TCP alone

    /// Has all connections use WebSocket, and the broker listen on port 80, or 443 with TLS. Call
    /// it after SetTls and before PlaceBroker.
    void UseWebSocket();

    /// Sets all bridges, before PlaceBroker. By default, they forward all topics both ways.
    void SetBridgeLayout(BridgeLayout layout);
    const BridgeLayout& GetBridgeLayout() const;

    /// @return GetTls, or else what InstallBroker has made for bridges that use TLS; or null.
    Ptr<TlsProvisioning> GetAnyTls() const;

    using BrokerWatcher = std::function<void(MqttBroker& broker, const std::string& name)>;

    /// Shows @p watcher each broker that InstallBroker makes.
    void SetBrokerWatcher(BrokerWatcher watcher);

    /// Gives each broker that is placed from now on a ListenBacklog that @p factory makes.
    void SetBacklog(const ObjectFactory& factory);

    /// Has the clients that are added from now on draw their ReconnectJitter from the random stream
    /// @p first plus the id of their node.
    void SetJitterStreams(int64_t first);

    /// @param broker which one the node is or connects to @return whether this process simulates it
    using NodeFilter = std::function<bool(uint32_t node, const std::string& name, uint32_t broker)>;

    /// Has only some of the nodes that are placed from now on get machines and programs.
    void SetFilter(NodeFilter isHere);

    /// Returns which of GetBrokers a node connects to; nothing: the one whose turn it is.
    using BrokerChoice = std::function<std::optional<uint32_t>(const std::string& node)>;

    void SetBrokerChoice(BrokerChoice choose); //!< for the nodes that are placed from now on

    using ClientWatcher = std::function<void(MqttClient& client, const Environment& environment)>;

    /// Shows @p watcher each client that AddClient makes from now on.
    void SetClientWatcher(ClientWatcher watcher);

    /// Makes a node, named @p name in ns3::Names.
    Environment Place(const std::string& name, HostHelper& hosts, Ptr<Transport> transport);

    /// Lets a program on a node that is there already speak to the broker.
    /// @param strand runs the program
    Environment Join(Ptr<Node> node,
                     const std::string& name,
                     const Machine& machine,
                     Ptr<Strand> strand,
                     Ptr<Transport> transport);

    /// Makes the brokers' nodes, before all others. @param bridged how many are bridged to the
    /// first
    void PlaceBroker(HostHelper& hosts, Ptr<Transport> transport, uint32_t bridged = 0);

    /// Installs the brokers. @param topology has connected the nodes
    void InstallBroker(Ptr<const NetworkTopology> topology);

    /// @return a client of its broker on @p environment, which connects as soon as it can.
    Ptr<MqttClient> AddClient(const Environment& environment, const std::string& clientId) const;

    /// @return the cryptography of a program on @p machine; the caller pins its random streams.
    Ptr<Crypto> MakeCrypto(const Machine& machine) const;

    const std::vector<Broker>& GetBrokers() const; //!< to the first, the others are bridged
    Ptr<MqttBroker> GetBroker() const;             //!< the first
    const Environment& GetBrokerEnvironment() const;

    /// @param memory returns how much memory the broker's extensions use, such as a registry [B]
    void SetExtensionMemory(std::function<uint64_t()> memory);
    uint64_t GetExtensionMemory() const; //!< [B]

  private:
    uint32_t ChooseBroker(const std::string& node) const; //!< of the next client
    Environment Secure(Environment environment, const std::string& server) const;
    Ptr<Transport> AddWebSocket(Ptr<Transport> below, const std::string& server) const;

    void SetUp(Ptr<MqttClient> client,
               const Environment& environment,
               const std::string& clientId) const;

    /// @param kind of BridgeLayout::Bridge::transport @param server see TlsProvisioning::Wrap
    Ptr<Transport> MakeBridgeTransport(const std::string& kind,
                                       const Environment& own,
                                       const std::string& server);

    /// Has the remote broker listen for a bridge, unless its clients' port will do.
    /// @return the new port's address
    std::optional<Address> AddListener(std::size_t index, const NetworkTopology& topology);

    Ptr<MqttBridge> Bridge(const Broker& broker,
                           const BridgeLayout::Bridge& plan,
                           const std::optional<Address>& listener);

    ObjectFactory m_brokerFactory;
    ObjectFactory m_clientFactory;
    Ptr<MqttClient> m_modelClient; //!< null: the factory makes each
    ObjectFactory m_cryptoFactory;
    std::optional<ObjectFactory> m_backlogFactory;
    int64_t m_jitterStreams{0}; //!< the first
    Ptr<TlsProvisioning> m_tls;
    NodeFilter m_isHere; //!< null: all are
    BrokerChoice m_chooseBroker; //!< may be null
    std::vector<Broker> m_brokers;
    uint32_t m_clients{0}; //!< how many there are so far
    std::function<uint64_t()> m_extensionMemory;
    ClientWatcher m_watcher; //!< may be null
    uint16_t m_webSocketPort{0}; //!< 0: no WebSocket
    BridgeLayout m_layout;
    Ptr<Transport> m_plain;            //!< of the brokers, below TLS
    Ptr<TlsProvisioning> m_bridgeTls; //!< if only bridges use TLS
    BrokerWatcher m_brokerWatcher; //!< may be null
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_NETWORK_H */
