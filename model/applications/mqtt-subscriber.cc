/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-subscriber.h"

#include "ns3/abort.h"
#include "ns3/class-log.h"
#include "ns3/mqtt-string.h"
#include "ns3/string.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DEFINE(MqttSubscriber);

NS_OBJECT_ENSURE_REGISTERED(MqttSubscriber);

TypeId
MqttSubscriber::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::MqttSubscriber")
                            .SetParent<MqttClient>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<MqttSubscriber>()
                            .AddAttribute("Filter",
                                          "Topic filter of the subscription.",
                                          StringValue("#"),
                                          MakeStringAccessor(&MqttSubscriber::m_filter),
                                          MakeStringChecker())
                            .AddAttribute("Qos",
                                          "MQTT quality of service (QoS) of the subscription.",
                                          UintegerValue(0),
                                          MakeUintegerAccessor(&MqttSubscriber::m_qos),
                                          MakeUintegerChecker<uint8_t>(0, 2));
    return tid;
}

bool
MqttSubscriber::IsSubscribed() const
{
    return m_isSubscribed;
}

void
MqttSubscriber::StartApplication()
{
    NS_ABORT_MSG_IF(!IsMqttSubscription(m_filter),
                    "MqttSubscriber: expected a topic filter as Filter, got '" << m_filter << "'");
    if (m_qos > 0)
    {
        KeepSession();
    }
    // SetCallbacks is left to the user.
    const auto subscribe = [this](const std::string& /* client */) { SubscribeToFilter(); };
    const auto lose = [this](const std::string& /* client */, const std::string& /* why */) {
        m_isSubscribed = m_isSubscribed && m_qos > 0;
    };
    TraceConnectWithoutContext("Connected", MakeSink<const std::string&>(subscribe));
    TraceConnectWithoutContext("Lost", MakeSink<const std::string&, const std::string&>(lose));
    MqttClient::StartApplication();
}

void
MqttSubscriber::StopApplication()
{
    m_isSubscribed = false;
    MqttClient::StopApplication();
}

void
MqttSubscriber::SubscribeToFilter()
{
    IOT_LOG_DEBUG(MqttSubscriber,
                  GetClientId() << " asks for " << m_filter << " at QoS " << +m_qos);
    Subscribe({{m_filter, m_qos}}, [this] {
        IOT_LOG_INFO(MqttSubscriber, GetClientId() << " subscribed to " << m_filter);
        m_isSubscribed = true;
    });
}

} // namespace iotledger
} // namespace ns3
