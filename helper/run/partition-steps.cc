/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "partition-steps.h"

#include "ns3/partition.h"
#include "ns3/simulated-clock.h"
#include "ns3/simulation.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

void
SimulateSteps(Simulation& simulation, StepBoard& board, const StepListener& listener)
{
    const uint32_t own = simulation.GetNetwork().partition->GetOwn();
    auto& exchange = simulation.GetNetwork().partition->GetExchange();
    const auto advance = [&](int64_t until) {
        const StepBoard::State state{simulation.Advance(NanoSeconds(until)),
                                     !simulation.GetAwaited().empty(),
                                     SimulatedClock::GetNextTime().GetNanoSeconds(),
                                     exchange.GetFirstArrival().GetNanoSeconds()};
        board.Post(own, state, exchange.GetBatches());
        if (listener)
        {
            listener(state, exchange.GetBatches());
        }
        exchange.ClearBatches();
        board.AwaitTurn(own);
    };

    const int64_t lookahead = exchange.GetLookahead().GetNanoSeconds();
    const int64_t half = (lookahead + 1) / 2;
    advance(half);
    advance(lookahead);
    int64_t until = lookahead;
    int64_t earlier = INT64_MAX;     // arrival of the first remote event of the step before
    for (uint64_t step = 0;; ++step) // the one before the last
    {
        const auto all = board.GetState(step);
        if (all.EndsRun())
        {
            return;
        }
        for (uint32_t sender = 0; sender < exchange.GetCount(); ++sender)
        {
            exchange.Deliver(sender, SharedBytes(board.GetBatch(step, sender, own)));
        }
        board.SetTime(until);
        const int64_t due = std::min({earlier, all.arrival, all.due}); // nothing is posted sooner
        earlier = all.arrival;
        until = std::min(std::max(until, due) + half, due + lookahead);
        advance(until);
    }
}

} // namespace iotledger
} // namespace ns3
