/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "progress-watchdog.h"

#include "ns3/freezer.h"
#include "ns3/simulator.h"

namespace ns3
{
namespace iotledger
{

void
ProgressWatchdog::Start(Time patience, std::function<void()> stalled)
{
    const Freezer::Scope ofRun;
    ReportProgress();
    m_timer.Start(
        patience,
        [this] { return m_progress; },
        std::move(stalled));
}

void
ProgressWatchdog::ReportProgress()
{
    m_progress = Simulator::Now();
    if (m_progressed)
    {
        m_progressed();
    }
}

void
ProgressWatchdog::SetProgressCallback(std::function<void()> progressed)
{
    m_progressed = std::move(progressed);
}

void
ProgressWatchdog::Stop()
{
    m_timer.Stop();
}

} // namespace iotledger
} // namespace ns3
