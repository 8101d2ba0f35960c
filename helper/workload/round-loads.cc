/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "round-loads.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/stateful-rounds.h"
#include "ns3/workload-section.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ns3
{
namespace iotledger
{
namespace
{

const std::string SHORTEST_SLEEP = "workload.shortestSleep";

/// The rounds whose state a later one walks through: their numbers of transactions, by their
/// places.
using SupplyingRounds = std::map<std::size_t, double>;

/// Ends a resolved scenario's workload with one of its rounds. @return the rounds that remain
std::vector<ScenarioValue>&
EndWithRound(ScenarioValue& resolved, std::size_t place)
{
    auto& workload = resolved.Put("workload", GetField(resolved, "workload"));
    workload.Erase("maxTxNumber"); // the resolved rounds are within these limits already
    workload.Erase("maxTxDuration");
    auto& rounds = workload.Put("rounds", GetField(workload, "rounds")).items;
    rounds.resize(place + 1);
    return rounds;
}

void
SetRoundCount(ScenarioValue& round, double count)
{
    round.Erase("txDuration");
    round.Put("txNumber", ScenarioValue::MakeScalar(std::to_string(std::llround(count))));
}

/// The round gets a number of transactions, so that clients that fall behind still send them all.
void
SetRoundTrial(std::vector<ScenarioValue>& rounds,
              const SupplyingRounds& suppliers,
              const LoadTrial& trial)
{
    const double count = std::max(trial.rate * trial.duration, 1.0);
    for (const auto& [place, written] : suppliers)
    {
        if (written < count)
        {
            SetRoundCount(rounds[place], count);
        }
    }
    SetRoundCount(rounds.back(), count);
    const auto rate = quantity::FormatNumber(trial.rate);
    rounds.back().Put("rateControl",
                      WriteTexts({{"type", "fixed-rate"}, {"opts.tps", rate}}, true));
}

/// Leaves out single calls, and rounds whose number of transactions only a run shows.
SupplyingRounds
FindSuppliers(const WorkloadSpec& workload,
              const std::vector<RoundAccess>& accesses,
              std::size_t place)
{
    SupplyingRounds suppliers;
    if (!accesses[place].progresses || !accesses[place].findsState)
    {
        return suppliers;
    }
    for (std::size_t earlier = 0; earlier < place; ++earlier)
    {
        const auto& round = workload.rounds[earlier];
        const double rate = round.rateControl.GetAskedRate(true).value_or(0);
        const double count = round.txNumber > 0 ? static_cast<double>(round.txNumber)
                                                : rate * round.txDuration.GetSeconds();
        if (accesses[earlier].progresses && accesses[earlier].isOrdered && count > 1)
        {
            suppliers[earlier] = count;
        }
    }
    return suppliers;
}

} // namespace

std::vector<ScenarioLoad>
ListRoundLoads(const ScenarioFields& scenario, const WorkloadSettings& settings)
{
    const auto& workload = settings.workload;
    const auto accesses = FindRoundAccess(settings, scenario.FindText("fabric.chaincode"));
    const bool keepsSleep = scenario.FindWritten(SHORTEST_SLEEP);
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
        load.table = "transactions";
        load.steps = {round.label};
        load.takesTurns = true;
        load.fillsBlocks = accesses[place].isOrdered;
        if (controller == "replay-rate")
        {
            load.obstacle = FindArrivalObstacle("recorded");
            loads.push_back(load);
            continue;
        }
        load.setTrial = [place, keepsSleep, suppliers = FindSuppliers(workload, accesses, place)](
                            ScenarioValue& resolved,
                            const LoadTrial& trial) {
            SetRoundTrial(EndWithRound(resolved, place), suppliers, trial);
            if (!keepsSleep)
            {
                resolved.PutPath(SHORTEST_SLEEP, WriteSeconds(0));
            }
        };
        if (loads.empty())
        {
            load.setDuration = [place](ScenarioValue& resolved, double seconds) {
                auto& last = EndWithRound(resolved, place).back();
                last.Erase("txNumber");
                last.Put("txDuration", WriteSeconds(std::ceil(seconds)));
            };
        }
        loads.push_back(load);
    }
    return loads;
}

} // namespace iotledger
} // namespace ns3
