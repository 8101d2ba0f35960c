/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "run-length.h"

#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{

void
RunLength::AddDuration(const std::string& key, double seconds)
{
    m_durations.emplace_back(key, seconds);
    m_sum += seconds;
}

void
RunLength::AddWait(double seconds)
{
    m_sum += seconds;
}

void
RunLength::Add(ScenarioPoint& point,
               const std::string& duration,
               const std::vector<std::string>& waits)
{
    auto& length = point.GetSettings<RunLength>();
    if (!duration.empty() && point.Find(duration))
    {
        length.AddDuration(duration, point.GetTime(duration).GetSeconds());
    }
    for (const auto& key : waits)
    {
        length.AddWait(point.GetTime(key).GetSeconds());
    }
}

void
RunLength::SetDefaultLimit(ScenarioPoint& point)
{
    constexpr double DAY = 86'400;              // [s]
    constexpr double LONGEST = 10'000 * 3600.0; // [s] that quantity::ParseTime reads
    Time lastFault;                             // the run may wait for a node to come back
    for (const auto& fault : point.GetNodeFaults())
    {
        lastFault = std::max(lastFault, fault.until);
    }
    if (const double sum = point.Get<RunLength>().m_sum + lastFault.GetSeconds(); sum > DAY / 2)
    {
        point.SetDefault("timeLimit",
                         quantity::FormatNumber(std::min(std::ceil(sum) + DAY, LONGEST)) + "s");
    }
}

void
RunLength::WarnOfLimit(ScenarioPoint& point)
{
    auto& length = point.GetSettings<RunLength>();
    for (const auto& [key, seconds] : length.m_durations)
    {
        if (point.FindWritten(key) && seconds >= point.GetTime("timeLimit").GetSeconds())
        {
            length.Warn(point,
                        key,
                        "the run ends earlier, at timeLimit: " + point.GetText("timeLimit"));
        }
    }
}

void
RunLength::WarnOfSamples(ScenarioPoint& point, double servers, double rate)
{
    constexpr double MOST_ROWS = 500'000; // about 50 MB in the run's table and the merged one
    auto& length = point.GetSettings<RunLength>();
    double longest = 0; // [s]
    for (const auto& duration : length.m_durations)
    {
        longest = std::max(longest, duration.second);
    }
    // Each piece of work has a sample, and the idle time before it has another.
    const double rows = servers * std::min(longest, point.GetTime("timeLimit").GetSeconds()) *
                        std::min(1 / point.GetTime("results.interval").GetSeconds(), 2 * rate);
    if (rows > MOST_ROWS)
    {
        length.Warn(point,
                    "results.interval",
                    "resources.csv may get about " + quantity::FormatNumber(std::round(rows)) +
                        " rows; a longer interval makes it smaller");
    }
}

const std::vector<std::pair<std::string, std::string>>&
RunLength::GetWarnings() const
{
    return m_warnings;
}

void
RunLength::Warn(ScenarioPoint& point, const std::string& key, const std::string& reason)
{
    if (m_warnings.empty() || m_warnings.back().first != key)
    {
        point.Warn(key, reason);
        m_warnings.emplace_back(key, point.GetWarnings().back());
    }
}

} // namespace iotledger
} // namespace ns3
