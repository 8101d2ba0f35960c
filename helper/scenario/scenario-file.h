/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_FILE_H
#define SCENARIO_FILE_H

#include "ns3/input-file.h"
#include "ns3/scenario-value.h"

#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// Changes the scenario of one file, before it is merged with those that it includes.
using FileMigration = std::function<void(ScenarioValue& file)>;

/**
 * Reads a scenario file, and the file that its `include:` names (relative to itself): the keys of
 * the including file win, at every level of maps. A scenario without a name gets that of the file.
 * @throws ScenarioError for a file that cannot be read, is no YAML, or includes itself
 */
ScenarioValue ReadScenarioFile(const std::string& path, const FileMigration& migrate = {});

/// Does the same with a text. @param source stands for its file
ScenarioValue ReadScenarioText(const std::string& yaml,
                               const std::string& source,
                               const FileMigration& migrate = {});

/// Reads a text file that a scenario names at @p location, as the value of @p key.
/// @param largest [B] @throws ScenarioError
std::string ReadNamedFile(const std::string& path,
                          const ScenarioLocation& location,
                          const std::string& key,
                          InputKind kind = InputKind::FILE,
                          std::size_t largest = LARGEST_TEXT_FILE);

/// Replaces short forms: a section that has a type may be given by its type alone, so that
/// `verification: quorum` stands for `verification: { type: quorum }`; likewise by a field that
/// ScenarioKey::MayStandAlone. A dotted key stands for maps within each other.
void ExpandShortForms(ScenarioValue& scenario);

} // namespace iotledger
} // namespace ns3

#endif /* SCENARIO_FILE_H */
