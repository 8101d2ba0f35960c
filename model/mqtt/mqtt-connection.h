/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_CONNECTION_H
#define MQTT_CONNECTION_H

#include "ns3/message-channel.h"
#include "ns3/mqtt-server-reader.h"
#include "ns3/mqtt-sessions.h"
#include "ns3/mqtt-slots.h"
#include "ns3/silence-timer.h"

#include <cstdint>
#include <list>
#include <string>

namespace ns3
{
namespace iotledger
{

class MqttThrottle;

/**
 * @ingroup iot-ledger
 * @brief Counts the packets that a channel has not handed to its transport: mosquitto's
 * out_packet_count.
 *
 * What a transport adds to packets counts as theirs, so a TLS connection has somewhat fewer.
 */
class MqttUnsentPackets
{
  public:
    /// Notes a packet of so many @p bytes that @p channel has just taken.
    void Add(uint64_t bytes, const MessageChannel& channel)
    {
        if (!m_sizes.empty() || channel.GetBacklog() > 0)
        {
            m_sizes.push_back(bytes);
            m_bytes += bytes;
            Count(channel);
        }
    }

    std::size_t Count(const MessageChannel& channel)
    {
        const uint64_t backlog = m_sizes.empty() ? 0 : channel.GetBacklog();
        while (!m_sizes.empty() && m_bytes - m_sizes.front() >= backlog)
        {
            m_bytes -= m_sizes.front();
            m_sizes.pop_front();
        }
        return m_sizes.size();
    }

  private:
    std::list<uint64_t> m_sizes; //!< [B] of many connections: an empty std::deque takes 576 B
    uint64_t m_bytes{0};         //!< [B] of all these
};

/// The server's end of a client's connection. @ingroup iot-ledger
struct MqttConnection
{
    MqttSlotId id;
    Ptr<MessageChannel> channel;
    MqttServerReader reader;
    MqttSession* session{nullptr};      //!< null: CONNECT has not been accepted
    std::string clientId;               //!< known from CONNECT on, also after the session's end
    uint32_t loop{0};                   //!< the event loop that serves it
    uint32_t maxPacketSize{UINT32_MAX}; //!< [B] that the client takes (3.1.2.11.4)
    MqttUnsentPackets unsent;
    SilenceTimer keepAlive;
    bool hasPeer{true};   //!< the channel has not reported its end
    bool hasEnded{false}; //!< the server is done with it
    bool isBridge{false}; //!< as its CONNECT said
    /// Messages of QoS 2 that came on this connection and wait for their PUBREL.
    uint16_t unreleased{0};
    MqttThrottle* throttle{nullptr}; //!< the channel, if the server has rate limits
    int64_t accepted{0};             //!< [steps of Time] when the server accepted it
    MqttBridgeSession* bridge{nullptr}; //!< if the server's own bridge has opened it

    bool IsV5() const
    {
        return reader.GetVersion() == MqttVersion::V5_0;
    }

    /// @return whether mosquitto discards any further packet, because max_queued_messages wait
    /// behind the one that it is writing (lib/packet_mosq.c, packet__queue).
    bool IsCongested(const MqttServerLimits& limits)
    {
        return limits.release.DropsAboveQuota() && limits.outbox.queued != 0 &&
               unsent.Count(*channel) > limits.outbox.queued;
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_CONNECTION_H */
