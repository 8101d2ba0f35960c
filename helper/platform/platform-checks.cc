/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-checks.h"

#include "ns3/argument-template.h"
#include "ns3/fabric-section.h"
#include "ns3/key-verification-section.h"
#include "ns3/mtp-topic.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/sscp-message.h"

#include <algorithm>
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
            return std::string(service).append(" asks ").append(way);
        }
    }
    seen[service] = false;
    return "";
}

/// Checks the services that providers ask in turn, and the storage that they give access to.
void
CheckProviders(const ScenarioPoint& point, const Offers& offers, bool hasGateways)
{
    std::map<std::string, bool> seen;
    for (const auto& entry : point.GetEntries(PROVIDERS))
    {
        if (const auto& storage = entry.GetText("storage");
            storage != "none" && !point.Has("storage." + storage))
        {
            entry.Refuse("storage", "the section storage." + storage + " as well");
        }
        if (!entry.Find("asks"))
        {
            continue;
        }
        if (offers.count(entry.GetText("asks")) == 0)
        {
            entry.Refuse("asks", "a service that a provider offers");
        }
        if (hasGateways && entry.GetFlag("useGateway"))
        {
            entry.Refuse("asks",
                         "useGateway: false as well",
                         {},
                         "gateways request services only for applications");
        }
        if (const auto way = FindCircle(offers, entry.GetText("asks"), seen); !way.empty())
        {
            entry.Refuse("asks", "services that do not request each other in a cycle", way);
        }
    }
}

/// Checks that the stores for the data of requests are there, with no gateway before them.
void
CheckData(const ScenarioPoint& point, const Offers& offers, bool hasGateways)
{
    std::string known = "ledger";
    for (const auto& store : ScenarioSchema::Get(APPLICATIONS + "[].data").GetChoices())
    {
        known += point.Has("storage." + store) ? " or " + store : "";
    }
    for (const auto& entry : point.GetEntries(APPLICATIONS))
    {
        const auto& data = entry.GetText("data");
        if (data != "ledger" && !point.Has("storage." + data))
        {
            entry.Refuse("data", known, {}, "there is no storage." + data);
        }
        if (data != "ledger" && hasGateways &&
            (entry.GetFlag("useGateway") || offers.at(entry.GetText("service")).isBehindGateway))
        {
            entry.Refuse("data",
                         "ledger, or useGateway: false for the applications and their providers",
                         {},
                         "nodes behind a gateway cannot reach the storage");
        }
    }
}

/// Checks that gateways and those behind them can speak as `platform.gateways.protocol` says.
void
CheckGatewayProtocol(ScenarioPoint& point)
{
    const std::string key = "platform.gateways.protocol";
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
    CheckHosts(
        point.Get<NetworkSettings>().hosts,
        point.Get<PlatformSettings>().GetNodeNames(point.GetCount("platform.gateways.count")),
        point.Get<KeySettings>().rsaUses,
        point.GetCache<CryptoProfiles>());
}

/// Refuses a rule for data by MTP or SSCP that no gateway would get.
void
CheckKeyTopics(const ScenarioPoint& point)
{
    const auto& keys = point.Get<KeySettings>();
    std::vector<std::string> topics; // by which the devices of keyVerification send to gateways
    if (point.GetText("platform.gateways.protocol") != "mqtt" && keys.pairs.empty())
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
        if (const auto& topic = entry.GetText("topic");
            TopicRule{topic, "", ""}.IsSecured() && !IsAmong(topic, topics))
        {
            entry.Refuse("topic",
                         topics.empty() ? "platform.gateways.protocol mtp or sscp, and no "
                                          "keyVerification.pairs of devices, with such data"
                                        : "data that devices send, such as " + topics.front());
        }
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

} // namespace

void
CheckPlatform(ScenarioPoint& point)
{
    const auto& platform = point.Get<PlatformSettings>();
    const auto& ledger = point.Get<LedgerSettings>();
    const auto gateways = point.GetCount("platform.gateways.count");
    const auto offers = ListOffers(platform.providers);
    CheckServices(point, platform, ledger.operations);
    CheckProviders(point, offers, gateways > 0);
    CheckData(point, offers, gateways > 0);
    CheckConsortia(point,
                   platform,
                   ledger.organizations,
                   gateways,
                   point.GetCount("platform.gateways.batchSize") > 1);
    CheckGatewayProtocol(point);
    CheckKeyTopics(point);
    if (gateways > 0 && point.GetCount("mqtt.bridgedBrokers") > 0)
    {
        point.Refuse("mqtt.bridgedBrokers", "0 with platform.gateways");
    }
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
    point.AddWork(work);
}

void
CheckServices(const ScenarioFields& scenario,
              const PlatformSettings& platform,
              const OperationTable& operations)
{
    if (platform.providers.empty())
    {
        scenario.Refuse(PROVIDERS, "at least one group of providers", "");
    }
    const auto offers = ListOffers(platform.providers);
    const auto isKnown = [](const std::string& argument) {
        const auto names = ArgumentTemplate(argument).GetArgumentNames();
        return std::all_of(names.begin(), names.end(), [](const auto& name) {
            return name == "payload";
        });
    };
    for (const auto& list : {APPLICATIONS, TOPICS})
    {
        for (const auto& entry : scenario.GetEntries(list))
        {
            if (entry.Find("service") && offers.count(entry.GetText("service")) == 0)
            {
                entry.Refuse("service",
                             "a service that a provider offers: " + ListNames(ListKeys(offers)));
            }
            const auto found = operations.find(entry.FindText("operation"));
            if (entry.Find("operation") &&
                (found == operations.end() || !std::all_of(found->second.arguments.begin(),
                                                           found->second.arguments.end(),
                                                           isKnown)))
            {
                entry.Refuse(
                    "operation",
                    "one of workload.operations, with no argument but ${argument:payload}");
            }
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
    const auto check = [&](const std::set<std::string>& asking,
                           const std::string& service,
                           const ScenarioFields& entry,
                           const std::string& field) {
        for (const auto& one : organizations)
        {
            const auto reaches = [&](const OrganizationSpec& other) {
                return offering[service].count(other.name) > 0 && HaveCommonChannel(one, other);
            };
            if (asking.count(one.name) > 0 &&
                std::none_of(organizations.begin(), organizations.end(), reaches))
            {
                entry.Refuse(field,
                             "an organization on a channel with a device that offers " + service,
                             one.name);
            }
        }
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
