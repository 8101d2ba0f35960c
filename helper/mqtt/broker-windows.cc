/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-windows.h"

#include "ns3/mqtt-rate-limits.h"
#include "ns3/pointer.h"

namespace ns3
{
namespace iotledger
{

BrokerWindows::BrokerWindows(Ptr<const MqttBroker> broker)
    : m_broker(broker)
{
    Set({MqttWindowLimit::MESSAGES, ""}, HasQuota() ? QUOTA : MESSAGES);
    Set({MqttWindowLimit::BYTES, ""}, "mqtt.maxInflightBytes");
}

void
BrokerWindows::Set(const MqttWindow& window, const std::string& key)
{
    m_keys[window] = key;
}

bool
BrokerWindows::HasQuota() const
{
    PointerValue attribute;
    m_broker->GetAttribute("RateLimits", attribute);
    const auto limits = attribute.Get<MqttRateLimits>();
    return limits && limits->inFlight > 0;
}

std::map<std::string, MqttWindowTotals>
BrokerWindows::GetTotals() const
{
    std::map<std::string, MqttWindowTotals> byKey{{"", {}}};
    for (const auto& [window, key] : m_keys)
    {
        byKey.try_emplace(key);
    }
    for (const auto& [window, totals] : m_broker->GetTotals().windows)
    {
        const auto key = m_keys.find(window);
        byKey[key == m_keys.end() ? "" : key->second] += totals;
    }
    return byKey;
}

} // namespace iotledger
} // namespace ns3
