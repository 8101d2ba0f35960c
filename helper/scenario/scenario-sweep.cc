/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-sweep.h"

#include "ns3/error-list.h"
#include "ns3/node-group.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/sweep-warnings.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <optional>

namespace ns3
{
namespace iotledger
{

namespace
{

/// A key such as faults[1].at.
struct FaultField
{
    std::size_t position;
    std::string field;
};

/// @return nothing if @p key is no field of one fault.
std::optional<FaultField>
ParseFaultField(const std::string& key)
{
    static const TextPattern pattern(R"(faults\[(0|[1-9][0-9]{0,8})\]\.[A-Za-z]+)");
    if (!pattern.Matches(key))
    {
        return std::nullopt;
    }
    return FaultField{std::stoul(key.substr(key.find('[') + 1)), key.substr(key.find('.') + 1)};
}

/// @throws ScenarioError unless the scenario has the fault whose field @p axis sweeps.
void
CheckFaultField(const FaultField& swept, const ScenarioEntry& axis, const ScenarioValue& scenario)
{
    if (!ScenarioSchema::Find("faults[]." + swept.field))
    {
        ScenarioSchema::RefuseUnknown(axis.location, "faults[]." + swept.field);
    }
    if (scenario.Find("sweep")->Find("faults"))
    {
        throw ScenarioError(axis.location, "sweep", "no key below one that is swept", axis.key);
    }
    const auto* faults = scenario.Find("faults");
    if (!faults || swept.position >= faults->items.size())
    {
        throw ScenarioError(DiagnosticCode::UNKNOWN_ENTRY,
                            axis.location,
                            "sweep",
                            "one of the scenario's faults, of which the first is faults[0]",
                            axis.key);
    }
}

/// @return whether it depends on other keys which values this key may have.
bool
IsRelated(const std::string& key)
{
    return ParseFaultField(key) ||
           std::any_of(GetSections().begin(), GetSections().end(), [&key](const auto& section) {
               return std::any_of(section.related.begin(),
                                  section.related.end(),
                                  [&key](const auto& own) { return IsWithin(key, own); });
           });
}

/// @throws ScenarioError if there are too many combinations, or repetitions of them.
void
CheckCount(const std::vector<SweepAxis>& axes,
           uint32_t repetitions,
           const ScenarioLocation& location)
{
    constexpr uint64_t MOST_RUNS = 10'000; // each point is checked when the scenario is read
    uint64_t runs = repetitions;
    for (auto axis = axes.begin(); runs <= MOST_RUNS && axis != axes.end(); ++axis)
    {
        runs *= axis->values.size();
    }
    if (runs > MOST_RUNS)
    {
        throw ScenarioError(Diagnostic::Because(DiagnosticCode::TOO_LARGE,
                                                location,
                                                "sweep",
                                                "it may have at most " + std::to_string(MOST_RUNS) +
                                                    " runs, combinations times repetitions"));
    }
}

/// @throws ScenarioError unless @p key can be swept.
void
CheckSweepable(const std::string& key, const ScenarioLocation& location)
{
    const auto* found = ScenarioSchema::Find(key);
    if (IsWithin(key, "sweep") || key.find_first_of("[*") != std::string::npos ||
        (found ? !found->IsSweepable() : ScenarioSchema::IsSection(key)))
    {
        // Before the sweep, the contents of a section's file have become other keys.
        const bool isFile = found && found->GetDefault() == "none";
        throw ScenarioError(location,
                            "sweep",
                            isFile ? "keys that such a file sets, not the file"
                                   : "a key with a value of its own",
                            key);
    }
    if (!found)
    {
        ScenarioSchema::RefuseUnknown(location, key);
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
    attempt([&] { parts.emplace(scenario); });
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
    if (const auto swept = ParseFaultField(entry.key))
    {
        CheckFaultField(*swept, entry, scenario);
    }
    else
    {
        CheckSweepable(entry.key, entry.location);
        if (parts)
        {
            parts->Check(entry.key, entry.location);
        }
        CheckGroupKey(scenario, entry.key, entry.location);
    }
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

std::vector<std::string>
ScenarioSweep::CheckPoints(const ScenarioValue& scenario) const
{
    return VisitPoints(scenario, [](const ScenarioPoint&) {});
}

std::vector<std::string>
ScenarioSweep::VisitPoints(const ScenarioValue& scenario,
                           const std::function<void(const ScenarioPoint&)>& visit) const
{
    ErrorList errors;
    const auto visitValid = [&](const ScenarioPoint& point) {
        if (errors.IsEmpty())
        {
            visit(point);
        }
    };
    const auto warnings = Diagnose(scenario, visitValid, errors);
    errors.ThrowIfAny();
    return ToLines(warnings);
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
    const auto check = [&](const ScenarioValue& point) {
        const ScenarioPoint checked(point, relations, cache, &errors);
        visit(checked);
        warnings.AddPoint(checked.GetSureWarnings());
    };
    ScenarioValue first = scenario;
    for (const auto& axis : m_values)
    {
        Put(first, axis.key, axis.values.front());
    }
    if (const auto* written = scenario.Find("sweep"))
    {
        // Each point copies the scenario, and needs only the keys of the sweep, not their lists.
        auto keys = *written;
        for (auto& axis : keys.entries)
        {
            axis.value.items.clear();
        }
        first.Put("sweep", std::move(keys));
    }
    for (const auto& axis : m_values)
    {
        if (!IsRelated(axis.key))
        {
            for (const auto& value : axis.values)
            {
                ScenarioValue point = first;
                Put(point, axis.key, value);
                check(point);
            }
        }
    }
    CheckCombinations(first, 0, check);
    if (m_values.size() > 1) // the opposite corner, where the last values of all axes meet
    {
        ScenarioValue last = scenario;
        for (const auto& axis : m_values)
        {
            Put(last, axis.key, axis.values.back());
        }
        check(last);
    }
    return warnings.Get();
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
                Put(point, m_values[i].key, value);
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
    const auto swept = ParseFaultField(key);
    auto faults = swept ? GetField(scenario, "faults") : ScenarioValue();
    if (!swept || swept->position >= faults.items.size())
    {
        scenario.PutPath(key, value);
        return;
    }
    faults.items[swept->position].Put(swept->field, value);
    scenario.Put("faults", std::move(faults));
}

void
ScenarioSweep::Fix(ScenarioValue& scenario,
                   const std::string& key,
                   const ScenarioLocation& location)
{
    const ScenarioValue* written = scenario.Find("sweep");
    if (!written || !written->IsMap())
    {
        return;
    }
    ScenarioValue rest = *written;
    for (const auto& entry : written->entries)
    {
        const auto swept = ParseFaultField(entry.key);
        const auto dotted =
            swept ? "faults." + std::to_string(swept->position) + "." + swept->field : entry.key;
        if (key != dotted && IsWithin(key, dotted))
        {
            throw ScenarioError(location, key, "no key below one that is swept", entry.key);
        }
        if (IsWithin(dotted, key))
        {
            rest.Erase(entry.key);
        }
    }
    scenario.Put("sweep", std::move(rest));
}

} // namespace iotledger
} // namespace ns3
