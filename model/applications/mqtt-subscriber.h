/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_SUBSCRIBER_H
#define MQTT_SUBSCRIBER_H

#include "ns3/mqtt-client.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An MQTT client that subscribes to a topic filter whenever it has connected.
 * MqttSubscriberHelper installs it.
 *
 * The trace source Received reports each message. As in a scenario, the client has a persistent
 * session at QoS 1 and 2.
 */
class MqttSubscriber : public MqttClient
{
  public:
    static TypeId GetTypeId();

    /// @return whether the broker delivers or keeps messages for it, as far as the client knows.
    bool IsSubscribed() const;

  protected:
    void StartApplication() override;
    void StopApplication() override;

  private:
    void SubscribeToFilter();

    std::string m_filter;
    uint8_t m_qos{0};
    bool m_isSubscribed{false};
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_SUBSCRIBER_H */
