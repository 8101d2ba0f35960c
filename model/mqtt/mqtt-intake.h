/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_INTAKE_H
#define MQTT_INTAKE_H

#include "ns3/mqtt-connection.h"
#include "ns3/mqtt-event-loop.h"

#include <optional>

namespace ns3
{
namespace iotledger
{

class MqttBroker;

/**
 * @ingroup iot-ledger
 * @brief Takes the messages that a broker reads: it admits or refuses them, holds those of QoS 2
 * until their PUBREL, and acknowledges them. MqttDispatcher delivers them.
 *
 * It keeps no state: that is in the connections and their sessions.
 * Source: MQTT Version 5.0, 4.3; mosquitto 2.0.11, src/handle_publish.c.
 */
class MqttIntake
{
  public:
    using Inbound = MqttEventLoop::Inbound;

    explicit MqttIntake(MqttBroker& broker)
        : m_broker(broker)
    {
    }

    /// @param inbound the packet that has @p publish
    void Take(MqttConnection& from, MqttPublish& publish, const Inbound& inbound);
    void Release(MqttConnection& from, const MqttPubrel& pubrel);

  private:
    using Step = MqttCopy::Step;

    /// @return whether a message is within the limits and permitted; else it has been answered.
    bool Admit(MqttConnection& from, MqttPublish& publish, const Inbound& inbound);

    /// Discards an unreleased message of QoS 2 whose packet id @p publish has taken over.
    static void ForgetReplaced(MqttConnection& from, const MqttPublish& publish);

    void DropOverLimit(MqttConnection& from, const MqttPublish& publish);
    void Refuse(MqttConnection& from,
                const MqttPublish& publish,
                MqttReasonCode reason,
                Step step = Step::REFUSED);
    void TakeExactlyOnce(MqttConnection& from, MqttPublish& publish);
    void TakePublish(MqttConnection& from,
                     const MqttMessagePtr& message,
                     std::optional<MqttPacket> answer);

    MqttBroker& m_broker;
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_INTAKE_H
