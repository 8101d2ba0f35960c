/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef GENERATOR_SEED_H
#define GENERATOR_SEED_H

#include <cstdint>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// Gives ns-3 the seed of a scenario and the number of a run. Call it before any random variable is
/// made, since its stream depends on them. Internal.
void SeedGenerators(const ScenarioPoint& scenario, uint64_t run);

} // namespace iotledger
} // namespace ns3

#endif // GENERATOR_SEED_H
