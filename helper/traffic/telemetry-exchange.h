/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TELEMETRY_EXCHANGE_H
#define TELEMETRY_EXCHANGE_H

#include "ns3/partition-exchange.h"
#include "ns3/telemetry-recorder.h"

#include <cstdint>
#include <functional>
#include <optional>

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
 */
class TelemetryExchange
{
  public:
    /// @param allReady is called when publishing is to begin
    /// @param received is called when a message that was awaited here has arrived elsewhere
    TelemetryExchange(PartitionExchange& exchange,
                      TelemetryRecorder& recorder,
                      std::function<void()> allReady,
                      std::function<void()> received);
    TelemetryExchange(const TelemetryExchange&) = delete;
    TelemetryExchange& operator=(const TelemetryExchange&) = delete;

    void GiveUpReceiver(
        std::size_t receiver) const; //!< in all partitions @param receiver its number
    void SayReady() const;           //!< once

  private:
    void TellAll(const std::optional<std::size_t>& givenUp) const;

    uint32_t m_count;    //!< of partitions
    uint32_t m_ready{0}; //!< how many of them have said so
    /// The event is a receiver that is given up; nothing: the partition is ready.
    PartitionExchange::Handler<std::optional<std::size_t>> m_tell;
};

} // namespace iotledger
} // namespace ns3

#endif // TELEMETRY_EXCHANGE_H
