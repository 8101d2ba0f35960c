/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "omission-list.h"

#include "ns3/diagnostic-code.h"
#include "ns3/scenario-fields.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

void
OmissionList::Add(const ScenarioLocation& location, const std::string& key, const std::string& text)
{
    if (m_texts.insert(text).second)
    {
        m_warnings.push_back(MakeWarning(location, key, text));
    }
}

void
OmissionList::Add(const ScenarioFields& map, const std::string& field, const std::string& text)
{
    Add(map.GetLocation(field), map.GetName(field), text);
}

void
OmissionList::AddRefusable(const ScenarioLocation& location,
                           const std::string& key,
                           const std::string& text,
                           const std::string& remedy)
{
    Add(location, key, text);
    auto refusal = MakeWarning(location, key, text);
    refusal.hint = remedy + ", or accept the difference with approximate: true";
    if (!std::ranges::contains(m_refusals, refusal))
    {
        m_refusals.push_back(std::move(refusal));
    }
}

const std::vector<Diagnostic>&
OmissionList::GetRefusals() const
{
    return m_refusals;
}

const std::vector<Diagnostic>&
OmissionList::Get() const
{
    return m_warnings;
}

Diagnostic
OmissionList::MakeWarning(const ScenarioLocation& location,
                          const std::string& key,
                          const std::string& text)
{
    return Diagnostic::Because(DiagnosticCode::NOT_SIMULATED,
                               location,
                               key,
                               "not simulated: " + text);
}

void
AppendRunWarnings(std::vector<Diagnostic>& warnings, const std::vector<Diagnostic>& ofRun)
{
    for (const auto& warning : ofRun)
    {
        const auto isSame = [&warning](const Diagnostic& known) {
            return known.code == DiagnosticCode::NOT_SIMULATED && known.reason == warning.reason;
        };
        if (std::none_of(warnings.begin(), warnings.end(), isSame))
        {
            warnings.push_back(warning);
        }
    }
}

} // namespace iotledger
} // namespace ns3
