/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PARTITION_STEPS_H
#define PARTITION_STEPS_H

#include "ns3/step-board.h"

#include <functional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class Simulation;

/// Gets what a partition has posted at the end of a step. @ingroup iot-ledger
using StepListener =
    std::function<void(const StepBoard::State&, const std::vector<std::string>& batches)>;

/**
 * @ingroup iot-ledger
 * Simulates a started partition step by step, until no partition waits for anything. Times in which
 * nothing happens are skipped.
 *
 * A step is half the lookahead, so its remote events are needed only by the step after the next. A
 * core that has nothing left of one step goes on with the next, instead of waiting for the slowest
 * partition. All partitions compute the same steps from the board, and all simulate one more after
 * the step that ends the run.
 *
 * @param listener may be null
 */
void SimulateSteps(Simulation& simulation, StepBoard& board, const StepListener& listener);

} // namespace iotledger
} // namespace ns3

#endif // PARTITION_STEPS_H
