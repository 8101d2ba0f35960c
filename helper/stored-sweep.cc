/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "stored-sweep.h"

#include "ns3/key-editor.h"
#include "ns3/resolved-yaml.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"
#include "ns3/sweep-points.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr const char* NOTE =
    "# Defaults that depend on a swept key are left out. The file of each point has them.\n";

/// @param name of a key, as ScenarioSchema has it
/// @return whether it can name a file whose contents a resolved scenario has instead
bool
NamesEmbeddedFile(const std::string& name)
{
    const auto* key = ScenarioSchema::Find(name);
    const auto isKey = [key](const InputKey& input) {
        return input.kind == InputKey::Kind::CONTENTS && input.key == key->GetName();
    };
    return key && std::any_of(GetSections().begin(), GetSections().end(), [&](const auto& section) {
               return std::any_of(section.inputs.begin(), section.inputs.end(), isKey);
           });
}

/// Makes the paths in a written value absolute. @param key dotted, of the value
void
MakePathsAbsolute(ScenarioValue& value, const std::string& key)
{
    const auto name = ToSchemaName(key);
    if (NamesEmbeddedFile(name))
    {
        const bool isIndex = name.substr(name.rfind('.') + 1) == "indexes" &&
                             value.text.find('/') == std::string::npos && value.text != "META-INF";
        if (value.IsScalar() && value.text != "none" && !isIndex)
        {
            value.text = ResolvePath(value.text, value.location);
        }
        if (name != "workload.caliper") // in other keys, a list is the contents of a file
        {
            return;
        }
    }
    else if (value.IsScalar())
    {
        ResolveFiles(value, name);
    }
    for (auto& item : value.items)
    {
        MakePathsAbsolute(item, key);
    }
    for (auto& entry : value.entries)
    {
        MakePathsAbsolute(entry.value, JoinKey(key, entry.key));
    }
}

/// @return the sweep of a written scenario, so that it reads the same from any folder.
ScenarioValue
PrintSweep(ScenarioValue sweep, unsigned repetitions)
{
    for (auto& axis : sweep.entries)
    {
        for (auto& value : axis.value.items)
        {
            const auto expanded = ExpandValue(axis.key, value);
            auto resolved = expanded;
            MakePathsAbsolute(resolved, axis.key);
            if (WriteYamlLine(resolved) != WriteYamlLine(expanded)) // else a short form stays
            {
                value = std::move(resolved);
            }
        }
    }
    sweep.Erase("repetitions");
    sweep.Put("repetitions", ScenarioValue::MakeScalar(std::to_string(repetitions)));
    return sweep;
}

/// @return the keys that were written for a scenario, with those that its files have supplied.
ScenarioValue
GetExpanded(const ScenarioPoint& point)
{
    ScenarioValue expanded;
    for (const auto& section : ScenarioSchema::GetFields(""))
    {
        if (const auto* value = point.FindWritten(section))
        {
            expanded.Put(section, *value);
        }
    }
    return expanded;
}

/// @return a written scenario that names the default workspace of its Caliper file: its own folder.
ScenarioValue
WithWorkspace(ScenarioValue written)
{
    const auto* caliper = written.FindPath("workload.caliper");
    if (caliper && !written.FindPath("workload.workspace"))
    {
        auto folder = ScenarioValue::MakeScalar(".");
        folder.location = caliper->location;
        written.PutPath("workload.workspace", std::move(folder));
    }
    return written;
}

/// Takes a resolved scenario back to what was written, one place at a time.
class DefaultsRemover
{
  public:
    DefaultsRemover(ScenarioValue resolved, ScenarioValue written)
        : m_scenario(std::move(resolved)),
          m_written(std::move(written))
    {
        MakePathsAbsolute(m_written, "");
    }

    const ScenarioValue& GetScenario() const
    {
        return m_scenario;
    }

    /// @return whether that has changed any of the places.
    bool Restore(const std::vector<KeyPath>& places)
    {
        bool hasChanged = false;
        for (const auto& place : places)
        {
            hasChanged = RestoreField(m_scenario, &m_written, place, 0) || hasChanged;
        }
        return hasChanged;
    }

    /// Restores the places, or else the nearest values around them that still have defaults.
    /// @return whether there were any
    bool RestoreAround(std::vector<KeyPath> places)
    {
        while (!Restore(places))
        {
            const auto isSection = [](const KeyPath& place) { return place.size() == 1; };
            if (std::all_of(places.begin(), places.end(), isSection))
            {
                return Restore(ListSections());
            }
            for (auto& place : places)
            {
                place.resize(std::max<std::size_t>(place.size() - 1, 1));
            }
        }
        return true;
    }

  private:
    std::vector<KeyPath> ListSections() const
    {
        std::vector<KeyPath> sections;
        for (const auto& entry : m_scenario.entries)
        {
            if (entry.key != "name")
            {
                sections.push_back({entry.key});
            }
        }
        return sections;
    }

    /// Restores a place in the field of a map that is its step number @p depth.
    /// @param written the same map; null: it was not written @return whether it has changed
    static bool RestoreField(ScenarioValue& map,
                             const ScenarioValue* written,
                             const KeyPath& place,
                             std::size_t depth)
    {
        const auto& field = std::get<std::string>(place[depth]);
        const auto isField = [&field](const ScenarioEntry& entry) { return entry.key == field; };
        const auto entry = std::find_if(map.entries.begin(), map.entries.end(), isField);
        if (entry == map.entries.end() || (depth == 0 && field == "sweep"))
        {
            return false;
        }
        const auto* original = written ? written->Find(field) : nullptr;
        if (const auto hasChanged = RestoreWithin(entry->value, original, place, depth + 1))
        {
            return *hasChanged;
        }
        if (!original)
        {
            map.entries.erase(entry);
            return true;
        }
        if (FindDifferences(entry->value, *original).empty())
        {
            return false;
        }
        entry->value = *original;
        return true;
    }

    /// Does the same for a place below a value.
    /// @return nothing if the value must be restored as a whole, as the written one has other parts
    static std::optional<bool> RestoreWithin(ScenarioValue& value,
                                             const ScenarioValue* written,
                                             const KeyPath& place,
                                             std::size_t depth)
    {
        if (depth == place.size())
        {
            return std::nullopt;
        }
        // A single entry of a list may stand without the list, in either of the two.
        const auto* position = std::get_if<std::size_t>(&place[depth]);
        if (!position)
        {
            written = written && written->items.size() == 1 ? &written->items.front() : written;
            const bool areMaps = value.IsMap() && (!written || written->IsMap());
            return areMaps ? std::optional(RestoreField(value, written, place, depth))
                           : std::nullopt;
        }
        if (!written || *position >= value.items.size())
        {
            return std::nullopt;
        }
        if (written->items.size() == value.items.size())
        {
            written = &written->items[*position];
        }
        else if (value.items.size() != 1 || written->entries.empty())
        {
            return std::nullopt;
        }
        return RestoreWithin(value.items[*position], written, place, depth + 1);
    }

    ScenarioValue m_scenario;
    ScenarioValue m_written;
};

/// @return the places at which two resolved points differ in what they simulate.
std::vector<KeyPath>
FindSimulatedDifferences(const ScenarioValue& one, const ScenarioValue& other)
{
    auto places = FindDifferences(one, other);
    const auto isRemark = [](const KeyPath& place) {
        return NameKeyPath(place) == "mqtt.notSimulated"; // the sweep lists those of all points
    };
    std::erase_if(places, isRemark);
    return places;
}

/// @return the place of the key that an error names, or of the list that has it.
KeyPath
LocateRefusal(const ScenarioError& error)
{
    const auto& key = error.GetDiagnostics().front().key;
    const auto name = key.substr(0, key.find('['));
    KeyPath place;
    for (std::size_t begin = 0, dot = 0; dot != std::string::npos; begin = dot + 1)
    {
        dot = name.find('.', begin);
        place.emplace_back(name.substr(begin, dot - begin));
    }
    return place;
}

/// Finds the text of a sweep that has the points of the original.
class SweepDraft
{
  public:
    /// @param resolved the sweep with all defaults @param written what takes their place
    SweepDraft(const ScenarioPoint& base, ScenarioValue resolved, ScenarioValue written)
        : m_base(base),
          m_remover(std::move(resolved), std::move(written))
    {
    }

    /// @return the text; nothing if even the written keys give other points
    std::optional<std::string> Fit(SweepPoints& original)
    {
        // After a change, all points are compared again. The last one tends to need most changes.
        const std::size_t count = original.GetCount();
        std::size_t point = count - 1;
        std::string note;
        for (std::size_t agreeing = 0; agreeing < count; ++agreeing, point = (point + 1) % count)
        {
            const auto wanted = original.TryToResolve(point); // a refused point never runs
            while (wanted)
            {
                const auto step = Approach(point, *wanted);
                if (step == Step::AGREES)
                {
                    break;
                }
                if (step == Step::STUCK)
                {
                    return std::nullopt;
                }
                m_points.reset();
                agreeing = 0;
                note = NOTE;
            }
        }
        return note + WriteResolvedYaml(m_base, m_remover.GetScenario());
    }

  private:
    enum class Step
    {
        AGREES,
        CHANGED,
        STUCK,
    };

    /// Compares one point with the original's, and removes defaults if they differ.
    Step Approach(std::size_t point, const ScenarioValue& wanted)
    {
        try
        {
            const auto places = FindSimulatedDifferences(GetPoints().Resolve(point), wanted);
            if (places.empty())
            {
                return Step::AGREES;
            }
            return m_remover.RestoreAround(places) ? Step::CHANGED : Step::STUCK;
        }
        catch (const ScenarioError& error) // a default does not fit the values of this point
        {
            const bool hasChanged = m_remover.Restore(FindUnwanted(point, wanted)) ||
                                    m_remover.RestoreAround({LocateRefusal(error)});
            return hasChanged ? Step::CHANGED : Step::STUCK;
        }
    }

    /// @return where the keys of a point that is refused differ from those that it should have.
    std::vector<KeyPath> FindUnwanted(std::size_t point, const ScenarioValue& wanted)
    {
        try
        {
            return FindSimulatedDifferences(GetPoints().Write(point), wanted);
        }
        catch (const ScenarioError&)
        {
            return {};
        }
    }

    /// @return the points of the text as it is now. @throws ScenarioError
    SweepPoints& GetPoints()
    {
        if (!m_points)
        {
            // As in a result, a relative path finds no file.
            const auto text = WriteResolvedYaml(m_base, m_remover.GetScenario());
            m_points.emplace(ReadScenarioText(text, "/(result)/scenario.yaml"));
        }
        return *m_points;
    }

    const ScenarioPoint& m_base;
    DefaultsRemover m_remover;
    std::optional<SweepPoints> m_points;
};

} // namespace

std::string
WriteStoredSweep(const ScenarioPoint& base, const ScenarioValue& written, unsigned repetitions)
{
    const auto sweep = PrintSweep(*written.Find("sweep"), repetitions);
    const auto resolved = base.Print(&sweep);
    auto whole = WriteResolvedYaml(base, resolved);
    SweepPoints original(written);
    for (const auto& keys : {GetExpanded(base), written, WithWorkspace(written)})
    {
        if (const auto text = SweepDraft(base, resolved, keys).Fit(original))
        {
            return *text;
        }
    }
    return whole; // CheckStoredSweep will compare it with the points' files
}

} // namespace iotledger
} // namespace ns3
