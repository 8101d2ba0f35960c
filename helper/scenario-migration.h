/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_MIGRATION_H
#define SCENARIO_MIGRATION_H

#include "ns3/scenario-value.h"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Brings a stored scenario to today's format, so that it keeps its settings. No other C++ code
 * knows an earlier release. The counterpart for manifests and tables is Python's _store/migrations.
 */

/// @return the number that a stored scenario has in its key `format`. Manifests and the records of
/// iot-ledger-run have the same one.
unsigned GetScenarioFormat();

/**
 * Takes the key `format` out of one file's scenario, and applies the steps from that format on.
 *
 * A scenario without the key is migrated only if it is the scenario.yaml of a result, whose
 * manifest then tells the release. Any other one stays as it is, whatever its values.
 *
 * @param scenario as it was read; its location names the file
 * @param version of iot-ledger, if the caller has it from the manifest; empty if that has none
 * @return a warning for each setting that could not be kept
 * @throws ScenarioError for a format that this release does not know
 */
std::vector<Diagnostic> MigrateScenario(ScenarioValue& scenario,
                                        std::optional<std::string> version = std::nullopt);

/// @return the keys of a migrated scenario that did not have their defaults when it was stored. A
/// manifest without the field `written` gets these.
std::set<std::string> ListChosenKeys(ScenarioValue migrated);

} // namespace iotledger
} // namespace ns3

#endif // SCENARIO_MIGRATION_H
