/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-delivery-queue.h"

#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"
#include "ns3/mqtt-bridge-session.h"
#include "ns3/mqtt-codec.h"
#include "ns3/mqtt-connection.h"
#include "ns3/mqtt-throttle.h"
#include "ns3/prefetch.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return what limits the number of a session's messages in flight.
MqttWindow
GetCountWindow(const MqttSession& session)
{
    if (const auto* remote = session.bridge ? session.bridge->FindLimitingRemote() : nullptr)
    {
        return {MqttWindowLimit::REMOTE, *remote};
    }
    if (!session.bridge && session.outbox.HasReceiveMaximum())
    {
        return {MqttWindowLimit::CLIENT, session.clientId};
    }
    return {MqttWindowLimit::MESSAGES, std::string()};
}

MqttWindow
GetLimitingWindow(const MqttSession& session)
{
    return session.outbox.IsLimitedByBytes() ? MqttWindow(MqttWindowLimit::BYTES, "")
                                             : GetCountWindow(session);
}

} // namespace

MqttWindowTotals&
MqttWindowTotals::operator+=(const MqttWindowTotals& other)
{
    outbox += other.outbox;
    heldBack += other.heldBack;
    exceeded += other.exceeded;
    return *this;
}

namespace
{

/// Gives @p publish the properties of a delivery, in the order of mosquitto 2.0.11: Subscription
/// Identifiers first, the rest of the Message Expiry Interval [MQTT-3.3.2-6] last.
void
SetProperties(MqttPublish& publish,
              const MqttMessage& message,
              const MqttRecipient& recipient,
              int64_t remaining)
{
    const auto& original = message.publish.properties;
    if (recipient.identifiers.empty() && original.IsEmpty() && publish.properties.IsEmpty())
    {
        return;
    }
    MqttProperties properties;
    for (const uint32_t identifier : recipient.identifiers)
    {
        properties.Add(MqttPropertyId::SUBSCRIPTION_IDENTIFIER, identifier);
    }
    for (const auto& entry : original.GetEntries())
    {
        if (entry.id != MqttPropertyId::MESSAGE_EXPIRY_INTERVAL)
        {
            properties.Add(entry.id, entry.value);
        }
    }
    if (remaining != UINT32_MAX)
    {
        properties.Add(MqttPropertyId::MESSAGE_EXPIRY_INTERVAL, static_cast<uint32_t>(remaining));
    }
    publish.properties = std::move(properties);
}

} // namespace

MqttDeliveryQueue::FanOut::FanOut(MqttMessagePtr what,
                                  std::vector<MqttRecipient> whom,
                                  DoneCallback afterwards)
    : message(std::move(what)),
      publish(message->publish),
      recipients(std::move(whom)),
      done(std::move(afterwards)),
      queued(DirectSimulator::GetSteps())
{
}

MqttDeliveryQueue::MqttDeliveryQueue(const MqttSessions& sessions, Handlers handlers)
    : m_sessions(sessions),
      m_handlers(std::move(handlers))
{
}

void
MqttDeliveryQueue::Add(MqttMessagePtr message,
                       std::vector<MqttRecipient> recipients,
                       DoneCallback done)
{
    if (!recipients.empty() || done)
    {
        if (auto* causes = CauseObserver::Get())
        {
            causes->Hold({&*message});
        }
        FanOut* last = m_fanOuts.empty() ? nullptr : &m_fanOuts.back();
        if (recipients.empty() && last && last->message == message && !last->done)
        {
            last->done = std::move(done);
            return;
        }
        m_fanOuts.emplace_back(std::move(message), std::move(recipients), std::move(done));
    }
}

void
MqttDeliveryQueue::Add(MqttSlotId session, MqttDelivery delivery)
{
    const MqttConnection* connection = FindReceiver(session);
    if (!connection)
    {
        return; // the session keeps it for the client's return
    }
    MqttRecipient recipient{session,
                            delivery.qos,
                            delivery.retain,
                            delivery.dup,
                            delivery.packetId,
                            std::move(delivery.identifiers),
                            connection->id};
    recipient.copy = std::move(delivery.copy);
    m_numbered.emplace_back(std::move(delivery.message),
                            std::vector{std::move(recipient)},
                            nullptr);
}

void
MqttDeliveryQueue::AddWaiting(const MqttConnection& to)
{
    while (auto next = to.session->outbox.Next())
    {
        if (next->offered > 0 && next->offered < to.accepted)
        {
            m_totals.offline.Add(to.accepted - next->offered);
        }
        if (next->qos > 0)
        {
            const int64_t since = std::max(next->offered, to.accepted);
            CountWait(*to.session, DirectSimulator::GetSteps() - since);
            if (!m_sessions.GetLimits().outbox.keepsWindow && to.session->outbox.ExceedsWindow())
            {
                ++m_totals.windows[GetCountWindow(*to.session)].exceeded;
            }
        }
        Add(to.session->id, std::move(*next));
    }
}

void
MqttDeliveryQueue::AddStored(const MqttConnection& to)
{
    MqttDelivery& delivery = to.session->outbox.ReleaseStored();
    if (delivery.offered > 0 && delivery.offered < to.accepted)
    {
        m_totals.offline.Add(to.accepted - delivery.offered);
    }
    delivery.offered = DirectSimulator::GetSteps();
    m_totals.stored.Add(delivery.offered - to.accepted);
    to.session->outbox.Flush();
    AddWaiting(to);
}

void
MqttDeliveryQueue::Clear()
{
    m_current = nullptr;
    m_numbered.clear();
    m_fanOuts.clear();
}

MqttDeliveryQueue::FanOut*
MqttDeliveryQueue::GetFront()
{
    auto& fanOuts = m_numbered.empty() ? m_fanOuts : m_numbered;
    return fanOuts.empty() ? nullptr : &fanOuts.front();
}

void
MqttDeliveryQueue::PrefetchNext(const FanOut& fanOut) const
{
    if (fanOut.next + 3 >= fanOut.recipients.size())
    {
        return;
    }
    // Each step reads what the one before it has fetched for the same recipient.
    const auto find = [&](std::size_t ahead) {
        return m_sessions.Find(fanOut.recipients[fanOut.next + ahead].session);
    };
    Prefetch(find(3));
    if (const auto* session = find(2))
    {
        Prefetch(session->connection);
    }
    if (const auto* session = find(1); session && session->connection)
    {
        constexpr std::size_t CHANNEL = 384; // [B] fetched of any kind; only speed depends on it
        Prefetch(PeekPointer(session->connection->channel), CHANNEL);
    }
}

bool
MqttDeliveryQueue::Advance()
{
    m_current = nullptr;
    while (FanOut* fanOut = GetFront())
    {
        if (fanOut->next < fanOut->recipients.size())
        {
            PrefetchNext(*fanOut);
            if (Prepare(*fanOut, fanOut->recipients[fanOut->next++]))
            {
                m_current = fanOut;
                m_totals.fanOut.Add(DirectSimulator::GetSteps() - fanOut->queued);
                if (auto* causes = CauseObserver::Get())
                {
                    const bool isAgain = fanOut->publish.dup;
                    causes->Resume({&*fanOut->message},
                                   isAgain ? CauseObserver::Kind::RETRANSMISSION
                                           : CauseObserver::Kind::QUEUE,
                                   isAgain              ? "unacknowledged until reconnected"
                                   : m_numbered.empty() ? "wait behind other deliveries"
                                                        : "wait in the subscriber's session");
                }
                return true;
            }
            continue;
        }
        const DoneCallback done = std::move(fanOut->done);
        if (auto* causes = CauseObserver::Get(); causes && done)
        {
            causes->Resume({&*fanOut->message},
                           CauseObserver::Kind::QUEUE,
                           "wait until the broker has delivered it");
        }
        (m_numbered.empty() ? m_fanOuts : m_numbered).pop_front();
        if (done)
        {
            done();
        }
    }
    return false;
}

bool
MqttDeliveryQueue::Prepare(FanOut& fanOut, MqttRecipient& recipient)
{
    MqttSession* session = m_sessions.Find(recipient.session);
    MqttConnection* connection = FindReceiver(recipient.session);
    if ((!connection && HandOver(fanOut, recipient)) || !session)
    {
        return false;
    }
    if (!m_numbered.empty() || recipient.packetId != 0)
    {
        if (!connection || connection->id != recipient.connection) // the next connection repeats it
        {
            return false;
        }
    }
    else if (!Offer(fanOut, recipient, *session))
    {
        if (connection)
        {
            AddWaiting(*connection);
        }
        return false;
    }
    if (connection->IsCongested(m_sessions.GetLimits()))
    {
        if (recipient.qos == 0) // any other stays in flight, and the next connection repeats it
        {
            MqttCopy::Report(recipient.copy, MqttCopy::Step::DROPPED);
            Drop(*session, *fanOut.message);
        }
        return false;
    }
    m_receiver = recipient.session;
    m_connection = connection->id;
    if (Encode(fanOut, recipient, *connection))
    {
        return true;
    }
    using Step = MqttCopy::Step;
    if (fanOut.message->GetRemaining(GetNow()) < 0)
    {
        MqttCopy::Report(recipient.copy, Step::EXPIRED);
        session->outbox.Expire(recipient.packetId);
    }
    else
    {
        MqttCopy::Report(recipient.copy, session->bridge ? Step::NOT_EXPORTED : Step::DROPPED);
        session->outbox.Discard(recipient.packetId);
    }
    Drop(*session, *fanOut.message);
    AddWaiting(*connection);
    return false;
}

bool
MqttDeliveryQueue::Offer(FanOut& fanOut, MqttRecipient& recipient, MqttSession& session)
{
    using Verdict = MqttOutbox::Verdict;
    const auto& limits = m_sessions.GetLimits();
    MqttConnection* connection = FindReceiver(recipient.session);
    if (connection ? connection->throttle && !connection->throttle->AdmitDelivery()
                   : !AdmitOffline(session, recipient.qos))
    {
        MqttCopy::Report(recipient.copy, MqttCopy::Step::LIMITED);
        return false;
    }
    if (!limits.release.deviates) // mosquitto keeps them in the queue
    {
        for (const auto& expired : session.outbox.TakeExpired(GetNow()))
        {
            MqttCopy::Report(expired.copy, MqttCopy::Step::EXPIRED);
            Drop(session, *expired.message);
        }
    }
    MqttDelivery delivery{fanOut.message,
                          recipient.qos,
                          recipient.retain,
                          false,
                          0,
                          recipient.identifiers,
                          recipient.group,
                          recipient.copy};
    if (delivery.qos > 0 || !connection)
    {
        m_sessions.NoteReceiver(session);
        delivery.offered = DirectSimulator::GetSteps();
    }
    const std::size_t unsent =
        connection && delivery.qos == 0 ? connection->unsent.Count(*connection->channel) : 0;
    const std::size_t queued = session.outbox.GetQueueLength();
    const auto verdict = session.outbox.Offer(delivery, connection, unsent);
    recipient.packetId = delivery.packetId;
    m_comparisons += session.isV5 || limits.options.allowDuplicateMessages ? 0 : fanOut.accepted;
    if (verdict == Verdict::DROPPED && recipient.fallbackQos)
    {
        recipient.qos = *std::exchange(recipient.fallbackQos, std::nullopt);
        return Offer(fanOut, recipient, session);
    }
    if (verdict == Verdict::DROPPED)
    {
        const bool isForBytes = limits.release.deviates && session.outbox.IsOverBytes(connection);
        MqttCopy::Report(recipient.copy,
                         isForBytes ? MqttCopy::Step::OVER_BYTES : MqttCopy::Step::DROPPED);
        Drop(session, *fanOut.message);
        return false;
    }
    if (session.bridge)
    {
        session.bridge->HandleOffered(delivery, verdict);
    }
    fanOut.accepted += verdict == Verdict::MISSED ? 0 : 1;
    if (verdict == Verdict::QUEUED)
    {
        m_sessions.NoteChange();
    }
    if (session.outbox.GetQueueLength() > queued)
    {
        CountHeldBack(session, connection ? 1 : 0);
    }
    else if (verdict == Verdict::SEND && delivery.qos > 0)
    {
        CountWait(session, 0);
    }
    return verdict == Verdict::SEND;
}

bool
MqttDeliveryQueue::AdmitOffline(MqttSession& session, uint8_t qos) const
{
    const auto& limit = m_sessions.GetLimits().offlineDeliveries;
    if (!limit || session.bridge || session.outbox.MissesOffline(qos))
    {
        return true;
    }
    auto& bucket = session.offlineDeliveries.Edit();
    if (!bucket)
    {
        bucket = limit;
    }
    if (bucket->Take(GetNow()))
    {
        return true;
    }
    m_handlers.limited(session.clientId);
    return false;
}

void
MqttDeliveryQueue::Drop(const MqttSession& session, const MqttMessage& message) const
{
    session.bridge ? session.bridge->HandleDropped(message.publish)
                   : m_handlers.dropped(session.clientId, message);
}

void
MqttDeliveryQueue::CountHeldBack(const MqttSession& session, std::size_t deliveries)
{
    if (deliveries > 0)
    {
        m_totals.windows[GetLimitingWindow(session)].heldBack += deliveries;
    }
}

void
MqttDeliveryQueue::CountWait(const MqttSession& session, int64_t steps)
{
    if (session.bridge)
    {
        session.bridge->GetWindowTotals().Add(steps);
        return;
    }
    m_totals.outbox.Add(steps);
    m_totals.windows[GetLimitingWindow(session)].outbox.Add(steps);
}

/// Has another member get a message of a shared subscription that was not sent. @return whether one
/// gets it
bool
MqttDeliveryQueue::HandOver(const FanOut& fanOut, const MqttRecipient& recipient) const
{
    const MqttSession* session = m_sessions.Find(recipient.session);
    return recipient.group != NO_MQTT_SLOT && recipient.qos > 0 && recipient.packetId == 0 &&
           m_handlers.handOver(fanOut.message,
                               recipient.group,
                               session ? std::optional(session->id.slot) : std::nullopt);
}

bool
MqttDeliveryQueue::Encode(FanOut& fanOut,
                          const MqttRecipient& recipient,
                          const MqttConnection& connection)
{
    const MqttVersion version = connection.reader.GetVersion();
    const int64_t remaining = fanOut.message->GetRemaining(GetNow());
    if (remaining < 0 && !recipient.dup) // [MQTT-3.3.2-5]; not once it was sent [MQTT-4.3.3-7]
    {
        return false;
    }
    MqttPublish& publish = fanOut.publish;
    publish.qos = recipient.qos;
    publish.retain = recipient.retain;
    publish.dup = recipient.dup;
    publish.packetId = recipient.packetId;
    publish.copy = recipient.copy;
    SetProperties(publish, *fanOut.message, recipient, std::max<int64_t>(remaining, 0));
    const bool expires = remaining != UINT32_MAX;
    const bool isShared = publish.qos == 0 && recipient.identifiers.empty() && !expires;
    SharedBytes& shared = fanOut.shared[(connection.IsV5() ? 2 : 0) + (publish.retain ? 1 : 0)];
    const auto& limits = m_sessions.GetLimits();
    if (connection.bridge)
    {
        const auto exported = connection.bridge->Export(publish);
        if (!exported)
        {
            return false;
        }
        m_bytes = MqttCodec::Encode(*exported, version);
    }
    else if (!limits.options.mountPoint.empty() &&
             !limits.release.HasFaultBefore(MosquittoRelease::STRIPS_MOUNT_POINT))
    {
        MqttPublish unmounted = publish;
        if (unmounted.topic.erase(0, limits.options.mountPoint.size()).empty())
        {
            return false;
        }
        m_bytes = MqttCodec::Encode(unmounted, version);
    }
    else if (isShared && !shared.IsEmpty())
    {
        m_bytes = shared;
    }
    else
    {
        m_bytes = MqttCodec::Encode(publish, version);
        if (isShared)
        {
            shared = m_bytes;
        }
    }
    const uint64_t uncounted = limits.release.deviates ? 1 : 0; // lib/packet_mosq.c: the first byte
    return m_bytes.GetSize() - uncounted <= connection.maxPacketSize; // [MQTT-3.1.2-24, -25]
}

MqttConnection*
MqttDeliveryQueue::FindReceiver(MqttSlotId id) const
{
    const MqttSession* session = m_sessions.Find(id);
    MqttConnection* connection = session ? session->connection : nullptr;
    return connection && connection->hasPeer && !connection->hasEnded ? connection : nullptr;
}

MqttConnection*
MqttDeliveryQueue::GetReceiver() const
{
    MqttConnection* connection = m_current ? FindReceiver(m_receiver) : nullptr;
    return connection && connection->id == m_connection ? connection : nullptr;
}

const MqttPublish&
MqttDeliveryQueue::GetPublish() const
{
    return m_current->publish;
}

const SharedBytes&
MqttDeliveryQueue::GetBytes() const
{
    return m_bytes;
}

uint64_t
MqttDeliveryQueue::TakeComparisons()
{
    return std::exchange(m_comparisons, 0);
}

} // namespace iotledger
} // namespace ns3
