/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/diagnostic-code.h"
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
    const auto node =
        "Simulated node that stands in for the real programs that connect to this port: guest1, "
        "guest2 and so on. The keys network.link and network.links configure this node's link.";
    // clang-format off
    section.keys = {
        Structure("serve.mqtt", Shape::RULES, "a list of ports such as [{ node: guest1 }]",
            "Ports through which real MQTT clients reach a simulated broker. The entries "
            "correspond, in order, to the ports given with the option --mqtt. Without this key, "
            "each port has its own simulated node (guest1, guest2 …) that stands in for the real "
            "clients.").AsOutput(),
        Own("serve.mqtt[].node", Form::TEXT, "guest1", node).AsOutput(),
        Own("serve.mqtt[].broker", Form::TEXT, "broker",
            "Simulated broker that real clients reach through this port. A wildcard pattern opens "
            "one port per matching broker.").AsOutput(),
        Structure("serve.fabric", Shape::RULES, "a list of ports such as [{ peer: peer1.org1 }]",
            "Ports through which real Fabric SDKs reach a simulated peer and its gateway service. "
            "The entries correspond, in order, to the ports given with the option --fabric. "
            "Default: one port per peer, with the simulated node guest1 standing in for all real "
            "clients.").AsOutput(),
        Own("serve.fabric[].node", Form::TEXT, "guest1", node).AsOutput(),
        Own("serve.fabric[].peer", Form::TEXT, "peer*",
            "Simulated peer that real clients reach through this port. A wildcard pattern opens "
            "one port per matching peer.").AsOutput(),
        Own("serve.realBroker", Form::FLAG, "false",
            "Whether the simulated node named broker forwards its connections to a real broker. "
            "The option --broker sets this key."),
        Structure("serve.origins", Shape::NAMES, "origins such as [https://dashboard.example.com]",
            "Origins of the web pages that may connect to the MQTT ports through WebSocket, in "
            "addition to pages on localhost. The value '*' allows all pages, and 'null' allows "
            "local files and the sandboxed frames of any site.")
            .OnlyWith({{"serve.realBroker", "false"}}).AsLimit(),
        Own("serve.duration", Form::TIME, "0s",
            "Simulated time for which the ports stay open. Default: the ports stay open until you "
            "press Ctrl-C or the run reaches timeLimit.")
            .Optional().AsLoad(),
        Own("serve.warmUp", Form::TIME, "0s",
            "Warm-up time, which is simulated as fast as possible rather than in real time, before "
            "the ports open to real programs. With a ledger, the warm-up begins once the chaincode "
            "can be invoked."),
        Own("serve.maxLag", Form::TIME, "50ms",
            "Tolerated lag of the simulation behind wall-clock time. A greater lag causes a "
            "warning and the event lag-exceeded.")
            .AtLeast(MicroSeconds(1)).AsLimit(),
        Own("serve.maxConnections", Form::COUNT, "2000",
            "Maximum number of concurrent connections from real programs. Additional connections "
            "are closed immediately.")
            .UpTo(100'000).RelievedBy(Relief::DOUBLING).AsLimit(),
        Own("serve.maxMemory", Form::SIZE, "2GB",
            "Maximum growth of the simulator's memory while the ports are open. Above this limit, "
            "the simulator refuses new connections of real programs and aborts those with the most "
            "traffic.").AsLimit(),
        Own("serve.maxRecording", Form::SIZE, "1GB",
            "Maximum size of the file in which the input of real programs is recorded for replay. "
            "At this size, recording stops, but the ports stay open. A later replay ends where the "
            "recording stopped.").AsLimit(),
        Own("serve.recording", Form::TEXT, "",
            "File with the recorded input of real programs. iot-ledger serve writes the file and "
            "sets this key; iot-ledger run replays the file.").As(Shape::FILE),
    };
    section.events = {
        {"connection-limit",
            "Connections of real programs were closed because a limit on the number of connections "
            "was reached."},
        {"lag-exceeded", "The simulation fell behind wall-clock time by more than serve.maxLag."},
        {"memory-limit",
            "Connections of real programs were aborted, because the simulator's memory grew by "
            "more than serve.maxMemory."},
    };
    // clang-format on
    section.tables = {GuestRow::Describe()};
    section.roles = {{"guest", {"guest*"}}};
    section.checkParts = [](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (parts.Has("guestLedger") && !parts.Has("fabric"))
        {
            throw ScenarioError(
                Diagnostic::Because(DiagnosticCode::MISSING_SECTION,
                                    FindLocation(scenario, "serve.fabric"),
                                    "serve.fabric",
                                    "the scenario has no peers that the ports could lead to",
                                    "add the section fabric or platform"));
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
        "One row per connection of a real program to the simulation. The table is written by "
        "iot-ledger serve, and when the recording of such a run is replayed.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("connection", &Row::connection, "",
            "Number of the connection in order of opening, from 1."),
        Column("protocol", &Row::protocol, "",
            "Protocol of the port: mqtt, fabric (a peer), orderer or ca."),
        Column("node", &Row::node, "",
            "The simulated node that stands in for the real program or real broker."),
        Column("server", &Row::server, "", "The simulated server that the real program connected "
                                           "to. The cell contains the word real if the connection "
                                           "was forwarded to a real broker."),
        Column("opened_s", &Row::opened, "s", "When the connection was opened."),
        Column("ended_s", &Row::ended, "s", "When the connection ended, or the end of the run if "
            "the connection was still open."),
        Column("end", &Row::end, "",
            "How the connection ended: closed (by the real program), closed-by-simulation, "
            "refused, timed-out, crashed (the node that stands in for the program crashed), "
            "broken-off (aborted, as when a resource limit is reached) or open (still open at the "
            "end of the run)."),
        Column("from_program_bytes", &Row::fromProgram, "B", "Bytes that the real program sent."),
        Column("to_program_bytes", &Row::toProgram, "B",
            "Bytes that were sent to the real program."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
