/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TELEMETRY_OUTAGES_H
#define TELEMETRY_OUTAGES_H

#include "ns3/event-log.h"
#include "ns3/mqtt-network.h"
#include "ns3/node-outages.h"
#include "ns3/telemetry-recorder.h"

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Writes to events.csv how much telemetry a run with outages has lost, and how long after
 * each outage all publishers were heard again.
 *
 * An outage is the time for which a node has crashed, is frozen, or is cut off from its broker, or
 * its link is down. A publisher is heard again when each of its receivers has got, after the
 * outage, a message that was published after the outage began. Only those count whose messages pass
 * the node, or the partition.
 */
class TelemetryOutages
{
  public:
    /// @param recorder must outlive this @param mqtt has placed its brokers
    TelemetryOutages(const TelemetryRecorder& recorder, const MqttNetwork& mqtt);

    /// @param receiver the number that the recorder has given it
    void AddSubscriber(const MqttNetwork::Environment& environment, std::size_t receiver);
    void AddPublisher(const MqttNetwork::Environment& environment); //!< the recorder's next one

    /// Adds the rows `telemetry-lost` and `telemetry-heard`; none if there was no outage. The
    /// recorder has finished.
    void Record(const NodeOutages& outages, EventLog& events) const;

  private:
    /// A node.
    struct Place
    {
        std::string name;
        uint32_t broker; //!< index of m_places
    };

    enum class Kind
    {
        CRASH,
        LINK_DOWN,
        FREEZE,
        PARTITION, //!< between a place and its broker
    };

    /// What some places have in common.
    struct Outage
    {
        Time begin;
        Time end; //!< Time::Max(): it lasts
        Kind kind;

        /// The result's type is named, since early releases of ns-3 have no <=> for a Time.
        std::weak_ordering operator<=>(const Outage&) const = default;
    };

    /// Which messages pass which places.
    struct Routes
    {
        std::vector<std::vector<uint32_t>> publishers;   //!< by place: on it, or its clients
        std::vector<std::vector<std::size_t>> receivers; //!< likewise
        std::vector<std::vector<uint32_t>> senders;      //!< publishers, by receiver
    };

    /// @return the places of each outage, in ascending order
    std::map<Outage, std::vector<uint32_t>> FindOutages(const NodeOutages& outages) const;

    void RecordLosses(EventLog& events) const;
    Routes FindRoutes() const;

    /// @return the numbers of the publishers whose messages may pass some of @p places
    std::set<uint32_t> FindPublishers(const Routes& routes,
                                      const std::vector<uint32_t>& places) const;

    /// @param places that have @p outage, in ascending order
    /// @return when the last publisher was heard again; Time::Max(): never; nothing: none whose
    /// messages pass these places published after the outage began
    std::optional<Time> FindHeard(const Outage& outage,
                                  const std::vector<uint32_t>& places,
                                  const Routes& routes) const;

    const TelemetryRecorder& m_recorder;
    std::vector<Place> m_places;                  //!< the brokers first
    std::vector<uint32_t> m_publishers;           //!< their places, by number
    std::vector<std::vector<uint32_t>> m_members; //!< places, by number of the receiver
};

} // namespace iotledger
} // namespace ns3

#endif // TELEMETRY_OUTAGES_H
