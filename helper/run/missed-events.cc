/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "missed-events.h"

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-quantity.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

MissedEvents::MissedEvents(EventLog& events)
    : m_events(events)
{
}

void
MissedEvents::Start(Time limit, std::function<std::string()> getAwaited)
{
    Simulator::Schedule(limit, [this, limit, getAwaited = std::move(getAwaited)] {
        if (const auto awaited = getAwaited(); !awaited.empty()) // else another partition waits
        {
            RecordTimeout(awaited, "timeLimit", limit);
        }
        Simulator::Stop();
    });
}

void
MissedEvents::RecordTimeout(const std::string& awaited, const std::string& key, Time limit)
{
    RecordGivenUp(
        "run",
        Format("waited for {} until {} of {} was over", awaited, key, quantity::FormatTime(limit)));
}

void
MissedEvents::RecordRefused(const std::string& node, const std::string& why)
{
    RecordGivenUp(node, Format("goes on without {}: {}", node, why));
}

void
MissedEvents::RecordGivenUp(const std::string& node, const std::string& text)
{
    m_events.Add(node, "given-up", text);
    if (m_count++ == 0)
    {
        m_first = text;
    }
}

void
MissedEvents::RecordMissed(const std::string& node, const std::string& type, Time at)
{
    m_events.Add(node, type + "-missed", "the run ended before");
    const auto time = quantity::FormatTime(at);
    m_missed.push_back({DiagnosticCode::MISSED_FAULT,
                        {},
                        "faults",
                        "",
                        time,
                        Format("no {} at {}, as the run ended before", type, time)});
}

void
MissedEvents::RecordIdle(const std::string& node,
                         const std::string& type,
                         const Diagnostic& warning)
{
    m_events.Add(node, type + "-missed", "it has no effect");
    m_missed.push_back(warning);
}

void
MissedEvents::RecordIdle(const std::string& node, const std::string& type, const std::string& warning)
{
    RecordIdle(node, type, Diagnostic::Because(DiagnosticCode::IDLE_FAULT, {}, "", warning));
}

std::vector<Diagnostic>
MissedEvents::GetDiagnostics() const
{
    std::vector<Diagnostic> warnings;
    if (m_count > 0)
    {
        const auto others = m_count == 1 ? "" : Format("{} more in events.csv", m_count - 1);
        warnings.push_back(Diagnostic::Because(DiagnosticCode::GAVE_UP, {}, "", m_first, others));
    }
    warnings.insert(warnings.end(), m_missed.begin(), m_missed.end());
    return warnings;
}

std::vector<std::string>
MissedEvents::GetWarnings() const
{
    return ToLines(GetDiagnostics());
}

} // namespace iotledger
} // namespace ns3
