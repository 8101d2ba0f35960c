/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_MESSAGE_H
#define MQTT_MESSAGE_H

#include "ns3/mqtt-packet.h"
#include "ns3/mqtt-slots.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief An application message at a server: one copy for all its recipients.
 */
struct MqttMessage
{
    MqttPublish publish; //!< with its topic, without topic alias and packet id
    Time received;
    bool isOfPlugIn{false}; //!< so it stays at this broker

    /// @return when its Message Expiry Interval has passed (3.3.2.3.3); Time::Max(): it does not
    /// expire.
    Time GetExpiry() const
    {
        const uint32_t interval = GetInterval();
        return interval == UINT32_MAX ? Time::Max() : received + Seconds(interval);
    }

    /// @return the seconds that are left of the Message Expiry Interval at @p now (3.3.2.3.3);
    /// negative: none, the message has expired; UINT32_MAX: it does not expire.
    int64_t GetRemaining(Time now) const
    {
        const uint32_t interval = GetInterval();
        if (interval == UINT32_MAX)
        {
            return interval;
        }
        return now >= GetExpiry() ? -1
                                  : interval - static_cast<int64_t>((now - received).GetSeconds());
    }

  private:
    uint32_t GetInterval() const
    {
        return publish.properties.GetNumber(MqttPropertyId::MESSAGE_EXPIRY_INTERVAL, UINT32_MAX);
    }
};

/// How many messages a server holds, and what they take. @ingroup iot-ledger
struct MqttHeld
{
    uint64_t messages{0};
    uint64_t bytes{0}; //!< [B] of payloads
};

using MqttMessagePtr = std::shared_ptr<const MqttMessage>; //!< @ingroup iot-ledger

/// A message on its way to one client. @ingroup iot-ledger
struct MqttDelivery
{
    MqttMessagePtr message;
    uint8_t qos{0};
    bool retain{false};
    bool dup{false};
    uint16_t packetId{0};              //!< 0: none needed, or none allocated yet
    std::vector<uint32_t> identifiers; //!< Subscription Identifiers (3.3.2.3.8)
    MqttSlotId group{NO_MQTT_SLOT};    //!< whose message it is, if of a shared subscription
    Ptr<MqttCopy> copy{};              //!< an observer's
    int64_t offered{0};                //!< [steps of Time] when it came to the session
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_MESSAGE_H */
