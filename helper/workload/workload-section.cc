/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "workload-section.h"

#include "ns3/argument-template.h"
#include "ns3/caliper-file.h"
#include "ns3/caliper-network.h"
#include "ns3/error-recovery.h"
#include "ns3/key-places.h"
#include "ns3/round-writer.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"

#include <algorithm>
#include <filesystem>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

const Section WORKLOAD_SECTION("workload"); // the ledger that it loads has it read

/// @return the arguments of a round that its operations refer to.
std::set<std::string>
FindArguments(const RoundSpec& round, const OperationTable& operations)
{
    std::set<std::string> names;
    for (const auto& [name, weight] : round.operations)
    {
        const auto operation = operations.find(name);
        for (const auto& text : operation == operations.end() ? std::vector<std::string>()
                                                              : operation->second.GetTemplates())
        {
            const auto found = ArgumentTemplate(text).GetArgumentNames();
            names.insert(found.begin(), found.end());
        }
    }
    return names;
}

/// Refuses a round that lacks arguments of its operations, or has others. @throws ScenarioError
void
CheckArguments(const RoundSpec& round,
               const OperationTable& operations,
               const RoundLocations& locations)
{
    const auto used = FindArguments(round, operations);
    for (const auto& name : used)
    {
        if (round.arguments.count(name) == 0)
        {
            throw ScenarioError(locations.arguments,
                                locations.argumentsKey + "." + name,
                                "this argument of the operation " +
                                    ListNames(ListKeys(round.operations)),
                                "");
        }
    }
    for (const auto& [name, value] : round.arguments)
    {
        if (used.count(name) == 0)
        {
            throw ScenarioError(locations.arguments,
                                locations.argumentsKey + "." + name,
                                "an argument that the operation " +
                                    ListNames(ListKeys(round.operations)) + " uses",
                                value);
        }
    }
}

/// Refuses a round whose operation names the identity of a client that is not there.
/// @throws ScenarioError
void
CheckClients(const OperationSpec& operation,
             const RoundLocations& locations,
             const std::vector<std::string>& nodes)
{
    for (const auto& text : operation.GetTemplates())
    {
        for (const auto& client : ArgumentTemplate(text).GetClientNames())
        {
            if (!client.starts_with("client") || !std::ranges::contains(nodes, client))
            {
                throw ScenarioError(locations.operation,
                                    locations.operationKey,
                                    "identities of existing clients",
                                    client);
            }
        }
    }
}

/// Checks the operations of a round, and their arguments. @throws ScenarioError
void
CheckRound(const RoundSpec& round,
           const WorkloadSettings& settings,
           const RoundLocations& locations,
           const std::vector<std::string>& nodes)
{
    for (const auto& [name, weight] : round.operations)
    {
        const auto operation = settings.operations.find(name);
        if (operation == settings.operations.end())
        {
            throw ScenarioError(locations.operation,
                                locations.operationKey,
                                "one of " + ListNames(ListKeys(settings.operations)),
                                name);
        }
        CheckClients(operation->second, locations, nodes);
    }
    if (round.module.empty())
    {
        CheckArguments(round, settings.operations, locations);
    }
}

/// Adds the controllers of the user's among @p spec and those within it.
void
AddOwnControllers(const RateControlSpec& spec, ScenarioPoint& point)
{
    if (spec.makeOwn)
    {
        point.AddOwnPart({OWN_RATE_CONTROLLERS.kind,
                          spec.type,
                          "workload.rounds[].rateControl.type",
                          spec.parameters.location,
                          spec.parameters});
    }
    for (const auto& inner : spec.controllers)
    {
        AddOwnControllers(inner, point);
    }
}

/// @return the absolute paths of the benchmark files in `workload.caliper`. That key is left as
/// none, because the other keys will have their contents.
std::vector<std::string>
TakeBenchmarkPaths(ScenarioPoint& point)
{
    if (!point.Find("workload.caliper"))
    {
        point.Refuse("workload.caliper", "a benchmark file, or a list of at least one");
    }
    const auto& given = *point.Find("workload.caliper");
    const auto names = given.IsScalar() ? std::vector{given} : given.items;
    std::vector<std::string> paths;
    for (const auto& name : names)
    {
        if (name.text != "none" || names.size() > 1)
        {
            paths.push_back(ResolvePath(name.text, point.GetLocation("workload.caliper")));
        }
    }
    point.Set("workload.caliper", "none");
    return paths;
}

/// @return the absolute path of the folder with the workload modules, without a final slash.
/// @param roundsKey the key that gives the rounds
std::string
FindWorkspace(const ScenarioPoint& point, const std::string& roundsKey)
{
    std::filesystem::path folder = point.FindText("workload.workspace");
    if (folder.empty())
    {
        folder = ResolvePath(".", point.GetLocation(roundsKey));
    }
    return (folder.has_filename() ? folder : folder.parent_path()).string();
}

/// @return whether a value, or one within it, has the key `module`.
bool
NamesModule(const ScenarioValue& value)
{
    return value.Find("module") || std::any_of(value.items.begin(), value.items.end(), NamesModule);
}

/// Writes the workspace into the scenario if rounds run modules, and warns of idle keys otherwise.
/// @throws ScenarioError
void
SettleModules(ScenarioPoint& point, const WorkloadSpec& workload, const std::string& workspace)
{
    constexpr uint32_t MOST_PROCESSES = 200; // of Node.js, which take about 40 MB each
    const auto* sweep = point.FindWritten("sweep");
    const auto* swept = sweep ? sweep->Find("workload.rounds") : nullptr;
    if (workload.RunsModules() || (swept && NamesModule(*swept)))
    {
        if (workload.RunsModules() && workload.workers > MOST_PROCESSES)
        {
            point.Refuse("workload.workers",
                         "at most 200 workers that run modules, because each is a process",
                         std::to_string(workload.workers));
        }
        point.Set("workload.workspace", workspace);
        return;
    }
    for (const char* key : {"workload.workspace", "workload.moduleTimeout"})
    {
        if (point.FindWritten(key))
        {
            point.Warn(key, "no effect without a round that runs a workload module");
            point.Erase(key);
        }
    }
}

} // namespace

bool
ReadWorkload(ScenarioPoint& point,
             const std::string& chaincode,
             bool mayBeIdle,
             WorkloadSettings& settings)
{
    const auto benchmarks = TakeBenchmarkPaths(point);
    WarnOfIgnoredNetworkKeys(point);
    settings.gateways = point.GetTexts("workload.gateways");
    settings.operations = ReadOperations(point, chaincode);
    const WorkloadModules modules(*point.Find("workload.modules"));
    const RoundLimits limits{point.GetCount("workload.maxTxNumber"),
                             point.GetTime("workload.maxTxDuration")};
    auto rounds = *point.Find("workload.rounds");
    rounds.location = point.GetLocation("workload.rounds");
    auto& workload = settings.workload;
    const auto workspace =
        FindWorkspace(point, benchmarks.empty() ? "workload.rounds" : "workload.caliper");
    const auto addOwn = [&] {
        SettleModules(point, workload, workspace);
        for (const auto& round : workload.rounds)
        {
            AddOwnControllers(round.rateControl, point);
        }
    };
    if (benchmarks.empty())
    {
        workload.workers = static_cast<uint32_t>(point.GetCount("workload.workers"));
        RoundReader reader(workload.workers, nullptr, limits, workload.warnings);
        reader.SetWorkspace(workspace);
        reader.SetRecovery(point.GetRecovery());
        if (!mayBeIdle || !rounds.IsList() || !rounds.items.empty())
        {
            workload.rounds = reader.Read(rounds, "workload.rounds");
            workload.diagnostics = reader.GetDiagnostics();
        }
        settings.locations = reader.GetLocations();
        addOwn();
        if (point.FindWritten("workload.modules"))
        {
            point.Refuse(
                "workload.modules",
                "no table of modules without workload.caliper, whose modules it describes");
        }
        return false;
    }
    point.Attempt({}, [&] {
        if (point.FindWritten("workload.workers"))
        {
            point.Refuse("workload.workers",
                         "no number of workers, because the file in workload.caliper sets it");
        }
    });
    point.Attempt({}, [&] {
        if (rounds.kind != ScenarioValue::Kind::NOTHING && !IsEditedCopy(rounds))
        {
            point.Refuse("workload.rounds",
                         "no rounds, because the file in workload.caliper defines them",
                         "rounds");
        }
    });
    const auto& location = point.GetLocation("workload.caliper");
    std::vector<CaliperFile> files;
    for (const auto& path : benchmarks)
    {
        point.Attempt({"workload.modules", "workload.workspace"}, [&] {
            files.push_back(ReadCaliperFile(path, location, modules, limits, workspace));
        });
    }
    if (files.size() < benchmarks.size())
    {
        point.GetRecovery().Abandon();
    }
    auto file = JoinCaliperFiles(std::move(files), benchmarks);
    point.AddDiagnostics(CheckCaliperSettings(workspace));
    workload = std::move(file.workload);
    settings.locations = std::move(file.locations);
    DropUnusedArguments(settings);
    if (IsEditedCopy(rounds)) // an override has changed the file's rounds
    {
        RoundReader reader(workload.workers, nullptr, limits, workload.warnings);
        reader.SetWorkspace(workspace);
        reader.SetRecovery(point.GetRecovery());
        workload.rounds = reader.Read(rounds, "workload.rounds");
        settings.locations = reader.GetLocations();
    }
    addOwn();
    point.Set("workload.workers", std::to_string(workload.workers));
    return true;
}

void
PrintWorkload(const WorkloadSettings& settings, ScenarioValue& printed)
{
    auto workload = *printed.Find("workload");
    workload.Erase("modules");
    workload.Put("gateways", WriteNames(settings.gateways));
    workload.Put("operations", WriteOperations(settings.operations));
    workload.Put("rounds", WriteRounds(settings.workload.rounds));
    printed.Put("workload", std::move(workload));
    if (const auto* sweep = printed.Find("sweep"); sweep && sweep->Find("workload.rounds"))
    {
        auto axes = *sweep;
        auto values = *axes.Find("workload.rounds");
        for (auto& rounds : values.items)
        {
            ResolveRecordings(rounds, settings.workload.workers);
        }
        axes.Put("workload.rounds", std::move(values));
        printed.Put("sweep", std::move(axes));
    }
}

void
CheckRounds(const WorkloadSettings& settings, const std::vector<std::string>& nodes)
{
    std::vector<Diagnostic> errors;
    for (std::size_t i = 0; i < settings.workload.rounds.size(); ++i)
    {
        try
        {
            CheckRound(settings.workload.rounds[i], settings, settings.locations[i], nodes);
        }
        catch (const ScenarioError& error)
        {
            errors.push_back(error.GetDiagnostics().front());
        }
    }
    if (!errors.empty())
    {
        throw ScenarioError(errors);
    }
}

void
DropUnusedArguments(WorkloadSettings& settings)
{
    std::set<std::string> dropped;
    const RoundLocations* first = nullptr; // of a round with such an argument
    for (std::size_t i = 0; i < settings.workload.rounds.size(); ++i)
    {
        auto& round = settings.workload.rounds[i];
        const auto& locations = settings.locations[i];
        const bool areKnown = std::all_of(
            round.operations.begin(),
            round.operations.end(),
            [&settings](const auto& entry) { return settings.operations.count(entry.first) > 0; });
        const auto used = FindArguments(round, settings.operations);
        for (const auto& name : ListKeys(round.arguments))
        {
            // An operation that is not known may be one that is swept.
            if (!areKnown || !round.module.empty() || used.count(name) > 0)
            {
                continue;
            }
            if (locations.choosing.count(name) == 0)
            {
                dropped.insert(name);
                first = first ? first : &locations;
            }
            round.arguments.erase(name);
        }
    }
    if (first)
    {
        auto& workload = settings.workload;
        workload.diagnostics.push_back(
            Diagnostic::Because(DiagnosticCode::IGNORED,
                                first->arguments,
                                first->argumentsKey,
                                "no operation uses " + ListNames(dropped),
                                "workload.modules can say what they do"));
        workload.warnings = ToLines(workload.diagnostics);
    }
}

} // namespace iotledger
} // namespace ns3
