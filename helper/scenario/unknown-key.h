/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef UNKNOWN_KEY_H
#define UNKNOWN_KEY_H

#include <string>

namespace ns3
{
namespace iotledger
{

class ScenarioParts;
struct ScenarioLocation;
struct ScenarioValue;

/**
 * Refuses an unknown key. The error names the key that it misspells, or the place where a key of
 * this name belongs. If there is neither, it lists the keys of the section.
 * @param name dotted, as the scenario has it: hosts.device.core
 * @param pattern the same as ScenarioSchema would have it: hosts.*.core
 * @param parts of the scenario, whose keys are preferred; may be null
 * @throws ScenarioError always
 */
[[noreturn]] void RefuseUnknownKey(const ScenarioLocation& location,
                                   const std::string& name,
                                   const std::string& pattern,
                                   const ScenarioParts* parts);

/// @return what to tell a user who expects a key that scenarios do not have; empty for any other
/// name. helper/absent-keys.cc lists them. @param section pattern of the map that @p word is in
std::string ExplainAbsentKey(const std::string& section, const std::string& word);

/// @return the hint for a list where the key @p name takes one number or choice: how to sweep it.
/// It is empty for any other value, and for a key that cannot be swept.
std::string SuggestSweep(const std::string& name, const ScenarioValue& value);

} // namespace iotledger
} // namespace ns3

#endif // UNKNOWN_KEY_H
