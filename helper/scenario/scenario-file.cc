/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-file.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-schema.h"
#include "ns3/secret-keys.h"
#include "ns3/text-format.h"
#include "ns3/utf8.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

namespace fs = std::filesystem;

constexpr size_t MOST_INCLUDES = 20; //!< levels; more is a mistake, such as a circle

/// Does what RefuseValue does, for a value that may hold any part of a scenario.
[[noreturn]] void
RefuseHidden(const ScenarioValue& value, const std::string& name, const std::string& expected)
{
    const ScenarioError refusal(value.location, name, expected, QuoteValue(value));
    throw ScenarioError(HideSecrets(refusal.GetDiagnostics().front()));
}

/// Adds the keys of the file that a scenario includes, and of the files that this one includes.
/// @param level how many files were included before
void
Include(ScenarioValue& scenario, size_t level, const FileMigration& migrate)
{
    if (!scenario.IsMap())
    {
        RefuseHidden(scenario, "file", "a map of keys and values");
    }
    ExpandShortForms(scenario); // in each file, before they are merged
    if (migrate)
    {
        migrate(scenario);
    }
    const ScenarioValue* include = scenario.Find("include");
    if (!include)
    {
        return;
    }
    const ScenarioValue name = *include;
    if (!name.IsScalar() || level == MOST_INCLUDES)
    {
        RefuseHidden(name,
                    "include",
                    name.IsScalar() ? "no cycle of included files" : "the name of one file");
    }
    scenario.Erase("include");
    const fs::path path = fs::path(name.location.file).parent_path() / name.text;
    ScenarioValue base =
        ReadScenarioYaml(ReadNamedFile(path.string(), name.location, "include"), {path.string(), 1});
    Include(base, level + 1, migrate);
    base.Erase("question"); // whoever changes a scenario asks something else
    base.Erase("answer");
    base.Erase("best");
    scenario.Inherit(base);
}

} // namespace

ScenarioValue
ReadScenarioFile(const std::string& path, const FileMigration& migrate)
{
    const ScenarioLocation location{path, 1};
    ScenarioValue scenario =
        ReadScenarioYaml(ReadNamedFile(path, {path, 0}, "", InputKind::STREAM), location);
    if (scenario.kind == ScenarioValue::Kind::NOTHING)
    {
        throw ScenarioError(Diagnostic::Because(DiagnosticCode::EMPTY_FILE,
                                                location,
                                                "",
                                                "the file is empty",
                                                "start with `iot-ledger init`"));
    }
    Include(scenario, 0, migrate);
    if (!scenario.Find("name"))
    {
        ScenarioValue name = ScenarioValue::MakeScalar(fs::path(path).stem().string());
        name.location = scenario.location;
        scenario.Put("name", std::move(name));
    }
    return scenario;
}

ScenarioValue
ReadScenarioText(const std::string& yaml, const std::string& source, const FileMigration& migrate)
{
    ScenarioValue scenario = ReadScenarioYaml(yaml, {source, 1});
    Include(scenario, 0, migrate);
    return scenario;
}

std::string
ReadNamedFile(const std::string& path,
              const ScenarioLocation& location,
              const std::string& key,
              InputKind kind,
              std::size_t largest)
{
    try
    {
        return ReadInputFile(path, largest, kind);
    }
    catch (const std::invalid_argument& error)
    {
        const auto file = path == location.file ? "the file" : "'" + QuoteText(path, 400) + "'";
        const auto reason = Format("cannot read {} ({})", file, error.what());
        throw ScenarioError(
            Diagnostic{DiagnosticCode::UNREADABLE_FILE, location, key, "", path, reason});
    }
}

namespace
{

/// Expands a field that stands alone in an entry of a NAMED map, such as `battery: 2400mAh`.
/// @param pattern of the entry's keys, such as hosts.*
void
ExpandNamedEntry(ScenarioValue& named, const std::string& pattern)
{
    for (auto& entry : named.entries)
    {
        const std::string name = JoinKey(pattern, entry.key);
        for (const auto& field : ScenarioSchema::GetFields(name))
        {
            const auto* key = ScenarioSchema::Find(JoinKey(name, field));
            if (entry.value.IsScalar() && key && key->CanStandAlone())
            {
                entry.value.Put(field, ScenarioValue(entry.value));
            }
        }
    }
}

void
ExpandSection(ScenarioValue& section, const std::string& prefix)
{
    for (auto& entry : std::exchange(section.entries, {}))
    {
        const auto* around =
            ScenarioSchema::Find(prefix + entry.key.substr(0, entry.key.find('.')));
        const bool isDotted = entry.key.find('.') != std::string::npos &&
                              (ScenarioSchema::Find(prefix + entry.key) ||
                               (around && around->GetShape() == ScenarioShape::NAMED) ||
                               ScenarioSchema::IsSection(prefix + entry.key));
        if (isDotted || (ScenarioSchema::IsSection(prefix + entry.key) && section.Find(entry.key)))
        {
            ScenarioValue later;
            later.PutPath(entry.key, entry.value);
            later.Inherit(section);
            section.entries = std::move(later.entries);
            continue;
        }
        section.entries.push_back(std::move(entry));
    }
    for (auto& entry : section.entries)
    {
        const std::string name = prefix + entry.key;
        const auto& fields = ScenarioSchema::GetFields(name);
        const auto alone = std::find_if(fields.begin(), fields.end(), [&name](const auto& field) {
            const auto* key = ScenarioSchema::Find(JoinKey(name, field));
            return key && (field == "type" || key->CanStandAlone());
        });
        if (entry.value.IsScalar() && !ScenarioSchema::Find(name) && alone != fields.end())
        {
            ScenarioValue map;
            map.location = entry.value.location;
            map.Put(*alone, entry.value);
            entry.value = std::move(map);
        }
        else if (ScenarioSchema::IsSection(name) &&
                 !ScenarioSchema::Find(name)) // no names of users
        {
            ExpandSection(entry.value, name + ".");
        }
        else if (ScenarioSchema::IsSection(name + ".*"))
        {
            for (auto& named : entry.value.entries)
            {
                ExpandNamedEntry(named.value, name + ".*");
            }
        }
    }
}

} // namespace

void
ExpandShortForms(ScenarioValue& scenario)
{
    ExpandSection(scenario, "");
}

} // namespace iotledger
} // namespace ns3
