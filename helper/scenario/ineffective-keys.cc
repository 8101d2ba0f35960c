/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ineffective-keys.h"

#include "ns3/diagnostic-code.h"
#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"
#include "ns3/unknown-key.h"

namespace ns3
{
namespace iotledger
{

IneffectiveKeys::IneffectiveKeys(std::vector<std::string>& warnings, bool areRefused)
    : m_lines(warnings),
      m_areRefused(areRefused)
{
}

bool
IneffectiveKeys::AreRefused() const
{
    return m_areRefused;
}

void
IneffectiveKeys::ReportUnknown(const ScenarioEntry& entry,
                               const std::string& map,
                               const std::string& reason,
                               const std::vector<std::string>& known)
{
    if (!m_areRefused)
    {
        Warn(Diagnostic::Because(DiagnosticCode::IGNORED, entry.location, map + "." + entry.key, reason));
        return;
    }
    const auto absent = ExplainAbsentKey(map, entry.key);
    throw ScenarioError(DiagnosticCode::UNKNOWN_KEY, entry.location,
                        map + "." + entry.key,
                        "a known key",
                        entry.key,
                        !absent.empty() ? absent : known.empty() ? "there is none" : SuggestName(entry.key, known));
}

void
IneffectiveKeys::Report(const ScenarioValue& value,
                        const std::string& name,
                        const std::string& reason,
                        const std::string& expected)
{
    if (m_areRefused)
    {
        RefuseValue(value, name, expected);
    }
    Warn({DiagnosticCode::SURPRISING_VALUE, value.location, name, "", QuoteValue(value), reason});
}

void
IneffectiveKeys::Warn(Diagnostic warning)
{
    const auto [found, isNew] =
        m_kinds.try_emplace({warning.code, warning.key, warning.reason, warning.hint},
                            Kind{m_diagnostics.size(), m_lines.size(), {}});
    Kind& kind = found->second;
    // Rounds that share a YAML anchor have the same place.
    const bool isElsewhere =
        kind.places.emplace(warning.location.file, warning.location.line).second;
    if (isNew)
    {
        Add({std::move(warning)});
    }
    else if (isElsewhere)
    {
        Diagnostic& first = m_diagnostics[kind.index];
        ++first.more;
        m_lines[kind.line] = first.ToString();
    }
}

void
IneffectiveKeys::Warn(const ScenarioLocation& location,
                      const std::string& name,
                      const std::string& reason)
{
    Warn(Diagnostic::Because(DiagnosticCode::NO_EFFECT, location, name, reason));
}

void
IneffectiveKeys::Add(const std::vector<Diagnostic>& warnings)
{
    for (const auto& warning : warnings)
    {
        m_diagnostics.push_back(warning);
        m_lines.push_back(warning.ToString());
    }
}

const std::vector<Diagnostic>&
IneffectiveKeys::GetDiagnostics() const
{
    return m_diagnostics;
}

} // namespace iotledger
} // namespace ns3
