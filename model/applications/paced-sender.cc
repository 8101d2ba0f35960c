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
                      MakeTimeAccessor(&PacedSender::m_interval),
                      MakeTimeChecker(Time()))
        .AddAttribute("Arrivals",
                      "The arrival process: periodic, poisson, bursts or recorded.",
                      StringValue("periodic"),
                      MakeStringAccessor(&PacedSender::m_arrivals),
                      MakeStringChecker())
        .AddAttribute("Jitter",
                      "Maximum random delay of each periodic arrival.",
                      TimeValue(Time()),
                      MakeTimeAccessor(&PacedSender::m_jitter),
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

void
PacedSender::StartSending(std::function<void(uint32_t number)> send)
{
    if (!std::exchange(m_mayStart, false) || m_interval.IsZero())
    {
        return;
    }
    m_schedule->SetAttribute("Interval", TimeValue(m_interval));
    m_schedule->SetAttribute("Arrivals", StringValue(m_arrivals));
    m_schedule->SetAttribute("Jitter", TimeValue(m_jitter));
    m_send = std::move(send);
    m_begin = Simulator::Now();
    PlanNext();
}

void
PacedSender::StopSending()
{
    m_mayStart = false;
    m_next.Cancel();
}

void
PacedSender::PlanNext()
{
    const Time due = m_schedule->Next();
    if (due == Time::Max() || (m_maxCount > 0 && m_count >= m_maxCount))
    {
        return;
    }
    m_next.Set(std::max(m_begin + due - Simulator::Now(), Time()), [this] {
        const uint32_t number = m_count++;
        PlanNext();
        m_send(number);
    });
}

} // namespace iotledger
} // namespace ns3
