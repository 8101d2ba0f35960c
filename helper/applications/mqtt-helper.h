/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_HELPER_H
#define MQTT_HELPER_H

#include "ns3/iot-application-helper.h"
#include "ns3/mqtt-bridge-topic.h"
#include "ns3/mqtt-publisher.h"  // for a subclass that SetTypeId installs
#include "ns3/mqtt-subscriber.h" // for a subclass that SetTypeId installs

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Installs an MqttBroker on each node, and takes its attributes.
 *
 *     MqttBrokerHelper().Install(server).Start(Seconds(1));
 *
 * Each broker gets a ListenBacklog. Config::SetDefault changes its Size; 0 removes the limit.
 */
class MqttBrokerHelper : public IotApplicationHelper
{
  public:
    MqttBrokerHelper(); //!< at port 1883, or at 8883 with TLS
    explicit MqttBrokerHelper(uint16_t port);

  private:
    ApplicationContainer DoInstall(const NodeContainer& nodes) override;
};

/**
 * @ingroup iot-ledger
 * @brief Installs an MqttClient on each node, which your program has publish and subscribe.
 *
 * In the attributes ClientId, Topic and Filter, `{node}` stands for the application's name: its
 * role and the id of its node, such as publisher3. That name is also the default ClientId.
 */
class MqttClientHelper : public IotApplicationHelper
{
  public:
    /// @param broker an IPv4 or IPv6 address, or a socket address. The port is otherwise 1883, or
    /// 8883 with TLS
    explicit MqttClientHelper(const Address& broker);

  protected:
    /// @param type MqttClient or a subclass @param role as in nodes.csv
    MqttClientHelper(const Address& broker, TypeId type, const std::string& role);

  private:
    ApplicationContainer DoInstall(const NodeContainer& nodes) override;

    std::string m_role;
};

/**
 * @ingroup iot-ledger
 * @brief Installs an MqttPublisher on each node, and takes its attributes.
 *
 *     MqttPublisherHelper publisher(interfaces.GetAddress(1), "sensors/{node}");
 *     publisher.SetAttribute("Interval", TimeValue(Seconds(10)));
 *     publisher.Install(sensors).Start(Seconds(2));
 */
class MqttPublisherHelper : public MqttClientHelper
{
  public:
    /// @param broker as for MqttClientHelper @param topic the attribute Topic
    MqttPublisherHelper(const Address& broker, const std::string& topic);
};

/**
 * @ingroup iot-ledger
 * @brief Installs an MqttSubscriber on each node, and takes its attributes.
 *
 *     MqttSubscriberHelper(interfaces.GetAddress(1), "sensors/#").Install(sink).Start(Seconds(1));
 */
class MqttSubscriberHelper : public MqttClientHelper
{
  public:
    /// @param broker as for MqttClientHelper @param filter the attribute Filter
    MqttSubscriberHelper(const Address& broker, const std::string& filter);
};

/**
 * @ingroup iot-ledger
 * @brief Installs an MqttBridge at the broker of each node, and takes its attributes.
 *
 * By default, the two brokers' IP addresses are LocalName and RemoteName.
 *
 *     MqttBridgeHelper(cloud, "topic sensors/# out 1").Install(edge);
 */
class MqttBridgeHelper : public IotApplicationHelper
{
  public:
    /// @param remote the other broker, as for MqttClientHelper @param topic as for AddTopic
    MqttBridgeHelper(const Address& remote, const std::string& topic);

    /// @param topic a line of mosquitto.conf; the program ends if it is not valid
    void AddTopic(const std::string& topic);

  private:
    ApplicationContainer DoInstall(const NodeContainer& nodes) override;

    Address m_remote;
    std::vector<MqttBridgeTopic> m_topics;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_HELPER_H */
