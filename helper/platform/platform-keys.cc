/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/factor-rules.h"
#include "ns3/key-needs.h"
#include "ns3/node-group.h"
#include "ns3/own-parts.h"
#include "ns3/platform-rows.h"
#include "ns3/scenario-point.h"
#include "ns3/section-description.h"

#include <string>

namespace ns3
{
namespace iotledger
{

SectionDescription
DescribePlatform()
{
    using namespace keytable;
    SectionDescription section{"platform", {}};
    const KeyCondition hasGateways{"platform.gateways.count", "0", true};
    const KeyCondition hasNoStorage{"storage", "none"};
    const FactorRule ifBatching = [](const FactorContext& gateways) {
        return gateways.GetText("batchSize") != "1" ? FactorUse::ALWAYS : FactorUse::ON_REQUEST;
    };
    static const KeyNeed gateways{[](const ValueContext& value) {
                                      return value.point.Find("platform.gateways.count") &&
                                             value.point.GetCount("platform.gateways.count") > 0;
                                  },
                                  UnlessImplied("no effect without platform.gateways.count")};
    static const KeyNeed timeToVary{[](const ValueContext& value) {
                                        return GetField(value.entry, "computeTime").text != "0s" ||
                                               GetField(value.entry, "actTime").text != "0s";
                                    },
                                    {"no effect without computeTime or actTime"}};
    // clang-format off
    section.keys = {
        Own("platform.duration", Form::TIME, "600s",
            "How long the applications keep sending service requests. The applications start when "
            "all providers (the devices that offer services) have registered on the ledger, or "
            "when the timeout platform.patience expires.").AtLeast(NanoSeconds(1)).AsLoad(),
        Own("platform.startSpread", Form::TIME, "1s",
            "Each provider (a device that offers services) starts to register after a random "
            "delay, drawn uniformly between 0 and this value. The delay is measured from when the "
            "chaincode can be invoked and enrollment (platform.enroll) has finished. Each camera "
            "of storage.streaming starts its stream after a random delay in the same range, "
            "measured from the start of the run."),
        Own("platform.patience", Form::TIME, "60s",
            "Inactivity timeout during startup. If no further provider (a device that offers "
            "services) registers for this long, the applications start without waiting for the "
            "remaining providers. If enrollment with the certificate authorities stalls for this "
            "long, the applications send no requests. However, if only crashed nodes have yet to "
            "enroll, startup continues without them. In a scenario without traffic, this is also "
            "the inactivity timeout of the last readings for platform.gateways.topics.")
            .AtLeast(MilliSeconds(1)).AsTimer(),
        Own("platform.enroll", Form::FLAG, "true",
            "Whether devices and applications first enroll with their organization's certificate "
            "authority (the nodes ca1, ca2 …), directly or through their MQTT gateway. If false, "
            "their Fabric identities are preinstalled."),
        Attribute("platform.orderReads", "PlatformSdk", "OrderReads"),
        Own("platform.gateways.count", Form::COUNT, "0",
            "Number of MQTT gateways. Devices and applications with useGateway: true send their "
            "calls through an MQTT broker to a gateway, which accesses the ledger for them. With 0 "
            "gateways, they access the ledger directly. The default is 1 in a scenario with "
            "platform.gateways.topics.")
            .FromZero().UpTo(1000).AsSetting("number of gateways"),
        Own("platform.gateways.protocol", Form::CHOICE, "mqtt",
            "Protocol between the MQTT gateways and their clients: plain MQTT messages (mqtt), or "
            "encrypted messages with key verification (mtp or sscp, as set in the scenario's "
            "keyVerification section). With mtp or sscp, the gateways and their clients take part "
            "in key verification as additional devices. If platform.gateways.topics has data of MTP "
            "or SSCP, the default is keyVerification.protocol.")
            .WithChoices({"mqtt", "mtp", "sscp"}).OnlyWith({hasGateways}),
        Own("platform.gateways.broker", Form::TEXT, "",
            "The broker that the gateways connect to, such as the bridged broker1. Default: the "
            "central one, broker.").Optional().OnlyWith({hasGateways}),
        Attribute("platform.gateways.qos", "GatewayLink", "Qos").OnlyWith({hasGateways}),
        Attribute("platform.gateways.batchSize", "PlatformGateway", "BatchSize")
            .OnlyWith({hasGateways}).AsSetting("readings per transaction", ifBatching),
        Attribute("platform.gateways.batchTimeout", "PlatformGateway", "BatchTimeout")
            .OnlyWith({hasGateways})
            .OnlyWith({{"platform.gateways.batchSize", "1", true}})
            .AsSetting("batch timeout of a gateway", ifBatching).RelievedBy(Relief::HALVING)
            .AsTimer().TriedBothWays(),
        Own("platform.gateways.maxCalls", Form::COUNT, "0",
            "Maximum number of concurrent ledger calls that an MQTT gateway makes for incoming "
            "MQTT requests and messages; the rest are queued. Each service request, or batch of "
            "requests, counts as two ledger calls toward this limit. With the value 0, the MQTT "
            "gateways that use the same peer get equal shares of 80 % of that peer's concurrency "
            "limit (fabric.limits.gatewayService).")
            .FromZero().UpTo(1'000'000).RelievedBy(Relief::DOUBLING).AsLimit(),
        Structure("platform.gateways.topics", Shape::RULES, "a rule, or a list of them",
            "A rule, or a list of rules, by which the gateways forward readings to the ledger. The "
            "first rule whose topic filter matches a message applies. The sensors start when the "
            "gateways are ready, and anchors.csv follows each reading to its commit.")
            .Optional().OnlyWith({hasGateways}),
        Own("platform.gateways.topics[].topic", Form::TEXT, "",
            "Topic filter that selects the messages to forward, such as plant/#. The devices of "
            "keyVerification send their data on mtp/data or sscp/data/TOPIC.")
            .Required(),
        Own("platform.gateways.topics[].service", Form::TEXT, "",
            "Name of the service to which the gateway forwards each matching message, as a service "
            "request."),
        Own("platform.gateways.topics[].operation", Form::TEXT, "",
            "Alternative to the key 'service': an entry of workload.operations that the gateway "
            "invokes. Its arguments can contain ${argument:payload} (base64-encoded if binary), "
            "${argument:topic}, ${argument:batch} (the payloads of a batch, each followed by a "
            "line feed) and ${argument:digest} (the SHA-256 of the batch's concatenated payloads, "
            "in hexadecimal). An operation that uses only batch or digest is invoked once per "
            "batch, and any other once per message. Default: the digest is stored under a new key, "
            "by CreateAsset (chaincode asset-transfer-basic) or Put (chaincode key-value)."),
        Structure("platform.providers", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of devices that offer services, or a list of groups. The devices are named "
            "provider1, provider2 …"),
        Own("platform.providers[].count", Form::COUNT, "1",
            "Number of devices in the group.").UpTo(100'000).AsSetting("number of providers")
            .AsLoad(),
        Structure("platform.providers[].services", Shape::NAMES,
            "names of services, without slashes, such as [light, lock]",
            "The services that each device offers: one name or a list.").Required(),
        Structure("platform.providers[].organizations", Shape::NAMES,
            "names of organizations such as [Org1, Org2]",
            "Organizations in which each device offers its services, with one identity per "
            "organization. Default: each device belongs to one organization, assigned "
            "round-robin.").Optional(),
        Attribute("platform.providers[].computeTime", "TimedAction", "ComputeTime")
            .OnlyWith({hasNoStorage}).AsCost("CPU time of a service"),
        Attribute("platform.providers[].actTime", "TimedAction", "ActTime")
            .OnlyWith({hasNoStorage}).AsCost("time of an action"),
        Attribute("platform.providers[].variation", "TimedAction", "Variation")
            .OnlyWith({hasNoStorage}).Needs(timeToVary),
        Attribute("platform.providers[].payload", "TimedAction", "AnswerBytes").InBytes()
            .OnlyWith({hasNoStorage}).AsLoad(),
        Own("platform.providers[].handler", Form::TEXT, "",
            "Plug-in that handles the service requests, instead of the built-in handler configured "
            "by computeTime, actTime, variation and payload.")
            .OrOwn(OWN_HANDLERS.kind).OnlyWith({{"storage", "none"}}),
        OwnParameters("platform.providers[].parameters", "the handler plug-in"),
        Own("platform.providers[].asks", Form::TEXT, "",
            "Name of another service that a device calls while it handles a request. The device "
            "first carries out the request, then calls the other service, and responds once that "
            "call has ended. Default: none."),
        Own("platform.providers[].storage", Form::CHOICE, "none",
            "Storage server that runs on the device. streaming: the device runs the video server "
            "configured in storage.streaming, and its services issue access tokens for that "
            "server. none: the device runs no server.")
            .WithChoices({"none", "streaming"}),
        Own("platform.providers[].leavesAfter", Form::TIME, "0s",
            "Time after which the devices of this group deregister from the platform, measured "
            "from when the applications start to send requests. 0: the devices never deregister.")
            .AsTimer(),
        Own("platform.providers[].useGateway", Form::FLAG, "true",
            "Whether the devices access the ledger through an MQTT gateway "
            "(if platform.gateways defines any).").Needs(gateways),
        Structure("platform.applications", Shape::GROUPS, "a group of nodes, or a list of them",
            "A group of applications that request services, or a list of groups. The applications "
            "are named application1, application2 …"),
        Own("platform.applications[].count", Form::COUNT, "1",
            "Number of applications in the group.")
            .UpTo(100'000).AsSetting("number of applications").AsLoad(),
        Own("platform.applications[].service", Form::TEXT, "",
            "Name of the service that the applications request. If several devices offer the "
            "service, the applications are spread across them. A request that gets no response is "
            "retried at another of these devices, up to as many attempts as there are devices.")
            .Required(),
        Own("platform.applications[].organization", Form::TEXT, "",
            "Organization that issues the applications' identities. Default: the applications are "
            "assigned round-robin to all organizations."),
        Own("platform.applications[].payload", Form::SIZE, "10B",
            "Size of the data that an application sends with each service request.")
            .UpTo(10'000'000).AsSetting("payload").AsLoad(),
        Own("platform.applications[].data", Form::CHOICE, "ledger",
            "Where the data of a service request is stored: on the ledger in the request itself "
            "(ledger), off-chain in the object store (objects), or off-chain in the message queue "
            "(queue). The scenario's storage section configures the object store and the queue. "
            "With off-chain storage, the request contains a reference and an integrity proof "
            "instead of the data.").WithChoices({"ledger", "objects", "queue"}),
        Own("platform.applications[].sealed", Form::FLAG, "false",
            "Whether a request's off-chain data is encrypted for the receiving device."),
        Own("platform.applications[].useGateway", Form::FLAG, "true",
            "Whether the applications access the ledger through an MQTT gateway (if "
            "platform.gateways defines any).").Needs(gateways),
        Attribute("platform.applications[].responseTimeout", "ServiceApplication",
            "ResponseTimeout").RelievedBy(Relief::DOUBLING).AsTimer()
            .TriedBothWays().TriedFor({"requests-timeout"}),
        Attribute("platform.applications[].refreshInterval", "ServiceApplication",
            "RefreshInterval").AsTimer(),
    };
    section.events = {
        {"alter-data",
            "An attacker started to alter the off-chain data that this application stores."},
        {"data-refused",
            "The device refused off-chain data that is missing, altered, not encrypted for this "
            "device, or not signed by a member of the ledger's organizations.", {
            {"cause", "The reason."}}},
    };
    // clang-format on
    section.tables = {RequestRow::Describe()};
    const auto arrivals = ListArrivalKeys("platform.applications", "requests");
    section.keys.insert(section.keys.end(), arrivals.begin(), arrivals.end());
    // clang-format off
    section.roles = {
        {"application", {"application*"}, false, {"expire", "revoke", "alter-data",
            "replay-token"}},
        {"ca", {"ca[1-9]*"}}, // not camera1
        {"gateway", {"gateway*"}, false, {"expire", "revoke"}},
        {"provider", {"provider*"}, false, {"expire", "revoke"}},
    };
    section.faults = {
        {"alter-data", Target::ROLES, "an application", {"until", "duration"},
            "An attacker alters the off-chain data that an application stores."},
    };
    // clang-format on
    section.brings = {"fabric", "workload"};
    section.related = {"platform"};
    return section;
}

/// Gateways, whose keys are the platform's, speak MQTT.
SectionDescription
DescribeGateways()
{
    SectionDescription section{"platform.gateways", {}};
    section.brings = {"mqtt"};
    return section;
}

/// Devices that verify keys by a ledger call the platform's chaincode.
SectionDescription
DescribeKeyLedger()
{
    SectionDescription section{"keyLedger", {}};
    section.isAskedFor = [](const ScenarioValue& scenario) {
        const auto is = [&scenario](const std::string& key, const std::string& text) {
            const auto* value = scenario.FindPath("keyVerification.verification." + key);
            return value && value->text == text;
        };
        return is("type", "ledger") || (is("type", "cached") && is("underlying", "ledger"));
    };
    section.brings = {"fabric", "workload"};
    return section;
}

/// Devices with programs of the user's call a ledger that is there, and the platform's services.
SectionDescription
DescribeDeviceLedger()
{
    SectionDescription section{"deviceLedger", {}};
    section.isAskedFor = [](const ScenarioValue& scenario) {
        return scenario.Find("devices") && (scenario.Find("fabric") || scenario.Find("platform"));
    };
    return section;
}

const ResultTable&
RequestRow::Describe()
{
    using Row = RequestRow;
    // clang-format off
    static const auto table = DescribeTable("requests", ResultTable::Join::APPEND,
        "One row per attempt of a service request, in order of completion. The timestamp of a "
        "stage is empty if the attempt did not reach that stage. If a request does not pass "
        "through an MQTT gateway, the timestamps broker_s, gateway_s and forwarded_s all equal "
        "start_s. For requests through an MQTT gateway, only the last attempt has a row.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("id", &Row::id, "",
            "UUID of the request; each retry gets a new one. Requests that an MQTT gateway batched "
            "together share a UUID."),
        Column("application", &Row::application, "",
            "The requester: an application, a device, or an MQTT gateway that forwards a message "
            "(platform.gateways.topics)."),
        Column("provider", &Row::provider, "",
            "The device to which the request was addressed. The cell can be empty if an MQTT "
            "gateway never forwarded the request."),
        Column("service", &Row::service, "",
            "Name of the requested service. Empty if the column provider is empty."),
        Column("attempt", &Row::attempt, "", "Number of the attempt, from 1."),
        Column("start_s", &Row::start, "s",
            "When this attempt started. For a request through an MQTT gateway, when the requester "
            "sent its call."),
        Column("broker_s", &Row::atBroker, "s",
            "When the MQTT broker received the application's call."),
        Column("gateway_s", &Row::atGateway, "s",
            "When the MQTT gateway received the application's call."),
        Column("forwarded_s", &Row::forwarded, "s",
            "When the MQTT gateway started this attempt, after batching and queuing."),
        Column("queried_s", &Row::queried, "s",
            "When the application, or its MQTT gateway, had found the service in the ledger's "
            "service registry."),
        Column("stored_s", &Row::stored, "s",
            "When the request's off-chain data had been stored. Without such data, equal to "
            "queried_s."),
        Column("requested_s", &Row::requested, "s",
            "When the endorsed request was submitted for ordering."),
        Column("request_ordered_s", &Row::requestOrdered, "s",
            "When the orderers had agreed on the request's block. Empty if request_notified_s is "
            "empty."),
        Column("request_committed_s", &Row::requestCommitted, "s",
            "When the request's block was first committed by any peer. Empty if request_notified_s "
            "is empty."),
        Column("request_notified_s", &Row::requestNotified, "s",
            "When the provider, or its MQTT gateway, received the request's chaincode event."),
        Column("request_fetched_s", &Row::requestFetched, "s",
            "When the provider, or its MQTT gateway, had read the request from the ledger."),
        Column("retrieved_s", &Row::retrieved, "s",
            "When the provider finished fetching and checking the off-chain data. Without such "
            "data, equal to request_fetched_s."),
        Column("acted_s", &Row::acted, "s",
            "When the provider had carried out or refused the request, and any call to another "
            "service had ended."),
        Column("responded_s", &Row::responded, "s",
            "When the endorsed response was submitted for ordering."),
        Column("response_ordered_s", &Row::responseOrdered, "s",
            "When the orderers had agreed on the response's block. Empty if response_notified_s is "
            "empty."),
        Column("response_committed_s", &Row::responseCommitted, "s",
            "When the response's block was first committed by any peer. Empty if "
            "response_notified_s is empty."),
        Column("response_notified_s", &Row::responseNotified, "s",
            "When the application, or its MQTT gateway, received the response's chaincode event."),
        Column("response_fetched_s", &Row::responseFetched, "s",
            "When the application, or its MQTT gateway, had read the response from the ledger."),
        Column("delivered_s", &Row::delivered, "s", "When the response reached the application."),
        Column("latency_s", &Row::latency, "s",
            "Time from start_s until the attempt ended, whatever its outcome."),
        Column("outcome", &Row::outcome, "",
            "How the attempt ended: ok (the provider carried out the request), refused (the "
            "provider responded with a nonzero status), unavailable (the service was not "
            "registered), timeout (no response arrived in time), failed (a transaction failed, the "
            "off-chain data could not be stored, the response could not be read, or the requester "
            "crashed) or in-flight (the requester was still waiting when the run ended)."),
        OrNumber(Column("code", &Row::code, "",
            "Result code: the numeric status in the provider's response, Fabric's code for a "
            "failed transaction, DATA_NOT_STORED, RESPONSE_NOT_FOUND or CRASHED. If the column "
            "contains only numeric statuses, the Python API reads it as numbers instead of text.")),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
