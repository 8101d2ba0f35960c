/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_YAML_H
#define SCENARIO_YAML_H

#include "ns3/scenario-value.h"

#include <string>

namespace ns3
{
namespace iotledger
{

/// What holds when a map has a key that a merge key brings, too.
enum class MergeOrder
{
    STANDARD,    //!< the map's own
    OF_THE_FILE, //!< which comes later, as for go-yaml 2 and so for the programs of Fabric 2
};

/**
 * Replaces the merge keys `<<` of all maps within by what they stand for: the entries of a map, or
 * of each of a list of maps, that the map itself (and an earlier one of the list) does not have.
 *
 * Source: YAML, type repository, "Merge Key Language-Independent Type for YAML Version 1.1"; for
 * the other order, pull request 1337 of hyperledger/fabric.
 * @throws ScenarioError for a merge key of anything else
 */
void ApplyMergeKeys(ScenarioValue& value, MergeOrder order = MergeOrder::STANDARD);

/// What a key means that a map has twice. @ingroup iot-ledger
enum class RepeatedKeys
{
    REFUSED,   //!< a mistake
    LAST_HOLDS //!< as for go-yaml 2
};

/**
 * Reads one YAML document; any others in the text must be empty. Empty text is NOTHING. The text
 * may be what ToUtf8 takes. What YAML reads otherwise than it looks is refused: no-break spaces,
 * and decimal commas in braces and brackets, `{ loss: 0,01 }`.
 * @param text the document
 * @param location of the text, for errors; if it has no line, the values have none either
 * @throws ScenarioError for what is no YAML, a key given twice, a key that is no text, and more
 * values than any scenario has
 */
ScenarioValue ReadYaml(const std::string& text,
                       const ScenarioLocation& location,
                       RepeatedKeys repeated = RepeatedKeys::REFUSED);

/// @return @p value as YAML on one line.
std::string WriteYamlLine(const ScenarioValue& value);

/// @return a MAP as YAML in block style, two spaces a level; lists on one line.
std::string WriteYamlBlock(const ScenarioValue& value);

} // namespace iotledger
} // namespace ns3

#endif /* SCENARIO_YAML_H */
