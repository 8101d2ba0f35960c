/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "scenario-runner.h"

#include "ns3/result-record.h"

namespace ns3
{
namespace iotledger
{

RunStatistics
RunScenario(const Scenario& scenario,
            uint64_t run,
            const std::string& folder,
            const RunTraces& traces)
{
    scenario.RefuseUnhonored();
    if (!scenario.GetAxes().empty()) // only a point is checked, and has all its nodes
    {
        return RunScenario(scenario.AtPoint({}), run, folder, traces);
    }
    return ResultRecorder(scenario).Run(scenario, run, folder, traces);
}

} // namespace iotledger
} // namespace ns3
