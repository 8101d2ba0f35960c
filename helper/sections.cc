/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/diagnostic-code.h"
#include "ns3/fabric-keys.h"
#include "ns3/name-list.h"
#include "ns3/needed-components.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"

#include <map>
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
SectionDescription DescribeAnchoring();
SectionDescription DescribeAnchors();
SectionDescription DescribeServe();
SectionDescription DescribeGuestMqtt();
SectionDescription DescribeGuestLedger();
SectionDescription DescribeFaultSchedule();
SectionDescription DescribeWifi();
SectionDescription DescribeExplore();
SectionDescription DescribeCertificates();
SectionDescription DescribeAuthentication();
SectionDescription DescribeAuthenticationBroker();
SectionDescription DescribeAuthenticationLedger();

namespace
{

/// Checks the keys that belong to no section.
class TopLevelSection : public Section
{
  public:
    using Section::Section;

    void Check(ScenarioPoint& point) const override
    {
        if (point.Find("budget") && (!point.Find("precision") || point.GetNumber("precision") == 0))
        {
            point.Warn(DiagnosticCode::NO_EFFECT,
                       "budget",
                       "no effect without precision",
                       "add --precision 5%, or the key precision");
        }
    }
};

const TopLevelSection SCENARIO_SECTION("scenario");
const Section CERTIFICATES_SECTION("certificates");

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
            "Name of the scenario and of its results folder. Default: the scenario file's name "
            "without its extension.").NotSwept().AsOutput(),
        Own("question", Form::TEXT, "",
            "The question that the scenario answers, shown first in the terminal and the report. "
            "The keys 'question', 'answer', 'require' and 'best' do not affect the simulation. A "
            "scenario does not inherit 'question', 'answer' and 'best' from a file that it "
            "includes.").NotSwept().AsOutput(),
        Structure("answer", Shape::NAMES, "a list of quantities such as [p95 latency, loss]",
            "The metrics that answer the scenario's question, with the main metric first. Metrics "
            "have the same names as in the conditions of 'require' and iot-ledger find, such as "
            "p95 latency. The default usually includes latency and throughput. In the default, "
            "loss (the failure rate) replaces throughput if the scenario has faults. If anything "
            "fails, the loss is reported before any latency or throughput.").Optional().NotSwept()
            .AsOutput(),
        Own("require", Form::TEXT, "",
            "A condition that every run has to meet, such as p95 latency < 1s and loss < 0.1%. If "
            "a run does not meet the condition, the exit code is 1. The value none removes a "
            "condition inherited from an included file.").NotSwept().AsOutput(),
        Own("best", Form::TEXT, "",
            "Asks for the best point of a sweep: lowest or highest, and a metric, such as lowest "
            "p95 latency. The word among can follow, with the swept keys to choose among; each "
            "combination of the other swept keys then has its own best point. Default, or none: "
            "no point is called the best.").NotSwept().AsOutput(),
        Own("precision", Form::NUMBER, "0",
            "Adds repetitions, and lengthens a steady load, until the condition of 'require' is "
            "decided for the long run. Without a condition, runs are added until the 95 % "
            "confidence interval of each figure of the answer is within this fraction of its "
            "value, such as 5%. The value 0 runs the scenario as written.")
            .Optional().NotSwept().AsOutput(),
        Own("budget", Form::TIME, "60s",
            "Estimated CPU time that 'precision' may spend on each point of a sweep. Default: one "
            "minute, or about 50 runs of the scenario if that is more.")
            .AtLeast(MilliSeconds(1)).Optional().NotSwept().AsOutput(),
        Own("check", Form::TEXT, "none",
            "A Python function that judges each run, such as design:check for the function check "
            "in design.py. It gets the run's result, and returns None if all is well, or else a "
            "text such as 'overcharged: 25 kWh billed'. The exit code is then 1. The value none "
            "removes a check inherited from an included file.")
            .WithChoices({"none"}).OrOwn("check").Optional().NotSwept().AsOutput(),
        Own("seed", Form::COUNT, "1",
            "Seed of all random number streams. Different seeds give independent random numbers, "
            "as the repetitions of one seed do.").UpTo(LARGEST_SEED),
        Own("mixSeed", Form::FLAG, "true",
            "Whether the seed is hashed before ns-3 gets it. With false, the random numbers of "
            "seed s are s times those of seed 1, modulo 1, as with ns-3's RngSeed. Seed 1 draws "
            "the same numbers either way.").AsLimit(),
        Own("timeLimit", Form::TIME, "86400s",
            "Simulated time at which a run ends, even if operations are still pending. Default: "
            "one day. If the scenario's durations (such as traffic.duration), timeouts and latest "
            "faults[].until add up to more than half a day, the default is that sum plus one day.")
            .AtLeast(NanoSeconds(1)).AsLimit(),
        Own("approximate", Form::FLAG, "false",
            "Whether to run a scenario although a real system is known to give another result, "
            "because of something that is not simulated. The error that refuses such a scenario "
            "says what differs, and becomes a warning.").Optional().NotSwept().AsOutput(),
        Own("include", Form::TEXT, "",
            "Another scenario file to use as a base. Keys in this file override those of the "
            "included file.").NotSwept().AsOutput(),
        Structure("sweep", Shape::OWN, "a map",
            "Parameter sweep: keys with lists of values. Each combination of values is one point "
            "of the sweep. As with --set, a key can be abbreviated or select a list entry.")
            .AsOutput(),
        Own("sweep.repetitions", Form::COUNT, "1",
            "Number of runs for each point of the sweep (each combination of values). The runs of "
            "a point use different random numbers.").AsOutput(),
        Structure("faults", Shape::LIST, "a list of faults such as [{ type: crash, node: broker }]",
            "Faults to inject during a run: failures, attacks and planned changes.")
            .AsLoad(Load::UNORDERED),
        Own("faults[].type", Form::CHOICE, "tamper-key",
            "Fault type. The table of faults lists each type's fields.")
            .WithChoices({faults.begin(), faults.end()}),
        Own("faults[].at", Form::TIME, "0s",
            "Start time of the fault, measured from the start of the run. In a scenario with a "
            "ledger, a fault that targets a node (faults[].node) is instead timed from the end of "
            "the ledger's startup, when the chaincode can first be invoked.")
            .AsLoad(Load::UNORDERED),
        Own("faults[].until", Form::TIME, "0s",
            "End time of the fault, measured from the same moment as its start time (faults[].at). "
            "Default: the fault does not end by itself.").Optional().AsLoad().AsTimer(),
        Own("faults[].duration", Form::TIME, "0s",
            "How long the fault lasts, instead of its end time (faults[].until). A change of the "
            "start time then moves the whole fault.").Optional().AsLoad().AsTimer(),
        Own("faults[].node", Form::TEXT, "leader",
            "Affected node, or a list of nodes such as [orderer1, peer1.org2]. A wildcard pattern "
            "(peer*.org3), a role (peer) or the name of a device group selects all matching nodes "
            "that support this type of fault. The "
            "value leader selects the leading orderer at the time of the fault. The name of a site "
            "(see network.topology.sites) selects the site's nodes or, for a degrade fault, its "
            "links to other sites.")
            .As(Shape::NAMES),
        Own("faults[].from", Form::TEXT, "",
            "For a partition fault: the nodes on the other side of the partition from "
            "faults[].node, given as names, wildcard patterns, roles or sites (default: all other "
            "nodes). For a degrade fault: the sites at the other end of the degraded links "
            "(default: all other sites).").As(Shape::NAMES).Optional(),
        Own("faults[].oneWay", Form::FLAG, "false",
            "Whether a network partition blocks only one direction. If true, only the traffic from "
            "faults[].node to the other side is dropped."),
        Own("faults[].delay", Form::TIME, "0s",
            "One-way delay that a degrade fault adds to the link, in each direction; at most 1h.")
            .Optional().AsLoad(),
        Own("faults[].loss", Form::NUMBER, "0",
            "Fraction of packets, from 0 to 1, that a degrade fault drops in each direction, in "
            "addition to the link's own loss.").Optional().AsLoad(),
        Own("faults[].maxRate", Form::RATE, "1Gbps",
            "Data rate to which a degrade fault limits the link, in each direction. Default: no "
            "limit.")
            .Optional().AsLoad(Load::LOWER),
    };
    // clang-format on
    for (const auto& fault : faults)
    {
        section.events.push_back({fault + "-missed",
                                  "The fault " + fault +
                                      " did not take effect, usually because the run ended before "
                                      "the fault was due, or there was nothing to affect. The "
                                      "column detail gives the reason."});
    }
    section.isAskedFor = [](const ScenarioValue&) { return true; };
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (parts.GetRoles().empty())
        {
            throw ScenarioError(Diagnostic::Because(
                DiagnosticCode::MISSING_SECTION,
                scenario.location,
                "",
                "the scenario has nothing to simulate",
                "add one of the sections traffic, devices, keyVerification, authentication or "
                "platform, or fabric with workload"));
        }
    };
    section.inputs = {{"include", InputKey::Kind::CONTENTS}};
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
            DescribeAnchors(),
            DescribeGateways(),
            WithStreams(DescribePlatform(), 4),
            WithStreams(DescribeDevices(), 8),
            WithStreams(DescribeDeviceLedger(), 9),
            WithStreams(DescribeAnchoring(), 13),
            WithStreams(DescribeServe(), 10),
            WithStreams(DescribeGuestMqtt(), 11),
            WithStreams(DescribeGuestLedger(), 12),
            WithStreams(DescribeAuthenticationLedger(), 15),
            WithStreams(DescribeAuthentication(), 14),
            DescribeAuthenticationBroker(),
            DescribeCertificates(),
            DescribeFaultSchedule(),
            WithStreams(DescribeWifi(), 20), // it takes the nodes of all others
            DescribeExplore(),
        };
        all.insert(all.begin(), DescribeScenario(all));
        return all;
    }();
    return sections;
}

std::string
FindComponent(const std::string& name)
{
    static const std::map<std::string, std::string> components{
        {"anchoring", "platform"},
        {"anchors", "platform"},
        {"authentication", "authentication"},
        {"authenticationBroker", "authentication"},
        {"authenticationLedger", "ledger"},
        {"deviceLedger", "platform"},
        {"fabric", "ledger"},
        {"guestLedger", "platform"},
        {"guestMqtt", "tools"},
        {"keyLedger", "platform"},
        {"platform", "platform"},
        {"serve", "tools"},
        {"storage", "platform"},
        {"wifi", "wifi"},
        {"workload", "ledger"},
    };
    const auto found = components.find(name.substr(0, name.find('.')));
    return found == components.end() ? "mqtt" : found->second;
}

std::set<std::string>
ListComponents(const ScenarioPoint& point)
{
    static const std::set<std::string> ofBase{"certificates",
                                              "explore",
                                              "faultSchedule",
                                              "network",
                                              "results",
                                              "scenario"};
    // The components that each one calls directly, as cmake/components.cmake links them.
    static const std::multimap<std::string, std::string> calls{
        {"authentication", "mqtt"},
        {"contracts", "ledger"},
        {"ledger-extras", "ledger"},
        {"platform", "contracts"},
        {"platform", "tools"},
        {"python", "tools"},
        {"tools", "mqtt"},
    };
    const auto& chosen = point.Get<NeededComponents>().names;
    std::vector<std::string> pending(chosen.begin(), chosen.end());
    for (const auto* section : point.GetParts().GetAll())
    {
        if (ofBase.count(section->name) == 0)
        {
            pending.push_back(FindComponent(section->name));
        }
    }
    if (!point.GetOwnParts().empty() || point.Has("serve"))
    {
        pending.emplace_back("python");
    }
    std::set<std::string> components;
    while (!pending.empty())
    {
        const auto component = pending.back();
        pending.pop_back();
        components.insert(component);
        for (auto [call, end] = calls.equal_range(component); call != end; ++call)
        {
            pending.push_back(call->second);
        }
    }
    return components;
}

} // namespace iotledger
} // namespace ns3
