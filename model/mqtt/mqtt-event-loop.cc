/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-event-loop.h"

#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

MqttEventLoop::MqttEventLoop(const MqttSessions& sessions,
                             Handlers handlers,
                             MqttDeliveryQueue::Handlers deliveries)
    : m_handlers(std::move(handlers)),
      m_deliveries(sessions, std::move(deliveries))
{
}

void
MqttEventLoop::SetStrand(Ptr<Strand> strand)
{
    m_strand = std::move(strand);
}

void
MqttEventLoop::Receive(Inbound inbound)
{
    const uint32_t slot = inbound.from.slot;
    if (slot >= m_waiting.size())
    {
        m_waiting.resize(slot + 1);
    }
    if (auto* causes = CauseObserver::Get())
    {
        causes->Enqueue({this, slot, inbound.arrived.GetTimeStep()});
    }
    auto& line = m_waiting[slot]++ == 0 ? m_inbox : m_behind[slot];
    line.push_back(std::move(inbound));
    Pump();
}

MqttDeliveryQueue&
MqttEventLoop::GetDeliveries()
{
    return m_deliveries;
}

Time
MqttEventLoop::GetWait() const
{
    Time oldest = Simulator::Now();
    for (const auto& inbound : m_inbox)
    {
        oldest = inbound.closed ? oldest : std::min(oldest, inbound.arrived);
    }
    return Simulator::Now() - oldest;
}

void
MqttEventLoop::Pump()
{
    while (m_task == Task::NONE && !m_isPaused &&
           (StartDelivery() || (!m_isPaused && StartRead())))
    {
    }
}

void
MqttEventLoop::SetPaused(bool isPaused)
{
    if (std::exchange(m_isPaused, isPaused) && !isPaused)
    {
        m_resumed = DirectSimulator::GetSteps();
    }
}

bool
MqttEventLoop::IsRoundOver() const
{
    return m_round == 0;
}

void
MqttEventLoop::Clear()
{
    m_inbox.clear();
    m_waiting.clear();
    m_behind.clear();
    m_round = 0;
    m_deliveries.Clear();
    m_task = Task::NONE;
    ++m_clearings;
}

void
MqttEventLoop::Flush()
{
    if (m_task == Task::DELIVERY)
    {
        Finish();
    }
    const Ptr<Strand> strand = std::exchange(m_strand, nullptr);
    while (StartDelivery())
    {
    }
    m_strand = strand;
    Clear();
}

bool
MqttEventLoop::StartDelivery()
{
    m_task = Task::DELIVERY; // Advance may report a dropped message, and its listener publish
    const bool hasDelivery = m_deliveries.Advance();
    const uint64_t comparisons = m_handlers.comparisonCost ? m_deliveries.TakeComparisons() : 0;
    if (!hasDelivery && comparisons == 0)
    {
        m_task = Task::NONE;
        return false;
    }
    Time cost = comparisons > 0 ? m_handlers.comparisonCost(comparisons) : Time();
    MqttBrokerTotals& totals = m_deliveries.GetTotals();
    totals.checkCosts += cost;
    if (hasDelivery)
    {
        const uint64_t bytes = m_deliveries.GetBytes().GetSize();
        cost += m_handlers.deliveryCost(m_deliveries.GetPublish(), bytes);
    }
    totals.deliveryCosts += cost;
    Run(hasDelivery ? Task::DELIVERY : Task::QUEUEING, cost);
    return true;
}

bool
MqttEventLoop::StartRead()
{
    if (m_inbox.empty())
    {
        return false;
    }
    m_round = (m_round > 0 ? m_round : m_inbox.size()) - 1;
    if (auto* causes = CauseObserver::Get())
    {
        const Inbound& next = m_inbox.front();
        causes->Dequeue({this, next.from.slot, next.arrived.GetTimeStep()},
                        next.arrived.GetTimeStep() < m_resumed ? "wait for the broker's save"
                                                               : "wait to be read by the broker");
    }
    const int64_t arrived = m_inbox.front().arrived.GetTimeStep();
    const int64_t wait = m_inbox.front().closed ? 0 : DirectSimulator::GetSteps() - arrived;
    m_deliveries.GetTotals().inbox.Add(wait);
    Run(Task::READ, m_handlers.readCost(m_inbox.front()));
    return true;
}

void
MqttEventLoop::Run(Task task, Time cost)
{
    m_task = task;
    if (m_strand)
    {
        m_strand->Submit(cost, [this, clearings = m_clearings] {
            if (clearings == m_clearings)
            {
                Finish();
                Pump();
            }
        });
    }
    else
    {
        Finish();
    }
}

void
MqttEventLoop::Finish()
{
    if (m_task == Task::DELIVERY)
    {
        if (MqttConnection* to = m_deliveries.GetReceiver())
        {
            m_handlers.deliver(*to, m_deliveries.GetPublish(), m_deliveries.GetBytes());
        }
    }
    else if (m_task == Task::READ)
    {
        m_handlers.read(TakeInbound());
    }
    m_task = Task::NONE;
}

MqttEventLoop::Inbound
MqttEventLoop::TakeInbound()
{
    Inbound inbound = std::move(m_inbox.front());
    m_inbox.pop_front();
    const uint32_t slot = inbound.from.slot;
    if (--m_waiting[slot] > 0)
    {
        const auto behind = m_behind.find(slot);
        m_inbox.push_back(std::move(behind->second.front()));
        behind->second.pop_front();
        if (behind->second.empty())
        {
            m_behind.erase(behind);
        }
    }
    return inbound;
}

} // namespace iotledger
} // namespace ns3
