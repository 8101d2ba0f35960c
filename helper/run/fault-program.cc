/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/simulation.h"

#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

const std::string FAULT_PROGRAM = "faultSchedule.program";

class FaultScheduleSection : public Section
{
  public:
    using Section::Section;

    /// Takes the name of a program alone for the whole section.
    void Expand(ScenarioValue& written, const ScenarioParts& /* parts */) const override
    {
        if (const auto name = *written.Find("faultSchedule"); name.IsScalar())
        {
            written.PutPath(FAULT_PROGRAM, name);
        }
    }

    void Check(ScenarioPoint& point) const override
    {
        if (!point.Find(FAULT_PROGRAM))
        {
            point.Refuse(FAULT_PROGRAM, "MODULE:NAME of a fault schedule", "");
        }
    }
};

const FaultScheduleSection FAULT_SCHEDULE_SECTION("faultSchedule");

const PartMaker FAULT_SCHEDULE_PART("faultSchedule", [](Simulation& simulation) {
    auto& network = simulation.GetNetwork();
    network.faults.Open([&network] {
        const auto& scenario = network.scenario;
        OWN_FAULT_SCHEDULES.Make(scenario.GetText(FAULT_PROGRAM),
                                 GetField(scenario.GetValue(), "faultSchedule.parameters"),
                                 network);
    });
});

} // namespace

SectionDescription
DescribeFaultSchedule()
{
    using namespace keytable;
    SectionDescription section{"faultSchedule", {}};
    section.keys = {
        Own(FAULT_PROGRAM,
            Form::TEXT,
            "",
            "Plug-in that injects faults of nodes and links, in addition to those in the "
            "scenario's list of faults. The plug-in starts with the run or, in a scenario with a "
            "ledger, when the chaincode can first be invoked (as for faults[].at). For example, "
            "the short form `faultSchedule: plant:storm` runs the function storm in plant.py.")
            .OrOwn(OWN_FAULT_SCHEDULES.kind),
        OwnParameters("faultSchedule.parameters", "the plug-in in faultSchedule.program"),
    };
    return section;
}

} // namespace iotledger
} // namespace ns3
