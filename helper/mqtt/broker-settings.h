/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_SETTINGS_H
#define BROKER_SETTINGS_H

#include "ns3/mqtt-accounts.h"
#include "ns3/rate-limit-settings.h"

#include <string>

namespace ns3
{
namespace iotledger
{

class MqttBroker;
class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief The keys of `mqtt` that may differ from broker to broker.
 *
 * The limits, persistence and access control apply to `mqtt.configuredBrokers`, and the rate limits
 * to `mqtt.rateLimit.brokers`. Costs and the mosquitto release apply to all.
 */
class BrokerSettings
{
  public:
    /// @param point must outlive this @throws ScenarioError
    explicit BrokerSettings(const ScenarioPoint& point);

    bool IsConfigured(const std::string& broker) const;                 //!< by its node's name
    Ptr<MqttRateLimits> GetRateLimits(const std::string& broker) const; //!< null: it has none

    uint8_t GetMaxQos(const std::string& broker) const; //!< that it accepts

    /// @return whether a configured broker refuses the simulated clients for their keep-alive.
    bool RefusesKeepAlive() const;

    /// @param broker has all attributes that keys of `mqtt` stand for @param name of its node
    void Configure(MqttBroker& broker, const std::string& name) const;

    static uint16_t GetReceiveMaximum(const ScenarioPoint& point); //!< of a configured broker

    /// A broker's limit on the messages in flight, which is also its Receive Maximum.
    struct Window
    {
        uint16_t messages;
        const char* key; //!< that sets it: see BrokerWindows
    };

    Window GetWindow(const std::string& broker) const;

    const MqttAccounts accounts;
    const RateLimitSettings rateLimit;

  private:
    /// @return whether a key that selects brokers has no value, or selects @p broker.
    bool Selects(const std::string& key, const std::string& broker) const;

    const ScenarioPoint& m_point;
};

} // namespace iotledger
} // namespace ns3

#endif // BROKER_SETTINGS_H
