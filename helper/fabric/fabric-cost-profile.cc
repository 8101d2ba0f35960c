/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-cost-profile.h"

#include "ns3/chaincode-costs.h"
#include "ns3/couch-db.h"
#include "ns3/disk.h"
#include "ns3/fabric-client-costs.h"
#include "ns3/fabric-cost-factors.h"
#include "ns3/fabric-orderer-costs.h"
#include "ns3/fabric-peer-costs.h"
#include "ns3/host.h"
#include "ns3/process.h"
#include "ns3/profile-file.h"
#include "ns3/scenario-key.h"
#include "ns3/string.h"

#include <cmath>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr double SECOND = 1e9; // [ns]

/// @return what Process takes for one of its random variables.
std::string
MakeVariable(const std::string& attribute, const ProfileValue& value)
{
    if (attribute == "Variation")
    {
        const double sigma = value.GetNumber(3);
        return "ns3::iotledger::PortableLogNormalVariable[Mu=" +
               std::to_string(-sigma * sigma / 2) + "|Sigma=" + std::to_string(sigma) + "]";
    }
    const auto times = value.GetItems("a list of two times, the shortest and the longest", 2);
    const double shortest = times[0].GetTime() / SECOND;
    const double longest = times[1].GetTime() / SECOND;
    if (shortest < 0.001 || longest < shortest) // a collection after no work would never end
    {
        value.Refuse("at least 1ms, and the shorter time first");
    }
    return "ns3::UniformRandomVariable[Min=" + std::to_string(shortest) +
           "|Max=" + std::to_string(longest) + "]";
}

/// @return a time that may have a minus sign.
Time
ReadSignedTime(const ProfileValue& value)
{
    auto size = value.value;
    const bool isNegative = !size.text.empty() && size.text.front() == '-';
    size.text.erase(0, isNegative ? 1 : 0);
    const auto time = std::llround(ProfileValue{size, value.key, value.entry}.GetTime());
    return NanoSeconds(isNegative ? -time : time);
}

/// @return the attributes of a section and their values; none if the file does not have it.
std::vector<ProfileValue>
GetAttributes(const ProfileValue& root, const std::string& section)
{
    if (const auto map = root.Find(section))
    {
        return map->GetEntries("a map of attributes");
    }
    return {};
}

} // namespace

FabricCostProfile
FabricCostProfile::Load(const std::string& nameOrPath)
{
    return FabricCostProfile(ProfileFile(FABRIC_PROFILES, nameOrPath));
}

std::string
FabricCostProfile::NameMeasured(const std::string& version)
{
    return version.starts_with("2.") ? "epyc-2-core" : "epyc-2-core-3.1";
}

FabricCostProfile::FabricCostProfile(const ProfileFile& file)
    : m_digest(file.GetDigest())
{
    const auto root = file.GetRoot({"name",
                                    "description",
                                    "library",
                                    "host",
                                    "disk",
                                    "process",
                                    "peer",
                                    "chaincode",
                                    "couchdb",
                                    "orderer",
                                    "client",
                                    "fabric-gateway-node",
                                    "fabric-network",
                                    "factors",
                                    "network"});
    m_name = root.Get("name").GetText();
    m_description = root.Get("description").GetText();
    root.Get("library").GetText();
    for (const auto& [section, type] : {std::pair{"host", Host::GetTypeId()},
                                        std::pair{"disk", Disk::GetTypeId()},
                                        std::pair{"peer", FabricPeerCosts::GetTypeId()},
                                        std::pair{"chaincode", ChaincodeCosts::GetTypeId()},
                                        std::pair{"couchdb", CouchDbCosts::GetTypeId()},
                                        std::pair{"orderer", FabricOrdererCosts::GetTypeId()},
                                        std::pair{"client", FabricClientCosts::GetTypeId()},
                                        std::pair{"fabric-gateway-node", FabricClientCosts::GetTypeId()},
                                        std::pair{"fabric-network", FabricClientCosts::GetTypeId()},
                                        std::pair{"factors", FabricCostFactors::GetTypeId()}})
    {
        for (const auto& value : GetAttributes(root, section))
        {
            Keep(section, type, value.GetName(), value);
        }
    }
    if (const auto network = root.Find("network"))
    {
        network->CheckKeys({"AddedDelay"});
        m_addedDelay = ReadSignedTime(network->Get("AddedDelay"));
    }
    for (const auto& value : GetAttributes(root, "process"))
    {
        const bool isByRole = value.value.kind == ScenarioValue::Kind::MAP;
        if (isByRole)
        {
            value.CheckKeys({"orderer", "peer", "chaincode", "couchdb", "client"});
        }
        for (const std::string role : {"orderer", "peer", "chaincode", "couchdb", "client"})
        {
            if (const auto own = isByRole ? value.Find(role) : std::make_optional(value))
            {
                Keep("process." + role, Process::GetTypeId(), value.GetName(), *own);
            }
        }
    }
}

void
FabricCostProfile::Keep(const std::string& section,
                        TypeId type,
                        const std::string& attribute,
                        const ProfileValue& value)
{
    TypeId::AttributeInformation information;
    if (!type.LookupAttributeByName(attribute, &information))
    {
        throw ScenarioError(value.value.location,
                            value.key,
                            "an attribute of " + type.GetName(),
                            attribute);
    }
    auto& settings = m_sections[section];
    if (information.checker->GetValueTypeName() == "ns3::PointerValue")
    {
        // As text: each object that takes it makes a variable of its own.
        settings.emplace_back(attribute, Create<StringValue>(MakeVariable(attribute, value)));
        return;
    }
    const std::string name = type.GetName();
    const auto key =
        ScenarioKey::OfAttribute(value.key, name.substr(name.rfind(':') + 1), attribute);
    const auto text = value.value.IsScalar() ? key.Canonicalize(value.value.text) : std::nullopt;
    if (!text)
    {
        value.Refuse(key.GetExpected());
    }
    settings.emplace_back(attribute, key.MakeValue(*text));
}

const std::string&
FabricCostProfile::GetName() const
{
    return m_name;
}

const std::string&
FabricCostProfile::GetDescription() const
{
    return m_description;
}

const std::string&
FabricCostProfile::GetDigest() const
{
    return m_digest;
}

Time
FabricCostProfile::GetAddedDelay() const
{
    return m_addedDelay;
}

bool
FabricCostProfile::Has(const std::string& section) const
{
    return m_sections.count(section) > 0;
}

void
FabricCostProfile::Configure(const std::string& section, ObjectBase& object) const
{
    const auto settings = m_sections.find(section);
    if (settings != m_sections.end())
    {
        for (const auto& [attribute, value] : settings->second)
        {
            object.SetAttribute(attribute, *value);
        }
    }
}

} // namespace iotledger
} // namespace ns3
