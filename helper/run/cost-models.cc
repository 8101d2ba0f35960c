/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "cost-models.h"

#include "ns3/host-helper.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"

#include <map>
#include <set>
#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Collects each use of a cost model once, and reads each profile once.
class CostModelList
{
  public:
    void AddBuiltIn(std::string_view kind, const std::string& role = "")
    {
        Add({std::string(kind), role, "", "", std::nullopt});
    }

    /// @param key that has the value @p nameOrPath
    void AddProfile(const ProfileKind& kind,
                    const std::string& key,
                    const std::string& nameOrPath,
                    const std::string& role = "",
                    const std::string& host = "")
    {
        const auto [place, isNew] = m_places.try_emplace({kind.name, nameOrPath});
        if (isNew)
        {
            place->second = ProfilePlace::Find(kind, nameOrPath);
        }
        if (place->second)
        {
            Add({std::string(kind.name), role, host, key, place->second});
        }
    }

    /// Adds the profile that a key names. @return false if it names none
    bool AddNamed(const ScenarioPoint& point, const std::string& key)
    {
        const auto name = point.FindText(key);
        if (name.empty() || name == "none")
        {
            return false;
        }
        AddProfile(*ScenarioSchema::Get(key).GetProfileKind(), key, name);
        return true;
    }

    std::vector<CostModelUse> Take()
    {
        return std::move(m_uses);
    }

  private:
    void Add(CostModelUse use)
    {
        if (m_known.emplace(use.kind, use.role, use.key).second)
        {
            m_uses.push_back(std::move(use));
        }
    }

    std::vector<CostModelUse> m_uses;
    std::set<std::tuple<std::string, std::string, std::string>> m_known; //!< kind, role and key
    std::map<std::pair<std::string_view, std::string>, std::optional<ProfilePlace>> m_places;
};

void
AddLedgerModels(const ScenarioPoint& point, CostModelList& list)
{
    const bool hasProfile = list.AddNamed(point, "fabric.costs");
    if (!hasProfile)
    {
        list.AddBuiltIn(FABRIC_PROFILES.name);
    }
    if (point.GetText("fabric.stateDatabase") == "CouchDB" &&
        !(hasProfile && ProfileFile(FABRIC_PROFILES, point.GetText("fabric.costs"))
                            .GetCheckedRoot()
                            .Find("couchdb")))
    {
        list.AddBuiltIn("CouchDB");
    }
    const auto& shipped = ScenarioSchema::Get("fabric.chaincode").GetChoices();
    bool hasOwnChaincode = !IsAmong(point.GetText("fabric.chaincode"), shipped);
    for (const auto& entry : point.GetEntries("fabric.chaincodes"))
    {
        hasOwnChaincode |= !IsAmong(entry.GetText("chaincode"), shipped);
    }
    if (hasOwnChaincode)
    {
        list.AddBuiltIn("chaincode");
    }
}

} // namespace

std::string
FindLinkEntry(const ScenarioValue& network, const NodeDescription& nodes, const std::string& field)
{
    if (!nodes.link.cell.empty())
    {
        return "";
    }
    for (auto place = nodes.linkEntries.rbegin(); place != nodes.linkEntries.rend(); ++place)
    {
        const auto& entry = network.Find("links")->items[*place];
        if (entry.Find(field))
        {
            return "network.links[" + std::to_string(*place) + "]";
        }
        if (entry.Find("profile")) // it replaces the whole link
        {
            return "";
        }
    }
    return !nodes.set->hasTrunk && network.Find("link")->Find(field) ? "network.link" : "";
}

std::vector<CostModelUse>
ListCostModels(const ScenarioPoint& point, const NetworkDescription& network)
{
    CostModelList list;
    if (point.Has("fabric"))
    {
        AddLedgerModels(point, list);
    }
    for (const auto& nodes : network.GetGroups())
    {
        if (!nodes.link.cell.empty())
        {
            list.AddBuiltIn("Wi-Fi", nodes.set->role);
        }
        else if (!nodes.link.profile.empty())
        {
            const auto key = FindLinkEntry(*point.Find("network"), nodes, "profile") + ".profile";
            list.AddProfile(LINK_PROFILES, key, nodes.link.profile, nodes.set->role);
        }
    }
    if (point.Has("mqtt"))
    {
        if (!list.AddNamed(point, "mqtt.profile"))
        {
            list.AddBuiltIn(BROKER_PROFILES.name);
        }
        list.AddNamed(point, "mqtt.rateLimit.profile");
    }
    for (const auto& nodes : network.GetGroups())
    {
        const auto& host = *nodes.host;
        const auto key = "hosts." + host.name + ".profile";
        list.AddProfile(HOST_PROFILES, key, host.profile, nodes.set->role, host.name);
    }
    for (const std::string service : {"objects", "queue", "streaming"})
    {
        if (point.Has("storage." + service))
        {
            list.AddBuiltIn(service);
        }
    }
    if (point.Has("platform"))
    {
        list.AddBuiltIn("platform");
    }
    return list.Take();
}

CsvTable
MakeChargeTable(const HostHelper& hosts, const NetworkDescription& network, uint64_t run)
{
    using User = std::tuple<std::string, std::string, std::string>; // role, host and profile
    std::map<User, std::set<ChargedOperations::Entry>> charged;
    for (const auto& [node, operations] : hosts.GetCharges())
    {
        if (const auto* nodes = network.Find(node))
        {
            const auto& host = *nodes->host;
            charged[{nodes->set->role, host.name, ProfilePlace::NameOf(host.profile)}].merge(
                operations->GetAll());
        }
    }
    auto table = MakeCsvTable(ChargeRow::Describe());
    for (const auto& [user, operations] : charged)
    {
        ChargeRow row;
        row.run = run;
        std::tie(row.role, row.host, row.profile) = user;
        for (const auto& [operation, bits] : operations)
        {
            row.operation = GetCryptoOperationName(operation);
            row.keyBits = bits > 0 ? std::optional<uint64_t>(bits) : std::nullopt;
            AddRow(table, row);
        }
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
