/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "strand.h"

#include "ns3/abort.h"
#include "ns3/log.h"
#include "ns3/pointer.h"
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
    if (m_busy)
    {
        m_queue.push_back({duration, std::move(done)});
        GetLoad().wait += duration;
    }
    else
    {
        Start(duration, std::move(done));
    }
}

void
Strand::Start(Time duration, Executor::Task&& done)
{
    NS_ABORT_MSG_IF(!m_executor, "Strand: attribute Executor must be set before work is submitted");
    m_busy = true;
    m_started = Simulator::Now();
    m_done.swap(done);
    m_executor->Submit(duration, [this] { Finish(); }); // see m_isBound
}

void
Strand::Finish()
{
    // The strand stays busy during the callback, so tasks submitted there queue behind the others.
    if (const Executor::Task done = std::exchange(m_done, nullptr); done)
    {
        done();
    }
    m_busy = false;
    if (!m_executor) // it was disposed of
    {
        return;
    }
    GetLoad().busy += Simulator::Now() - m_started;
    if (!m_queue.empty())
    {
        Work next = std::move(m_queue.front());
        m_queue.pop_front();
        GetLoad().wait -= next.duration;
        Start(next.duration, std::move(next.done));
    }
}

ResourceLoad&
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

std::size_t
Strand::GetQueueLength() const
{
    return m_queue.size();
}

Ptr<Executor>
Strand::GetExecutor() const
{
    return m_executor;
}

} // namespace iotledger
} // namespace ns3
