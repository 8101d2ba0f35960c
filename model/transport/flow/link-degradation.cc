/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "link-degradation.h"

#include <cmath>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

double
GetBytesPerStep(const DataRate& rate)
{
    return static_cast<double>(rate.GetBitRate()) / 8 / Seconds(1).GetDouble();
}

} // namespace

DegradationTimeline::DegradationTimeline(const std::vector<LinkDegradation>& degradations)
{
    std::set<Time> ends{Time::Max()};
    for (const auto& one : degradations)
    {
        ends.insert(one.end);
    }
    for (const Time& end : ends)
    {
        LinkDegradation all{Time(), 0, std::nullopt, end};
        for (const auto& one : degradations)
        {
            if (one.end >= end)
            {
                all.delay += one.delay;
                all.loss += (1 - all.loss) * one.loss;
                all.maxRate = all.maxRate ? one.Limit(*all.maxRate) : one.maxRate;
            }
        }
        m_phases.push_back(all);
    }
}

const LinkDegradation&
DegradationTimeline::At(Time time) const
{
    const auto lasts = [&time](const LinkDegradation& phase) { return phase.end > time; };
    return *std::find_if(m_phases.begin(), m_phases.end() - 1, lasts);
}

double
DegradationTimeline::CountBytes(DataRate rate, Time begin, Time end) const
{
    double bytes = 0;
    while (begin < end)
    {
        const auto& phase = At(begin);
        const Time next = std::min(phase.end, end);
        bytes += (next - begin).GetDouble() * GetBytesPerStep(phase.Limit(rate));
        begin = next;
    }
    return bytes;
}

Time
DegradationTimeline::GetEnd(DataRate rate, Time begin, double bytes) const
{
    while (At(begin).end < Time::Max())
    {
        const Time next = At(begin).end;
        const double room = CountBytes(rate, begin, next);
        if (bytes <= room)
        {
            break;
        }
        bytes -= room;
        begin = next;
    }
    return begin + TimeStep(std::llround(bytes / GetBytesPerStep(At(begin).Limit(rate))));
}

} // namespace iotledger
} // namespace ns3
