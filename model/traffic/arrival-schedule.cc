/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "arrival-schedule.h"

#include "ns3/abort.h"
#include "ns3/string.h"

#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(ArrivalSchedule);

namespace
{

Time
Scale(Time time, double factor)
{
    return NanoSeconds(static_cast<int64_t>(factor * static_cast<double>(time.GetNanoSeconds())));
}

} // namespace

TypeId
ArrivalSchedule::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::ArrivalSchedule")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<ArrivalSchedule>()
            .AddAttribute("Arrivals",
                          "Arrival process of the messages or requests: periodic, poisson, bursts "
                          "or recorded. The value can also name a plug-in that generates the "
                          "arrival times.",
                          StringValue("periodic"),
                          MakeStringAccessor(&ArrivalSchedule::m_arrivals),
                          MakeStringChecker())
            .AddAttribute("Interval",
                          "Time between a node's consecutive messages or requests. With poisson "
                          "arrivals, this value is the mean. With bursts, it is the spacing within "
                          "a burst.",
                          TimeValue(Seconds(10)),
                          MakeTimeAccessor(&ArrivalSchedule::m_interval),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("Jitter",
                          "With periodic arrivals, each message or request is delayed by a "
                          "uniformly random time up to this value.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&ArrivalSchedule::m_jitter),
                          MakeTimeChecker(Time()))
            .AddAttribute("BurstLength",
                          "Mean duration of a burst (only with `arrivals: bursts`).",
                          TimeValue(Minutes(1)),
                          MakeTimeAccessor(&ArrivalSchedule::m_burstLength),
                          MakeTimeChecker(MicroSeconds(1)))
            .AddAttribute("Pause",
                          "Mean pause between two bursts (only with `arrivals: bursts`).",
                          TimeValue(Minutes(9)),
                          MakeTimeAccessor(&ArrivalSchedule::m_pause),
                          MakeTimeChecker(Time()))
            .AddTraceSource("BurstDrawn",
                            "The next message begins a burst",
                            MakeTraceSourceAccessor(&ArrivalSchedule::m_burstDrawn),
                            "ns3::iotledger::ArrivalSchedule::TimeTracedCallback")
            .AddTraceSource("GapGiven",
                            "A plug-in has given the time of the next message",
                            MakeTraceSourceAccessor(&ArrivalSchedule::m_gapGiven),
                            "ns3::iotledger::ArrivalSchedule::TimeTracedCallback");
    return tid;
}

ArrivalSchedule::ArrivalSchedule()
    : m_random(CreateObject<UniformRandomVariable>())
{
}

void
ArrivalSchedule::SetTimes(std::vector<Time> times)
{
    m_times = std::move(times);
}

void
ArrivalSchedule::SetSource(std::function<Time()> next)
{
    m_source = std::move(next);
}

double
ArrivalSchedule::GetBurstRate(Time interval, Time burstLength, Time pause)
{
    // A burst begins with a message, and goes on to the next with the probability exp(-ratio).
    const double ratio = interval.GetSeconds() / burstLength.GetSeconds();
    const double messages = -1 / std::expm1(-ratio);
    return messages / (burstLength.GetSeconds() + pause.GetSeconds());
}

int64_t
ArrivalSchedule::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return STREAMS;
}

Time
ArrivalSchedule::Next()
{
    if (m_source)
    {
        return NextFromSource();
    }
    if (m_arrivals == "periodic")
    {
        return NextPeriodic();
    }
    if (m_arrivals == "recorded")
    {
        return m_count < m_times.size() ? m_times[m_count++] : Time::Max();
    }
    NS_ABORT_MSG_IF(m_arrivals != "poisson" && m_arrivals != "bursts",
                    "ArrivalSchedule::Arrivals is '"
                        << m_arrivals << "', expected periodic, poisson, bursts or recorded");
    return m_arrivals == "poisson" ? m_next += Draw(m_interval) : NextInBurst();
}

Time
ArrivalSchedule::NextFromSource()
{
    const Time due = m_source();
    if (due != Time::Max())
    {
        m_gapGiven(due - std::exchange(m_next, due));
    }
    return due;
}

Time
ArrivalSchedule::NextPeriodic()
{
    m_next += m_count++ == 0 ? Scale(m_interval, m_random->GetValue(0, 1)) : m_interval;
    return m_jitter.IsZero() ? m_next : m_next + Scale(m_jitter, m_random->GetValue(0, 1));
}

Time
ArrivalSchedule::NextInBurst()
{
    if (m_count++ > 0)
    {
        m_next += m_interval;
    }
    else if (Scale(m_burstLength + m_pause, m_random->GetValue(0, 1)) < m_burstLength)
    {
        // A random instant finds a burst whose age and whose rest are both exponentially
        // distributed, with the mean of a whole burst.
        m_next = m_interval - Draw(m_burstLength) % m_interval;
        m_burstEnd = Draw(m_burstLength);
    }
    if (m_next >= m_burstEnd)
    {
        m_next = m_burstEnd + Draw(m_pause);
        m_burstEnd = m_next + Draw(m_burstLength);
        m_burstDrawn(m_next);
    }
    return m_next;
}

Time
ArrivalSchedule::Draw(Time mean)
{
    // Knuth, The Art of Computer Programming 2, section 3.4.1 D.
    return Scale(mean, -std::log(1 - m_random->GetValue(0, 1)));
}

} // namespace iotledger
} // namespace ns3
