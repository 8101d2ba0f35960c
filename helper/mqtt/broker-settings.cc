/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-settings.h"

#include "ns3/boolean.h"
#include "ns3/broker-windows.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-client-session.h"
#include "ns3/pointer.h"
#include "ns3/scenario-point.h"
#include "ns3/uinteger.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

BrokerSettings::BrokerSettings(const ScenarioPoint& point)
    : accounts(point),
      rateLimit(RateLimitSettings::Read(point)),
      m_point(point)
{
}

bool
BrokerSettings::IsConfigured(const std::string& broker) const
{
    return Selects("mqtt.configuredBrokers", broker);
}

Ptr<MqttRateLimits>
BrokerSettings::GetRateLimits(const std::string& broker) const
{
    return Selects("mqtt.rateLimit.brokers", broker) ? rateLimit.limits : nullptr;
}

uint8_t
BrokerSettings::GetMaxQos(const std::string& broker) const
{
    const auto quotas = GetRateLimits(broker);
    uint64_t highest = quotas ? quotas->maxQos : 2;
    if (m_point.Find("mqtt.maxQos") && IsConfigured(broker))
    {
        highest = std::min(highest, m_point.GetCount("mqtt.maxQos"));
    }
    return static_cast<uint8_t>(highest);
}

uint16_t
BrokerSettings::GetReceiveMaximum(const ScenarioPoint& point)
{
    const uint64_t window = point.GetCount("mqtt.maxInflightMessages"); // src/send_connack.c
    return window == 0 ? UINT16_MAX : std::min<uint64_t>(window, UINT16_MAX);
}

BrokerSettings::Window
BrokerSettings::GetWindow(const std::string& broker) const
{
    if (const auto quotas = GetRateLimits(broker); quotas && quotas->inFlight > 0)
    {
        return {quotas->inFlight, BrokerWindows::QUOTA};
    }
    if (!IsConfigured(broker))
    {
        return {MqttServerLimits().receiveMaximum, BrokerWindows::UNCONFIGURED};
    }
    return {GetReceiveMaximum(m_point), BrokerWindows::MESSAGES};
}

bool
BrokerSettings::RefusesKeepAlive() const
{
    // Source: mosquitto, src/conf.c and src/handle_connect.c. The releases sort as texts.
    const auto& release = m_point.GetText("mqtt.mosquitto");
    Time limit = release < "2.0.16" ? Seconds(UINT16_MAX) : Time();
    m_point.Take("mqtt.maxKeepAlive", &ScenarioFields::GetTime, limit);
    const Time wanted = m_point.GetTime("mqtt.keepAlive");
    const bool isTooLong = !limit.IsZero() && (wanted.IsZero() || wanted > limit);
    return isTooLong && release != "2.0.11" && m_point.GetCount("mqtt.protocolVersion") != 5;
}

void
BrokerSettings::Configure(MqttBroker& broker, const std::string& name) const
{
    if (const auto limits = GetRateLimits(name))
    {
        broker.SetAttribute("RateLimits", PointerValue(limits));
        if (!IsConfigured(name)) // it stands for a cloud service, not for a mosquitto
        {
            broker.SetAttribute("Deviations", BooleanValue(false));
        }
    }
    if (!IsConfigured(name))
    {
        for (const char* attribute : {"AutosaveInterval",
                                      "MaxConnections",
                                      "MaxInflightMessages",
                                      "MaxPacketSize",
                                      "MaxQos",
                                      "MaxQueuedBytes",
                                      "MaxQueuedMessages",
                                      "MaxTopicAlias",
                                      "Persistence",
                                      "RetainAvailable",
                                      "SysInterval"})
        {
            TypeId::AttributeInformation information;
            MqttBroker::GetTypeId().LookupAttributeByName(attribute, &information);
            broker.SetAttribute(attribute, *information.initialValue);
        }
        return;
    }
    const auto options = CreateObject<MqttBrokerOptions>();
    m_point.Configure(*options, "mqtt");
    broker.SetAttribute("Options", PointerValue(options));
    broker.SetAttribute("ReceiveMaximum", UintegerValue(GetReceiveMaximum(m_point)));
    if (m_point.FindText("mqtt.brokerNoDelay") == "true")
    {
        broker.SetAttribute("NoDelay", BooleanValue(true));
    }
    broker.SetAttribute("AllowAnonymous", BooleanValue(accounts.AllowsAnonymous()));
    if (const auto access = accounts.GetAccessControl())
    {
        broker.SetAttribute("AccessControl", PointerValue(access));
        broker.SetAttribute("PasswordCost", TimeValue(m_point.GetTime("mqtt.passwordCost")));
    }
    if (m_point.Find("mqtt.maxKeepAlive"))
    {
        const Time limit = m_point.GetTime("mqtt.maxKeepAlive");
        broker.SetAttribute("MaxKeepAlive", UintegerValue(limit.ToInteger(Time::S)));
        broker.SetAttribute("RequireKeepAlive", BooleanValue(true));
    }
    if (m_point.Find("mqtt.sessionExpiry"))
    {
        const Time limit = std::min(m_point.GetTime("mqtt.sessionExpiry"), Seconds(UINT32_MAX));
        broker.SetAttribute("MaxSessionExpiry", UintegerValue(MqttClientSession::ToSeconds(limit)));
    }
}

bool
BrokerSettings::Selects(const std::string& key, const std::string& broker) const
{
    const auto globs = m_point.GetTexts(key);
    return globs.empty() || NodeSelection(globs).Matches(broker);
}

} // namespace iotledger
} // namespace ns3
