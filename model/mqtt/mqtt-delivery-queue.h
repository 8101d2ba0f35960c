/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_DELIVERY_QUEUE_H
#define MQTT_DELIVERY_QUEUE_H

#include "ns3/mqtt-message.h"
#include "ns3/mqtt-sessions.h"
#include "ns3/resource-load.h"

#include <array>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A session to which a message is delivered. @ingroup iot-ledger
struct MqttRecipient
{
    MqttSlotId session;
    uint8_t qos; //!< of the delivery
    bool retain; //!< of the delivery
    bool dup{false};
    uint16_t packetId{0}; //!< 0: none allocated yet
    std::vector<uint32_t> identifiers;
    MqttSlotId connection{};        //!< for which packetId was allocated
    MqttSlotId group{NO_MQTT_SLOT}; //!< whose message it is, if of a shared subscription
    Ptr<MqttCopy> copy{};           //!< an observer's
    /// Of another subscription of the session, which is tried if there is no room at `qos`.
    std::optional<uint8_t> fallbackQos{};
};

/// What limits the messages that a broker has in flight to a receiver. @ingroup iot-ledger
enum class MqttWindowLimit
{
    MESSAGES, //!< the broker's own limit on their number
    BYTES,    //!< its limit on their payloads
    CLIENT,   //!< the Receive Maximum of a client
    REMOTE,   //!< the Receive Maximum of a bridge's remote broker
};

/// A limit, with the id of its client or the name of its remote broker. @ingroup iot-ledger
using MqttWindow = std::pair<MqttWindowLimit, std::string>;

/// What one MqttWindow did to a broker's deliveries. @ingroup iot-ledger
struct MqttWindowTotals
{
    QueueTotals outbox;   //!< its part of MqttBrokerTotals::outbox
    uint64_t heldBack{0}; //!< deliveries to a connected client or bridge that found it full
    uint64_t exceeded{0}; //!< deliveries that were sent although it was full

    MqttWindowTotals& operator+=(const MqttWindowTotals& other);
};

/// The queues of a broker, or of one of its event loops. @ingroup iot-ledger
struct MqttBrokerTotals
{
    QueueTotals inbox;  //!< packets, until they are read
    QueueTotals fanOut; //!< deliveries, behind other deliveries
    QueueTotals outbox; //!< deliveries of QoS 1 and 2, for the window of a connected client
    QueueTotals offline; //!< deliveries to a session without a connection, until it has one
    std::map<MqttWindow, MqttWindowTotals> windows{};
    Time deliveryCosts{}; //!< of all deliveries, at a speed of 1
    Time checkCosts{};    //!< their part that went into the check for duplicates
    QueueTotals stored{}; //!< deliveries after a reconnect, for the limit on stored messages
};

/**
 * @ingroup iot-ledger
 * @brief What an event loop still has to deliver, message by message, session by session.
 *
 * A session that has ended when its turn comes is left out. Recipients of the same packet (QoS 0,
 * same version and RETAIN flag) share its bytes.
 *
 * Source: MQTT Version 5.0, 3.3 (what a delivery says) and 4.6 (order).
 */
class MqttDeliveryQueue
{
  public:
    using DoneCallback = std::function<void()>;

    struct Handlers
    {
        /// A message is lost: queue full, packet too large, or expired.
        std::function<void(const std::string& clientId, const MqttMessage&)> dropped;
        /// Has another member of @p group get a message whose receiver has gone. @param keeper see
        /// MqttSharedGroups::ChooseAgain @return whether one gets it
        std::function<bool(const MqttMessagePtr&, MqttSlotId group, std::optional<uint32_t> keeper)>
            handOver;
        /// A message for a client that is away is above MqttServerLimits::offlineDeliveries.
        std::function<void(const std::string& clientId)> limited{};
    };

    MqttDeliveryQueue(const MqttSessions& sessions, Handlers handlers);

    /// @param done called when all recipients have been served, also if there are none; may be null
    void Add(MqttMessagePtr message,
             std::vector<MqttRecipient> recipients,
             DoneCallback done = nullptr);

    /// Adds a delivery that already has its packet id. It comes before those without one, which are
    /// newer [MQTT-4.6.0-6].
    void Add(MqttSlotId session, MqttDelivery delivery);

    void AddWaiting(const MqttConnection& to); //!< adds the messages of its session that may go now
    void AddStored(const MqttConnection& to); //!< does so after MqttOutbox::ReleaseStored

    void Clear();

    /// Goes on to the next delivery. @return whether there is one.
    bool Advance();

    // The delivery that Advance came to:
    MqttConnection* GetReceiver() const; //!< null: disconnected meanwhile, or no delivery
    const MqttPublish& GetPublish() const;
    const SharedBytes& GetBytes() const;

    /// @return how many client identifiers mosquitto has compared since the last call: that of each
    /// session without MQTT 5, when it is offered a message, with all earlier recipients'.
    uint64_t TakeComparisons();

    void CountHeldBack(const MqttSession& session, std::size_t deliveries); //!< by its window

    MqttBrokerTotals& GetTotals() //!< of its event loop; Clear keeps them
    {
        return m_totals;
    }

  private:
    /// A message and its recipients.
    struct FanOut
    {
        FanOut(MqttMessagePtr what, std::vector<MqttRecipient> whom, DoneCallback afterwards);

        MqttMessagePtr message;
        MqttPublish publish; //!< as the current recipient gets it
        std::vector<MqttRecipient> recipients;
        std::size_t next{0};
        std::size_t accepted{0}; //!< sessions that have sent or queued it
        DoneCallback done;
        std::array<SharedBytes, 4> shared; //!< QoS 0, by version and RETAIN flag
        int64_t queued;                    //!< [steps of Time]
    };

    FanOut* GetFront();
    void PrefetchNext(const FanOut& fanOut) const; //!< what the next deliveries will read
    MqttConnection* FindReceiver(MqttSlotId session) const;
    bool Prepare(FanOut& fanOut, MqttRecipient& recipient);
    /// Offers a new message to its session. @return whether it is sent now
    bool Offer(FanOut& fanOut, MqttRecipient& recipient, MqttSession& session);
    /// @return false if the rate limit drops a message for a client that is away.
    bool AdmitOffline(MqttSession& session, uint8_t qos) const;
    void Drop(const MqttSession& session, const MqttMessage& message) const;
    void CountWait(const MqttSession& session, int64_t steps); //!< of a delivery, for the window
    bool HandOver(const FanOut& fanOut, const MqttRecipient& recipient) const;
    bool Encode(FanOut& fanOut, const MqttRecipient& recipient, const MqttConnection& connection);

    const MqttSessions& m_sessions;
    Handlers m_handlers;
    std::deque<FanOut> m_numbered; //!< deliveries that have their packet ids
    std::deque<FanOut> m_fanOuts;
    MqttBrokerTotals m_totals;
    uint64_t m_comparisons{0};
    // The current delivery:
    const FanOut* m_current{nullptr}; //!< null: none
    MqttSlotId m_receiver;
    MqttSlotId m_connection;
    SharedBytes m_bytes;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_DELIVERY_QUEUE_H */
