/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_WEBSOCKET_STALL_H
#define MQTT_WEBSOCKET_STALL_H

#include "ns3/alarm.h"
#include "ns3/message-channel.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Delays large packets to WebSocket clients, as Debian 12's mosquitto 2.0.11 does. Internal.
 *
 * The first CHUNK of a packet is written at once, and each further one in a later turn of the
 * broker's event loop. A turn begins when the broker reads from any client, or else when its poll
 * times out. Later packets to the same client wait behind the large one.
 *
 * Source: measured on loopback with Paho 1.6.1 (doc/websocket.rst).
 */
class MqttWebSocketStall : public std::enable_shared_from_this<MqttWebSocketStall>
{
  public:
    static constexpr uint64_t CHUNK = 4096; //!< [B] written to each client in a turn
    /// [B] read in a turn. It is fitted to the delays of a stream of 100,000 B messages.
    static constexpr uint64_t READ_CHUNK = 8192;

    explicit MqttWebSocketStall(Time pollTimeout);

    /// @param webSocket an accepted channel, whose peer does not need packets aligned with frames
    /// @return the channel that the broker uses in its place
    Ptr<MessageChannel> Wrap(Ptr<MessageChannel> webSocket);

  private:
    class Writer;

    void Turn(uint64_t turns);
    void AwaitTimeout();

    Time m_pollTimeout;
    Alarm m_alarm;
    std::vector<Writer*> m_stalled; //!< that have chunks left, in the order in which they stalled
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_WEBSOCKET_STALL_H
