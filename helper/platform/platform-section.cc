/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "platform-section.h"

#include "ns3/fabric-section.h"
#include "ns3/mqtt-string.h"
#include "ns3/mtp-topic.h"
#include "ns3/platform-checks.h"
#include "ns3/run-length.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/sscp-message.h"
#include "ns3/work-rhythm.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{
namespace
{

/// @return a field's names, which are all different, and which events can have between slashes.
std::vector<std::string>
ReadNames(const ScenarioFields& entry, const std::string& field)
{
    auto names = entry.GetTexts(field);
    for (const auto& name : names)
    {
        if (name.empty() || name.find('/') != std::string::npos ||
            std::count(names.begin(), names.end(), name) > 1)
        {
            entry.Refuse(field, ScenarioSchema::Get(entry.GetName(field)).GetExpected(), name);
        }
    }
    return names;
}

void
CheckOrganization(const ScenarioFields& entry,
                  const std::string& field,
                  const std::string& name,
                  const std::vector<OrganizationSpec>& organizations)
{
    std::vector<std::string> known(organizations.size());
    std::transform(organizations.begin(), organizations.end(), known.begin(), [](const auto& own) {
        return own.name;
    });
    if (!name.empty() && !IsAmong(name, known))
    {
        entry.Refuse(field, "organizations of fabric: " + ListNames(known), name);
    }
}

ProviderGroup
ReadProviders(ScenarioFields& entry, const std::vector<OrganizationSpec>& organizations)
{
    ProviderGroup group{{},
                        ReadNames(entry, "services"),
                        ReadNames(entry, "organizations"),
                        entry.FindText("asks"),
                        entry.GetFlag("useGateway"),
                        entry.GetTime("leavesAfter")};
    group.Read(entry);
    if (group.services.empty())
    {
        entry.Refuse("services", ScenarioSchema::Get(entry.GetName("services")).GetExpected(), "");
    }
    for (const auto& name : group.organizations)
    {
        CheckOrganization(entry, "organizations", name, organizations);
    }
    return group;
}

ApplicationGroup
ReadApplications(ScenarioFields& entry,
                 const std::map<std::string, ServiceOffer>& offers,
                 const std::vector<OrganizationSpec>& organizations)
{
    ApplicationGroup group{{},
                           entry.GetText("service"),
                           entry.FindText("organization"),
                           entry.GetFlag("useGateway")};
    if (const auto offer = offers.find(group.service);
        offer != offers.end() && offer->second.storage != "none")
    {
        entry.Erase("payload");
        if (entry.FindWritten("payload"))
        {
            entry.Warn("payload", "no effect with a service of an auxiliary storage");
        }
    }
    group.Read(entry);
    if (entry.GetFlag("sealed") && !group.UsesStore())
    {
        entry.Warn("sealed", "no effect with data: ledger");
    }
    CheckOrganization(entry, "organization", group.organization, organizations);
    return group;
}

TopicRule
ReadTopicRule(const ScenarioFields& entry)
{
    TopicRule rule{entry.GetText("topic"), entry.FindText("service"), entry.FindText("operation")};
    // The gateways share the filter's messages already.
    if (!IsMqttTopicFilter(rule.topic) || IsMarkedAsShared(rule.topic))
    {
        entry.Refuse("topic", "a topic filter such as plant/#");
    }
    if (rule.service.empty() == rule.operation.empty())
    {
        entry.Refuse("", "a service or an operation", "");
    }
    return rule;
}

class PlatformSection : public Section
{
  public:
    using Section::Section;

    void Read(ScenarioPoint& point) const override
    {
        const auto& organizations = point.Get<LedgerSettings>().organizations;
        auto& platform = point.GetSettings<PlatformSettings>();
        platform = ReadPlatform(point, organizations);
        point.AddNodes(platform.GetNodeNames(point.GetCount("platform.gateways.count")));
        point.AddNodes(
            NameNodes("ca", point.GetFlag("platform.enroll") ? organizations.size() : 0));
        RunLength::Add(point, "platform.duration", {"platform.startSpread", "platform.patience"});
        Time timeout;
        for (const auto& group : point.GetEntries("platform.applications"))
        {
            timeout = std::max(timeout, group.GetTime("responseTimeout"));
        }
        point.GetSettings<RunLength>().AddWait(timeout.GetSeconds());
        // Devices enroll and register first. The last viewers of a stream leave last.
        Time load;
        for (const char* key : {"platform.startSpread",
                                "platform.patience",
                                "platform.duration",
                                "storage.streaming.watchTime"})
        {
            load += point.Find(key) ? point.GetTime(key) : Time();
        }
        point.GetSettings<RunLength>().AddLoad("platform.duration", load.GetSeconds());
    }

    void Check(ScenarioPoint& point) const override
    {
        CheckPlatform(point);
        auto& rhythms = point.GetSettings<WorkRhythms>();
        rhythms.Add("provider", {"platform"});
        for (const auto& group : point.GetEntries("platform.applications"))
        {
            rhythms.Add("application",
                        WorkRhythm::OfArrivals("platform", group),
                        group.GetCount("count"));
        }
    }

    void Print(const ScenarioPoint& point, ScenarioValue& printed) const override
    {
        if (!point.Has("mqtt"))
        {
            auto platform = *printed.Find("platform");
            platform.Erase("gateways"); // written, they would bring a broker
            printed.Put("platform", std::move(platform));
        }
    }
};

const PlatformSection PLATFORM_SECTION("platform");
const Section GATEWAYS_SECTION("platform.gateways");
const Section KEY_LEDGER_SECTION("keyLedger");

} // namespace

bool
ApplicationGroup::UsesStore() const
{
    return fields.at("data") != "ledger";
}

bool
TopicRule::IsSecured() const
{
    const auto prefix = sscptopic::Data("");
    return topic == mtptopic::DATA || topic.compare(0, prefix.size(), prefix) == 0;
}

std::vector<std::string>
PlatformSettings::GetNodeNames(uint64_t gateways) const
{
    auto names = NameNodes("provider", CountNodes(providers));
    for (const auto& others :
         {NameNodes("application", CountNodes(applications)), NameNodes("gateway", gateways)})
    {
        names.insert(names.end(), others.begin(), others.end());
    }
    return names;
}

std::vector<std::string>
PlatformSettings::GetProviders(const std::string& storage) const
{
    const auto all = NameNodes("provider", CountNodes(providers));
    std::vector<std::string> names;
    auto first = all.begin();
    for (const auto& group : providers)
    {
        if (group.fields.at("storage") == storage)
        {
            names.insert(names.end(), first, first + group.count);
        }
        first += group.count;
    }
    return names;
}

std::string
PlatformSettings::GetStorage(const std::string& service) const
{
    for (const auto& group : providers)
    {
        if (IsAmong(service, group.services))
        {
            return group.fields.at("storage");
        }
    }
    return "none";
}

std::map<std::string, ServiceOffer>
ListOffers(const std::vector<ProviderGroup>& providers)
{
    std::map<std::string, ServiceOffer> offers;
    for (const auto& group : providers)
    {
        for (const auto& service : group.services)
        {
            auto& offer =
                offers.try_emplace(service, ServiceOffer{group.fields.at("storage"), false, {}})
                    .first->second;
            offer.isBehindGateway = offer.isBehindGateway || group.usesGateway;
            if (!group.asks.empty())
            {
                offer.asked.push_back(group.asks);
            }
        }
    }
    return offers;
}

PlatformSettings
ReadPlatform(const ScenarioFields& scenario, const std::vector<OrganizationSpec>& organizations)
{
    PlatformSettings platform;
    for (auto& entry : scenario.GetEntries("platform.providers"))
    {
        platform.providers.push_back(ReadProviders(entry, organizations));
    }
    const auto offers = ListOffers(platform.providers);
    for (auto& entry : scenario.GetEntries("platform.applications"))
    {
        platform.applications.push_back(ReadApplications(entry, offers, organizations));
    }
    for (const auto& entry : scenario.GetEntries("platform.gateways.topics"))
    {
        platform.topics.push_back(ReadTopicRule(entry));
    }
    return platform;
}

} // namespace iotledger
} // namespace ns3
