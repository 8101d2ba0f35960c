/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/node-group.h"
#include "ns3/section-description.h"

namespace ns3
{
namespace iotledger
{

SectionDescription
DescribeTraffic()
{
    using namespace keytable;
    SectionDescription section{"traffic", {}};
    section.canBeCut = true;
    // clang-format off
    section.keys = {
        Own("traffic.duration", Form::TIME, "3600s", "How long messages are published.")
            .AtLeast(NanoSeconds(1)),
        Own("traffic.startSpread", Form::TIME, "1s",
            "Each publisher connects at a time that is drawn uniformly from zero to this."),
        Own("traffic.patience", Form::TIME, "300s",
            "If no further client connects for this long after startSpread, publishing begins "
            "without the missing clients. If no message arrives for this long after publishing has "
            "ended, the run ends without the missing messages. A client waits up to 120 s before "
            "it connects again.").AtLeast(MilliSeconds(1)),
        Structure("traffic.subscribers", Shape::GROUPS, "a group of nodes, or a list of them",
            "Groups of nodes that subscribe, or a single group. The nodes are called subscriber1, "
            "subscriber2 …, and network.trunk is their link, as it is the broker's. Default: one "
            "node that subscribes to all topics."),
        Own("traffic.subscribers[].count", Form::COUNT, "1", "How many nodes.").UpTo(100'000),
        Structure("traffic.subscribers[].topics", Shape::TEXTS,
            "a list of topic filters such as [plant/#]",
            "Topic filters of each node. Default: all topics."),
        Attribute("traffic.subscribers[].qos", "TelemetryPublisher", "Qos"),
        Structure("traffic.publishers", Shape::GROUPS, "a group of nodes, or a list of them",
            "Groups of nodes that publish, or a single group. The nodes are called publisher1, "
            "publisher2 …"),
        Own("traffic.publishers[].count", Form::COUNT, "1", "How many nodes.").UpTo(100'000),
        Own("traffic.publishers[].topic", Form::TEXT, "telemetry/{node}",
            "Topic of the messages; {node} stands for the publisher's name."),
        Attribute("traffic.publishers[].payload", "TelemetryPublisher", "Payload").InBytes(),
        Attribute("traffic.publishers[].qos", "TelemetryPublisher", "Qos"),
    };
    // clang-format on
    const auto arrivals = ListArrivalKeys("traffic.publishers", "messages");
    section.keys.insert(section.keys.end(), arrivals.begin(), arrivals.end());
    // clang-format off
    section.roles = {
        {"publisher", {"publisher*"}},
        {"subscriber", {"subscriber*"}},
    };
    // clang-format on
    section.tables = {{"telemetry", {"publisher", "receiver", "topic", "outcome", "cause"}}};
    section.brings = {"mqtt"};
    section.related = {"traffic"};
    return section;
}

} // namespace iotledger
} // namespace ns3
