/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "paced-sender.h"

#include "ns3/pointer.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

TypeId
PacedSender::AddPacing(TypeId tid)
{
    return tid
        .AddAttribute("Interval",
                      "Mean time between two messages or transactions. 0: the application sends "
                      "only when your program tells it to.",
                      TimeValue(Seconds(1)),
                      MakeTimeAccessor(&PacedSender::SetInterval, &PacedSender::GetInterval),
                      MakeTimeChecker(Time()))
        .AddAttribute("RandomInterval",
                      "A random variable for the time before each message or transaction [s]. It "
                      "overrides Arrivals, Jitter and a positive Interval. A negative value counts "
                      "as 0.",
                      PointerValue(),
                      MakePointerAccessor(&PacedSender::m_randomInterval),
                      MakePointerChecker<RandomVariableStream>())
        .AddAttribute("Arrivals",
                      "The arrival process: periodic, poisson, bursts or recorded.",
                      StringValue("periodic"),
                      MakeStringAccessor(&PacedSender::SetArrivals, &PacedSender::GetArrivals),
                      MakeStringChecker())
        .AddAttribute(
            "Jitter",
            "Maximum random delay of each periodic arrival.",
            TimeValue(Time()),
            MakeTimeAccessor(&PacedSender::SetArrivalJitter, &PacedSender::GetArrivalJitter),
            MakeTimeChecker(Time()))
        .AddAttribute("MaxCount",
                      "Maximum number of messages or transactions. 0: no limit.",
                      UintegerValue(0),
                      MakeUintegerAccessor(&PacedSender::m_maxCount),
                      MakeUintegerChecker<uint32_t>())
        .AddAttribute("Schedule",
                      "The schedule, which has the attributes BurstLength and Pause.",
                      TypeId::ATTR_GET,
                      PointerValue(),
                      MakePointerAccessor(&PacedSender::m_schedule),
                      MakePointerChecker<ArrivalSchedule>());
}

Ptr<ArrivalSchedule>
PacedSender::GetSchedule() const
{
    return m_schedule;
}

bool
PacedSender::HasBegun() const
{
    return m_send != nullptr;
}

int64_t
PacedSender::AssignPacingStreams(int64_t stream)
{
    int64_t taken = m_schedule->AssignStreams(stream);
    if (m_randomInterval)
    {
        m_randomInterval->SetStream(stream + taken++);
    }
    return taken;
}

void
PacedSender::SetInterval(Time interval)
{
    const bool wasManual = std::exchange(m_isManual, interval.IsZero());
    if (m_isManual)
    {
        m_next.Cancel();
        return;
    }
    m_schedule->SetAttribute("Interval", TimeValue(interval));
    if (wasManual && m_isSending)
    {
        m_begin = Simulator::Now() - m_lastDue; // the schedule goes on from now
        PlanNext();
    }
}

Time
PacedSender::GetInterval() const
{
    TimeValue interval;
    m_schedule->GetAttribute("Interval", interval);
    return m_isManual ? Time() : interval.Get();
}

void
PacedSender::SetArrivals(std::string arrivals)
{
    m_schedule->SetAttribute("Arrivals", StringValue(arrivals));
}

std::string
PacedSender::GetArrivals() const
{
    StringValue arrivals;
    m_schedule->GetAttribute("Arrivals", arrivals);
    return arrivals.Get();
}

void
PacedSender::SetArrivalJitter(Time jitter)
{
    m_schedule->SetAttribute("Jitter", TimeValue(jitter));
}

Time
PacedSender::GetArrivalJitter() const
{
    TimeValue jitter;
    m_schedule->GetAttribute("Jitter", jitter);
    return jitter.Get();
}

void
PacedSender::StartSending(std::function<void(uint32_t number)> send)
{
    if (!std::exchange(m_mayStart, false))
    {
        return;
    }
    if (m_randomInterval)
    {
        m_schedule->SetSource([random = m_randomInterval, due = Time()]() mutable {
            return due += Seconds(std::max(random->GetValue(), 0.0));
        });
    }
    m_send = std::move(send);
    m_isSending = true;
    m_begin = Simulator::Now();
    PlanNext();
}

void
PacedSender::StopSending()
{
    m_mayStart = false;
    m_isSending = false;
    m_next.Cancel();
}

void
PacedSender::PlanNext()
{
    const Time due = m_isManual ? Time::Max() : m_schedule->Next();
    if (due == Time::Max() || (m_maxCount > 0 && m_count >= m_maxCount))
    {
        return;
    }
    m_lastDue = due;
    m_next.Set(std::max(m_begin + due - Simulator::Now(), Time()), [this] {
        const uint32_t number = m_count++;
        PlanNext();
        m_send(number);
    });
}

} // namespace iotledger
} // namespace ns3
