/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/node-group.h"
#include "ns3/own-parts.h"
#include "ns3/platform-rows.h"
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
    // clang-format off
    section.keys = {
        Own("platform.duration", Form::TIME, "600s",
            "How long applications ask for services. They begin when all providers have "
            "registered.").AtLeast(NanoSeconds(1)),
        Own("platform.startSpread", Form::TIME, "1s",
            "Each provider begins to register at a time that is drawn uniformly from zero to "
            "this, counted from when the chaincode can be called and all have enrolled. Cameras "
            "begin to publish at such a time after the start of the run."),
        Own("platform.patience", Form::TIME, "60s",
            "If no further provider registers for this long, applications ask without the missing "
            "ones. If no further node enrols for this long, applications do not ask at all, unless "
            "only crashed nodes are missing.").AtLeast(MilliSeconds(1)),
        Own("platform.enroll", Form::FLAG, "true",
            "true: when the run begins, devices and applications get their identities from the "
            "certificate authorities of their organisations, ca1, ca2 and so on. false: they have "
            "their identities from the start."),
        Attribute("platform.orderReads", "PlatformSdk", "OrderReads"),
        Own("platform.gateways.count", Form::COUNT, "0",
            "Number of gateways that speak to the ledger for devices and applications. These then "
            "speak MQTT to the gateways, through a broker.").FromZero().UpTo(1000),
        Own("platform.gateways.protocol", Form::CHOICE, "mqtt",
            "How the gateways and those behind them speak to each other: by plain messages (mqtt), "
            "or by the protocol of keyVerification (mtp or sscp), as further devices of it.")
            .WithChoices({"mqtt", "mtp", "sscp"}).OnlyWith({hasGateways}),
        Attribute("platform.gateways.qos", "GatewayLink", "Qos").OnlyWith({hasGateways}),
        Attribute("platform.gateways.batchSize", "PlatformGateway", "BatchSize")
            .OnlyWith({hasGateways}),
        Attribute("platform.gateways.batchTimeout", "PlatformGateway", "BatchTimeout")
            .OnlyWith({hasGateways})
            .OnlyWith({{"platform.gateways.batchSize", "1", true}}),
        Own("platform.gateways.maxCalls", Form::COUNT, "0",
            "How many calls of the ledger a gateway may have under way. Further messages wait in "
            "the gateway. A request for a service counts as two calls. 0: the gateways at a peer "
            "share four fifths of fabric.limits.gatewayService.").FromZero().UpTo(1'000'000),
        Structure("platform.gateways.topics", Shape::RULES, "a rule, or a list of them",
            "Rules for messages of devices that know nothing of gateways, such as those of "
            "traffic, or a single rule. The first rule whose topic matches a message holds.")
            .Optional().OnlyWith({hasGateways}),
        Own("platform.gateways.topics[].topic", Form::TEXT, "", "Topic filter, such as plant/#.")
            .Required(),
        Own("platform.gateways.topics[].service", Form::TEXT, "",
            "Name of the service that is asked to take each message."),
        Own("platform.gateways.topics[].operation", Form::TEXT, "",
            "Instead of service: one of workload.operations, which is called with each message as "
            "${argument:payload}."),
        Structure("platform.providers", Shape::GROUPS, "a group of nodes, or a list of them",
            "Groups of devices that offer services, or a single group. The devices are called "
            "provider1, provider2 …"),
        Own("platform.providers[].count", Form::COUNT, "1", "How many devices.").UpTo(100'000),
        Structure("platform.providers[].services", Shape::NAMES,
            "names of services, without slashes, such as [light, lock]",
            "Names of the services that each device offers, or a single name.").Required(),
        Structure("platform.providers[].organizations", Shape::NAMES,
            "names of organisations such as [Org1, Org2]",
            "Organisations in which each device serves, with an identity of each. Default: one "
            "organisation for each device, in turn.").Optional(),
        Attribute("platform.providers[].computeTime", "TimedAction", "ComputeTime")
            .OnlyWith({hasNoStorage}),
        Attribute("platform.providers[].actTime", "TimedAction", "ActTime")
            .OnlyWith({hasNoStorage}),
        Attribute("platform.providers[].variation", "TimedAction", "Variation")
            .OnlyWith({hasNoStorage}),
        Attribute("platform.providers[].payload", "TimedAction", "AnswerBytes").InBytes()
            .OnlyWith({hasNoStorage}),
        Own("platform.providers[].handler", Form::TEXT, "",
            "Your own handler of the requests, in place of computeTime, actTime and payload.")
            .OrOwn(OWN_HANDLERS.kind).OnlyWith({{"storage", "none"}}),
        OwnParameters("platform.providers[].parameters", "that handler"),
        Own("platform.providers[].asks", Form::TEXT, "",
            "Name of a further service that each device asks after it has acted and before it "
            "answers. Default: none."),
        Own("platform.providers[].storage", Form::CHOICE, "none",
            "Storage that runs on the device and that its services give access to. streaming: the "
            "server of storage.streaming. none: a request takes computeTime and actTime.")
            .WithChoices({"none", "streaming"}),
        Own("platform.providers[].leavesAfter", Form::TIME, "0s",
            "When the devices deregister, counted from when applications begin to ask. 0: never."),
        Own("platform.providers[].useGateway", Form::FLAG, "true",
            "Whether a gateway speaks to the ledger for the devices, if there are gateways."),
        Structure("platform.applications", Shape::GROUPS, "a group of nodes, or a list of them",
            "Groups of applications that ask for services, or a single group. The applications "
            "are called application1, application2 …"),
        Own("platform.applications[].count", Form::COUNT, "1", "How many applications.")
            .UpTo(100'000),
        Own("platform.applications[].service", Form::TEXT, "",
            "Name of the service that they ask for. If several devices offer it, each application "
            "begins with a different device, and goes on to the next one when that device is away.")
            .Required(),
        Own("platform.applications[].organization", Form::TEXT, "",
            "Organisation that each application has its identity from. Default: one organisation "
            "for each application, in turn."),
        Own("platform.applications[].payload", Form::SIZE, "10B", "Size of a request's argument.")
            .UpTo(10'000'000),
        Own("platform.applications[].data", Form::CHOICE, "ledger",
            "Where that argument travels: with the request on the ledger, or through a store of "
            "storage (objects or queue). The request then has only a reference to the data and a "
            "proof.").WithChoices({"ledger", "objects", "queue"}),
        Own("platform.applications[].sealed", Form::FLAG, "false",
            "Whether data in a store is encrypted for the device that is asked."),
        Own("platform.applications[].useGateway", Form::FLAG, "true",
            "Whether a gateway speaks to the ledger for the applications, if there are gateways."),
        Attribute("platform.applications[].responseTimeout", "ServiceApplication",
            "ResponseTimeout"),
        Attribute("platform.applications[].refreshInterval", "ServiceApplication",
            "RefreshInterval"),
    };
    section.events = {
        {"alter-data",
            "Somebody started to alter the off-chain data that this application stores."},
        {"data-refused",
            "The device refused off-chain data that is missing, altered, not sealed for it, or "
            "not signed by a member of the ledger's organizations.", {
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
        {"alter-data", Target::ROLES, "an application", {"until"},
            "Somebody alters the data that an application puts into a store."},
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
        "One row per service request, in order of completion, with the time of each stage. A "
        "time is empty if the request did not reach that stage. Without an MQTT gateway, the "
        "gateway's stages take no time. A retry at another device has its own row.", {
        Column("run", &Row::run, "", "Number of the run."),
        Column("id", &Row::id, "", "UUID of the request."),
        Column("application", &Row::application, "",
            "The requester: an application, a gateway, or a device that requests another "
            "service."),
        Column("provider", &Row::provider, "",
            "The device that was asked. Empty if there was none."),
        Column("service", &Row::service, "", "Name of the service. Empty if no device was asked."),
        Column("attempt", &Row::attempt, "", "Number of the attempt, from 1."),
        Column("start_s", &Row::start, "s", "When the application started the request."),
        Column("broker_s", &Row::atBroker, "s",
            "When the MQTT broker received the application's call."),
        Column("gateway_s", &Row::atGateway, "s", "When the gateway received the call."),
        Column("forwarded_s", &Row::forwarded, "s",
            "When the gateway's batch was full or timed out."),
        Column("queried_s", &Row::queried, "s",
            "When the registry had confirmed to the application, or its gateway, that the "
            "service exists."),
        Column("stored_s", &Row::stored, "s",
            "When the off-chain data, if any, was stored, and the request referred to it."),
        Column("requested_s", &Row::requested, "s",
            "When the request was endorsed, and submitted for ordering."),
        Column("request_ordered_s", &Row::requestOrdered, "s",
            "When the orderers had agreed on the request's block."),
        Column("request_committed_s", &Row::requestCommitted, "s",
            "When the first peer had committed that block."),
        Column("request_notified_s", &Row::requestNotified, "s",
            "When the device received the event."),
        Column("request_fetched_s", &Row::requestFetched, "s",
            "When the device had read the request from the ledger."),
        Column("retrieved_s", &Row::retrieved, "s",
            "When the device had fetched and verified the off-chain data."),
        Column("acted_s", &Row::acted, "s",
            "When the device had acted, and had the response of any service that it requested in "
            "turn."),
        Column("responded_s", &Row::responded, "s",
            "When the response was endorsed, and submitted for ordering."),
        Column("response_ordered_s", &Row::responseOrdered, "s",
            "When the orderers had agreed on the response's block."),
        Column("response_committed_s", &Row::responseCommitted, "s",
            "When the first peer had committed that block."),
        Column("response_notified_s", &Row::responseNotified, "s",
            "When the application received the event."),
        Column("response_fetched_s", &Row::responseFetched, "s",
            "When the application, or its gateway, had read the response."),
        Column("delivered_s", &Row::delivered, "s", "When the application had the response."),
        Column("latency_s", &Row::latency, "s",
            "Time from start_s until the request ended, whatever its outcome."),
        Column("outcome", &Row::outcome, "",
            "ok (the device carried out the request), refused (it responded with a nonzero "
            "status), unavailable (the service was not registered), timeout (no response "
            "arrived) or failed (a transaction failed, or the requester crashed)."),
        OrNumber(Column("code", &Row::code, "",
            "The device's status, Fabric's code for the failed transaction, RESPONSE_NOT_FOUND "
            "or CRASHED. Python reads the column as numbers if it has only statuses.")),
    });
    // clang-format on
    return table;
}

} // namespace iotledger
} // namespace ns3
