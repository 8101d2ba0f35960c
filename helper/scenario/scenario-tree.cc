/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-tree.h"

#include "ns3/program-name.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <filesystem>

namespace ns3
{
namespace iotledger
{
namespace
{

using Kind = ScenarioValue::Kind;

ScenarioValue ResolveValue(const ScenarioKey& key,
                           const ScenarioValue& written,
                           const std::string& name,
                           const ScenarioParts* parts);

ScenarioValue
MakeEmpty(Kind kind, const ScenarioLocation& location)
{
    ScenarioValue value;
    value.kind = kind;
    value.location = location;
    return value;
}

/// @return whether @p text names a real program, by a path or an address, in place of a plug-in.
bool
NamesProgram(const ScenarioKey& key, const std::string& text)
{
    return key.GetOwnKind() == OWN_CHAINCODES.kind && !OwnParts::IsName(key.GetOwnKind(), text) &&
           (IsProgramPath(text) || IsProgramAddress(text));
}

/// @return the absolute path of a program, which may stand beside the scenario without ./ in front;
/// any other value as it is.
ScenarioValue
ResolveProgram(const ScenarioKey& key, ScenarioValue value)
{
    if (!value.IsScalar() || key.GetOwnKind() != OWN_CHAINCODES.kind || value.text.empty())
    {
        return value;
    }
    const auto path = ResolvePath(value.text, value.location);
    std::error_code ignored;
    if (key.Canonicalize(value.text) ? NamesProgram(key, value.text) && IsProgramPath(value.text)
                                     : std::filesystem::exists(path, ignored))
    {
        value.text = path.substr(0, std::max<std::size_t>(path.find_last_not_of('/') + 1, 1));
    }
    return value;
}

/// Adds a key to a resolved map. @param written its value; null: it is missing, and @p around is
/// where it could be
void
ResolveField(const ScenarioKey& key,
             const ScenarioValue* written,
             const ScenarioLocation& around,
             const std::string& name,
             const ScenarioParts* parts,
             ScenarioValue& map)
{
    const bool isStructure = key.GetTypeName().empty() && key.GetForm() == ScenarioForm::STRUCTURE;
    auto value = MakeEmpty(Kind::NOTHING, around);
    if (!written && key.IsRequired())
    {
        RefuseValue(value, name, key.GetExpected());
    }
    if (!written && key.IsOptional())
    {
        return;
    }
    if (written && key.GetForm() == ScenarioForm::CHOICE && !key.Canonicalize(written->text))
    {
        if (const auto hint = ExplainAbsentKey(name, written->text); !hint.empty())
        {
            throw ScenarioError(written->location,
                                name,
                                key.GetExpected(),
                                QuoteValue(*written),
                                hint);
        }
    }
    if (written || isStructure)
    {
        value = ResolveValue(key, written ? *written : value, name, parts);
    }
    else
    {
        value.kind = Kind::SCALAR;
        value.text = key.GetDefault();
    }
    const bool isEmpty = value.text.empty() && value.items.empty() && value.entries.empty();
    if (!isEmpty || (isStructure && !key.IsOptional()))
    {
        map.entries.push_back({name.substr(name.rfind('.') + 1), value.location, std::move(value)});
    }
}

/// @param pattern dotted name of the map in the schema, such as hosts.*
/// @param name its dotted name in the scenario, such as hosts.device
/// @param parts whose keys it has; null: all
ScenarioValue
ResolveMap(const ScenarioValue& written,
           const std::string& pattern,
           const std::string& name,
           const ScenarioParts* parts)
{
    if (!written.IsMap())
    {
        const auto dot = name.rfind('.');
        if (const auto word = name.substr(dot + 1);
            pattern.size() > 1 && pattern.back() == '*' &&
            IsAmong(word, ScenarioSchema::GetFields(pattern)))
        {
            const auto section = name.substr(0, dot);
            throw ScenarioError(written.location,
                                name,
                                "a map of keys and values",
                                QuoteValue(written),
                                "each entry of " + section + " needs a name, as in " + section +
                                    ".NAME." + word);
        }
        RefuseValue(written, name, "a map of keys and values");
    }
    auto map = MakeEmpty(Kind::MAP, written.location);
    const auto add = [&](const std::string& field, const ScenarioValue* value) {
        if (const auto* key = ScenarioSchema::Find(JoinKey(pattern, field)))
        {
            ResolveField(*key, value, written.location, JoinKey(name, field), parts, map);
            return;
        }
        auto inner = ResolveMap(value ? *value : MakeEmpty(Kind::MAP, written.location),
                                JoinKey(pattern, field),
                                JoinKey(name, field),
                                parts);
        if (!inner.entries.empty())
        {
            map.entries.push_back({field, inner.location, std::move(inner)});
        }
    };
    const auto& fields = ScenarioSchema::GetFields(pattern);
    for (const auto& entry : written.entries)
    {
        if (!IsAmong(entry.key, fields))
        {
            RefuseUnknownKey(entry.location,
                             JoinKey(name, entry.key),
                             JoinKey(pattern, entry.key),
                             parts);
        }
        add(entry.key, &entry.value);
    }
    for (const auto& field : fields)
    {
        if (!written.Find(field) && (!parts || parts->Know(JoinKey(pattern, field))))
        {
            add(field, nullptr);
        }
    }
    return map;
}

ScenarioValue
ResolveList(const ScenarioKey& key,
            const ScenarioValue& written,
            const std::string& name,
            const ScenarioParts* parts)
{
    constexpr uint64_t MOST_NODES = 1'000'000; // their names alone take 32 MB
    const auto shape = key.GetShape();
    const bool hasMaps = ScenarioSchema::IsSection(key.GetName() + "[]");
    const bool isSingle = shape != ScenarioShape::LIST && shape != ScenarioShape::TEXTS &&
                          written.kind == (hasMaps ? Kind::MAP : Kind::SCALAR);
    const std::vector<ScenarioValue> single(isSingle && (!hasMaps || !written.entries.empty()) ? 1
                                                                                               : 0,
                                            isSingle ? written : ScenarioValue());
    auto list = MakeEmpty(Kind::LIST, written.location);
    uint64_t nodes = 0;
    for (const auto& item : isSingle ? single : ReadList(written, name, key.GetExpected()))
    {
        if (!hasMaps && !item.IsScalar())
        {
            RefuseValue(item, name, key.GetExpected());
        }
        list.items.push_back(hasMaps ? ResolveMap(item, key.GetName() + "[]", name + "[]", parts)
                                     : item);
        const auto* count =
            shape == ScenarioShape::GROUPS ? list.items.back().Find("count") : nullptr;
        nodes += count ? *quantity::ParseCount(count->text) : 0;
        if (nodes > MOST_NODES)
        {
            throw ScenarioError(count->location,
                                name + "[].count",
                                "at most " + std::to_string(MOST_NODES) + " nodes in all groups",
                                std::to_string(nodes));
        }
    }
    return list;
}

ScenarioValue
ResolveNamed(const ScenarioKey& key,
             const ScenarioValue& written,
             const std::string& name,
             const ScenarioParts* parts)
{
    auto map = MakeEmpty(Kind::MAP, written.location);
    auto fields = ScenarioSchema::GetFields(key.GetName());
    fields.erase(std::find(fields.begin(), fields.end(), "*"));
    for (const auto& [label, location, entry] : written.entries)
    {
        const std::string own = JoinKey(name, label);
        if (IsAmong(label, fields))
        {
            ResolveField(ScenarioSchema::Get(own), &entry, location, own, parts, map);
        }
        else if (entry.IsScalar() && !fields.empty() && FindNearestName(label, fields).second <= 2)
        {
            ScenarioSchema::RefuseUnknown(location, own);
        }
        else
        {
            map.entries.push_back(
                {label, location, ResolveMap(entry, key.GetName() + ".*", own, parts)});
        }
    }
    for (const auto& field : fields)
    {
        if (const auto own = JoinKey(name, field); !written.Find(field))
        {
            ResolveField(ScenarioSchema::Get(own), nullptr, written.location, own, parts, map);
        }
    }
    return map;
}

ScenarioValue
ResolveValue(const ScenarioKey& key,
             const ScenarioValue& written,
             const std::string& name,
             const ScenarioParts* parts)
{
    ScenarioValue value = MakeEmpty(Kind::MAP, written.location);
    switch (key.GetShape())
    {
    case ScenarioShape::SCALAR:
    case ScenarioShape::PROFILE:
    case ScenarioShape::FILE:
        value.kind = Kind::SCALAR;
        value.text = ReadScalar(key, ResolveProgram(key, written), name);
        if (key.GetShape() != ScenarioShape::SCALAR || !key.GetOwnKind().empty())
        {
            ResolveFiles(value, key.GetName());
        }
        return value;
    case ScenarioShape::OWN:
        return written;
    case ScenarioShape::MAP:
        return ResolveMap(written, key.GetName(), name, parts);
    case ScenarioShape::FREE:
    case ScenarioShape::NAMED:
        if (!written.IsMap())
        {
            RefuseValue(written, name, key.GetExpected());
        }
        return key.GetShape() == ScenarioShape::FREE ? written
                                                     : ResolveNamed(key, written, name, parts);
    case ScenarioShape::NODES:
        value =
            NodeSelection::Read(written, name, parts ? parts->GetRoles() : std::vector<NodeRole>())
                .Write();
        value.location = written.location;
        return value;
    default:
        return written.kind == Kind::MAP && ScenarioSchema::IsSection(key.GetName())
                   ? ResolveMap(written, key.GetName(), name, parts)
                   : ResolveList(key, written, name, parts);
    }
}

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
        return "no effect with " + field + ": " + map.FindPath(field)->text;
    }
    std::string reason;
    for (const auto& [other, value, isExcluded] : *conditions)
    {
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
        return key && !key->GetOwnKind().empty() && !IsAmong(entry.value.text, key->GetChoices());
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
        if (!reasons.empty() && !IsAmong("", reasons))
        {
            map.Warn(field, reasons.front());
        }
    }

    void CheckKey(const ScenarioFields& map, const ScenarioKey& key, const std::string& field)
    {
        const auto* written = map.FindWritten(field);
        const auto* value = map.Find(field);
        if (!written || !value)
        {
            return;
        }
        if (key.GetShape() == ScenarioShape::FREE && !HasOwnPart(map, field))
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
                                       : !written->items.empty() || !written->entries.empty())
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
            if (!isThere[i])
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
        const auto own = JoinKey(pattern, IsAmong(field, fields) ? field : "*");
        const auto* key = ScenarioSchema::Find(own);
        if (key && !key->GetOwnKind().empty() && !IsAmong(value.text, key->GetChoices()) &&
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
    : ScenarioFields(written, resolved, "", ineffective)
{
    written = std::move(scenario);
}

ScenarioTree::ScenarioTree(const std::map<std::string, ScenarioValue>& values)
    : ScenarioTree(ScenarioValue())
{
    for (const auto& [name, value] : values)
    {
        written.PutPath(name, value);
        resolved.PutPath(name, ResolveValue(ScenarioSchema::Get(name), value, name, nullptr));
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
    constexpr std::size_t BULK =
        20; // the resolved scenarios of all releases have over 40 such keys
    const auto* value = map.FindWritten(field);
    if (!value)
    {
        return false;
    }
    const auto* key = ScenarioSchema::Find(map.GetName(field));
    if (!key || map.FindText(field) != key->GetDefault())
    {
        return true;
    }
    const auto [file, isNew] = m_listsDefaults.try_emplace(value->location.file);
    if (isNew)
    {
        file->second = CountWrittenDefaults(written, "", file->first) >= BULK;
    }
    return !file->second;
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
    resolved = ResolveMap(written, "", "", &parts);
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
