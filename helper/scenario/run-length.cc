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
#include <map>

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
    m_waits += seconds;
}

void
RunLength::AddLoad(const std::string& key, double seconds, double overrun)
{
    m_overrun += overrun;
    if (seconds > m_longestLoad)
    {
        m_longestLoad = seconds;
        m_loadKey = key;
    }
}

void
RunLength::AddStart()
{
    m_hasStart = true;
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
        length.AddWait(point.Find(key) ? point.GetTime(key).GetSeconds() : 0);
    }
}

double
RunLength::GetLongestDuration(const ScenarioPoint& point)
{
    double longest = 0;
    for (const auto& [key, seconds] : point.Get<RunLength>().m_durations)
    {
        longest = std::max(longest, seconds);
    }
    return std::min(longest, point.GetTime("timeLimit").GetSeconds());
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
    for (const auto& [key, seconds] : point.Get<RunLength>().m_durations)
    {
        if (point.FindWritten(key) && seconds >= point.GetTime("timeLimit").GetSeconds())
        {
            point.Warn(DiagnosticCode::CUT_OFF,
                       key,
                       "the run ends earlier, at timeLimit: " + point.GetText("timeLimit"));
        }
    }
}

std::vector<std::optional<Diagnostic>>
RunLength::FindLateFaults(const ScenarioPoint& point)
{
    const auto faults = point.GetEntries("faults");
    std::multimap<double, std::size_t> byStart; // [s]
    for (std::size_t place = 0; place < faults.size(); ++place)
    {
        if (faults[place].Find("at"))
        {
            byStart.emplace(faults[place].GetTime("at").GetSeconds(), place);
        }
    }
    std::vector<std::optional<Diagnostic>> errors(faults.size());
    const auto& length = point.Get<RunLength>();
    const double limit = point.GetTime("timeLimit").GetSeconds();
    double delay = 0; // [s] by which earlier faults may put the end off
    double waits = 0; // [s] for nodes that are still down at the end
    for (const auto& [at, place] : byStart)
    {
        const auto& fault = faults[place];
        const auto refuse = [&](const std::string& reason, const std::string& remedy) {
            errors[place] = Diagnostic::Because(DiagnosticCode::LATE_FAULT,
                                                fault.GetLocation("at"),
                                                fault.GetName("at"),
                                                "the run ends before this fault, " + reason,
                                                "choose an earlier time, or " + remedy);
            errors[place]->value = fault.GetText("at");
        };
        // The clock of a fault without a node also counts the time that a ledger takes to start.
        const bool countsStart = !fault.Find("node") && length.m_hasStart;
        const double end = length.m_longestLoad + length.m_overrun + delay +
                           (countsStart ? length.m_waits : waits);
        if (at >= limit && (limit <= end || length.m_loadKey.empty()))
        {
            refuse("at timeLimit: " + point.GetText("timeLimit"), "raise timeLimit");
        }
        else if (at > end && !length.m_loadKey.empty())
        {
            refuse("because its load ends within about " +
                       quantity::FormatNumber(std::ceil(length.m_longestLoad)) + "s",
                   "extend " + length.m_loadKey);
        }
        else
        {
            const bool ends = !ReadFaultEnd(fault).IsZero();
            const double until = ends ? ReadFaultEnd(fault).GetSeconds() : at;
            delay += until - at;
            waits = !ends || until >= length.m_longestLoad ? length.m_waits : waits;
        }
    }
    return errors;
}

void
RunLength::WarnOfSamples(ScenarioPoint& point, double servers, double rate)
{
    constexpr double MOST_ROWS = 500'000; // about 50 MB in the run's table and the merged one
    // Each piece of work has a sample, and the idle time before it has another.
    const double rows = servers * GetLongestDuration(point) *
                        std::min(1 / point.GetTime("results.interval").GetSeconds(), 2 * rate);
    if (rows > MOST_ROWS)
    {
        point.Warn(DiagnosticCode::LARGE_TABLE,
                   "results.interval",
                   "resources.csv may get about " + quantity::FormatNumber(std::round(rows)) +
                       " rows",
                   "a longer interval makes it smaller");
    }
}

} // namespace iotledger
} // namespace ns3
