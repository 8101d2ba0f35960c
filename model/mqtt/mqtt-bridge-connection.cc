/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-bridge-connection.h"

#include "ns3/cause-code.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-client.h"
#include "ns3/mqtt-string.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

/// The connection of the bridge's client, as the local broker sees it.
class MqttBridgeConnection::LocalChannel : public MessageChannel
{
  public:
    explicit LocalChannel(MqttBridgeConnection* owner)
        : m_owner(owner)
    {
    }

    void Send(const SharedBytes& packet) override
    {
        if (m_owner)
        {
            GetLink().SendPaid(packet);
        }
    }

    uint64_t GetBacklog() const override
    {
        return m_owner ? GetLink().GetChannel().GetBacklog() : 0;
    }

    void Close() override
    {
        Break(true);
    }

    void Abort() override
    {
        Break(false);
    }

    Address GetPeer() const override
    {
        return m_owner ? GetLink().GetChannel().GetPeer() : Address();
    }

    Time GetLastReceived() const override
    {
        return m_owner ? GetLink().GetLastReceived() : Time();
    }

    void Receive(const SharedBytes& packet) const
    {
        if (m_received)
        {
            m_received(packet);
        }
    }

    /// Tells the broker that the connection has ended, from the event loop.
    void End()
    {
        m_owner = nullptr;
        Simulator::ScheduleNow([self = Ptr<LocalChannel>(this)] {
            if (self->m_closed)
            {
                self->m_closed(CloseReason::CLOSED);
            }
        });
    }

  private:
    MqttLink& GetLink() const
    {
        return m_owner->m_client->m_link;
    }

    void Break(bool isOrderly)
    {
        if (m_owner)
        {
            m_owner->Break(isOrderly);
        }
    }

    MqttBridgeConnection* m_owner; //!< null: the connection has ended
};

MqttBridgeConnection::MqttBridgeConnection(MqttBridge& bridge)
    : m_bridge(bridge),
      m_client(bridge.m_client),
      m_session(bridge, m_client->m_windowTotals.Edit(), [this] { HandleQueued(); })
{
    m_client->GetExtras().bridge = this;
    m_client->m_link.WaiveReadCost();
    m_client->SetConnectsAtStart(false);
    m_client->SetCallbacks([this] { HandleConnected(); },
                           nullptr,
                           [this](MessageChannel::CloseReason reason) { HandleClosed(reason); });
}

MqttBridgeConnection::~MqttBridgeConnection()
{
    m_client->GetExtras().bridge = nullptr;
}

void
MqttBridgeConnection::Stop()
{
    m_session.Close();
    HandleClosed(MessageChannel::CloseReason::CLOSED);
}

void
MqttBridgeConnection::Launch()
{
    m_session.ForgetLimits();
    m_isPrepared = false;
    Prepare();
    if (MakeWill())
    {
        m_session.PublishState(MakeState(false));
    }
    // Debian's build connects only once it has looked up the address, in the code that reconnects.
    if (Reconnects() || (!GetRelease().IsDebians() && m_bridge.startType != "never"))
    {
        m_client->Resume();
    }
}

void
MqttBridgeConnection::HandleAttempt()
{
    Prepare();
    m_isPrepared = false;
    m_hasSentConnect = false;
    if (MqttSession* session = m_session.Find())
    {
        session->outbox.SetHolding(GetRelease().deviates);
    }
}

void
MqttBridgeConnection::Amend(MqttConnect& connect)
{
    m_hasSentConnect = true;
    constexpr auto RECEIVE_MAXIMUM = MqttPropertyId::RECEIVE_MAXIMUM;
    if (connect.protocolLevel != static_cast<uint8_t>(MqttVersion::V5_0))
    {
        connect.isBridge = m_bridge.tryPrivate;
        connect.isVersion31 = m_bridge.speaksVersion31;
    }
    else if (GetRelease().deviates && !connect.properties.Has(RECEIVE_MAXIMUM))
    {
        // Without a limit it sends 0, for which the remote broker closes the connection.
        const uint32_t window = m_session.GetLimits().outbox.inFlight;
        connect.properties.Add(RECEIVE_MAXIMUM, std::min<uint32_t>(window, UINT16_MAX));
    }
    if (auto will = MakeWill(); will && m_bridge.notifications == "both")
    {
        will->retain = m_session.MayRetain();
        connect.will = std::move(will);
    }
}

bool
MqttBridgeConnection::Take(const SharedBytes& packet)
{
    // MQTT 5.0, table 2-1.
    constexpr int PUBLISH = 3;
    constexpr int PUBREL = 6;
    constexpr int PUBCOMP = 7;
    constexpr int SUBACK = 9;
    constexpr int UNSUBACK = 11;

    const int type = packet[0] >> 4;
    if (m_channel && (type == SUBACK || type == UNSUBACK) && m_unanswered > 0)
    {
        if (--m_unanswered == 0)
        {
            m_bridge.m_establishedTrace();
        }
        return true;
    }
    if (!m_channel || type < PUBLISH || type > PUBCOMP)
    {
        return false;
    }
    if (type == PUBLISH)
    {
        m_session.ExpectPublish();
    }
    else if (type != PUBREL && m_client->m_session.GetInFlight() > 0 && FindOutbox() &&
             packet.GetSize() >= 4 && !FindOutbox()->IsInFlight(packet[2] << 8 | packet[3]))
    {
        return false; // a program has published with the bridge's client
    }
    Ptr<LocalChannel>(m_channel)->Receive(packet); // the broker may end the connection
    return true;
}

bool
MqttBridgeConnection::Reconnects() const
{
    return m_bridge.startType == "automatic";
}

Time
MqttBridgeConnection::GetLateness(Time delay) const
{
    if (!GetRelease().deviates)
    {
        return Time();
    }
    const Time second = Seconds(1);
    return second - Rem(Simulator::Now(), second) - Rem(delay, second);
}

const MqttOutbox*
MqttBridgeConnection::FindOutbox() const
{
    const MqttSession* session = m_session.Find();
    return session ? &session->outbox : nullptr;
}

const MosquittoRelease&
MqttBridgeConnection::GetRelease() const
{
    return m_session.GetLimits().release;
}

MqttPublish
MqttBridgeConnection::MakeState(bool isConnected) const
{
    auto topic = m_bridge.notificationTopic;
    if (topic.empty())
    {
        topic = "$SYS/broker/connection/" + m_client->GetClientId() + "/state";
    }
    const uint8_t qos = std::min<uint8_t>(m_session.GetMaxQos(), 1);
    return {topic, SharedBytes(isConnected ? "1" : "0"), qos, m_session.MayRetain()};
}

std::optional<MqttWill>
MqttBridgeConnection::MakeWill() const
{
    const MqttPublish state = MakeState(false);
    if (m_bridge.notifications == "none" || !IsMqttTopicName(state.topic))
    {
        return std::nullopt;
    }
    MqttWill will;
    will.topic = state.topic;
    will.message = state.payload;
    will.qos = state.qos;
    will.retain = true;
    return will;
}

void
MqttBridgeConnection::Prepare()
{
    if (!std::exchange(m_isPrepared, true) || !m_session.Find())
    {
        MqttConnect connect = m_client->MakeConnect();
        connect.will = MakeWill();
        m_session.Prepare(connect);
    }
}

void
MqttBridgeConnection::HandleQueued()
{
    if (m_bridge.startType != "lazy" || !m_client->IsSuspended() ||
        FindOutbox()->GetHeld(Simulator::Now()).messages < m_bridge.threshold)
    {
        return;
    }
    // In Debian's build, one message starts the lookup of the address, and the next the attempt.
    m_wakeUp.Set(Time(), [this] {
        if (m_isPrepared || !GetRelease().IsDebians())
        {
            m_client->Resume();
        }
        else
        {
            Prepare();
        }
    });
}

void
MqttBridgeConnection::HandleConnected()
{
    if (!m_session.Find()) // the broker has started during the attempt, or is down
    {
        HandleAttempt();
    }
    if (!m_session.Find())
    {
        Break(false);
        return;
    }
    const MqttConnack& connack = m_client->GetConnack();
    m_session.TakeLimits(connack);
    if (m_bridge.maxPacketSize != 0 && m_bridge.notifications == "both" && MakeWill())
    {
        MqttPublish state = MakeState(true);
        state.packetId = state.qos;
        if (m_client->Encode(state).GetSize() - 1 >
            m_bridge.maxPacketSize) // bridge__on_connect fails
        {
            Break(true);
            return;
        }
    }
    m_channel = CreateObject<LocalChannel>(this);
    Greet(m_session.Find()->outbox);
    m_session.Open(m_channel, m_client->m_session.GetVersion(), connack);
    if (m_bridge.startType == "lazy" &&
        !GetRelease().HasFaultBefore(MosquittoRelease::ENDS_IDLE_BRIDGES))
    {
        m_idleTimer.Start(
            m_bridge.idleTimeout,
            [this] { return m_channel->GetLastReceived(); },
            [this] { Break(true); });
    }
    if (m_unanswered == 0)
    {
        m_bridge.m_establishedTrace();
    }
}

void
MqttBridgeConnection::Greet(MqttOutbox& outbox)
{
    if (MakeWill())
    {
        if (m_bridge.notifications == "both")
        {
            MqttPublish state = MakeState(true);
            state.packetId = state.qos > 0 ? outbox.SkipId() : 0;
            MqttCopy::Report(m_session.Observe(state, state.qos), MqttCopy::Step::SENT);
            m_channel->Send(m_client->Encode(state));
        }
        m_session.PublishState(MakeState(true));
    }
    m_unanswered = 0;
    const bool isV5 = m_client->m_session.GetVersion() == MqttVersion::V5_0;
    for (const auto& rule : m_bridge.topics)
    {
        const auto filter = rule.GetRemoteFilter();
        if (rule.IsIn())
        {
            const bool noLocal = isV5 && !IsMarkedAsShared(filter); // [MQTT-3.8.3-4]
            const MqttSubscribe subscribe{outbox.SkipId(), {{filter, rule.qos, noLocal, isV5}}};
            m_channel->Send(m_client->Encode(subscribe));
            ++m_unanswered;
        }
        else if (m_bridge.attemptUnsubscribe)
        {
            m_channel->Send(m_client->Encode(MqttUnsubscribe{outbox.SkipId(), {filter}}));
            ++m_unanswered;
        }
    }
}

void
MqttBridgeConnection::Break(bool isOrderly)
{
    isOrderly ? m_client->m_link.Close() : m_client->m_link.Abort();
    if (m_session.IsBrokerRunning())
    {
        m_client->Lose(MessageChannel::CloseReason::CLOSED,
                       CauseCode::TRANSPORT_CLOSED,
                       "the bridge closed the connection");
    }
    else
    {
        m_client->End(MessageChannel::CloseReason::CLOSED);
    }
}

void
MqttBridgeConnection::HandleClosed(MessageChannel::CloseReason reason)
{
    m_idleTimer.Stop();
    m_wakeUp.Cancel();
    m_session.TakeLimits(m_client->GetConnack());
    const bool hasCrashed = m_client->m_state == MqttClient::State::CRASHED;
    // mosquitto closes the socket without publishing the state.
    const bool isUnnoticed =
        reason == MessageChannel::CloseReason::TIMED_OUT
            ? GetRelease().HasFaultBefore(MosquittoRelease::NOTIFIES_OF_TIMEOUT)
            : GetRelease().IsDebians() && !m_hasSentConnect;
    if (MqttSession* session = m_session.Find(); session && (hasCrashed || isUnnoticed))
    {
        session->will.reset();
    }
    if (const auto channel = std::exchange(m_channel, nullptr))
    {
        if (auto* session = m_session.Find();
            session && reason == MessageChannel::CloseReason::TIMED_OUT)
        {
            session->outbox.AdmitOffline();
        }
        channel->End();
    }
    else if (const auto* session = m_session.Find(); !session || !session->connection)
    {
        m_session.HandleEnded(MqttSessionEnd::LOST);
    }
}

} // namespace iotledger
} // namespace ns3
