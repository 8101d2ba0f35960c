/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "organization-spec.h"

#include "ns3/fabric-keys.h"
#include "ns3/node-group.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-quantity.h"
#include "ns3/scenario-schema.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <cctype>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr const char* MSP =
    "MSP"; // what follows an organisation's name: fabric-samples/test-network

std::string
ToLower(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return text;
}

/// Refuses a name that is no part of a domain name (RFC 1123, section 2.1), one label or several,
/// or that another has.
void
CheckName(const ScenarioFields& entry, const std::vector<OrganizationSpec>& others)
{
    const std::string label = "[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    static const TextPattern domain(label + "(\\." + label + ")*");
    const auto name = ToLower(entry.GetText("name"));
    if (!domain.Matches(name))
    {
        entry.Refuse("name", "letters, digits, hyphens and dots, such as Org1");
    }
    if (name == ToLower(ORDERER_ORGANIZATION))
    {
        entry.Refuse("name", "a name other than that of the orderers' organization");
    }
    if (std::any_of(others.begin(), others.end(), [&name](const auto& other) {
            return ToLower(other.name) == name;
        }))
    {
        entry.Refuse("name", "a name that no other organization has");
    }
}

/// Refuses an MSP that no signature policy could name, or that another organisation has, or the
/// orderers'. Source: Hyperledger Fabric v2.4.3, common/policydsl/policyparser.go (the letters).
void
CheckMsp(const ScenarioFields& entry,
         const std::string& msp,
         const std::vector<OrganizationSpec>& others)
{
    static const TextPattern identifier("[A-Za-z0-9.-]{1,249}");
    if (!identifier.Matches(msp))
    {
        entry.Refuse("msp", "letters, digits, dots and hyphens, such as Org1MSP", msp);
    }
    if (GetMspIds(others).count(msp) > 0)
    {
        entry.Refuse("msp", "an MSP that no other organization has", msp);
    }
}

} // namespace

uint32_t
OrganizationSpec::CountEndorsingPeers() const
{
    return std::min(endorsingPeers, peers);
}

std::string
OrganizationSpec::GetNodeName(uint32_t peer) const
{
    return "peer" + std::to_string(peer) + "." + ToLower(name);
}

std::string
OrganizationSpec::GetMspId() const
{
    return msp.empty() ? name + MSP : msp;
}

bool
OrganizationSpec::IsMember(const std::string& channel) const
{
    return channels.empty() || std::ranges::contains(channels, channel);
}

const std::string&
OrganizationSpec::GetRole(uint32_t identity) const
{
    static const std::string client = "client";
    return roles.empty() ? client : roles[(identity - 1) % roles.size()];
}

std::string
FindGateway(const std::vector<OrganizationSpec>& organizations,
            const std::vector<std::string>& gateways,
            uint32_t client)
{
    if (!gateways.empty())
    {
        return gateways[client % gateways.size()];
    }
    const auto count = static_cast<uint32_t>(organizations.size());
    const auto& organization = organizations[client % count];
    return organization.GetNodeName(client / count % organization.CountEndorsingPeers() + 1);
}

std::set<std::string>
GetMspIds(const std::vector<OrganizationSpec>& organizations)
{
    std::set<std::string> mspIds{ORDERER_ORGANIZATION + std::string(MSP)};
    for (const auto& organization : organizations)
    {
        mspIds.insert(organization.GetMspId());
    }
    return mspIds;
}

void
ExpandOrganizations(ScenarioValue& scenario)
{
    const std::string key = "fabric.organizations";
    const auto* written = scenario.FindPath(key);
    if (!written)
    {
        return;
    }
    auto list = *written;
    if (written->IsScalar())
    {
        const auto count = quantity::ParseCount(written->text).value_or(0);
        if (count == 0 || count > MOST_ORGANIZATIONS)
        {
            RefuseValue(*written, key, ScenarioSchema::Get(key).GetExpected());
        }
        const auto* file = scenario.FindPath("fabric.configtx");
        if (file && !file->IsList() && file->text != "none") // a list has an error of its own
        {
            RefuseValue(*written,
                        key,
                        "a list, because the profile in fabric.configtx sets their number");
        }
        list = ScenarioValue::MakeList({});
        list.location = written->location;
        for (const auto& name : NameNodes("Org", count))
        {
            list.items.emplace_back(*written).text = name;
        }
    }
    for (auto& item : list.items)
    {
        if (item.IsScalar())
        {
            ScenarioValue entry;
            entry.location = item.location;
            entry.Put("name", item);
            item = std::move(entry);
        }
    }
    scenario.PutPath(key, std::move(list));
}

ClientAttributes
ReadClientAttributes(const ScenarioValue& map, const std::string& name)
{
    if (!map.IsMap())
    {
        RefuseValue(map, name, "a map of attributes such as { role: auditor }");
    }
    ClientAttributes attributes;
    for (const auto& entry : map.entries)
    {
        if (!entry.value.IsScalar())
        {
            RefuseValue(entry.value, JoinKey(name, entry.key), "a string as the attribute's value");
        }
        attributes[entry.key] = entry.value.text;
    }
    return attributes;
}

std::vector<OrganizationSpec>
ReadOrganizations(const ScenarioFields& scenario)
{
    static const TextPattern unit("[A-Za-z0-9.-]+");
    const auto entries = scenario.GetEntries("fabric.organizations");
    if (entries.empty() || entries.size() > MOST_ORGANIZATIONS)
    {
        scenario.Refuse("fabric.organizations",
                        Format("from 1 to {} organizations", MOST_ORGANIZATIONS),
                        std::to_string(entries.size()));
    }
    std::vector<OrganizationSpec> organizations;
    scenario.ReadEach("fabric.organizations", [&](ScenarioFields& entry) {
        CheckName(entry, organizations);
        if (entry.FindText("msp") == entry.GetText("name") + MSP)
        {
            entry.Erase("msp");
        }
        OrganizationSpec own{entry.GetText("name"),
                             static_cast<uint32_t>(entry.GetCount("peers")),
                             entry.FindText("msp"),
                             {},
                             entry.GetTexts("roles"),
                             entry.GetTexts("channels")};
        if (entry.Find("endorsingPeers"))
        {
            own.endorsingPeers = static_cast<uint32_t>(entry.GetCount("endorsingPeers"));
        }
        CheckMsp(entry, own.GetMspId(), organizations);
        if (const auto* policies = entry.Find("policies"))
        {
            own.policies = ReadPolicies(*policies, entry.GetName("policies"));
            entry.Edit("policies") = WritePolicies(own.policies);
        }
        if (const auto* attributes = entry.Find("attributes"))
        {
            for (const auto& map :
                 attributes->IsList() ? attributes->items : std::vector{*attributes})
            {
                own.attributes.push_back(ReadClientAttributes(map, entry.GetName("attributes")));
            }
        }
        for (const auto& role : own.roles)
        {
            if (!unit.Matches(role) || role == "peer" || role == "orderer")
            {
                entry.Refuse("roles",
                             "admin, client or an organizational unit such as writer",
                             role);
            }
        }
        organizations.push_back(std::move(own));
    });
    return organizations;
}

} // namespace iotledger
} // namespace ns3
