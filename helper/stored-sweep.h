/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STORED_SWEEP_H
#define STORED_SWEEP_H

#include <string>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct ScenarioValue;

/**
 * @ingroup iot-ledger
 * @brief Writes a scenario with a sweep as results store it, so that it has the same points.
 *
 * A default counts as written once it is stored, and then no longer follows a swept key. No list
 * says which defaults do. Instead, each point of the text is resolved and compared with the same
 * point of the original. Where they differ, the text goes back to what the user wrote, which mostly
 * is nothing: first at the keys that differ, and if that does not help, at the maps around them.
 *
 * The contents of a file, such as a mosquitto.conf, are embedded unless they mean something else at
 * each point. The text then names the file by its absolute path.
 *
 * It resolves each point twice.
 *
 * @param base the scenario without the values of its sweep
 * @param written the same as it was written, with the sweep
 * @param repetitions of the sweep
 * @throws ScenarioError as WriteResolvedYaml does
 */
std::string WriteStoredSweep(const ScenarioPoint& base,
                             const ScenarioValue& written,
                             unsigned repetitions);

} // namespace iotledger
} // namespace ns3

#endif // STORED_SWEEP_H
