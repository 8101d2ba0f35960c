/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "broker-waits.h"

namespace ns3
{
namespace iotledger
{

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
    watch("fan-out", WaitRecorder::SPEED, &MqttBrokerTotals::fanOut);
    watch("offline", "", &MqttBrokerTotals::offline);

    const BrokerWindows keys = windows ? *windows : BrokerWindows(broker);
    for (const auto& [key, totals] : keys.GetTotals())
    {
        waits.Watch("outbox", name, "broker", BrokerWindows::GetRelief(key), [keys, key = key] {
            return keys.GetTotals().at(key).outbox;
        });
    }

    const auto watchLimit = [&](const char* key, MqttRestriction delay) {
        waits.Watch("throttle", name, "broker", key, [=] {
            return broker->GetRateLimitTotals(delay);
        });
    };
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
