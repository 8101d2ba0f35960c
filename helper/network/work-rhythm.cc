/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "work-rhythm.h"

#include "ns3/arrival-schedule.h"
#include "ns3/node-group.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @param getTime returns a field of the arrivals
template <typename GetTime>
WorkRhythm
MakeRhythm(std::string_view section, const std::string& arrivals, GetTime getTime, uint64_t batch)
{
    WorkRhythm rhythm{section};
    rhythm.arrivals = arrivals;
    rhythm.batch = batch;
    rhythm.isRecorded = rhythm.arrivals == "recorded";
    if (rhythm.arrivals == "bursts")
    {
        rhythm.pattern = WorkRhythm::RANDOM;
        rhythm.interval = getTime("interval");
        rhythm.cycle = getTime("burstLength") + getTime("pause");
        rhythm.rate = ArrivalSchedule::GetBurstRate(rhythm.interval,
                                                    getTime("burstLength"),
                                                    getTime("pause"));
    }
    else if (rhythm.arrivals == "periodic" || rhythm.arrivals == "poisson")
    {
        rhythm.pattern = rhythm.arrivals == "poisson" ? WorkRhythm::RANDOM
                         : getTime("jitter").IsZero() ? WorkRhythm::PERIODIC
                                                      : WorkRhythm::IRREGULAR;
        rhythm.interval = getTime("interval");
        rhythm.rate = rhythm.interval.IsZero() ? 0 : 1 / rhythm.interval.GetSeconds();
        const auto factor = static_cast<int64_t>(batch);
        const bool fits = rhythm.interval.GetTimeStep() <= Time::Max().GetTimeStep() / factor;
        rhythm.cycle = fits ? rhythm.interval * factor : Time::Max();
    }
    return rhythm;
}

} // namespace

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
    const auto getTime = [&group](const char* field) { return group.GetTime(field); };
    return MakeRhythm(section, group.GetText("arrivals"), getTime, batch);
}

WorkRhythm
WorkRhythm::OfArrivals(std::string_view section, const NodeGroup& group)
{
    const auto getTime = [&group](const char* field) {
        return quantity::ParseTime(group.fields.at(field)).value_or(Time());
    };
    return MakeRhythm(section, group.fields.at("arrivals"), getTime, 1);
}

} // namespace iotledger
} // namespace ns3
