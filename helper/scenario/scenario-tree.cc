/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-tree.h"

#include "ns3/scenario-schema.h"
#include "ns3/shape-check.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <filesystem>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return why a key has no effect beside the other fields of @p map; empty if it has one.
/// @param assumed keys on which every condition holds
std::string
ExplainNoEffect(const ScenarioKey& key,
                const ScenarioValue& map,
                const std::set<std::string>& assumed = {})
{
    const auto* conditions = key.FindUnmet(map, assumed);
    if (!conditions)
    {
        return "";
    }
    if (key.GetName().find('[') != std::string::npos)
    {
        const auto& field = conditions->front().key;
        return Format("no effect with {}: {}", field, map.FindPath(field)->text);
    }
    // A number whose zero leaves the choice to other keys.
    if (const auto& [other, value, isExcluded] = conditions->front();
        !isExcluded && (value == "0" || value == "0s") && map.FindPath(other))
    {
        return Format("no effect with {}: {}", other, map.FindPath(other)->text);
    }
    std::string reason;
    for (const auto& [other, value, isExcluded] : *conditions)
    {
        if (!map.FindPath(other)) // of a section that the scenario lacks
        {
            continue;
        }
        reason += !reason.empty() ? " or " : isExcluded ? "no effect with " : "no effect without ";
        reason.append(other).append(": ").append(value);
    }
    return reason;
}

/// @param pattern of the value's key
void
PrintValue(ScenarioValue& value, const std::string& pattern)
{
    const auto* key = ScenarioSchema::Find(pattern);
    if (key && (key->GetShape() == ScenarioShape::OWN || key->GetShape() == ScenarioShape::FREE))
    {
        return;
    }
    const bool isNamed = key && key->GetShape() == ScenarioShape::NAMED;
    for (auto& entry : value.entries)
    {
        PrintValue(entry.value, JoinKey(pattern, isNamed ? "*" : entry.key));
    }
    for (auto& item : value.items)
    {
        for (const auto& field : ScenarioSchema::GetFields(pattern + "[]"))
        {
            if (!ExplainNoEffect(ScenarioSchema::Get(JoinKey(pattern + "[]", field)), item).empty())
            {
                item.Erase(field);
            }
        }
    }
    if (key && key->GetShape() == ScenarioShape::GROUPS && value.items.size() == 1)
    {
        value = ScenarioValue(value.items.front()); // so that its fields can be swept
    }
}

/// @return whether a key beside the FREE map @p field names a part of the user's.
bool
HasOwnPart(const ScenarioFields& map, const std::string& field)
{
    const auto dot = field.rfind('.');
    const auto prefix = field.substr(0, dot + 1);
    const auto& around =
        dot == std::string::npos ? map.GetValue() : *map.Find(field.substr(0, dot));
    return std::any_of(around.entries.begin(), around.entries.end(), [&](const auto& entry) {
        const auto* key = ScenarioSchema::Find(map.GetName(prefix + entry.key));
        return key && !key->GetOwnKind().empty() &&
               !std::ranges::contains(key->GetChoices(), entry.value.text);
    });
}

/// @return whether @p key is a free map beside a key that can name a plug-in.
bool
IsForPlugIn(const ScenarioKey& key)
{
    const auto section = key.GetName().substr(0, key.GetName().rfind('.'));
    const auto& fields = ScenarioSchema::GetFields(section);
    return key.GetShape() == ScenarioShape::FREE &&
           std::any_of(fields.begin(), fields.end(), [&](const auto& field) {
               const auto* other = ScenarioSchema::Find(JoinKey(section, field));
               return other && !other->GetOwnKind().empty() &&
                      JoinKey(section, other->GetOwnParameters()) == key.GetName();
           });
}

/// @return how many keys of a map, outside lists and named entries, @p file sets to their defaults.
/// @param name of the map
std::size_t
CountWrittenDefaults(const ScenarioValue& map, const std::string& name, const std::string& file)
{
    std::size_t count = 0;
    for (const auto& [field, location, value] : map.entries)
    {
        const auto inner = JoinKey(name, field);
        const auto* key = ScenarioSchema::Find(inner);
        if (!key || key->GetShape() == ScenarioShape::MAP)
        {
            count += CountWrittenDefaults(value, inner, file);
        }
        else if (value.IsScalar() && value.location.file == file && value.text == key->GetDefault())
        {
            ++count;
        }
    }
    return count;
}

/// Finds what has no effect in a scenario, for ScenarioTree::WarnOfNoEffect.
struct EffectCheck
{
    const ScenarioTree& scenario;
    const std::set<std::string>& assumed;
    IneffectiveKeys& ineffective;
    std::vector<std::pair<NodeSelection, std::string>>
        selections{}; //!< each of one glob, with its key

    /// Checks the keys in the map that the schema calls @p pattern.
    /// @param map the scenario, or an entry of a list @param prefix of these keys in @p map
    void CheckKeys(const ScenarioFields& map, const std::string& pattern, const std::string& prefix)
    {
        for (const auto& field : ScenarioSchema::GetFields(pattern))
        {
            const std::string own = JoinKey(pattern, field);
            if (const auto* key = ScenarioSchema::Find(own))
            {
                CheckKey(map, *key, prefix + field);
            }
            else if (const auto* written = map.FindWritten(prefix + field))
            {
                written->entries.empty() ? CheckEmptyMap(map, own, prefix + field)
                                         : CheckKeys(map, own, prefix + field + ".");
            }
        }
    }

    /// Warns of a map such as `tls: {}` if none of its keys would have an effect.
    void CheckEmptyMap(const ScenarioFields& map,
                       const std::string& pattern,
                       const std::string& field) const
    {
        std::vector<std::string> reasons;
        for (const auto& inner : ScenarioSchema::GetFields(pattern))
        {
            const auto* key = ScenarioSchema::Find(JoinKey(pattern, inner));
            reasons.push_back(key ? ExplainNoEffect(*key, map.GetValue(), assumed) : "");
        }
        if (!reasons.empty() && !std::ranges::contains(reasons, "") &&
            !map.GetRecovery().HasErrors())
        {
            map.Warn(field, reasons.front());
        }
    }

    /// @return whether an error may be the reason why a key has no effect.
    static bool DependsOnError(const ScenarioFields& map,
                               const ScenarioKey& key,
                               const std::string& field)
    {
        const auto dot = field.rfind('.');
        bool isDoubted = key.GetShape() == ScenarioShape::FREE &&
                         map.IsDoubted(dot == std::string::npos ? "" : field.substr(0, dot));
        for (const auto& conditions : key.GetConditions())
        {
            for (const auto& condition : conditions)
            {
                isDoubted = isDoubted || map.IsDoubted(condition.key);
            }
        }
        return isDoubted;
    }

    void CheckKey(const ScenarioFields& map, const ScenarioKey& key, const std::string& field)
    {
        const auto* written = map.FindWritten(field);
        const auto* value = map.Find(field);
        if (!written || !value || DependsOnError(map, key, field))
        {
            return;
        }
        if (IsForPlugIn(key) && !HasOwnPart(map, field))
        {
            map.Warn(field, "no effect without a plug-in");
        }
        else if (const auto reason = ExplainNoEffect(key, map.GetValue(), assumed); !reason.empty())
        {
            const auto* sweep = scenario.FindWritten("sweep");
            if (const auto* swept = sweep ? sweep->Find(map.GetName(field)) : nullptr)
            {
                ineffective.Warn(swept->location, "sweep." + map.GetName(field), reason);
            }
            else if (value->IsScalar() ? scenario.IsChosen(map, field)
                                       : !written->items.empty() || !written->entries.empty() ||
                                             !written->text.empty())
            {
                map.Warn(field, reason);
            }
        }
        else if (key.GetShape() == ScenarioShape::NODES)
        {
            for (const auto& glob : map.GetTexts(field))
            {
                selections.emplace_back(NodeSelection({glob}, written->location),
                                        map.GetName(field));
            }
        }
        else if (const bool isNamed = key.GetShape() == ScenarioShape::NAMED;
                 isNamed || (!value->items.empty() && key.GetShape() != ScenarioShape::OWN))
        {
            for (const auto& entry : map.GetEntries(field))
            {
                CheckKeys(entry, key.GetName() + (isNamed ? ".*" : "[]"), "");
            }
        }
    }

    void CheckNodes(const std::vector<std::string>& nodes) const
    {
        NodeIndex index;
        for (const auto& selection : selections)
        {
            index.Add(selection.first);
        }
        std::vector<bool> isThere(selections.size());
        for (std::size_t i = 0; i < nodes.size() && !selections.empty(); ++i)
        {
            for (const auto found : index.Find(nodes[i]))
            {
                isThere[found] = true;
            }
        }
        for (std::size_t i = 0; i < selections.size(); ++i)
        {
            const auto& [selection, name] = selections[i];
            if (!isThere[i] &&
                !scenario.GetRecovery().AreNodesDoubted(selection.GetGlobs().front()))
            {
                const auto& glob = selection.GetGlobs().front();
                ineffective.Warn({DiagnosticCode::UNKNOWN_NODE,
                                  selection.GetLocation(),
                                  name,
                                  "",
                                  glob,
                                  "there is no " + glob + ", no effect"});
            }
        }
    }
};

/// Adds the parts of the user's that a resolved map names, and the maps within it.
/// @param pattern of its key @param name its key
void
FindOwnParts(const ScenarioValue& map,
             const std::string& pattern,
             const std::string& name,
             std::vector<OwnPartUse>& uses)
{
    for (const auto& item : map.items)
    {
        FindOwnParts(item, pattern + "[]", name + "[]", uses);
    }
    for (const auto& [field, location, value] : map.entries)
    {
        const auto& fields = ScenarioSchema::GetFields(pattern);
        const auto own = JoinKey(pattern, std::ranges::contains(fields, field) ? field : "*");
        const auto* key = ScenarioSchema::Find(own);
        if (key && !key->GetOwnKind().empty() &&
            !std::ranges::contains(key->GetChoices(), value.text) &&
            !NamesProgram(*key, value.text))
        {
            uses.push_back({key->GetOwnKind(),
                            value.text,
                            JoinKey(name, field),
                            value.location,
                            GetField(map, key->GetOwnParameters())});
        }
        else if (ScenarioSchema::IsSection(own) || ScenarioSchema::IsSection(own + "[]"))
        {
            FindOwnParts(value, own, JoinKey(name, field), uses);
        }
    }
}

} // namespace

ScenarioTree::ScenarioTree(ScenarioValue scenario)
    : ScenarioFields(written, resolved, "", ineffective, recovery)
{
    written = std::move(scenario);
}

ScenarioTree::ScenarioTree(const std::map<std::string, ScenarioValue>& values)
    : ScenarioTree(ScenarioValue())
{
    for (const auto& [name, value] : values)
    {
        written.PutPath(name, value);
        resolved.PutPath(name, ResolveKey(name, value));
    }
}

const std::vector<Diagnostic>&
ScenarioTree::GetDiagnostics() const
{
    return ineffective.GetDiagnostics();
}

const std::vector<std::string>&
ScenarioTree::GetWarnings() const
{
    return warnings;
}

void
ScenarioTree::AddDiagnostics(const std::vector<Diagnostic>& found)
{
    ineffective.Add(found);
}

void
ScenarioTree::AddWarnings(const std::vector<std::string>& lines)
{
    for (const auto& line : lines)
    {
        AddDiagnostics({Diagnostic::Because(DiagnosticCode::OTHER, {}, "", line)});
    }
}

bool
ScenarioTree::IsChosen(const ScenarioFields& map, const std::string& field) const
{
    const auto* value = map.FindWritten(field);
    if (!value || value->isFormerDefault)
    {
        return false;
    }
    const auto* key = ScenarioSchema::Find(map.GetName(field));
    return !key || map.FindText(field) != key->GetDefault() || !ListsDefaults(value->location.file);
}

bool
ScenarioTree::ListsDefaults(const std::string& file) const
{
    // A resolved scenario has over 40 such keys.
    constexpr std::size_t BULK = 20;
    const auto [known, isNew] = m_listsDefaults.try_emplace(file);
    if (isNew)
    {
        known->second = CountWrittenDefaults(written, "", file) >= BULK;
    }
    return known->second;
}

ScenarioValue
ScenarioTree::Print() const
{
    ScenarioValue printed = resolved;
    PrintValue(printed, "");
    return printed;
}

void
ScenarioTree::Resolve(const ScenarioParts& parts)
{
    resolved = ResolveScenario(written, parts, recovery);
    resolved.Erase("include");
    resolved.Erase("sweep");
}

std::vector<OwnPartUse>
ScenarioTree::ListOwnParts() const
{
    std::vector<OwnPartUse> uses;
    FindOwnParts(resolved, "", "", uses);
    return uses;
}

void
ScenarioTree::WarnOfNoEffect(const std::set<std::string>& assumed,
                             const std::vector<std::string>& nodes)
{
    EffectCheck check{*this, assumed, ineffective};
    check.CheckKeys(*this, "", "");
    check.CheckNodes(nodes);
}

std::string
ResolvePath(const std::string& path, const ScenarioLocation& location)
{
    namespace fs = std::filesystem;
    const fs::path folder = location.line > 0 ? fs::path(location.file).parent_path() : fs::path();
    return fs::absolute(folder / path).lexically_normal().string();
}

std::string
ResolveProfile(const std::string& profile, const ScenarioLocation& location)
{
    const std::filesystem::path path(profile);
    const bool isFile = path.has_parent_path() || path.extension() == ".yaml";
    return isFile ? ResolvePath(profile, location) : profile;
}

void
ResolveFiles(ScenarioValue& value, const std::string& name)
{
    const auto* key = value.IsScalar() ? ScenarioSchema::Find(name) : nullptr;
    if (key && key->GetShape() == ScenarioShape::PROFILE)
    {
        value.text = ResolveProfile(value.text, value.location);
    }
    else if (key && key->GetShape() == ScenarioShape::FILE)
    {
        value.text = ResolvePath(value.text, value.location);
    }
    else if (key && !key->GetOwnKind().empty())
    {
        value = ResolveProgram(*key, value);
        if (!NamesProgram(*key, value.text))
        {
            value.text = OwnParts::Resolve(value.text, value.location);
        }
    }
    for (auto& item : value.items)
    {
        ResolveFiles(item, name + "[]");
    }
    for (auto& entry : value.entries)
    {
        ResolveFiles(entry.value, JoinKey(name, entry.key));
    }
}

} // namespace iotledger
} // namespace ns3
