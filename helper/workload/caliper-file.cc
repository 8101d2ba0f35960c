/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caliper-file.h"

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

} // namespace

CaliperFile
ReadCaliperFile(const std::string& path,
                const ScenarioLocation& location,
                const WorkloadModules& modules,
                const RoundLimits& limits)
{
    return ParseCaliper(ReadNamedFile(path, location, "workload.caliper"), path, modules, limits);
}

CaliperFile
ParseCaliper(const std::string& text,
             const std::string& source,
             const WorkloadModules& modules,
             const RoundLimits& limits)
{
    ScenarioValue root = ReadYaml(text, {source, 1});
    ApplyMergeKeys(root);
    const ScenarioValue test = GetMap(root, "test", "test");
    CaliperFile read;
    WorkloadSpec& spec = read.workload;
    spec.workers = ReadWorkers(test);

    RoundReader reader(spec.workers, &modules, limits, spec.warnings);
    spec.rounds = reader.Read(GetField(test, "rounds"), "test.rounds");
    read.locations = reader.GetLocations();
    return read;
}

} // namespace iotledger
} // namespace ns3
