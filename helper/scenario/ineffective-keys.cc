/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ineffective-keys.h"

#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"

namespace ns3
{
namespace iotledger
{

IneffectiveKeys::IneffectiveKeys(std::vector<std::string>& warnings, bool areRefused)
    : m_warnings(warnings),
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
        Warn(entry.location, map + "." + entry.key, reason);
        return;
    }
    throw ScenarioError(entry.location,
                        map + "." + entry.key,
                        "a known key",
                        entry.key,
                        known.empty() ? "there is none" : SuggestName(entry.key, known));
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
    Warn(value.location, name, reason);
}

void
IneffectiveKeys::Warn(const ScenarioLocation& location,
                      const std::string& name,
                      const std::string& reason)
{
    const std::string text = name + ": " + reason;
    const auto place = location.ToString();
    const auto [found, isNew] = m_kinds.try_emplace(text, Kind{m_warnings.size(), "", {}});
    Kind& kind = found->second;
    if (isNew)
    {
        kind.text = place + ": " + text;
        m_warnings.push_back(kind.text);
    }
    else if (kind.places.count(place) == 0) // else rounds share an anchor
    {
        m_warnings[kind.index] =
            kind.text + " (and " + std::to_string(kind.places.size()) + " more)";
    }
    kind.places.insert(place);
}

} // namespace iotledger
} // namespace ns3
