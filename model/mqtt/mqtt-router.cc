/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-router.h"

#include "ns3/mqtt-bridge-session.h"
#include "ns3/mqtt-connection.h"
#include "ns3/mqtt-string.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

MqttRecipient
MakeRecipient(const MqttPublish& publish,
              const MqttSession& session,
              MqttTopicTree::Match& match,
              const Ptr<MqttCopy>& copy)
{
    return {session.id,
            match.qos,
            match.retainAsPublished && publish.retain,
            false,
            0,
            std::move(match.identifiers),
            {},
            match.group,
            copy};
}

/// @return the event loop that delivers to @p session: its connection's. If the client is away, any
/// can queue a message.
uint32_t
GetLoop(const MqttSession& session)
{
    return session.connection ? session.connection->loop : 0;
}

} // namespace

MqttRouter::MqttRouter(const MqttSessions& sessions, Handlers handlers)
    : m_sessions(sessions),
      m_handlers(std::move(handlers))
{
}

void
MqttRouter::SetObserver(MqttBrokerObserver* observer)
{
    m_observer = observer;
}

MqttBrokerObserver*
MqttRouter::GetObserver() const
{
    return m_observer;
}

Ptr<MqttCopy>
MqttRouter::Observe(const MqttPublish& publish,
                    const MqttSession& session,
                    const MqttTopicTree::Match& match)
{
    if (session.bridge)
    {
        return session.bridge->Observe(publish, match.qos);
    }
    if (!m_observer)
    {
        return nullptr;
    }
    std::string_view share;
    if (match.group != NO_MQTT_SLOT)
    {
        share = m_subscriptions.GetShared().GetFilter(match.group);
    }
    return m_observer->HandleMatched(publish, session, match.qos, share);
}

void
MqttRouter::AddPlugIn(const std::string& filter, PlugIn plugIn)
{
    const auto index = static_cast<uint32_t>(m_plugIns.size());
    m_plugIns.push_back(std::move(plugIn));
    m_plugInFilters.Subscribe(filter, index, {2});
}

void
MqttRouter::RemovePlugIns()
{
    for (uint32_t index = 0; index < m_plugIns.size(); ++index)
    {
        m_plugInFilters.UnsubscribeAll(index);
    }
    m_plugIns.clear();
}

uint32_t
MqttRouter::SendToPlugIns(const std::string& clientId, const MqttPublish& publish)
{
    const auto matches = m_plugInFilters.FindSubscribers(publish.topic);
    for (const auto& match : matches)
    {
        m_plugIns[match.subscriber](clientId, publish);
    }
    return static_cast<uint32_t>(matches.size());
}

bool
MqttRouter::Subscribe(const MqttSession& session,
                      const MqttSubscription& subscription,
                      uint8_t qos,
                      uint32_t identifier)
{
    if (m_observer && !session.bridge)
    {
        m_observer->HandleSubscription(session, subscription.filter, true);
    }
    return m_subscriptions.Subscribe(subscription, qos, identifier, session.id.slot);
}

void
MqttRouter::SendRetained(const MqttSession& session,
                         const std::string& filter,
                         uint8_t qos,
                         uint32_t identifier)
{
    const auto shared = SplitSharedFilter(filter);
    if (shared &&
        !m_sessions.GetLimits().release.HasFaultBefore(MosquittoRelease::SHARES_NO_RETAINED))
    {
        return; // 4.8.2: none for shared subscriptions
    }
    const std::string_view topics = shared ? shared->filter : std::string_view(filter);
    auto messages = m_retained.Find(topics, Simulator::Now());
    m_retained.SortAsMosquitto(messages, topics);
    for (const auto& message : messages)
    {
        const uint8_t ofDelivery = GetQos(message->publish, session, qos);
        if ((session.bridge && !session.bridge->Forwards(*message)) ||
            (!session.connection && session.outbox.MissesOffline(ofDelivery)) ||
            !m_handlers.mayRead(session, message->publish.topic))
        {
            continue;
        }
        MqttRecipient recipient{session.id, ofDelivery, true, false, 0, {}};
        if (identifier != 0)
        {
            recipient.identifiers.push_back(identifier);
        }
        if (session.bridge)
        {
            recipient.copy = session.bridge->Observe(message->publish, recipient.qos);
        }
        else if (m_observer)
        {
            recipient.copy = m_observer->HandleRetained(message->publish, session, recipient.qos);
        }
        m_handlers.deliver(GetLoop(session), message, {std::move(recipient)});
    }
}

bool
MqttRouter::Unsubscribe(const MqttSession& session, const std::string& filter)
{
    if (m_observer)
    {
        m_observer->HandleSubscription(session, filter, false);
    }
    return m_subscriptions.Unsubscribe(filter, session.id.slot);
}

void
MqttRouter::UnsubscribeAll(const MqttSession& session)
{
    if (m_observer && !session.bridge)
    {
        m_observer->HandleEnded(session);
    }
    m_subscriptions.UnsubscribeAll(session.id.slot);
}

void
MqttRouter::Clear()
{
    m_sessions.ForEach([this](const MqttSession& session) { UnsubscribeAll(session); });
    m_retained = {};
}

void
MqttRouter::Retain(const MqttMessagePtr& message)
{
    const auto& release = m_sessions.GetLimits().release;
    if (release.deviates)
    {
        m_retained.NoteLevels(message->publish.topic);
    }
    m_retained.Put(message);
    if (release.deviates && release.Has(MosquittoRelease::PRUNES_RETAINED))
    {
        m_retained.PruneLevels(message->publish.topic);
    }
}

uint8_t
MqttRouter::GetQos(const MqttPublish& publish, const MqttSession& session, uint8_t granted) const
{
    const uint8_t qos = session.bridge ? std::min(granted, session.bridge->GetMaxQos()) : granted;
    return m_sessions.GetLimits().options.upgradeOutgoingQos ? qos : std::min(publish.qos, qos);
}

std::vector<MqttTopicTree::Match>
MqttRouter::FindMatches(const MqttMessage& message,
                        uint32_t publisher,
                        std::map<uint32_t, uint8_t>& fallbacks)
{
    const auto isConnected = [this](uint32_t slot) { // mosquitto does not prefer such members
        return m_sessions.GetAt(slot)->connection || m_sessions.GetLimits().release.deviates;
    };
    // As in mosquitto, a client of 5.0 gets a copy for each of its subscriptions, and others one.
    // By the standard that has the highest QoS, but mosquitto takes the first subscription.
    std::set<uint32_t> takingFirst;
    const auto wantsOne = [this, &takingFirst](uint32_t slot) {
        const auto& limits = m_sessions.GetLimits();
        const bool getsOne = !m_sessions.GetAt(slot)->isV5 && !limits.options.allowDuplicateMessages;
        if (getsOne && limits.release.deviates)
        {
            takingFirst.insert(slot);
        }
        return getsOne && !limits.release.deviates;
    };
    auto matches = m_subscriptions.Find(message.publish.topic, publisher, isConnected, wantsOne);
    if (takingFirst.empty())
    {
        return matches;
    }
    std::map<uint32_t, uint8_t> served; // the QoS, by slot
    for (auto& match : std::exchange(matches, {}))
    {
        const MqttSession& session = *m_sessions.GetAt(match.subscriber);
        const uint8_t qos = GetQos(message.publish, session, match.qos);
        const bool isMissed = !session.connection && session.outbox.MissesOffline(qos);
        const bool isRetained = match.retainAsPublished && message.publish.retain;
        if (takingFirst.count(match.subscriber) == 0 || isMissed || isRetained ||
            served.emplace(match.subscriber, qos).second)
        {
            matches.push_back(std::move(match));
        }
        else if ((served[match.subscriber] == 0) != (qos == 0))
        {
            fallbacks.emplace(match.subscriber, qos);
        }
    }
    return matches;
}

uint32_t
MqttRouter::Route(const MqttMessagePtr& message,
                  uint32_t publisher,
                  const std::string& except,
                  const std::string& counted)
{
    const MqttPublish& publish = message->publish;
    std::map<uint32_t, uint8_t> fallbacks;
    auto matches = FindMatches(*message, publisher, fallbacks);
    auto& recipients = m_recipients;
    recipients.front().reserve(matches.size());
    if (m_observer)
    {
        m_observer->HandleRouting(publish);
    }
    uint32_t count = 0;
    for (auto& match : matches)
    {
        const MqttSession& session = *m_sessions.GetAt(match.subscriber);
        if (session.bridge ? !session.bridge->Forwards(*message) : session.clientId == except)
        {
            continue;
        }
        match.qos = GetQos(publish, session, match.qos);
        const auto copy = Observe(publish, session, match);
        if (publish.qos == 0 && !session.connection && !session.bridge &&
            session.outbox.MissesOffline(match.qos))
        {
            continue;
        }
        // As in mosquitto, even if the session may not read it.
        count += session.clientId.starts_with(counted) ? 1 : 0;
        if (!m_handlers.mayRead(session, publish.topic))
        {
            MqttCopy::Report(copy, MqttCopy::Step::DENIED);
            continue;
        }
        const uint32_t loop = GetLoop(session);
        recipients.resize(std::max<std::size_t>(recipients.size(), loop + 1));
        recipients[loop].push_back(MakeRecipient(publish, session, match, copy));
        if (const auto fallback = fallbacks.find(match.subscriber); fallback != fallbacks.end())
        {
            recipients[loop].back().fallbackQos = fallback->second;
        }
    }
    if (m_observer)
    {
        m_observer->HandleRouted(publish, except);
    }
    for (uint32_t loop = 0; loop < recipients.size(); ++loop)
    {
        m_handlers.deliver(loop, message, std::exchange(recipients[loop], {}));
    }
    return count;
}

bool
MqttRouter::HandOver(const MqttMessagePtr& message,
                     MqttSlotId group,
                     std::optional<uint32_t> keeper)
{
    const auto isConnected = [this](uint32_t slot) {
        const MqttConnection* connection = m_sessions.GetAt(slot)->connection;
        return connection && connection->hasPeer && !connection->hasEnded;
    };
    auto match = m_subscriptions.GetShared().ChooseAgain(group, isConnected, keeper);
    const MqttSession* session = match ? m_sessions.GetAt(match->subscriber) : nullptr;
    if (!session || !m_handlers.mayRead(*session, message->publish.topic))
    {
        return false;
    }
    match->qos = GetQos(message->publish, *session, match->qos);
    const auto copy = Observe(message->publish, *session, *match);
    m_handlers.deliver(GetLoop(*session),
                       message,
                       {MakeRecipient(message->publish, *session, *match, copy)});
    return true;
}

std::set<uint32_t>
MqttRouter::TakeKeepers(const MqttSession& session)
{
    return m_subscriptions.GetShared().TakeKeepers(session.id.slot);
}

const MqttSubscriptions&
MqttRouter::GetSubscriptions() const
{
    return m_subscriptions;
}

const MqttRetainedStore&
MqttRouter::GetRetained() const
{
    return m_retained;
}

} // namespace iotledger
} // namespace ns3
