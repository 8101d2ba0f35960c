/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "radio.h"

#include "ns3/double.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(Radio);

TypeId
Radio::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::Radio")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<Radio>()
            .AddAttribute("Jitter",
                          "Standard deviation of the link's one-way delay. Jitter does not change "
                          "the mean delay.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&Radio::m_jitter),
                          MakeTimeChecker(Time(), Hours(1)))
            .AddAttribute(
                "Duty",
                "Duty cycle: the fraction of time in which the node may transmit. The node pauses "
                "after each packet to stay within this limit.",
                DoubleValue(1),
                MakeDoubleAccessor(&Radio::m_duty),
                MakeDoubleChecker<double>(0.001, 1))
            .AddAttribute("WakeTime",
                          "Wake-up time of the node's radio: how long packets are delayed if the "
                          "radio is asleep.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&Radio::m_wakeTime),
                          MakeTimeChecker(Time(), Hours(1)))
            .AddAttribute("SleepAfter",
                          "Idle time after which the node's radio goes to sleep. 0: the radio "
                          "never sleeps.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&Radio::m_sleepAfter),
                          MakeTimeChecker(Time(), Hours(24)))
            .AddTraceSource("Used",
                            "The node sends or receives",
                            MakeTraceSourceAccessor(&Radio::m_used),
                            "ns3::iotledger::Radio::UsedCallback")
            .AddTraceSource("Woken",
                            "The radio leaves its sleep",
                            MakeTraceSourceAccessor(&Radio::m_woken),
                            "ns3::iotledger::Radio::WokenCallback");
    return tid;
}

void
Radio::SetRandom(Ptr<RandomVariableStream> normal)
{
    m_normal = std::move(normal);
}

Time
Radio::GetSleepAfter() const
{
    return m_sleepAfter;
}

Time
Radio::Wake(Direction direction, Time at)
{
    if (!m_sleepAfter.IsZero() && at >= m_awakeUntil)
    {
        m_awakeFrom = at + m_wakeTime;
        m_awakeUntil = m_awakeFrom + m_sleepAfter;
        m_woken(at);
    }
    return std::max({at, m_awakeFrom, direction == UP ? m_silentUntil : at});
}

Time
Radio::Carry(Direction direction, Time begin, Time duration, Time mean, uint32_t packets)
{
    Time delay = mean;
    if (!m_jitter.IsZero() && !mean.IsZero())
    {
        // Of the delay's logarithm, such that the delay has this mean and deviation.
        const double variance = std::log1p(std::pow(m_jitter.GetDouble() / mean.GetDouble(), 2));
        const double spacing = duration.GetSeconds() / packets;
        double latest = 0; // [s] after the last packet has left
        for (uint32_t behind = 0; behind < packets; ++behind)
        {
            const double factor =
                std::exp(std::sqrt(variance) * m_normal->GetValue() - variance / 2);
            latest = std::max(latest, mean.GetSeconds() * factor - behind * spacing);
        }
        delay = Seconds(latest);
    }
    const Time end = begin + duration;
    Time& arrival = m_arrivals[direction];
    arrival = std::max(arrival, end + delay);
    if (direction == UP)
    {
        m_silentUntil = end + GetPause(duration);
        Use(begin, end);
    }
    else
    {
        Use(arrival - duration, arrival);
    }
    return arrival - end;
}

Time
Radio::GetPause(Time duration) const
{
    return m_duty == 1 ? Time() : Seconds(duration.GetSeconds() * (1 / m_duty - 1));
}

void
Radio::Acknowledge(Direction direction, Time latency)
{
    const Time at = std::max(Simulator::Now(), m_arrivals[direction == UP ? DOWN : UP]) + latency;
    Use(at, at);
}

void
Radio::Use(Time begin, Time end)
{
    m_awakeUntil = std::max(m_awakeUntil, end + m_sleepAfter);
    m_used(begin, end);
}

} // namespace iotledger
} // namespace ns3
