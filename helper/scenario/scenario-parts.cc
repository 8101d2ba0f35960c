/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-parts.h"

#include "ns3/name-list.h"
#include "ns3/scenario-schema.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

ScenarioParts::ScenarioParts(const ScenarioValue& scenario)
    : ScenarioParts(Find(scenario))
{
    for (const auto& entry : scenario.entries)
    {
        if (!ScenarioSchema::Find(entry.key) && !ScenarioSchema::IsSection(entry.key))
        {
            RefuseUnknownKey(entry.location, entry.key, entry.key, this);
        }
    }
    for (const auto* part : m_parts)
    {
        if (part->checkParts)
        {
            part->checkParts(scenario, *this);
        }
    }
    CheckSection(scenario, "");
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
    throw ScenarioError(location,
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

/// Refuses the first key in @p section, or below it, that the parts do not know.
void
ScenarioParts::CheckSection(const ScenarioValue& section, const std::string& prefix) const
{
    for (const auto& entry : section.entries)
    {
        const std::string name = prefix + entry.key;
        Check(name, entry.location);
        if (entry.value.IsMap())
        {
            CheckSection(entry.value, name + ".");
        }
    }
}

} // namespace iotledger
} // namespace ns3
