/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cost-models.h"

#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"
#include "ns3/value-takers.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

void
CostModelList::AddBuiltIn(Subject subject, std::string_view kind, const std::string& role)
{
    Add(subject, {std::string(kind), role, "", "", std::nullopt});
}

void
CostModelList::AddProfile(Subject subject,
                          const ProfileKind& kind,
                          const std::string& key,
                          const std::string& nameOrPath,
                          const std::string& role,
                          const std::string& host)
{
    const auto [place, isNew] = m_places.try_emplace({kind.name, nameOrPath});
    if (isNew)
    {
        place->second = ProfilePlace::Find(kind, nameOrPath);
    }
    if (place->second)
    {
        Add(subject, {std::string(kind.name), role, host, key, place->second});
    }
}

bool
CostModelList::AddNamed(Subject subject, const ScenarioPoint& point, const std::string& key)
{
    const auto name = point.FindText(key);
    if (name.empty() || name == "none")
    {
        return false;
    }
    AddProfile(subject, *ScenarioSchema::Get(key).GetProfileKind(), key, name);
    return true;
}

std::vector<CostModelUse>
CostModelList::Get() const
{
    std::vector<CostModelUse> uses;
    uses.reserve(m_uses.size());
    for (const auto& [subject, use] : m_uses)
    {
        uses.push_back(use);
    }
    return uses;
}

void
CostModelList::Add(Subject subject, CostModelUse use)
{
    if (m_known.emplace(use.kind, use.role, use.key).second)
    {
        m_uses.emplace(subject, std::move(use));
    }
}

CostDescription
CollectCosts(const ScenarioPoint& point, const NetworkDescription& network)
{
    CostDescription costs;
    for (const auto* section : point.GetParts().GetAll())
    {
        Section::Get(section->name).DescribeCosts(point, network, costs);
    }
    auto& models = costs.models;
    CostProperties hosts(HOST_PROFILES, costs.properties);
    for (const auto& nodes : network.GetGroups())
    {
        const auto& role = nodes.set->role;
        if (!nodes.link.cell.empty())
        {
            models.AddBuiltIn(CostModelList::LINK, "Wi-Fi", role);
        }
        else if (!nodes.link.profile.empty())
        {
            const auto key = FindLinkEntry(*point.Find("network"), nodes, "profile") + ".profile";
            models.AddProfile(CostModelList::LINK, LINK_PROFILES, key, nodes.link.profile, role);
        }
        const auto& host = *nodes.host;
        const auto key = "hosts." + host.name + ".profile";
        models.AddProfile(CostModelList::HOST, HOST_PROFILES, key, host.profile, role, host.name);
        hosts.AddSpeed(host);
    }
    return costs;
}

} // namespace iotledger
} // namespace ns3
