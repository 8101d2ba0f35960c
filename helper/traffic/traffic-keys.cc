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
            .AtLeast(NanoSeconds(1)).AsLoad(),
        Own("traffic.startTime", Form::TIME, "",
            "When publishing starts, measured from the start of the run, whether or not the nodes "
            "have connected. Default: when the clients have connected, and the bridges, gateways "
            "and ledger on the messages' path are ready.").Optional().AsTimer(),
        Own("traffic.startSpread", Form::TIME, "1s",
            "Each publisher connects at a random time, drawn uniformly between 0 and this value. A "
            "publisher that sleeps between messages (traffic.publishers[].sleep) instead connects "
            "only when it has messages to send. The default is longer if the broker needs that "
            "(mqtt.pacedStart).").AsTimer(),
        Own("traffic.patience", Form::TIME, "300s",
            "Inactivity timeout at the start and at the end of the run. Publishing normally starts "
            "when the clients have connected. If no further client connects for this long after "
            "traffic.startSpread has passed, publishing starts anyway. After publishing has ended, "
            "the run waits for the remaining messages until none has arrived for this long. Choose "
            "a timeout above mqtt.maxReconnectDelay, so that clients can "
            "reconnect.").AtLeast(MilliSeconds(1)).RelievedBy(Relief::DOUBLING).AsTimer(),
        Structure("traffic.subscribers", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of subscribers, or a list of groups. The nodes are named subscriber1, "
            "subscriber2 … The key network.trunk configures the subscribers' links. Default: one "
            "node that subscribes to all topics at the publishers' highest QoS, or none if gateways "
            "without platform.providers forward the messages."),
        Own("traffic.subscribers[].count", Form::COUNT, "1",
            "Number of nodes in the group.").UpTo(100'000).AsSetting("number of subscribers")
            .AsLoad(),
        Structure("traffic.subscribers[].topics", Shape::TEXTS,
            "a list of topic filters such as [plant/#]",
            "Topic filters to which each node of the group subscribes. Default: all topics."),
        Attribute("traffic.subscribers[].qos", "TelemetryPublisher", "Qos").AsLimit(),
        Own("traffic.subscribers[].broker", Form::TEXT, "",
            "The broker that the subscribers connect to: broker, or a bridged broker such as "
            "broker1. Default: a broker of their own site (mqtt.brokerChoice), or else the "
            "bridged brokers round-robin, if mqtt.bridgedBrokers adds any."),
        Own("traffic.subscribers[].anchorEvery", Form::COUNT, "",
            "With the value n, each subscriber of the group is also a Fabric client, and anchors "
            "every nth reading (message) of each publisher: it submits a transaction that records "
            "the reading on the ledger. The scenario needs a fabric section, and publishing starts "
            "when the chaincode can be invoked. Default: the group does not use the ledger.")
            .AsSetting("readings per transaction").AsLoad(Load::LOWER),
        Own("traffic.subscribers[].organization", Form::TEXT, "",
            "The organization that issues the subscribers' Fabric identities, if the group sets "
            "anchorEvery. The subscribers use that organization's first channel, and its peers as "
            "Fabric gateways. Default: the nodes are assigned round-robin to all organizations."),
        Own("traffic.subscribers[].operation", Form::TEXT, "",
            "The entry of workload.operations that a subscriber invokes to record a message on the "
            "ledger (see anchorEvery). The operation's arguments can contain "
            "${argument:publisher}, ${argument:reading} (the message's sequence number), "
            "${argument:topic}, ${argument:payload} and ${argument:digest} (the payload's SHA-256 "
            "in hexadecimal). Default: the digest is stored under a new key, by CreateAsset "
            "(chaincode asset-transfer-basic) or Put (chaincode key-value)."),
        Structure("traffic.publishers", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of publishers, or a list of groups. The nodes are named publisher1, "
            "publisher2 …"),
        Own("traffic.publishers[].count", Form::COUNT, "1",
            "Number of nodes in the group.").UpTo(100'000).AsSetting("number of publishers")
            .AsLoad(),
        Own("traffic.publishers[].name", Form::TEXT, "",
            "Name of the group, which is appended to the names of its nodes. For example, the "
            "nodes of a group named de are publisher1.de, publisher2.de and so on. A pattern such "
            "as publisher*.de then selects the whole group for a site, a link, a host or a fault. "
            "Publishers are numbered consecutively across all groups."),
        Own("traffic.publishers[].topic", Form::TEXT, "telemetry/{node}",
            "Topic of the messages. {node} is replaced by the publisher's name."),
        Attribute("traffic.publishers[].payload", "TelemetryPublisher", "Payload").InBytes()
            .AsSetting("payload").AsLoad(),
        Attribute("traffic.publishers[].qos", "TelemetryPublisher", "Qos"),
        Own("traffic.publishers[].broker", Form::TEXT, "",
            "The broker that the publishers connect to: broker, or a bridged broker such as "
            "broker1. Default: a broker of their own site (mqtt.brokerChoice), or else the "
            "bridged brokers round-robin, if mqtt.bridgedBrokers adds any."),
        Attribute("traffic.publishers[].sleep", "TelemetryPublisher", "Sleep"),
        Attribute("traffic.publishers[].batch", "TelemetryPublisher", "Batch")
            .OnlyWith({{"sleep", "true"}}).AsSetting("readings per wake-up")
            .RelievedBy(Relief::HALVING, {"energy"}),
        Attribute("traffic.publishers[].awakeTimeout", "TelemetryPublisher", "AwakeTimeout")
            .OnlyWith({{"sleep", "true"}}).RelievedBy(Relief::DOUBLING).AsTimer()
            .TriedBothWays().TriedFor({"offline-undelivered", "offline-unconnected"}),
    };
    section.events = {
        {"telemetry-lost",
            "Messages did not reach this subscriber or shared subscription. The event is written "
            "at the end of a run with outages, once per cause of loss.", {
            {"count", "Number of messages."},
            {"cause", "The cause, as in balance.csv."}}},
        {"telemetry-heard",
            "Recovery time after an outage of brokers, publishers or subscribers: the time until "
            "each affected publisher's messages reached its subscribers again. The event is "
            "written at the end of the run, once per outage that affected messages. The column "
            "node names one of the nodes that were down.", {
            {"seconds",
                "Recovery time from the end of the outage, rounded to milliseconds. Empty if an "
                "affected publisher's messages never arrived again."}}},
    };
    // clang-format on
    section.tables = {TelemetryRow::Describe()};
    const auto arrivals = ListArrivalKeys("traffic.publishers", "messages");
    section.keys.insert(section.keys.end(), arrivals.begin(), arrivals.end());
    // clang-format off
    section.roles = {
        {"publisher", {"publisher*"}, false, {}, R"([1-9][0-9]*(\.[A-Za-z][A-Za-z0-9_-]*)?)"},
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
        "Each message from traffic.publishers has one row per subscriber to its topic; a shared "
        "subscription counts as one subscriber. The three stages (to_broker_s, in_broker_s and "
        "to_subscriber_s) add up to the latency. A stage's column is empty if the message did not "
        "complete that stage.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("publisher", &Row::publisher, "", "The node that published the message."),
        Column("receiver", &Row::receiver, "",
            "The subscriber's name or, for a shared subscription, the topic filter."),
        Column("topic", &Row::topic, "", "Topic of the message."),
        Column("qos", &Row::qos, "",
            "The lower of the publisher's and the subscriber's quality of service."),
        Column("bytes", &Row::bytes, "B", "Size of the payload."),
        Column("sent_s", &Row::sent, "s", "When the publisher generated the message."),
        Column("received_s", &Row::received, "s",
            "When the subscriber first received the message. Empty unless the outcome is ok."),
        Column("latency_s", &Row::latency, "s",
            "Time from sent_s to received_s. Empty unless the outcome is ok."),
        Column("outcome", &Row::outcome, "",
            "What happened to the message: ok (delivered), lost, or in-flight (still queued or in "
            "transit at the end of the run)."),
        Column("to_broker_s", &Row::toBroker, "s",
            "First stage of the latency: from sent_s until the complete message first reaches the "
            "publisher's broker. This stage includes the publisher's waits for a connection, for a "
            "free slot in its in-flight window, and for TCP retransmissions."),
        Column("in_broker_s", &Row::inBroker, "s",
            "Second stage of the latency: from the message's arrival at the broker until a broker "
            "sends it to the subscriber. If the broker sends the message more than once, the stage "
            "ends with the last transmission. This stage includes forwarding over bridges, queuing "
            "at the broker, and waiting for the broker's CPU, for an offline subscriber, or for "
            "the publisher's PUBREL (QoS 2)."),
        Column("to_subscriber_s", &Row::toSubscriber, "s",
            "Third stage of the latency: from when the broker sends the message until the "
            "subscriber's application receives it. At QoS 2, this stage includes the round trip "
            "until the broker's PUBREL arrives."),
        Column("cause", &Row::cause, "",
            "Why the message has not arrived (see the column cause of balance.csv)."),
        Column("duplicates", &Row::duplicates, "",
            "How many times the subscriber's application received the message again."),
        Column("reordered", &Row::reordered, "",
            "1 if the message first arrived after a later one of the same publisher and topic, and "
            "otherwise 0. As in RFC 4737, a duplicate does not count."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
