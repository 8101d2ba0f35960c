/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-overrides.h"

#include "ns3/diagnostic-code.h"
#include "ns3/key-places.h"
#include "ns3/name-list.h"
#include "ns3/node-group.h"
#include "ns3/released-defaults.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/scenario.h"
#include "ns3/secret-keys.h"
#include "ns3/section.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

KeyPath
SplitAtDots(const std::string& key)
{
    KeyPath steps;
    for (std::size_t begin = 0, dot = 0; dot < key.size(); begin = dot + 1)
    {
        dot = std::min(key.find('.', begin), key.size());
        steps.emplace_back(key.substr(begin, dot - begin));
    }
    return steps;
}

/// @return whether @p key is spelled in full, and leads through maps alone.
bool
IsFullKey(const ScenarioValue& scenario, const std::string& key)
{
    using Shape = ScenarioShape;
    std::string pattern;
    const auto* written = &scenario;
    for (const auto& step : SplitAtDots(key))
    {
        const auto& field = std::get<std::string>(step);
        const auto* around = ScenarioSchema::Find(pattern);
        const auto shape = around ? around->GetShape() : Shape::MAP;
        const bool isList = written && written->kind == ScenarioValue::Kind::LIST;
        if (shape == Shape::FREE || shape == Shape::OWN)
        {
            return !isList && !ScenarioSchema::IsSection(pattern + "[]");
        }
        pattern += (shape == Shape::GROUPS || shape == Shape::RULES) && !isList ? "[]" : "";
        const bool isKnown = IsAmong(field, ScenarioSchema::GetFields(pattern));
        if (!isKnown && shape != Shape::NAMED)
        {
            return false;
        }
        pattern = JoinKey(pattern, isKnown ? field : "*");
        written = written ? written->Find(field) : nullptr;
    }
    return true;
}

/// Adds the defaults of the schema to a value that need not be valid. @param pattern of its key
void
AddSchemaDefaults(ScenarioValue& value, const std::string& pattern, const ScenarioParts& parts)
{
    const bool hasEntries = ScenarioSchema::IsSection(pattern + "[]");
    for (auto& item : value.items)
    {
        AddSchemaDefaults(item, pattern + "[]", parts);
    }
    const auto map = hasEntries && !ScenarioSchema::IsSection(pattern) ? pattern + "[]" : pattern;
    const auto& fields = ScenarioSchema::GetFields(map);
    for (const auto& field : fields)
    {
        const auto name = JoinKey(map, field);
        if (!value.IsMap() || field == "*" || value.Find(field) || !parts.Know(name))
        {
            continue;
        }
        const auto* key = ScenarioSchema::Find(name);
        if (!key || (!key->IsOptional() && !key->GetDefault().empty()))
        {
            value.Put(field, key ? ScenarioValue::MakeScalar(key->GetDefault()) : WriteTexts({}));
        }
    }
    for (auto& entry : value.entries)
    {
        const bool isKnown = IsAmong(entry.key, fields);
        AddSchemaDefaults(entry.value, JoinKey(map, isKnown ? entry.key : "*"), parts);
    }
}

void
MoveToLocation(ScenarioValue& value, const ScenarioLocation& location)
{
    value.location = location;
    for (auto& item : value.items)
    {
        MoveToLocation(item, location);
    }
    for (auto& entry : value.entries)
    {
        entry.location = location;
        MoveToLocation(entry.value, location);
    }
}

/// Applies overrides to a written scenario, one after another.
class OverrideEditor
{
  public:
    explicit OverrideEditor(ScenarioValue& written)
        : m_written(written)
    {
    }

    /// @param mayWait whether to leave a key that means nothing while the scenario is invalid: a
    /// later override may correct the scenario
    /// @return the full key; nothing if it waits @throws ScenarioError
    std::optional<std::string> Apply(const ScenarioOverride& change, bool mayWait)
    {
        const auto& key = change.key;
        m_location = {change.source, 0};
        if (!change.yaml)
        {
            throw ScenarioError(
                Diagnostic{DiagnosticCode::INVALID_VALUE, m_location, "", "KEY=VALUE", key});
        }
        if (key.empty() || key == "include" || key.back() == '.' || key.front() == '.')
        {
            throw ScenarioError(m_location, key, "a key that can be set", key);
        }
        const auto value = ReadScenarioYaml(*change.yaml, m_location, key);
        if (key != "sweep" && IsWithin(key, "sweep")) // the rest is one axis, dots included
        {
            auto sweep = GetField(m_written, "sweep");
            sweep.Put(key.substr(key.find('.') + 1), value);
            m_written.Put("sweep", std::move(sweep));
            return key;
        }
        if (change.isDefault && m_written.FindPath(key))
        {
            return key;
        }
        if (key == "workload.caliper" && IsEditedCopy(GetField(m_written, "workload.rounds")))
        {
            m_written.PutPath("workload.rounds", {}); // they were those of the previous file
        }
        const auto keys = ExpandStar(key);
        std::optional<std::string> name;
        for (const auto& single : keys.empty() ? std::vector{key} : keys)
        {
            name = Set(single, value, mayWait);
        }
        return name && !keys.empty() ? key : name;
    }

  private:
    std::optional<std::string> Set(const std::string& key, const ScenarioValue& value, bool mayWait)
    {
        const bool isFull = key.find('[') == std::string::npos && IsFullKey(m_written, key);
        auto targets = isFull ? std::vector<KeyPath>{SplitAtDots(key)} : FindTargets(key);
        if (targets.empty() && mayWait && !m_isValid)
        {
            return std::nullopt;
        }
        if (targets.empty()) // the validation refuses it, and knows which key may have been meant
        {
            CheckGroupKey(m_written, key, m_location);
            targets = {SplitAtDots(key)};
        }
        std::string name;
        for (const auto& step : targets.front())
        {
            const auto* field = std::get_if<std::string>(&step);
            name = field ? JoinKey(name, *field) : name;
        }
        ScenarioValue alone;
        alone.PutPath(name, value);
        ExpandShortForms(alone);
        const auto* expanded = alone.FindPath(name);
        bool changesKeys = !value.IsScalar();
        for (const auto& steps : targets)
        {
            changesKeys = Put(steps, expanded ? *expanded : value, isFull) || changesKeys;
        }
        m_isEdited = true;
        if (changesKeys)
        {
            m_places.reset();
        }
        return name;
    }

    /// @return the key of each group or host, if @p key has * for the name: `devices.*.count`.
    std::vector<std::string> ExpandStar(const std::string& key)
    {
        const auto star = key.find(".*.");
        const auto section = key.substr(0, star);
        std::vector<std::string> keys;
        if (star != std::string::npos && ScenarioSchema::IsSection(section + ".*"))
        {
            const auto named = GetField(GetPlaces().GetScenario(), section);
            for (const auto& entry : named.entries)
            {
                if (entry.value.IsMap())
                {
                    keys.push_back(section + "." + entry.key + key.substr(star + 2));
                }
            }
        }
        return keys;
    }

    std::vector<KeyPath> FindTargets(const std::string& key)
    {
        GetPlaces();
        try
        {
            // Whether several places have the same value depends on the edits so far.
            auto targets = m_places->FindTargets(key);
            if (!m_isEdited || targets.size() == 1 ||
                (!targets.empty() && key.find('[') != std::string::npos))
            {
                return targets;
            }
        }
        catch (const ScenarioError& error)
        {
            if (!m_isEdited)
            {
                auto refusal = error.GetDiagnostics().front();
                refusal.location = m_location;
                refusal.hint = SuggestWritten(key);
                throw ScenarioError(refusal);
            }
        }
        m_places.reset();
        return FindTargets(key);
    }

    /// @return a hint for an ambiguous key, if the scenario sets only one key that it may mean.
    std::string SuggestWritten(const std::string& key) const
    {
        if (key.find('[') != std::string::npos)
        {
            return "";
        }
        KeyPlaces::Keys written;
        ListWrittenKeys(m_written, "", written);
        const auto found = m_places->Match(key, written, true);
        return found.size() == 1 && found[0].name != key ? "did you mean '" + found[0].name + "'?"
                                                         : "";
    }

    /// @return those of the resolved scenario, or else of what can be said about an invalid one.
    const KeyPlaces& GetPlaces()
    {
        if (m_places)
        {
            return *m_places;
        }
        m_isEdited = false;
        m_expanded = m_written;
        try
        {
            ForgetReleasedDefaults(m_expanded);
            ScenarioSweep::Read(m_expanded); // sections rely on its form
            const ScenarioPoint point(m_expanded, ScenarioRelations::IGNORED, m_cache);
            m_places.emplace(point);
            m_isValid = true;
        }
        catch (const ScenarioError&) // the validation reports it, unless an override corrects it
        {
            m_isValid = false;
        }
        const auto parts = ScenarioParts::Find(m_expanded);
        for (const auto* part : parts.GetAll())
        {
            try
            {
                Section::Get(part->name).Expand(m_expanded, parts);
            }
            catch (const ScenarioError&) // likewise
            {
            }
        }
        m_expanded.Erase("sweep");
        if (!m_isValid)
        {
            auto sketch = m_expanded;
            AddSchemaDefaults(sketch, "", parts);
            m_places.emplace(std::move(sketch));
        }
        return *m_places;
    }

    /// Writes a value. @return whether the scenario may now have other keys than m_places knows
    /// @param isFull whether the steps are those of IsFullKey, which need no resolved scenario
    bool Put(const KeyPath& steps, const ScenarioValue& value, bool isFull)
    {
        ScenarioSweep::Fix(m_written, NameInSweep(steps), m_location);
        auto* written = &m_written;
        const auto* resolved = m_places ? &m_places->GetScenario() : nullptr;
        std::string key;
        bool isInList = false;
        for (const auto& step : steps)
        {
            if (const auto* position = std::get_if<std::size_t>(&step); position && resolved)
            {
                written = &OpenEntry(*written, *resolved, *position, isInList ? "" : key);
                resolved = &resolved->items[*position];
                isInList = true;
                continue;
            }
            const auto& field = std::get<std::string>(step);
            auto& map = isFull ? *written : OpenMap(*written, resolved, key, isInList);
            const auto isField = [&field](const auto& entry) { return entry.key == field; };
            const auto entry = std::find_if(map.entries.begin(), map.entries.end(), isField);
            ScenarioValue missing;
            missing.location = m_location;
            const bool isKept = entry != map.entries.end() && &step != &steps.back();
            written = isKept ? &entry->value : &map.Put(field, missing);
            resolved = resolved ? resolved->Find(field) : nullptr;
            key = JoinKey(key, field);
        }
        *written = value;
        if (!resolved)
        {
            return !isInList;
        }
        // A file whose contents have become other keys is printed as none.
        const auto* last = std::get_if<std::string>(&steps.back());
        return !resolved->IsScalar() || resolved->text == "none" ||
               (last && (*last == "label" || *last == "name"));
    }

    /// @return the dotted key of a place. It has positions, except in a map that is its own entry.
    std::string NameInSweep(const KeyPath& steps) const
    {
        std::string name;
        for (const auto& step : steps)
        {
            if (const auto* field = std::get_if<std::string>(&step))
            {
                name = JoinKey(name, *field);
            }
            else if (const auto* list = m_written.FindPath(name); !list || list->entries.empty())
            {
                name = JoinKey(name, std::to_string(std::get<std::size_t>(step)));
            }
        }
        return name;
    }

    /// @return the written map that stands for @p resolved, which may be null. @param key its key
    ScenarioValue& OpenMap(ScenarioValue& written,
                           const ScenarioValue* resolved,
                           const std::string& key,
                           bool isInList) const
    {
        if (!resolved || resolved->kind != ScenarioValue::Kind::MAP)
        {
            return written;
        }
        if (written.items.size() == 1 && !isInList && IsAmong(key, ScenarioSchema::GetGroups()))
        {
            return written.items.front();
        }
        const auto* known = ScenarioSchema::Find(key);
        const bool isSectionsOwn = isInList || (known && known->GetShape() == ScenarioShape::OWN);
        // A short form, a file or a default.
        const bool standsForMap =
            isSectionsOwn && (!written.IsMap() || (isInList && written.entries.empty() &&
                                                   !ScenarioSchema::IsSection(key + "[]")));
        // A written entry would replace the built-in one.
        const bool isBuiltIn = written.entries.empty() && !m_expanded.FindPath(key) &&
                               ScenarioSchema::IsSection(key.substr(0, key.rfind('.')) + ".*") &&
                               key.find('.') != std::string::npos;
        if (standsForMap || isBuiltIn)
        {
            CopyResolved(*resolved, written);
        }
        return written;
    }

    /// @return the written entry that stands for one of the list @p resolved.
    /// @param key of the list; empty if it is within another list
    ScenarioValue& OpenEntry(ScenarioValue& written,
                             const ScenarioValue& resolved,
                             std::size_t position,
                             const std::string& key)
    {
        const auto size = resolved.items.size();
        if (size == 1 && !written.entries.empty() && ScenarioSchema::IsSection(key + "[]"))
        {
            return written;
        }
        // What a section has expanded, such as a number of organizations, has no defaults yet.
        const auto* expanded = m_expanded.FindPath(key);
        if (expanded && expanded->items.size() == size)
        {
            written = *expanded;
            m_expanded.PutPath(key, {}); // the next edit must not undo this one
        }
        else if (written.items.size() != size)
        {
            CopyResolved(resolved, written);
        }
        return written.items[position];
    }

    void CopyResolved(const ScenarioValue& resolved, ScenarioValue& written) const
    {
        written = resolved;
        written.text = EDITED_COPY;
        MoveToLocation(written, m_location);
    }

    ScenarioValue& m_written;
    ScenarioLocation m_location; //!< of the override that is being applied
    std::optional<KeyPlaces> m_places;
    ScenarioValue m_expanded; //!< m_written of when m_places was made, after Section::Expand
    bool m_isValid{false};    //!< whether m_places is of a scenario that could be resolved
    bool m_isEdited{false};   //!< whether values have changed since
    ValuesByType m_cache;
};

} // namespace

AppliedOverrides
ApplyOverrides(ScenarioValue& written, const std::vector<ScenarioOverride>& overrides)
{
    AppliedOverrides applied;
    if (overrides.empty() || !written.IsMap())
    {
        return applied;
    }
    ExpandShortForms(written);
    OverrideEditor editor(written);
    std::vector<AppliedOverrides> outcomes(overrides.size());
    const auto apply = [&](std::size_t number, bool mayWait) {
        try
        {
            if (const auto key = editor.Apply(overrides[number], mayWait))
            {
                outcomes[number] = {{*key}, {}};
            }
        }
        catch (const ScenarioError& error)
        {
            if (outcomes[number].keys.empty()) // else it was set, and has renamed its own entry
            {
                outcomes[number].errors = error.GetDiagnostics();
            }
        }
    };
    for (std::size_t number = 0; number < overrides.size(); ++number)
    {
        apply(number, true);
    }
    // Those after one that has waited are applied again, so that the later one always holds.
    const auto waiting = std::find_if(outcomes.begin(), outcomes.end(), [](const auto& outcome) {
        return outcome.keys.empty() && outcome.errors.empty();
    });
    for (std::size_t number = waiting - outcomes.begin(); number < overrides.size(); ++number)
    {
        apply(number, false);
    }
    for (const auto& [keys, errors] : outcomes)
    {
        applied.keys.insert(applied.keys.end(), keys.begin(), keys.end());
        applied.errors.insert(applied.errors.end(), errors.begin(), errors.end());
    }
    return applied;
}

void
ListWrittenKeys(const ScenarioValue& value, const std::string& name, std::set<std::string>& keys)
{
    for (const auto& entry : value.entries)
    {
        ListWrittenKeys(entry.value, JoinKey(name, entry.key), keys);
    }
    for (const auto& item : value.items)
    {
        ListWrittenKeys(item, name, keys);
    }
    if (value.IsScalar() || (value.kind == ScenarioValue::Kind::LIST && value.items.empty()))
    {
        keys.insert(name);
    }
}

} // namespace iotledger
} // namespace ns3
