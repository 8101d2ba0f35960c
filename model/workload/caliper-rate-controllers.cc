/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caliper-rate-controllers.h"

#include "ns3/abort.h"
#include "ns3/assert.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
GetPath(const RateControlSpec& spec, const RateContext& context)
{
    return raterecording::FillTemplate(spec.GetText("pathTemplate"), context.round, context.worker);
}

} // namespace

FixedRateController::FixedRateController(const RateControlSpec& spec, const RateContext& context)
    : m_statistics(context.statistics),
      m_gap(1000 * context.workers / spec.GetNumber("tps"))
{
}

RateDecision
FixedRateController::Decide(Time now)
{
    const double elapsed = (now - m_statistics->GetStart()).GetSeconds() * 1000;
    return RateDecision::Sleep(m_gap * m_statistics->GetSubmitted() - elapsed);
}

LinearRateController::LinearRateController(const RateControlSpec& spec, const RateContext& context)
    : m_statistics(context.statistics),
      m_isTimed(context.txNumber == 0),
      m_firstGap(1000 * context.workers / spec.GetNumber("startingTps"))
{
    const double length =
        m_isTimed ? context.txDuration.GetSeconds() * 1000 : static_cast<double>(context.txNumber);
    m_gradient = (1000 * context.workers / spec.GetNumber("finishingTps") - m_firstGap) / length;
}

RateDecision
LinearRateController::Decide(Time now)
{
    constexpr double LONGEST_SKIPPED = 5; // [ms]
    const double position = m_isTimed ? (now - m_statistics->GetStart()).GetSeconds() * 1000
                                      : static_cast<double>(m_statistics->GetSubmitted());
    const double gap = m_firstGap + position * m_gradient;
    return gap > LONGEST_SKIPPED ? RateDecision::Sleep(gap) : RateDecision::Now();
}

ZeroRateController::ZeroRateController(const RateContext& context)
    : m_duration(context.txDuration)
{
}

RateDecision
ZeroRateController::Decide(Time)
{
    return RateDecision::Sleep(m_duration.GetSeconds() * 1000);
}

PoissonRateController::PoissonRateController(const RateControlSpec& spec,
                                             const RateContext& context,
                                             Time now)
    : m_draw(context.draw),
      m_mean(context.workers / spec.GetNumber("tps")),
      m_next(now)
{
    NS_ASSERT_MSG(m_draw, "poisson needs what it draws from");
}

RateDecision
PoissonRateController::Decide(Time)
{
    constexpr double LONGEST = 1e8; // [s] longer than any run, and a Time holds it
    m_next += Seconds(std::min(m_draw() * m_mean, LONGEST));
    return RateDecision::Until(m_next);
}

RecordRateController::RecordRateController(const RateControlSpec& spec,
                                           const RateContext& context,
                                           Time now)
    : m_context(context),
      m_recorded(RateController::Create(spec.controllers.front(), context, now)),
      m_path(GetPath(spec, context)),
      m_format(spec.GetText("outputFormat")),
      m_recording(context.txNumber, 0)
{
}

RateDecision
RecordRateController::Decide(Time now)
{
    return m_recorded->Decide(now);
}

void
RecordRateController::BeforeSend(Time now)
{
    m_recorded->BeforeSend(now);
    const uint64_t index = m_context.statistics->GetSubmitted();
    m_recording.resize(std::max<std::size_t>(m_recording.size(), index + 1));
    m_recording[index] = (now - m_context.statistics->GetStart()).GetMilliSeconds();
}

void
RecordRateController::AfterEnd(uint64_t number)
{
    m_recorded->AfterEnd(number);
}

void
RecordRateController::End()
{
    m_recorded->End();
    m_context.recordings->Put(m_path, m_format, std::move(m_recording));
}

ReplayRateController::ReplayRateController(const RateControlSpec& spec, const RateContext& context)
    : m_statistics(context.statistics),
      m_defaultSleepTime(spec.GetNumber("defaultSleepTime"))
{
    if (const RateRecording* recording = context.recordings->Find(GetPath(spec, context)))
    {
        m_recording = *recording;
    }
}

RateDecision
ReplayRateController::Decide(Time now)
{
    constexpr double LONGEST_SKIPPED = 5; // [ms]
    const uint64_t index = m_statistics->GetSubmitted();
    if (index >= m_recording.size())
    {
        return RateDecision::Sleep(m_defaultSleepTime);
    }
    const double wait = m_recording[index] - (now - m_statistics->GetStart()).GetSeconds() * 1000;
    return wait > LONGEST_SKIPPED ? RateDecision::Sleep(wait) : RateDecision::Now();
}

FixedLoadController::FixedLoadController(const RateControlSpec& spec, const RateContext& context)
    : m_statistics(context.statistics),
      m_startGap(1000 * context.workers / spec.GetNumber("startTps")),
      m_target(spec.GetNumber("transactionLoad") / context.workers)
{
}

RateDecision
FixedLoadController::Decide(Time)
{
    if (m_statistics->GetFinished() == 0)
    {
        return RateDecision::Sleep(m_startGap);
    }
    const double excess = m_statistics->GetUnfinished() - m_target;
    if (excess < 0)
    {
        return RateDecision::Now();
    }
    // Within composite-rate, what has finished may all be of the controller before; then Caliper
    // divides 0 by 0 and sleeps for its shortest time.
    const auto latency = m_statistics->GetMeanLatency();
    return RateDecision::Sleep(latency ? excess * latency->GetSeconds() * 1000 : 0);
}

FixedFeedbackRateController::FixedFeedbackRateController(const RateControlSpec& spec,
                                                         const RateContext& context)
    : m_statistics(context.statistics),
      m_gap(1000 * context.workers / spec.GetNumber("tps")),
      m_backOffTime(spec.GetNumber("sleepTime")),
      m_load(spec.GetNumber("transactionLoad") / context.workers)
{
}

RateDecision
FixedFeedbackRateController::Decide(Time now)
{
    constexpr double LONGEST_SKIPPED = 5; // [ms]
    constexpr uint32_t MOST_FRUITLESS = 30;
    if (m_statistics->GetSubmitted() < m_load || m_statistics->GetFinished() == 0 || !IsLoaded())
    {
        return RateDecision::Now();
    }
    if (const double lead = GetLead(now) + m_backedOff; lead > LONGEST_SKIPPED)
    {
        return RateDecision::Sleep(lead);
    }
    const double backOff = m_statistics->GetSuccessful().count == 0
                               ? std::min(++m_fruitless, MOST_FRUITLESS) * m_backOffTime
                               : GetBackOff();
    m_backedOff += backOff;
    return backOff > 0 ? RateDecision::Sleep(backOff) : RateDecision::Now();
}

double
FixedFeedbackRateController::GetLead(Time now) const
{
    const double elapsed = (now - m_statistics->GetStart()).GetSeconds() * 1000;
    return m_gap * m_statistics->GetSubmitted() - elapsed;
}

double
FixedFeedbackRateController::GetBackOff() const
{
    constexpr double MOST_LOADS = 10;
    return std::min(std::floor(m_statistics->GetUnfinished() / m_load), MOST_LOADS) * m_backOffTime;
}

bool
FixedFeedbackRateController::IsLoaded() const
{
    return m_statistics->GetUnfinished() >= m_load / 2;
}

RateDecision
DocumentedFeedbackRateController::Decide(Time now)
{
    if (!IsLoaded())
    {
        return RateDecision::Sleep(GetLead(now));
    }
    const double backOff = GetBackOff();
    return backOff > 0 ? RateDecision::Sleep(backOff) : RateDecision::Now();
}

MaximumRateController::MaximumRateController(const RateControlSpec& spec,
                                             const RateContext& context)
    : m_statistics(context.statistics),
      m_sampleInterval(Seconds(spec.GetNumber("sampleInterval"))),
      m_rate(spec.GetNumber("tps") / context.workers),
      m_step(spec.GetNumber("step") / context.workers)
{
}

RateDecision
MaximumRateController::Decide(Time now)
{
    if (m_statistics->GetFinished() > 0)
    {
        m_update = m_update.value_or(now);
        if (now - *m_update >= m_sampleInterval)
        {
            Adapt();
            m_update = now;
        }
    }
    return RateDecision::Sleep(1000 / m_rate);
}

double
MaximumRateController::GetRate() const
{
    return m_rate;
}

void
MaximumRateController::Adapt()
{
    constexpr double SMALLEST_HALVED = 0.2; // [1/s]
    const uint64_t completed =
        m_statistics->GetSuccessful().count + m_statistics->GetFailed().count;
    const Time latency = m_statistics->GetTotalLatency();
    // Not a number when nothing has completed; as such it compares as no rise, now and next time.
    const double observed = (completed - m_completed) / (latency - m_latency).GetSeconds();
    if (observed - m_observed > 0)
    {
        m_rate += m_step;
    }
    else
    {
        m_rate -= m_step;
        m_step = m_step > SMALLEST_HALVED ? m_step / 2 : m_step;
    }
    m_observed = observed;
    m_completed = completed;
    m_latency = latency;
}

ClosedLoopController::ClosedLoopController(const RateControlSpec& spec, const RateContext& context)
    : m_statistics(context.statistics)
{
    const auto slots = static_cast<uint64_t>(spec.GetNumber("slots"));
    m_slots = slots / context.workers + (context.worker < slots % context.workers ? 1 : 0);
}

RateDecision
ClosedLoopController::Decide(Time)
{
    return m_statistics->GetSubmitted() < m_ended + m_slots ? RateDecision::AtOnce()
                                                            : RateDecision::Completion();
}

void
ClosedLoopController::AfterEnd(uint64_t)
{
    ++m_ended;
}

CompositeRateController::CompositeRateController(const RateControlSpec& spec,
                                                 const RateContext& context,
                                                 Time now)
    : m_context(context)
{
    const double sum = std::accumulate(spec.weights.begin(), spec.weights.end(), 0.0);
    double shares = 0;
    for (std::size_t i = 0; i < spec.controllers.size(); ++i)
    {
        const double share = spec.weights[i] / sum;
        if (share > 0)
        {
            shares += share;
            AddPart(spec.controllers[i], share, shares);
        }
    }
    NS_ABORT_MSG_IF(m_parts.empty(), "composite-rate needs a controller with a weight above 0");
    StartPart(now);
}

void
CompositeRateController::AddPart(const RateControlSpec& spec, double share, double shareUpToIt)
{
    Part part;
    part.spec = spec;
    part.context = m_context;
    part.context.statistics = std::make_shared<TransactionStatistics>();
    m_context.statistics->AddPart(part.context.statistics);
    if (m_context.txNumber > 0)
    {
        part.context.txNumber = static_cast<uint64_t>(m_context.txNumber * share);
        part.lastIndex = static_cast<uint64_t>(m_context.txNumber * shareUpToIt);
    }
    else
    {
        const double duration = m_context.txDuration.GetSeconds();
        part.context.txDuration = Seconds(std::floor(duration * share));
        part.end = MilliSeconds(static_cast<uint64_t>(duration * 1000 * shareUpToIt));
    }
    m_parts.push_back(std::move(part));
}

RateDecision
CompositeRateController::Decide(Time now)
{
    if (m_active + 1 < m_parts.size() && IsTurnOver(now))
    {
        EndPart();
        ++m_active;
        StartPart(now);
    }
    return m_parts[m_active].controller->Decide(now);
}

void
CompositeRateController::BeforeSend(Time now)
{
    m_parts[m_active].controller->BeforeSend(now);
}

void
CompositeRateController::AfterEnd(uint64_t number)
{
    const Part& part = m_parts[m_active];
    if (number >= part.first) // else it was sent in another's turn
    {
        part.controller->AfterEnd(number - part.first);
    }
}

void
CompositeRateController::End()
{
    EndPart();
}

bool
CompositeRateController::IsTurnOver(Time now) const
{
    const Part& part = m_parts[m_active];
    const auto& statistics = *m_context.statistics;
    return m_context.txNumber > 0 ? statistics.GetSubmitted() > part.lastIndex
                                  : now - statistics.GetStart() >= part.end;
}

void
CompositeRateController::StartPart(Time now)
{
    Part& part = m_parts[m_active];
    part.context.statistics->Start(now);
    part.first = m_context.statistics->GetSubmitted();
    part.controller = RateController::Create(part.spec, part.context, now);
}

void
CompositeRateController::EndPart()
{
    m_parts[m_active].context.statistics->Stop();
    m_parts[m_active].controller->End();
}

} // namespace iotledger
} // namespace ns3
