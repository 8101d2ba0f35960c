/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RECORDED_DRAWS_H
#define RECORDED_DRAWS_H

#include "ns3/random-variable-stream.h"
#include "ns3/rng-seed-manager.h"

#include <cmath>
#include <gtest/gtest.h>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Gives a variable the stream from which the draws of ns-3.37 were recorded.
inline void
UseRecordedStream(RandomVariableStream& variable)
{
    const auto seed = RngSeedManager::GetSeed();
    const auto run = RngSeedManager::GetRun();
    RngSeedManager::SetSeed(5);
    RngSeedManager::SetRun(3);
    variable.SetStream(7);
    RngSeedManager::SetSeed(seed);
    RngSeedManager::SetRun(run);
}

/// Expects the next draws of a variable. Other processors may round the last digits differently.
inline void
ExpectDraws(RandomVariableStream& variable, const std::vector<double>& recorded)
{
    for (const double value : recorded)
    {
        EXPECT_NEAR(variable.GetValue(), value, 1e-12 * std::abs(value));
    }
}

/// The first draws of ns-3.37's LogNormalRandomVariable with Mu = -0.125 and Sigma = 0.5.
inline const std::vector<double> RECORDED_LOG_NORMAL_DRAWS{0.62123066235111801,
                                                           0.35049457074789636,
                                                           1.9795723565978269,
                                                           0.5862309230321342,
                                                           1.2082207540913543,
                                                           0.64075295423334899,
                                                           1.2642115113424213,
                                                           0.93621630437976944,
                                                           0.86752837097151769,
                                                           0.4248879247788161,
                                                           1.061737939705605,
                                                           0.83486718310429298};

} // namespace iotledger
} // namespace ns3

#endif // RECORDED_DRAWS_H
