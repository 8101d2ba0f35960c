/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TELEMETRY_EXCHANGE_H
#define TELEMETRY_EXCHANGE_H

#include "ns3/alarm.h"
#include "ns3/partition-exchange.h"
#include "ns3/telemetry-recorder.h"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief What the partitions of a run tell each other of telemetry.
 *
 * The partition of a publisher has the rows of its messages, and hears where the others have seen
 * them. All begin to publish at the same time: one lookahead after the last of them is ready.
 *
 * A sighting carries its time, so it need not arrive promptly until the run's end depends on it.
 * Before that, the sightings of one lookahead travel together, as one remote event.
 */
class TelemetryExchange
{
  public:
    /// @param duration of publishing @param timeLimit of the run
    /// @param allReady is called when publishing is to begin
    /// @param received is called when a message that was awaited here has arrived elsewhere
    TelemetryExchange(PartitionExchange& exchange,
                      TelemetryRecorder& recorder,
                      Time duration,
                      Time timeLimit,
                      std::function<void()> allReady,
                      std::function<void()> received);
    TelemetryExchange(const TelemetryExchange&) = delete;
    TelemetryExchange& operator=(const TelemetryExchange&) = delete;

    void GiveUpReceiver(
        std::size_t receiver) const; //!< in all partitions @param receiver its number
    void SayReady() const;           //!< once

  private:
    void TellAll(const std::optional<std::size_t>& givenUp) const;
    void Forward(uint32_t partition, const TelemetryRecorder::Sighting& sighting);
    void PostSightings();

    uint32_t m_count;    //!< of partitions
    uint32_t m_ready{0}; //!< how many of them have said so
    /// The event is a receiver that is given up; nothing: the partition is ready.
    PartitionExchange::Handler<std::optional<std::size_t>> m_tell;

    /// The event is the number of sightings in its payload.
    PartitionExchange::Handler<std::size_t> m_postSightings;
    std::vector<std::string> m_sightings; //!< that wait, by partition, as they lie in memory
    Alarm m_posting;
    Time m_lookahead;
    Time m_promptFrom; //!< from then on, sightings do not wait
};

} // namespace iotledger
} // namespace ns3

#endif // TELEMETRY_EXCHANGE_H
