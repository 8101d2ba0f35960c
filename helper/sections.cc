/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/fabric-keys.h"
#include "ns3/name-list.h"
#include "ns3/section.h"

#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

SectionDescription DescribeNetwork();
SectionDescription DescribeResults();
SectionDescription DescribeWorkload();
SectionDescription DescribeKeyLedger();
SectionDescription DescribeMqtt();
SectionDescription DescribeKeyVerification();
SectionDescription DescribeTraffic();
SectionDescription DescribeObjectStore();
SectionDescription DescribeQueue();
SectionDescription DescribeStreaming();
SectionDescription DescribeGateways();
SectionDescription DescribePlatform();
SectionDescription DescribeDevices();
SectionDescription DescribeDeviceLedger();
SectionDescription DescribeServe();
SectionDescription DescribeGuestMqtt();
SectionDescription DescribeGuestLedger();
SectionDescription DescribeFaultSchedule();

namespace
{

const Section SCENARIO_SECTION("scenario");

/// @return the keys that belong to no section. @param others all sections
SectionDescription
DescribeScenario(const std::vector<SectionDescription>& others)
{
    using namespace keytable;
    // ns-3's generator (L'Ecuyer, MRG32k3a) takes seeds below its second modulus and aborts at
    // others.
    constexpr uint32_t LARGEST_SEED = 4294944442;
    std::set<std::string> faults;
    for (const auto& other : others)
    {
        for (const auto& fault : other.faults)
        {
            faults.insert(fault.name);
        }
    }
    SectionDescription section{"scenario", {}};
    // clang-format off
    section.keys = {
        Own("name", Form::TEXT, "scenario",
            "Name of the scenario, and of the folder with its results. Without this key, the "
            "scenario has the name of its file.").NotSwept(),
        Own("seed", Form::COUNT, "1", "Seed of all random streams.").UpTo(LARGEST_SEED),
        Own("timeLimit", Form::TIME, "86400s",
            "Simulated time at which a run ends, whatever it still waits for. If the scenario's "
            "durations and timeouts add up to more than half a day, the default is one day more "
            "than their sum.")
            .AtLeast(NanoSeconds(1)),
        Own("include", Form::TEXT, "",
            "Another scenario file. Its keys hold where this file does not set them.").NotSwept(),
        Structure("sweep", Shape::OWN, "a map",
            "Keys with lists of values to try. Every combination of the values is a point of the "
            "sweep."),
        Own("sweep.repetitions", Form::COUNT, "1",
            "How often each point is run, with different random streams each time."),
        Structure("faults", Shape::LIST, "a list of faults such as [{ type: crash, node: broker }]",
            "What goes wrong in a run: failures, attacks and planned changes."),
        Own("faults[].type", Form::CHOICE, "tamper-key",
            "Kind of the fault. The table of faults says which other fields it has.")
            .WithChoices({faults.begin(), faults.end()}),
        Own("faults[].at", Form::TIME, "0s",
            "When the fault begins, counted from the start of the run. In a scenario with a "
            "ledger, faults of a node count from when the chaincode can be called."),
        Own("faults[].until", Form::TIME, "0s",
            "When the fault ends, counted as at is. Default: never.").Optional(),
        Own("faults[].node", Form::TEXT, "leader",
            "Node that has the fault. A glob such as peer*.org3 stands for every node that it "
            "matches and that can have the fault; with crash, for its peers and orderers alone if "
            "it matches some. leader is the orderer that leads at that time."),
    };
    // clang-format on
    for (const auto& fault : faults)
    {
        section.events.push_back({fault + "-missed",
                                  "The fault " + fault +
                                      " did not happen: the run ended first, or there was nothing "
                                      "to act on. detail says which."});
    }
    section.isAskedFor = [](const ScenarioValue&) { return true; };
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (parts.GetRoles().empty())
        {
            throw ScenarioError(
                scenario.location,
                "keyVerification",
                "this section, or traffic, or platform, or fabric and workload: what is simulated",
                "");
        }
    };
    section.related = {"faults", "timeLimit", "results.interval", "serve.duration"};
    return section;
}

/// @param streams a number that no other section has, and that never changes: it decides what the
/// section's parts draw
SectionDescription
WithStreams(SectionDescription section, uint32_t streams)
{
    section.streams = streams;
    return section;
}

} // namespace

const std::vector<SectionDescription>&
GetSections()
{
    static const auto sections = [] {
        std::vector<SectionDescription> all{
            DescribeNetwork(),
            DescribeResults(),
            WithStreams(DescribeFabric(), 0),
            DescribeWorkload(),
            DescribeKeyLedger(),
            WithStreams(DescribeMqtt(), 1),
            WithStreams(DescribeKeyVerification(), 2),
            WithStreams(DescribeTraffic(), 3),
            WithStreams(DescribeObjectStore(), 5),
            WithStreams(DescribeQueue(), 7),
            WithStreams(DescribeStreaming(), 6),
            DescribeGateways(),
            WithStreams(DescribePlatform(), 4),
            WithStreams(DescribeDevices(), 8),
            WithStreams(DescribeDeviceLedger(), 9),
            WithStreams(DescribeServe(), 10),
            WithStreams(DescribeGuestMqtt(), 11),
            WithStreams(DescribeGuestLedger(), 12),
            DescribeFaultSchedule(),
        };
        all.insert(all.begin(), DescribeScenario(all));
        return all;
    }();
    return sections;
}

} // namespace iotledger
} // namespace ns3
