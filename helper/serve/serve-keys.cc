/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"
#include "ns3/scenario-quantity.h"
#include "ns3/section-description.h"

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
    // clang-format on
    section.roles = {{"guest", {"guest*"}}};
    section.tables = {{"guests", {"protocol", "node", "server", "end"}}};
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

} // namespace iotledger
} // namespace ns3
