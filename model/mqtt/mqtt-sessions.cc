/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-sessions.h"

#include "ns3/mqtt-connect-rules.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

void
CancelEventsOf(MqttSession& session)
{
    session.willEvent.Cancel();
    session.expiryEvent.Cancel();
}

} // namespace

MqttSessions::MqttSessions(Handlers handlers)
    : m_handlers(std::move(handlers))
{
}

void
MqttSessions::SetLimits(const MqttServerLimits& limits)
{
    m_limits = limits;
}

bool
MqttSessions::TakeChanges(uint32_t least)
{
    const bool areEnough = m_changes >= least;
    m_changes = areEnough ? 0 : m_changes;
    return areEnough;
}

MqttSession&
MqttSessions::Open(const MqttConnect& connect, const MqttServerLimits& limits, bool& isPresent)
{
    const std::string clientId =
        connect.clientId.empty() ? MakeUpClientId() : connect.clientId; // [MQTT-3.1.3-6]
    MqttSession* session = FindClient(clientId);
    if (session && connect.cleanStart) // [MQTT-3.1.2-4]
    {
        End(*session);
        session = nullptr;
    }
    isPresent = session;
    if (!session)
    {
        session = &Add(clientId);
    }
    CancelEventsOf(*session); // [MQTT-3.1.3-9]
    session->isResumed = false;
    session->hasListener = true;
    session->isRestored = false;
    session->isCleanStart = connect.cleanStart;
    session->isV5 = connect.protocolLevel == static_cast<uint8_t>(MqttVersion::V5_0);
    session->userName = connect.userName.value_or("");
    session->expiry = GetMqttSessionExpiry(connect, limits);
    session->will = connect.will;
    session->outbox.SetLimits(limits.outbox);
    constexpr auto RECEIVE_MAXIMUM = MqttPropertyId::RECEIVE_MAXIMUM;
    const auto maximum = static_cast<uint16_t>(connect.properties.GetNumber(RECEIVE_MAXIMUM, 0));
    session->outbox.SetReceiveMaximum(maximum > 0 ? std::optional(maximum) : std::nullopt);
    session->outbox.Reconnect();
    return *session;
}

void
MqttSessions::Leave(MqttSession& session)
{
    if (session.will)
    {
        const uint32_t delay =
            std::min(session.will->properties.GetNumber(MqttPropertyId::WILL_DELAY_INTERVAL, 0),
                     session.expiry); // 3.1.3.2.2
        if (delay == 0)
        {
            PublishWill(session);
        }
        else if (!session.isResumed) // [MQTT-3.1.3-9]
        {
            session.willEvent = Simulator::Schedule(Seconds(delay), [this, &session] {
                PublishWill(session);
                m_handlers.timerRan(false);
            });
        }
    }
    if (session.expiry == 0)
    {
        End(session);
    }
    else if (session.expiry != MqttServerLimits::NEVER)
    {
        session.expiryEvent = Simulator::Schedule(Seconds(session.expiry), [this, &session] {
            End(session);
            m_handlers.timerRan(true);
        });
    }
}

MqttSession&
MqttSessions::Restore(const MqttSession& saved)
{
    MqttSession& session = Add(saved.clientId);
    session.userName = saved.userName;
    session.isV5 = saved.isV5 && !m_limits.release.deviates; // mosquitto does not save it
    session.isCleanStart = saved.isCleanStart;
    session.expiry = saved.expiry;
    session.outbox = saved.outbox;
    NoteReceiver(session);
    session.incoming = saved.incoming;
    session.bridge = saved.bridge;
    session.hasListener = m_limits.options.perListenerSettings && saved.hasListener;
    session.isRestored = true;
    if (!m_limits.release.HasFaultBefore(MosquittoRelease::EXPIRES_RESTORED))
    {
        Leave(session);
    }
    return session;
}

void
MqttSessions::ForEach(const std::function<void(const MqttSession&)>& visit) const
{
    m_sessions.ForEach(visit);
}

MqttSession*
MqttSessions::Find(MqttSlotId id) const
{
    return m_sessions.Find(id);
}

MqttSession*
MqttSessions::GetAt(uint32_t slot) const
{
    return m_sessions.GetAt(slot);
}

MqttSession*
MqttSessions::FindClient(const std::string& clientId) const
{
    const auto client = m_clients.find(clientId);
    return client == m_clients.end() ? nullptr : client->second;
}

void
MqttSessions::PublishWills()
{
    m_sessions.ForEach([this](MqttSession& session) { PublishWill(session); });
}

void
MqttSessions::CancelEvents()
{
    m_sessions.ForEach(CancelEventsOf);
}

void
MqttSessions::Clear()
{
    CancelEvents();
    m_clients.clear();
    m_sessions.Clear();
    m_receivers.clear();
    m_changes = 0;
}

uint32_t
MqttSessions::GetCount() const
{
    return m_sessions.GetCount();
}

MqttHeld
MqttSessions::GetQueued() const
{
    MqttHeld all;
    const Time now = Simulator::Now();
    for (const MqttSlotId id : GetReceivers())
    {
        const MqttHeld held = Find(id)->outbox.GetHeld(now);
        all.messages += held.messages;
        all.bytes += held.bytes;
    }
    return all;
}

Time
MqttSessions::GetLongestWait() const
{
    Time longest;
    const Time now = Simulator::Now();
    for (const MqttSlotId id : GetReceivers())
    {
        const MqttSession& session = *Find(id);
        const bool isClient = session.connection && !session.bridge;
        longest = std::max(longest, isClient ? session.outbox.GetWait(now) : Time());
    }
    return longest;
}

const std::vector<MqttSlotId>&
MqttSessions::GetReceivers() const
{
    const auto hasEnded = [this](MqttSlotId id) { return !Find(id); };
    std::erase_if(m_receivers, hasEnded);
    return m_receivers;
}

void
MqttSessions::NoteReceiver(MqttSession& session) const
{
    if (!std::exchange(session.isReceiver, true))
    {
        m_receivers.push_back(session.id);
    }
}

MqttSession&
MqttSessions::Add(const std::string& clientId)
{
    MqttSession& session = m_sessions.Add();
    session.clientId = clientId;
    m_clients[session.clientId] = &session;
    return session;
}

/// @return a client id that no session has, of the length and form of mosquitto's: a prefix and a
/// UUID.
std::string
MqttSessions::MakeUpClientId()
{
    std::ostringstream id;
    do
    {
        id.str("");
        id << m_limits.options.autoIdPrefix << "00000000-0000-0000-0000-" << std::setfill('0')
           << std::setw(12) << ++m_idsMadeUp;
    } while (FindClient(id.str()));
    return id.str();
}

void
MqttSessions::PublishWill(MqttSession& session)
{
    auto will = std::exchange(session.will, std::nullopt);
    if (will)
    {
        will->properties.Remove(MqttPropertyId::WILL_DELAY_INTERVAL);
        m_handlers.publishWill(session,
                               {std::move(will->topic),
                                std::move(will->message),
                                will->qos,
                                will->retain,
                                false,
                                0,
                                std::move(will->properties)});
    }
}

void
MqttSessions::End(MqttSession& session)
{
    if (!session.willEvent.IsExpired()) // 3.1.3.2.2: not later than the session's end
    {
        PublishWill(session);
    }
    m_handlers.end(session);
    CancelEventsOf(session);
    m_clients.erase(session.clientId);
    m_sessions.Remove(session.id);
}

} // namespace iotledger
} // namespace ns3
