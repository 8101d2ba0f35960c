/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cost-parameters.h"

#include "ns3/cost-models.h"
#include "ns3/factor-rules.h"
#include "ns3/network-description.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"

#include <cmath>
#include <map>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// A figure under `energy` in a profile. One that is not listed here is varied for energy, too.
struct EnergyFactor
{
    std::string meaning;
    FactorRule rule{keytable::ForEnergy};
};

using EnergyFactors = std::map<std::string, EnergyFactor>; //!< by the figure's name

const EnergyFactors RADIO_FACTORS{
    {"sent", {"radio energy per byte sent"}},
    {"received", {"radio energy per byte received"}},
    {"active", {"radio power during a transfer"}},
    {"activeTime", {"time that a packet keeps the radio active"}},
    {"awake", {"radio power while awake"}},
    {"wake", {"radio energy to wake up"}},
    {"listen", {"radio energy per beacon"}},
    {"join", {"radio energy to join the network", keytable::ForEnergyIfBoardSleeps}},
};

FactorUse
ForEnergyOfBoardRadio(const FactorContext& host)
{
    return keytable::UseIf(host.nodes.usesBoardRadio, FactorUse::FOR_ENERGY);
}

/// The other figures of a host have scenario keys, which declare them.
const EnergyFactors BOARD_FACTORS{
    {"wake", {"energy to boot", keytable::ForEnergyIfBoardSleeps}},
    {"sent", {"energy per byte sent", ForEnergyOfBoardRadio}},
    {"received", {"energy per byte received", ForEnergyOfBoardRadio}},
};

/// A map of a scenario that may have a key: a section, or one entry of a list or a NAMED map.
struct FactorEntry
{
    std::string name;      //!< such as network.link, network.links[2] or hosts.peer
    std::string jointName; //!< of all entries that are varied together
    const ScenarioValue* map;
    std::string host{};
};

/// Nodes by the name of the entry that they take a value from.
using FactorUsers = std::map<std::string, FactorNodes>;

void
AddFactorNodes(const NodeDescription& group, FactorNodes& nodes)
{
    TimeValue sleepAfter;
    if (group.link.radio)
    {
        group.link.radio->GetAttribute("SleepAfter", sleepAfter);
    }
    const auto& rhythm = group.set->rhythm;
    nodes.roles.insert(group.set->role);
    nodes.maySleep |= rhythm.sleeps || rhythm.pattern == WorkRhythm::PROGRAM;
    nodes.hasSleepingRadio |= sleepAfter.Get().IsStrictlyPositive();
    nodes.hasNat |= group.nat.has_value();
    nodes.usesBoardRadio |= group.link.profile.empty() && group.link.cell.empty();
}

/// Sets the text, the value and the unit of a row. @return false if @p text is no number or flag
bool
SetParameterValue(const std::string& text, ParameterRow& row)
{
    row.text = text;
    if (const auto flag = quantity::ParseFlag(text))
    {
        row.value = *flag ? 1 : 0;
        return true;
    }
    const auto parsed = quantity::Parse(text);
    if (!parsed || !parsed->unit)
    {
        return false;
    }
    // A division by 1e3 is exact where a multiplication by 1e-3 is not.
    const double factor = parsed->unit->factor;
    row.value = factor < 1 ? parsed->number / std::round(1 / factor) : parsed->number * factor;
    row.unit = parsed->unit->base;
    return true;
}

/// @return the text of a single value, or that of the greatest in a list or a matrix.
std::string
FindGreatestText(const ScenarioValue& value)
{
    ParameterRow greatest;
    greatest.text = value.text;
    for (const auto& item : value.items)
    {
        ParameterRow next;
        if (SetParameterValue(FindGreatestText(item), next) && next.value > greatest.value)
        {
            greatest = next;
        }
    }
    return greatest.text;
}

/// Makes the rows for ListCostParameters.
class ParameterList
{
  public:
    ParameterList(const ScenarioValue& printed,
                  const NetworkDescription& network,
                  const std::set<std::string>& idleRoles)
        : m_scenario(printed)
    {
        for (const auto& group : network.GetGroups())
        {
            if (idleRoles.count(group.set->role) == 0)
            {
                m_groups.push_back(&group);
                AddFactorNodes(group, m_allNodes);
            }
        }
    }

    void AddKey(const ScenarioKey& key)
    {
        const auto [section, field] = Split(key);
        const auto users = FindUsers(section, field);
        for (const auto& entry : FindEntries(section, field))
        {
            const bool isOfEntry = section.back() == ']' || section.back() == '*';
            if ((users && users->count(entry.name) == 0) ||
                key.FindUnmet(isOfEntry ? *entry.map : m_scenario))
            {
                continue;
            }
            const auto* nodes = users ? &users->at(entry.name) : nullptr;
            if (key.GetProfileKind())
            {
                AddFigures(*key.GetProfileKind(), entry, field, nodes);
            }
            for (const auto& factor : key.GetFactors())
            {
                AddFactor(key, factor, entry, field, nodes);
            }
        }
    }

    std::vector<ParameterRow> Take()
    {
        return std::move(m_rows);
    }

  private:
    /// @return the pattern of a key's entries, such as hosts.*, or else its map; and the rest.
    static std::pair<std::string, std::string> Split(const ScenarioKey& key)
    {
        const auto& name = key.GetName();
        const auto mark = name.find_first_of("]*");
        const auto dot = mark == std::string::npos ? name.rfind('.') : mark + 1;
        return {name.substr(0, dot), name.substr(dot + 1)};
    }

    std::vector<FactorEntry> FindEntries(const std::string& section, const std::string& field) const
    {
        const bool isList = section.back() == ']';
        const bool isNamed = section.back() == '*';
        const auto name = section.substr(0, section.size() - (isList || isNamed ? 2 : 0));
        const auto* value = m_scenario.FindPath(name);
        std::vector<FactorEntry> entries;
        if (value && isNamed)
        {
            for (const auto& [label, location, map] : value->entries)
            {
                const auto entry = JoinKey(name, label);
                const auto host = name == "hosts" ? label : "";
                entries.push_back({entry, field == "count" ? section : entry, &map, host});
            }
        }
        else if (value && value->kind == ScenarioValue::Kind::MAP) // also the only group of a list
        {
            entries.push_back({name, name, value});
        }
        else if (value && isList)
        {
            // Groups of nodes and rounds keep their proportions.
            const bool isJoint = ScenarioSchema::Get(name).GetShape() != ScenarioShape::LIST;
            for (const auto& map : value->items)
            {
                const auto entry = name + "[" + std::to_string(entries.size()) + "]";
                entries.push_back({entry, isJoint ? name + "[*]" : entry, &map});
            }
        }
        return entries;
    }

    /// @return who takes a field from which host, link or cell; nothing for other sections.
    std::optional<FactorUsers> FindUsers(const std::string& section, const std::string& field) const
    {
        const bool isLink = section == "network.link" || section == "network.links[]";
        if (!isLink && section != "hosts.*" && section != "wifi.*")
        {
            return std::nullopt;
        }
        FactorUsers users;
        for (const auto* group : m_groups)
        {
            const auto entry = isLink ? FindLinkEntry(*m_scenario.Find("network"), *group, field)
                               : section == "hosts.*" ? "hosts." + group->host->name
                                                      : "wifi." + group->link.cell;
            AddFactorNodes(*group, users[entry]);
        }
        return users;
    }

    /// @return the contents of a profile; null for none.
    const ScenarioValue* FindProfile(const ProfileKind& kind, const std::string& nameOrPath)
    {
        if (nameOrPath.empty() || nameOrPath == "none")
        {
            return nullptr;
        }
        const auto file = m_profiles.try_emplace({kind.name, nameOrPath}, kind, nameOrPath).first;
        return &file->second.GetCheckedRoot().value;
    }

    /// @return the value that the profile of an entry presets for a field; empty if there is none.
    std::string FindPreset(const ScenarioKey& key,
                           const FactorEntry& entry,
                           const std::string& field)
    {
        const auto* named = ScenarioSchema::Find(Split(key).first + ".profile");
        const auto* kind = named ? named->GetProfileKind() : nullptr;
        const auto* profile =
            kind ? FindProfile(*kind, GetField(*entry.map, "profile").text) : nullptr;
        for (const std::string section : {"link", "rateLimit"})
        {
            if (const auto* preset =
                    profile ? profile->FindPath(JoinKey(section, field) + ".value") : nullptr)
            {
                return key.Canonicalize(preset->text).value_or("");
            }
        }
        return "";
    }

    /// @param nodes null: all
    void AddFactor(const ScenarioKey& key,
                   const KeyFactor& factor,
                   const FactorEntry& entry,
                   const std::string& field,
                   const FactorNodes* nodes)
    {
        const auto add = [&](const std::string& path, const std::string& text, const auto& source) {
            ParameterRow row;
            row.key = entry.name + "." + path;
            row.factor = entry.jointName + "." + path;
            row.source = source;
            if (row.source == "profile")
            {
                row.profile = ProfilePlace::NameOf(entry.map->Find("profile")->text);
            }
            Add(std::move(row), text, factor, entry, nodes);
        };
        const auto path = factor.field.empty() ? field : field + "." + factor.field;
        const auto* value = entry.map->FindPath(path);
        const auto preset = FindPreset(key, entry, field);
        if (value && key.GetShape() == ScenarioShape::FREE)
        {
            for (const auto& [name, location, parameter] : value->entries)
            {
                if (quantity::Parse(parameter.text))
                {
                    add(JoinKey(path, name), parameter.text, "written");
                }
            }
        }
        else if (!preset.empty() && (!value || value->text == preset))
        {
            add(path, preset, "profile");
        }
        else if (value && value->IsScalar() && value->text == key.GetDefault())
        {
            add(path, value->text, "built-in");
        }
        else if (value)
        {
            add(path, FindGreatestText(*value), "written");
        }
    }

    /// Adds the energy figures of the profile that a field names, unless the entry overrides them.
    void AddFigures(const ProfileKind& kind,
                    const FactorEntry& entry,
                    const std::string& field,
                    const FactorNodes* nodes)
    {
        const auto name = GetField(*entry.map, field).text;
        const auto* profile = nodes ? FindProfile(kind, name) : nullptr;
        const auto* energy = profile ? profile->Find("energy") : nullptr;
        if (!energy)
        {
            return;
        }
        for (const auto& [figure, location, value] : energy->entries)
        {
            const auto factor = FindFigureFactor(figure, entry);
            if (factor && value.Find("value") && figure != "voltage") // it converts currents
            {
                ParameterRow row;
                row.key = entry.name + "." + field;
                row.figure = "energy." + figure;
                row.source = "profile";
                row.profile = ProfilePlace::NameOf(name);
                row.factor = row.profile + "." + row.figure;
                Add(std::move(row), value.Find("value")->text, *factor, entry, nodes);
            }
        }
    }

    /// @return how a figure of a host or a link is varied; nothing if a key overrides it.
    static std::optional<KeyFactor> FindFigureFactor(const std::string& figure,
                                                     const FactorEntry& entry)
    {
        const bool isHost = !entry.host.empty();
        for (const auto& field : {"power." + figure, figure})
        {
            const auto* key = isHost ? ScenarioSchema::Find("hosts.*." + field) : nullptr;
            if (key && !key->GetFactors().empty())
            {
                return entry.map->FindPath(field) ? std::nullopt
                                                  : std::optional(key->GetFactors().front());
            }
        }
        const auto& listed = isHost ? BOARD_FACTORS : RADIO_FACTORS;
        const auto found = listed.find(figure);
        const auto factor = found == listed.end() ? EnergyFactor{"energy figure"} : found->second;
        return KeyFactor{true, factor.meaning, factor.rule, ""};
    }

    /// Completes a row and adds it, if it applies and has a number or a flag.
    void Add(ParameterRow row,
             const std::string& text,
             const KeyFactor& factor,
             const FactorEntry& entry,
             const FactorNodes* nodes)
    {
        const FactorContext context{m_scenario,
                                    *entry.map,
                                    nodes ? *nodes : m_allNodes,
                                    row.source != "built-in"};
        const auto use = factor.rule ? factor.rule(context) : FactorUse::ALWAYS;
        if (use == FactorUse::NONE || !SetParameterValue(text, row))
        {
            return;
        }
        row.kind = factor.isCost ? "cost" : "setting";
        row.meaning = factor.meaning;
        row.host = entry.host;
        row.varied = use == FactorUse::ALWAYS       ? "always"
                     : use == FactorUse::FOR_ENERGY ? "energy"
                                                    : "on-request";
        if (nodes)
        {
            for (const auto& role : nodes->roles)
            {
                row.roles += (row.roles.empty() ? "" : " ") + role;
            }
        }
        m_rows.push_back(std::move(row));
    }

    const ScenarioValue& m_scenario;
    std::vector<const NodeDescription*> m_groups;
    FactorNodes m_allNodes;
    std::map<std::pair<std::string_view, std::string>, ProfileFile>
        m_profiles; //!< by kind and name
    std::vector<ParameterRow> m_rows;
};

} // namespace

std::vector<ParameterRow>
ListCostParameters(const ScenarioValue& printed,
                   const NetworkDescription& network,
                   const std::set<std::string>& idleRoles)
{
    ParameterList list(printed, network, idleRoles);
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        if (!key.GetFactors().empty() || key.GetProfileKind())
        {
            list.AddKey(key);
        }
    }
    return list.Take();
}

} // namespace iotledger
} // namespace ns3
