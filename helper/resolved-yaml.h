/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESOLVED_YAML_H
#define RESOLVED_YAML_H

#include <string>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct ScenarioValue;

/**
 * @ingroup iot-ledger
 * @brief Writes a scenario as results store it.
 *
 * The layout is that of WriteYamlBlock. Text that a YAML reader with types would take for a number
 * or a truth value is quoted, such as the user name 007.
 *
 * @param printed the keys, which stand for those of @p point
 * @throws ScenarioError if the text would be too large to be read again, as can happen with the
 * contents of other files in it. The error names the largest key, and where the user has set it.
 */
std::string WriteResolvedYaml(const ScenarioPoint& point, const ScenarioValue& printed);

} // namespace iotledger
} // namespace ns3

#endif /* RESOLVED_YAML_H */
