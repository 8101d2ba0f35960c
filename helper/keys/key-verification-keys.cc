/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/key-verification-rows.h"
#include "ns3/own-parts.h"
#include "ns3/section-description.h"

namespace ns3
{
namespace iotledger
{

SectionDescription
DescribeKeyVerification()
{
    using namespace keytable;
    SectionDescription section{"keyVerification", {}};
    const KeyCondition sscp{"keyVerification.protocol", "sscp"};
    const KeyCondition rsa{"crypto.keyType", "rsa"};
    const KeyCondition quorum{"keyVerification.verification.type", "quorum"};
    const KeyCondition cached{"keyVerification.verification.type", "cached"};
    const KeyCondition delayed{"keyVerification.scheduling.delayProbability", "0", true};
    // clang-format off
    section.keys = {
        Own("keyVerification.protocol", Form::CHOICE, "mtp", "Key verification protocol.")
            .WithChoices({"mtp", "sscp"}),
        Attribute("keyVerification.devices", "MtpExperiment", "Devices"),
        Attribute("keyVerification.payload", "MtpExperiment", "Payload").InBytes(),
        Attribute("keyVerification.rounds", "MtpExperiment", "Rounds"),
        Attribute("keyVerification.verificationTimeout", "MtpExperiment", "VerificationTimeout")
            .OnlyWith({{"keyVerification.verification.type", "none", true}}),
        Attribute("keyVerification.operationTimeout", "MtpExperiment", "OperationTimeout"),
        Attribute("keyVerification.freshness", "MtpExperiment", "Freshness"),
        Attribute("keyVerification.announceInterval", "MtpRegistry", "AnnounceInterval")
            .OnlyWith({sscp, {"keyVerification.registration", "provisioned", true}}),
        Attribute("keyVerification.startSpread", "MtpExperiment", "StartSpread"),
        Attribute("keyVerification.registration", "MtpExperiment", "Registration")
            .WithChoices({"together", "sequential", "provisioned"}),
        Attribute("keyVerification.dataSendEnds", "MtpExperiment", "DataSendEnds")
            .WithChoices({"recipient", "everyone"}).OnlyWith({{"keyVerification.protocol", "mtp"}}),
        Attribute("keyVerification.scheduling.delayProbability", "DeviceScheduling",
            "DelayProbability"),
        Attribute("keyVerification.scheduling.handlingDelay", "DeviceScheduling", "HandlingDelay")
            .OnlyWith({delayed}),
        Attribute("keyVerification.scheduling.answerDelay", "DeviceScheduling", "AnswerDelay")
            .OnlyWith({delayed}),
        Attribute("keyVerification.protectTopicKey", "SscpRegistry", "ProtectTopicKey")
            .OnlyWith({sscp}),
        Own("keyVerification.verification.type", Form::CHOICE, "broadcast",
            "Strategy with which a sender verifies a key. Short form: `verification: quorum`.")
            .WithChoices({"broadcast", "quorum", "cached", "digest", "ledger", "none"})
            .OrOwn(OWN_VERIFICATIONS.kind),
        OwnParameters("keyVerification.verification.parameters", "the strategy plug-in"),
        Attribute("keyVerification.verification.witnesses", "QuorumVerification", "Witnesses")
            .OnlyWith({quorum, cached})
            .OnlyWith({quorum, {"keyVerification.verification.underlying", "quorum"}}),
        Attribute("keyVerification.verification.timeToLive", "CachedVerification", "TimeToLive")
            .OnlyWith({cached}),
        Own("keyVerification.verification.underlying", Form::CHOICE, "broadcast",
            "With the type cached: the strategy that verifies a key on a cache miss.")
            .WithChoices({"broadcast", "quorum", "digest", "ledger"}).OnlyWith({cached})
            .OrOwn(OWN_VERIFICATIONS.kind),
        Structure("keyVerification.pairs", Shape::OWN, "a list of pairs",
            "Pairs of sender and recipient. Each round uses the next pair. With sscp, each pair is "
            "a sender and a topic. Default: random pairs."),
        Structure("keyVerification.topics", Shape::LIST,
            "a list of topics such as [{ name: A, subscribers: [1, 2] }], or count and "
            "subscribersPerTopic",
            "Topics for the protocol sscp: either a list, or a map with count and "
            "subscribersPerTopic.")
            .OnlyWith({sscp}),
        Own("keyVerification.topics[].name", Form::TEXT, "", "Name of the topic.").Required(),
        Structure("keyVerification.topics[].subscribers", Shape::TEXTS,
            "a list of devices' numbers", "Numbers of the devices that subscribe to the topic."),
        Own("keyVerification.topics.count", Form::COUNT, "",
            "Number of topics, named T1, T2 …").UpTo(10'000) // a key pair each
            .Required(),
        Own("keyVerification.topics.subscribersPerTopic", Form::TEXT, "",
            "Number of devices that subscribe to each topic, or all. The devices are chosen at "
            "random."),
        Attribute("crypto.keyType", "MtpExperiment", "KeyType").WithChoices({"rsa", "ml-kem-512",
            "ml-kem-768", "ml-kem-1024"}),
        Attribute("crypto.rsaBits", "MtpExperiment", "RsaBits").OnlyWith({rsa}),
        Attribute("crypto.topicRsaBits", "SscpRegistry", "RsaBits").OnlyWith({sscp})
            .OnlyWith({rsa}),
        Attribute("crypto.aes", "MtpExperiment", "Aes").WithChoices({"aes-128-gcm", "aes-256-gcm",
            "aes-128-cbc", "aes-256-cbc"}),
        Own("faults[].device", Form::COUNT, "",
            "Number of the device whose copy of a key is altered (tamper-key)."),
        Own("faults[].target", Form::COUNT, "",
            "With tamper-key: the number of the device that owns the altered key. With a "
            "compromised broker: the number of the device whose key the broker falsifies (default: "
            "all devices)."),
        Own("faults[].topic", Form::TEXT, "",
            "Alternative to target with sscp: the name of the topic whose key is altered."),
        Own("faults[].replacement", Form::CHOICE, "none",
            "What replaces the device's copy of the key (tamper-key). none: the value None, which "
            "cannot be used for encryption. attacker: the attacker's key.")
            .WithChoices({"none", "attacker"}),
        Own("faults[].devices", Form::TEXT, "",
            "With compromise: how many devices always answer Check (the key matches), as a number "
            "(12) or a percentage (30%). With sybil: the number of fake devices."),
        Own("faults[].broker", Form::FLAG, "false",
            "With compromise: whether the broker distributes the attacker's key instead of a "
            "device's key."),
        Structure("faults[].victims", Shape::TEXTS, "a list of numbers of devices",
            "Numbers of the devices to which a compromised broker sends the false key. Default: "
            "all."),
        Own("faults[].forgeAnswers", Form::FLAG, "false",
            "Whether a compromised broker also forges the devices' answers, as Check (the key "
            "matches)."),
        Own("faults[].message", Form::CHOICE, "data",
            "With replay: the type of message that the attacker records and resends (data, answer "
            "or register). With flood: whether the attacker sends data that nobody can decrypt "
            "(data) or opens "
            "connections (connect).").WithChoices({"data", "answer", "register", "connect"}),
        Own("faults[].after", Form::TIME, "100ms",
            "With replay: the delay between recording a message and resending it. With "
            "replay-token: the delay between reading a viewer's token from the ledger and using "
            "it."),
        Own("faults[].answer", Form::CHOICE, "check",
            "Answer that fake devices give to every verification request (sybil): check (the key "
            "matches) or error (it differs).")
            .WithChoices({"check", "error"}),
        Own("faults[].rate", Form::COUNT, "100",
            "Number of messages or connections per second (flood).").UpTo(1'000'000),
        Own("faults[].payload", Form::SIZE, "1KB", "Size of the data in a message (flood).")
            .UpTo(268'000'000), // as KeyExperiment's Payload
    };
    section.roles = {
        {"device", {"device*", "attacker*"}},
    };
    section.faults = {
        {"tamper-key", Target::NO_NODE, "", {"device", "target", "topic", "replacement"},
            "A device's copy of a public key is replaced."},
        {"compromise", Target::NO_NODE, "", {"broker", "devices"},
            "Some devices answer Check (the key matches) to every verification request, even if "
            "their copy of the key differs.", true, {"broker", "false"}},
        {"compromise", Target::NO_NODE, "", {"broker", "target", "victims", "forgeAnswers"},
            "With broker: true, the broker distributes the attacker's key instead of a device's "
            "key.", true,
            {"broker", "true"}},
        {"replay", Target::NO_NODE, "", {"until", "message", "after"},
            "An attacker records messages and resends them.", true},
        {"sybil", Target::NO_NODE, "", {"devices", "answer"},
            "An attacker registers fake devices.", true},
        {"flood", Target::NO_NODE, "", {"until", "message", "rate", "payload"},
            "An attacker sends data or opens connections at a high rate (denial of "
            "service).", true},
        {"revoked-certificate", Target::NO_NODE, "", {},
            "An attacker connects with a revoked certificate.", true},
    };
    section.events = {
        {"tamper-key", "The device's copy of a key was replaced."},
        {"compromise", "A device or the broker started to lie about keys."},
        {"key-mismatch", "A verification found a different key."},
        {"answer-missing", "A device did not answer a verification in time."},
        {"undeliverable",
            "Data could not be sent or did not arrive, or a device tried to subscribe to an "
            "unknown topic."},
        {"tampered-send-caught",
            "The device tried to send with a false copy of a key. Verification failed, and "
            "nothing was sent."},
        {"tampered-send-missed", "The device sent data with a false copy of a key."},
        {"eavesdropped", "The attacker decrypted data."},
        {"request-refused", "The broker refused an SSCP request of this client.", {
            {"cause", "The reason."}}},
        {"replay-accepted", "The node accepted a replayed message."},
        {"replay-refused", "The node refused a replayed message, or refused to admit "
                           "the attacker."},
        {"sybil-accepted", "The broker registered a fake device."},
        {"sybil-refused", "The broker did not admit the attacker or a fake device."},
        {"flood-accepted", "The broker accepted all messages of a flood."},
        {"flood-refused", "The broker refused the attacker or messages of its flood."},
        {"revoked-certificate-accepted",
            "The broker admitted an attacker with a revoked certificate."},
        {"revoked-certificate-refused",
            "The broker refused an attacker with a revoked certificate."},
    };
    // clang-format on
    section.tables = {OperationRow::Describe(), MessageRow::Describe()};
    section.brings = {"mqtt"};
    for (const char* key :
         {"devices", "pairs", "protocol", "protectTopicKey", "topics", "verification"})
    {
        section.related.push_back(section.name + "." + key);
    }
    return section;
}

const ResultTable&
OperationRow::Describe()
{
    using Row = OperationRow;
    // clang-format off
    static const auto table = DescribeTable("operations", ResultTable::Join::APPEND,
        "One row per key verification operation, and per result of an attack from a separate "
        "attacker node. The five stages add up to the latency exactly: they are measured hop by "
        "hop along the path that finished last.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("protocol", &Row::protocol, "", "mtp or sscp."),
        Column("operation", &Row::operation, "",
            "register, pubcheck, datasend, topic-register, topic-subscribe, topic-send, or the "
            "type of an attack."),
        Column("id", &Row::id, "", "Number of the operation in order of start, from 1."),
        Column("source", &Row::source, "",
            "The device that started the operation, or the attacker."),
        Column("target", &Row::target, "",
            "The device or topic that the operation concerns, or the word all. For an attack, the "
            "victim."),
        Column("devices", &Row::devices, "",
            "Number of devices that take part, including the source. For topic-register, the "
            "number of devices that receive the broadcast."),
        Column("start_s", &Row::start, "s", "When the operation started."),
        Column("end_s", &Row::end, "s", "When it ended."),
        Column("latency_s", &Row::latency, "s", "Time from start_s to end_s; 0 for an attack."),
        Column("outcome", &Row::outcome, "",
            "ok, mismatch, timeout or undeliverable. For an attack, accepted or refused."),
        Column("keygen_s", &Row::keygen, "s",
            "Part of the latency spent generating key pairs (with SSCP, also at the broker)."),
        Column("crypto_s", &Row::crypto, "s",
            "Part of the latency spent encrypting and decrypting (with SSCP, also at the broker)."),
        Column("network_s", &Row::network, "s",
            "Part of the latency spent in transit, including time queued in connections and time "
            "waiting for an answer that never arrives."),
        Column("broker_s", &Row::broker, "s", "Part of the latency spent in the broker's queue and "
                                              "processing."),
        Column("device_s", &Row::device, "s",
            "Part of the latency spent in the devices' queues and other processing."),
        Column("replies", &Row::replies, "", "Number of answers to a verification."),
        Column("mismatches", &Row::mismatches, "",
            "Number of answers that reported a different key, plus one if the sender's "
            "verification strategy found a difference itself."),
        Column("bytes", &Row::bytes, "B",
            "Bytes of the operation's MQTT packets (or TLS records) to and from the broker. An "
            "announcement of several keys counts toward the first key's registration."),
    });
    // clang-format on
    return table;
}

const ResultTable&
MessageRow::Describe()
{
    using Row = MessageRow;
    // clang-format off
    static const auto table = DescribeTable("messages", ResultTable::Join::APPEND,
        "With --messages, one row per MQTT PUBLISH that carries an MTP or SSCP message from a "
        "device to the broker, or from the broker to a device, in the order in which the "
        "receivers read them.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("sent_s", &Row::sent, "s", "When the message was written to the connection."),
        Column("received_s", &Row::received, "s", "When the message had arrived completely."),
        Column("from", &Row::from, "", "The sender."),
        Column("to", &Row::to, "", "The receiver."),
        Column("topic", &Row::topic, "", "MQTT topic."),
        Column("message", &Row::message, "",
            "Type of the message, such as register, keys or verify. SSCP's message types begin "
            "with topic-."),
        Column("exchange", &Row::exchange, "",
            "ID of an exchange, which is a key verification and the data sent after it: device1#2 "
            "is the second exchange of device 1."),
        Column("detail", &Row::detail, "",
            "Depends on the message type: the key's owner, the topic, the recipient of data, or "
            "the responding device and its answer (Check or Error)."),
        Column("bytes", &Row::bytes, "B", "Size of the MQTT packet."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
