/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "work-rhythm.h"

#include "ns3/scenario-fields.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

std::optional<Time>
WorkRhythm::FindWarmUp(const ScenarioFields& scenario) const
{
    if (scenario.Find("results.warmUp"))
    {
        return scenario.GetTime("results.warmUp");
    }
    return isRecorded ? std::optional(Time()) : std::nullopt;
}

bool
WorkRhythm::AreRecorded(const std::vector<ScenarioFields>& groups)
{
    return !groups.empty() && std::all_of(groups.begin(), groups.end(), [](const auto& group) {
        return group.GetText("arrivals") == "recorded";
    });
}

WorkRhythm
WorkRhythm::OfArrivals(std::string_view section, const ScenarioFields& group, uint64_t batch)
{
    WorkRhythm rhythm{section};
    rhythm.arrivals = group.GetText("arrivals");
    rhythm.batch = batch;
    rhythm.isRecorded = rhythm.arrivals == "recorded";
    if (rhythm.arrivals == "bursts")
    {
        rhythm.pattern = RANDOM;
        rhythm.interval = group.GetTime("interval");
        rhythm.cycle = group.GetTime("burstLength") + group.GetTime("pause");
    }
    else if (rhythm.arrivals == "periodic" || rhythm.arrivals == "poisson")
    {
        rhythm.pattern = rhythm.arrivals == "poisson"       ? RANDOM
                         : group.GetTime("jitter").IsZero() ? PERIODIC
                                                            : IRREGULAR;
        rhythm.interval = group.GetTime("interval");
        const auto factor = static_cast<int64_t>(batch);
        const bool fits = rhythm.interval.GetTimeStep() <= Time::Max().GetTimeStep() / factor;
        rhythm.cycle = fits ? rhythm.interval * factor : Time::Max();
    }
    return rhythm;
}

} // namespace iotledger
} // namespace ns3
