/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/network-rows.h"
#include "ns3/section-description.h"

namespace ns3
{
namespace iotledger
{

SectionDescription
DescribeNetwork()
{
    using namespace keytable;
    SectionDescription section{"network", {}};
    section.canBeCut = true;
    const KeyCondition tls{"network.transport", "tls"};
    const KeyCondition sites{"network.topology.type", "sites"};
    const auto globs = "names or globs of nodes such as broker, device1*, peer1.org1 or orderer*";
    // clang-format off
    section.keys = {
        Own("network.fidelity", Form::CHOICE, "packet",
            "Level of network detail. packet (packet level) simulates every packet. message "
            "(message level) simulates each message as one transfer, which is several "
            "times faster.").WithChoices({"packet", "message"}),
        Own("network.transport", Form::CHOICE, "tcp",
            "Transport protocol of the connections: plain TCP, or TLS over TCP.")
            .WithChoices({"tcp", "tls"}),
        Attribute("network.tls.version", "TlsTransport", "Version").WithChoices({"1.2", "1.3"})
            .OnlyWith({tls}),
        Attribute("network.tls.cipherSuite", "TlsTransport", "CipherSuite")
            .WithChoices({"aes-128-gcm", "aes-256-gcm"}).OnlyWith({tls}),
        Attribute("network.tls.group", "TlsTransport", "Group").WithChoices({"x25519", "p-256",
            "x25519-ml-kem-768", "p-256-ml-kem-768", "ml-kem-512", "ml-kem-768", "ml-kem-1024"})
            .OnlyWith({tls}),
        Attribute("network.tls.mutual", "TlsTransport", "ClientAuthentication").OnlyWith({tls}),
        Attribute("network.tls.resumption", "TlsTransport", "Resumption").OnlyWith({tls}),
        Attribute("network.tls.ticketLifetime", "TlsTransport", "TicketLifetime")
            .OnlyWith({tls}).OnlyWith({{"network.tls.resumption", "true"}}),
        Own("network.topology.type", Form::CHOICE, "tree",
            "Network topology: a single switch (star), access switches around a core switch "
            "(tree), or one switch per site (sites).").WithChoices({"star", "tree",
            "sites"}),
        Attribute("network.topology.fanOut", "TreeTopology", "FanOut")
            .OnlyWith({{"network.topology.type", "tree"}}),
        Structure("network.topology.sites", Shape::LIST,
            "a list of sites such as [{ name: Berlin, nodes: [broker, peer*] }]",
            "List of sites, each with a name and nodes (for the topology "
            "type sites).").OnlyWith({sites}),
        Own("network.topology.sites[].name", Form::TEXT, "", "Name of the site.").Required(),
        Structure("network.topology.sites[].nodes", Shape::NODES, globs,
            "Names, globs or roles of the nodes at the site. A node belongs to the first site that "
            "matches.").Required(),
        Structure("network.topology.delays", Shape::OWN,
            "a symmetric matrix of times, one row for each site, or one time for all pairs",
            "One-way delays between the sites (for the topology type sites): one time for all "
            "pairs of sites, or a symmetric matrix such as [[0ms, 10ms], "
            "[10ms, 0ms]].").OrSingle(Form::TIME)
            .OnlyWith({sites}),
        Own("network.link.profile", Form::TEXT, "",
            "Link profile: wifi, 802.15.4, lte-m, nb-iot, lorawan-backhaul, a file, or none. Other "
            "keys of network.link override the profile's values. network.link applies to every "
            "node that does not use network.trunk: devices, but also peers, orderers, certificate "
            "authorities and storage servers. Short form: `link: nb-iot`.")
            .As(Shape::PROFILE).MayStandAlone(),
        Own("network.link.downRate", Form::RATE, "",
            "Downlink data rate, toward the node. Default: the same as rate."),
        Attribute("network.link.jitter", "Radio", "Jitter").Optional(),
        Attribute("network.link.duty", "Radio", "Duty").Optional(),
        Attribute("network.link.wakeTime", "Radio", "WakeTime").Optional(),
        Attribute("network.link.sleepAfter", "Radio", "SleepAfter").Optional(),
        Attribute("network.link.rate", "NetworkTopology", "LinkRate"),
        Attribute("network.link.delay", "NetworkTopology", "LinkDelay"),
        Own("network.link.delayCost", Form::TIME, "0s",
            "CPU time per packet (at core speed 1) of a link delay emulator, which some testbeds "
            "run on the node's own host. 0: no emulator."),
        Attribute("network.link.loss", "NetworkTopology", "LinkLoss"),
        Attribute("network.link.queue", "NetworkTopology", "LinkQueue"),
        Attribute("network.trunk.rate", "NetworkTopology", "TrunkRate"),
        Attribute("network.trunk.delay", "NetworkTopology", "TrunkDelay"),
        Attribute("network.trunk.loss", "NetworkTopology", "TrunkLoss"),
        Attribute("network.trunk.queue", "NetworkTopology", "TrunkQueue"),
        Attribute("network.mtu", "NetworkTopology", "Mtu").InBytes(),
        Attribute("network.tcp.sendBuffer", "TcpTransport", "SendBuffer").InBytes(),
        Attribute("network.tcp.receiveBuffer", "TcpTransport", "ReceiveBuffer").InBytes(),
        Attribute("network.tcp.minRto", "TcpTransport", "MinRto"),
        Attribute("network.tcp.delAckTimeout", "TcpTransport", "DelAckTimeout"),
        Attribute("network.tcp.initialCwnd", "TcpTransport", "InitialCwnd"),
        Attribute("network.tcp.synRetries", "TcpTransport", "SynRetries"),
        Attribute("network.tcp.dataRetries", "TcpTransport", "DataRetries"),
        Structure("network.links", Shape::LIST,
            "a list of links such as [{ nodes: device*, profile: wifi }]",
            "Overrides the link settings of selected nodes. Later entries override earlier ones."),
        Structure("network.links[].nodes", Shape::NODES, globs,
            "Names, globs or roles of the nodes. For a node of the section devices, the role is "
            "its group's name.")
            .Required(),
        Own("network.links[].profile", Form::TEXT, "",
            "Link profile, as in network.link.profile. The profile replaces all link settings of "
            "these nodes. The value none selects a wired link.").As(Shape::PROFILE),
        Own("network.links[].downRate", Form::RATE, "",
            "Downlink data rate, toward these nodes. Default: the same as rate."),
        Attribute("network.links[].jitter", "Radio", "Jitter").Optional(),
        Attribute("network.links[].duty", "Radio", "Duty").Optional(),
        Attribute("network.links[].wakeTime", "Radio", "WakeTime").Optional(),
        Attribute("network.links[].sleepAfter", "Radio", "SleepAfter").Optional(),
        Attribute("network.links[].rate", "NetworkTopology", "LinkRate").Optional(),
        Attribute("network.links[].delay", "NetworkTopology", "LinkDelay").Optional(),
        Attribute("network.links[].loss", "NetworkTopology", "LinkLoss").Optional(),
        Own("network.links[].fidelity", Form::CHOICE, "",
            "Overrides network.fidelity for these nodes. A connection is simulated at packet level "
            "only if both of its ends have the fidelity packet.")
            .WithChoices({"packet", "message"}),
        Own("crypto.profile", Form::TEXT, "x86-server",
            "Default crypto profile of the hosts, which gives the duration of each cryptographic "
            "operation: the name of a bundled profile, or a file.")
            .As(Shape::PROFILE),
        Attribute("crypto.execution", "Crypto", "Execution").WithChoices({"real", "modelled"}),
        Structure("hosts", Shape::NAMED, "a map of hosts by name",
            "Hosts (machines) that the nodes run on. An entry that is named after a role, such as "
            "device or broker, applies to all nodes with that role."),
        Structure("hosts.*.nodes", Shape::NODES, globs,
            "Names or globs of the nodes on this host. A host that is named after a role, such as "
            "broker, instead runs the nodes with that role.").Optional(),
        Own("hosts.*.profile", Form::TEXT, "",
            "Crypto profile of the host. Default: crypto.profile.").As(Shape::PROFILE),
        Attribute("hosts.*.cores", "Host", "Cores"),
        Attribute("hosts.*.speed", "Host", "Speed"),
        Own("hosts.*.shared", Form::FLAG, "false",
            "true: all nodes of this entry share one machine. false: each node has its "
            "own machine."),
        Own("hosts.*.scheduling", Form::CHOICE, "",
            "CPU scheduling policy. fifo: tasks run in order of arrival. fair: processes get equal "
            "shares of the cores. The default is fifo. In a scenario with a ledger, it is fair for "
            "the ledger's clients, peers and orderers, and for hosts that set the key nodes.")
            .WithChoices({"fifo", "fair"}),
        Structure("hosts.*.disk", Shape::MAP, "a map",
            "The host's disk. Only the nodes of a ledger use it.").Optional(),
        Attribute("hosts.*.disk.syncLatency", "Disk", "SyncLatency").Optional(),
        Attribute("hosts.*.disk.syncCost", "Disk", "SyncCost").Optional(),
        Attribute("hosts.*.disk.writeBandwidth", "Disk", "WriteBandwidth").Optional(),
        Attribute("hosts.*.disk.readBandwidth", "Disk", "ReadBandwidth").Optional(),
        Structure("hosts.*.power", Shape::MAP, "a map",
            "Power consumption of the host. These values override the host's profile.")
            .Optional(),
        Own("hosts.*.power.idle", Form::TEXT, "",
            "Power when all cores are idle, such as 11mW (uW, mW, W, kW)."),
        Own("hosts.*.power.busy", Form::TEXT, "",
            "Power when all of the host's cores are busy. Default: each busy core adds the power "
            "given in the host's profile."),
        Structure("hosts.*.background", Shape::MAP, "a map",
            "Constant background load of the host. It is added to the values in resources.csv, and "
            "has no other effect.").Optional(),
        Own("hosts.*.background.memory", Form::SIZE, "",
            "Baseline memory use of the operating system and the newly started programs. Default: "
            "0."),
        Own("hosts.*.background.sending", Form::RATE, "",
            "Data rate at which the host sends metrics and logs. Default: 0."),
        Own("hosts.*.background.writing", Form::RATE, "",
            "Data rate at which the host writes logs to its disk. Default: 0."),
    };
    section.faults = {
        {"link-down", Target::EVERY_NODE, "a node of the scenario", {"until"},
            "The node's link drops all traffic in both directions. Neither end is notified, so "
            "connections time out."},
        {"partition", Target::EVERY_NODE, "a node or a site of the scenario",
            {"until", "from", "oneWay"},
            "The network drops all traffic between these nodes and the others. Each group stays "
            "connected within itself, and no node is notified."},
        {"degrade", Target::EVERY_NODE, "a node or a site of the scenario",
            {"until", "from", "delay", "loss", "maxRate"},
            "The node's link, or the links between the site and other sites, become slower or "
            "lossier. Packets keep their order."},
        {"freeze", Target::EVERY_NODE, "a node of the scenario", {"until"},
            "The node's programs stop, as with SIGSTOP, and continue at until. Their connections "
            "stay open, and the kernel accepts new ones."},
    };
    section.events = {
        {"link-down", "The node's link went down."},
        {"link-down-ended", "The node's link is up again."},
        {"partition", "A partition separated the node's group from other nodes."},
        {"partition-ended", "The partition of the node's group ended."},
        {"degrade", "The node's link, or its site's links, became slower or lossier."},
        {"degrade-ended", "A degradation of the node's link, or of its site's links, ended."},
        {"freeze", "The node's programs were frozen."},
        {"freeze-ended", "The node's programs were thawed, or crashed while they were frozen."},
    };
    // clang-format on
    section.tables = {HandshakeRow::Describe()};
    section.isAskedFor = [](const ScenarioValue&) { return true; };
    section.related = {"hosts",
                       "crypto",
                       "network.topology",
                       "network.tls",
                       "network.transport",
                       "network.link.profile",
                       "mqtt.profile"};
    return section;
}

const ResultTable&
HandshakeRow::Describe()
{
    using Row = HandshakeRow;
    // clang-format off
    static const auto table = DescribeTable("handshakes", ResultTable::Join::APPEND,
        "With results.handshakes, one row per TLS handshake that an MQTT broker completed. A "
        "client whose attempts were still failing when the run ended has a final row of the "
        "kind failed.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("node", &Row::node, "", "The broker. Empty if the kind is failed."),
        Column("client", &Row::client, "", "The client's node."),
        Column("kind", &Row::kind, "", "full, resumed or failed."),
        Column("start_s", &Row::start, "s", "When the client started its last attempt to connect."),
        Column("latency_s", &Row::latency, "s",
            "Time from start_s until the broker accepted the client, including TCP's handshake. "
            "Empty if the kind is failed."),
        Column("rx_bytes", &Row::received, "B",
            "Bytes of the TLS records that the broker received, including session tickets. Empty "
            "if the kind is failed."),
        Column("tx_bytes", &Row::sent, "B",
            "Bytes of the TLS records that the broker sent, including session tickets. Empty if "
            "the kind is failed."),
        Column("attempts", &Row::attempts, "",
            "The client's connection attempts since its previous row."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
