/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "python-run.h"

#include "ns3/partition-steps.h"
#include "ns3/partition-work.h"
#include "ns3/partitioning.h"
#include "ns3/scenario-point.h"

#include <memory>
#include <pybind11/stl.h>
#include <stdexcept>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

// One partition of a run. iotledger/_runs/partitions.py has the processes.

namespace
{

/// @param relay gets the fields of StepBoard::State and the batches after each step; may be None
void
SimulatePartition(PythonRun& run, StepBoard& board, const py::object& relay)
{
    auto* simulation = run.Use();
    if (!simulation || !simulation->GetNetwork().partition)
    {
        throw std::logic_error("this run is not a partition, or it is over");
    }
    const auto listener = [&relay](const StepBoard::State& state, const auto& batches) {
        relay(py::make_tuple(state.goesOn, state.isWaiting, state.due, state.arrival),
              std::vector<py::bytes>(batches.begin(), batches.end()));
    };
    SimulateSteps(*simulation, board, relay.is_none() ? nullptr : StepListener(listener));
}

void
BindStepBoard(py::module_& module)
{
    py::class_<StepBoard>(module, "StepBoard", "Shared memory of the partitions of a run.")
        .def(py::init<uint32_t, uint32_t>(), py::arg("count"), py::arg("cores"))
        .def("await_turn", &StepBoard::AwaitTurn, py::arg("partition"))
        .def("release_core", &StepBoard::ReleaseCore)
        .def(
            "post",
            [](StepBoard& board,
               uint32_t partition,
               const std::tuple<bool, bool, int64_t, int64_t>& state,
               const std::vector<py::bytes>& batches) {
                const auto [goesOn, isWaiting, due, arrival] = state;
                board.Post(partition,
                           {goesOn, isWaiting, due, arrival},
                           std::vector<std::string>(batches.begin(), batches.end()));
            },
            py::arg("partition"),
            py::arg("state"),
            py::arg("batches"))
        .def(
            "ends_run",
            [](const StepBoard& board, uint64_t step) { return board.GetState(step).EndsRun(); },
            py::arg("step"))
        .def("time", &StepBoard::GetTime);
}

py::list
DescribePartitionWork(const Scenario& scenario)
{
    py::list rows;
    for (const auto& own : ESTIMATE_PARTITION_WORK(scenario.GetPoint()))
    {
        rows.append(py::dict(py::arg("clients") = own.clients,
                             py::arg("accepted") = own.accepted,
                             py::arg("publisher_packets") = own.publisherPackets,
                             py::arg("other_packets") = own.otherPackets,
                             py::arg("remote_packets") = own.remotePackets));
    }
    return rows;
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
        "has none.");
    module.def("partition_work",
               &DescribePartitionWork,
               py::arg("scenario"),
               Locked(),
               "The fields of each partition's PartitionWork.");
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
    BindStepBoard(module);
    run.def("simulate_partition", &SimulatePartition, py::arg("board"), py::arg("relay"));
}

} // namespace iotledger
} // namespace ns3
