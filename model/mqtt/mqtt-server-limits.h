/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_SERVER_LIMITS_H
#define MQTT_SERVER_LIMITS_H

#include "ns3/mosquitto-release.h"
#include "ns3/mqtt-broker-options.h"
#include "ns3/mqtt-outbox.h"
#include "ns3/mqtt-rate-limits.h"

#include <cstdint>
#include <optional>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What a server allows its clients. The defaults are those of MqttBroker's attributes.
 */
struct MqttServerLimits
{
    /// [s] The Session Expiry Interval of a session that never expires (3.1.2.11.2).
    static constexpr uint32_t NEVER = UINT32_MAX;

    uint8_t maxQos{2};
    bool retainAvailable{true};
    uint32_t maxPacketSize{0};         //!< [B] that a client may send; 0: as MQTT allows
    uint16_t receiveMaximum{20};       //!< QoS 2 messages a client may have under way
    uint16_t maxTopicAlias{10};        //!< of a client's PUBLISH; 0: none
    uint16_t maxKeepAlive{UINT16_MAX}; //!< [s]
    uint32_t maxSessionExpiry{NEVER};  //!< [s]; NEVER: as long as the client wants
    bool allowAnonymous{true};         //!< whether the user name may be missing
    MqttOutbox::Limits outbox;
    bool refusesLongKeepAlive{false}; //!< of a client before 5.0, which cannot be told maxKeepAlive
    uint32_t maxPayload{0};           //!< [B] of a client's PUBLISH; 0: no limit

    // The server brings the keep-alive of a client of any version into this range.
    uint16_t shortestKeepAlive{0}; //!< [s]
    uint16_t longestKeepAlive{0};  //!< [s] it also replaces no keep-alive; 0: no limit

    MosquittoRelease release{};
    MqttOptionValues options{};

    /// Each session has a copy of it, which limits the messages that it stores for its client.
    std::optional<TokenBucket> offlineDeliveries{};
};

/// What a server's access control, keep-alive limit or rate limits have done to a client.
/// @ingroup iot-ledger
enum class MqttRestriction : uint8_t
{
    // Its CONNECT is refused.
    NO_USER_NAME,
    UNKNOWN_USER,
    WRONG_PASSWORD,
    KEEP_ALIVE,
    CONNECT_RATE,
    // A message is denied by the access control list.
    WRITE_DENIED,
    READ_DENIED,
    // A packet is above a rate limit.
    PUBLISH_DROPPED,
    DELIVERY_DROPPED,
    PUBLISH_DELAYED,
    DELIVERY_DELAYED,
    BYTES_IN_DELAYED,
    BYTES_OUT_DELAYED,
    CLIENT_ID,      //!< its CONNECT is refused, as the identifier lacks the required prefix
    PAYLOAD_SIZE,   //!< a message is above the MessageSizeLimit
    INBOUND_WINDOW, //!< a message is discarded, as too many of QoS 2 wait for their PUBREL
};

/// @return whether @p restriction is the refusal of a CONNECT. @ingroup iot-ledger
constexpr bool
IsOfConnect(MqttRestriction restriction)
{
    return restriction <= MqttRestriction::CONNECT_RATE || restriction == MqttRestriction::CLIENT_ID;
}

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_SERVER_LIMITS_H */
