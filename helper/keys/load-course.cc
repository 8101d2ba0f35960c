/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "load-course.h"

#include "ns3/freezer.h"
#include "ns3/mqtt-client.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

LoadCourse::LoadCourse(std::unique_ptr<ExperimentCourse> protocol, Time duration)
    : m_protocol(std::move(protocol)),
      m_duration(duration)
{
}

void
LoadCourse::AddSender(Ptr<MtpDevice> device, Ptr<ArrivalSchedule> schedule)
{
    m_senders.emplace_back(device, schedule);
}

int64_t
LoadCourse::AssignStreams(int64_t stream)
{
    int64_t taken = m_protocol->AssignStreams(stream);
    for (const auto& sender : m_senders)
    {
        taken += sender.schedule->AssignStreams(stream + taken);
    }
    return taken;
}

void
LoadCourse::Prepare(DoneCallback done)
{
    m_protocol->Prepare(std::move(done));
}

void
LoadCourse::StartRound(uint32_t /* round */, const SharedBytes& payload, DoneCallback done)
{
    m_hasBegun = true;
    m_begin = Simulator::Now();
    m_payload = payload;
    m_done = std::move(done);
    m_end.Set(m_duration, [this] { EndIfIdle(); });
    for (auto& sender : m_senders)
    {
        PlanNext(sender);
    }
}

void
LoadCourse::HandleEnded(const KeyOperation& operation)
{
    if (!m_hasBegun)
    {
        m_protocol->HandleEnded(operation);
        return;
    }
    const bool isSend = operation.operation == "datasend" || operation.operation == "topic-send";
    if (isSend || (operation.operation == "pubcheck" && operation.outcome != "ok"))
    {
        --m_pending;
        EndIfIdle();
    }
}

bool
LoadCourse::HandleTried(uint32_t /* device */, uint32_t /* sender */, uint32_t /* operation */)
{
    return false; // a flood of an attacker is no progress
}

void
LoadCourse::HandleStalled()
{
    if (!m_hasBegun)
    {
        m_protocol->HandleStalled();
        return;
    }
    m_pending = 0;
    EndIfIdle();
}

void
LoadCourse::PlanNext(Sender& sender)
{
    const Time due = sender.schedule->Next();
    if (due >= m_duration)
    {
        return;
    }
    // Operations also become due while their device is frozen, and then wait in its queue.
    const Freezer::Scope ofRun;
    sender.next.Set(std::max(m_begin + due - Simulator::Now(), Time()), [this, &sender] {
        PlanNext(sender);
        ++m_pending;
        const Freezer::Scope ofNode(sender.device->GetClient()->GetNode());
        m_protocol->Offer(sender.device->GetNumber(), m_payload);
    });
}

void
LoadCourse::EndIfIdle()
{
    if (m_pending > 0 || m_end.IsSet() || !m_done)
    {
        return;
    }
    for (const auto& sender : m_senders) // the inactivity timeout may have ended what waits
    {
        sender.device->GetSender()->ClearQueue();
    }
    std::exchange(m_done, nullptr)();
}

} // namespace iotledger
} // namespace ns3
