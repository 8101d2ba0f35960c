/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caliper-file.h"

#include "ns3/error-recovery.h"
#include "ns3/module-arguments.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-yaml.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <map>
#include <set>
#include <string_view>
#include <tuple>

namespace ns3
{
namespace iotledger
{

namespace
{

ScenarioValue
GetMap(const ScenarioValue& map, const std::string& field, const std::string& name)
{
    auto value = GetField(map, field);
    if (value.kind != ScenarioValue::Kind::MAP)
    {
        RefuseValue(value, name, "a map, as in Caliper's benchmark files");
    }
    return value;
}

/// @return the field of `test` that describes the workers.
std::string
NameWorkers(const ScenarioValue& test)
{
    return !test.Find("workers") && test.Find("clients") ? "clients" : "workers";
}

uint32_t
ReadWorkers(const ScenarioValue& test)
{
    const auto field = NameWorkers(test);
    const auto workers = test.Find(field) ? GetMap(test, field, "test." + field) : ScenarioValue();
    const auto* number = workers.Find("number");
    const auto& key = ScenarioSchema::Get("workload.workers");
    return std::stoul(number ? ReadScalar(key, *number, "test." + field + ".number")
                             : key.GetDefault());
}

/// Gives the rounds that run modules their arguments with types. @param typed rounds of the file
void
TypeArguments(const ScenarioValue& typed, std::vector<RoundSpec>& rounds, ErrorRecovery& recovery)
{
    std::size_t written = 0;
    for (auto& round : rounds)
    {
        if (!round.module.empty())
        {
            const auto work = GetField(typed.items.at(written), "workload");
            recovery.Attempt([&] {
                round.arguments = ReadModuleArguments(GetField(work, "arguments"),
                                                      "test.rounds[].workload.arguments");
            });
        }
        written += round.isReported ? 1 : 0; // the others are inserted to prepare a round
    }
}

/// Adds the lines of a value, and of all within it. An alias has the lines of its anchor.
void
AddLines(const ScenarioValue& value, std::set<int>& lines)
{
    lines.insert(value.location.line);
    for (const auto& item : value.items)
    {
        AddLines(item, lines);
    }
    for (const auto& entry : value.entries)
    {
        AddLines(entry.value, lines);
    }
}

/// @return a warning of each key around the rounds that has no effect.
std::vector<Diagnostic>
FindIgnoredKeys(const ScenarioValue& root, const ScenarioValue& test)
{
    const auto workersField = NameWorkers(test);
    const auto workers = GetField(test, workersField);
    std::set<int> used;
    AddLines(workers, used);
    AddLines(GetField(test, "rounds"), used);
    const auto hasUsedAnchor = [&used](const ScenarioValue& value) {
        std::set<int> lines;
        AddLines(value, lines);
        return std::any_of(lines.begin(), lines.end(), [&](int line) { return used.count(line); });
    };
    std::vector<Diagnostic> warnings;
    const auto warn = [&warnings](const ScenarioEntry& entry,
                                  const std::string& map,
                                  const std::string& hint = "") {
        warnings.push_back(Diagnostic::Because(DiagnosticCode::IGNORED,
                                               entry.location,
                                               JoinKey(map, entry.key),
                                               "not read, no effect",
                                               hint));
    };
    for (const auto& entry : test.entries)
    {
        if (!std::ranges::contains(
                std::array<std::string_view, 4>{"name", "description", "rounds", workersField},
                entry.key) &&
            !hasUsedAnchor(entry.value))
        {
            warn(entry, "test");
        }
    }
    for (const auto& entry : workers.entries)
    {
        if (entry.key == "type" && entry.value.text != "local")
        {
            warn(entry,
                 "test." + workersField,
                 "if each worker has its own identities, set workload.identities to their total");
        }
        else if (entry.key != "type" && entry.key != "number")
        {
            warn(entry, "test." + workersField);
        }
    }
    for (const auto& entry : root.entries)
    {
        if (std::ranges::contains(std::array{"monitor", "monitors", "observer"}, entry.key))
        {
            warn(entry, "", "resources.csv has the simulated nodes' resource usage");
        }
        else if (entry.key != "test" && !hasUsedAnchor(entry.value))
        {
            warn(entry, "");
        }
    }
    return warnings;
}

/// @return @p name, with a number if it is taken already; it is taken then.
std::string
TakeUniqueName(const std::string& name, std::set<std::string>& taken)
{
    auto unique = name;
    for (uint32_t number = 2; !taken.insert(unique).second; ++number)
    {
        unique = name + "-" + std::to_string(number);
    }
    return unique;
}

/// @return a different name for each of these absolute paths of benchmark files.
std::vector<std::string>
NameBenchmarks(const std::vector<std::string>& paths)
{
    std::size_t start = paths.front().rfind('/') + 1; // after the folder that all share
    for (const auto& path : paths)
    {
        while (path.compare(0, start, paths.front(), 0, start) != 0)
        {
            start = paths.front().rfind('/', start - 2) + 1;
        }
    }
    std::vector<std::string> names;
    std::set<std::string> taken;
    for (const auto& path : paths)
    {
        auto name = std::filesystem::path(path.substr(start)).replace_extension().string();
        std::replace(name.begin(), name.end(), '/', '-');
        names.push_back(TakeUniqueName(name, taken));
    }
    return names;
}

/// Adds the warnings of a file. One that an earlier file has too is counted there.
void
MergeWarnings(const std::vector<Diagnostic>& added, std::vector<Diagnostic>& all)
{
    for (const auto& warning : added)
    {
        const auto earlier = std::find_if(all.begin(), all.end(), [&warning](const auto& other) {
            return std::tie(other.code, other.key, other.reason, other.hint) ==
                   std::tie(warning.code, warning.key, warning.reason, warning.hint);
        });
        if (earlier == all.end())
        {
            all.push_back(warning);
        }
        else
        {
            earlier->more += 1 + warning.more;
        }
    }
}

/// Adds the settings within an entry of caliper.yaml, by their dotted keys, unless the simulator
/// behaves as they say.
void
AddIgnoredSettings(const ScenarioEntry& entry,
                   const std::string& key,
                   std::vector<ScenarioEntry>& settings)
{
    for (const auto& inner : entry.value.entries)
    {
        AddIgnoredSettings(inner, JoinKey(key, inner.key), settings);
    }
    const bool isImplied =
        std::ranges::contains(std::array{"flow.only.test", "fabric.gateway.enabled"}, key) &&
        entry.value.text == "true";
    if (!entry.value.IsMap() && !isImplied)
    {
        settings.push_back({key, entry.location, {}});
    }
}

} // namespace

CaliperFile
ReadCaliperFile(const std::string& path,
                const ScenarioLocation& location,
                const WorkloadModules& modules,
                const RoundLimits& limits,
                const std::string& workspace)
{
    const auto text = ReadNamedFile(path, location, "workload.caliper");
    return ParseCaliper(text, path, modules, limits, workspace);
}

CaliperFile
ParseCaliper(const std::string& text,
             const std::string& source,
             const WorkloadModules& modules,
             const RoundLimits& limits,
             const std::string& workspace)
{
    ScenarioValue root = ReadYaml(text, {source, 1});
    ApplyMergeKeys(root);
    const ScenarioValue test = GetMap(root, "test", "test");
    CaliperFile read;
    WorkloadSpec& spec = read.workload;
    ErrorRecovery recovery; // of the file's own keys
    recovery.SetActive(true);
    spec.workers = 1; // asks the least of the rounds, in place of a wrong number
    recovery.Attempt([&] { spec.workers = ReadWorkers(test); });

    RoundReader reader(spec.workers, &modules, limits, spec.warnings);
    reader.SetWorkspace(workspace);
    reader.SetRecovery(recovery);
    recovery.Attempt([&] { spec.rounds = reader.Read(GetField(test, "rounds"), "test.rounds"); });
    if (spec.RunsModules())
    {
        const auto typed = ReadTypedYaml(text, {source, 1});
        TypeArguments(*typed.FindPath("test.rounds"), spec.rounds, recovery);
    }
    if (recovery.HasErrors())
    {
        throw ScenarioError(recovery.GetErrors());
    }
    spec.diagnostics = reader.GetDiagnostics();
    MergeWarnings(FindIgnoredKeys(root, test), spec.diagnostics);
    spec.warnings = ToLines(spec.diagnostics);
    read.locations = reader.GetLocations();
    return read;
}

CaliperFile
JoinCaliperFiles(std::vector<CaliperFile> files, const std::vector<std::string>& paths)
{
    if (files.size() == 1)
    {
        return std::move(files.front());
    }
    CaliperFile joined;
    auto& workload = joined.workload;
    std::map<std::string, uint32_t> uses; // of each label
    for (const auto& file : files)
    {
        workload.workers = std::max(workload.workers, file.workload.workers);
        for (const auto& round : file.workload.rounds)
        {
            ++uses[round.label];
        }
    }
    const auto names = NameBenchmarks(paths);
    std::set<std::string> labels;
    for (std::size_t place = 0; place < files.size(); ++place)
    {
        const auto& [own, locations] = files[place];
        for (auto round : own.rounds)
        {
            const auto prefix = uses[round.label] > 1 ? names[place] + "-" : "";
            round.label = TakeUniqueName(prefix + round.label, labels);
            round.benchmark = names[place];
            if (own.workers < workload.workers && !round.workers)
            {
                round.workers = own.workers;
            }
            workload.rounds.push_back(std::move(round));
        }
        joined.locations.insert(joined.locations.end(), locations.begin(), locations.end());
        MergeWarnings(own.diagnostics, workload.diagnostics);
    }
    workload.warnings = ToLines(workload.diagnostics);
    return joined;
}

std::vector<Diagnostic>
CheckCaliperSettings(const std::string& workspace)
{
    // Other sections are the modules' own, or name the files that the command line finds by them.
    const std::vector<std::string> sections{"auth", "bind", "fabric", "flow", "logging", "monitor",
        "monitorconfig", "observer", "progress", "rateControl", "report", "worker"};
    const auto path = (std::filesystem::path(workspace) / "caliper.yaml").string();
    if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored))
    {
        return {};
    }
    ScenarioValue root;
    try
    {
        root = ReadYaml(ReadNamedFile(path, {path, 1}, ""), {path, 1});
    }
    catch (const ScenarioError& error) // its text may quote a password
    {
        const auto& location = error.GetDiagnostics().front().location;
        return {Diagnostic::Because(DiagnosticCode::IGNORED, location, "", "not valid, no effect")};
    }
    std::vector<ScenarioEntry> settings;
    for (const auto& entry : GetField(root, "caliper").entries)
    {
        const bool isElsewhere =
            entry.key == "workspace" &&
            !std::ranges::contains(std::array<std::string_view, 3>{".", "./", workspace},
                                   entry.value.text);
        if (std::ranges::contains(sections, entry.key) || isElsewhere)
        {
            AddIgnoredSettings(entry, entry.key, settings);
        }
    }
    if (settings.empty())
    {
        return {};
    }
    std::vector<std::string> keys;
    std::string hint;
    for (const auto& setting : settings)
    {
        keys.push_back(setting.key);
        hint = setting.key.starts_with("fabric.timeout.") ? "set workload.timeouts" : hint;
    }
    return {Diagnostic::Because(DiagnosticCode::IGNORED,
                                settings.front().location,
                                "caliper",
                                "no effect on the simulated Caliper: " + ListNames(keys),
                                hint)};
}

} // namespace iotledger
} // namespace ns3
