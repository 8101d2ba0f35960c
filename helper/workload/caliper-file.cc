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

uint32_t
ReadWorkers(const ScenarioValue& test)
{
    const std::string field = !test.Find("workers") && test.Find("clients") ? "clients" : "workers";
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
    read.locations = reader.GetLocations();
    return read;
}

} // namespace iotledger
} // namespace ns3
