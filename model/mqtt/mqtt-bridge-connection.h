/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_BRIDGE_CONNECTION_H
#define MQTT_BRIDGE_CONNECTION_H

#include "ns3/mqtt-bridge-session.h"
#include "ns3/silence-timer.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

class MqttClient;

/**
 * @ingroup iot-ledger
 * @brief The remote side of a bridge: when it connects, and what it says before its messages.
 *
 * The bridge's MqttClient connects, keeps the connection alive and reconnects. Messages and their
 * acknowledgements bypass it: they belong to the local broker, through MqttBridgeSession.
 *
 * Source: mosquitto 2.0.11, src/bridge.c (bridge__on_connect, bridge_check), lib/send_connect.c.
 */
class MqttBridgeConnection
{
  public:
    explicit MqttBridgeConnection(MqttBridge& bridge); //!< before its client starts
    ~MqttBridgeConnection();

    void Stop(); //!< after its client has stopped

    // For the client.
    void Launch(); //!< the client has started or restarted, and is suspended
    void HandleAttempt();
    void Amend(MqttConnect& connect);
    bool Take(const SharedBytes& packet); //!< @return false if it is for the client itself
    bool Reconnects() const;              //!< after a delay, whatever has ended the connection
    Time GetLateness(Time delay) const;   //!< of mosquitto's timer, which counts whole seconds
    const MqttOutbox* FindOutbox() const; //!< @return null if there is no local session

  private:
    class LocalChannel;

    const MosquittoRelease& GetRelease() const;
    MqttPublish MakeState(bool isConnected) const;
    std::optional<MqttWill> MakeWill() const;
    void Prepare(); //!< for the next attempt, unless that is done
    void HandleQueued();
    void HandleConnected();
    void Greet(MqttOutbox& outbox); //!< sends the state and the subscriptions
    void Break(bool isOrderly);     //!< ends the connection from this side
    void HandleClosed(MessageChannel::CloseReason reason);

    MqttBridge& m_bridge;
    Ptr<MqttClient> m_client;
    MqttBridgeSession m_session;
    Ptr<LocalChannel> m_channel; //!< null: there is no connection
    uint32_t m_unanswered{0};    //!< SUBSCRIBE and UNSUBSCRIBE packets
    bool m_isPrepared{false};
    bool m_hasSentConnect{false}; //!< in this attempt
    Alarm m_wakeUp;               //!< of a lazy bridge
    SilenceTimer m_idleTimer;
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_BRIDGE_CONNECTION_H
