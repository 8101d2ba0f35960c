/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-load.h"

#include "ns3/scenario-quantity.h"
#include "ns3/scenario-value.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

std::string
FindArrivalObstacle(const std::string& arrivals)
{
    if (std::ranges::contains(std::array{"periodic", "poisson", "bursts"}, arrivals))
    {
        return "";
    }
    return arrivals == "recorded" ? "its arrivals are recorded" : "a plug-in times its arrivals";
}

void
SetTrialArrivals(ScenarioValue& map, uint64_t senders, const LoadTrial& trial)
{
    for (const char* field : {"jitter", "burstLength", "pause"})
    {
        map.Erase(field);
    }
    map.Put("arrivals", ScenarioValue::MakeScalar("periodic"));
    map.Put("interval", WriteSeconds(static_cast<double>(senders) / trial.rate));
}

ScenarioValue
WriteSeconds(double seconds)
{
    constexpr double LONGEST = 10'000 * 3600.0; // [s] that quantity::ParseTime reads
    return ScenarioValue::MakeScalar(quantity::FormatTime(Seconds(std::min(seconds, LONGEST))));
}

} // namespace iotledger
} // namespace ns3
