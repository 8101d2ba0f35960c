/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SWEEP_LIMITS_H
#define SWEEP_LIMITS_H

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/// The maximum of a sweep's points times their repetitions, also with `precision`. It is our
/// choice: each point is checked when the scenario is read. @ingroup iot-ledger
constexpr uint64_t MOST_RUNS_OF_SWEEP = 10'000;

} // namespace iotledger
} // namespace ns3

#endif // SWEEP_LIMITS_H
