/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "telemetry-exchange.h"

namespace ns3
{
namespace iotledger
{

TelemetryExchange::TelemetryExchange(PartitionExchange& exchange,
                                     TelemetryRecorder& recorder,
                                     std::function<void()> allReady,
                                     std::function<void()> received)
    : m_count(exchange.GetCount())
{
    m_tell = exchange.AddKind<std::optional<std::size_t>>(
        [this, &recorder, allReady = std::move(allReady)](uint32_t,
                                                          const auto& givenUp,
                                                          const auto&) {
            if (givenUp)
            {
                recorder.GiveUpReceiver(*givenUp);
            }
            else if (++m_ready == m_count)
            {
                allReady();
            }
        });

    using Sighting = TelemetryRecorder::Sighting;
    const auto post = exchange.AddKind<Sighting>(
        [&recorder,
         received = std::move(received)](uint32_t, const Sighting& sighting, const auto&) {
            if (recorder.Add(sighting))
            {
                received();
            }
        });
    recorder.SetForwarder(
        [post](uint32_t partition, const Sighting& sighting) { post(partition, sighting, {}); });
}

void
TelemetryExchange::GiveUpReceiver(std::size_t receiver) const
{
    TellAll(receiver);
}

void
TelemetryExchange::SayReady() const
{
    TellAll(std::nullopt);
}

void
TelemetryExchange::TellAll(const std::optional<std::size_t>& givenUp) const
{
    for (uint32_t partition = 0; partition < m_count; ++partition)
    {
        m_tell(partition, givenUp, {});
    }
}

} // namespace iotledger
} // namespace ns3
