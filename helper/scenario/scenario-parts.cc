/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-parts.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-recovery.h"
#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return whether a section with named entries is a map, and each of these entries too.
bool
AreEntriesMaps(const ScenarioValue& section, const std::string& name)
{
    const auto& fields = ScenarioSchema::GetFields(name);
    return section.IsMap() &&
           std::all_of(section.entries.begin(), section.entries.end(), [&](const auto& entry) {
               return entry.value.IsMap() || std::ranges::contains(fields, entry.key);
           });
}

/// @return whether a key only gathers sections, as storage does, and has something else in it.
bool
HidesSection(const ScenarioEntry& entry)
{
    const auto& sections = GetSections();
    const auto isIt = [&](const auto& section) { return section.name == entry.key; };
    const auto isInside = [&](const auto& section) { return IsWithin(section.name, entry.key); };
    const auto isUnknown = [&](const auto& inner) {
        return !std::ranges::contains(ScenarioSchema::GetFields(entry.key), inner.key);
    };
    return std::none_of(sections.begin(), sections.end(), isIt) &&
           std::any_of(sections.begin(), sections.end(), isInside) &&
           (!entry.value.IsMap() ||
            std::any_of(entry.value.entries.begin(), entry.value.entries.end(), isUnknown));
}

} // namespace

ScenarioParts::ScenarioParts(const ScenarioValue& scenario)
    : ScenarioParts(Find(scenario))
{
    ErrorRecovery recovery;
    recovery.SetActive(true);
    ScenarioValue copy = scenario;
    CheckSections(copy, recovery);
    if (recovery.HasErrors())
    {
        throw ScenarioError(recovery.GetErrors());
    }
}

std::vector<Diagnostic>
ScenarioParts::CorrectNames(ScenarioValue& scenario)
{
    std::vector<Diagnostic> errors;
    const auto& names = ScenarioSchema::GetFields("");
    for (auto& [key, location, value] : scenario.entries)
    {
        const auto meant = std::ranges::contains(names, key) ? "" : FindMisspeltName(key, names);
        if (meant.empty() || value.IsScalar() || scenario.Find(meant))
        {
            continue;
        }
        try
        {
            RefuseUnknownKey(location, key, key, nullptr);
        }
        catch (const ScenarioError& refusal)
        {
            errors.push_back(refusal.GetDiagnostics().front());
        }
        key = meant;
    }
    return errors;
}

bool
ScenarioParts::CheckSections(ScenarioValue& scenario, ErrorRecovery& recovery) const
{
    bool areKnown = std::none_of(scenario.entries.begin(), scenario.entries.end(), HidesSection);
    for (const auto& entry : scenario.entries)
    {
        if (!ScenarioSchema::Find(entry.key) && !ScenarioSchema::IsSection(entry.key))
        {
            recovery.Attempt([&] { RefuseUnknownKey(entry.location, entry.key, entry.key, this); });
            areKnown = areKnown && entry.value.IsScalar() && !GetRoles().empty();
        }
    }
    for (const auto* part : m_parts)
    {
        if (part->checkParts && areKnown)
        {
            areKnown = recovery.Attempt([&] { part->checkParts(scenario, *this); }) ||
                       Section::Get(part->name).StandsAlone();
        }
    }
    if (areKnown)
    {
        RemoveForeignKeys(scenario, "", recovery);
    }
    return areKnown && std::all_of(m_parts.begin(), m_parts.end(), [&scenario](const auto* part) {
               return !part->findRoles || AreEntriesMaps(GetField(scenario, part->name), part->name);
           });
}

ScenarioParts
ScenarioParts::Find(const ScenarioValue& scenario)
{
    std::set<std::string> names;
    for (const auto& section : GetSections())
    {
        if (section.isAskedFor ? section.isAskedFor(scenario)
                               : scenario.FindPath(section.name) != nullptr)
        {
            names.insert(section.name);
            names.insert(section.brings.begin(), section.brings.end());
        }
    }
    ScenarioParts found;
    for (const auto& section : GetSections())
    {
        if (names.count(section.name) > 0)
        {
            names.insert(section.brings.begin(), section.brings.end()); // those that follow it
            found.m_parts.push_back(&section);
            const auto roles =
                section.findRoles ? section.findRoles(scenario) : std::vector<NodeRole>();
            found.m_named.insert(found.m_named.end(), roles.begin(), roles.end());
        }
    }
    return found;
}

bool
ScenarioParts::Has(const std::string& part) const
{
    return std::any_of(m_parts.begin(), m_parts.end(), [&part](const auto* own) {
        return own->name == part;
    });
}

const std::vector<const SectionDescription*>&
ScenarioParts::GetAll() const
{
    return m_parts;
}

bool
ScenarioParts::Know(const std::string& key) const
{
    // The entries of a list may have fields that several sections describe, as those of faults do.
    const auto* owner = ScenarioSchema::FindOwner(key.substr(0, key.find('[')));
    return !owner || std::find(m_parts.begin(), m_parts.end(), owner) != m_parts.end();
}

void
ScenarioParts::Check(const std::string& key, const ScenarioLocation& location) const
{
    if (Know(key))
    {
        return;
    }
    std::string sections;
    for (const auto* part : m_parts)
    {
        if (!part->isAskedFor && !part->keys.empty())
        {
            sections += (sections.empty() ? "'" : " or '") + part->name + "'";
        }
    }
    throw ScenarioError(DiagnosticCode::UNKNOWN_KEY, location,
                        key,
                        "a key that goes with " + sections,
                        key.substr(key.rfind('.') + 1));
}

std::vector<NodeRole>
ScenarioParts::GetRoles() const
{
    std::vector<NodeRole> roles = m_named;
    for (const auto* part : m_parts)
    {
        roles.insert(roles.end(), part->roles.begin(), part->roles.end());
    }
    std::sort(roles.begin(), roles.end(), [](const NodeRole& a, const NodeRole& b) {
        return a.name < b.name;
    });
    return roles;
}

void
ScenarioParts::RemoveForeignKeys(ScenarioValue& section,
                                 const std::string& prefix,
                                 ErrorRecovery& recovery) const
{
    for (auto& entry : std::exchange(section.entries, {}))
    {
        const std::string name = prefix + entry.key;
        if (Know(name))
        {
            RemoveForeignKeys(entry.value, name + ".", recovery);
            section.entries.push_back(std::move(entry));
        }
        else if (!HasOnlyDefaults(name, entry.value))
        {
            recovery.Attempt([&] { Check(name, entry.location); });
        }
    }
}

bool
HasOnlyDefaults(const std::string& name, const ScenarioValue& value)
{
    if (value.isFormerDefault)
    {
        return true;
    }
    if (value.IsScalar())
    {
        const auto* key = ScenarioSchema::Find(name);
        return key && !value.text.empty() && value.text == key->GetDefault();
    }
    return value.items.empty() && std::ranges::all_of(value.entries, [&name](const auto& entry) {
               return HasOnlyDefaults(JoinKey(name, entry.key), entry.value);
           });
}

} // namespace iotledger
} // namespace ns3
