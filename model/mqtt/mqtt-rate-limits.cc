/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-rate-limits.h"

#include "ns3/double.h"
#include "ns3/mqtt-client-session.h"
#include "ns3/mqtt-server-limits.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <cmath>
#include <iterator>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(MqttRateLimits);

TokenBucket::TokenBucket(double rate, Time burst)
    : m_interval(rate > 0 ? std::min(1e9 / rate, 1e17) : 0),
      m_depth(std::max<int64_t>(burst.GetNanoSeconds(), std::llround(m_interval)))
{
}

bool
TokenBucket::Take(Time now)
{
    const TokenBucket before = *this;
    const bool isThere = Reserve(now, 1) == now;
    *this = isThere ? *this : before;
    return isThere;
}

Time
TokenBucket::Reserve(Time now, uint64_t amount)
{
    constexpr int64_t LATEST = INT64_MAX / 4; // [ns] 73 years, so that no sum overflows
    const double cost =
        std::min(m_interval * static_cast<double>(amount), static_cast<double>(LATEST));
    m_idle += std::max<int64_t>(now.GetNanoSeconds() - m_full, 0);
    m_full = std::min<int64_t>(std::max(m_full, now.GetNanoSeconds()) + std::llround(cost), LATEST);
    return m_full > m_depth ? std::max(now, NanoSeconds(m_full - m_depth)) : now;
}

bool
TokenBucket::IsFull(Time now) const
{
    return m_full <= now.GetNanoSeconds();
}

Time
TokenBucket::GetBusyTime(Time now) const
{
    return NanoSeconds(std::min(m_full, now.GetNanoSeconds()) - m_idle);
}

TypeId
MqttRateLimits::GetTypeId()
{
    constexpr double HIGHEST = 1e9; // [1/s] the clock counts nanoseconds
    static TypeId tid =
        TypeId("ns3::iotledger::MqttRateLimits")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<MqttRateLimits>()
            .AddAttribute("Publishes",
                          "Maximum number of messages per second that the broker accepts from each "
                          "connection. 0: no limit.",
                          DoubleValue(0),
                          MakeDoubleAccessor(&MqttRateLimits::publishes),
                          MakeDoubleChecker<double>(0, HIGHEST))
            .AddAttribute("Deliveries",
                          "Maximum number of messages per second that the broker sends on each "
                          "connection. 0: no limit.",
                          DoubleValue(0),
                          MakeDoubleAccessor(&MqttRateLimits::deliveries),
                          MakeDoubleChecker<double>(0, HIGHEST))
            .AddAttribute("StoredMessages",
                          "Maximum number of stored messages per second that the broker sends to "
                          "a client that has resumed its session. New messages do not wait behind "
                          "them. With this limit, a message also counts toward "
                          "mqtt.rateLimit.deliveries when it is stored and when it is sent, as at "
                          "AWS IoT Core. 0: no limit.",
                          DoubleValue(0),
                          MakeDoubleAccessor(&MqttRateLimits::storedMessages),
                          MakeDoubleChecker<double>(0, HIGHEST))
            .AddAttribute("BytesIn",
                          "Maximum bytes per second of MQTT packets that the broker reads from "
                          "each connection [B]. Additional packets are delayed. 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttRateLimits::bytesIn),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("BytesOut",
                          "Maximum bytes per second of MQTT packets that the broker sends on each "
                          "connection [B]. Additional packets are delayed. 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttRateLimits::bytesOut),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("Connects",
                          "Maximum number of CONNECT packets per second for each client "
                          "identifier. The broker refuses additional ones, and the client retries "
                          "after its reconnect delay. 0: no limit.",
                          DoubleValue(0),
                          MakeDoubleAccessor(&MqttRateLimits::connects),
                          MakeDoubleChecker<double>(0, HIGHEST))
            .AddAttribute("Burst",
                          "Size of each rate limit's token bucket, given as a time: the bucket "
                          "holds the limit's rate multiplied by this time. For example, with a "
                          "limit of 100 messages per second and a burst of 2s, a client that has "
                          "been idle can send 200 messages at once. A bucket holds at least one "
                          "token.",
                          TimeValue(Seconds(1)),
                          MakeTimeAccessor(&MqttRateLimits::burst),
                          MakeTimeChecker(Time(0), Seconds(86400)))
            .AddAttribute("Action",
                          "What the broker does with a message that exceeds the limit "
                          "mqtt.rateLimit.publishes or mqtt.rateLimit.deliveries: drop (as AWS IoT "
                          "Core does) or delay (as EMQX does).",
                          StringValue("drop"),
                          MakeStringAccessor(&MqttRateLimits::action),
                          MakeStringChecker())
            .AddAttribute("MaxQos",
                          "Highest QoS that the broker accepts and grants. A message with a "
                          "higher QoS is refused.",
                          UintegerValue(2),
                          MakeUintegerAccessor(&MqttRateLimits::maxQos),
                          MakeUintegerChecker<uint8_t>(0, 2))
            .AddAttribute("MaxPayload",
                          "Maximum payload of a message [B]. The broker disconnects a client that "
                          "publishes a larger one. 0: no limit.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttRateLimits::maxPayload),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("InFlight",
                          "Maximum number of unacknowledged messages to a client, and the Receive "
                          "Maximum that the broker announces. It overrides "
                          "mqtt.maxInflightMessages, and is strictly enforced. 0: no quota.",
                          UintegerValue(0),
                          MakeUintegerAccessor(&MqttRateLimits::inFlight),
                          MakeUintegerChecker<uint16_t>())
            .AddAttribute("MinKeepAlive",
                          "The broker replaces a shorter keep-alive interval by this one.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&MqttRateLimits::minKeepAlive),
                          MakeTimeChecker(Time(0), Seconds(UINT16_MAX)))
            .AddAttribute("MaxKeepAlive",
                          "The broker replaces a longer keep-alive interval, or none, by this one. "
                          "Only an MQTT 5 client is told. An MQTT 3.1.1 client is disconnected "
                          "after 1.5 times this interval of silence. 0: no limit.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&MqttRateLimits::maxKeepAlive),
                          MakeTimeChecker(Time(0), Seconds(UINT16_MAX)))
            .AddAttribute("SessionExpiry",
                          "The broker discards a persistent session, with its queued messages, "
                          "when its client has been disconnected for this long. 0: no limit.",
                          TimeValue(Time(0)),
                          MakeTimeAccessor(&MqttRateLimits::sessionExpiry),
                          MakeTimeChecker(Time(0), Seconds(UINT32_MAX)));
    return tid;
}

bool
MqttRateLimits::IsEmpty() const
{
    const bool hasRate = publishes > 0 || deliveries > 0 || storedMessages > 0 || bytesIn > 0 ||
                         bytesOut > 0 || connects > 0;
    const bool hasTime = !(minKeepAlive + maxKeepAlive + sessionExpiry).IsZero();
    return !hasRate && !hasTime && maxQos == 2 && maxPayload == 0 && inFlight == 0;
}

void
MqttRateLimits::Restrict(MqttServerLimits& limits) const
{
    limits.maxQos = std::min(limits.maxQos, maxQos);
    limits.maxPayload = maxPayload;
    limits.shortestKeepAlive = static_cast<uint16_t>(MqttClientSession::ToSeconds(minKeepAlive));
    limits.longestKeepAlive = static_cast<uint16_t>(MqttClientSession::ToSeconds(maxKeepAlive));
    if (limits.longestKeepAlive > 0)
    {
        limits.refusesLongKeepAlive = false;
    }
    if (inFlight > 0)
    {
        limits.receiveMaximum = inFlight;
        limits.outbox.inFlight = inFlight;
        limits.outbox.keepsWindow = true;
    }
    if (storedMessages > 0 && deliveries > 0 && action == "drop")
    {
        limits.offlineDeliveries = TokenBucket(deliveries, burst);
    }
    if (!sessionExpiry.IsZero())
    {
        limits.maxSessionExpiry =
            std::min(limits.maxSessionExpiry, MqttClientSession::ToSeconds(sessionExpiry));
    }
}

bool
MqttConnectLimiter::Admit(const std::string& clientId, const MqttRateLimits& limits, Time now)
{
    if (limits.connects == 0 || clientId.empty())
    {
        return true;
    }
    if (m_buckets.size() > 2 * m_kept) // a new bucket is the same as a full one
    {
        for (auto next = m_buckets.begin(); next != m_buckets.end();)
        {
            next = next->second.IsFull(now) ? m_buckets.erase(next) : std::next(next);
        }
        m_kept = m_buckets.size();
    }
    return m_buckets.try_emplace(clientId, limits.connects, limits.burst).first->second.Take(now);
}

} // namespace iotledger
} // namespace ns3
