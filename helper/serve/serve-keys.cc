/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"
#include "ns3/scenario-quantity.h"
#include "ns3/section-description.h"
#include "ns3/serve-rows.h"

#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return whether a scenario has entries in a list of ports.
bool
HasPorts(const ScenarioValue& scenario, const std::string& key)
{
    const auto* ports = scenario.FindPath(key);
    return ports && (ports->kind == ScenarioValue::Kind::MAP || !ports->items.empty());
}

} // namespace

SectionDescription
DescribeServe()
{
    using namespace keytable;
    SectionDescription section{"serve", {}};
    const auto node = "Node at which the programs enter the network: guest1, guest2 … Its link is "
                      "network.link, or an "
                      "entry of network.links.";
    // clang-format off
    section.keys = {
        Structure("serve.mqtt", Shape::RULES, "a list of ports such as [{ node: guest1 }]",
            "Ports at which real MQTT clients reach a broker, in the order of the numbers of "
            "--mqtt. Default: one for each number, at guest1, guest2 …"),
        Own("serve.mqtt[].node", Form::TEXT, "guest1", node),
        Own("serve.mqtt[].broker", Form::TEXT, "broker",
            "Broker that the port leads to. A glob stands for a port to each that it matches."),
        Structure("serve.fabric", Shape::RULES, "a list of ports such as [{ peer: peer1.org1 }]",
            "Ports at which real Fabric SDKs reach a peer and its gateway, in the order of the "
            "numbers of --fabric. Default: one for each peer, at guest1."),
        Own("serve.fabric[].node", Form::TEXT, "guest1", node),
        Own("serve.fabric[].peer", Form::TEXT, "peer*",
            "Peer that the port leads to. A glob stands for a port to each that it matches."),
        Own("serve.realBroker", Form::FLAG, "false",
            "Whether the node broker hands its connections to a real broker. --broker sets it."),
        Own("serve.duration", Form::TIME, "0s",
            "Simulated time for which the ports are open. Default: until Ctrl-C or timeLimit.")
            .Optional(),
        Own("serve.warmUp", Form::TIME, "0s",
            "Time that is simulated at full speed before the ports open. With a ledger it counts "
            "from when the chaincode can be called."),
        Own("serve.maxLag", Form::TIME, "50ms",
            "How long an event may be late by the real clock before the run is marked.")
            .AtLeast(MicroSeconds(1)),
        Own("serve.maxConnections", Form::COUNT, "2000",
            "Connections of real programs to the ports at a time. A further one is closed at once.")
            .UpTo(100'000),
        Own("serve.maxMemory", Form::SIZE, "2GB",
            "How much the program's memory may grow while the ports are open. Beyond that, it "
            "breaks real connections off and takes no new ones."),
        Own("serve.maxRecording", Form::SIZE, "1GB",
            "Largest recording. Beyond that, the ports go on, but a replay ends there."),
        Own("serve.recording", Form::TEXT, "",
            "File with what real programs have sent. serve writes it and sets this key; run "
            "replays it.").As(Shape::FILE),
    };
    section.events = {
        {"connection-limit", "Real connections beyond a limit were closed."},
        {"lag-exceeded", "The simulation fell behind the real clock by more than serve.maxLag."},
        {"memory-limit",
            "Real connections were aborted, because the program's memory grew too much."},
    };
    // clang-format on
    section.tables = {GuestRow::Describe()};
    section.roles = {{"guest", {"guest*"}}};
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (parts.Has("guestLedger") && !parts.Has("fabric"))
        {
            throw ScenarioError(FindLocation(scenario, "serve.fabric"),
                                "serve.fabric",
                                "a scenario with fabric or platform, whose peers the ports lead to",
                                "");
        }
    };
    return section;
}

SectionDescription
DescribeGuestMqtt()
{
    SectionDescription section{"guestMqtt", {}};
    section.isAskedFor = [](const ScenarioValue& scenario) {
        const auto* real = scenario.FindPath("serve.realBroker");
        return HasPorts(scenario, "serve.mqtt") ||
               (scenario.Find("serve") && scenario.Find("mqtt")) ||
               (real && quantity::ParseFlag(real->text).value_or(false));
    };
    section.brings = {"mqtt"};
    return section;
}

SectionDescription
DescribeGuestLedger()
{
    SectionDescription section{"guestLedger", {}};
    section.isAskedFor = [](const ScenarioValue& scenario) {
        return HasPorts(scenario, "serve.fabric");
    };
    return section;
}

const ResultTable&
GuestRow::Describe()
{
    using Row = GuestRow;
    // clang-format off
    static const auto table = DescribeTable("guests", ResultTable::Join::APPEND,
        "One row per connection of a real program, in a run that was served or replayed.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("connection", &Row::connection, "",
            "Number of the connection in order of opening, from 1."),
        Column("protocol", &Row::protocol, "", "Protocol of the port: mqtt or fabric."),
        Column("node", &Row::node, "", "The simulated node from which the connection starts."),
        Column("server", &Row::server, "", "The server that it leads to; real for a real broker."),
        Column("opened_s", &Row::opened, "s", "When the connection was opened."),
        Column("ended_s", &Row::ended, "s", "When it ended."),
        Column("end", &Row::end, "",
            "How it ended: closed (by the program), closed-by-simulation, refused, timed-out, "
            "crashed (the guest node), broken-off (at a limit) or open (at the end of the run)."),
        Column("from_program_bytes", &Row::fromProgram, "B", "Sent by the real program."),
        Column("to_program_bytes", &Row::toProgram, "B", "Sent to the real program."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
