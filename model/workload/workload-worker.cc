/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "workload-worker.h"

#include "ns3/freezer.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

WorkloadWorker::WorkloadWorker(const RateControlSpec& spec, RateContext context, Settings settings)
    : m_context(std::move(context)),
      m_settings(std::move(settings)),
      m_controller(RateController::Create(spec, m_context, m_context.statistics->GetStart()))
{
}

void
WorkloadWorker::Start()
{
    m_sending = true;
    Loop();
}

void
WorkloadWorker::Stop()
{
    m_stopped = true;
    m_sleep.Cancel();
    m_sleep = EventId();     // its event holds this
    m_settings = Settings(); // what it calls may hold this
}

const TransactionStatistics&
WorkloadWorker::GetStatistics() const
{
    return *m_context.statistics;
}

bool
WorkloadWorker::HasMore() const
{
    return m_context.txNumber > 0 ? m_context.statistics->GetSubmitted() < m_context.txNumber
                                  : Simulator::Now() < GetEnd();
}

Time
WorkloadWorker::GetEnd() const
{
    return m_context.statistics->GetStart() + m_context.txDuration;
}

void
WorkloadWorker::Loop()
{
    if (HasMore())
    {
        Follow(m_controller->Decide(Simulator::Now()));
    }
    else
    {
        StopSending();
    }
}

void
WorkloadWorker::Follow(RateDecision decision)
{
    const Ptr<WorkloadWorker> self(this);
    const auto wait = [&](Time duration) {
        m_sleep = Simulator::Schedule(duration, [self] { self->TakeTurn(); });
    };
    switch (decision.kind)
    {
    case RateDecision::Kind::NOW:
        TakeTurn();
        break;
    case RateDecision::Kind::AT_ONCE:
        m_controller->BeforeSend(Simulator::Now());
        m_sleep = Simulator::ScheduleNow([self] { self->Send(); });
        break;
    case RateDecision::Kind::SLEEP:
        wait(std::max(decision.time, m_settings.shortestSleep));
        break;
    case RateDecision::Kind::UNTIL:
        if (m_context.txNumber == 0 && decision.time >= GetEnd())
        {
            StopSending();
            break;
        }
        wait(std::max(decision.time - Simulator::Now(), Time(0)));
        break;
    case RateDecision::Kind::COMPLETION:
        m_awaiting = true;
        break;
    }
}

void
WorkloadWorker::TakeTurn()
{
    m_controller->BeforeSend(Simulator::Now());
    const auto loop = m_settings.loop; // Stop, which may be called meanwhile, drops it
    loop(m_settings.loopTime, [self = Ptr<WorkloadWorker>(this)] { self->Send(); });
}

void
WorkloadWorker::Send()
{
    if (m_stopped)
    {
        return;
    }
    if (const auto callModule = m_settings.callModule) // as above
    {
        callModule();
    }
    else
    {
        const uint64_t first = m_context.statistics->GetSubmitted();
        const uint32_t count = m_settings.txPerTurn;
        const auto ended = BeginTurn(count);
        const auto submit = m_settings.submit; // as above
        for (uint64_t index = first; index < first + count; ++index)
        {
            m_context.statistics->Submit();
            submit(index, ended);
        }
    }
    if (!m_stopped)
    {
        Loop();
    }
}

std::function<void(bool)>
WorkloadWorker::CountTransactions(uint32_t count)
{
    if (m_stopped)
    {
        return nullptr;
    }
    auto ended = BeginTurn(count);
    for (uint32_t i = 0; i < count; ++i)
    {
        m_context.statistics->Submit();
    }
    return ended;
}

std::function<void(bool)>
WorkloadWorker::BeginTurn(uint32_t count)
{
    const uint64_t first = m_context.statistics->GetSubmitted();
    const auto turn = std::make_shared<Turn>(Turn{first, Simulator::Now(), count, {}});
    return [self = Ptr<WorkloadWorker>(this), turn](bool isSuccess) {
        turn->outcomes.push_back({Simulator::Now(), isSuccess});
        if (--turn->unfinished == 0)
        {
            self->FinishTurn(*turn);
        }
    };
}

void
WorkloadWorker::FinishTurn(const Turn& turn)
{
    if (m_stopped)
    {
        return;
    }
    for (const auto& outcome : turn.outcomes)
    {
        m_context.statistics->Finish(turn.created, outcome.finished, outcome.isSuccess);
    }
    for (std::size_t i = 0; i < turn.outcomes.size(); ++i)
    {
        m_controller->AfterEnd(turn.first + i);
    }
    if (m_awaiting)
    {
        const Freezer::Scope ofRun; // not the client whose transaction has ended
        m_awaiting = false;
        Loop();
    }
    else
    {
        EndIfDone();
    }
}

void
WorkloadWorker::StopSending()
{
    m_sleep.Cancel();
    m_awaiting = false;
    m_sending = false;
    EndIfDone();
}

void
WorkloadWorker::EndIfDone()
{
    if (!m_sending && !m_stopped && m_context.statistics->GetUnfinished() <= 0)
    {
        End();
    }
}

void
WorkloadWorker::End()
{
    if (m_stopped)
    {
        return;
    }
    m_context.statistics->Stop();
    m_controller->End();
    const auto ended = m_settings.ended;
    Stop();
    ended();
}

} // namespace iotledger
} // namespace ns3
