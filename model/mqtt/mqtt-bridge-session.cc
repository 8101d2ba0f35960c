/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-bridge-session.h"

#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-topic-levels.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr std::string_view VIA = "via";

/// @return whether a message names @p broker among those that it has left.
bool
WentVia(const MqttPublish& publish, const std::string& broker)
{
    const auto& entries = publish.properties.GetEntries();
    return std::any_of(entries.begin(), entries.end(), [&](const MqttProperties::Entry& entry) {
        const auto* pair = std::get_if<MqttProperties::Pair>(&entry.value);
        return pair && pair->first == VIA && pair->second == broker;
    });
}

void
AddVia(MqttPublish& publish, const std::string& broker)
{
    publish.properties.Add(MqttPropertyId::USER_PROPERTY, MqttProperties::Pair(VIA, broker));
}

} // namespace

MqttBridgeSession::MqttBridgeSession(MqttBridge& bridge,
                                     QueueTotals& windowTotals,
                                     std::function<void()> queued)
    : m_bridge(bridge),
      m_broker(*bridge.m_broker),
      m_windowTotals(windowTotals),
      m_queued(std::move(queued)),
      m_id('\0' + std::to_string(++m_broker.m_bridges)) // [MQTT-1.5.4-2]
{
}

bool
MqttBridgeSession::IsBrokerRunning() const
{
    return m_broker.m_isStarted && !m_broker.m_hasCrashed;
}

MqttSession*
MqttBridgeSession::Find() const
{
    return IsBrokerRunning() ? m_broker.m_sessions.FindClient(m_id) : nullptr;
}

const MqttServerLimits&
MqttBridgeSession::GetLimits() const
{
    return m_limits;
}

uint8_t
MqttBridgeSession::GetMaxQos() const
{
    return m_limits.maxQos;
}

bool
MqttBridgeSession::MayRetain() const
{
    return m_mayRetain && m_bridge.outgoingRetain;
}

void
MqttBridgeSession::Prepare(const MqttConnect& connect)
{
    if (!IsBrokerRunning())
    {
        return;
    }
    if (const auto* earlier = Find(); earlier && earlier->connection) // its end is still unread
    {
        m_broker.End(*earlier->connection, MqttSessionEnd::LOST);
    }
    m_unread.clear();

    // The limits of a listener, and the expiry of sessions, do not apply to a bridge.
    const uint8_t maxQos = m_limits.maxQos;
    m_limits = m_broker.m_limits;
    m_limits.maxQos = maxQos;
    m_limits.options.mountPoint.clear();
    m_limits.maxSessionExpiry = MqttServerLimits::NEVER;
    auto& outbox = m_limits.outbox;
    outbox.queuesOffline = !m_bridge.CleansLocalSession();
    if (m_bridge.maximumQueued != UINT32_MAX)
    {
        outbox.queued = m_bridge.maximumQueued;
    }
    const auto& release = m_limits.release;
    if (m_bridge.startType == "lazy") // src/database.c: any limit of the queue refuses QoS 0
    {
        outbox.queuesQos0 |= !release.deviates || (outbox.queued == 0 && outbox.queuedBytes == 0);
    }

    MqttConnect local;
    local.clientId = m_id;
    local.cleanStart = false;
    local.userName = connect.userName;
    local.will = connect.will;
    if (m_receiveMaximum)
    {
        local.properties.Add(MqttPropertyId::RECEIVE_MAXIMUM, uint32_t{*m_receiveMaximum});
    }
    bool isPresent = false;
    MqttSession& session = m_broker.m_sessions.Open(local, m_limits, isPresent);
    session.bridge = this;
    session.outbox.SetHolding(false);
    const bool isV5 = connect.protocolLevel == static_cast<uint8_t>(MqttVersion::V5_0);
    session.isV5 = isV5 && release.deviates; // then overlapping rules repeat a message
    m_usesVia = isV5 && !release.deviates;
    session.isCleanStart = release.HasFaultBefore(MosquittoRelease::SAVES_LOCAL_SESSION)
                               ? m_bridge.cleanSession
                               : m_bridge.CleansLocalSession();
    if (m_bridge.cleanSession)
    {
        session.incoming.clear();
    }
    if (m_bridge.CleansLocalSession())
    {
        session.outbox.Clear();
    }
    for (const auto& rule : m_bridge.topics)
    {
        if (rule.IsOut())
        {
            m_broker.Subscribe(session, {rule.GetLocalFilter(), rule.qos, true, true}, rule.qos, 0);
        }
    }
    if (release.IsDebians())
    {
        SendRetained();
        m_broker.m_dispatcher.Pump();
    }
}

void
MqttBridgeSession::TakeLimits(const MqttConnack& connack)
{
    const auto& properties = connack.properties;
    if (connack.reasonCode == MqttReasonCode::QOS_NOT_SUPPORTED) // of the will, which has QoS 1
    {
        m_limits.maxQos = 0;
    }
    m_limits.maxQos = properties.GetNumber(MqttPropertyId::MAXIMUM_QOS, m_limits.maxQos);
    if (connack.reasonCode == MqttReasonCode::RETAIN_NOT_SUPPORTED ||
        properties.GetNumber(MqttPropertyId::RETAIN_AVAILABLE, 1) == 0)
    {
        m_mayRetain = false;
    }
}

void
MqttBridgeSession::ForgetLimits()
{
    m_limits.maxQos = 2;
    m_mayRetain = true;
    m_receiveMaximum.reset();
}

void
MqttBridgeSession::PublishState(MqttPublish state)
{
    if (Find())
    {
        state.retain = m_limits.retainAvailable;
        Publish(m_broker.MakeMessage(std::move(state)));
        m_broker.m_dispatcher.Pump();
    }
}

void
MqttBridgeSession::Open(const Ptr<MessageChannel>& channel,
                        MqttVersion version,
                        const MqttConnack& connack)
{
    MqttSession& session = *Find();
    const auto& release = m_limits.release;
    if (uint32_t window = connack.properties.GetNumber(MqttPropertyId::RECEIVE_MAXIMUM, 0))
    {
        const uint32_t own = m_limits.outbox.inFlight;
        m_isOwnWindow = !release.deviates && own != 0 && own < window;
        m_receiveMaximum = m_isOwnWindow ? own : window;
        session.outbox.SetReceiveMaximum(m_receiveMaximum);
    }
    if (version == MqttVersion::V5_0 &&
        release.HasFaultBefore(MosquittoRelease::KEEPS_BRIDGE_WINDOW))
    {
        session.outbox.RenewQuota();
    }
    if (!connack.sessionPresent && !m_bridge.speaksVersion31 && !release.deviates)
    {
        session.incoming.clear(); // no PUBREL will come
    }

    MqttConnection& connection = m_broker.AddConnection(channel, this);
    connection.reader.Open(version);
    connection.clientId = "local." + m_bridge.m_client->GetClientId();
    connection.maxPacketSize =
        connack.properties.GetNumber(MqttPropertyId::MAXIMUM_PACKET_SIZE, UINT32_MAX);
    if (m_bridge.maxPacketSize != 0)
    {
        connection.maxPacketSize = std::min(connection.maxPacketSize, m_bridge.maxPacketSize);
    }
    connection.session = &session;
    session.connection = &connection;
    SendRetained();
    m_broker.m_dispatcher.Hold(connection, [this](MqttConnection& to) { m_broker.Resume(to); });
    m_broker.m_dispatcher.Pump();
}

void
MqttBridgeSession::ExpectPublish()
{
    if (auto* observer = m_bridge.m_client->GetObserver())
    {
        m_unread.push_back(observer->HandleRead({}));
    }
}

void
MqttBridgeSession::Close()
{
    if (MqttSession* session = Find())
    {
        m_broker.m_dispatcher.GetRouter().UnsubscribeAll(*session);
        session->outbox.Clear();
        session->will.reset();
    }
}

bool
MqttBridgeSession::Forwards(const MqttMessage& message) const
{
    return !message.isOfPlugIn && !(m_usesVia && WentVia(message.publish, m_bridge.remoteName));
}

Ptr<MqttCopy>
MqttBridgeSession::Observe(const MqttPublish& publish, uint8_t qos) const
{
    auto* observer = m_bridge.m_client->GetObserver();
    if (!observer)
    {
        return nullptr;
    }
    MqttPublish outgoing = publish;
    outgoing.qos = qos;
    return observer->HandlePublished(outgoing, m_bridge.m_client->IsConnected());
}

QueueTotals&
MqttBridgeSession::GetWindowTotals()
{
    return m_windowTotals;
}

const std::string*
MqttBridgeSession::FindLimitingRemote() const
{
    return m_receiveMaximum && !m_isOwnWindow ? &m_bridge.remoteName : nullptr;
}

std::optional<MqttPublish>
MqttBridgeSession::Export(MqttPublish publish) const
{
    auto topic = RemapMqttTopic(m_bridge.topics, MqttBridgeTopic::Direction::OUT, publish.topic);
    if (!topic || (publish.qos > GetMaxQos() && !m_limits.release.deviates))
    {
        return std::nullopt;
    }
    publish.topic = std::move(*topic);
    publish.retain = publish.retain && MayRetain();
    if (m_usesVia)
    {
        AddVia(publish, m_bridge.localName);
    }
    return publish;
}

bool
MqttBridgeSession::Import(MqttPublish& publish)
{
    if (!m_unread.empty())
    {
        publish.copy = m_unread.front();
        m_unread.pop_front();
    }
    auto topic = RemapMqttTopic(m_bridge.topics, MqttBridgeTopic::Direction::IN, publish.topic);
    if (!topic || (m_usesVia && WentVia(publish, m_bridge.localName)))
    {
        return false;
    }
    publish.topic = std::move(*topic);
    if (m_usesVia)
    {
        AddVia(publish, m_bridge.remoteName);
    }
    return true;
}

uint32_t
MqttBridgeSession::Publish(const MqttMessagePtr& message)
{
    const MqttSession& session = *Find();
    const uint32_t count = m_broker.m_dispatcher.Publish(message, session.id.slot);
    if (!message->publish.retain || !m_limits.release.deviates ||
        !m_limits.options.checkRetainSource)
    {
        return count;
    }
    // src/retain.c, retain__process checks the source as a client without a listener.
    const auto& topic = message->publish.topic;
    const auto& access = m_broker.m_access;
    const auto localId = m_bridge.localClientId.empty()
                             ? "local." + m_bridge.m_client->GetClientId()
                             : m_bridge.localClientId;
    if (m_limits.options.perListenerSettings ||
        (access && !access->MayWrite(localId, session.userName, topic)))
    {
        const MqttMessage removal{{topic, SharedBytes()}, message->received};
        m_broker.m_dispatcher.GetRouter().Retain(std::make_shared<MqttMessage>(removal));
    }
    return count;
}

void
MqttBridgeSession::HandleOffered(const MqttDelivery& delivery, MqttOutbox::Verdict verdict)
{
    MqttPublish publish = delivery.message->publish;
    if (verdict == MqttOutbox::Verdict::MISSED)
    {
        m_bridge.NoteDropped(publish, MqttReasonCode::SERVER_UNAVAILABLE);
        return;
    }
    publish.qos = delivery.qos;
    if (const auto exported = Export(std::move(publish)))
    {
        m_bridge.NoteExported(delivery.message->publish.topic, *exported);
    }
    if (verdict == MqttOutbox::Verdict::QUEUED || verdict == MqttOutbox::Verdict::ADMITTED)
    {
        m_queued();
    }
}

void
MqttBridgeSession::HandleDropped(const MqttPublish& publish)
{
    ++m_broker.m_statistics.publishDropped;
    m_bridge.NoteDropped(publish, MqttReasonCode::QUOTA_EXCEEDED);
}

void
MqttBridgeSession::HandleImported(const MqttPublish& publish)
{
    m_bridge.NoteImported(publish);
}

void
MqttBridgeSession::HandleEnded(MqttSessionEnd end)
{
    if (end == MqttSessionEnd::PROTOCOL_ERROR && !m_unread.empty()) // as if it is too large
    {
        MqttCopy::Report(m_unread.front(), MqttCopy::Step::REFUSED);
    }
    m_unread.clear();
    MqttSession* session = m_broker.m_sessions.FindClient(m_id);
    if (!session)
    {
        return;
    }
    session->connection = nullptr;
    session->outbox.SetHolding(false);
    if (Find())
    {
        m_broker.m_sessions.Leave(*session);
        m_broker.m_dispatcher.Pump();
    }
}

void
MqttBridgeSession::SendRetained()
{
    for (const auto& rule : m_bridge.topics)
    {
        if (rule.IsOut())
        {
            m_broker.m_dispatcher.GetRouter().SendRetained(*Find(),
                                                           rule.GetLocalFilter(),
                                                           rule.qos,
                                                           0);
        }
    }
}

} // namespace iotledger
} // namespace ns3
