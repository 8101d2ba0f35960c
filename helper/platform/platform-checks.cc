/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-checks.h"

#include "ns3/anchoring-section.h"
#include "ns3/argument-template.h"
#include "ns3/error-recovery.h"
#include "ns3/fabric-section.h"
#include "ns3/key-topic.h"
#include "ns3/key-verification-section.h"
#include "ns3/mqtt-string.h"
#include "ns3/mqtt-topic-levels.h"
#include "ns3/mtp-topic.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/sscp-message.h"
#include "ns3/traffic-section.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <string>

namespace ns3
{
namespace iotledger
{
namespace
{

const std::string PROVIDERS = "platform.providers";
const std::string APPLICATIONS = "platform.applications";
const std::string TOPICS = "platform.gateways.topics";
const std::string SERVICES = PROVIDERS + "[].services";
const std::string GATEWAY_COUNT = "platform.gateways.count";

using Offers = std::map<std::string, ServiceOffer>;

/// Finds services that ask each other in a circle. Each is looked at once, however many ways lead
/// to it. @param seen those looked at so far, each with whether it is on the present way
/// @return a way from @p service to one that is on it, such as "a asks a"; empty: there is none
std::string
FindCircle(const Offers& offers, const std::string& service, std::map<std::string, bool>& seen)
{
    const auto offer = offers.find(service);
    if (offer == offers.end())
    {
        return "";
    }
    if (const auto [earlier, isNew] = seen.emplace(service, true); !isNew)
    {
        return earlier->second ? service : "";
    }
    for (const auto& next : offer->second.asked)
    {
        if (const auto way = FindCircle(offers, next, seen); !way.empty())
        {
            seen[service] = false; // so that the circle is found only once
            return std::string(service).append(" asks ").append(way);
        }
    }
    seen[service] = false;
    return "";
}

/// Checks the services that providers ask in turn, and the storage that they give access to.
void
CheckProviders(const ScenarioPoint& point, const Offers& offers)
{
    std::map<std::string, bool> seen;
    for (const auto& entry : point.GetEntries(PROVIDERS))
    {
        const auto& storage = entry.GetText("storage");
        point.Attempt({"storage." + storage}, [&] {
            if (storage != "none" && !point.Has("storage." + storage))
            {
                entry.Refuse("storage", "the section storage." + storage + " as well");
            }
        });
        if (!entry.Find("asks"))
        {
            continue;
        }
        point.Attempt({SERVICES}, [&] {
            if (offers.count(entry.GetText("asks")) == 0)
            {
                entry.Refuse("asks", "a service that a provider offers");
            }
        });
        point.Attempt({}, [&] {
            if (point.GetCount(GATEWAY_COUNT) > 0 && entry.GetFlag("useGateway"))
            {
                entry.Refuse("asks",
                             "useGateway: false as well",
                             {},
                             "gateways request services only for applications");
            }
        });
        point.Attempt({SERVICES}, [&] {
            if (const auto way = FindCircle(offers, entry.GetText("asks"), seen); !way.empty())
            {
                entry.Refuse("asks", "services that do not request each other in a cycle", way);
            }
        });
    }
}

/// Checks that the stores for the data of requests are there, with no gateway before them.
void
CheckData(const ScenarioPoint& point, const Offers& offers)
{
    std::string known = "ledger";
    for (const auto& store : ScenarioSchema::Get(APPLICATIONS + "[].data").GetChoices())
    {
        known += point.Has("storage." + store) ? " or " + store : "";
    }
    for (const auto& entry : point.GetEntries(APPLICATIONS))
    {
        const auto& data = entry.GetText("data");
        if (data == "ledger")
        {
            continue;
        }
        if (!point.Has("storage." + data))
        {
            point.Attempt({"storage." + data},
                          [&] { entry.Refuse("data", known, {}, "there is no storage." + data); });
            continue;
        }
        point.Attempt({SERVICES, PROVIDERS + "[].useGateway"}, [&] {
            const auto offer = offers.find(entry.GetText("service"));
            const bool isBehindGateway = offer != offers.end() && offer->second.isBehindGateway;
            if (point.GetCount(GATEWAY_COUNT) > 0 &&
                (entry.GetFlag("useGateway") || isBehindGateway))
            {
                entry.Refuse(
                    "data",
                    "ledger, or useGateway: false for the applications and their providers",
                    {},
                    "nodes behind a gateway cannot reach the storage");
            }
        });
    }
}

/// Checks that gateways and those behind them can speak as `platform.gateways.protocol` says.
void
CheckGatewayProtocol(ScenarioPoint& point)
{
    const std::string key = "platform.gateways.protocol";
    if (point.GetText(key) == "mqtt" || point.GetCount(GATEWAY_COUNT) == 0)
    {
        for (const auto& fault : point.Get<KeySettings>().faults)
        {
            if (fault.target > point.GetCount("keyVerification.devices"))
            {
                point.Refuse(key,
                             "gateways with mtp or sscp, as a fault's target is a gateway's key");
            }
        }
    }
    if (point.GetText(key) == "mqtt")
    {
        return;
    }
    if (!point.Has("keyVerification"))
    {
        point.Refuse(key, "mqtt, or a section keyVerification, whose protocol it is");
    }
    if (point.GetText(key) == "sscp" && point.GetText("keyVerification.protocol") != "sscp")
    {
        point.Refuse(key, "mqtt or mtp, because keyVerification.protocol is mtp");
    }
    if (point.Has("keyLedger"))
    {
        point.Refuse(key,
                     "mqtt, because keys are verified by the ledger, which nodes behind gateways "
                     "cannot query");
    }
    point.Attempt({"hosts", "crypto"}, [&] {
        CheckHosts(point.Get<NetworkSettings>().hosts,
                   point.Get<PlatformSettings>().GetNodeNames(point.GetCount(GATEWAY_COUNT)),
                   point.Get<KeySettings>().rsaUses,
                   point.GetCache<CryptoProfiles>());
    });
}

/// Refuses a rule for data by MTP or SSCP that no gateway would get.
void
CheckKeyTopics(const ScenarioPoint& point)
{
    const auto& keys = point.Get<KeySettings>();
    std::vector<std::string> topics; // by which the devices of keyVerification send to gateways
    if (point.GetText("platform.gateways.protocol") != "mqtt" && point.Has("keyVerification") &&
        keys.pairs.empty())
    {
        topics = keys.topics.GetNames();
        std::transform(topics.begin(), topics.end(), topics.begin(), [](const auto& name) {
            return sscptopic::Data(name);
        });
        topics = point.GetText("keyVerification.protocol") == "sscp"
                     ? topics
                     : std::vector<std::string>{mtptopic::DATA};
    }
    for (const auto& entry : point.GetEntries(TOPICS))
    {
        const TopicRule rule{entry.GetText("topic"), "", ""};
        const auto matches = [&rule](const std::string& topic) {
            return IsMqttTopicFilter(rule.topic) && MqttTopicMatches(rule.topic, topic);
        };
        if (point.Has("keyVerification") && !rule.IsSecured() &&
            (IsKeyTopic(rule.topic) || matches(mtptopic::DATA)))
        {
            entry.Warn("topic",
                       "it submits the raw messages of key verification, which are no readings; "
                       "the devices' readings need exactly mtp/data or sscp/data/TOPIC");
        }
        point.Attempt({"platform.gateways.protocol", "keyVerification"}, [&] {
            if (rule.IsSecured() && !std::ranges::contains(topics, rule.topic))
            {
                entry.Refuse("topic",
                             topics.empty() ? "platform.gateways.protocol mtp or sscp, and no "
                                              "keyVerification.pairs of devices, with such data"
                                            : "data that devices send, such as " + topics.front());
            }
        });
    }
}

/// Gives a rule without a service the call of its operation. @throws ScenarioError
void
ResolveTopicRule(const ScenarioPoint& point, const ScenarioFields& entry, TopicRule& rule)
{
    const auto& operations = point.Get<LedgerSettings>().operations;
    if (rule.operation.empty())
    {
        const auto defaults = ListAnchorOperations("${client}/${index}");
        const auto found = defaults.find(point.GetText("fabric.chaincode"));
        if (found == defaults.end())
        {
            entry.Refuse("",
                         "a service or an operation",
                         "",
                         "only asset-transfer-basic and key-value have a default operation");
        }
        rule.call = found->second;
    }
    else if (operations.count(rule.operation) > 0) // else CheckServices has refused it
    {
        rule.call = operations.at(rule.operation);
    }
    if (!rule.IsBatched() && point.GetCount("platform.gateways.batchSize") > 1)
    {
        entry.Warn("operation",
                   "platform.gateways.batchSize has no effect on it; an operation for a batch uses "
                   "${argument:batch} or ${argument:digest}, and neither payload nor topic");
    }
}

/// @return the organisations of a group: those named, or one for each node, in turn.
/// @param first number of its first node, from 0
std::set<std::string>
FindOrganizations(const std::vector<std::string>& named,
                  uint64_t first,
                  uint64_t count,
                  const std::vector<OrganizationSpec>& all)
{
    std::set<std::string> found(named.begin(), named.end());
    for (uint64_t i = 0; named.empty() && i < std::min<uint64_t>(count, all.size()); ++i)
    {
        found.insert(all[(first + i) % all.size()].name);
    }
    return found;
}

bool
HaveCommonChannel(const OrganizationSpec& one, const OrganizationSpec& other)
{
    return one.channels.empty() || other.channels.empty() ||
           std::any_of(one.channels.begin(),
                       one.channels.end(),
                       [&other](const std::string& channel) { return other.IsMember(channel); });
}

/// @return roughly how many transactions the rules cause, if they match all readings of their kind.
double
CountForwarded(const ScenarioPoint& point)
{
    double plain = 0;
    for (const auto& group : point.Get<TrafficSettings>().publishers)
    {
        plain += group.CountMessages(point.GetLength("traffic.duration"));
    }
    const auto& load = point.Get<KeySettings>().load;
    const double secured =
        load ? load->CountMessages(point.GetLength("keyVerification.duration")) : 0;
    double readings = 0;
    for (const auto& rule : point.Get<PlatformSettings>().topics)
    {
        readings = std::max(readings, rule.IsSecured() ? secured : plain);
    }
    return readings / point.GetNumber("platform.gateways.batchSize");
}

/// Adds the work of the requests, unless they are too many. @throws ScenarioError
void
AddPlatformWork(ScenarioPoint& point)
{
    const auto& platform = point.Get<PlatformSettings>();
    const auto gateways = point.GetCount(GATEWAY_COUNT);
    double requests = 0;
    ScenarioWork work;
    for (const auto& group : platform.applications)
    {
        const double sent = group.CountMessages(point.GetLength("platform.duration"));
        requests += sent;
        const auto payload = group.fields.find("payload");
        if (payload != group.fields.end())
        {
            // The ledger copies the data to each server; a store, to the provider.
            const double copies = group.UsesStore() ? 2 : point.GetWork().servers;
            work.bytes += sent * copies *
                          static_cast<double>(quantity::ParseSize(payload->second).value_or(0));
        }
    }
    point.CheckAmount(APPLICATIONS + "[].interval",
                      requests,
                      MOST_TRANSACTIONS,
                      "requests in platform.duration");
    // One transaction asks, and one answers. A provider registers itself, and its service.
    const double providers = CountNodes(platform.providers);
    work.transactions = 2 * requests + 2 * providers;
    const double listeners = gateways > 0 ? static_cast<double>(gateways)
                                          : providers + CountNodes(platform.applications);
    work.notifications = work.transactions * listeners;
    work.transactions += gateways > 0 ? CountForwarded(point) : 0;
    point.AddWork(work);
}

} // namespace

void
CheckPlatform(ScenarioPoint& point)
{
    const auto& platform = point.Get<PlatformSettings>();
    const auto& ledger = point.Get<LedgerSettings>();
    const auto offers = ListOffers(platform.providers);
    CheckServices(point, platform, ledger.operations);
    CheckProviders(point, offers);
    CheckData(point, offers);
    CheckConsortia(point,
                   platform,
                   ledger.organizations,
                   point.GetCount(GATEWAY_COUNT),
                   point.GetCount("platform.gateways.batchSize") > 1);
    point.Attempt({}, [&] { CheckGatewayProtocol(point); });
    CheckKeyTopics(point);
    const auto entries = point.GetEntries(TOPICS);
    auto& rules = point.GetSettings<PlatformSettings>().topics;
    for (std::size_t i = 0; i < rules.size(); ++i)
    {
        if (rules[i].service.empty())
        {
            point.Attempt({"fabric.chaincode"},
                          [&] { ResolveTopicRule(point, entries.at(i), rules[i]); });
        }
    }
    point.Attempt({PROVIDERS}, [&] {
        if (platform.OnlyForwards() && point.GetCount(GATEWAY_COUNT) == 0)
        {
            point.Refuse(GATEWAY_COUNT, "at least 1 without platform.providers");
        }
    });
    point.Attempt({APPLICATIONS + "[].count", APPLICATIONS + "[].interval"},
                  [&] { AddPlatformWork(point); });
}

void
CheckServices(const ScenarioFields& scenario,
              const PlatformSettings& platform,
              const OperationTable& operations)
{
    if (platform.providers.empty() && !platform.OnlyForwards())
    {
        scenario.Attempt({TOPICS}, [&] {
            scenario.Refuse(PROVIDERS, "at least one group of providers, or " + TOPICS, "");
        });
    }
    const auto offers = ListOffers(platform.providers);
    const auto isKnown = [](const std::string& argument) {
        const auto names = ArgumentTemplate(argument).GetArgumentNames();
        return std::all_of(names.begin(), names.end(), [](const auto& name) {
            return std::ranges::contains(std::array{"batch", "digest", "payload", "topic"}, name);
        });
    };
    for (const auto& list : {APPLICATIONS, TOPICS})
    {
        for (const auto& entry : scenario.GetEntries(list))
        {
            scenario.Attempt({SERVICES}, [&] {
                if (entry.Find("service") && offers.count(entry.GetText("service")) == 0)
                {
                    entry.Refuse("service",
                                 offers.empty() ? "a service of " + PROVIDERS + ", which is missing"
                                                : "a service that a provider offers: " +
                                                      ListNames(ListKeys(offers)));
                }
            });
            scenario.Attempt({"fabric.chaincode", "workload.operations"}, [&] {
                const auto found = operations.find(entry.FindText("operation"));
                const auto texts = found == operations.end() ? std::vector<std::string>()
                                                             : found->second.GetTemplates();
                if (entry.Find("operation") && (found == operations.end() ||
                                                !std::all_of(texts.begin(), texts.end(), isKnown)))
                {
                    entry.Refuse("operation",
                                 "one of workload.operations, with no ${argument:…} but payload, "
                                 "topic, batch and digest");
                }
            });
        }
    }
}

void
CheckConsortia(const ScenarioFields& scenario,
               const PlatformSettings& platform,
               const std::vector<OrganizationSpec>& organizations,
               uint64_t gateways,
               bool isBatched)
{
    std::map<std::string, std::set<std::string>> offering; // organisations by service
    uint64_t first = 0;
    for (const auto& group : platform.providers)
    {
        for (const auto& service : group.services)
        {
            offering[service].merge(
                FindOrganizations(group.organizations, first, group.count, organizations));
        }
        first += group.count;
    }
    const std::vector<std::string> needs{"fabric.organizations",
                                         "fabric.channels",
                                         SERVICES,
                                         PROVIDERS + "[].organizations",
                                         PROVIDERS + "[].count",
                                         APPLICATIONS + "[].count",
                                         APPLICATIONS + "[].useGateway",
                                         GATEWAY_COUNT,
                                         "platform.gateways.batchSize"};
    const auto check = [&](const std::set<std::string>& asking,
                           const std::string& service,
                           const ScenarioFields& entry,
                           const std::string& field) {
        const auto offered = offering.find(service);
        if (offered == offering.end())
        {
            return; // that is an error of its own
        }
        scenario.Attempt(needs, [&] {
            for (const auto& one : organizations)
            {
                const auto reaches = [&](const OrganizationSpec& other) {
                    return offered->second.count(other.name) > 0 && HaveCommonChannel(one, other);
                };
                if (asking.count(one.name) > 0 &&
                    std::none_of(organizations.begin(), organizations.end(), reaches))
                {
                    entry.Refuse(field,
                                 "an organization on a channel with a device that offers " +
                                     service,
                                 one.name);
                }
            }
        });
    };
    first = 0;
    const auto devices = scenario.GetEntries(PROVIDERS);
    for (std::size_t i = 0; i < devices.size(); ++i)
    {
        const auto& group = platform.providers[i];
        if (!group.asks.empty())
        {
            auto named = group.organizations;
            named.resize(std::min<std::size_t>(named.size(), 1)); // it asks by its first identity
            check(FindOrganizations(named, first, group.count, organizations),
                  group.asks,
                  devices[i],
                  "asks");
        }
        first += group.count;
    }
    const auto speaking = FindOrganizations({}, 0, gateways, organizations);
    const auto groups = scenario.GetEntries(APPLICATIONS);
    first = 0;
    for (std::size_t i = 0; i < groups.size(); ++i)
    {
        const auto& group = platform.applications[i];
        std::vector<std::string> named;
        if (!group.organization.empty())
        {
            named.push_back(group.organization);
        }
        const bool isOwn = gateways == 0 || !group.usesGateway || !isBatched;
        check(isOwn ? FindOrganizations(named, first, group.count, organizations) : speaking,
              group.service,
              groups[i],
              "organization");
        first += group.count;
    }
    const auto rules = scenario.GetEntries(TOPICS);
    for (std::size_t i = 0; i < rules.size(); ++i)
    {
        if (!platform.topics[i].service.empty())
        {
            check(speaking, platform.topics[i].service, rules[i], "service");
        }
    }
}

} // namespace iotledger
} // namespace ns3
