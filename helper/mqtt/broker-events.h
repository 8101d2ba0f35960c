/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BROKER_EVENTS_H
#define BROKER_EVENTS_H

#include "ns3/broker-windows.h"
#include "ns3/event-log.h"
#include "ns3/listen-backlog.h"
#include "ns3/mqtt-bridge.h"
#include "ns3/mqtt-broker.h"

#include <cstdint>
#include <map>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Writes to events.csv whatever a broker refuses, cannot read or has to drop.
 *
 * Of the messages dropped for a client each of the first MOST_TOLD has a row, and all others
 * together one at the end. Of each MqttRestriction of a client only the first has its own row. The
 * class only observes, and must outlive the broker's run.
 */
class BrokerEvents
{
  public:
    static constexpr uint64_t MOST_TOLD = 10; //!< messages dropped for a client with a row each

    /// @param node name of the broker's node
    BrokerEvents(EventLog& events, Ptr<MqttBroker> broker, std::string node);

    BrokerWindows& GetWindows(); //!< which the events of the in-flight limits name

    /// Says that the broker has mosquitto's default limits, which its drops then name as the cause.
    void SetUnconfigured();

    void Watch(Ptr<ListenBacklog> backlog); //!< the broker's; its overflows have one row at the end

    /// Also reports the messages for which the queue of the bridge to @p remote has no room.
    void Watch(Ptr<MqttBridge> bridge, const std::string& remote);

    void Finish(); //!< writes the rows for all other messages, overflows and the window

  private:
    void HandleSubscriptionsLost(uint32_t sessions, bool hasPersistence);
    void HandleMalformed(const std::string& clientId, const std::string& reason);
    void HandleRefused(const std::string& clientId, MqttReasonCode reason);
    void HandleRestricted(const std::string& clientId,
                          MqttRestriction restriction,
                          const std::string& subject); //!< a topic or a user name
    void RecordRestricted(const std::string& clientId,
                          MqttRestriction restriction,
                          const std::string& more,
                          uint64_t count);
    void HandleDropped(const std::string& clientId, const MqttPublish& publish);

    void RecordWindows();

    EventLog& m_events;
    BrokerWindows m_windows;
    std::string m_node;
    EventFields m_dropFields;                  //!< that all its drops have
    std::map<std::string, uint64_t> m_dropped; //!< messages, by client
    uint64_t m_overflows{0};                   //!< segments that the backlog has dropped
    uint64_t m_syns{0};                        //!< of these

    std::map<std::pair<std::string, MqttRestriction>, uint64_t> m_restricted; //!< by client
    bool m_isRefusalTold{false}; //!< the refusal that comes next, as a restriction
};

} // namespace iotledger
} // namespace ns3

#endif /* BROKER_EVENTS_H */
