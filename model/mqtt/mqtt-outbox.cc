/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-outbox.h"

#include <algorithm>
#include <array>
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

uint64_t
GetPayloadSize(const MqttDelivery& delivery)
{
    return delivery.message->publish.payload.GetSize();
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

void
MqttOutbox::Reconnect()
{
    m_admitsOffline = false;
    if (!m_limits.deviates || !m_kept.IsEdited())
    {
        return;
    }
    Kept& kept = m_kept.Edit();
    kept.usedQuota = std::min<std::size_t>(kept.flying.messages, GetWindow());
    for (auto& message : kept.admitted)
    {
        message.isStuck = false;
    }
    // db__message_reconnect_reset_outgoing marks each message that may fly, but admits the first
    // one instead. If that one has no mark, it is not sent.
    std::set<int64_t> marked;
    std::array<uint64_t, 2> passedBytes{}; // of those still in the queue: at QoS 0, and above
    for (auto next = kept.queue.begin(); next != kept.queue.end();)
    {
        const auto& [place, delivery] = *next++;
        passedBytes[delivery.qos > 0] += GetPayloadSize(delivery);
        if (MayFly(delivery.qos, 0, passedBytes[1] + (delivery.qos == 0 ? passedBytes[0] : 0)))
        {
            marked.insert(place);
            const bool isMarked = marked.erase(kept.queue.begin()->first) > 0;
            AdmitFirst();
            kept.admitted.back().isStuck = !isMarked;
            const MqttDelivery& first = kept.admitted.back().delivery;
            passedBytes[first.qos > 0] -= GetPayloadSize(first);
        }
    }
}

void
MqttOutbox::AdmitOffline()
{
    m_admitsOffline = true;
}

void
MqttOutbox::RenewQuota()
{
    m_kept.Edit().usedQuota = 0;
}

void
MqttOutbox::Clear()
{
    Kept empty;
    empty.usedQuota = m_kept->usedQuota;
    m_kept.Edit() = std::move(empty);
}

uint16_t
MqttOutbox::SkipId()
{
    const uint16_t packetId = m_kept.Edit().ids.Allocate();
    m_kept.Edit().ids.Release(packetId);
    return packetId;
}

void
MqttOutbox::SetHolding(bool isHolding)
{
    m_isHolding = isHolding;
}

void
MqttOutbox::Flush()
{
    m_isHolding = false;
    if (m_kept.IsEdited())
    {
        AdmitByQuota();
        m_kept.Edit().due = m_kept->admitted.size();
    }
}

bool
MqttOutbox::MissesOffline(uint8_t qos) const
{
    return !m_isHolding && (!m_limits.queuesOffline || (qos == 0 && !m_limits.queuesQos0));
}

MqttOutbox::Verdict
MqttOutbox::Offer(MqttDelivery& delivery, bool isConnected, std::size_t unsent)
{
    const uint8_t qos = delivery.qos;
    if (!isConnected && MissesOffline(qos))
    {
        return Verdict::MISSED;
    }
    const bool hasSocket = isConnected || m_isHolding;
    const bool sends = isConnected && !m_isHolding;
    const bool isNext = qos == 0 || m_limits.deviates || m_kept->queue.empty();
    const uint64_t queuedBytes = qos == 0 ? m_kept->queuedBytes : GetQueuedAboveQos0().bytes;
    const bool flies = hasSocket && isNext && MayFly(qos, unsent, queuedBytes);
    if (!flies && ((qos == 0 && hasSocket) || !HasRoom(GetPayloadSize(delivery), hasSocket)))
    {
        return Verdict::DROPPED;
    }
    if (sends && qos == 0 && !m_kept.IsEdited())
    {
        return Verdict::SEND;
    }
    if (!flies && hasSocket)
    {
        NoteLimit();
    }
    Kept& kept = m_kept.Edit();
    if (qos > 0 && (flies || !m_limits.keepsWindow))
    {
        UseQuota();
    }
    auto verdict = flies ? Verdict::ADMITTED : Verdict::QUEUED;
    InFlight message{delivery, false};
    if (!flies)
    {
        // As mosquitto, it numbers a message at once. Half of the ids stay for those in flight.
        const bool getsId = qos > 0 && kept.ids.GetInUse() < UINT16_MAX / 2;
        message.delivery.packetId = getsId ? kept.ids.Allocate() : 0;
        PutInQueue(kept.queue.empty() ? 0 : kept.queue.rbegin()->first + 1,
                   std::move(message.delivery));
    }
    else if (sends && kept.admitted.empty() && PutInFlight(message))
    {
        Enter(delivery);
        delivery.packetId = message.delivery.packetId;
        verdict = Verdict::SEND;
    }
    else
    {
        Enter(delivery);
        kept.admittedQos0Bytes += qos == 0 ? GetPayloadSize(delivery) : 0;
        kept.admitted.push_back(std::move(message));
    }
    if (sends)
    {
        kept.due = kept.admitted.size();
        AdmitByQuota(); // these go with the next message or acknowledgement
    }
    else if (m_admitsOffline)
    {
        AdmitByQuota();
    }
    return verdict;
}

std::optional<MqttDelivery>
MqttOutbox::Next()
{
    if (m_isHolding)
    {
        return std::nullopt;
    }
    if (!m_limits.deviates && m_kept->admitted.empty() && !m_kept->queue.empty() &&
        MayFly(m_kept->queue.begin()->second.qos, 0, 0))
    {
        AdmitFirst();
        m_kept.Edit().due = 1;
    }
    while (m_kept->due > 0 && PutInFlight(m_kept.Edit().admitted.front()))
    {
        InFlight message = std::move(m_kept.Edit().admitted.front());
        m_kept.Edit().admitted.pop_front();
        --m_kept.Edit().due;
        if (message.delivery.qos == 0)
        {
            m_kept.Edit().admittedQos0Bytes -= GetPayloadSize(message.delivery);
        }
        if (!message.isStuck)
        {
            return std::move(message.delivery);
        }
    }
    if (!m_kept->queue.empty())
    {
        NoteLimit();
    }
    return std::nullopt;
}

bool
MqttOutbox::HandlePuback(uint16_t packetId)
{
    const auto message = Find(packetId);
    if (message != m_kept->inFlight.end() && message->delivery.qos != 1)
    {
        return false;
    }
    Release(message);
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
    }
    return true;
}

bool
MqttOutbox::HandlePubcomp(uint16_t packetId)
{
    const auto message = Find(packetId);
    if (message != m_kept->inFlight.end() && !message->isReleased)
    {
        return false;
    }
    Release(message);
    return true;
}

bool
MqttOutbox::IsLimitedByBytes() const
{
    return m_isLimitedByBytes;
}

bool
MqttOutbox::HasReceiveMaximum() const
{
    return m_receiveMaximum.has_value();
}

bool
MqttOutbox::IsInFlight(uint16_t packetId) const
{
    return std::any_of(
        m_kept->inFlight.begin(),
        m_kept->inFlight.end(),
        [&](const InFlight& message) { return message.delivery.packetId == packetId; });
}

bool
MqttOutbox::ExceedsWindow() const
{
    return GetInFlight() > GetWindow();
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
MqttOutbox::Expire(uint16_t packetId)
{
    Discard(packetId);
    Kept& kept = m_kept.Edit();
    kept.usedQuota -= packetId != 0 && kept.usedQuota > 0 ? 1 : 0;
    Flush();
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
            Leave(message.delivery);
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
    Flush();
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
        message.delivery.dup = !std::exchange(message.isStuck, false); // [MQTT-3.3.1-1]
        if (message.isReleased || m_limits.deviates || !m_receiveMaximum ||
            sent++ < *m_receiveMaximum)
        {
            kept.push_back(std::move(message));
            continue;
        }
        Leave(message.delivery);
        waiting.push_back(std::move(message.delivery));
    }
    m_kept.Edit().inFlight = std::move(kept);
    int64_t place = m_kept->queue.empty() ? 0 : m_kept->queue.begin()->first;
    for (auto delivery = waiting.rbegin(); delivery != waiting.rend(); ++delivery)
    {
        PutInQueue(--place, std::move(*delivery));
    }
}

void
MqttOutbox::HoldStored()
{
    if (!m_kept.IsEdited())
    {
        return;
    }
    Kept& kept = m_kept.Edit();
    for (auto& message : std::exchange(kept.inFlight, {}))
    {
        if (message.isReleased)
        {
            kept.inFlight.push_back(std::move(message));
            continue;
        }
        Leave(message.delivery);
        message.delivery.dup = true; // [MQTT-3.3.1-1]
        kept.stored.push_back(std::move(message.delivery));
    }
    for (auto& message : std::exchange(kept.admitted, {}))
    {
        if (message.delivery.qos > 0)
        {
            Leave(message.delivery);
        }
        kept.stored.push_back(std::move(message.delivery));
    }
    while (!kept.queue.empty())
    {
        kept.stored.push_back(TakeFromQueue(kept.queue.begin()));
    }
    kept.stored.sort([](const MqttDelivery& one, const MqttDelivery& other) {
        return one.message->received < other.message->received;
    });
    kept.admittedQos0Bytes = 0;
    kept.due = 0;
    kept.usedQuota = std::min(kept.usedQuota, kept.inFlight.size());
}

bool
MqttOutbox::HasStored() const
{
    return !m_kept->stored.empty();
}

MqttDelivery&
MqttOutbox::ReleaseStored()
{
    Kept& kept = m_kept.Edit();
    PutInQueue(kept.queue.empty() ? 0 : kept.queue.rbegin()->first + 1,
               std::move(kept.stored.front()));
    kept.stored.pop_front();
    return kept.queue.rbegin()->second;
}

void
MqttOutbox::ForEach(const std::function<void(const MqttMessagePtr&)>& visit) const
{
    for (const auto* messages : {&m_kept->inFlight, &m_kept->admitted})
    {
        for (const auto& message : *messages)
        {
            visit(message.delivery.message);
        }
    }
    for (const auto& delivery : m_kept->stored)
    {
        visit(delivery.message);
    }
    for (const auto& [place, delivery] : m_kept->queue)
    {
        visit(delivery.message);
    }
}

std::size_t
MqttOutbox::GetInFlight() const
{
    return m_kept->inFlight.size();
}

std::size_t
MqttOutbox::GetQueueLength() const
{
    return m_kept->queue.size();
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
    for (const auto& delivery : m_kept->stored)
    {
        ++held.messages;
        held.bytes += GetPayloadSize(delivery);
    }
    for (const auto& message : m_kept->admitted)
    {
        ++held.messages;
        held.bytes += GetPayloadSize(message.delivery);
    }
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
MqttOutbox::HasWindowLimit() const
{
    return m_receiveMaximum || m_limits.inFlight != 0;
}

bool
MqttOutbox::HasQuota() const
{
    return m_limits.deviates ? !HasWindowLimit() || m_kept->usedQuota < GetWindow()
                             : m_kept->flying.messages < GetWindow();
}

void
MqttOutbox::NoteLimit()
{
    m_isLimitedByBytes = m_limits.inFlightBytes != 0 && HasQuota();
}

MqttHeld
MqttOutbox::GetQueuedAboveQos0() const
{
    return {m_kept->queue.size() - m_kept->queuedQos0.messages,
            m_kept->queuedBytes - m_kept->queuedQos0.bytes};
}

bool
MqttOutbox::MayFly(uint8_t qos, std::size_t unsent, uint64_t queuedBytes) const
{
    const bool countsQueue = m_limits.deviates && !m_limits.keepsWindow;
    const uint64_t bytes = m_kept->flying.bytes + (countsQueue ? queuedBytes : 0);
    if (qos > 0)
    {
        return HasQuota() && (m_limits.inFlightBytes == 0 || bytes < m_limits.inFlightBytes);
    }
    const std::size_t writing = m_limits.deviates ? 1 : 0; // mosquitto does not count that packet
    const bool fitsCount = m_limits.queued == 0 || unsent < m_limits.queued + writing;
    if (!m_limits.deviates)
    {
        return fitsCount;
    }
    if (m_limits.inFlightBytes == 0 && (!HasWindowLimit() || m_limits.queued == 0))
    {
        return true;
    }
    const bool limitsBytes = m_limits.queued == 0 || m_limits.queuedBytes != 0;
    const uint64_t mostBytes = m_limits.inFlightBytes + m_limits.queuedBytes;
    return fitsCount && (!limitsBytes || bytes + m_kept->admittedQos0Bytes < mostBytes);
}

bool
MqttOutbox::IsOverBytes(bool isConnected) const
{
    const uint64_t flying = m_limits.keepsWindow ? 0 : m_kept->flying.bytes;
    const uint64_t most = m_limits.queuedBytes + (isConnected ? m_limits.inFlightBytes : 0);
    return m_limits.queuedBytes != 0 && GetQueuedAboveQos0().bytes + flying >= most;
}

bool
MqttOutbox::HasRoom(uint64_t bytes, bool isConnected) const
{
    // While the client is connected, mosquitto adds the window to what may wait.
    const MqttHeld flying = m_limits.keepsWindow ? MqttHeld() : m_kept->flying;
    uint64_t messages = m_kept->queue.size();
    uint64_t window = isConnected ? GetWindow() : 0;
    bool fitsBytes = m_kept->queuedBytes + bytes <= m_limits.queuedBytes;
    if (m_limits.deviates)
    {
        messages = GetQueuedAboveQos0().messages;
        window = HasWindowLimit() ? window : 0;
        fitsBytes = !IsOverBytes(isConnected);
    }
    return (m_limits.queued == 0 || messages + flying.messages < m_limits.queued + window) &&
           (m_limits.queuedBytes == 0 || fitsBytes);
}

void
MqttOutbox::PutInQueue(int64_t place, MqttDelivery delivery)
{
    m_kept.Edit().queuedBytes += GetPayloadSize(delivery);
    if (delivery.qos == 0)
    {
        ++m_kept.Edit().queuedQos0.messages;
        m_kept.Edit().queuedQos0.bytes += GetPayloadSize(delivery);
    }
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
    m_kept.Edit().queuedBytes -= GetPayloadSize(delivery);
    if (delivery.qos == 0)
    {
        --m_kept.Edit().queuedQos0.messages;
        m_kept.Edit().queuedQos0.bytes -= GetPayloadSize(delivery);
    }
    m_kept.Edit().expiries.erase({GetExpiry(delivery), waiting->first});
    m_kept.Edit().queue.erase(waiting);
    return delivery;
}

void
MqttOutbox::UseQuota()
{
    m_kept.Edit().usedQuota = std::min(m_kept->usedQuota + 1, GetWindow());
}

void
MqttOutbox::Enter(const MqttDelivery& delivery)
{
    if (delivery.qos > 0)
    {
        ++m_kept.Edit().flying.messages;
        m_kept.Edit().flying.bytes += GetPayloadSize(delivery);
    }
}

void
MqttOutbox::Leave(const MqttDelivery& delivery)
{
    --m_kept.Edit().flying.messages;
    m_kept.Edit().flying.bytes -= GetPayloadSize(delivery);
}

void
MqttOutbox::AdmitFirst()
{
    Kept& kept = m_kept.Edit();
    kept.admitted.push_back({TakeFromQueue(kept.queue.begin()), false});
    const MqttDelivery& delivery = kept.admitted.back().delivery;
    kept.admittedQos0Bytes += delivery.qos == 0 ? GetPayloadSize(delivery) : 0;
    Enter(delivery);
    UseQuota();
}

void
MqttOutbox::AdmitByQuota()
{
    while (m_limits.deviates && !m_kept->queue.empty() &&
           (m_limits.keepsWindow ? MayFly(m_kept->queue.begin()->second.qos, 0, 0) : HasQuota()))
    {
        AdmitFirst();
    }
}

bool
MqttOutbox::PutInFlight(InFlight& message)
{
    MqttDelivery& delivery = message.delivery;
    if (delivery.qos == 0)
    {
        return true;
    }
    Kept& kept = m_kept.Edit();
    if (delivery.packetId == 0)
    {
        if (kept.ids.GetInUse() + 1 >= UINT16_MAX) // the last one is for SkipId
        {
            return false;
        }
        delivery.packetId = kept.ids.Allocate();
    }
    kept.inFlight.push_back(message);
    return true;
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
    Kept& kept = m_kept.Edit();
    std::size_t before = std::distance(kept.inFlight.begin(), acknowledged);
    if (acknowledged != kept.inFlight.end())
    {
        Complete(acknowledged);
    }
    else if (!m_limits.deviates)
    {
        return;
    }
    kept.usedQuota -= kept.usedQuota > 0 ? 1 : 0;
    // By the standard, a client's own window always holds (4.9).
    const bool isStrict = !m_limits.deviates && (m_receiveMaximum || m_limits.inFlightBytes != 0);
    if (!m_limits.keepsWindow && !isStrict)
    {
        while (!kept.queue.empty() && before++ < GetWindow())
        {
            AdmitFirst();
        }
    }
    else
    {
        AdmitByQuota();
    }
    kept.due = kept.admitted.size();
}

void
MqttOutbox::Complete(std::list<InFlight>::iterator message)
{
    m_kept.Edit().ids.Release(message->delivery.packetId);
    Leave(message->delivery);
    m_kept.Edit().inFlight.erase(message);
}

Time
MqttOutbox::GetWait(Time now) const
{
    return m_kept->queue.empty() ? Time() : now - m_kept->queue.begin()->second.message->received;
}

} // namespace iotledger
} // namespace ns3
