/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "sweep-warnings.h"

#include "ns3/diagnostic-code.h"

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return how many warnings with this code a sweep reports for a key, if not all points have them.
std::size_t
GetMostDoubts(DiagnosticCode code)
{
    switch (code)
    {
    case DiagnosticCode::CUT_OFF: // these may differ at each point, but only in a number
    case DiagnosticCode::LARGE_TABLE:
    case DiagnosticCode::LATE_FAULT:
    case DiagnosticCode::LOWER_QOS:
    case DiagnosticCode::SHORT_RUN:
        return 1;
    case DiagnosticCode::EXPIRED_TICKETS:
    case DiagnosticCode::IDLE_FAULT:
    case DiagnosticCode::NO_FAULT_TOLERANCE:
    case DiagnosticCode::NOT_SIMULATED:
    case DiagnosticCode::OVERRIDDEN:
    case DiagnosticCode::UNSUITABLE_PROFILE:
        return 8;
    default:
        return 0;
    }
}

const std::string SWEEP = "sweep.";

} // namespace

SweepWarnings::SweepWarnings(std::map<std::string, ScenarioLocation> axes)
    : m_axes(std::move(axes))
{
}

std::vector<Diagnostic>
SweepWarnings::NameAxes(const std::vector<Diagnostic>& warnings) const
{
    std::vector<Diagnostic> named;
    for (const auto& warning : warnings)
    {
        const std::size_t before = named.size();
        for (const auto& [key, location] : m_axes)
        {
            const bool isOfAxis = key == warning.key || key.rfind(warning.key + ".", 0) == 0;
            if (isOfAxis && warning.code == DiagnosticCode::NO_EFFECT)
            {
                named.push_back(warning);
                named.back().key = SWEEP + key;
                named.back().location = location;
            }
        }
        if (named.size() == before)
        {
            named.push_back(warning);
        }
    }
    return named;
}

void
SweepWarnings::AddPoint(const std::vector<Diagnostic>& warnings)
{
    ++m_points;
    for (const auto& warning : NameAxes(warnings))
    {
        // Each value of an axis may have its own line, but a doubt about the key is said once.
        const bool isOfKey =
            GetMostDoubts(warning.code) > 0 && warning.code != DiagnosticCode::IDLE_FAULT;
        const auto place = isOfKey ? ScenarioLocation() : warning.location;
        const Identity identity{warning.code,
                                place.file,
                                place.line,
                                warning.key,
                                warning.reason,
                                warning.expected.empty() ? "" : warning.value.value_or("")};
        const auto [index, isNew] = m_indices.try_emplace(identity, m_seen.size());
        if (isNew)
        {
            m_seen.push_back({warning});
        }
        Seen& seen = m_seen[index->second];
        seen.points += seen.lastPoint != m_points;
        seen.lastPoint = m_points;
        if (seen.warning.value != warning.value)
        {
            seen.warning.value.reset();
        }
    }
}

std::vector<Diagnostic>
SweepWarnings::Get() const
{
    std::vector<Diagnostic> chosen;
    std::map<std::pair<DiagnosticCode, std::string>, std::size_t> counts; // by code and key
    for (const bool ofAll : {true, false})
    {
        for (const auto& [warning, points, lastPoint] : m_seen)
        {
            if ((points == m_points) != ofAll)
            {
                continue;
            }
            if (++counts[{warning.code, warning.key}] <= GetMostDoubts(warning.code) || ofAll)
            {
                chosen.push_back(warning);
            }
            else if (warning.code == DiagnosticCode::NO_EFFECT &&
                     warning.key.rfind(SWEEP, 0) == 0 &&
                     m_axes.count(warning.key.substr(SWEEP.size())) > 0)
            {
                chosen.push_back(warning);
                chosen.back().reason = "at some points, " + warning.reason;
            }
        }
    }
    return chosen;
}

} // namespace iotledger
} // namespace ns3
