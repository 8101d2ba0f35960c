/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MODULE_ARGUMENTS_H
#define MODULE_ARGUMENTS_H

#include "ns3/workload-modules.h"

#include <string>

namespace ns3
{
namespace iotledger
{

// A workload module gets its arguments with their types, but a ScenarioValue has none. So each
// argument is one text: if it is valid JSON, it stands for that value, and otherwise for itself.

/**
 * Reads YAML so that its scalars follow this rule: `5` and `"5"` differ, `0x10` is 16, and
 * `010` is 10. Source of the types: js-yaml 4.1, which Caliper 0.7 uses (lib/type/int.js and
 * float.js). Left out: tags, dates, `.inf` and `.nan`.
 * @throws ScenarioError
 */
ScenarioValue ReadTypedYaml(const std::string& text, const ScenarioLocation& location);

/// @param arguments a map whose scalars follow the rule @param name its dotted key
/// @throws ScenarioError for an argument that is too long for a resolved scenario
RoundArguments ReadModuleArguments(const ScenarioValue& arguments, const std::string& name);

} // namespace iotledger
} // namespace ns3

#endif /* MODULE_ARGUMENTS_H */
