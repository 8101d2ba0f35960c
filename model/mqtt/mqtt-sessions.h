/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_SESSIONS_H
#define MQTT_SESSIONS_H

#include "ns3/event-id.h"
#include "ns3/mqtt-outbox.h"
#include "ns3/mqtt-packet.h"
#include "ns3/mqtt-server-limits.h"
#include "ns3/mqtt-slots.h"

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

class MqttBridgeSession;
struct MqttConnection;

/// Why a client's connection to a server ended. @ingroup iot-ledger
enum class MqttSessionEnd
{
    DISCONNECTED,   //!< the client sent DISCONNECT
    LOST,           //!< the connection ended without one
    TIMED_OUT,      //!< nothing came for 1.5 times the keep-alive (3.1.2.10)
    TAKEN_OVER,     //!< the same client id connected again [MQTT-3.1.4-3]
    REFUSED,        //!< CONNECT was answered with an error
    PROTOCOL_ERROR, //!< malformed or forbidden packet (4.13)
    STOPPED,        //!< the server stopped or crashed
};

/**
 * @ingroup iot-ledger
 * @brief What a server remembers of a client, connected or not (4.1). MqttSubscriptions has the
 * session's subscriptions, under its slot.
 */
struct MqttSession
{
    MqttSlotId id;
    std::string clientId;
    std::string userName;                //!< empty: none
    MqttConnection* connection{nullptr}; //!< null: not connected
    bool isV5{false};                    //!< its client's version, as it last connected
    bool isCleanStart{true};             //!< its client's last CONNECT asked for a new session
    uint32_t expiry{0};                  //!< how long it outlives its connection [s]
    MqttOutbox outbox;
    /// Messages of QoS 2 that wait for PUBREL, by packet id (4.3.3, method B). In no order.
    std::unordered_map<uint16_t, MqttMessagePtr> incoming;
    std::optional<MqttWill> will;
    bool isResumed{false};  //!< its client has connected again and resumes it
    EventId willEvent;      //!< publishes the will when its delay is over
    EventId expiryEvent;    //!< ends the session
    bool isReceiver{false}; //!< see MqttSessions::NoteReceiver
    MqttBridgeSession* bridge{nullptr}; //!< of the server's own bridge; null: it is a client's
    bool hasListener{true}; //!< whether mosquitto would still know its listener
    bool isRestored{false}; //!< from the database, and its client has not connected since
    Seldom<std::optional<TokenBucket>> offlineDeliveries{}; //!< see MqttServerLimits
};

/**
 * @ingroup iot-ledger
 * @brief The sessions of a server, and their clients' wills.
 *
 * A session outlives its connection by its expiry interval, in which its client may resume it. A
 * will is published when the connection has ended without a DISCONNECT that deletes it: after the
 * will's delay, but no later than the session's end.
 *
 * Source: MQTT Version 5.0, 3.1.2.4 (Clean Start), 3.1.2.5 (wills), 3.1.2.11.2 (expiry), 3.1.3.2.2
 * (the delay of a will) and 4.1.
 */
class MqttSessions
{
  public:
    /// Called when a will is due or a session ends.
    struct Handlers
    {
        std::function<void(const MqttSession& session, MqttPublish will)> publishWill;
        /// @p session ends now, so its subscriptions have to be removed.
        std::function<void(MqttSession& session)> end;
        /// A timer has published a will, or has ended a session, which then @p hasExpired.
        std::function<void(bool hasExpired)> timerRan;
    };

    explicit MqttSessions(Handlers handlers);

    void SetLimits(const MqttServerLimits& limits); //!< of the server, for all who serve sessions
    const MqttServerLimits& GetLimits() const
    {
        return m_limits;
    }

    /// Counts a change of what the server would save, as mosquitto's persistence_changes.
    void NoteChange() const
    {
        ++m_changes;
    }

    bool TakeChanges(uint32_t least); //!< @return whether there are so many; then none are left

    /// Opens the session that @p connect asks for. Its client must not be connected.
    /// @param limits of the server @param isPresent set to whether the session was there before
    MqttSession& Open(const MqttConnect& connect, const MqttServerLimits& limits, bool& isPresent);

    /// Publishes the will of @p session and ends the session, each at once or when its time has
    /// come. Call it when the session's connection has ended.
    void Leave(MqttSession& session);

    /// Adds a copy of a session that has neither connection nor will, and expires from now on.
    MqttSession& Restore(const MqttSession& saved);

    /// Calls @p visit with every session.
    void ForEach(const std::function<void(const MqttSession&)>& visit) const;

    MqttSession* Find(MqttSlotId id) const;                     //!< null: it has ended
    MqttSession* GetAt(uint32_t slot) const;                    //!< null: no session
    MqttSession* FindClient(const std::string& clientId) const; //!< null: none

    void PublishWill(MqttSession& session); //!< now, if it has one
    void PublishWills(); //!< of all sessions, now: also of connected clients, and delayed ones
    void CancelEvents(); //!< cancels the timers of wills and of expiry
    void Clear();
    uint32_t GetCount() const;

    /// Call it when the outbox of @p session is offered a message of QoS 1 or 2. The next two
    /// methods look only at such sessions, and not at those of mere publishers.
    void NoteReceiver(MqttSession& session) const;

    MqttHeld GetQueued() const; //!< messages that wait for clients, or for being acknowledged

    /// @return the age of the oldest message that waits for a connected client.
    Time GetLongestWait() const;

  private:
    MqttSession& Add(const std::string& clientId);
    std::string MakeUpClientId();
    void End(MqttSession& session);

    const std::vector<MqttSlotId>& GetReceivers() const; //!< @return those of NoteReceiver

    Handlers m_handlers;
    MqttSlots<MqttSession> m_sessions;
    /// By the clientId that the session holds. Never iterated.
    std::unordered_map<std::string_view, MqttSession*> m_clients;
    uint64_t m_idsMadeUp{0};
    MqttServerLimits m_limits;
    mutable uint64_t m_changes{0};
    mutable std::vector<MqttSlotId> m_receivers; //!< some may have ended
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_SESSIONS_H */
