/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "strand.h"

#include "ns3/abort.h"
#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"
#include "ns3/freezer.h"
#include "ns3/log.h"
#include "ns3/pointer.h"
#include "ns3/prefetch.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

NS_LOG_COMPONENT_DEFINE("Strand");
NS_OBJECT_ENSURE_REGISTERED(Strand);

TypeId
Strand::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::Strand")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddConstructor<Strand>()
            .AddAttribute("Executor",
                          "What runs the tasks: a machine, or a process on one.",
                          PointerValue(),
                          MakePointerAccessor(&Strand::SetExecutor, &Strand::GetExecutor),
                          MakePointerChecker<Executor>());
    return tid;
}

Strand::Strand() = default;

Strand::Strand(Ptr<Executor> executor)
    : m_executor(std::move(executor))
{
}

Strand::~Strand() = default;

void
Strand::SetExecutor(Ptr<Executor> executor)
{
    if (executor) // ns-3 sets the attribute to null after the constructor, whose executor stays
    {
        m_executor = std::move(executor);
        m_number = UINT32_MAX;
    }
}

void
Strand::DoDispose()
{
    DropCallbacks();
    m_executor = nullptr;
    Object::DoDispose();
}

void
Strand::Submit(Time duration, Executor::Task done)
{
    NS_LOG_FUNCTION(this << duration);
    if (!std::exchange(m_isBound, true))
    {
        Simulator::ScheduleDestroy(&Strand::DropCallbacks, Ptr<Strand>(this));
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->ComputeInTurn(done);
    }
    Freezer::Bind(done);
    if (m_state == State::IDLE)
    {
        m_done.swap(done);
        Start(duration);
    }
    else if (m_state == State::CALLING && m_queue.empty())
    {
        m_done.swap(done);
        m_next = duration;
        m_state = State::FOLLOWED;
    }
    else
    {
        m_queue.push_back({duration, std::move(done), DirectSimulator::GetSteps()});
        GetLoad().wait += duration;
    }
}

void
Strand::Start(const Time& duration)
{
    m_work += duration.GetTimeStep();
    NS_ABORT_MSG_IF(!m_executor, "Strand: attribute Executor must be set before work is submitted");
    m_state = State::RUNNING;
    m_started = DirectSimulator::GetSteps();
    m_executor->Submit(duration, [this] { Finish(); }); // see m_isBound
}

void
Strand::Finish()
{
    m_state = State::CALLING; // tasks that the callback submits queue behind the others
    if (const Executor::Task done = std::exchange(m_done, nullptr); done)
    {
        done();
    }
    const bool isFollowed = std::exchange(m_state, State::IDLE) == State::FOLLOWED;
    if (!m_executor) // it was disposed of
    {
        return;
    }
    GetLoad().busy += TimeStep(DirectSimulator::GetSteps() - m_started);
    if (isFollowed)
    {
        Start(m_next);
    }
    else if (!m_queue.empty())
    {
        const Time duration = m_queue.front().duration;
        m_done.swap(m_queue.front().done);
        m_executor->m_strandWaits +=
            static_cast<double>(DirectSimulator::GetSteps() - m_queue.front().queued);
        m_queue.pop_front();
        GetLoad().wait -= duration;
        Start(duration);
    }
}

inline ResourceLoad&
Strand::GetLoad()
{
    auto& loads = m_executor->m_strandLoads;
    if (m_number == UINT32_MAX)
    {
        m_number = static_cast<uint32_t>(loads.size());
        loads.emplace_back();
    }
    return loads[m_number];
}

void
Strand::DropCallbacks()
{
    m_isBound = false;
    // The callbacks are destroyed last, because what they own may call this object once more.
    const auto queue = std::exchange(m_queue, {});
    const auto done = std::exchange(m_done, nullptr);
    if (!queue.empty())
    {
        GetLoad().wait = Time();
    }
}

Time
Strand::GetWork() const
{
    return TimeStep(m_work);
}

std::size_t
Strand::GetQueueLength() const
{
    return m_queue.size() + (m_state == State::FOLLOWED ? 1 : 0);
}

void
Strand::PrefetchExecutor() const
{
    constexpr std::size_t EXECUTOR = 192; // [B] fetched of any kind; only speed depends on it
    Prefetch(PeekPointer(m_executor), EXECUTOR);
}

Ptr<Executor>
Strand::GetExecutor() const
{
    return m_executor;
}

} // namespace iotledger
} // namespace ns3
