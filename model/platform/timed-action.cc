/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "timed-action.h"

#include "ns3/double.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <cmath>
#include <string>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(TimedAction);

TypeId
TimedAction::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::TimedAction")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<TimedAction>()
            .AddAttribute("ComputeTime",
                          "Mean CPU time that the device spends on each request, at the reference "
                          "CPU speed (hosts.*.speed = 1).",
                          TimeValue(Time()),
                          MakeTimeAccessor(&TimedAction::m_computeTime),
                          MakeTimeChecker(Time()))
            .AddAttribute("ActTime",
                          "Mean duration of the physical action that a request triggers, such as "
                          "opening a lock. The action follows computeTime and uses no CPU.",
                          TimeValue(Time()),
                          MakeTimeAccessor(&TimedAction::m_actTime),
                          MakeTimeChecker(Time()))
            .AddAttribute("Variation",
                          "Standard deviation of computeTime and actTime, as a fraction of their "
                          "means.",
                          DoubleValue(0),
                          MakeDoubleAccessor(&TimedAction::m_variation),
                          MakeDoubleChecker<double>(0, 10))
            .AddAttribute("AnswerBytes",
                          "Size of the return value in each response [B].",
                          UintegerValue(2),
                          MakeUintegerAccessor(&TimedAction::m_answerBytes),
                          MakeUintegerChecker<uint32_t>(0, 10'000'000));
    return tid;
}

TimedAction::TimedAction()
    : m_random(CreateObject<NormalRandomVariable>())
{
}

ServiceProvider::Handler
TimedAction::MakeHandler(Ptr<Executor> processor)
{
    return [self = Ptr<TimedAction>(this), processor](const PlatformRequest&,
                                                      const ServiceProvider::Respond& respond) {
        const Time rest = self->Draw(self->m_actTime);
        const std::string answer(self->m_answerBytes, 'x');
        const auto done = self->m_life->Bind([respond, answer] { respond(0, answer); });
        processor->Submit(self->Draw(self->m_computeTime),
                          [rest, done] { Simulator::Schedule(rest, done); });
    };
}

void
TimedAction::Crash()
{
    m_life.emplace();
}

void
TimedAction::Restart()
{
}

int64_t
TimedAction::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

/// @return a log-normally distributed time: its logarithm has the variance ln(1 + variation^2).
Time
TimedAction::Draw(Time mean) const
{
    const double variance = std::log1p(m_variation * m_variation);
    const double factor = std::exp(m_random->GetValue(-variance / 2, variance));
    return NanoSeconds(static_cast<int64_t>(factor * static_cast<double>(mean.GetNanoSeconds())));
}

} // namespace iotledger
} // namespace ns3
