/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-cpu.h"

#include "peer-runtime.h"

#include "ns3/direct-simulator.h"
#include "ns3/scale-time.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

GossipCpu::GossipCpu(const PeerRuntime& runtime)
    : m_runtime(runtime),
      m_thread(CreateObject<Strand>(runtime.environment.process))
{
}

GossipCpu::~GossipCpu()
{
    m_thread->Dispose(); // otherwise the process would keep the queue of a crashed peer
}

void
GossipCpu::Run(Time cost, std::function<void()> done)
{
    Count(cost);
    m_runtime.Run(cost, std::move(done));
}

void
GossipCpu::RunInTurn(Time cost, std::function<void()> done)
{
    m_usage.backlog += cost;
    auto finish = [this, cost, done = std::move(done), queued = GetNow()] {
        m_usage.thread += GetNow() - std::max(queued, m_finished);
        m_finished = GetNow();
        m_usage.backlog -= cost;
        Count(cost);
        done();
    };
    m_thread->Submit(cost, m_runtime.Guard(std::move(finish)));
}

void
GossipCpu::Count(Time cost)
{
    m_usage.cpu += cost;
}

void
GossipCpu::RunAsFluid(const TaskFlow& flow)
{
    Count(flow.work);
    m_flow = flow;
    m_flowEnd = GetNow() + flow.period;
    m_runtime.environment.process->SetFlow(flow);
}

GossipUsage
GossipCpu::GetUsage() const
{
    const auto& process = *m_runtime.environment.process;
    const Time waiting = process.GetFlowBacklog();
    Time coming;
    if (const Time left = m_flowEnd - GetNow(); left.IsStrictlyPositive())
    {
        coming = ScaleTime(m_flow.work, left.GetDouble() / m_flow.period.GetDouble());
    }
    const auto cores = static_cast<int64_t>(process.GetHost()->GetCores());
    return {m_usage.cpu - waiting - coming, m_usage.thread, m_usage.backlog + waiting / cores};
}

} // namespace iotledger
} // namespace ns3
