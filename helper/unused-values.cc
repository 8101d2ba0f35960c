/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "unused-values.h"

#include "ns3/key-editor.h"
#include "ns3/name-list.h"
#include "ns3/network-description.h"
#include "ns3/run-length.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/sweep-points.h"
#include "ns3/text-format.h"
#include "ns3/value-takers.h"

#include <algorithm>
#include <array>
#include <ranges>
#include <tuple>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return a key without the brackets that select entries of its lists.
std::string
RemoveBrackets(std::string key)
{
    for (auto open = key.find('['); open != std::string::npos; open = key.find('['))
    {
        key.erase(open, std::min(key.find(']', open), key.size() - 1) + 1 - open);
    }
    return key;
}

/// @return the key that a warning is about, also if the sweep sets it.
std::string
GetWarnedKey(const Diagnostic& warning)
{
    return warning.key.starts_with("sweep.") ? warning.key.substr(6) : warning.key;
}

/// @return whether another warning says that the key of @p unused, or its map, has no effect.
bool
IsSaidAlready(const Diagnostic& unused, const Diagnostic& other)
{
    return other.code == DiagnosticCode::NO_EFFECT &&
           IsWithin(RemoveBrackets(GetWarnedKey(unused)), RemoveBrackets(GetWarnedKey(other)));
}

/// @return whether a key is a cost, or describes a host, a link, a bridged broker or a transport.
bool
DescribesSystem(const ScenarioKey& key)
{
    if (key.GetName().ends_with(".fidelity")) // it says how the system is simulated
    {
        return false;
    }
    const auto hasKey = [&key](const char* map) { return IsWithin(key.GetName(), map); };
    return std::ranges::any_of(key.GetFactors(), &KeyFactor::isCost) ||
           std::ranges::any_of(std::array{"network", "hosts", "crypto", "mqtt.bridge"}, hasKey) ||
           hasKey("authentication.transport") || hasKey("authentication.udp");
}

/// @return whether an unknown name is in an entry of links, hosts or cells that has no other node.
bool
SelectsNoNode(const Diagnostic& unknown, const ScenarioPoint& point)
{
    const auto isUnknown = [&](const std::string& glob) {
        return std::ranges::any_of(point.GetDiagnostics(), [&](const Diagnostic& warning) {
            return warning.code == unknown.code && warning.value == glob;
        });
    };
    for (const std::string list : {"network.links", "hosts", "wifi"})
    {
        if (!IsWithin(RemoveBrackets(unknown.key), list))
        {
            continue;
        }
        return std::ranges::any_of(point.GetEntries(list), [&](const ScenarioFields& entry) {
            const auto globs =
                entry.Find("nodes") ? entry.GetTexts("nodes") : std::vector<std::string>();
            return std::ranges::contains(globs, unknown.value) &&
                   std::ranges::all_of(globs, isUnknown);
        });
    }
    return false;
}

/// @return whether a point's own warning says that a part of the described system is left out.
bool
LeavesSystemOut(const Diagnostic& warning, const ScenarioPoint& point)
{
    const auto name = GetWarnedKey(warning);
    const auto* key = ScenarioSchema::Find(ToSchemaName(name));
    if (warning.code == DiagnosticCode::UNKNOWN_NODE)
    {
        return SelectsNoNode(warning, point);
    }
    if (warning.code != DiagnosticCode::NO_EFFECT || !key || name == "traffic.subscribers")
    {
        return warning.code == DiagnosticCode::NO_EFFECT &&
               (name == "network.tls" || name == "traffic.subscribers");
    }
    if (!DescribesSystem(*key) || key->GetConditions().empty() ||
        key->GetName().find_first_of("[*") != std::string::npos)
    {
        return false;
    }
    // Further conditions are switches within a part that exists. One that asks for a zero names a
    // key that overrides this one.
    const auto& first = key->GetConditions().front();
    const auto& [other, value, isExcluded] = first.front();
    return key->FindUnmet(point.GetValue()) == &first &&
           (isExcluded || (value != "0" && value != "0s"));
}

void
SortByPlace(std::vector<Diagnostic>& diagnostics)
{
    std::ranges::stable_sort(diagnostics, {}, [](const Diagnostic& one) {
        return std::make_tuple(!IsWithin(one.key, "sweep"), one.location.file, one.location.line);
    });
}

} // namespace

/// Looks at the written values of one point that no earlier point has taken.
class UnusedValues::PointCheck
{
  public:
    PointCheck(UnusedValues& values, const ScenarioPoint& point)
        : m_values(values),
          m_point(point)
    {
    }

    void CheckKey(const ScenarioKey& key)
    {
        const auto [section, field] = SplitKeyName(key);
        const bool isList = !section.empty() && section.back() == ']';
        const bool isNamed = !section.empty() && section.back() == '*';
        const auto shape = key.GetShape();
        if ((key.GetNeeds().empty() && !ValueTakers::IsForSomeNodes(section)) ||
            shape == ScenarioShape::MAP || shape == ScenarioShape::NODES)
        {
            return;
        }
        if (!isList && !isNamed)
        {
            CheckField(key, m_point, key.GetName(), {section, "", m_point.Find(section), field});
            return;
        }
        const auto& entries = GetEntries(section.substr(0, section.size() - 2));
        for (std::size_t i = 0; i < entries.size(); ++i)
        {
            const auto label = isList ? std::to_string(i) : entries[i].GetLabel();
            CheckField(key, entries[i], field, {section, label, &entries[i].GetValue(), field});
        }
    }

  private:
    const std::vector<ScenarioFields>& GetEntries(const std::string& list)
    {
        const auto [entries, isNew] = m_entries.try_emplace(list);
        if (isNew)
        {
            entries->second = m_point.GetEntries(list);
        }
        return entries->second;
    }

    /// @param path of the key in @p fields
    void CheckField(const ScenarioKey& key,
                    const ScenarioFields& fields,
                    const std::string& path,
                    ValuePlace place)
    {
        const auto* written = fields.FindWritten(path);
        if (!written || !fields.Find(path))
        {
            return;
        }
        const auto name = fields.GetName(path);
        if (key.GetShape() == ScenarioShape::FREE)
        {
            for (const auto& entry : written->entries)
            {
                place.name = entry.key;
                CheckValue(key, entry.value, name + "." + entry.key, place, false);
            }
        }
        else if (written->IsScalar() || !written->items.empty() || !written->entries.empty())
        {
            const auto& text = fields.Find(path)->text;
            const bool isDefault =
                written->IsScalar() && (IsDefault(key, text) || written->isFormerDefault);
            if (!isDefault || IsUsersOwn(*written) || FindAxis(name))
            {
                CheckValue(key, *written, name, place, isDefault && !FindAxis(name));
            }
        }
    }

    void CheckValue(const ScenarioKey& key,
                    const ScenarioValue& value,
                    const std::string& name,
                    const ValuePlace& place,
                    bool isDefault)
    {
        const auto id = name + " " + place.label;
        if (m_values.m_taken.count(id) > 0)
        {
            return;
        }
        const auto [nodes, disuse] = GetTakers().Find(place, key.GetNeeds());
        if (!nodes.empty())
        {
            m_values.m_taken.insert(id);
            m_values.m_unused.erase(id);
            return;
        }
        const auto* axis = FindAxis(name);
        if (!disuse || (disuse->mayBeImplied && !axis && !IsUsersOwn(value)))
        {
            return;
        }
        const bool isAxis = axis && RemoveBrackets(axis->key) == RemoveBrackets(name);
        auto warning = Diagnostic::Because(disuse->code,
                                           isAxis ? axis->value.location : value.location,
                                           isAxis ? "sweep." + axis->key : name,
                                           disuse->reason,
                                           disuse->hint);
        if (value.IsScalar() && !axis && !key.IsSecret())
        {
            warning.value = value.text;
        }
        m_values.m_unused.try_emplace(id, warning);
        const auto& roles = GetTakers().GetUse().roles;
        const bool isOfIdleBroker =
            IsWithin(name, "mqtt") && roles.contains("broker") && roles.at("broker").idle;
        const bool isOfBridge = IsWithin(name, "mqtt.bridge"); // which exists; mosquitto ignores it
        if (isDefault || disuse->isOverridden ||
            !(isOfIdleBroker || (DescribesSystem(key) && !isOfBridge)))
        {
            m_values.m_harmless.insert(id);
        }
    }

    /// @return whether a text is a default. Two keys of hosts have none that is the same for all.
    bool IsDefault(const ScenarioKey& key, const std::string& text) const
    {
        if (key.GetName() == "hosts.*.profile")
        {
            const auto general = m_point.FindText("crypto.profile");
            return text == (general.empty() ? SERVER_PROFILE : general);
        }
        return text == key.GetDefault() || key.GetName() == "hosts.*.scheduling";
    }

    /// @return whether a value is neither from another program's file, nor from a stored scenario.
    bool IsUsersOwn(const ScenarioValue& value) const
    {
        const auto& file = value.location.file;
        return m_values.m_files.count(file) > 0 && !m_point.ListsDefaults(file);
    }

    /// @return the axis that sets a key or a map around it; null if there is none.
    const ScenarioEntry* FindAxis(const std::string& name) const
    {
        const auto plain = RemoveBrackets(name);
        for (const auto& [key, axis] : m_values.m_axes)
        {
            if (IsWithin(plain, key))
            {
                return &axis;
            }
        }
        return nullptr;
    }

    /// Describes the network only once a value needs it, as that takes time for each node.
    const ValueTakers& GetTakers()
    {
        if (!m_takers)
        {
            m_network.emplace(m_point, NetworkDescription::Extent::NODES);
            m_takers.emplace(m_point, *m_network);
        }
        return *m_takers;
    }

    UnusedValues& m_values;
    const ScenarioPoint& m_point;
    std::map<std::string, std::vector<ScenarioFields>> m_entries; //!< by list
    std::optional<NetworkDescription> m_network;
    std::optional<ValueTakers> m_takers;
};

UnusedValues::UnusedValues(const ScenarioValue& written)
{
    AddFiles(written);
    if (const auto* sweep = written.Find("sweep"))
    {
        for (const auto& [key, location, values] : sweep->entries)
        {
            auto& axis = m_axes[RemoveBrackets(key)];
            axis.key = key;
            axis.value.location = values.location;
        }
        m_axes.erase("repetitions");
    }
}

void
UnusedValues::AddFiles(const ScenarioValue& value)
{
    m_files.insert(value.location.file);
    for (const auto& item : value.items)
    {
        AddFiles(item);
    }
    for (const auto& entry : value.entries)
    {
        AddFiles(entry.value);
    }
}

void
UnusedValues::AddPoint(const ScenarioPoint& point)
{
    PointCheck check(*this, point);
    for (const auto& key : ScenarioSchema::GetKeys())
    {
        check.CheckKey(key);
    }
    AddIdleKeys(point);
    AddFaults(point);
}

void
UnusedValues::AddIdleKeys(const ScenarioPoint& point)
{
    auto idle = point.GetDiagnostics();
    std::erase_if(idle, [&point](const auto& warning) { return !LeavesSystemOut(warning, point); });
    if (!m_idleKeys)
    {
        m_idleKeys = idle;
    }
    std::erase_if(*m_idleKeys, [&idle](const Diagnostic& earlier) {
        return std::ranges::none_of(idle, [&earlier](const Diagnostic& warning) {
            return warning.key == earlier.key &&
                   (warning.code == DiagnosticCode::NO_EFFECT || warning.value == earlier.value);
        });
    });
}

void
UnusedValues::AddFaults(const ScenarioPoint& point)
{
    const auto faults = point.GetEntries("faults");
    const auto errors = RunLength::FindLateFaults(point);
    for (std::size_t place = 0; place < faults.size(); ++place)
    {
        const auto id = Format("faults[{}] {}", place, faults[place].GetText("type"));
        if (!errors[place])
        {
            m_taken.insert(id);
            m_late.erase(id);
        }
        else if (!m_taken.contains(id))
        {
            m_late.try_emplace(id, *errors[place]);
        }
    }
}

bool
UnusedValues::IsAllTaken() const
{
    return m_unused.empty() && m_late.empty() && (!m_idleKeys || m_idleKeys->empty());
}

std::vector<Diagnostic>
UnusedValues::GetUnhonored() const
{
    const auto idleKeys = m_idleKeys.value_or(std::vector<Diagnostic>());
    auto found = idleKeys;
    for (const auto& [id, unused] : m_unused)
    {
        const auto says = [&](const Diagnostic& other) { return IsSaidAlready(unused, other); };
        if (!m_harmless.contains(id) && std::ranges::none_of(idleKeys, says))
        {
            found.push_back(unused);
        }
    }
    found.append_range(m_late | std::views::values);
    SortByPlace(found);
    return found;
}

void
UnusedValues::AddRemainingPoints(const ScenarioValue& written)
{
    if (IsAllTaken())
    {
        return;
    }
    SweepPoints points(written);
    ValuesByType cache;
    for (std::size_t point = 0; point < points.GetCount() && !IsAllTaken(); ++point)
    {
        try
        {
            AddPoint(ScenarioPoint(points.Write(point), ScenarioRelations::CHECKED, cache));
        }
        catch (const ScenarioError&)
        {
            continue; // the point is refused when the sweep starts
        }
    }
}

std::vector<Diagnostic>
UnusedValues::GetDiagnostics(const std::vector<Diagnostic>& others) const
{
    constexpr std::size_t MOST_LINES = 5; // for one reason; the last counts the further values
    std::vector<Diagnostic> found;
    for (const auto& unused : m_unused)
    {
        const auto says = [&](const Diagnostic& other) {
            return IsSaidAlready(unused.second, other);
        };
        if (std::none_of(others.begin(), others.end(), says))
        {
            found.push_back(unused.second);
        }
    }
    SortByPlace(found);
    std::vector<Diagnostic> warnings;
    std::map<std::string, std::vector<std::size_t>> lines; // places in warnings, by reason
    for (const auto& warning : found)
    {
        auto& alike = lines[warning.reason];
        if (alike.size() == MOST_LINES)
        {
            ++warnings[alike.back()].more;
            continue;
        }
        alike.push_back(warnings.size());
        warnings.push_back(warning);
    }
    return warnings;
}

} // namespace iotledger
} // namespace ns3
