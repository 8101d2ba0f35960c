/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-editor.h"

#include "ns3/name-list.h"
#include "ns3/node-group.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/text-pattern.h"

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
    if (key.find('[') != std::string::npos)
    {
        return false;
    }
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
        const bool isKnown = std::ranges::contains(ScenarioSchema::GetFields(pattern), field);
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
        const bool isKnown = std::ranges::contains(fields, entry.key);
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

/// @return the dotted key of a place, without positions.
std::string
JoinKeyFields(const KeyPath& steps)
{
    std::string name;
    for (const auto& step : steps)
    {
        const auto* field = std::get_if<std::string>(&step);
        name = field ? JoinKey(name, *field) : name;
    }
    return name;
}

/// @return @p key with [0] after a list of this shape, if it names none of the list's entries.
std::string
SelectFirstEntry(std::string key, ScenarioShape shape)
{
    for (auto dot = key.find('.'); dot != std::string::npos; dot = key.find('.', dot + 1))
    {
        const auto* list = ScenarioSchema::Find(key.substr(0, dot));
        if (list && list->GetShape() == shape)
        {
            return key.insert(dot, "[0]");
        }
    }
    return key;
}

/// @return the label or name of a list's entry, if it is a plain word; otherwise its position.
std::string
LabelListEntry(const ScenarioValue& entry, std::size_t position)
{
    static const TextPattern word("[A-Za-z][-A-Za-z0-9_]*");
    const auto* label = entry.Find("label") ? entry.Find("label") : entry.Find("name");
    return label && word.Matches(label->text) ? label->text : std::to_string(position);
}

} // namespace

KeyEditor::KeyEditor(ScenarioValue& written, ValuesByType& cache)
    : m_written(written),
      m_cache(cache)
{
}

std::optional<std::string>
KeyEditor::Set(const ScenarioEntry& setting, bool mayWait)
{
    m_location = setting.location;
    const auto key = ChooseKey(setting.key, setting.value);
    const auto targets = FindTargets(key);
    if (targets.empty() && mayWait && !m_isValid)
    {
        return std::nullopt;
    }
    const bool keepsName = targets.empty() || !ExpandStar(key).empty();
    FixAxes(key, setting.location);
    if (PutAll(key, targets, setting.value))
    {
        m_places.reset();
    }
    return keepsName ? key : JoinKeyFields(targets.front().steps);
}

void
KeyEditor::SetPoint(const std::vector<ScenarioEntry>& settings)
{
    std::vector<std::pair<const ScenarioEntry*, std::vector<Target>>> searched;
    for (const auto& setting : settings)
    {
        if (IsFullKey(m_written, setting.key) && setting.key.find(".*.") == std::string::npos)
        {
            m_written.PutPath(setting.key, ExpandValue(setting.key, setting.value));
        }
        else
        {
            searched.push_back({&setting, {}});
        }
    }
    m_places.reset();
    for (auto& [setting, targets] : searched) // before a value can change the label of an entry
    {
        m_location = setting->location;
        targets = FindTargets(setting->key);
    }
    for (const auto& [setting, targets] : searched)
    {
        m_location = setting->location;
        PutAll(setting->key, targets, setting->value);
    }
    m_places.reset();
}

void
KeyEditor::SetAxis(const ScenarioEntry& axis)
{
    SpellOutAxes();
    auto sweep = GetField(m_written, "sweep");
    sweep.Put(SpellOut(axis), axis.value);
    m_written.Put("sweep", std::move(sweep));
}

void
KeyEditor::FixAxes(const std::string& key, const ScenarioLocation& location)
{
    if (!m_written.Find("sweep"))
    {
        return;
    }
    const auto fixed = Locate(key, location);
    SpellOutAxes();
    auto rest = GetField(m_written, "sweep");
    for (const auto& axis : m_written.Find("sweep")->entries)
    {
        if (axis.key == "repetitions")
        {
            continue;
        }
        auto swept = TryToLocate(axis.key);
        if (swept.empty()) // a wrong axis goes only with all that is around it
        {
            swept = {axis.key.substr(0, axis.key.find('[')) + ".?"};
        }
        const auto covered = CountPlacesWithin(swept, fixed);
        if (covered == swept.size())
        {
            rest.Erase(axis.key);
        }
        else if (covered > 0 || CountPlacesWithin(fixed, swept) > 0)
        {
            throw ScenarioError(location, key, "no key below one that is swept", axis.key);
        }
    }
    m_written.Put("sweep", std::move(rest));
}

void
KeyEditor::SpellOutAxes()
{
    auto sweep = GetField(m_written, "sweep");
    for (auto& axis : sweep.entries)
    {
        if (const auto name = SpellOut(axis); !sweep.Find(name))
        {
            axis.key = name;
            m_written.Put("sweep", sweep);
        }
    }
}

std::vector<std::string>
KeyEditor::Locate(const std::string& key, const ScenarioLocation& location)
{
    m_location = location;
    std::vector<std::string> names;
    for (const auto& target : FindTargets(key))
    {
        names.push_back(NameInSweep(target.steps));
    }
    return names;
}

bool
KeyEditor::IsValid()
{
    GetPlaces();
    return m_isValid;
}

std::vector<KeyEditor::Target>
KeyEditor::FindTargets(const std::string& key)
{
    std::vector<Target> targets;
    const auto keys = ExpandStar(key);
    for (const auto& single : keys.empty() ? std::vector{key} : keys)
    {
        const bool isFull = IsFullKey(m_written, single);
        for (auto& steps : isFull ? std::vector<KeyPath>{SplitAtDots(single)} : Search(single))
        {
            targets.push_back({std::move(steps), isFull});
        }
    }
    return targets;
}

bool
KeyEditor::PutAll(const std::string& key, std::vector<Target> targets, const ScenarioValue& value)
{
    if (targets.empty()) // the validation refuses it, and knows which key may have been meant
    {
        CheckGroupKey(m_written, key, m_location);
        const auto keys = ExpandStar(key);
        targets.push_back({SplitAtDots(keys.empty() ? key : keys.front()), false});
    }
    const auto expanded = ExpandValue(JoinKeyFields(targets.front().steps), value);
    bool changesKeys = !value.IsScalar();
    for (const auto& [steps, isFull] : targets)
    {
        changesKeys = Put(steps, expanded, isFull) || changesKeys;
    }
    m_isEdited = true;
    return changesKeys;
}

std::string
KeyEditor::ChooseKey(const std::string& key, const ScenarioValue& value)
{
    if (!value.IsScalar() || !ScenarioSchema::IsSection(key + ".*"))
    {
        return key;
    }
    const auto found = GetPlaces().Match(key, {}, true);
    return found.size() == 1 ? found.front().name : key;
}

std::vector<std::string>
KeyEditor::TryToLocate(const std::string& key)
{
    try
    {
        return Locate(key, m_location);
    }
    catch (const ScenarioError&)
    {
        return {};
    }
}

std::string
KeyEditor::SpellOut(const ScenarioEntry& axis)
{
    if (axis.key == "repetitions" || axis.value.items.empty())
    {
        return axis.key;
    }
    const auto key = ChooseKey(axis.key, axis.value.items.front());
    const auto places = TryToLocate(key);
    std::vector<std::string> spellings;
    if (IsFullKey(m_written, key)) // a resolved scenario has even a single rule in a list
    {
        spellings = {SelectFirstEntry(key, ScenarioShape::RULES)};
    }
    else if (!places.empty())
    {
        const auto targets = FindTargets(key);
        spellings = {Spell(targets, true, "[]"),
                     Spell(targets, false, "[]"),
                     Spell(targets, true, ""),
                     SelectFirstEntry(Spell(targets, false, "[]"), ScenarioShape::GROUPS)};
    }
    const auto found = std::find_if(spellings.begin(), spellings.end(), [&](const auto& spelling) {
        return TryToLocate(spelling) == places;
    });
    return found == spellings.end() ? key : *found;
}

std::string
KeyEditor::Spell(const std::vector<Target>& targets, bool usesLabels, const char* several)
{
    const auto& steps = targets.front().steps;
    const auto* value = &GetPlaces().GetScenario();
    std::string key;
    for (std::size_t depth = 0; depth < steps.size(); ++depth)
    {
        const bool isShared = std::all_of(targets.begin(), targets.end(), [&](const auto& other) {
            return depth < other.steps.size() && other.steps[depth] == steps[depth];
        });
        if (const auto* field = std::get_if<std::string>(&steps[depth]))
        {
            key = JoinKey(key, isShared ? *field : "*");
            value = value ? value->Find(*field) : nullptr;
        }
        else if (value)
        {
            const auto position = std::get<std::size_t>(steps[depth]);
            value = &value->items[position];
            const auto entry =
                usesLabels ? LabelListEntry(*value, position) : std::to_string(position);
            key += isShared ? "[" + entry + "]" : several;
        }
    }
    return key;
}

std::vector<std::string>
KeyEditor::ExpandStar(const std::string& key)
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

std::vector<KeyPath>
KeyEditor::Search(const std::string& key)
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
            // A user who names no entry may not mean one, so that gets only a hint.
            const auto meant = FindWritten(key);
            if (meant && meant->name == meant->key)
            {
                return {meant->steps};
            }
            auto refusal = error.GetDiagnostics().front();
            refusal.location = m_location;
            refusal.hint = meant ? "did you mean '" + meant->name + "'?" : "";
            throw ScenarioError(refusal);
        }
    }
    m_places.reset();
    return Search(key);
}

std::optional<KeyPlace>
KeyEditor::FindWritten(const std::string& key) const
{
    if (key.find('[') != std::string::npos)
    {
        return std::nullopt;
    }
    KeyPlaces::Keys written;
    ListWrittenKeys(m_written, "", written);
    ListWrittenKeys(GetField(m_written, "sweep"), "", written);
    const auto found = m_places->Match(key, written, true);
    return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
}

const KeyPlaces&
KeyEditor::GetPlaces()
{
    if (m_places)
    {
        return *m_places;
    }
    m_isEdited = false;
    m_expanded = m_written;
    try
    {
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
            continue;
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

bool
KeyEditor::Put(const KeyPath& steps, const ScenarioValue& value, bool isFull)
{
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

std::string
KeyEditor::NameInSweep(const KeyPath& steps) const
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

ScenarioValue&
KeyEditor::OpenMap(ScenarioValue& written,
                   const ScenarioValue* resolved,
                   const std::string& key,
                   bool isInList) const
{
    if (!resolved || resolved->kind != ScenarioValue::Kind::MAP)
    {
        return written;
    }
    if (written.items.size() == 1 && !isInList &&
        std::ranges::contains(ScenarioSchema::GetGroups(), key))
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

ScenarioValue&
KeyEditor::OpenEntry(ScenarioValue& written,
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

void
KeyEditor::CopyResolved(const ScenarioValue& resolved, ScenarioValue& written) const
{
    written = resolved;
    written.text = EDITED_COPY;
    MoveToLocation(written, m_location);
}

std::size_t
CountPlacesWithin(const std::vector<std::string>& places, const std::vector<std::string>& others)
{
    return std::count_if(places.begin(), places.end(), [&others](const auto& place) {
        return std::any_of(others.begin(), others.end(), [&place](const auto& other) {
            return IsWithin(place, other);
        });
    });
}

std::string
ToSchemaName(const std::string& key)
{
    std::string name;
    for (const auto& step : SplitAtDots(key))
    {
        const auto& field = std::get<std::string>(step);
        const bool isList =
            ScenarioSchema::IsSection(name + "[]") && !ScenarioSchema::IsSection(name);
        const auto open = field.find('[');
        name += isList ? "[]" : "";
        name = JoinKey(name, field.substr(0, open));
        name += open == std::string::npos ? "" : "[]";
    }
    return name;
}

ScenarioValue
ExpandValue(const std::string& name, const ScenarioValue& value)
{
    ScenarioValue alone;
    alone.PutPath(name, value);
    ExpandShortForms(alone);
    const auto* expanded = alone.FindPath(name);
    return expanded ? *expanded : value;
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
