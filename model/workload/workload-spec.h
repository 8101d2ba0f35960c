/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORKLOAD_SPEC_H
#define WORKLOAD_SPEC_H

#include "ns3/nstime.h"
#include "ns3/rate-control-spec.h"
#include "ns3/scenario-error.h"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A round of a workload: what to send, how much, how fast. @ingroup iot-ledger
struct RoundSpec
{
    std::string label;
    std::map<std::string, double>
        operations;                 //!< of the chaincode, and the weight of each in the mix
    std::optional<bool> isReadOnly; //!< for all of them, whatever they say themselves
    std::map<std::string, std::string> arguments; //!< scalars as written, else one line of YAML
    uint64_t txNumber{0};                         //!< of all workers; 0: the round lasts txDuration
    Time txDuration;
    uint32_t txPerTurn{1}; //!< that a worker sends at once, as Caliper's sendRequests takes a list
    RateControlSpec rateControl;
    bool isReported{true}; //!< false: it prepares what others work on, and is in no report
    /// Caliper workload module that sends the transactions instead of the operations: a path in the
    /// workspace. For it, an argument that is valid JSON stands for that value.
    std::string module{};
    /// Name or MSP ID of the organization whose clients send, whatever the operations say.
    std::string organization{};
    /// Name of the Caliper benchmark that it is part of. Each benchmark has new worker processes.
    std::string benchmark{};
    std::optional<uint32_t> workers{}; //!< that take part; by default, all of the workload

    /// @return what one of @p workers sends: an equal share, rounded down, at least one. So a round
    /// may send less than it was asked for. Source: Caliper 0.5, worker-orchestrator.js.
    uint64_t GetTxNumberOf(uint32_t workers) const
    {
        return txNumber == 0 ? 0 : std::max<uint64_t>(1, txNumber / workers);
    }
};

/// Rounds that run one after the other, on all workers or on some. @ingroup iot-ledger
struct WorkloadSpec
{
    uint32_t workers{1};
    std::vector<RoundSpec> rounds;
    std::vector<std::string> warnings; //!< a line for each of the diagnostics
    std::vector<Diagnostic> diagnostics{}; //!< warnings of settings without effect

    /// @return how many workers take part in a round: those from number 0.
    uint32_t CountWorkers(const RoundSpec& round) const
    {
        return round.workers.value_or(workers);
    }

    bool RunsModules() const
    {
        return std::any_of(rounds.begin(), rounds.end(), [](const RoundSpec& round) {
            return !round.module.empty();
        });
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* WORKLOAD_SPEC_H */
