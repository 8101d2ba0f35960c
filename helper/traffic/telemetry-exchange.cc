/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "telemetry-exchange.h"

#include <algorithm>
#include <cstring>

namespace ns3
{
namespace iotledger
{

TelemetryExchange::TelemetryExchange(PartitionExchange& exchange,
                                     TelemetryRecorder& recorder,
                                     Time duration,
                                     Time timeLimit,
                                     std::function<void()> allReady,
                                     std::function<void()> received)
    : m_count(exchange.GetCount()),
      m_sightings(m_count),
      m_lookahead(exchange.GetLookahead())
{
    m_tell = exchange.AddKind<std::optional<std::size_t>>(
        [this, &recorder, duration, timeLimit, allReady = std::move(allReady)](uint32_t,
                                                                               const auto& givenUp,
                                                                               const auto&) {
            if (givenUp)
            {
                recorder.GiveUpReceiver(*givenUp);
            }
            else if (++m_ready == m_count)
            {
                // A sighting waits for up to a lookahead, and travels for another.
                m_promptFrom = std::min(GetNow() + duration, timeLimit) - m_lookahead * 2;
                allReady();
            }
        });

    m_postSightings = exchange.AddKind<std::size_t>(
        [&recorder,
         received = std::move(received)](uint32_t, std::size_t count, const auto& payloads) {
            const uint8_t* bytes = payloads.front().GetHead();
            for (std::size_t i = 0; i < count; ++i)
            {
                TelemetryRecorder::Sighting sighting;
                std::memcpy(&sighting, bytes + i * sizeof(sighting), sizeof(sighting));
                if (recorder.Add(sighting))
                {
                    received();
                }
            }
        });
    recorder.SetForwarder(
        [this](uint32_t partition, const auto& sighting) { Forward(partition, sighting); });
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

void
TelemetryExchange::Forward(uint32_t partition, const TelemetryRecorder::Sighting& sighting)
{
    m_sightings[partition].append(reinterpret_cast<const char*>(&sighting), sizeof(sighting));
    if (DirectSimulator::GetSteps() >= m_promptFrom.GetTimeStep())
    {
        PostSightings();
    }
    else if (!m_posting.IsSet())
    {
        m_posting.Set(m_lookahead, [this] { PostSightings(); });
    }
}

void
TelemetryExchange::PostSightings()
{
    for (uint32_t partition = 0; partition < m_count; ++partition)
    {
        if (auto& waiting = m_sightings[partition]; !waiting.empty())
        {
            const std::size_t count = waiting.size() / sizeof(TelemetryRecorder::Sighting);
            m_postSightings(partition, count, {SharedBytes(waiting)});
            waiting.clear();
        }
    }
}

} // namespace iotledger
} // namespace ns3
