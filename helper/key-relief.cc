/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-relief.h"

#include "ns3/key-editor.h"
#include "ns3/name-list.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/scenario.h"
#include "ns3/section-description.h"
#include "ns3/section.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <sstream>

namespace ns3
{
namespace iotledger
{
namespace
{

/// A relieved value, and how it came about.
struct RelievedValue
{
    std::string text;
    RelievedKey::How how;
};

/// @return the name of a change by exactly this factor.
RelievedKey::How
NameFactor(double factor)
{
    using How = RelievedKey::How;
    return factor == 2 ? How::DOUBLE : factor == 0.5 ? How::HALVE : How::CHANGE;
}

/// @return the printed scenario, with the values that its keys have without being printed.
ScenarioValue
ListPresentValues(const ScenarioPoint& point)
{
    auto values = point.Print();
    for (const auto* section : point.GetParts().GetAll())
    {
        Section::Get(section->name).AddImpliedValues(point, values);
    }
    return values;
}

/// @return the value at a place; null if there is none.
const ScenarioValue*
FindValueAt(const ScenarioValue& scenario, const KeyPath& steps)
{
    const auto* value = &scenario;
    for (auto step = steps.begin(); value && step != steps.end(); ++step)
    {
        const auto* position = std::get_if<std::size_t>(&*step);
        value = position ? &value->items.at(*position) : value->Find(std::get<std::string>(*step));
    }
    return value;
}

/// @return the key of a place, with the positions of entries.
std::string
SpellWithPositions(const KeyPath& steps)
{
    std::string name;
    for (const auto& step : steps)
    {
        const auto* position = std::get_if<std::size_t>(&step);
        if (position)
        {
            name += "[" + std::to_string(*position) + "]";
        }
        else
        {
            name = JoinKey(name, std::get<std::string>(step));
        }
    }
    return name;
}

/// @return a quantity in its base unit; 0 if the text is none.
double
ReadAmount(const std::string& text)
{
    const auto parsed = quantity::Parse(text);
    return parsed && parsed->unit ? parsed->number * parsed->unit->factor : 0;
}

/// @return a multiple of a quantity, rounded up to a value that its form can have.
std::string
MultiplyQuantity(ScenarioForm form, const std::string& text, double factor)
{
    const auto multiply = [factor](auto amount) {
        // A tenth is slightly more than 0.1 as a double, and must not be rounded up.
        const auto real = static_cast<double>(amount);
        const double product = factor < 1 ? real / (1 / factor) : real * factor;
        return static_cast<uint64_t>(std::ceil(product));
    };
    switch (form)
    {
    case ScenarioForm::COUNT:
        return std::to_string(multiply(quantity::ParseCount(text).value()));
    case ScenarioForm::SIZE:
        return quantity::FormatSize(multiply(quantity::ParseSize(text).value()));
    case ScenarioForm::RATE:
        return quantity::FormatRate(multiply(quantity::ParseRate(text).value().GetBitRate()));
    case ScenarioForm::TIME:
        return quantity::FormatTime(
            NanoSeconds(multiply(quantity::ParseTime(text).value().GetNanoSeconds())));
    default:
        const auto parsed = quantity::Parse(text).value();
        return quantity::FormatNumber(parsed.number * factor) + std::string(parsed.symbol);
    }
}

/// @return the values that a key can have in place of @p wanted: that one, or else the few that its
/// section allows, or else the ends of its range.
std::vector<std::string>
ListCandidates(const ScenarioKey& key, const ScenarioValue& map, const std::string& wanted)
{
    const auto& section = Section::Get(ScenarioSchema::FindOwner(key.GetName())->name);
    auto candidates = section.ListAllowedValues(key.GetName(), map);
    if (!candidates.empty())
    {
        return candidates;
    }
    if (const auto canonical = key.Canonicalize(wanted))
    {
        return {*canonical};
    }
    std::istringstream range(key.GetRange());
    for (std::string word; range >> word;)
    {
        if (const auto end = key.Canonicalize(word))
        {
            candidates.push_back(*end);
        }
    }
    return candidates;
}

/// @return the value nearest to a multiple of a key's number; nothing if that is no step from it.
std::optional<RelievedValue>
ScaleNumber(const ScenarioKey& key,
            const ScenarioValue& map,
            const std::string& text,
            double factor)
{
    const double present = ReadAmount(text);
    if (present <= 0)
    {
        return std::nullopt;
    }
    std::optional<RelievedValue> nearest;
    double least = 0; // distance of the nearest from the factor
    const auto wanted = MultiplyQuantity(key.GetForm(), text, factor);
    for (const auto& candidate : ListCandidates(key, map, wanted))
    {
        constexpr double ROUNDING = 1e-9;
        const double ratio = ReadAmount(candidate) / present;
        const double distance = std::abs(ratio - factor);
        const bool isStep = ratio > 0 && (factor > 1 ? ratio > 1 : ratio < 1);
        if (isStep && (!nearest || distance < least))
        {
            nearest = {candidate,
                       distance < ROUNDING ? NameFactor(factor) : RelievedKey::How::CHANGE};
            least = distance;
        }
    }
    return nearest;
}

/// Multiplies each number of a list, or of a matrix. @return whether one has changed
bool
ScaleItems(ScenarioValue& value, ScenarioForm form, double factor)
{
    bool hasChanged = ReadAmount(value.text) > 0;
    if (hasChanged)
    {
        value.text = MultiplyQuantity(form, value.text, factor);
    }
    for (auto& item : value.items)
    {
        hasChanged = ScaleItems(item, form, factor) || hasChanged;
    }
    return hasChanged;
}

/// @return what a key's row declares in place of @p value, which is a field of @p map.
std::optional<RelievedValue>
RelieveValue(const ScenarioKey& key,
             const ScenarioValue& map,
             ScenarioValue value,
             const std::string& reason,
             double step)
{
    using How = RelievedKey::How;
    const auto& traits = key.GetTraits();
    if (traits.relief == KeyRelief::NONE)
    {
        return std::nullopt;
    }
    if (traits.relief == KeyRelief::CHANGE)
    {
        const RelievedValue changed{traits.to, How::CHANGE};
        const auto& text = value.items.size() == 1 ? value.items.front().text : value.text;
        const bool isReplaced = traits.from.empty() ? text != traits.to : text == traits.from;
        return isReplaced ? std::optional(changed) : std::nullopt;
    }
    if (traits.relief == KeyRelief::ADDING_3_DB)
    {
        return RelievedValue{quantity::FormatNumber(ReadAmount(value.text) + 3), How::CHANGE};
    }
    const bool doubles =
        (traits.relief == KeyRelief::DOUBLING) != std::ranges::contains(traits.reversedFor, reason);
    const double factor = doubles ? step : 1 / step;
    if (value.IsScalar())
    {
        return ScaleNumber(key, map, value.text, factor);
    }
    if (!ScaleItems(value, key.GetSingleForm().value_or(ScenarioForm::NUMBER), factor))
    {
        return std::nullopt;
    }
    return RelievedValue{WriteYamlLine(value), NameFactor(factor)};
}

/// @return whether the conditions of a key hold. @param map of which it is a field
bool
HasEffect(const ScenarioKey& key, const ScenarioValue& map, const ScenarioValue& scenario)
{
    return !key.FindUnmet(map) && !key.FindUnmet(scenario);
}

/// @return the places of a key; of a map, those of its fields that have an effect.
std::vector<KeyPlace>
FindRelievablePlaces(const KeyPlaces& places, const std::string& key)
{
    std::vector<KeyPlace> found;
    const auto* row = ScenarioSchema::Find(ToSchemaName(key));
    for (const auto& place : places.Match(key, {}, false))
    {
        if (ScenarioSchema::Find(ToSchemaName(place.key)) != row) // the key only abbreviates it
        {
            continue;
        }
        const auto& value = *FindValueAt(places.GetScenario(), place.steps);
        if (value.entries.empty())
        {
            found.push_back(place);
        }
        for (const auto& field : value.entries)
        {
            auto inner = place;
            inner.steps.emplace_back(field.key);
            inner.key = JoinKey(place.key, field.key);
            const auto* own = ScenarioSchema::Find(ToSchemaName(inner.key));
            if (own && HasEffect(*own, value, places.GetScenario()))
            {
                found.push_back(std::move(inner));
            }
        }
    }
    return found;
}

/// @return the values of the scenario after some changes. @throws ScenarioError
ScenarioValue
TryChanges(Scenario scenario, const std::vector<KeyChange>& changes)
{
    ScenarioOverrides overrides;
    for (const auto& change : changes)
    {
        overrides.push_back({change.key, change.after});
    }
    scenario.SetAll(overrides);
    return ListPresentValues(scenario.GetPoint());
}

/// Adds the fields of a map that a change removes, as a link's rate removes its profile's downRate,
/// and a host's speed its assumed board.
void
KeepRemovedFields(const ScenarioValue& before,
                  const ScenarioValue& after,
                  const KeyPath& map,
                  std::vector<KeyChange>& changes)
{
    const auto* changed = FindValueAt(after, map);
    for (const auto& [field, location, value] : FindValueAt(before, map)->entries)
    {
        const auto key = JoinKey(SpellWithPositions(map), field);
        const auto* now = changed ? changed->Find(field) : &value;
        if (!now || (field == "profile" && now->text != value.text &&
                     !std::ranges::contains(changes, key, &KeyChange::key)))
        {
            const auto text = WriteYamlLine(value);
            changes.push_back({key, text, text});
        }
    }
}

/// Does what RelieveKey does. @throws ScenarioError for a missing entry or a refused value
std::optional<RelievedKey>
RelieveOrRefuse(const Scenario& scenario,
                const std::string& key,
                const std::string& reason,
                double factor)
{
    using How = RelievedKey::How;
    const KeyPlaces places(ListPresentValues(scenario.GetPoint()));
    const auto& before = places.GetScenario();
    RelievedKey relieved{key, How::CHANGE, {}};
    std::set<How> hows;
    std::set<KeyPath> maps;
    std::map<std::string, KeyPath> paths; // of the changes, by their keys
    for (const auto& place : FindRelievablePlaces(places, key))
    {
        const auto* row = ScenarioSchema::Find(ToSchemaName(place.key));
        if (!row)
        {
            continue;
        }
        const KeyPath around(place.steps.begin(), place.steps.end() - 1);
        const auto& map = *FindValueAt(before, around);
        const auto& value = *FindValueAt(before, place.steps);
        if (std::ranges::contains(row->GetTraits().triedFor, reason) &&
            !HasEffect(*row, map, before))
        {
            continue;
        }
        if (const auto after = RelieveValue(*row, map, value, reason, factor))
        {
            const auto text = value.IsScalar() ? value.text : WriteYamlLine(value);
            relieved.changes.push_back({SpellWithPositions(place.steps), text, after->text});
            paths[relieved.changes.back().key] = place.steps;
            hows.insert(after->how);
            maps.insert(around);
        }
    }
    if (relieved.changes.empty())
    {
        return std::nullopt;
    }
    if (hows.count(How::CHANGE) == 0)
    {
        relieved.how = hows.count(How::DOUBLE) > 0 ? How::DOUBLE : How::HALVE;
    }
    const auto after = TryChanges(scenario, relieved.changes);
    // A key may accept more than is used, as a host's TCP buffer does.
    std::erase_if(relieved.changes, [&](const KeyChange& change) {
        const auto* used = FindValueAt(after, paths.at(change.key));
        return used && used->IsScalar() && used->text == change.before;
    });
    if (relieved.changes.empty())
    {
        return std::nullopt;
    }
    for (const auto& map : maps)
    {
        KeepRemovedFields(before, after, map, relieved.changes);
    }
    return relieved;
}

} // namespace

std::optional<RelievedKey>
RelieveKey(const Scenario& scenario,
           const std::string& key,
           const std::string& reason,
           double factor)
{
    try
    {
        return RelieveOrRefuse(scenario, key, reason, factor);
    }
    catch (const ScenarioError&)
    {
        return std::nullopt;
    }
}

} // namespace iotledger
} // namespace ns3
