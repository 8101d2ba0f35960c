/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/devices-rows.h"
#include "ns3/group-name.h"
#include "ns3/key-needs.h"
#include "ns3/own-parts.h"
#include "ns3/scenario-parts.h"
#include "ns3/scenario-point.h"
#include "ns3/section-description.h"

#include <vector>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return a role for each group, with the group's name.
std::vector<NodeRole>
FindDeviceRoles(const ScenarioValue& scenario)
{
    std::vector<NodeRole> roles;
    for (const auto& [name, location, group] : scenario.Find("devices")->entries)
    {
        if (group.IsMap())
        {
            roles.push_back({name, {name + "[1-9]*"}});
        }
    }
    return roles;
}

/// Refuses a group whose nodes could be taken for others.
void
CheckDeviceNames(const ScenarioValue& scenario, const ScenarioParts& parts)
{
    for (const auto& group : scenario.Find("devices")->entries)
    {
        CheckGroupName(group, "devices", "meter", group.value.IsMap(), parts);
    }
}

} // namespace

SectionDescription
DescribeDevices()
{
    using namespace keytable;
    SectionDescription section{"devices", {}};
    static const KeyNeed keys{
        [](const ValueContext& value) { return value.point.Has("keyVerification"); },
        UnlessImplied("no effect without the section keyVerification")};
    static const KeyNeed ledger{[](const ValueContext& value) { return value.point.Has("fabric"); },
                                UnlessImplied("no effect without the section fabric or platform")};
    // clang-format off
    section.keys = {
        Structure("devices", Shape::NAMED, "a map of groups by name, such as { meter: { program: plant:meter } } "
            "(a number of devices is keyVerification.devices)",
            "Named groups of devices that run your own program. For example, the devices of a "
            "group named meter are named meter1, meter2 …, and the entry hosts.meter configures "
            "their machines."),
        Own("devices.duration", Form::TIME, "3600s",
            "Maximum run time of the device programs. With a platform section, the programs start "
            "when the applications start to send requests. With a fabric section but no platform "
            "section, the programs start when the chaincode can be invoked.")
            .AtLeast(NanoSeconds(1)).AsLoad(),
        Own("devices.startTime", Form::TIME, "",
            "When the programs start, measured from the start of the run. They still wait for a "
            "ledger (see devices.duration). Default: when the bridges and gateways are ready.")
            .Optional().AsTimer(),
        Own("devices.startSpread", Form::TIME, "",
            "Each device connects to its MQTT broker after a random delay, drawn uniformly between "
            "0 and this value. The start of the device's program is delayed by the same amount, "
            "and also waits until the first connection attempt has ended, unless the program "
            "begins by setting its will. Default: 1 s, or longer if the broker needs that "
            "(mqtt.pacedStart); devices.duration then ends later by the difference.").Optional(),
        Own("devices.*.program", Form::TEXT, "",
            "Program (a plug-in) that each device of the group runs. If you run the scenario from "
            "a Python script, you can omit this key and pass the program as an argument.")
            .OrOwn(OWN_DEVICES.kind),
        OwnParameters("devices.*.parameters", "the device program")
            .AsSetting("parameter of the program"),
        Own("devices.*.count", Form::COUNT, "1", "Number of devices in the group.").UpTo(1'000'000)
            .AsSetting("number of devices").AsLoad(),
        Own("devices.*.startDelay", Form::TIME, "",
            "Time by which the group's devices connect and start later, in addition to "
            "devices.startSpread. It lets the programs of other groups subscribe first, and counts "
            "toward devices.duration. Default: none.")
            .Optional(),
        Own("devices.*.lastingSession", Form::FLAG, "false",
            "Whether the devices use persistent sessions, which the broker keeps while a device is "
            "disconnected. QoS 1 and 2 messages to and from a device can then be delivered after "
            "it reconnects.").AsTimer(),
        Own("devices.*.broker", Form::TEXT, "",
            "The broker that the devices connect to: broker, or a bridged broker such as "
            "broker1. Default: a broker of their own site (mqtt.brokerChoice), or else the "
            "bridged brokers round-robin, if mqtt.bridgedBrokers adds any."),
        Own("devices.*.keys", Form::FLAG, "true",
            "Whether the devices take part in key verification, if the scenario has a "
            "keyVerification section. Devices that take part have key pairs, answer other devices' "
            "verification requests, and can verify keys. The devices never take part if the "
            "verification strategy is ledger.").Needs(keys),
        Own("devices.*.ledger", Form::FLAG, "true",
            "Whether the devices are Fabric clients that can call the ledger. This key applies if "
            "the scenario has a fabric or platform section.").Needs(ledger),
        Own("devices.*.organization", Form::TEXT, "",
            "Name of the organization that issues the devices' identities, such as Org2. The "
            "devices use that organization's first channel. Each device uses one of the "
            "organization's peers as its Fabric gateway, assigned round-robin. Default: the "
            "devices are assigned round-robin to all organizations."),
        Structure("devices.*.attributes", Shape::OWN, "a map",
            "Attributes in the devices' Fabric certificates, such as { role: meter }. These "
            "attributes override fabric.organizations[].attributes.")
            .Optional().Needs(ledger),
    };
    // clang-format on
    section.events.push_back({"never-started",
                              "No program of a group of devices has run, so its subscriptions are "
                              "unknown. A condition on messages without a subscriber then fails."});
    section.tables = {DeviceRow::Describe(),
                      PublishRow::Describe(),
                      DeviceOperationRow::Describe(),
                      ComputationRow::Describe()};
    section.brings = {"mqtt"};
    section.related = {"devices"};
    section.findRoles = FindDeviceRoles;
    section.checkParts = CheckDeviceNames;
    return section;
}

const ResultTable&
DeviceRow::Describe()
{
    using Row = DeviceRow;
    // clang-format off
    static const auto table = DescribeTable("devices", ResultTable::Join::APPEND,
        "One row for each call of node.record by a device program. Each keyword argument of "
        "node.record adds a column after those listed here. Omitted keywords leave empty cells, "
        "and booleans are 0 or 1. The Python API reads a column as text if it contains a "
        "non-numeric value (such as open or NA), or a number in an unusual notation (such as 007, "
        "1.50 or +1).", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("time_s", &Row::time, "s", "When node.record was called."),
        Column("node", &Row::node, "", "The device."),
        Column("group", &Row::group, "", "Group of the device."),
    });
    // clang-format on
    return table;
}

const ResultTable&
PublishRow::Describe()
{
    using Row = PublishRow;
    // clang-format off
    static const auto table = DescribeTable("publishes", ResultTable::Join::APPEND,
        "One row per message published by a device that runs your own program (see the scenario's "
        "devices section).", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("node", &Row::node, "", "The device."),
        Column("group", &Row::group, "", "Group of the device."),
        Column("topic", &Row::topic, "", "Topic of the message."),
        Column("qos", &Row::qos, "", "Quality of service: 0, 1 or 2."),
        Column("bytes", &Row::bytes, "B", "Size of the payload."),
        Column("start_s", &Row::start, "s", "When the program called publish."),
        Column("latency_s", &Row::latency, "s",
            "Time from start_s until the broker's final acknowledgement arrived or, with QoS 0, "
            "until the connection accepted the message. Empty unless the outcome is ok."),
        Column("outcome", &Row::outcome, "",
            "How the publish ended: ok (acknowledged, or sent at QoS 0), refused (the broker does "
            "not accept the message), lost (no connection, or a crash) or unfinished (still "
            "pending when the run ended)."),
    });
    // clang-format on
    return table;
}

const ResultTable&
DeviceOperationRow::Describe()
{
    using Row = DeviceOperationRow;
    // clang-format off
    static const auto table = DescribeTable("device_operations", ResultTable::Join::APPEND,
        "One row for each node.operation block of a device program, in the order of their ends.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("node", &Row::node, "", "The device."),
        Column("group", &Row::group, "", "Group of the device."),
        Column("operation", &Row::operation, "", "Name of the operation, such as login."),
        Column("start_s", &Row::start, "s", "When the block began."),
        Column("end_s", &Row::end, "s",
            "When the operation ended or, if it is in flight, when the programs stopped."),
        Column("latency_s", &Row::latency, "s",
            "Time from start_s to end_s. Empty unless the outcome is ok."),
        Column("outcome", &Row::outcome, "",
            "How the operation ended: ok, failed (by an exception), timeout, cancelled (with its "
            "task), crashed (its node crashed or stopped) or in-flight (it had not ended when the "
            "programs stopped)."),
        Column("cause", &Row::cause, "",
            "With the outcome failed, the message of il.Refused or the type of another exception."),
    });
    // clang-format on
    return table;
}

const ResultTable&
ComputationRow::Describe()
{
    using Row = ComputationRow;
    // clang-format off
    static const auto table = DescribeTable("computations", ResultTable::Join::APPEND,
        "One row for each operation that the programs of a group passed to node.compute, on each "
        "kind of host.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("group", &Row::group, "", "Group of the devices."),
        Column("host", &Row::host, "", "The devices' entry of hosts."),
        Column("profile", &Row::profile, "", "Name of the host's profile."),
        Column("operation", &Row::operation, "",
            "The operation as the program named it, such as sha-256(1KB). Empty for plain times."),
        Column("origin", &Row::origin, "",
            "Where its cost comes from: measured, published or estimated (as the profile states), "
            "user (a row that you wrote into a profile), or given (by the scenario or the program)."),
        Column("count", &Row::count, "", "How often it was computed."),
        Column("mean_s", &Row::mean, "s", "Its mean CPU time on a core of speed 1."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
