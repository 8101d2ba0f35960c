/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "sending-period.h"

#include "ns3/freezer.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

SendingPeriod::SendingPeriod(std::optional<Time> start)
{
    if (start)
    {
        Simulator::Schedule(*start, [release = Hold("the start time")] { release(); });
        m_hasStartTime = true;
    }
}

SendingPeriod::Callback
SendingPeriod::Hold(std::string awaited)
{
    if (m_hasStartTime)
    {
        return [] {};
    }
    m_holds.push_back(std::move(awaited));
    return [this, number = m_holds.size() - 1] {
        m_holds[number].clear();
        StartIfReady();
    };
}

void
SendingPeriod::WhenReady(Callback start)
{
    m_start = std::move(start);
    StartIfReady();
}

std::string
SendingPeriod::GetAwaited() const
{
    return m_start ? m_holds[m_firstHold] : "";
}

void
SendingPeriod::End()
{
    m_hasEnded = true;
    for (const auto& ended : std::exchange(m_ended, {}))
    {
        ended();
    }
}

bool
SendingPeriod::HasEnded() const
{
    return m_hasEnded;
}

void
SendingPeriod::WhenEnded(Callback ended)
{
    m_ended.push_back(std::move(ended));
}

void
SendingPeriod::StartIfReady()
{
    while (m_firstHold < m_holds.size() && m_holds[m_firstHold].empty())
    {
        ++m_firstHold;
    }
    if (m_start && m_firstHold == m_holds.size())
    {
        const Freezer::Scope ofRun;
        std::exchange(m_start, nullptr)();
    }
}

} // namespace iotledger
} // namespace ns3
