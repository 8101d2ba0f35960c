/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-publisher.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/mqtt-string.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(MqttPublisher);

NS_OBJECT_ENSURE_REGISTERED(MqttPublisher);

TypeId
MqttPublisher::GetTypeId()
{
    static TypeId tid =
        AddPacing(TypeId("ns3::iotledger::MqttPublisher").SetParent<MqttClient>())
            .SetGroupName("IotLedger")
            .AddConstructor<MqttPublisher>()
            .AddAttribute("Topic",
                          "Topic name of the messages.",
                          StringValue("telemetry"),
                          MakeStringAccessor(&MqttPublisher::m_topic),
                          MakeStringChecker())
            // An MQTT packet holds at most 268,435,455 B (MQTT 3.1.1, 2.2.3).
            .AddAttribute("PayloadSize",
                          "Payload size of each message [B].",
                          UintegerValue(100),
                          MakeUintegerAccessor(&MqttPublisher::m_payloadSize),
                          MakeUintegerChecker<uint64_t>(8, 268000000))
            .AddAttribute("Qos",
                          "MQTT quality of service (QoS) of the messages.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttPublisher::m_qos),
                          MakeUintegerChecker<uint8_t>(0, 2))
            .AddTraceSource("Published",
                            "A message is due, and is given to the client.",
                            MakeTraceSourceAccessor(&MqttPublisher::m_published),
                            "ns3::iotledger::TelemetryPublisher::PublishedTracedCallback");
    return tid;
}

void
MqttPublisher::SetNumber(uint32_t number)
{
    m_number = number;
}

int64_t
MqttPublisher::AssignStreams(int64_t stream)
{
    const int64_t taken = MqttClient::AssignStreams(stream);
    return taken + AssignPacingStreams(stream + taken);
}

void
MqttPublisher::DoDispose()
{
    StopSending();
    MqttClient::DoDispose();
}

void
MqttPublisher::StartApplication()
{
    NS_ABORT_MSG_IF(!IsMqttTopicName(m_topic),
                    "MqttPublisher: expected a Topic without wildcards, got '" << m_topic << "'");
    IOT_LOG_DEBUG(MqttPublisher, GetClientId() << " starts to publish to " << m_topic);
    if (m_qos > 0)
    {
        KeepSession();
    }
    MqttClient::StartApplication();
    StartSending([this](uint32_t message) { Send(message); });
}

void
MqttPublisher::StopApplication()
{
    StopSending();
    MqttClient::StopApplication();
}

void
MqttPublisher::Send(uint32_t message)
{
    IOT_LOG_INFO(MqttPublisher,
                 GetClientId() << " published " << m_payloadSize << " B to " << m_topic);
    const TelemetryId id{m_number, message};
    m_published(id);
    Publish(m_topic, id.ToPayload(m_payloadSize), m_qos, nullptr);
}

} // namespace iotledger
} // namespace ns3
