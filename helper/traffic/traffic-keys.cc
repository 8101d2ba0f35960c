/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/node-group.h"
#include "ns3/section-description.h"
#include "ns3/traffic-rows.h"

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
        Own("traffic.duration", Form::TIME, "3600s", "How long the publishers send messages.")
            .AtLeast(NanoSeconds(1)),
        Own("traffic.startSpread", Form::TIME, "1s",
            "Each publisher connects at a random time, drawn uniformly between 0 and this value."),
        Own("traffic.patience", Form::TIME, "300s",
            "Inactivity timeout. If no further client connects for this long after startSpread, "
            "publishing starts without the missing clients. If no message arrives for this long "
            "after publishing has ended, the run ends without the missing messages. A client's "
            "reconnect delay can reach 120 s.").AtLeast(MilliSeconds(1)),
        Structure("traffic.subscribers", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of subscribers, or a list of groups. The nodes are named subscriber1, "
            "subscriber2 … network.trunk configures their links. Default: one node that subscribes "
            "to all topics."),
        Own("traffic.subscribers[].count", Form::COUNT, "1",
            "Number of nodes in the group.").UpTo(100'000),
        Structure("traffic.subscribers[].topics", Shape::TEXTS,
            "a list of topic filters such as [plant/#]",
            "Topic filters of each node. Default: all topics."),
        Attribute("traffic.subscribers[].qos", "TelemetryPublisher", "Qos"),
        Structure("traffic.publishers", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of publishers, or a list of groups. The nodes are named publisher1, "
            "publisher2 …"),
        Own("traffic.publishers[].count", Form::COUNT, "1",
            "Number of nodes in the group.").UpTo(100'000),
        Own("traffic.publishers[].topic", Form::TEXT, "telemetry/{node}",
            "Topic of the messages. {node} is replaced by the publisher's name."),
        Attribute("traffic.publishers[].payload", "TelemetryPublisher", "Payload").InBytes(),
        Attribute("traffic.publishers[].qos", "TelemetryPublisher", "Qos"),
    };
    section.events = {
        {"telemetry-lost",
            "At the end of a run with outages: the number of messages that this subscriber lost, "
            "with one row per cause.", {
            {"count", "Number of messages."},
            {"cause", "The cause, as in balance.csv."}}},
        {"telemetry-heard",
            "Written at the end of the run for each outage. Gives the recovery time: how long it "
            "took until messages from all affected publishers arrived again. The column node names "
            "the first node of the outage.", {
            {"seconds",
                "Recovery time from the end of the outage, rounded to milliseconds. Empty if some "
                "publishers never recovered."}}},
    };
    // clang-format on
    section.tables = {TelemetryRow::Describe()};
    const auto arrivals = ListArrivalKeys("traffic.publishers", "messages");
    section.keys.insert(section.keys.end(), arrivals.begin(), arrivals.end());
    // clang-format off
    section.roles = {
        {"publisher", {"publisher*"}},
        {"subscriber", {"subscriber*"}},
    };
    // clang-format on
    section.brings = {"mqtt"};
    section.related = {"traffic"};
    return section;
}

const ResultTable&
TelemetryRow::Describe()
{
    using Row = TelemetryRow;
    // clang-format off
    static const auto table = DescribeTable("telemetry", ResultTable::Join::APPEND,
        "One row per message and subscriber, for the publishers in the section traffic. The three "
        "stages add up to the latency, and a stage is empty if the message did not complete it.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("publisher", &Row::publisher, "", "The node that published the message."),
        Column("receiver", &Row::receiver, "",
            "The subscriber, or the filter of a shared subscription."),
        Column("topic", &Row::topic, "", "Topic of the message."),
        Column("qos", &Row::qos, "",
            "The lower of the publisher's and the subscriber's quality of service."),
        Column("bytes", &Row::bytes, "B", "Size of the payload."),
        Column("sent_s", &Row::sent, "s", "When the message was published."),
        Column("received_s", &Row::received, "s",
            "When the message first arrived. Empty unless the outcome is ok."),
        Column("latency_s", &Row::latency, "s",
            "Time from sent_s to received_s. Empty unless the outcome is ok."),
        Column("outcome", &Row::outcome, "", "ok, lost or in-flight (at the end of the run)."),
        Column("to_broker_s", &Row::toBroker, "s",
            "First stage: from publishing until the complete message first reaches the publisher's "
            "broker. Includes the publisher's waits for a connection, for a free slot in its "
            "in-flight window, and for TCP retransmissions."),
        Column("in_broker_s", &Row::inBroker, "s",
            "Second stage: until a broker writes the message to the subscriber's connection for "
            "the last time. Includes bridge forwarding and the subscriber's queue. Also includes "
            "waiting for the broker's CPU, an offline subscriber or a QoS 2 PUBREL."),
        Column("to_subscriber_s", &Row::toSubscriber, "s",
            "Third stage: until the subscriber's application receives the message. At QoS 2, "
            "includes the round trip until the broker's PUBREL arrives."),
        Column("cause", &Row::cause, "", "Why the message has not arrived, as in balance.csv."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
