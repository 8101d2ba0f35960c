/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "error-list.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-recovery.h"
#include "ns3/secret-keys.h"
#include "ns3/text-format.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

void
PartialScenario::AddOwnParts(const std::vector<OwnPartUse>& uses)
{
    for (const auto& use : uses)
    {
        ownParts.try_emplace({use.key, use.name}, use);
    }
}

InvalidScenario::InvalidScenario(const std::vector<Diagnostic>& errors, PartialScenario partial)
    : ScenarioError(errors),
      m_partial(std::make_shared<const PartialScenario>(std::move(partial)))
{
}

const PartialScenario&
InvalidScenario::GetPartial() const
{
    return *m_partial;
}

void
ErrorList::Add(const Diagnostic& error)
{
    constexpr std::size_t MOST_ALIKE = 10;
    constexpr std::size_t MOST = 100;
    const auto& [file, line] = error.location;
    // A YAML alias gives the value of one line to the same field of several maps.
    const auto place =
        line > 0 && error.value ? error.key.substr(error.key.rfind('.') + 1) : error.key;
    if (!m_seen.emplace(file, line, place, error.value.value_or(error.reason)).second)
    {
        return; // another point of the sweep, or another map, has it too
    }
    const auto shown = HideSecrets(error);
    const auto field = shown.key.substr(shown.key.rfind('.') + 1);
    auto& alike = m_alike[field + "\n" + shown.expected + "\n" + shown.reason];
    if (alike.listed < MOST_ALIKE && m_listed.size() < MOST)
    {
        ++alike.listed;
        m_listed.push_back(shown);
    }
    else if (Rest& rest = alike.listed == MOST_ALIKE ? alike.rest : m_others; rest.count++ == 0)
    {
        rest.first = shown;
    }
}

void
ErrorList::Add(const ScenarioError& refusal)
{
    for (const auto& error : refusal.GetDiagnostics())
    {
        Add(error);
    }
}

void
ErrorList::Add(const ErrorRecovery& ofPoint)
{
    for (const auto& error : ofPoint.GetErrors())
    {
        Add(error);
    }
    m_isComplete = m_isComplete && ofPoint.IsComplete();
}

void
ErrorList::NoteUnchecked()
{
    m_isComplete = false;
}

bool
ErrorList::IsEmpty() const
{
    return m_listed.empty();
}

bool
ErrorList::IsComplete() const
{
    return m_isComplete;
}

std::vector<Diagnostic>
ErrorList::Get() const
{
    auto errors = m_listed;
    const auto add = [&errors](const Rest& rest, const std::string& key, const std::string& which) {
        if (rest.count > 0)
        {
            const auto count = std::to_string(rest.count);
            const auto reason = rest.count == 1
                                    ? "1 more error" + which + " is not listed"
                                    : Format("{} more errors{} are not listed", count, which);
            errors.push_back(
                {DiagnosticCode::MORE_ERRORS, rest.first.location, key, "", count, reason});
        }
    };
    for (const auto& [common, alike] : m_alike)
    {
        add(alike.rest, alike.rest.first.key, " of the same kind");
    }
    add(m_others, "", "");
    return errors;
}

void
ErrorList::ThrowIfAny() const
{
    if (!IsEmpty())
    {
        throw ScenarioError(Get());
    }
}

} // namespace iotledger
} // namespace ns3
