/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-intake.h"

#include "ns3/mqtt-bridge-session.h"
#include "ns3/mqtt-broker.h"
#include "ns3/mqtt-connect-rules.h"
#include "ns3/mqtt-throttle.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

void
MqttIntake::Take(MqttConnection& from, MqttPublish& publish, const Inbound& inbound)
{
    if (!Admit(from, publish, inbound))
    {
        return;
    }
    const uint16_t packetId = publish.packetId;
    if (publish.qos == 2)
    {
        TakeExactlyOnce(from, publish);
        return;
    }
    std::optional<MqttPacket> answer;
    if (publish.qos == 1)
    {
        answer = MqttPuback{packetId};
    }
    TakePublish(from, m_broker.MakeMessage(std::move(publish)), std::move(answer));
}

void
MqttIntake::Release(MqttConnection& from, const MqttPubrel& pubrel)
{
    auto& incoming = from.session->incoming;
    const auto held = incoming.find(pubrel.packetId);
    if (held == incoming.end()) // repeated; mosquitto 2.0.11 reports success, not 0x92
    {
        from.unreleased -= m_broker.m_deviates && from.unreleased > 0 ? 1 : 0; // lib/send_mosq.c
        m_broker.Transmit(from, MqttPubcomp{pubrel.packetId});
        return;
    }
    const MqttMessagePtr message = std::move(held->second);
    incoming.erase(held);
    from.unreleased -= from.unreleased > 0 ? 1 : 0;
    TakePublish(from, message, MqttPubcomp{pubrel.packetId});
}

bool
MqttIntake::Admit(MqttConnection& from, MqttPublish& publish, const Inbound& inbound)
{
    ++m_broker.m_statistics.publishReceived;
    m_broker.m_statistics.publishBytesReceived += publish.payload.GetSize();
    if (!from.bridge)
    {
        if (auto* observer = m_broker.m_dispatcher.GetRouter().GetObserver())
        {
            publish.copy = observer->HandleRead(*from.session, publish);
        }
        const auto bytes = static_cast<uint32_t>(inbound.bytes.GetSize());
        m_broker.m_receivedTrace(from.clientId, publish, bytes, inbound.arrived);
    }
    else if (!from.bridge->Import(publish))
    {
        Refuse(from, publish, MqttReasonCode::SUCCESS);
        return false;
    }
    ForgetReplaced(from, publish);
    if (publish.qos == 2 && from.session->incoming.count(publish.packetId) > 0)
    {
        return true; // it has been accepted already
    }
    if (from.throttle && !from.throttle->AdmitPublish(inbound.arrived))
    {
        DropOverLimit(from, publish);
        return false;
    }
    if (const auto restriction = FindMqttRestriction(publish, from, m_broker.m_limits))
    {
        m_broker.m_restrictedTrace(from.clientId, *restriction, publish.topic);
        const bool isForSize = restriction == MqttRestriction::PAYLOAD_SIZE;
        // mosquitto's own code is not allowed here (3.4.2.1), so the remote broker disconnects.
        const auto& release = m_broker.m_limits.release;
        const bool breaksBridge = isForSize && from.bridge && release.deviates &&
                                  release.Has(MosquittoRelease::CHECKS_REASON_CODES);
        Refuse(from,
               publish,
               breaksBridge ? MqttReasonCode::PACKET_TOO_LARGE : GetMqttReasonCode(*restriction),
               isForSize ? Step::OVER_SIZE_LIMIT : Step::OVER_WINDOW);
        return false;
    }
    if (!m_broker.MayWrite(*from.session, publish.topic))
    {
        Refuse(from, publish, MqttReasonCode::NOT_AUTHORIZED);
        return false;
    }
    if (m_broker.m_deviates && publish.topic.starts_with("$CONTROL/")) // for mosquitto's plug-ins
    {
        Refuse(from, publish, MqttReasonCode::SUCCESS);
        return false;
    }
    return true;
}

void
MqttIntake::ForgetReplaced(MqttConnection& from, const MqttPublish& publish)
{
    // A restarted client reuses the ids of messages that it never released. Source: mosquitto
    // 2.0.11, src/handle_publish.c ("Reused message ID").
    auto& incoming = from.session->incoming;
    const auto held = publish.qos == 0 ? incoming.end() : incoming.find(publish.packetId);
    if (held == incoming.end())
    {
        return;
    }
    const MqttPublish& old = held->second->publish;
    const bool isRepeated = publish.dup && old.qos == publish.qos && old.topic == publish.topic &&
                            old.payload == publish.payload;
    if (!isRepeated)
    {
        incoming.erase(held);
        from.unreleased -= from.unreleased > 0 ? 1 : 0;
    }
}

void
MqttIntake::DropOverLimit(MqttConnection& from, const MqttPublish& publish)
{
    // Before 5.0 an acknowledgement cannot refuse, so AWS IoT Core sends none
    // (github.com/aws/aws-iot-device-sdk-python-v2, issue 257).
    constexpr auto REASON = MqttReasonCode::QUOTA_EXCEEDED; // 3.4.2.1, 3.5.2.1
    MqttCopy::Report(publish.copy, MqttCopy::Step::LIMITED);
    if (from.IsV5() && publish.qos == 1)
    {
        m_broker.Transmit(from, MqttPuback{publish.packetId, REASON, {}});
    }
    else if (from.IsV5() && publish.qos == 2)
    {
        m_broker.Transmit(from, MqttPubrec{publish.packetId, REASON, {}});
    }
}

void
MqttIntake::Refuse(MqttConnection& from,
                   const MqttPublish& publish,
                   MqttReasonCode reason,
                   Step step)
{
    MqttCopy::Report(publish.copy, step);
    if (publish.qos == 1)
    {
        m_broker.Transmit(from, MqttPuback{publish.packetId, reason, {}});
    }
    else if (publish.qos == 2)
    {
        m_broker.Transmit(from, MqttPubrec{publish.packetId, reason, {}});
    }
    if (m_broker.m_deviates && from.unreleased > 0 &&
        (publish.qos == 1 || (publish.qos == 2 && from.IsV5())))
    {
        --from.unreleased; // lib/send_mosq.c gives back quota that it has not taken
    }
    if (IsFailure(reason) && m_broker.m_maxQueued == 0 &&
        m_broker.m_limits.release.DropsAboveQuota() &&
        !m_broker.m_limits.release.Has(MosquittoRelease::ALLOWS_ENDLESS_QUEUE))
    {
        m_broker.End(from, MqttSessionEnd::REFUSED);
    }
}

void
MqttIntake::TakeExactlyOnce(MqttConnection& from, MqttPublish& publish) // 4.3.3, method B
{
    auto& incoming = from.session->incoming;
    const uint16_t packetId = publish.packetId;
    if (incoming.count(packetId) == 0) // else the client has sent it again
    {
        // The quota is the connection's (4.9): after a crash, older messages never get a PUBREL.
        if (from.IsV5() && !from.bridge && from.unreleased >= m_broker.m_limits.receiveMaximum)
        {
            m_broker.HandleFault(
                from,
                {MqttReasonCode::RECEIVE_MAXIMUM_EXCEEDED,
                 "more messages of QoS 2 than the Receive Maximum [MQTT-3.3.4-9]"});
            return;
        }
        incoming.emplace(packetId, m_broker.MakeMessage(std::move(publish)));
        ++from.unreleased;
    }
    m_broker.Transmit(from, MqttPubrec{packetId});
}

void
MqttIntake::TakePublish(MqttConnection& from,
                        const MqttMessagePtr& message,
                        std::optional<MqttPacket> answer)
{
    if (from.bridge)
    {
        from.bridge->HandleImported(message->publish);
    }
    const uint32_t count = m_broker.m_dispatcher.PublishFor(*from.session, message);
    if (!answer)
    {
        return;
    }
    if (auto* puback = std::get_if<MqttPuback>(&*answer))
    {
        // 3.4.2.1: a publisher that wants no copy (No Local) subscribes all the same.
        const bool isForNobody =
            count == 0 &&
            !m_broker.m_dispatcher.GetRouter().GetSubscriptions().IsWanted(message->publish.topic);
        puback->reasonCode =
            isForNobody ? MqttReasonCode::NO_MATCHING_SUBSCRIBERS : MqttReasonCode::SUCCESS;
    }
    // As in mosquitto, the publisher is answered once the message has been delivered.
    m_broker.m_dispatcher.AfterDeliveries(
        from,
        message,
        [&broker = m_broker, id = from.id, packet = std::move(*answer)] {
            MqttConnection* publisher = broker.m_connections.Find(id);
            if (publisher && !publisher->hasEnded)
            {
                broker.Transmit(*publisher, packet);
            }
        });
}

} // namespace iotledger
} // namespace ns3
