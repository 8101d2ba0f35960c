/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gossip-cpu.h"

#include "peer-runtime.h"

#include "ns3/direct-simulator.h"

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
GossipCpu::SetPutOff(Time cost)
{
    m_putOff = cost;
}

GossipUsage
GossipCpu::GetUsage() const
{
    return {m_usage.cpu, m_usage.thread, m_usage.backlog + m_putOff};
}

} // namespace iotledger
} // namespace ns3
