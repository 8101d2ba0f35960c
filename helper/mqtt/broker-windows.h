/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_WINDOWS_H
#define BROKER_WINDOWS_H

#include "ns3/mqtt-broker.h"

#include <map>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The in-flight limits of one broker, each with the scenario key that sets it.
 *
 * The broker counts what each limit did. BrokerEvents and WatchBrokerWaits record that by key.
 */
class BrokerWindows
{
  public:
    static constexpr const char* MESSAGES = "mqtt.maxInflightMessages";
    static constexpr const char* QUOTA = "mqtt.rateLimit.inFlight";
    /// Stands for mosquitto's default, at a broker that this key does not select.
    static constexpr const char* UNCONFIGURED = "mqtt.configuredBrokers";

    explicit BrokerWindows(Ptr<const MqttBroker> broker); //!< knows the keys of its own limits

    void Set(const MqttWindow& window, const std::string& key);
    bool HasQuota() const; //!< @return whether a service's quota replaces mosquitto's limit

    /// @return the broker's totals so far, for each key. Limits without one have the empty key.
    std::map<std::string, MqttWindowTotals> GetTotals() const;

  private:
    Ptr<const MqttBroker> m_broker;
    std::map<MqttWindow, std::string> m_keys;
};

} // namespace iotledger
} // namespace ns3

#endif // BROKER_WINDOWS_H
