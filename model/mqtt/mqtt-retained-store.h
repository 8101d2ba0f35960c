/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_RETAINED_STORE_H
#define MQTT_RETAINED_STORE_H

#include "ns3/mqtt-message.h"

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The last retained message of each topic.
 *
 * Source: MQTT Version 5.0, 3.3.1.3, 3.3.2.3.3 and 4.7.
 *
 * Find looks only at topics that start with the filter's part before its first wildcard.
 */
class MqttRetainedStore
{
  public:
    /// Replaces the topic's retained message by @p message; an empty payload only removes it.
    void Put(MqttMessagePtr message);

    /// @param filter a topic filter
    /// @param now messages that have expired by then are removed
    /// @return the matching messages, in order of their topics
    std::vector<MqttMessagePtr> Find(std::string_view filter, Time now);

    std::vector<MqttMessagePtr> GetAll() const; //!< in order of their topics
    MqttHeld GetHeld(Time now) const; //!< messages that have not expired by @p now

    /// Remembers when each level of @p topic first came, for SortAsMosquitto.
    void NoteLevels(const std::string& topic);

    /// Forgets those levels of @p topic that have neither a message nor a level below them.
    void PruneLevels(std::string_view topic);

    /// Sorts @p messages as mosquitto's tree has them (src/retain.c, retain__search): older levels
    /// first, but "a" last if the @p filter is "a/#". Without NoteLevels it does nothing.
    void SortAsMosquitto(std::vector<MqttMessagePtr>& messages, std::string_view filter) const;

  private:
    using Topics = std::map<std::string, MqttMessagePtr, std::less<>>;

    void Remove(Topics::iterator message);
    void RemoveExpired(Time now);

    Topics m_topics;
    /// By the beginning of a topic, the ages of its levels: 0 is the oldest of all.
    std::map<std::string, std::vector<uint32_t>, std::less<>> m_ranks;
    uint32_t m_levels{0}; //!< that have been noted
    std::set<std::pair<Time, std::string_view>> m_expiries; //!< of messages that expire, by topic
    uint64_t m_bytes{0};                                    //!< [B] of payloads in m_topics
};

} // namespace iotledger
} // namespace ns3

#endif /* MQTT_RETAINED_STORE_H */
