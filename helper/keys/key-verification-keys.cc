/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/factor-rules.h"
#include "ns3/key-needs.h"
#include "ns3/key-verification-rows.h"
#include "ns3/node-group.h"
#include "ns3/own-parts.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-point.h"
#include "ns3/section-description.h"

#include <algorithm>
#include <array>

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
    const KeyCondition inRounds{"keyVerification.duration", "0s"};
    const KeyCondition underLoad{"keyVerification.duration", "0s", true};
    const FactorRule ifRated = [](const FactorContext& context) {
        return UseIf(context.GetText("keyVerification.rate") != "0");
    };
    static const KeyNeed answers{
        [](const ValueContext& value) {
            const std::string map = "keyVerification.verification.";
            const bool isCached = value.point.GetText(map + "type") == "cached";
            const auto& strategy = value.point.GetText(map + (isCached ? "underlying" : "type"));
            return !std::ranges::contains(std::array{"digest", "ledger", "none"}, strategy);
        },
        {"no effect, because no device answers a verification with this strategy",
         "devices do with broadcast and quorum"}};
    static const KeyNeed delay{[](const ValueContext& value) {
                                   return GetField(value.entry, "handlingDelay").text != "0s" ||
                                          GetField(value.entry, "answerDelay").text != "0s";
                               },
                               {"no effect without handlingDelay or answerDelay"}};
    // clang-format off
    section.keys = {
        Own("keyVerification.protocol", Form::CHOICE, "mtp",
            "Protocol with which devices verify a public key before they encrypt data with it. "
            "With mtp (Message on Transmission Protocol), each device has a key pair, and data is "
            "addressed to one device. With sscp (Subject-Specific Communication Protocol), each "
            "topic has a key pair, and data goes to the topic's subscribers. Source: Hsu and Lu, "
            "'Designing a secure and scalable service model using blockchain and MQTT for IoT "
            "devices', WACV workshops 2024.")
            .WithChoices({"mtp", "sscp"}),
        Attribute("keyVerification.devices", "MtpExperiment", "Devices")
            .AsSetting("number of devices").AsLoad(),
        Attribute("keyVerification.payload", "MtpExperiment", "Payload").InBytes()
            .AsSetting("payload").AsLoad(),
        Attribute("keyVerification.rounds", "MtpExperiment", "Rounds").OnlyWith({inRounds})
            .AsLoad(),
        Attribute("keyVerification.duration", "MtpExperiment", "Duration").AsLoad(),
        Own("keyVerification.rate", Form::NUMBER, "0",
            "Offered load: the operations per second of all sending devices together. It overrides "
            "keyVerification.interval, and needs periodic or poisson arrivals. 0: "
            "keyVerification.interval applies.")
            .OnlyWith({underLoad}).AsSetting("offered load of key verification", ifRated).AsLoad(),
        Attribute("keyVerification.queueLimit", "MtpSender", "QueueLimit").OnlyWith({underLoad})
            .RelievedBy(Relief::DOUBLING).AsLimit(),
        Attribute("keyVerification.verificationTimeout", "MtpExperiment", "VerificationTimeout")
            .OnlyWith({{"keyVerification.verification.type", "none", true}})
            .RelievedBy(Relief::HALVING).AsTimer().TriedBothWays().TriedFor({"answer-missing"}),
        Attribute("keyVerification.operationTimeout", "MtpExperiment", "OperationTimeout")
            .AsTimer(),
        Attribute("keyVerification.freshness", "MtpExperiment", "Freshness").AsTimer(),
        Attribute("keyVerification.announceInterval", "MtpRegistry", "AnnounceInterval")
            .OnlyWith({sscp, {"keyVerification.registration", "provisioned", true}}).AsTimer(),
        Own("keyVerification.startTime", Form::TIME, "",
            "When the rounds or the load start, measured from the start of the run. They still "
            "wait for the registration of keys and topics. Default: when the bridges, gateways and "
            "ledger on the data's path are ready.").Optional().AsTimer(),
        Attribute("keyVerification.startSpread", "MtpExperiment", "StartSpread"),
        Attribute("keyVerification.registration", "MtpExperiment", "Registration")
            .WithChoices({"together", "sequential", "provisioned"}),
        Attribute("keyVerification.dataSendEnds", "MtpExperiment", "DataSendEnds")
            .WithChoices({"recipient", "everyone"}).OnlyWith({{"keyVerification.protocol", "mtp"}}),
        Attribute("keyVerification.scheduling.delayProbability", "DeviceScheduling",
            "DelayProbability").AsCost("probability of a scheduling delay").Needs(delay),
        Attribute("keyVerification.scheduling.handlingDelay", "DeviceScheduling", "HandlingDelay")
            .OnlyWith({delayed}).AsCost("scheduling delay").RelievedBy(Relief::HALVING),
        Attribute("keyVerification.scheduling.answerDelay", "DeviceScheduling", "AnswerDelay")
            .OnlyWith({delayed}).AsCost("scheduling delay of an answer").RelievedBy(Relief::HALVING)
            .Needs(answers),
        Attribute("keyVerification.protectTopicKey", "SscpRegistry", "ProtectTopicKey")
            .OnlyWith({sscp}),
        Own("keyVerification.verification.type", Form::CHOICE, "broadcast",
            "Strategy with which a sender verifies its copy of the recipient's public key. "
            "broadcast: the sender asks all devices to compare their copies with the sender's. "
            "quorum: the sender asks a random sample of the devices. cached: the sender uses "
            "another strategy, and caches the result. digest: the sender checks a Merkle proof "
            "that its copy is in the broker's signed tree of public keys. ledger: the sender looks "
            "up the key's hash on the ledger. none: keys are not verified. Short form: "
            "`verification: quorum`.")
            .WithChoices({"broadcast", "quorum", "cached", "digest", "ledger", "none"})
            .OrOwn(OWN_VERIFICATIONS.kind).RelievedByChange("broadcast", "quorum")
            .TriedFor({"answer-missing"}),
        OwnParameters("keyVerification.verification.parameters", "the strategy plug-in"),
        Attribute("keyVerification.verification.witnesses", "QuorumVerification", "Witnesses")
            .OnlyWith({quorum, cached})
            .OnlyWith({quorum, {"keyVerification.verification.underlying", "quorum"}})
            .AsSetting("number of witnesses").RelievedBy(Relief::HALVING)
            .TriedFor({"answer-missing"}),
        Attribute("keyVerification.verification.timeToLive", "CachedVerification", "TimeToLive")
            .OnlyWith({cached}).AsSetting("lifetime of a cached verification")
            .RelievedBy(Relief::DOUBLING).AsTimer(),
        Own("keyVerification.verification.underlying", Form::CHOICE, "broadcast",
            "If the verification type is cached: the strategy that verifies a key on a cache miss.")
            .WithChoices({"broadcast", "quorum", "digest", "ledger"}).OnlyWith({cached})
            .OrOwn(OWN_VERIFICATIONS.kind),
        Structure("keyVerification.pairs", Shape::OWN, "a list of pairs",
            "List of pairs, each with a sending device and its recipient. Each round (one key "
            "verification and the data sent after it) uses the next pair in the list; after the "
            "last pair, the list starts again. With the protocol sscp, each pair is a sender and a "
            "topic. Under load (keyVerification.duration), only the listed senders send, each to a "
            "random one of its recipients. Default: random pairs.").AsLoad(Load::UNORDERED),
        Structure("keyVerification.topics", Shape::LIST,
            "a list of topics such as [{ name: A, subscribers: [1, 2] }], or count and "
            "subscribersPerTopic",
            "Topics for the protocol sscp: either a list of topics, or a map with the fields count "
            "and subscribersPerTopic.")
            .OnlyWith({sscp}).AsLoad(Load::UNORDERED),
        Own("keyVerification.topics[].name", Form::TEXT, "", "Name of the topic.").Required(),
        Structure("keyVerification.topics[].subscribers", Shape::TEXTS,
            "a list of devices' numbers",
                "Devices that subscribe to the topic, as a list of device numbers such as [1, 2]."),
        Own("keyVerification.topics.count", Form::COUNT, "",
            "Number of topics, named T1, T2 …").UpTo(10'000) // a key pair each
            .Required().AsLoad(),
        Own("keyVerification.topics.subscribersPerTopic", Form::TEXT, "",
            "Number of devices that subscribe to each topic, or the word all for every device. The "
            "devices are chosen at random.").AsLoad(),
        Attribute("crypto.keyType", "MtpExperiment", "KeyType").WithChoices({"rsa", "ml-kem-512",
            "ml-kem-768", "ml-kem-1024"}),
        Attribute("crypto.rsaBits", "MtpExperiment", "RsaBits").OnlyWith({rsa}),
        Attribute("crypto.topicRsaBits", "SscpRegistry", "RsaBits").OnlyWith({sscp})
            .OnlyWith({rsa}),
        Attribute("crypto.aes", "MtpExperiment", "Aes").WithChoices({"aes-128-gcm", "aes-256-gcm",
            "aes-128-cbc", "aes-256-cbc"}),
        Own("faults[].device", Form::COUNT, "",
            "For a tamper-key fault: the number of the device whose stored copy of a public key is "
            "altered."),
        Own("faults[].target", Form::COUNT, "",
            "For a tamper-key fault: the number of the device that owns the altered key. For a "
            "compromised broker: the number of the device whose public key the broker falsifies "
            "(default: all devices)."),
        Own("faults[].topic", Form::TEXT, "",
            "For a tamper-key fault with the protocol sscp: the name of the topic whose key is "
            "altered. Give either this field or faults[].target."),
        Own("faults[].replacement", Form::CHOICE, "none",
            "What a tamper-key fault puts in place of the device's copy of the key. none: an "
            "invalid key (the value None), which cannot be used for encryption. attacker: the "
            "attacker's public key.")
            .WithChoices({"none", "attacker"}),
        Own("faults[].devices", Form::TEXT, "",
            "For a compromise fault: how many devices are compromised, as a number (12) or a "
            "percentage (30%). A compromised device confirms every key that it is asked to verify. "
            "The compromised devices are chosen at random among those that are not in any fault's "
            "device, target or victims field. For a sybil fault: the number of fake devices, or a "
            "percentage of the number of real devices.").AsLoad(),
        Own("faults[].broker", Form::FLAG, "false",
            "For a compromise fault: whether the broker is compromised. A compromised broker "
            "distributes the attacker's public key in place of a device's public key."),
        Structure("faults[].victims", Shape::TEXTS, "a list of numbers of devices",
            "Devices to which a compromised broker sends the false key, as a list of device "
            "numbers. Default: all devices."),
        Own("faults[].forgeAnswers", Form::FLAG, "false",
            "Whether a compromised broker also forges the devices' answers to verification "
            "requests, so that the answers confirm the false key."),
        Own("faults[].message", Form::CHOICE, "data",
            "For a replay fault: whether the attacker resends recorded data (data), verification "
            "answers (answer) or key registrations (register). For a flood fault: whether the "
            "attacker sends data that nobody can decrypt (data) or opens connections "
            "(connect).").WithChoices({"data", "answer", "register", "connect"}),
        Own("faults[].after", Form::TIME, "100ms",
            "For a replay fault: the delay between recording a message and resending it. For a "
            "replay-token fault: the delay between reading a video viewer's access token from the "
            "ledger and using the token."),
        Own("faults[].answer", Form::CHOICE, "check",
            "For a sybil fault: the answer that the fake devices give to every key verification "
            "request, either check (the key matches) or error (the key differs).")
            .WithChoices({"check", "error"}),
        Own("faults[].rate", Form::COUNT, "100",
            "For a flood fault: the number of messages that the attacker sends, or of connections "
            "that it opens, per second.").UpTo(1'000'000).AsLoad(),
        Own("faults[].payload", Form::SIZE, "1KB",
            "For a flood fault: the size of the data in each attack message [B].")
            .UpTo(268'000'000).AsLoad(), // as KeyExperiment's Payload
    };
    section.roles = {
        {"device", {"device*", "attacker*"}},
    };
    section.faults = {
        {"tamper-key", Target::NO_NODE, "", {"device", "target", "topic", "replacement"},
            "An attacker replaces the copy of a public key that one device stores."},
        {"compromise", Target::NO_NODE, "", {"broker", "devices"},
            "Compromised devices confirm every key that they are asked to verify (they answer "
            "Check), even if their own copy of the key differs.", true, {"broker", "false"}},
        {"compromise", Target::NO_NODE, "", {"broker", "target", "victims", "forgeAnswers"},
            "If the field broker is true, the broker distributes the attacker's public key in "
            "place of a device's public key.", true,
            {"broker", "true"}},
        {"replay", Target::NO_NODE, "", {"until", "duration", "message", "after"},
            "An attacker records messages and resends them.", true},
        {"sybil", Target::NO_NODE, "", {"devices", "answer"},
            "An attacker registers fake devices, which then answer key verification "
            "requests.", true},
        {"flood", Target::NO_NODE, "", {"until", "duration", "message", "rate", "payload"},
            "An attacker sends data or opens connections at a high rate (denial of "
            "service).", true},
        {"revoked-certificate", Target::NO_NODE, "", {},
            "An attacker connects with a revoked certificate.", true},
    };
    section.events = {
        {"tamper-key", "An attacker replaced a device's stored copy of a public key."},
        {"compromise",
            "A compromised device started to confirm false keys, or a compromised broker started "
            "to distribute them."},
        {"key-mismatch",
            "A key verification found that the sender's copy of a public key differs from another "
            "copy."},
        {"answer-missing",
            "A device did not answer a key verification request before the timeout. The column "
            "node names the sender of the request, and the column detail names the device that did "
            "not answer."},
        {"undeliverable",
            "Data could not be sent or did not arrive, or a device tried to subscribe to an "
            "unknown topic."},
        {"tampered-send-caught",
            "A sender had a false copy of the recipient's public key. Key verification did not "
            "confirm that copy, so no data was sent."},
        {"tampered-send-missed",
            "A sender had a false copy of the recipient's public key, and key verification did not "
            "detect the false key."},
        {"eavesdropped", "The attacker decrypted data."},
        {"request-refused",
            "The broker refused a client's request in the key verification protocol SSCP.", {
            {"cause", "The reason."}}},
        {"replay-accepted", "A device or the broker accepted a replayed message."},
        {"replay-refused",
            "A device or the broker refused a replayed message, or the attacker's connection was "
            "refused."},
        {"sybil-accepted", "The broker registered a fake device."},
        {"sybil-refused",
            "The broker refused the connection of an attacker's fake device."},
        {"flood-accepted",
            "At least one message or connection of a flood (denial-of-service) attack reached the "
            "broker, and none of the attacker's connections was refused or cut off."},
        {"flood-refused",
            "A connection of a flooding attacker was refused or cut off, or none of the attacker's "
            "messages or connections reached the broker."},
        {"revoked-certificate-accepted",
            "The broker admitted an attacker with a revoked certificate."},
        {"revoked-certificate-refused",
            "The connection of an attacker with a revoked certificate closed before the broker "
            "admitted the attacker, because of the certificate or for any other reason."},
    };
    // clang-format on
    for (const auto& key : ListSectionArrivalKeys(section.name, "operations"))
    {
        auto ofLoad = key.OnlyWith({underLoad});
        if (key.GetName() == "keyVerification.interval")
        {
            ofLoad = ofLoad.OnlyWith({{"keyVerification.rate", "0"}});
        }
        section.keys.push_back(ofLoad);
    }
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
        "One row per operation of the key verification protocols, and one per attack attempt that "
        "was accepted or refused. The six stages (queue_s, keygen_s, crypto_s, network_s, broker_s "
        "and device_s) add up to the latency exactly. The stages are measured along the "
        "operation's critical path, which is the chain of messages that finished last.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("protocol", &Row::protocol, "", "Key verification protocol: sscp if the operation "
            "concerns a topic, and mtp otherwise, including for attacks."),
        Column("operation", &Row::operation, "",
            "Type of the operation: register (a device registers its public key), pubcheck (a "
            "sender verifies a key), datasend (a sender sends encrypted data), topic-register, "
            "topic-subscribe, topic-send, or the type of an attack."),
        Column("id", &Row::id, "", "Number of the operation in order of start, from 1."),
        Column("source", &Row::source, "",
            "The device that started the operation. For an attack, the source is the attacker."),
        Column("target", &Row::target, "",
            "The device or topic that the operation concerns; the word all means all devices. For "
            "an attack, the target is the attacked node."),
        Column("devices", &Row::devices, "",
            "Number of devices that take part, including the source; 0 for an attack. For the "
            "operations pubcheck and datasend, this column counts all devices, even if the sender "
            "asks only some of them. For the operation topic-register, this column counts the "
            "devices to which the broker announces the topic's key."),
        Column("start_s", &Row::start, "s",
            "When the operation started. Under load (keyVerification.duration), a pubcheck starts "
            "when it is due, even if it then waits in the sender's queue."),
        Column("end_s", &Row::end, "s", "When the operation ended."),
        Column("latency_s", &Row::latency, "s", "Time from start_s to end_s; 0 for an attack."),
        Column("outcome", &Row::outcome, "",
            "How the operation ended: ok, mismatch (verification found a different key), timeout, "
            "undeliverable (the data could not be sent, delivered or decrypted), dropped (the "
            "sender's queue was full), sender-down (the sender had crashed, or crashed while the "
            "operation was in its queue) or in-flight (the run ended before the operation did). A "
            "program's data that has not arrived by then is undeliverable if it is older than "
            "keyVerification.verificationTimeout. The outcome of an attack is accepted or refused."),
        Column("keygen_s", &Row::keygen, "s",
            "Part of the latency spent generating key pairs, on devices and, with the protocol "
            "SSCP, on the broker."),
        Column("crypto_s", &Row::crypto, "s",
            "Part of the latency spent encrypting and decrypting, on devices and, with the "
            "protocol SSCP, on the broker."),
        Column("network_s", &Row::network, "s",
            "Part of the latency spent in transit, queued in connections, or waiting for an answer "
            "that never arrives."),
        Column("broker_s", &Row::broker, "s", "Part of the latency spent in the broker's queue and "
                                              "processing."),
        Column("device_s", &Row::device, "s",
            "Part of the latency spent in the devices' queues and other processing."),
        Column("replies", &Row::replies, "",
            "Number of answers that the sender received to its key verification request."),
        Column("mismatches", &Row::mismatches, "",
            "Number of answers that reported a key different from the sender's copy. A mismatch "
            "that the sender finds without other devices adds 1."),
        Column("bytes", &Row::bytes, "B",
            "Bytes of the operation's PUBLISH packets (or their TLS records) to and from the "
            "broker. If the broker announces several public keys in one message, that message "
            "counts toward the operation that registered the first key."),
        Column("queue_s", &Row::queue, "s",
            "Part of the latency spent in the sender's queue, until the sender has verified the "
            "keys and encrypted the data of its earlier operations. Only a pubcheck under load has "
            "this stage."),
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
        "One row per MQTT PUBLISH of the key verification protocols MTP and SSCP, from a device to "
        "the broker or from the broker to a device. The rows are in the order in which the "
        "receivers read the messages. The table is written only with the option --messages.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("sent_s", &Row::sent, "s", "When the message was written to the connection."),
        Column("received_s", &Row::received, "s", "When the message had arrived completely."),
        Column("from", &Row::from, "", "The node that sent the message."),
        Column("to", &Row::to, "", "The node that received the message."),
        Column("topic", &Row::topic, "", "MQTT topic."),
        Column("message", &Row::message, "",
            "Type of the message, such as register, keys or verify. SSCP's message types begin "
            "with topic-."),
        Column("exchange", &Row::exchange, "",
            "ID of an exchange, which is a key verification and the data sent after it: device1#2 "
            "is the second exchange of device 1."),
        Column("detail", &Row::detail, "",
            "What the message concerns, depending on its type: the key's owner, the topic, the "
            "recipient of data, or the responding device and its answer. The answer is Check (the "
            "key matches) or Error (the key differs)."),
        Column("bytes", &Row::bytes, "B", "Size of the MQTT packet."),
        Column("operation", &Row::operation, "",
            "The kind of operation that the message is part of, as in operations.csv."),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
