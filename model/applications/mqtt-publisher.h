/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_PUBLISHER_H
#define MQTT_PUBLISHER_H

#include "ns3/mqtt-client.h"
#include "ns3/paced-sender.h"
#include "ns3/telemetry-publisher.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An MQTT client that publishes messages of one size to one topic, from its start time to
 * its stop time. MqttPublisherHelper installs it.
 *
 * Each payload begins with a TelemetryId. As in a scenario, the client has a persistent session at
 * QoS 1 and 2.
 */
class MqttPublisher : public MqttClient, public PacedSender
{
  public:
    static TypeId GetTypeId();

    void SetNumber(uint32_t number); //!< sets TelemetryId::publisher, which is 0 by default
    int64_t AssignStreams(int64_t stream) override;

  protected:
    void DoDispose() override;
    void StartApplication() override;
    void StopApplication() override;

  private:
    void Send(uint32_t message);

    std::string m_topic;
    uint64_t m_payloadSize{0}; //!< [B]
    uint8_t m_qos{0};
    uint32_t m_number{0};
    TraceSource<TelemetryId> m_published;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_PUBLISHER_H */
