/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/partition.h"
#include "ns3/simulated-clock.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <memory>
#include <pybind11/stl.h>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

// One partition of a run. iotledger/_runs/partitions.py has the processes.

namespace
{

/**
 * Delivers the batches of the other partitions, and simulates a step.
 *
 * @param until [ns] the end of the step @param batches by sender
 * @return whether the run can go on; whether it waits for something here; when the next event is
 *         due and when the first new event arrives [ns]; the batches, by receiver
 */
std::tuple<bool, bool, int64_t, int64_t, std::vector<py::bytes>>
AdvanceStep(PythonRun& run, int64_t until, const std::vector<py::bytes>& batches)
{
    auto* simulation = run.Use();
    if (!simulation || !simulation->GetNetwork().partition)
    {
        throw std::logic_error("this run is not a partition, or it is over");
    }
    auto& exchange = simulation->GetNetwork().partition->GetExchange();
    for (uint32_t from = 0; from < batches.size(); ++from)
    {
        exchange.Deliver(from, SharedBytes(std::string_view(batches[from])));
    }
    const bool goesOn = simulation->Advance(NanoSeconds(until));
    const int64_t arrival = exchange.GetFirstArrival().GetNanoSeconds();
    std::vector<py::bytes> posted;
    for (const auto& batch : exchange.Collect())
    {
        posted.emplace_back(batch);
    }
    return {goesOn,
            !simulation->GetAwaited().empty(),
            SimulatedClock::GetNextTime().GetNanoSeconds(),
            arrival,
            posted};
}

} // namespace

void
BindPartitions(py::module_& module, py::class_<PythonRun>& run)
{
    module.def(
        "partitioning",
        [](const Scenario& scenario) {
            const Partitioning partitioning(scenario.GetPoint());
            return std::pair(partitioning.GetNames(), partitioning.GetLookahead().GetNanoSeconds());
        },
        py::arg("scenario"),
        Locked(),
        "The names of a scenario's partitions, and the lookahead [ns]. Raises ScenarioError if it "
        "has "
        "none.");
    module.def(
        "open_partition",
        [](const Scenario& scenario,
           uint64_t number,
           const std::string& folder,
           uint32_t partition) {
            return std::make_unique<PythonRun>(scenario,
                                               number,
                                               folder,
                                               RunTraces(),
                                               py::none(),
                                               partition);
        },
        py::arg("scenario"),
        py::arg("run"),
        py::arg("out_dir"),
        py::arg("partition"));
    run.def("advance_step", &AdvanceStep, py::arg("until"), py::arg("batches"));
}

} // namespace iotledger
} // namespace ns3
