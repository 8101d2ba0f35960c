/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-sweep.h"

#include "ns3/error-list.h"
#include "ns3/key-editor.h"
#include "ns3/name-list.h"
#include "ns3/node-group.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/sweep-limits.h"
#include "ns3/sweep-warnings.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <optional>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return whether it depends on other keys which values this key may have.
bool
IsRelated(const std::string& key)
{
    const auto list = key.substr(0, key.find('['));
    return std::any_of(GetSections().begin(), GetSections().end(), [&list](const auto& section) {
        return std::any_of(section.related.begin(), section.related.end(), [&list](const auto& related) {
            return IsWithin(list, related) || IsWithin(related, list);
        });
    });
}

/// @throws ScenarioError if there are too many combinations, or repetitions of them.
void
CheckCount(const std::vector<SweepAxis>& axes,
           uint32_t repetitions,
           const ScenarioLocation& location)
{
    uint64_t runs = repetitions;
    for (auto axis = axes.begin(); runs <= MOST_RUNS_OF_SWEEP && axis != axes.end(); ++axis)
    {
        runs *= axis->values.size();
    }
    if (runs > MOST_RUNS_OF_SWEEP)
    {
        throw ScenarioError(Diagnostic::Because(
            DiagnosticCode::TOO_LARGE,
            location,
            "sweep",
            Format("it may have at most {} runs, combinations times repetitions",
                   MOST_RUNS_OF_SWEEP)));
    }
}

/// @throws ScenarioError unless @p key can be swept.
void
CheckSweepable(const std::string& key, const ScenarioLocation& location)
{
    const auto list = key.substr(0, key.find('['));
    const bool isMap = !ScenarioSchema::Find(key) && ScenarioSchema::IsSection(key);
    const auto& keys = ScenarioSchema::GetKeys();
    const auto fixed = std::find_if(keys.begin(), keys.end(), [&](const ScenarioKey& known) {
        return !known.IsSweepable() &&
               (IsWithin(list, known.GetName()) || (isMap && IsWithin(known.GetName(), key)));
    });
    const bool isSection = isMap && key.find('.') == std::string::npos;
    if (IsWithin(key, "sweep") || isSection || fixed != keys.end())
    {
        // Before the sweep, the contents of a section's file have become other keys.
        const bool isFile = !isMap && fixed != keys.end() && fixed->GetDefault() == "none";
        throw ScenarioError(location,
                            "sweep",
                            isFile ? "keys that such a file sets, not the file"
                                   : "a key with a value of its own",
                            key);
    }
}

/// Refuses an axis that sets the same place as an earlier one, or an entry of a swept list.
void
CheckOverlap(const ScenarioEntry& axis, const std::string& earlier, KeyEditor& editor)
{
    const auto places = editor.Locate(axis.key, axis.location);
    const auto others = editor.Locate(earlier, axis.location);
    const bool isBelow = CountPlacesWithin(places, others) > 0;
    const bool isAbove = CountPlacesWithin(others, places) > 0;
    if (isBelow && isAbove)
    {
        throw ScenarioError(axis.location, "sweep", "each key once", axis.key, earlier + " sets it too");
    }
    const auto& inner = isBelow ? axis.key : earlier;
    if ((isBelow || isAbove) && inner.find('[') != std::string::npos)
    {
        throw ScenarioError(axis.location, "sweep", "no key below one that is swept", inner);
    }
}

/// @return whether a key gets an error if it has this value in a scenario.
bool
IsValueRefused(ScenarioValue scenario, const std::string& key, ScenarioValue value)
{
    value.location = {"the swept value", 0}; // tells its errors from those of other keys
    ValuesByType cache;
    ErrorList errors;
    try
    {
        KeyEditor(scenario, cache).SetPoint({{key, value.location, value}});
        const ScenarioPoint point(scenario, ScenarioRelations::CHECKED, cache, &errors);
    }
    catch (const ScenarioError& refusal)
    {
        errors.Add(refusal);
    }
    const auto found = errors.Get();
    return std::any_of(found.begin(), found.end(), [&value](const Diagnostic& error) {
        return error.location.file == value.location.file;
    });
}

/// Refuses a number that the commas between its thousands have divided into several values. If they
/// are all valid and have the form of `1,024B`, FindMissingUnit reports it.
void
CheckThousands(const ScenarioEntry& axis, const ScenarioValue& scenario)
{
    const auto& items = axis.value.items;
    std::vector<std::string> values;
    values.reserve(items.size());
    for (const auto& item : items)
    {
        values.push_back(item.text);
    }
    const auto* key = ScenarioSchema::Find(ToSchemaName(axis.key));
    if (key && key->IsSecret())
    {
        return;
    }
    const bool takesSize = key && key->GetForm() == ScenarioForm::SIZE;
    for (const auto& number : FindGroupedNumbers(values))
    {
        const bool isLikely = number.hasLeadingZero || number.followsUnit || number.isSizeInWords;
        if ((takesSize && number.isSizeInWords) ||
            (isLikely && IsValueRefused(scenario, axis.key, items[number.first])))
        {
            throw ScenarioError(items[number.first].location,
                                "sweep." + axis.key,
                                "a number without a comma",
                                number.text,
                                number.hint);
        }
    }
}

} // namespace

ScenarioSweep
ScenarioSweep::Read(const ScenarioValue& scenario)
{
    ErrorList errors;
    auto sweep = Read(scenario, errors);
    errors.ThrowIfAny();
    return sweep;
}

ScenarioSweep
ScenarioSweep::Read(const ScenarioValue& scenario, ErrorList& errors)
{
    ScenarioSweep sweep;
    const ScenarioValue* written = scenario.Find("sweep");
    if (!written)
    {
        return sweep;
    }
    const auto attempt = [&](const std::function<void()>& step) {
        try
        {
            step();
            return true;
        }
        catch (const ScenarioError& refusal)
        {
            errors.Add(refusal);
            return false;
        }
    };
    sweep.m_lacksAxis = !written->IsMap();
    if (sweep.m_lacksAxis)
    {
        errors.Add(ScenarioError(written->location,
                                 "sweep",
                                 "a map of keys to lists",
                                 QuoteValue(*written)));
    }
    std::optional<ScenarioParts> parts;
    try
    {
        parts.emplace(scenario);
    }
    catch (const ScenarioError&) // the check of a point reports it, unless it follows from another
    {
    }
    for (const auto& entry : written->entries)
    {
        if (!attempt([&] { sweep.ReadEntry(entry, scenario, parts ? &*parts : nullptr); }))
        {
            sweep.m_lacksAxis = sweep.m_lacksAxis || entry.key != "repetitions";
        }
    }
    if (!written->entries.empty() && !attempt([&] {
            CheckCount(sweep.m_axes, sweep.m_repetitions, written->entries.front().location);
        }))
    {
        sweep = ScenarioSweep();
        sweep.m_lacksAxis = true;
    }
    if (sweep.m_lacksAxis)
    {
        errors.NoteUnchecked();
    }
    return sweep;
}

void
ScenarioSweep::ReadEntry(const ScenarioEntry& entry,
                         const ScenarioValue& scenario,
                         const ScenarioParts* parts)
{
    if (entry.key == "repetitions")
    {
        const std::string name = "sweep.repetitions";
        const auto text = ReadScalar(ScenarioSchema::Get(name), entry.value, name);
        m_repetitions = static_cast<uint32_t>(*quantity::ParseCount(text));
        return;
    }
    CheckSweepable(entry.key, entry.location);
    if (parts)
    {
        parts->Check(entry.key, entry.location);
    }
    auto written = scenario;
    ValuesByType cache;
    KeyEditor editor(written, cache);
    const auto first = entry.key.substr(0, entry.key.find_first_of(".["));
    const bool hasNoMap = !ScenarioSchema::Find(first) && !GetField(scenario, first).IsMap();
    if ((!std::ranges::contains(ScenarioSchema::GetFields(""), first) || hasNoMap) &&
        !editor.IsValid())
    {
        m_lacksAxis = true; // which key it sets is known once the scenario's error is corrected
        return;
    }
    if (editor.Locate(entry.key, entry.location).empty())
    {
        CheckGroupKey(scenario, entry.key, entry.location);
        ScenarioSchema::RefuseUnknown(entry.location, entry.key);
    }
    for (const auto& earlier : m_axes)
    {
        CheckOverlap(entry, earlier.key, editor);
    }
    CheckThousands(entry, scenario);
    SweepAxis axis{entry.key, {}};
    std::map<std::string, std::size_t> places;
    for (const auto& value : entry.value.items)
    {
        axis.values.push_back(WriteYamlLine(value));
        if (!places.emplace(axis.values.back(), places.size()).second)
        {
            throw ScenarioError(value.location,
                                "sweep." + entry.key,
                                "each value once",
                                axis.values.back());
        }
    }
    if (axis.values.empty())
    {
        RefuseValue(entry.value, "sweep." + entry.key, "a list of values");
    }
    m_axes.push_back(std::move(axis));
    m_values.push_back({entry.key, entry.value.items, std::move(places)});
}

bool
ScenarioSweep::IsPoint() const
{
    return m_axes.empty() && !m_lacksAxis;
}

const std::vector<SweepAxis>&
ScenarioSweep::GetAxes() const
{
    return m_axes;
}

uint32_t
ScenarioSweep::GetRepetitions() const
{
    return m_repetitions;
}

const ScenarioValue*
ScenarioSweep::FindValue(const std::string& key, const std::string& yaml) const
{
    for (const auto& axis : m_values)
    {
        const auto found = axis.places.find(yaml);
        if (axis.key == key && found != axis.places.end())
        {
            return &axis.values[found->second];
        }
    }
    return nullptr;
}

std::vector<Diagnostic>
ScenarioSweep::Diagnose(const ScenarioValue& scenario,
                        const std::function<void(const ScenarioPoint&)>& visit, ErrorList& errors) const
{
    const auto relations = m_lacksAxis ? ScenarioRelations::IGNORED : ScenarioRelations::CHECKED;
    ValuesByType cache;
    std::map<std::string, ScenarioLocation> axes;
    const auto sweep = GetField(scenario, "sweep");
    for (const auto& axis : sweep.entries)
    {
        if (axis.value.items.size() > 1)
        {
            axes[axis.key] = axis.value.location;
        }
    }
    SweepWarnings warnings(std::move(axes));
    ScenarioValue base = scenario;
    if (const auto* written = scenario.Find("sweep"))
    {
        // Each point copies the scenario, and needs only the keys of the sweep, not their lists.
        auto keys = *written;
        for (auto& axis : keys.entries)
        {
            axis.value.items.clear();
        }
        base.Put("sweep", std::move(keys));
    }
    const auto check = [&](const ScenarioValue& values) { // a map with the key of each axis
        ScenarioValue point = base;
        try
        {
            KeyEditor(point, cache).SetPoint(values.entries);
        }
        catch (const ScenarioError& refusal)
        {
            errors.Add(refusal);
        }
        const ScenarioPoint checked(point, relations, cache, &errors);
        visit(checked);
        warnings.AddPoint(checked.GetSureWarnings());
    };
    ScenarioValue first;
    ScenarioValue last;
    for (const auto& axis : m_values)
    {
        first.Put(axis.key, axis.values.front());
        last.Put(axis.key, axis.values.back());
    }
    for (const auto& axis : m_values)
    {
        if (!IsRelated(axis.key))
        {
            for (const auto& value : axis.values)
            {
                ScenarioValue point = first;
                point.Put(axis.key, value);
                check(point);
            }
        }
    }
    CheckCombinations(first, 0, check);
    if (m_values.size() > 1) // the opposite corner, where the last values of all axes meet
    {
        check(last);
    }
    ScenarioValue accepted; // a refused axis has its error
    for (const auto& entry : sweep.entries)
    {
        const auto isSame = [&entry](const SweepAxis& axis) { return axis.key == entry.key; };
        if (std::any_of(m_axes.begin(), m_axes.end(), isSame))
        {
            accepted.entries.push_back(entry);
        }
    }
    auto found = ReviewAxes(accepted);
    const auto ofPoints = warnings.Get();
    found.insert(found.end(), ofPoints.begin(), ofPoints.end());
    return found;
}

void
ScenarioSweep::CheckCombinations(ScenarioValue& point,
                                 size_t firstAxis,
                                 const std::function<void(const ScenarioValue&)>& check) const
{
    for (size_t i = firstAxis; i < m_values.size(); ++i)
    {
        if (IsRelated(m_values[i].key))
        {
            for (const auto& value : m_values[i].values)
            {
                point.Put(m_values[i].key, value);
                CheckCombinations(point, i + 1, check);
            }
            return;
        }
    }
    check(point);
}

void
ScenarioSweep::Put(ScenarioValue& scenario, const std::string& key, const ScenarioValue& value)
{
    ValuesByType cache;
    KeyEditor(scenario, cache).SetPoint({{key, value.location, value}});
}

} // namespace iotledger
} // namespace ns3
