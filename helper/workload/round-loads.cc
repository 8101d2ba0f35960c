/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "round-loads.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/workload-spec.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Ends a resolved scenario's workload with one of its rounds. @return that round, without a length
ScenarioValue&
EndWithRound(ScenarioValue& resolved, std::size_t place)
{
    auto& workload = resolved.Put("workload", GetField(resolved, "workload"));
    workload.Erase("maxTxNumber"); // the resolved rounds are within these limits already
    workload.Erase("maxTxDuration");
    auto& rounds = workload.Put("rounds", GetField(workload, "rounds")).items;
    rounds.resize(place + 1);
    rounds.back().Erase("txNumber");
    rounds.back().Erase("txDuration");
    return rounds.back();
}

/// The round has a number of transactions, so that clients that fall behind still send them all.
void
SetRoundTrial(ScenarioValue& resolved, std::size_t place, const LoadTrial& trial)
{
    const auto count = std::max(std::llround(trial.rate * trial.duration), 1LL);
    auto& round = EndWithRound(resolved, place);
    round.Put("txNumber", ScenarioValue::MakeScalar(std::to_string(count)));
    round.Put("rateControl",
              WriteTexts({{"type", "fixed-rate"}, {"opts.tps", quantity::FormatNumber(trial.rate)}},
                         true));
}

} // namespace

std::vector<ScenarioLoad>
ListRoundLoads(const WorkloadSpec& workload)
{
    std::vector<ScenarioLoad> loads;
    for (std::size_t place = 0; place < workload.rounds.size(); ++place)
    {
        const auto& round = workload.rounds[place];
        const auto& controller = round.rateControl.type;
        if (!round.isReported || round.txNumber == 1 || controller == "zero-rate")
        {
            continue;
        }
        ScenarioLoad load{round.label, "workload"};
        load.steps = {round.label};
        if (controller == "replay-rate")
        {
            load.obstacle = FindArrivalObstacle("recorded");
            loads.push_back(load);
            continue;
        }
        load.setTrial = [place](ScenarioValue& resolved, const LoadTrial& trial) {
            SetRoundTrial(resolved, place, trial);
        };
        if (loads.empty())
        {
            load.setDuration = [place](ScenarioValue& resolved, double seconds) {
                EndWithRound(resolved, place).Put("txDuration", WriteSeconds(std::ceil(seconds)));
            };
        }
        loads.push_back(load);
    }
    return loads;
}

} // namespace iotledger
} // namespace ns3
