/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_DATABASE_H
#define MQTT_DATABASE_H

#include "ns3/mqtt-router.h"
#include "ns3/mqtt-sessions.h"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What a broker has written to disk: mosquitto's file mosquitto.db.
 *
 * It holds the sessions that outlive their connection and whose clients last connected without
 * Clean Start, with their subscriptions and their messages of QoS 1 and 2, waiting or in flight.
 * It also holds the retained messages. It has no wills, shared subscriptions or $SYS topics.
 *
 * Source: mosquitto, src/persist_write.c; mosquitto 2.0.11, killed by SIGKILL and started again.
 * Saving keeps no clock for a session's expiry, which begins again at loading.
 */
class MqttDatabase
{
  public:
    /// Replaces the content by what @p sessions and @p router hold now.
    void Save(const MqttSessions& sessions, const MqttRouter& router);

    /// Adds the content to @p sessions and @p router, which are empty.
    void Load(MqttSessions& sessions, MqttRouter& router) const;

    /// @return [B] of the file, which has each message once for all its recipients; 0: no file.
    uint64_t GetSize() const;

    Time GetSaveCost() const; //!< @return the CPU time to write the file, without the disk's time
    Time GetLoadCost() const; //!< @return the CPU time to read it, likewise

  private:
    struct Client
    {
        MqttSession session;
        std::vector<std::pair<std::string, MqttGrant>> filters;
    };

    std::vector<Client> m_clients;
    std::vector<MqttMessagePtr> m_retained;
    uint64_t m_size{0};    //!< [B]
    uint64_t m_records{0}; //!< sessions, subscriptions and messages in the file
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_DATABASE_H
