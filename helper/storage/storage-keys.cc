/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/diagnostic-code.h"
#include "ns3/factor-rules.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-parts.h"
#include "ns3/storage-rows.h"

#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @param role of its nodes, which are clients of the ledger
SectionDescription
DescribeStorage(const std::string& name, const std::string& role)
{
    SectionDescription section{name, {}, {{role, {role + "*"}, false, {"expire", "revoke"}}}};
    section.checkParts = [name](const ScenarioValue& scenario, const ScenarioParts& parts) {
        if (!parts.Has("platform"))
        {
            throw ScenarioError(Diagnostic::Because(DiagnosticCode::MISSING_SECTION,
                                                    FindLocation(scenario, name),
                                                    "platform",
                                                    "this section is missing",
                                                    "its applications are the users of " + name));
        }
    };
    section.related = {name};
    return section;
}

} // namespace

SectionDescription
DescribeObjectStore()
{
    using namespace keytable;
    auto section = DescribeStorage("storage.objects", "store");
    // clang-format off
    section.keys = {
        Own("storage.objects.nodes", Form::COUNT, "1",
            "Number of bootstrap servers of an IPFS-like object store, named store1, store2 … Each "
            "device and application that uses the store runs its own IPFS node, and finds the "
            "others through these servers.")
            .UpTo(1000),
        Own("storage.objects.pinTime", Form::TIME, "0s",
            "How long the data that an application adds to the object store stays pinned (safe "
            "from garbage collection). 0: the data stays pinned permanently.")
            .OnlyWith({{"storage.objects.enableGc", "true"}}).AsCost("time to pin an object")
            .AsTimer(),
        Attribute("storage.objects.blockSize", "ObjectStoreNode", "BlockSize").InBytes().AsLimit(),
        Attribute("storage.objects.enableGc", "ObjectStoreNode", "EnableGc").AsTimer(),
        Attribute("storage.objects.storageMax", "ObjectStoreNode", "StorageMax").InBytes()
            .OnlyWith({{"storage.objects.enableGc", "true"}}).AsLimit(),
        Attribute("storage.objects.collectionPeriod", "ObjectStoreNode", "CollectionPeriod")
            .OnlyWith({{"storage.objects.enableGc", "true"}}).AsTimer(),
        Attribute("storage.objects.retrievalTimeout", "ObjectStoreNode", "RetrievalTimeout")
            .AsTimer(),
    };
    // clang-format on
    return section;
}

SectionDescription
DescribeQueue()
{
    using namespace keytable;
    auto section = DescribeStorage("storage.queue", "queue");
    // clang-format off
    section.keys = {
        Own("storage.queue.brokers", Form::COUNT, "1",
            "Number of brokers of a Kafka-like message queue, named queue1, queue2 … The cluster's "
            "controller runs on an additional node, named queue-controller.").UpTo(1000),
        Own("storage.queue.partitions", Form::COUNT, "1",
            "Number of partitions of each topic of the message queue, as with num.partitions in "
            "Kafka 3.9. The queue has one topic for each service whose request data is stored in "
            "it (platform.applications[].data).")
            .UpTo(1000).AsSetting("number of partitions"),
        Own("storage.queue.replicas", Form::COUNT, "1",
            "Replication factor: the number of brokers that store each partition (Kafka 3.9, "
            "default.replication.factor).")
            .UpTo(1000),
        Attribute("storage.queue.acks", "QueueProducer", "Acks").WithChoices({"1", "all"}),
        Attribute("storage.queue.minInsyncReplicas", "QueueBroker", "MinInsyncReplicas").AsLimit(),
        Own("storage.queue.readers", Form::COUNT, "0",
            "Number of additional nodes, named reader1, reader2 …, that read all topics as one "
            "consumer group. If a reader's session expires, the others take over its "
            "partitions.").FromZero().UpTo(1000).AsLoad(),
        Attribute("storage.queue.sessionTimeout", "QueueConsumer", "SessionTimeout")
            .AsSetting("session timeout of a consumer", IfFaults)
            .AtLeast(Seconds(6)).AsTimer(), // Kafka 3.9, group.min.session.timeout.ms
    };
    section.events = {
        {"fenced",
            "The message queue's controller fenced this queue broker (marked it as failed), "
            "because the broker's heartbeats timed out or its controlled shutdown was complete."},
        {"unfenced",
            "The message queue's controller received a heartbeat from a queue broker that it had "
            "fenced (marked as failed)."},
        {"partition-leader",
            "The queue broker was elected leader of a topic partition. A partition's initial "
            "leader produces no event."},
        {"partition-offline",
            "No in-sync replica of a topic partition of the message queue is alive. The column "
            "node names the controller."},
        {"log-truncated",
            "The queue broker discarded records that the partition's new leader does not have.", {
            {"count", "Number of records."}}},
        {"rebalanced",
            "A rebalance of a consumer group assigned topic partitions to this consumer of the "
            "message queue. The initial assignment to a device (platform.providers) produces no "
            "event.", {
            {"count", "Number of partitions."}}},
        {"records-lost",
            "Number of records that the message queue acknowledged, but that are missing from the "
            "partition leaders' logs at the end of the run. If the scenario has no readers "
            "(storage.queue.readers), the event appears only if records were lost.", {
            {"count", "Number of records lost."}}},
        {"records-read",
            "Number of the message queue's records that the readers (storage.queue.readers) "
            "consumed during the run. The column detail also says how many records were consumed "
            "more than once.", {
            {"count", "Number of distinct records consumed."},
            {"seconds", "Maximum latency from producer to reader."}}},
    };
    // clang-format on
    section.roles.front().number += "|-[a-z]+"; // queue-controller
    section.roles.push_back({"reader", {"reader*"}});
    return section;
}

SectionDescription
DescribeStreaming()
{
    using namespace keytable;
    auto section = DescribeStorage("storage.streaming", "camera");
    // clang-format off
    section.keys = {
        Structure("storage.streaming.cameras", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of cameras, or a list of groups. The cameras and their streams are named "
            "camera1, camera2 …"),
        Own("storage.streaming.cameras[].count", Form::COUNT, "1",
            "Number of cameras in the group.")
            .UpTo(10'000).AsLoad(),
        Attribute("storage.streaming.cameras[].frameRate", "StreamPublisher", "FrameRate").AsLoad(),
        Attribute("storage.streaming.cameras[].bitRate", "StreamPublisher", "BitRate")
            .AsSetting("video bit rate").AsLoad(),
        Attribute("storage.streaming.cameras[].keyFrameInterval", "StreamPublisher",
            "KeyFrameInterval"),
        Attribute("storage.streaming.gopCache", "StreamServer", "GopCache"),
        Attribute("storage.streaming.tokenLifetime", "StreamServer", "TokenLifetime").AsTimer(),
        Attribute("storage.streaming.startBuffer", "StreamViewer", "StartBuffer")
            .AsSetting("playback buffer").RelievedBy(Relief::DOUBLING),
        Attribute("storage.streaming.resumeBuffer", "StreamViewer", "ResumeBuffer")
            .RelievedBy(Relief::DOUBLING).AsTimer(),
        Own("storage.streaming.watchTime", Form::TIME, "30s",
            "How long a viewer watches a video stream, measured from when the viewer receives its "
            "access token. A viewer leaves earlier if it requests a stream again and receives the "
            "new token.")
            .AtLeast(MilliSeconds(1)).AsLoad(),
    };
    section.faults = {
        {"replay-token", Target::ROLES, "an application", {"after"},
            "A malicious application reads the access tokens of other viewers from the ledger, and "
            "tries to watch video streams with these tokens.",
            true},
    };
    section.events = {
        {"refused", "A streaming server refused a camera or a viewer.", {
            {"cause", "The reason."}}},
        {"stream-ended", "The camera's stream ended.", {
            {"cause", "The reason."}}},
        {"replay-token",
            "The application began its attempts to watch streams with other viewers' access "
            "tokens."},
        {"token-stolen",
            "The attacker used a viewer's access token before the viewer did. The column detail "
            "names the stream."},
    };
    // clang-format on
    section.tables = {StreamRow::Describe()};
    return section;
}

const ResultTable&
StreamRow::Describe()
{
    using Row = StreamRow;
    // clang-format off
    static const auto table = DescribeTable("streams", ResultTable::Join::APPEND,
        "One row per viewing, which is one viewer's request for a live video stream. The timestamp "
        "of a stage is empty if the viewing did not reach that stage.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("viewer", &Row::viewer, "", "The viewer's node."),
        Column("stream", &Row::stream, "", "Name of the stream."),
        Column("start_s", &Row::start, "s", "When the viewer requested the stream."),
        Column("token_s", &Row::token, "s", "When the viewer received its access token."),
        Column("connected_s", &Row::connected, "s", "When the server accepted the token."),
        Column("shown_s", &Row::shown, "s",
            "When the player had buffered enough and showed the first frame."),
        Column("end_s", &Row::end, "s", "When the viewer left or the viewing failed."),
        Column("latency_s", &Row::latency, "s", "Time from start_s to shown_s."),
        Column("behind_s", &Row::behind, "s",
            "Lag behind the camera: the age of the last displayed frame when the player displayed "
            "it."),
        Column("stalls", &Row::stalls, "",
            "Number of times that playback stalled and then resumed."),
        Column("stalled_s", &Row::stalled, "s",
            "Total duration of the stalls after which playback resumed."),
        Column("missed", &Row::missed, "",
            "Number of frames that were dropped between the camera and the viewer."),
        Column("bytes", &Row::bytes, "B", "Total size of the frames that the player showed."),
        Column("outcome", &Row::outcome, "",
            "How the viewing ended: ok (the viewer watched and left), denied (the viewer received "
            "no token), refused (the server rejected the viewer or was unreachable), cut (the "
            "stream or the connection ended early), blank (the viewer left before the first "
            "frame) or in-flight (the run ended before the first frame)."),
        Column("detail", &Row::detail, "",
            "The reason for the outcome. Empty if the outcome is ok or in-flight."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
