/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SHAPE_CHECK_H
#define SHAPE_CHECK_H

#include "ns3/scenario-value.h"

#include <string>

namespace ns3
{
namespace iotledger
{

class ErrorRecovery;
class ScenarioKey;
class ScenarioParts;

/**
 * @file
 * @ingroup iot-ledger
 * Checks the shape of a scenario by ScenarioSchema, and resolves it: values get their canonical
 * form, files their absolute paths, and missing keys their defaults.
 */

/**
 * Resolves all keys of @p parts. It goes on after an error: an unknown key or a wrong value leaves
 * @p written, and so does an entry without a required field, so that sections can read the rest.
 * @param recovery gets the errors, and the keys that they affect
 */
ScenarioValue ResolveScenario(ScenarioValue& written,
                              const ScenarioParts& parts,
                              ErrorRecovery& recovery);

/// Resolves the value of one key. @param name of the key in the scenario @throws ScenarioError
ScenarioValue ResolveKey(const std::string& name, ScenarioValue written);

/// @return whether @p text names a real program, by a path or an address, in place of a plug-in.
bool NamesProgram(const ScenarioKey& key, const std::string& text);

/// @return the absolute path of a program, which may stand beside the scenario without ./ in front;
/// any other value as it is.
ScenarioValue ResolveProgram(const ScenarioKey& key, ScenarioValue value);

} // namespace iotledger
} // namespace ns3

#endif // SHAPE_CHECK_H
