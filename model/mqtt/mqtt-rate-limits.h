/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_RATE_LIMITS_H
#define MQTT_RATE_LIMITS_H

#include "ns3/nstime.h"
#include "ns3/object.h"

#include <cstdint>
#include <string>
#include <unordered_map>

namespace ns3
{
namespace iotledger
{

struct MqttServerLimits;

/**
 * @ingroup iot-ledger
 * @brief A token bucket, kept as the time at which it is full again.
 *
 * It starts full. An amount A that is offered at once has passed after A / rate - burst.
 */
class TokenBucket
{
  public:
    /// @param rate [1/s] 0: no limit
    /// @param burst the bucket holds the tokens of this time, and at least one
    TokenBucket(double rate, Time burst);

    bool Take(Time now); //!< takes one token if there is one @return whether there was

    /// Takes @p amount tokens, even ones that have not accrued. @return when they have; not before
    /// @p now
    Time Reserve(Time now, uint64_t amount);

    bool IsFull(Time now) const;

    /// @return for how long it has been refilling until @p now. That is all the time if tokens are
    /// taken at its rate or faster.
    Time GetBusyTime(Time now) const;

  private:
    double m_interval; //!< [ns] between two tokens
    int64_t m_depth;   //!< [ns] that an empty bucket takes to fill
    int64_t m_full{0}; //!< [ns]
    int64_t m_idle{0}; //!< [ns] for which it was full before m_full
};

/**
 * @ingroup iot-ledger
 * @brief The rates and quotas that an MqttBroker allows each connection, as cloud brokers have
 * them.
 *
 * Each rate is a TokenBucket. Bytes above a limit are delayed, and a CONNECT is refused. A PUBLISH
 * is dropped or delayed, as the attribute Action says. MqttThrottle applies the limits.
 *
 * Source: AWS IoT Developer Guide, "AWS IoT Limits", Message Broker Limits (drops); EMQX 5.8
 * documentation, "Rate Limit" (delays). Left out: limits for all connections together.
 */
class MqttRateLimits : public Object
{
  public:
    static TypeId GetTypeId();

    double publishes;      //!< [1/s] from a client
    double deliveries;     //!< [1/s] to a client
    double storedMessages; //!< [1/s] to a client that has come back
    uint32_t bytesIn;      //!< [B/s] from a client
    uint32_t bytesOut;     //!< [B/s] to a client
    double connects;       //!< [1/s] of a client id
    Time burst;            //!< of all buckets
    std::string action;    //!< drop or delay

    uint8_t maxQos;
    uint32_t maxPayload; //!< [B]
    uint16_t inFlight;
    Time minKeepAlive;
    Time maxKeepAlive;
    Time sessionExpiry;

    bool IsEmpty() const; //!< whether nothing is limited

    /// Applies the quotas that are no rates to the limits of a server.
    void Restrict(MqttServerLimits& limits) const;
};

/// Limits how often each client id connects. @ingroup iot-ledger
class MqttConnectLimiter
{
  public:
    /// @return whether @p clientId may connect @p now. An empty id always may.
    bool Admit(const std::string& clientId, const MqttRateLimits& limits, Time now);

  private:
    std::unordered_map<std::string, TokenBucket> m_buckets; //!< their order has no effect
    std::size_t m_kept{0}; //!< buckets that were left when the full ones were last removed
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_RATE_LIMITS_H
