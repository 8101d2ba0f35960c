/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_BRIDGE_SESSION_H
#define MQTT_BRIDGE_SESSION_H

#include "ns3/message-channel.h"
#include "ns3/mqtt-sessions.h"
#include "ns3/resource-load.h"

#include <deque>
#include <functional>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

class MqttBridge;
class MqttBroker;

/**
 * @ingroup iot-ledger
 * @brief The local side of a bridge: its session in its own broker.
 *
 * The broker serves it like a client's session, over the channel that MqttBridgeConnection opens.
 * This class has only what differs: the names of topics, the remote broker's limits, and who
 * observes the messages.
 *
 * Source: mosquitto 2.0.11, src/bridge.c and src/handle_connack.c.
 */
class MqttBridgeSession
{
  public:
    /// @param bridge and @param windowTotals outlive this
    /// @param queued is called when a message is queued for the remote broker
    MqttBridgeSession(MqttBridge& bridge, QueueTotals& windowTotals, std::function<void()> queued);

    bool IsBrokerRunning() const;
    MqttSession* Find() const; //!< @return null if the broker does not run, or before Prepare
    const MqttServerLimits& GetLimits() const; //!< for the packets of the remote broker
    uint8_t GetMaxQos() const;                 //!< that the remote broker takes
    bool MayRetain() const;                    //!< at the remote broker

    // For MqttBridgeConnection.

    /// Opens or resumes the session before an attempt to connect, if the broker runs.
    /// @param connect as the remote broker will get it, with the will for the local one
    void Prepare(const MqttConnect& connect);

    void TakeLimits(const MqttConnack& connack); //!< also of one that refuses
    void ForgetLimits();                         //!< as at a restart
    void PublishState(MqttPublish state);        //!< at the local broker

    /// Has the broker send the session's messages to @p channel, and read those that come.
    void Open(const Ptr<MessageChannel>& channel, MqttVersion version, const MqttConnack& connack);

    void ExpectPublish(); //!< call it for each PUBLISH that the channel hands to the broker
    void Close();         //!< discards the subscriptions and messages for good

    // For the broker.

    bool Forwards(const MqttMessage& message) const;
    Ptr<MqttCopy> Observe(const MqttPublish& publish, uint8_t qos) const; //!< an outgoing copy
    QueueTotals& GetWindowTotals();

    /// @return the remote broker's name if its Receive Maximum is the window; otherwise null.
    const std::string* FindLimitingRemote() const;

    /// @return a message as the remote broker gets it; nothing if that would not take it.
    std::optional<MqttPublish> Export(MqttPublish publish) const;

    /// Gives a message from the remote broker its local topic. @return false: it is not wanted
    bool Import(MqttPublish& publish);

    /// Publishes a message of the bridge locally. @return how many sessions subscribe
    uint32_t Publish(const MqttMessagePtr& message);

    void HandleOffered(const MqttDelivery& delivery, MqttOutbox::Verdict verdict);
    void HandleDropped(const MqttPublish& publish);
    void HandleImported(const MqttPublish& publish);
    void HandleEnded(MqttSessionEnd end); //!< a connection, or an attempt to connect

  private:
    void SendRetained();

    MqttBridge& m_bridge;
    MqttBroker& m_broker;
    QueueTotals& m_windowTotals;
    std::function<void()> m_queued;
    std::string m_id; //!< of the session; no client can send it
    MqttServerLimits m_limits;
    bool m_mayRetain{true};
    bool m_usesVia{false};
    std::optional<uint16_t> m_receiveMaximum; //!< of the remote broker
    bool m_isOwnWindow{false};                //!< the local broker's limit has lowered it
    std::deque<Ptr<MqttCopy>> m_unread;       //!< an observer's, of packets that the broker has
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_BRIDGE_SESSION_H
