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

// One partition of a run that is cut. analysis/iotledger/partitions.py has the processes.

namespace
{

/**
 * Delivers the bags of the other partitions, and simulates a step.
 *
 * @param until [ns] the end of the step @param bags by sender
 * @return whether the run can go on; whether it waits for something here; when the next event is
 *         due and when the first new letter arrives [ns]; the bags, by receiver
 */
std::tuple<bool, bool, int64_t, int64_t, std::vector<py::bytes>>
AdvanceWindow(PythonRun& run, int64_t until, const std::vector<py::bytes>& bags)
{
    auto* simulation = run.Use();
    if (!simulation || !simulation->GetNetwork().partition)
    {
        throw std::logic_error("this run is no partition, or it is over");
    }
    auto& mail = simulation->GetNetwork().partition->GetMail();
    for (uint32_t from = 0; from < bags.size(); ++from)
    {
        mail.Deliver(from, SharedBytes(std::string_view(bags[from])));
    }
    const bool goesOn = simulation->Advance(NanoSeconds(until));
    const int64_t arrival = mail.GetFirstArrival().GetNanoSeconds();
    std::vector<py::bytes> posted;
    for (const auto& bag : mail.Collect())
    {
        posted.emplace_back(bag);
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
        "cut",
        [](const Scenario& scenario) {
            const Cut cut(scenario.GetPoint());
            return std::pair(cut.GetNames(), cut.GetWindow().GetNanoSeconds());
        },
        py::arg("scenario"),
        Locked(),
        "The names of a scenario's partitions, and the window [ns]. Raises ScenarioError if it has "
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
    run.def("advance_window", &AdvanceWindow, py::arg("until"), py::arg("bags"));
}

} // namespace iotledger
} // namespace ns3
