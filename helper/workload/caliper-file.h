/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALIPER_FILE_H
#define CALIPER_FILE_H

#include "ns3/round-reader.h"
#include "ns3/workload-spec.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// What a Caliper benchmark file says. @ingroup iot-ledger
struct CaliperFile
{
    WorkloadSpec workload;
    std::vector<RoundLocations> locations; //!< of its rounds, in order
};

/**
 * Reads a Hyperledger Caliper benchmark file, anchors and merge keys included: `test.workers`
 * (`clients` in old files) and `test.rounds`. Its other keys (monitors, observers, `trim`) have no
 * effect here; the warnings name those of rounds and rate controllers.
 *
 * Source: Hyperledger Caliper 0.5, packages/caliper-core/lib/manager/orchestrators/
 * round-orchestrator.js (_validateRoundConfig).
 *
 * @param path of the file
 * @param location where the scenario names the file, by workload.caliper
 * @param modules what each workload module does
 * @param limits of its rounds
 * @param workspace absolute path of the folder with the modules that are run; empty: none are
 * @throws ScenarioError with all errors of the file
 */
CaliperFile ReadCaliperFile(const std::string& path,
                            const ScenarioLocation& location,
                            const WorkloadModules& modules,
                            const RoundLimits& limits,
                            const std::string& workspace = "");

/// Reads the same from a text. @param source name of the text in errors
CaliperFile ParseCaliper(const std::string& text,
                         const std::string& source,
                         const WorkloadModules& modules,
                         const RoundLimits& limits = {},
                         const std::string& workspace = "");

} // namespace iotledger
} // namespace ns3

#endif /* CALIPER_FILE_H */
