/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "generator-seed.h"

#include "ns3/rng-seed-manager.h"
#include "ns3/scenario-point.h"

namespace ns3
{
namespace iotledger
{
namespace
{

/**
 * @return ns-3's seed for that of a scenario: 1 for 1, and different ones for different ones.
 *
 * ns-3 sets all six state words of its linear generator (L'Ecuyer's MRG32k3a) to the seed, so seed
 * s draws s times the numbers of seed 1, modulo 1. Those of the seeds s and t then correlate by
 * gcd(s, t)^2 / (s t), which vanishes for seeds that are scattered over the whole range.
 *
 * Source of the constants: Austin Appleby's MurmurHash3, fmix32, a permutation that keeps 0.
 */
uint32_t
MixSeed(uint32_t seed)
{
    constexpr uint32_t SEEDS = 4'294'944'442; // ns-3 takes those below MRG32k3a's second modulus
    uint32_t bits = seed - 1;
    do
    {
        bits = (bits ^ (bits >> 16)) * 0x85ebca6b;
        bits = (bits ^ (bits >> 13)) * 0xc2b2ae35;
        bits ^= bits >> 16;
    } while (bits >= SEEDS);
    return bits + 1;
}

} // namespace

void
SeedGenerators(const ScenarioPoint& scenario, uint64_t run)
{
    const uint32_t seed = scenario.GetSeed();
    RngSeedManager::SetSeed(scenario.GetFlag("mixSeed") ? MixSeed(seed) : seed);
    RngSeedManager::SetRun(run);
}

} // namespace iotledger
} // namespace ns3
