/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "shape-check.h"

#include "ns3/diagnostic-code.h"
#include "ns3/error-recovery.h"
#include "ns3/near-names.h"
#include "ns3/program-name.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-tree.h"
#include "ns3/secret-keys.h"
#include "ns3/text-format.h"
#include "ns3/unknown-key.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

ScenarioValue
MakeEmpty(ScenarioValue::Kind kind, const ScenarioLocation& location)
{
    ScenarioValue value;
    value.kind = kind;
    value.location = location;
    return value;
}

/// @return whether a key or map of the schema could have a value of this kind.
bool
CouldTake(const std::string& pattern, ScenarioValue::Kind kind)
{
    const auto* key = ScenarioSchema::Find(pattern);
    const auto shape = key ? key->GetShape() : ScenarioShape::MAP;
    const bool isScalar = shape == ScenarioShape::SCALAR || shape == ScenarioShape::PROFILE ||
                          shape == ScenarioShape::FILE;
    const bool takesBoth = shape == ScenarioShape::NAMES || shape == ScenarioShape::NODES ||
                           (key && key->GetSingleForm());
    return takesBoth || kind == ScenarioValue::Kind::NOTHING ||
           isScalar == (kind == ScenarioValue::Kind::SCALAR);
}

/// @return whether a value may be a list that Section::Expand has supplied: it is in no line.
bool
MayBeSupplied(const ScenarioValue& value)
{
    return !value.items.empty() && value.items.front().location.line == 0;
}

/// @return the hint that a value, or a list of values, belongs to the key @p name; empty if it does
/// not fit there, or if any text would.
std::string
SuggestOtherKey(const std::string& name, const ScenarioValue& value)
{
    const auto* key = ScenarioSchema::Find(name);
    if (!key || key->GetShape() != ScenarioShape::SCALAR || key->GetForm() == ScenarioForm::TEXT)
    {
        return "";
    }
    return value.IsScalar() && key->Canonicalize(value.text)
               ? Format("did you mean '{}: {}'?", name, value.text)
               : SuggestSweep(name, value);
}

/// Removes the items for which @p keep returns false. It may change them, and sees them in order.
template <typename Item, typename Keep>
void
KeepItems(std::vector<Item>& items, Keep keep)
{
    for (auto& item : std::exchange(items, {}))
    {
        if (keep(item))
        {
            items.push_back(std::move(item));
        }
    }
}

/**
 * Resolves written values, and removes those that have an error.
 *
 * A `name` is a dotted key as the scenario has it, such as hosts.device or faults[].at; a `pattern`
 * is the same in the schema, such as hosts.*. A method that returns nothing has reported why.
 */
class ShapeCheck
{
  public:
    using Kind = ScenarioValue::Kind;
    using Resolved = std::optional<ScenarioValue>;

    /// @param parts whose keys the scenario has; null: all
    ShapeCheck(const ScenarioParts* parts, ErrorRecovery& recovery)
        : m_parts(parts),
          m_roles(parts ? parts->GetRoles() : std::vector<NodeRole>()),
          m_areRolesKnown(!recovery.AreNodesDoubted()),
          m_recovery(recovery)
    {
    }

    /// Tells the ErrorRecovery which keys the errors affect.
    void Finish()
    {
        for (const auto& key : m_doubts)
        {
            m_recovery.Doubt(key);
        }
    }

    /// @return nothing if a required field is missing or wrong
    Resolved ResolveMap(ScenarioValue& written, const std::string& pattern, const std::string& name)
    {
        const bool isMap = Try(name, written, [&] { CheckIsMap(written, pattern, name); });
        if (!isMap)
        {
            written = MakeEmpty(Kind::MAP, written.location);
        }
        auto map = MakeEmpty(Kind::MAP, written.location);
        const auto& fields = ScenarioSchema::GetFields(pattern);
        std::vector<std::string> excused = isMap ? std::vector<std::string>() : fields;
        std::vector<std::pair<std::string, Kind>> unknown; // with the kinds of their values
        KeepItems(written.entries, [&](ScenarioEntry& entry) {
            if (!std::ranges::contains(fields, entry.key))
            {
                unknown.emplace_back(entry.key, entry.value.kind);
                return Try(JoinKey(name, entry.key), entry.value, [&] {
                    const auto word = NameUnknownKey(pattern, entry);
                    RefuseUnknownKey(entry.location,
                                     JoinKey(name, word),
                                     JoinKey(pattern, word),
                                     m_parts);
                });
            }
            const bool isRight = AddField(entry.key, &entry.value, pattern, name, map);
            if (!isRight)
            {
                excused.push_back(entry.key);
            }
            return isRight;
        });
        bool isWhole = true;
        for (const auto& field : fields)
        {
            const auto* given = written.Find(field);
            const bool isOfOtherSection = m_parts && !m_parts->Know(JoinKey(pattern, field));
            if ((!given || MayBeSupplied(*given)) && MayBeMeant(field, pattern, unknown))
            {
                // A section that is not there may have been meant, with nodes of its own.
                isOfOtherSection ? m_recovery.SetNodesKnown("", false)
                                 : Doubt(JoinKey(name, field));
                excused.push_back(field);
            }
            if (given || isOfOtherSection)
            {
                continue;
            }
            const auto* key = ScenarioSchema::Find(JoinKey(pattern, field));
            const bool isLacking =
                key && key->IsRequired() && std::ranges::contains(excused, field);
            isWhole = !isLacking && AddField(field, nullptr, pattern, name, map) && isWhole;
        }
        return isWhole ? Resolved(std::move(map)) : std::nullopt;
    }

    Resolved ResolveValue(const ScenarioKey& key, ScenarioValue& written, const std::string& name)
    {
        Resolved value;
        Try(name, written, [&] { value = ResolveShape(key, written, name); });
        return value;
    }

  private:
    /// Runs a check, and reports its error. @return whether it has none
    template <typename Check>
    bool Try(const std::string& name, const ScenarioValue& written, Check check)
    {
        try
        {
            check();
            return true;
        }
        catch (const ScenarioError& refusal)
        {
            Report(refusal, name);
            Doubt(name);
            if (!written.entries.empty())
            {
                m_recovery.NoteUnchecked();
            }
            return false;
        }
    }

    void Report(const ScenarioError& refusal, const std::string& name)
    {
        if (!m_recovery.IsDoubted(name)) // otherwise its section has refused it already
        {
            m_recovery.Add(refusal.GetDiagnostics().front());
        }
    }

    /// Notes that an error affects a key of the entries that are being resolved.
    void Doubt(std::string name)
    {
        std::size_t at = 0;
        for (const std::size_t place : m_places)
        {
            at = name.find("[]", at);
            name.insert(++at, std::to_string(place));
        }
        m_doubts.push_back(std::move(name));
    }

    /// @return whether one of the @p unknown keys of a map may stand for a field that it lacks.
    static bool MayBeMeant(const std::string& field,
                           const std::string& pattern,
                           const std::vector<std::pair<std::string, Kind>>& unknown)
    {
        return std::any_of(unknown.begin(), unknown.end(), [&](const auto& key) {
            const auto meant = FindMisspeltName(key.first, ScenarioSchema::GetFields(pattern));
            return meant.empty() ? CouldTake(JoinKey(pattern, field), key.second) : meant == field;
        });
    }

    static void CheckIsMap(const ScenarioValue& written,
                           const std::string& pattern,
                           const std::string& name)
    {
        if (written.IsMap())
        {
            return;
        }
        const auto dot = name.rfind('.');
        const auto word = name.substr(dot + 1);
        const auto section = name.substr(0, dot);
        const bool lacksName = pattern.size() > 1 && pattern.back() == '*' &&
                               std::ranges::contains(ScenarioSchema::GetFields(pattern), word);
        auto hint = ExplainSwitch(pattern);
        if (hint.empty() && dot != std::string::npos && pattern == name && name.back() != ']')
        {
            for (const auto& field : ScenarioSchema::GetFields(pattern))
            {
                hint = hint.empty() ? SuggestOtherKey(JoinKey(name, field), written) : hint;
            }
        }
        throw ScenarioError(
            written.location,
            name,
            "a map of keys and values",
            QuoteValue(written),
            lacksName
                ? Format("each entry of {} needs a name, as in {}.NAME.{}", section, section, word)
                : hint);
    }

    /// @return the hint that a key belongs in one of the scenario's sections; empty if in none.
    std::string SuggestSection(const std::string& name, const ScenarioValue& written) const
    {
        std::string hint;
        for (const auto& section : ScenarioSchema::GetFields(""))
        {
            const auto key = JoinKey(section, name);
            if (hint.empty() && m_parts && m_parts->Know(key))
            {
                hint = SuggestOtherKey(key, written);
            }
        }
        return hint;
    }

    /// @return which key turns a map on, if all of its keys depend on that one; otherwise nothing.
    static std::string ExplainSwitch(const std::string& pattern)
    {
        std::string setting;
        for (const auto& field : ScenarioSchema::GetFields(pattern))
        {
            const auto* key = ScenarioSchema::Find(JoinKey(pattern, field));
            if (key && field == "enabled")
            {
                return "it is turned on and off by " + key->GetName();
            }
            if (key && setting.empty() && !key->GetConditions().empty())
            {
                const auto& condition = key->GetConditions().front().front();
                const bool isSwitch = !condition.isExcluded && !IsWithin(condition.key, pattern) &&
                                      condition.value == pattern.substr(pattern.rfind('.') + 1);
                setting = isSwitch ? condition.key + ": " + condition.value : "";
            }
        }
        return setting.empty() ? "" : "it is turned on by " + setting;
    }

    /// Adds a field to a resolved map. @param written null: it is missing @return whether it could
    bool AddField(const std::string& field,
                  ScenarioValue* written,
                  const std::string& mapPattern,
                  const std::string& mapName,
                  ScenarioValue& map)
    {
        const auto pattern = JoinKey(mapPattern, field);
        const auto name = JoinKey(mapName, field);
        const auto* key = ScenarioSchema::Find(pattern);
        auto missing = MakeEmpty(Kind::NOTHING, map.location);
        if (!written && key && key->IsRequired())
        {
            return Try(name, missing, [&] { RefuseValue(missing, name, key->GetExpected()); });
        }
        if (!written && key && key->IsOptional())
        {
            return true;
        }
        const bool isStructure =
            key && key->GetTypeName().empty() && key->GetForm() == ScenarioForm::STRUCTURE;
        Resolved value = MakeEmpty(Kind::SCALAR, map.location);
        if (!key)
        {
            value = ResolveMap(written ? *written : missing, pattern, name);
        }
        else if (written || isStructure)
        {
            value = ResolveValue(*key, written ? *written : missing, name);
        }
        else
        {
            value->text = key->GetDefault();
        }
        if (!value)
        {
            Doubt(name);
            return false;
        }
        const bool isEmpty = value->text.empty() && value->items.empty() && value->entries.empty();
        if (!isEmpty || (isStructure && !key->IsOptional()))
        {
            const auto location = value->location;
            map.entries.push_back({field, location, std::move(*value)});
        }
        return true;
    }

    /// @throws ScenarioError if the value as a whole is wrong
    Resolved ResolveShape(const ScenarioKey& key, ScenarioValue& written, const std::string& name)
    {
        switch (key.GetShape())
        {
        case ScenarioShape::SCALAR:
        case ScenarioShape::PROFILE:
        case ScenarioShape::FILE:
            return ResolveScalar(key, written, name);
        case ScenarioShape::OWN:
            return written;
        case ScenarioShape::MAP:
            return ResolveMap(written, key.GetName(), name);
        case ScenarioShape::FREE:
        case ScenarioShape::NAMED:
            if (!written.IsMap())
            {
                throw ScenarioError(written.location,
                                    name,
                                    key.GetExpected(),
                                    QuoteValue(written),
                                    SuggestSection(name, written));
            }
            return key.GetShape() == ScenarioShape::FREE ? ResolveFree(key, written)
                                                         : ResolveNamed(key, written, name);
        case ScenarioShape::NODES:
            return ResolveNodes(written, name);
        default:
            return written.kind == Kind::MAP && ScenarioSchema::IsSection(key.GetName())
                       ? ResolveMap(written, key.GetName(), name)
                       : ResolveList(key, written, name);
        }
    }

    /// @return a free map. If it lists costs, its times are in canonical form.
    static ScenarioValue ResolveFree(const ScenarioKey& key, ScenarioValue map)
    {
        const auto& factors = key.GetFactors();
        const bool listsCosts = !factors.empty() && factors.front().isCost;
        for (auto& entry : map.entries)
        {
            const auto time = listsCosts ? quantity::ParseTime(entry.value.text) : std::nullopt;
            if (time && entry.value.IsScalar())
            {
                entry.value.text = quantity::FormatTime(*time);
            }
        }
        return map;
    }

    static ScenarioValue ResolveScalar(const ScenarioKey& key,
                                       const ScenarioValue& written,
                                       const std::string& name)
    {
        if (key.GetForm() == ScenarioForm::CHOICE && !key.Canonicalize(written.text))
        {
            if (const auto hint = ExplainAbsentKey(name, written.text); !hint.empty())
            {
                throw ScenarioError(written.location, name, key.GetExpected(), written.text, hint);
            }
        }
        auto value = MakeEmpty(Kind::SCALAR, written.location);
        value.text = ReadScalar(key, ResolveProgram(key, written), name);
        if (key.GetShape() != ScenarioShape::SCALAR || !key.GetOwnKind().empty())
        {
            ResolveFiles(value, key.GetName());
        }
        return value;
    }

    Resolved ResolveNodes(ScenarioValue& written, const std::string& name)
    {
        if (!m_areRolesKnown)
        {
            return written;
        }
        if (written.items.empty())
        {
            auto value = NodeSelection::Read(written, name, m_roles).Write();
            value.location = written.location;
            return value;
        }
        auto list = MakeEmpty(Kind::LIST, written.location);
        KeepItems(written.items, [&](const ScenarioValue& item) {
            try
            {
                const auto one = ScenarioValue::MakeList({item});
                const auto globs = NodeSelection::Read(one, name, m_roles).Write().items;
                list.items.insert(list.items.end(), globs.begin(), globs.end());
                return true;
            }
            catch (const ScenarioError& refusal)
            {
                Report(refusal, name);
                DoubtGlob(item.text, name);
                return false;
            }
        });
        return list.items.empty() ? std::nullopt : Resolved(std::move(list));
    }

    /// Doubts only the nodes of the role that a wrong glob misspells, or else the whole selection.
    void DoubtGlob(const std::string& glob, const std::string& name)
    {
        std::vector<std::string> stems;
        for (const auto& role : m_roles)
        {
            std::transform(role.globs.begin(),
                           role.globs.end(),
                           std::back_inserter(stems),
                           GetNodeStem);
        }
        const auto meant = FindMisspeltName(GetNodeStem(glob), stems);
        meant.empty() ? Doubt(name) : m_recovery.SetNodesKnown(meant, false);
    }

    ScenarioValue ResolveList(const ScenarioKey& key,
                              ScenarioValue& written,
                              const std::string& name)
    {
        const auto shape = key.GetShape();
        const bool hasMaps = ScenarioSchema::IsSection(key.GetName() + "[]");
        const bool isSingle = shape != ScenarioShape::LIST && shape != ScenarioShape::TEXTS &&
                              written.kind == (hasMaps ? Kind::MAP : Kind::SCALAR);
        auto list = MakeEmpty(Kind::LIST, written.location);
        const auto add = [&](ScenarioValue& item) {
            if (hasMaps)
            {
                return AddEntry(key, item, name, list);
            }
            return Try(name, item, [&] {
                if (!item.IsScalar())
                {
                    RefuseValue(item, name, key.GetExpected());
                }
                list.items.push_back(item);
            });
        };
        if (!isSingle)
        {
            ReadList(written, name, key.GetExpected());
            KeepItems(written.items, add);
        }
        else if (!hasMaps || !written.entries.empty())
        {
            add(written);
        }
        if (shape == ScenarioShape::GROUPS)
        {
            CheckNodeCount(list, name);
        }
        return list;
    }

    /// Adds a map to a resolved list. @return whether it has its required fields
    bool AddEntry(const ScenarioKey& key,
                  ScenarioValue& item,
                  const std::string& name,
                  ScenarioValue& list)
    {
        const std::size_t doubts = m_doubts.size();
        m_places.push_back(list.items.size());
        auto entry = ResolveMap(item, key.GetName() + "[]", name + "[]");
        m_places.pop_back();
        if (!entry)
        {
            m_doubts.resize(doubts); // the next entry takes its place
            Doubt(name + "[]");
            return false;
        }
        list.items.push_back(std::move(*entry));
        return true;
    }

    static void CheckNodeCount(const ScenarioValue& groups, const std::string& name)
    {
        constexpr uint64_t MOST_NODES = 1'000'000; // their names alone take 32 MB
        uint64_t nodes = 0;
        for (const auto& group : groups.items)
        {
            const auto* count = group.Find("count");
            nodes += count ? *quantity::ParseCount(count->text) : 0;
            if (nodes > MOST_NODES)
            {
                throw ScenarioError(DiagnosticCode::TOO_LARGE,
                                    count->location,
                                    name + "[].count",
                                    Format("at most {} nodes in all groups", MOST_NODES),
                                    std::to_string(nodes));
            }
        }
    }

    ScenarioValue ResolveNamed(const ScenarioKey& key,
                               ScenarioValue& written,
                               const std::string& name)
    {
        auto map = MakeEmpty(Kind::MAP, written.location);
        auto fields = ScenarioSchema::GetFields(key.GetName());
        fields.erase(std::find(fields.begin(), fields.end(), "*"));
        KeepItems(written.entries, [&](ScenarioEntry& entry) {
            const std::string inner = JoinKey(name, entry.key);
            if (std::ranges::contains(fields, entry.key))
            {
                return AddField(entry.key, &entry.value, name, name, map);
            }
            if (const auto [meant, edits] = FindNearestName(entry.key, fields);
                entry.value.IsScalar() && edits <= 2)
            {
                Doubt(JoinKey(name, meant));
                return Try(inner, entry.value, [&] {
                    ScenarioSchema::RefuseUnknown(entry.location, inner);
                });
            }
            auto value = ResolveMap(entry.value, key.GetName() + ".*", inner);
            if (!value)
            {
                Doubt(name + "[]");
                return false;
            }
            map.entries.push_back({entry.key, entry.location, std::move(*value)});
            return true;
        });
        for (const auto& field : fields)
        {
            if (!written.Find(field))
            {
                AddField(field, nullptr, name, name, map);
            }
        }
        return map;
    }

    const ScenarioParts* m_parts;
    std::vector<NodeRole> m_roles;
    bool m_areRolesKnown; //!< otherwise a section with further roles may have been meant
    ErrorRecovery& m_recovery;
    std::vector<std::size_t> m_places; //!< of the entries that are being resolved, outermost first
    std::vector<std::string> m_doubts; //!< kept back, as the places of later entries may change
};

} // namespace

ScenarioValue
ResolveScenario(ScenarioValue& written, const ScenarioParts& parts, ErrorRecovery& recovery)
{
    ShapeCheck check(&parts, recovery);
    auto resolved = check.ResolveMap(written, "", "").value(); // no section is required
    check.Finish();
    return resolved;
}

ScenarioValue
ResolveKey(const std::string& name, ScenarioValue written)
{
    ErrorRecovery recovery;
    auto resolved =
        ShapeCheck(nullptr, recovery).ResolveValue(ScenarioSchema::Get(name), written, name);
    if (recovery.HasErrors())
    {
        throw ScenarioError(recovery.GetErrors());
    }
    return std::move(resolved).value();
}

bool
NamesProgram(const ScenarioKey& key, const std::string& text)
{
    return key.GetOwnKind() == OWN_CHAINCODES.kind && !OwnParts::IsName(key.GetOwnKind(), text) &&
           (IsProgramPath(text) || IsProgramAddress(text));
}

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

} // namespace iotledger
} // namespace ns3
