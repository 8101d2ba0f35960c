/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-outbox.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return when @p delivery must be given up; Time::Max(): never. Once a message was sent it does
/// not expire [MQTT-4.3.3-7].
Time
GetExpiry(const MqttDelivery& delivery)
{
    return delivery.dup ? Time::Max() : delivery.message->GetExpiry();
}

} // namespace

void
MqttOutbox::SetLimits(const Limits& limits)
{
    m_limits = limits;
}

void
MqttOutbox::SetReceiveMaximum(std::optional<uint16_t> maximum)
{
    m_receiveMaximum = maximum;
}

std::vector<MqttDelivery>
MqttOutbox::TakeExpired(Time now)
{
    std::vector<MqttDelivery> expired;
    while (!m_kept->expiries.empty() && m_kept->expiries.begin()->first <= now)
    {
        expired.push_back(
            TakeFromQueue(m_kept.Edit().queue.find(m_kept->expiries.begin()->second)));
        m_kept.Edit().ids.Release(expired.back().packetId);
    }
    return expired;
}

MqttOutbox::Verdict
MqttOutbox::Offer(MqttDelivery& delivery, bool isConnected, std::size_t unsent)
{
    if (delivery.qos == 0)
    {
        const bool isFull = m_limits.queued != 0 && unsent >= m_limits.queued;
        return !isConnected ? Verdict::MISSED : isFull ? Verdict::DROPPED : Verdict::SEND;
    }
    if (isConnected && m_kept->queue.empty() && HasWindow())
    {
        PutInFlight(delivery);
        return Verdict::SEND;
    }
    if (!HasRoom(delivery.message->publish.payload.GetSize(), isConnected))
    {
        return Verdict::DROPPED;
    }
    MqttDelivery waiting = delivery;
    waiting.packetId = m_kept.Edit().ids.Allocate(); // as mosquitto; 0 if none is free yet
    PutInQueue(m_kept->queue.empty() ? 0 : m_kept->queue.rbegin()->first + 1, std::move(waiting));
    return Verdict::QUEUED;
}

std::optional<MqttDelivery>
MqttOutbox::Next()
{
    const uint32_t released = std::exchange(m_released, 0);
    if (m_kept->queue.empty() || (released == 0 && !HasWindow()))
    {
        return std::nullopt;
    }
    m_released = released > 0 ? released - 1 : 0;
    MqttDelivery delivery = TakeFromQueue(m_kept.Edit().queue.begin());
    PutInFlight(delivery);
    return delivery;
}

bool
MqttOutbox::HandlePuback(uint16_t packetId)
{
    const auto message = Find(packetId);
    if (message == m_kept->inFlight.end())
    {
        return true;
    }
    if (message->delivery.qos != 1)
    {
        return false;
    }
    Release(message);
    Complete(message);
    return true;
}

bool
MqttOutbox::HandlePubrec(uint16_t packetId, bool isRefusal)
{
    const auto message = Find(packetId);
    if (message == m_kept->inFlight.end())
    {
        return true;
    }
    if (message->delivery.qos != 2)
    {
        return false;
    }
    message->isReleased = true;
    if (isRefusal) // 4.3.3: nothing follows
    {
        Release(message);
        Complete(message);
    }
    return true;
}

bool
MqttOutbox::HandlePubcomp(uint16_t packetId)
{
    const auto message = Find(packetId);
    if (message == m_kept->inFlight.end())
    {
        return true;
    }
    if (message->delivery.qos != 2 || !message->isReleased)
    {
        return false;
    }
    Release(message);
    Complete(message);
    return true;
}

bool
MqttOutbox::IsInFlight(uint16_t packetId) const
{
    return std::any_of(
        m_kept->inFlight.begin(),
        m_kept->inFlight.end(),
        [&](const InFlight& message) { return message.delivery.packetId == packetId; });
}

void
MqttOutbox::Discard(uint16_t packetId)
{
    if (const auto message = Find(packetId); message != m_kept->inFlight.end())
    {
        Complete(message);
    }
}

void
MqttOutbox::HandOver(const std::function<bool(const MqttDelivery&)>& take)
{
    if (!m_kept.IsEdited())
    {
        return;
    }
    const auto isTaken = [&take](const MqttDelivery& delivery, bool wasSent) {
        return delivery.group != NO_MQTT_SLOT && !(wasSent && delivery.qos == 2) && take(delivery);
    };
    std::list<InFlight> kept;
    for (auto& message : m_kept.Edit().inFlight)
    {
        if (isTaken(message.delivery, true))
        {
            m_kept.Edit().ids.Release(message.delivery.packetId);
            continue;
        }
        kept.push_back(std::move(message));
    }
    m_kept.Edit().inFlight = std::move(kept);
    for (auto waiting = m_kept.Edit().queue.begin(); waiting != m_kept.Edit().queue.end();)
    {
        const auto current = waiting++;
        if (isTaken(current->second, current->second.dup))
        {
            m_kept.Edit().ids.Release(TakeFromQueue(current).packetId);
        }
    }
}

std::vector<MqttOutbox::Retry>
MqttOutbox::TakeRetries()
{
    if (!m_kept.IsEdited())
    {
        return {};
    }
    PutBack();
    std::vector<Retry> retries;
    for (const auto& message : m_kept->inFlight)
    {
        retries.push_back({std::nullopt, message.delivery.packetId});
        if (!message.isReleased)
        {
            retries.back().publish = message.delivery;
        }
    }
    return retries;
}

void
MqttOutbox::PutBack()
{
    std::list<InFlight> kept;
    std::vector<MqttDelivery> waiting;
    std::size_t sent = 0;
    for (auto& message : m_kept.Edit().inFlight)
    {
        message.delivery.dup = true; // [MQTT-3.3.1-1]
        if (message.isReleased || !m_receiveMaximum || sent++ < *m_receiveMaximum)
        {
            kept.push_back(std::move(message));
            continue;
        }
        waiting.push_back(std::move(message.delivery));
    }
    m_kept.Edit().inFlight = std::move(kept);
    int64_t place = m_kept->queue.empty() ? 0 : m_kept->queue.begin()->first;
    for (auto delivery = waiting.rbegin(); delivery != waiting.rend(); ++delivery)
    {
        PutInQueue(--place, std::move(*delivery));
    }
}

std::size_t
MqttOutbox::GetInFlight() const
{
    return m_kept->inFlight.size();
}

MqttHeld
MqttOutbox::GetQueued(Time now) const
{
    MqttHeld held{m_kept->queue.size(), m_kept->queuedBytes};
    for (auto expiry = m_kept->expiries.begin();
         expiry != m_kept->expiries.end() && expiry->first <= now;
         ++expiry)
    {
        --held.messages;
        held.bytes -= m_kept->queue.at(expiry->second).message->publish.payload.GetSize();
    }
    return held;
}

MqttHeld
MqttOutbox::GetHeld(Time now) const
{
    if (!m_kept.IsEdited())
    {
        return {};
    }
    MqttHeld held = GetQueued(now);
    for (const auto& message : m_kept->inFlight)
    {
        held.messages += message.isReleased ? 0 : 1;
        held.bytes += message.isReleased ? 0 : message.delivery.message->publish.payload.GetSize();
    }
    return held;
}

std::size_t
MqttOutbox::GetWindow() const
{
    return m_receiveMaximum         ? *m_receiveMaximum
           : m_limits.inFlight != 0 ? m_limits.inFlight
                                    : UINT16_MAX;
}

bool
MqttOutbox::HasWindow() const
{
    return m_kept->inFlight.size() < GetWindow();
}

bool
MqttOutbox::HasRoom(uint64_t bytes, bool isConnected) const
{
    // While the client is connected, mosquitto adds the window to what may wait.
    const std::size_t held =
        m_kept->queue.size() + (m_limits.keepsWindow ? 0 : m_kept->inFlight.size());
    const std::size_t most = m_limits.queued + (isConnected ? GetWindow() : 0);
    return (m_limits.queued == 0 || held < most) &&
           (m_limits.queuedBytes == 0 || m_kept->queuedBytes + bytes <= m_limits.queuedBytes);
}

void
MqttOutbox::PutInQueue(int64_t place, MqttDelivery delivery)
{
    m_kept.Edit().queuedBytes += delivery.message->publish.payload.GetSize();
    if (const Time expiry = GetExpiry(delivery); expiry != Time::Max())
    {
        m_kept.Edit().expiries.emplace(expiry, place);
    }
    m_kept.Edit().queue.emplace(place, std::move(delivery));
}

MqttDelivery
MqttOutbox::TakeFromQueue(Queue::iterator waiting)
{
    MqttDelivery delivery = std::move(waiting->second);
    m_kept.Edit().queuedBytes -= delivery.message->publish.payload.GetSize();
    m_kept.Edit().expiries.erase({GetExpiry(delivery), waiting->first});
    m_kept.Edit().queue.erase(waiting);
    return delivery;
}

void
MqttOutbox::PutInFlight(MqttDelivery& delivery)
{
    if (delivery.packetId == 0)
    {
        delivery.packetId = m_kept.Edit().ids.Allocate();
    }
    m_kept.Edit().inFlight.push_back({delivery, false});
}

std::list<MqttOutbox::InFlight>::iterator
MqttOutbox::Find(uint16_t packetId)
{
    auto& inFlight = m_kept.Edit().inFlight;
    return std::find_if(inFlight.begin(), inFlight.end(), [&](const InFlight& message) {
        return message.delivery.packetId == packetId;
    });
}

void
MqttOutbox::Release(std::list<InFlight>::iterator acknowledged)
{
    if (!m_limits.keepsWindow && !m_receiveMaximum) // a client's own window always holds (4.9)
    {
        const std::size_t before = std::distance(m_kept.Edit().inFlight.begin(), acknowledged);
        m_released = static_cast<uint32_t>(GetWindow() - std::min(before, GetWindow()));
    }
}

void
MqttOutbox::Complete(std::list<InFlight>::iterator message)
{
    m_kept.Edit().ids.Release(message->delivery.packetId);
    m_kept.Edit().inFlight.erase(message);
}

Time
MqttOutbox::GetWait(Time now) const
{
    return m_kept->queue.empty() ? Time() : now - m_kept->queue.begin()->second.message->received;
}

} // namespace iotledger
} // namespace ns3
