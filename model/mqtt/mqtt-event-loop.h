/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_EVENT_LOOP_H
#define MQTT_EVENT_LOOP_H

#include "ns3/message-channel.h"
#include "ns3/mqtt-delivery-queue.h"
#include "ns3/mqtt-slots.h"
#include "ns3/nstime.h"
#include "ns3/shared-bytes.h"
#include "ns3/strand.h"

#include <deque>
#include <functional>
#include <optional>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief One thread of a broker: reads packets and delivers messages, one task at a time.
 *
 * As in mosquitto, the deliveries that a packet causes come before the next packet is read.
 * Connections take turns of one packet each, so a client that sends much does not hold up the
 * others. The handlers say what a packet means and what a task costs.
 *
 * Source: mosquitto 2.0.11, src/mux_epoll.c, mux_epoll__handle; lib/packet_mosq.c, packet__read.
 */
class MqttEventLoop
{
  public:
    /// A packet from a channel, or the channel's end.
    struct Inbound
    {
        MqttSlotId from; //!< a connection
        SharedBytes bytes;
        Time arrived;
        std::optional<MessageChannel::CloseReason> closed;
    };

    struct Handlers
    {
        std::function<Time(const Inbound&)> readCost;
        std::function<void(const Inbound&)> read;
        std::function<Time(const MqttPublish&, uint64_t bytes)> deliveryCost;
        std::function<void(MqttConnection& to, const MqttPublish&, const SharedBytes&)> deliver;
        std::function<Time(uint64_t count)> comparisonCost{}; //!< null: nothing
    };

    MqttEventLoop(const MqttSessions& sessions,
                  Handlers handlers,
                  MqttDeliveryQueue::Handlers deliveries);

    void SetStrand(Ptr<Strand> strand); //!< null: tasks take no time

    void Receive(Inbound inbound);
    MqttDeliveryQueue& GetDeliveries();
    Time GetWait() const; //!< @return of the oldest packet that is the next of its connection

    /// Starts the next task if none is under way; call it after adding deliveries.
    void Pump();

    /// While it is paused for a save, it finishes the task under way and starts no other.
    void SetPaused(bool isPaused);

    /// @return whether it has read a packet of each connection that had one when the round began.
    /// A round is one call of epoll_wait in mosquitto.
    bool IsRoundOver() const;

    void Clear(); //!< forgets all packets and deliveries, and the task under way
    void Flush(); //!< forgets all packets, and makes all deliveries now and at no cost

  private:
    enum class Task
    {
        NONE,
        DELIVERY,
        READ,
        QUEUEING, //!< of messages that cannot be delivered yet
    };

    bool StartDelivery();
    bool StartRead();
    Inbound TakeInbound(); //!< @return the next packet; its connection queues up again
    void Run(Task task, Time cost);
    void Finish();

    Handlers m_handlers;
    Ptr<Strand> m_strand;
    // Packets that have not been read. m_inbox has the first one of each connection, in order of
    // their turns; m_behind has the others, by slot of the connection.
    std::deque<Inbound> m_inbox;
    std::unordered_map<uint32_t, std::deque<Inbound>> m_behind;
    std::vector<uint32_t> m_waiting; //!< number of packets in both, by slot
    MqttDeliveryQueue m_deliveries;
    Task m_task{Task::NONE}; //!< under way
    std::size_t m_round{0};  //!< packets that are left of this round
    bool m_isPaused{false};
    int64_t m_resumed{0};    //!< [steps of Time] when the last pause ended
    uint32_t m_clearings{0}; //!< calls of Clear; a task from before the last one does nothing
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_EVENT_LOOP_H */
