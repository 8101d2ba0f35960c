/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_OUTBOX_H
#define MQTT_OUTBOX_H

#include "ns3/mqtt-message.h"
#include "ns3/mqtt-packet-ids.h"
#include "ns3/nstime.h"
#include "ns3/seldom.h"

#include <cstdint>
#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The messages that a server has to deliver to one client: in flight, and waiting.
 *
 * A message of QoS 0 is lost if the client is away, or if as many packets as the queue may hold
 * wait for its socket; else it is sent. Other messages are in flight until their handshake is
 * complete (4.3.2, 4.3.3). While too many are in flight or the client is away, further ones wait in
 * a queue of limited length. TakeExpired makes room in it.
 *
 * With Limits::deviates, the window is mosquitto's send quota, which is not always given back: a
 * queued message of QoS 0 and one that is too large for the client keep theirs until the next
 * connection. The limits of the queue then count only QoS 1 and 2, without the new message.
 *
 * Source: MQTT Version 5.0, 3.3.2.3.3 (expiry), 4.3 (handshakes), 4.4 (delivery retry), 4.6
 * (order), 4.9 (flow control); mosquitto 2.0.11 and 2.0.13, src/database.c, db__ready_for_flight,
 * db__ready_for_queue, db__message_delete_outgoing (what is sent, waits or is lost).
 */
class MqttOutbox
{
  public:
    struct Limits
    {
        uint32_t inFlight{20};   //!< messages of QoS 1 and 2 at a time; 0: no limit
        uint32_t queued{1000};   //!< messages that wait; 0: no limit
        uint64_t queuedBytes{0}; //!< [B] of payload that wait; 0: no limit
        /// Whether inFlight is kept, as since mosquitto 2.0.13. Before, each acknowledgement lets
        /// as many messages go as if nothing sent after the acknowledged one were in flight, and
        /// those in flight count as queued, too.
        bool keepsWindow{true};
        bool deviates{false};      //!< see MosquittoRelease
        bool queuesQos0{false};    //!< while the client is away
        bool queuesOffline{true};  //!< false: all messages are lost while it is away
        uint64_t inFlightBytes{0}; //!< [B] of payload; 0: no limit
    };

    enum class Verdict
    {
        SEND,     //!< now; its packet id is set
        ADMITTED, //!< later, although it fits into the window
        QUEUED,   //!< later, as it does not
        DROPPED,  //!< the queue, or at QoS 0 that of the client's socket, is full
        MISSED,   //!< the client is away, and such messages are not queued
    };

    void SetLimits(const Limits& limits);

    /// Sets how many messages of QoS 1 and 2 the client takes at a time (3.1.2.11.3), which then
    /// holds instead of Limits::inFlight. Nothing: it has not said so.
    void SetReceiveMaximum(std::optional<uint16_t> maximum);

    void Reconnect();   //!< begins the window of a new connection, before TakeRetries
    void RenewQuota();  //!< has nothing that is in flight count against mosquitto's quota
    void Clear();       //!< discards all messages
    uint16_t SkipId();  //!< @return an unused packet id, for a packet that is not kept

    /// Has the window take queued messages until Reconnect. mosquitto's does so after a bridge's
    /// timeout, which closes only the socket (lib/util_mosq.c).
    void AdmitOffline();

    /// While it holds, the client counts as connected, but nothing is sent: a bridge awaits its
    /// CONNACK, or retained messages are being added.
    void SetHolding(bool isHolding);

    void Flush(); //!< ends a hold, and lets Next return all that the window has room for

    bool IsOverBytes(bool isConnected) const; //!< of Limits::queuedBytes, as mosquitto counts
    bool MissesOffline(uint8_t qos) const; //!< @return whether Offer would say MISSED

    /// Removes the waiting messages that have expired by @p now [MQTT-3.3.2-5]. @return these
    std::vector<MqttDelivery> TakeExpired(Time now);

    /// Decides what becomes of a new message for the client.
    /// @param unsent how many packets wait for the client's socket
    Verdict Offer(MqttDelivery& delivery, bool isConnected, std::size_t unsent = 0);

    /// @return the message that has waited longest, if it may go now; its packet id is set. Whether
    /// it has expired meanwhile is for the caller to see.
    std::optional<MqttDelivery> Next();

    // These take an acknowledgement; one of an unknown message changes nothing.
    // @return false if the message of this id needs another kind of acknowledgement

    bool HandlePuback(uint16_t packetId);
    bool HandlePubrec(uint16_t packetId, bool isRefusal); //!< a refusal ends the handshake
    bool HandlePubcomp(uint16_t packetId);

    /// @return whether a message last had to wait for Limits::inFlightBytes, not for the count.
    bool IsLimitedByBytes() const;

    bool HasReceiveMaximum() const;
    bool IsInFlight(uint16_t packetId) const;
    bool ExceedsWindow() const; //!< @return whether more are in flight than the limit allows
    void Discard(uint16_t packetId); //!< forgets a message that cannot be sent
    void Expire(uint16_t packetId);  //!< does the same for an expired one

    /// A packet that is sent again when the client has come back (4.4).
    struct Retry
    {
        std::optional<MqttDelivery> publish; //!< nothing: it is a PUBREL
        uint16_t packetId;
    };

    /// Offers the messages of shared subscriptions to @p take, in order, and forgets those that it
    /// takes. What was sent at QoS 2 is this client's [MQTT-4.8.2-4, -5].
    void HandOver(const std::function<bool(const MqttDelivery&)>& take);

    std::vector<Retry> TakeRetries(); //!< in order; at most Receive Maximum messages, others wait

    /// Sets aside all messages that the client has not acknowledged, so that new ones pass them.
    /// Call it before TakeRetries.
    void HoldStored();
    bool HasStored() const;

    /// Queues the oldest message of HoldStored. @return it, valid until the next call
    MqttDelivery& ReleaseStored();

    void ForEach(const std::function<void(const MqttMessagePtr&)>& visit) const; //!< message

    std::size_t GetInFlight() const;
    std::size_t GetQueueLength() const;
    Time GetWait(Time now) const;       //!< @return the age of the first message that waits
    MqttHeld GetQueued(Time now) const; //!< those that wait and have not expired by @p now
    MqttHeld GetHeld(Time now) const;   //!< these, and those whose PUBACK or PUBREC is awaited

  private:
    struct InFlight
    {
        MqttDelivery delivery;
        bool isReleased; //!< PUBREC has come: PUBREL was sent
        bool isStuck{false}; //!< it is not sent on this connection: see Reconnect
    };

    using Queue = std::map<int64_t, MqttDelivery>;

    /// The messages.
    struct Kept
    {
        MqttPacketIds ids;
        std::list<InFlight> inFlight; //!< in order of sending
        Queue queue;                  //!< by place: the first is the next to go
        std::set<std::pair<Time, int64_t>>
            expiries;            //!< of those in the queue that expire, by place
        uint64_t queuedBytes{0}; //!< [B] of payloads in the queue
        MqttHeld queuedQos0;
        uint64_t admittedQos0Bytes{0}; //!< [B]
        std::list<InFlight> admitted; //!< to the window, but not sent yet
        std::size_t due{0};           //!< of these, how many Next returns
        MqttHeld flying;              //!< of QoS 1 and 2: in flight or admitted
        std::size_t usedQuota{0};     //!< of the window
        std::list<MqttDelivery> stored; //!< see HoldStored; the oldest first
    };

    std::size_t GetWindow() const; //!< how many messages may be in flight
    bool HasWindowLimit() const;
    bool HasQuota() const;
    void NoteLimit(); //!< for which the queue waits now
    MqttHeld GetQueuedAboveQos0() const;
    /// @param queuedBytes [B] in the queue that count as in flight without Limits::keepsWindow
    bool MayFly(uint8_t qos, std::size_t unsent, uint64_t queuedBytes) const;
    bool HasRoom(uint64_t bytes, bool isConnected) const;
    void PutInQueue(int64_t place, MqttDelivery delivery);
    MqttDelivery TakeFromQueue(Queue::iterator waiting);
    void UseQuota();
    void Enter(const MqttDelivery& delivery); //!< counts it as flying
    void Leave(const MqttDelivery& delivery); //!< does the opposite
    void AdmitFirst();                        //!< of the queue
    void AdmitByQuota();
    bool PutInFlight(InFlight& message); //!< @return false if no packet id is free
    void PutBack(); //!< returns messages above the Receive Maximum to the queue (3.3.4, 4.9)
    std::list<InFlight>::iterator Find(uint16_t packetId);
    /// Completes a message, and lets waiting ones go. @param acknowledged the end: an unknown one
    void Release(std::list<InFlight>::iterator acknowledged);
    void Complete(std::list<InFlight>::iterator message);

    Limits m_limits;
    std::optional<uint16_t> m_receiveMaximum;
    bool m_isHolding{false};
    bool m_admitsOffline{false};
    bool m_isLimitedByBytes{false};
    Seldom<Kept> m_kept;
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_OUTBOX_H */
