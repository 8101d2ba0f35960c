/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

// A block-cutting rule of one's own, compared with Fabric's. It cuts a block as soon as no further
// transaction has arrived for 50 ms, so that a burst need not wait for the batch timeout.

#include "ns3/command-line.h"
#include "ns3/iot-ledger-module.h"

#include <filesystem>
#include <iostream>

using namespace ns3;
using namespace ns3::iotledger;

namespace
{

const char* const SCENARIO = R"(
name: own-cut-rule
network: { fidelity: message }
crypto: { execution: modelled }
fabric: { organizations: 2 }
workload:
  rounds:
    - label: burst
      operation: CreateAsset
      txNumber: 20
      rateControl: { type: fixed-rate, opts: { tps: 100 } }
)";

class CutAfterPause : public FabricCutRule
{
  public:
    CutDecision Decide(const PendingBatch& batch) override
    {
        if (batch.event == PendingBatch::Event::TIMER)
        {
            return CutDecision::Cut("pause");
        }
        const CutDecision byLimits = FabricCutRule::Decide(batch);
        return byLimits.count > 0 ? byLimits : CutDecision::SetTimer(MilliSeconds(50));
    }
};

} // namespace

int
main(int argc, char* argv[])
{
    std::string folder = "results/own-cut-rule";
    CommandLine commandLine(__FILE__);
    commandLine.AddValue("out", "Folder for the results", folder);
    commandLine.Parse(argc, argv);

    OWN_CUT_RULES.Register(
        "after-pause",
        [](const ScenarioValue& /* parameters */, const std::string& /* orderer */) {
            return std::make_shared<CutAfterPause>();
        });
    for (const std::string rule : {"after-pause", "fabric"})
    {
        auto scenario = Scenario::Parse(SCENARIO);
        scenario.Set("fabric.cutRule", rule);
        const auto out = std::filesystem::path(folder) / rule;
        std::filesystem::create_directories(out);
        RunScenario(scenario, 1, out.string());
        std::cout << "wrote " << folder << "/" << rule << "/blocks.csv\n";
    }
    return 0;
}
