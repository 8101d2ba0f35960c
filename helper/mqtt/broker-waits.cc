/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-waits.h"

#include <memory>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Divides the wait of deliveries between the check for duplicates and the deliveries themselves,
/// in the proportion of their costs since the last reading.
class FanOutWaits
{
  public:
    explicit FanOutWaits(Ptr<const MqttBroker> broker)
        : m_broker(broker)
    {
    }

    QueueTotals GetTotals(bool ofCheck)
    {
        const MqttBrokerTotals now = m_broker->GetTotals();
        const double waited = now.fanOut.waited - m_last.fanOut.waited;
        const double costs = (now.deliveryCosts - m_last.deliveryCosts).GetDouble();
        const double checkCosts = (now.checkCosts - m_last.checkCosts).GetDouble();
        const double share = costs > 0 ? checkCosts / costs : 0;
        m_forCheck += share * waited;
        m_forRest += (1 - share) * waited;
        m_last = now;
        return {now.fanOut.arrivals, ofCheck ? m_forCheck : m_forRest};
    }

  private:
    Ptr<const MqttBroker> m_broker;
    MqttBrokerTotals m_last;
    double m_forCheck{0}; //!< [steps of Time]
    double m_forRest{0};  //!< [steps of Time]
};

} // namespace

void
WatchBrokerWaits(WaitRecorder& waits,
                 Ptr<const MqttBroker> broker,
                 const std::string& name,
                 const BrokerWindows* windows)
{
    const auto watch =
        [&](const char* kind, const char* key, QueueTotals MqttBrokerTotals::*queue) {
            waits.Watch(kind, name, "broker", key, [=] { return broker->GetTotals().*queue; });
        };
    watch("inbox", WaitRecorder::SPEED, &MqttBrokerTotals::inbox);
    watch("offline", "", &MqttBrokerTotals::offline);

    const auto fanOut = std::make_shared<FanOutWaits>(broker);
    waits.Watch("fan-out", name, "broker", WaitRecorder::SPEED, [fanOut] {
        return fanOut->GetTotals(false);
    });
    waits.Watch("duplicate-check", name, "broker", "mqtt.allowDuplicateMessages", [fanOut] {
        return fanOut->GetTotals(true);
    });

    const BrokerWindows keys = windows ? *windows : BrokerWindows(broker);
    for (const auto& [key, totals] : keys.GetTotals())
    {
        waits.Watch("outbox", name, "broker", key, [keys, key = key] {
            return keys.GetTotals().at(key).outbox;
        });
    }

    const auto watchLimit = [&](const char* key, MqttRestriction delay) {
        waits.Watch("throttle", name, "broker", key, [=] {
            return broker->GetRateLimitTotals(delay);
        });
    };
    watch("throttle", "mqtt.rateLimit.storedMessages", &MqttBrokerTotals::stored);
    watchLimit("mqtt.rateLimit.publishes", MqttRestriction::PUBLISH_DELAYED);
    watchLimit("mqtt.rateLimit.deliveries", MqttRestriction::DELIVERY_DELAYED);
    watchLimit("mqtt.rateLimit.bytesIn", MqttRestriction::BYTES_IN_DELAYED);
    watchLimit("mqtt.rateLimit.bytesOut", MqttRestriction::BYTES_OUT_DELAYED);
}

void
WatchConnectionWaits(WaitRecorder& waits,
                     const MqttClient& client,
                     const std::string& node,
                     const std::string& role)
{
    waits.Watch("connection", node, role, "mqtt.reconnectDelay", [&client] {
        return client.GetConnectionWaits().retry;
    });
    waits.Watch("connection", node, role, "", [&client] {
        return client.GetConnectionWaits().handshake;
    });
}

} // namespace iotledger
} // namespace ns3
