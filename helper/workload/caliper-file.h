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
 * effect here, and the warnings name them, unless they only describe the test or hold an anchor.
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

/**
 * Joins benchmark files that run one after another on one ledger.
 *
 * Each round gets the name of its benchmark: the file's path below the folder that all files share,
 * as in `orders-create` for orders/create.yaml. That name also goes before a label that several
 * files have. The workload has as many workers as the file that has most.
 *
 * @param paths absolute, one for each of @p files
 */
CaliperFile JoinCaliperFiles(std::vector<CaliperFile> files, const std::vector<std::string>& paths);

/// @return a warning of the settings in a workspace's caliper.yaml that have no effect, if any.
/// Source: Hyperledger Caliper 0.7.1, caliper-core, lib/common/config/Config.js.
std::vector<Diagnostic> CheckCaliperSettings(const std::string& workspace);

} // namespace iotledger
} // namespace ns3

#endif /* CALIPER_FILE_H */
