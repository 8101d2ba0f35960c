/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_DISPATCHER_H
#define MQTT_DISPATCHER_H

#include "ns3/mqtt-access-control.h"
#include "ns3/mqtt-broker-statistics.h"
#include "ns3/mqtt-connection.h"
#include "ns3/mqtt-cost-model.h"
#include "ns3/mqtt-event-loop.h"
#include "ns3/mqtt-router.h"
#include "ns3/trace-source.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MessageTraces;

/**
 * @ingroup iot-ledger
 * @brief Delivers a broker's messages, from their publication to the subscribers' channels.
 *
 * Each step of a delivery calls back here and nowhere else:
 *
 * 1. Publish retains the message. MqttRouter finds the sessions that subscribe and MayRead it.
 * 2. The MqttDeliveryQueue of each session's event loop takes the message. When its turn comes, the
 *    session's MqttOutbox says whether it goes now, waits, or is lost (Drop).
 * 3. MqttEventLoop spends the delivery's cost, and Deliver hands the packet to the channel.
 * 4. After an acknowledgement SendNext takes waiting messages to step 2, and Resume does so for a
 *    client that has come back.
 */
class MqttDispatcher
{
  public:
    /// The broker's state that deliveries read or change; it outlives the dispatcher.
    struct Broker
    {
        const MqttSessions& sessions;
        const MqttCostModel& costs;
        const Ptr<MqttAccessControl>& access; //!< null: everybody may read
        const bool& retains;                  //!< RetainAvailable
        const bool& redispatchesShared;
        MqttBrokerStatistics& statistics;
        TraceSource<const std::string&, const MqttPublish&, uint32_t>& delivered;
        TraceSource<const std::string&, const MqttPublish&>& dropped;
        TraceSource<const std::string&, MqttRestriction, const std::string&>& restricted;
        const MessageTraces& traces; //!< which get the packets that are sent
    };

    using Reader = std::function<void(const MqttEventLoop::Inbound&)>;

    /// @param read gets each packet that an event loop has paid for between its deliveries
    MqttDispatcher(const Broker& broker, Reader read);

    /// Makes the event loops. @param strand of the first; null: their work takes no time
    /// @return the strands of all
    std::vector<Ptr<Strand>> Start(uint32_t threads, const Ptr<Strand>& strand);
    void Clear();   //!< forgets the packets and deliveries that wait in the event loops
    void Dispose(); //!< does so, and lets go of strands and plug-ins
    void Flush();   //!< forgets the packets, and makes the deliveries now and at no cost

    void SetPaused(bool isPaused);         //!< of all event loops; Pump has them go on
    bool IsRoundOver(uint32_t loop) const; //!< see MqttEventLoop

    Time GetWait() const; //!< @return the longest MqttEventLoop::GetWait

    MqttBrokerTotals GetTotals() const; //!< @return the sums over its loops
    uint32_t GetLoops() const;
    MqttRouter& GetRouter();
    const MqttRouter& GetRouter() const;

    /// Lines up a packet of @p from, or its end, in its event loop.
    void Receive(const MqttConnection& from, MqttEventLoop::Inbound inbound);

    /// Has every event loop start on its new deliveries. Those of the following methods wait for
    /// it, or for the end of the packet that is being read.
    void Pump();

    /// Retains @p message if its RETAIN flag is set, and routes it. Parameters and result are those
    /// of MqttRouter::Route.
    uint32_t Publish(const MqttMessagePtr& message,
                     uint32_t publisher,
                     const std::string& except = "",
                     const std::string& counted = "");

    /// Publishes what a client sent. @return how many plug-ins and sessions subscribe to it
    uint32_t PublishFor(const MqttSession& session, const MqttMessagePtr& message);

    /// Calls @p done when the event loop of @p from has made its deliveries of @p message.
    void AfterDeliveries(const MqttConnection& from,
                         const MqttMessagePtr& message,
                         MqttDeliveryQueue::DoneCallback done);

    /// Has the session of @p to send nothing until the pending deliveries have been offered to it.
    /// @param then is called at that time, unless the connection has ended
    void Hold(const MqttConnection& to, std::function<void(MqttConnection&)> then);

    /// Sends again what @p to has not acknowledged (4.4). @return the packet ids that need a PUBREL
    std::vector<uint16_t> Resume(const MqttConnection& to);
    void SendNext(const MqttConnection& to);    //!< sends waiting messages that may go now
    void SendBacklog(const MqttConnection& to); //!< the same, for a connection that has just begun
    void SendStored(const MqttConnection& to);  //!< see MqttDeliveryQueue::AddStored

    // With RedispatchShared, messages of shared subscriptions go to another member (4.8.2).
    void Leave(MqttSession& session); //!< hands over those of a client that has gone
    void End(MqttSession& session);   //!< removes its subscriptions, and hands over all of them
    void TakeKept(const MqttSession& session); //!< gives it those that absent members keep

    void Send(MqttConnection& to, const SharedBytes& bytes); //!< sends and counts any packet

  private:
    void AddLoop();
    bool MayRead(const MqttSession& session, const std::string& topic) const;
    void Deliver(MqttConnection& to, const MqttPublish& publish, const SharedBytes& bytes);
    void Drop(const std::string& clientId, const MqttMessage& message);

    /// @param keeper see MqttSharedGroups::ChooseAgain
    void HandOver(MqttSession& session, std::optional<uint32_t> keeper);

    Broker m_broker;
    Reader m_read;
    MqttRouter m_router;
    std::vector<std::unique_ptr<MqttEventLoop>> m_loops;
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_DISPATCHER_H
