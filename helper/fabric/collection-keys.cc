/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "collection-keys.h"

#include "fabric-msp.pb.h"

#include "ns3/chaincode-source.h"
#include "ns3/chaincode-spec.h"
#include "ns3/collection-config.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-section.h"
#include "ns3/json-syntax.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-yaml.h"
#include "ns3/text-format.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <map>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
FoldLetterCase(std::string text)
{
    std::transform(text.begin(), text.end(), text.begin(), [](unsigned char letter) {
        return static_cast<char>(std::tolower(letter));
    });
    return text;
}

/// Reads the entries of a list of collections.
class CollectionReader
{
  public:
    /// @param key of the list @param warnings null: an unknown field is an error. Fabric passes
    /// over them in a file.
    CollectionReader(const std::string& key, std::vector<Diagnostic>* warnings)
        : m_key(key + "[]"),
          m_warnings(warnings)
    {
    }

    /// @return the entry with all its fields, in canonical form
    ScenarioValue Read(const ScenarioValue& written)
    {
        auto entry = ReadFields(written,
                                m_key,
                                {"name",
                                 "policy",
                                 "requiredPeerCount",
                                 "maxPeerCount",
                                 "blockToLive",
                                 "memberOnlyRead",
                                 "memberOnlyWrite",
                                 "endorsementPolicy"});
        CheckName(GetField(entry, "name"));
        const auto members = GetField(entry, "policy");
        if (!IsDisjunction(Parse(members, "policy").GetRule()))
        {
            Refuse(members, "policy", "members that are joined by OR alone");
        }
        const auto required = ReadNumber(entry, "requiredPeerCount", 0, INT32_MAX);
        if (ReadNumber(entry, "maxPeerCount", 1, INT32_MAX) < required)
        {
            Refuse(*entry.Find("maxPeerCount"),
                   "maxPeerCount",
                   Format("at least requiredPeerCount, {}", required));
        }
        ReadNumber(entry, "blockToLive", 0, UINT64_MAX);
        ReadFlag(entry, "memberOnlyRead");
        ReadFlag(entry, "memberOnlyWrite");
        ReadEndorsementPolicy(entry);
        return entry;
    }

  private:
    [[noreturn]] void Refuse(const ScenarioValue& value,
                             const std::string& field,
                             const std::string& expected) const
    {
        RefuseValue(value, m_key + "." + field, expected);
    }

    /// @return the fields that have a value. As for Go's JSON reader, letter case does not matter.
    ScenarioValue ReadFields(const ScenarioValue& written,
                             const std::string& key,
                             const std::vector<std::string>& names) const
    {
        if (!written.IsMap())
        {
            RefuseValue(written, key, "a map with " + ListNames(names));
        }
        ScenarioValue map;
        map.kind = ScenarioValue::Kind::MAP;
        map.location = written.location;
        for (const auto& [field, location, value] : written.entries)
        {
            const auto [name, distance] = FindNearestName(field, names);
            if (FoldLetterCase(name) == FoldLetterCase(field))
            {
                if (value.kind != ScenarioValue::Kind::NOTHING)
                {
                    map.Put(name, value);
                }
                continue;
            }
            const auto expected = "one of the fields " + ListNames(names);
            if (!m_warnings)
            {
                throw ScenarioError(location,
                                    key,
                                    expected,
                                    field,
                                    distance <= 4 ? "did you mean '" + name + "'?" : "");
            }
            m_warnings->push_back({DiagnosticCode::IGNORED,
                                   location,
                                   key,
                                   expected,
                                   field,
                                   "",
                                   "ignored, as by Fabric"});
        }
        return map;
    }

    void CheckName(const ScenarioValue& name)
    {
        constexpr std::size_t LONGEST = 1000; // Fabric has no limit
        static const TextPattern allowed("[A-Za-z0-9-][A-Za-z0-9_-]*");
        if (!name.IsScalar() || name.text.size() > LONGEST || !allowed.Matches(name.text))
        {
            Refuse(name,
                   "name",
                   "a name of letters, digits, hyphens and underscores that does not begin with "
                   "an underscore");
        }
        if (!m_names.insert(name.text).second)
        {
            Refuse(name, "name", "a name that no other collection has");
        }
    }

    SignaturePolicy Parse(const ScenarioValue& text, const std::string& field) const
    {
        const std::string expected =
            "a signature policy such as OR('Org1MSP.member', 'Org2MSP.member')";
        if (!text.IsScalar())
        {
            Refuse(text, field, expected);
        }
        try
        {
            return SignaturePolicy::Parse(text.text);
        }
        catch (const PolicyError& error)
        {
            throw ScenarioError(text.location,
                                m_key + "." + field,
                                expected,
                                text.text,
                                error.what());
        }
    }

    static bool IsDisjunction(const SignaturePolicy::Rule& rule)
    {
        return rule.signedBy >= 0 ||
               (rule.required == 1 &&
                std::all_of(rule.parts.begin(), rule.parts.end(), IsDisjunction));
    }

    /// @return a field, which gets the value @p standard if it has none
    static ScenarioValue& Complete(ScenarioValue& entry,
                                   const std::string& field,
                                   const std::string& standard)
    {
        auto value = entry.Find(field) ? *entry.Find(field) : ScenarioValue::MakeScalar(standard);
        value.location = GetField(entry, field).location;
        return entry.Put(field, std::move(value));
    }

    uint64_t ReadNumber(ScenarioValue& entry,
                        const std::string& field,
                        uint64_t standard,
                        uint64_t most) const
    {
        auto& value = Complete(entry, field, std::to_string(standard));
        uint64_t number = 0;
        const auto* end = value.text.data() + value.text.size();
        const auto read = std::from_chars(value.text.data(), end, number);
        if (read.ec != std::errc() || read.ptr != end || number > most)
        {
            Refuse(value, field, Format("a whole number from 0 to {}", most));
        }
        value.text = std::to_string(number);
        return number;
    }

    void ReadFlag(ScenarioValue& entry, const std::string& field) const
    {
        auto& value = Complete(entry, field, "false");
        const auto text = FoldLetterCase(value.text);
        if (text != "true" && text != "false")
        {
            Refuse(value, field, "true or false");
        }
        value.text = text;
    }

    void ReadEndorsementPolicy(ScenarioValue& entry) const
    {
        const std::string field = "endorsementPolicy";
        const std::vector<std::string> kinds{"signaturePolicy", "channelConfigPolicy"};
        auto policy = ReadFields(GetField(entry, field), m_key + "." + field, kinds);
        entry.Erase(field);
        for (const auto& kind : kinds)
        {
            if (const auto* text = policy.Find(kind);
                text && text->IsScalar() && text->text.empty())
            {
                policy.Erase(kind);
            }
        }
        if (policy.entries.size() > 1)
        {
            throw ScenarioError(policy.location,
                                m_key + "." + field,
                                "either signaturePolicy or channelConfigPolicy",
                                "both");
        }
        if (const auto* text = policy.Find("signaturePolicy"))
        {
            Parse(*text, field + ".signaturePolicy");
        }
        if (!policy.entries.empty())
        {
            entry.Put(field, std::move(policy));
        }
    }

    std::string m_key;
    std::vector<Diagnostic>* m_warnings;
    std::set<std::string> m_names; //!< of the collections so far
};

/// @return the absolute path of a channel's policy. Fabric's test network names an organization's
/// group by its MSP id, and our channels by its name.
std::string
ResolvePolicyPath(std::string path, const std::vector<OrganizationSpec>& organizations)
{
    path.insert(0, path.starts_with('/') ? "" : "/Channel/");
    const std::string application = "/Channel/Application/";
    for (const auto& organization : organizations)
    {
        const auto group = application + organization.GetMspId() + "/";
        if (path.starts_with(group))
        {
            return application + organization.name + "/" + path.substr(group.size());
        }
    }
    return path;
}

bool
HasChannelPolicy(const LedgerSettings& ledger, const std::string& path)
{
    std::map<std::string, PolicyTexts> groups{{"/Channel", {}},
                                              {"/Channel/Orderer", {}},
                                              {"/Channel/Application", {}}};
    for (const auto& [group, policies] : ledger.policies)
    {
        groups[group == "Channel" ? "/Channel" : "/Channel/" + group] = policies;
    }
    groups["/Channel/Application"].insert({{"Endorsement", ""}, {"LifecycleEndorsement", ""}});
    for (const auto& organization : ledger.organizations)
    {
        auto& policies = groups["/Channel/Application/" + organization.name];
        policies = organization.policies;
        policies.emplace("Endorsement", "");
    }
    const auto group = groups.find(path.substr(0, path.rfind('/')));
    if (group == groups.end())
    {
        return false;
    }
    group->second.insert({{"Readers", ""}, {"Writers", ""}, {"Admins", ""}});
    const auto policy = group->second.find(path.substr(path.rfind('/') + 1));
    return policy != group->second.end() && policy->second != NO_POLICY;
}

/// @param entry resolved
CollectionConfig
MakeCollection(const ScenarioValue& entry, const std::vector<OrganizationSpec>& organizations)
{
    const auto number = [&entry](const char* field) {
        return std::stoull(entry.Find(field)->text);
    };
    fabric::ApplicationPolicy policy;
    if (const auto* text = entry.FindPath("endorsementPolicy.signaturePolicy"))
    {
        DecodeMessage(*policy.mutable_signature_policy(),
                      SignaturePolicy::Parse(text->text).Encode());
    }
    if (const auto* path = entry.FindPath("endorsementPolicy.channelConfigPolicy"))
    {
        policy.set_channel_config_policy_reference(ResolvePolicyPath(path->text, organizations));
    }
    return {entry.Find("name")->text,
            SignaturePolicy::Parse(entry.Find("policy")->text),
            static_cast<uint32_t>(number("requiredPeerCount")),
            static_cast<uint32_t>(number("maxPeerCount")),
            number("blockToLive"),
            entry.Find("memberOnlyRead")->text == "true",
            entry.Find("memberOnlyWrite")->text == "true",
            policy.SerializeAsString()};
}

/// Checks that the members are on every channel, and warns if they have too few peers.
void
CheckMembers(ScenarioPoint& point, const ScenarioValue& entry, const std::string& key)
{
    const auto& organizations = point.Get<LedgerSettings>().organizations;
    const auto channels =
        MakeChannelNames(point.GetText("fabric.channel"), point.GetCount("fabric.channels"));
    const auto collection = MakeCollection(entry, organizations);
    auto mspIds = GetMspIds(organizations);
    uint64_t peers = 0;
    for (const auto& organization : organizations)
    {
        if (collection.HasOrganization(organization.GetMspId()) &&
            organization.CountEndorsingPeers() < organization.peers)
        {
            throw ScenarioError(entry.Find("policy")->location,
                                key + ".policy",
                                "members whose peers all endorse, because private data travels by "
                                "gossip",
                                organization.GetMspId(),
                                "remove endorsingPeers from " + organization.name);
        }
        peers += collection.AdmitsPeersOf(organization.GetMspId()) ? organization.peers : 0;
        if (!std::all_of(channels.begin(), channels.end(), [&organization](const auto& channel) {
                return organization.IsMember(channel);
            }))
        {
            mspIds.erase(organization.GetMspId());
        }
    }
    for (const auto& principal : collection.members.GetPrincipals())
    {
        if (mspIds.count(principal.GetMspId()) == 0)
        {
            throw ScenarioError(entry.Find("policy")->location,
                                key + ".policy",
                                "members that are part of every channel: " + ListNames(mspIds),
                                principal.GetMspId());
        }
    }
    if (collection.requiredPeerCount > 0 && collection.requiredPeerCount >= peers)
    {
        const auto needed = std::to_string(collection.requiredPeerCount);
        point.AddDiagnostics({{DiagnosticCode::ALWAYS_FAILS,
                               entry.Find("requiredPeerCount")->location,
                               key + ".requiredPeerCount",
                               "",
                               needed,
                               Format("no member's peer can endorse a write to {}, because it "
                                      "needs {} other peers and the members have {} in all",
                                      collection.name,
                                      needed,
                                      peers)}});
    }
}

void
ResolveCollectionsOf(ScenarioPoint& point, const ChaincodeSpec& chaincode)
{
    const auto key = chaincode.GetKey("collections");
    const auto* written = point.FindWritten(key);
    ScenarioValue list = written ? *written : ScenarioValue();
    if (list.IsScalar() && list.text == "none")
    {
        return;
    }
    const auto path = list.IsScalar() ? ResolvePath(list.text, list.location)
                      : written       ? ""
                                : ChaincodeSource(chaincode.source).Find("collections_config.json");
    if (!written && path.empty())
    {
        return;
    }
    std::vector<Diagnostic> warnings;
    if (!path.empty())
    {
        const auto text = ReadNamedFile(path, point.GetLocation(key), key);
        list = ReadYaml(text, {path, 1}, RepeatedKeys::LAST_HOLDS);
        if (auto mistake = FindJsonMistake(text, path, key))
        {
            mistake->hint = "it is read as YAML here, but Fabric refuses it";
            warnings.push_back(*mistake);
        }
    }
    const std::string expected =
        R"json(a list such as [{ "name": "prices", "policy": "OR('Org1MSP.member')" }])json";
    if (!path.empty() && list.kind == ScenarioValue::Kind::NOTHING)
    {
        throw ScenarioError({path, 1}, key, expected, "an empty file");
    }
    CollectionReader reader(key, path.empty() ? nullptr : &warnings);
    std::vector<ScenarioValue> entries;
    for (const auto& item : ReadList(list, key, expected))
    {
        entries.push_back(reader.Read(item));
    }
    point.AddDiagnostics(warnings);
    point.Edit(key) =
        entries.empty() ? ScenarioValue::MakeScalar("none") : ScenarioValue::MakeList(entries);
}

void
CheckCollectionsOf(ScenarioPoint& point, const std::string& field)
{
    const auto* list = point.Find(field);
    if (!list || list->items.empty())
    {
        return;
    }
    if (!point.GetFlag("fabric.gossip.enabled"))
    {
        point.Refuse("fabric.gossip.enabled", "true, because private data travels by gossip");
    }
    const auto& ledger = point.Get<LedgerSettings>();
    const auto key = field + "[]";
    for (const auto& entry : list->items)
    {
        CheckMembers(point, entry, key);
        if (const auto* text = entry.FindPath("endorsementPolicy.signaturePolicy"))
        {
            CheckPolicy(text->text,
                        GetMspIds(ledger.organizations),
                        text->location,
                        key + ".endorsementPolicy.signaturePolicy");
        }
        const auto* path = entry.FindPath("endorsementPolicy.channelConfigPolicy");
        if (path && !HasChannelPolicy(ledger, ResolvePolicyPath(path->text, ledger.organizations)))
        {
            RefuseValue(*path,
                        key + ".endorsementPolicy.channelConfigPolicy",
                        "a policy of the channel, such as /Channel/Application/Endorsement");
        }
    }
}

/// @return the names of the collections under @p field, and of the implicit ones
std::vector<std::string>
ListCollections(const ScenarioPoint& point, const std::string& field)
{
    std::vector<std::string> names;
    if (const auto* list = point.Find(field))
    {
        for (const auto& entry : list->items)
        {
            names.push_back(entry.Find("name")->text);
        }
    }
    for (const auto& organization : point.Get<LedgerSettings>().organizations)
    {
        names.push_back("_implicit_org_" + organization.GetMspId());
    }
    return names;
}

/// Refuses an index in the scenario that no query could use.
void
CheckIndexedCollections(const ScenarioPoint& point, const ChaincodeSpec& chaincode)
{
    const auto key = chaincode.GetKey("indexes");
    const auto* indexes = point.Find(key);
    if (!indexes || point.GetText("fabric.stateDatabase") != "CouchDB")
    {
        return;
    }
    const auto names = ListCollections(point, chaincode.GetKey("collections"));
    for (const auto& index : indexes->IsMap() ? std::vector{*indexes} : indexes->items)
    {
        if (const auto* name = index.Find("collection");
            name && !std::ranges::contains(names, name->text))
        {
            RefuseValue(*name, key, "a collection of the chaincode (" + ListNames(names) + ")");
        }
    }
}

} // namespace

void
ResolveCollections(ScenarioPoint& point)
{
    for (const auto& chaincode : ReadChaincodes(point))
    {
        ResolveCollectionsOf(point, chaincode);
    }
}

void
CheckCollections(ScenarioPoint& point)
{
    for (const auto& chaincode : ReadChaincodes(point))
    {
        CheckCollectionsOf(point, chaincode.GetKey("collections"));
        CheckIndexedCollections(point, chaincode);
    }
    const auto names = ListCollections(point, "fabric.collections");
    for (const auto& name : point.GetTexts("workload.collectionNames"))
    {
        if (!std::ranges::contains(names, name))
        {
            point.Refuse("workload.collectionNames",
                         "collections of fabric.chaincode (" + ListNames(names) + ")",
                         name);
        }
    }
}

std::string
EncodeCollections(const ScenarioValue* collections,
                  const std::vector<OrganizationSpec>& organizations)
{
    std::vector<CollectionConfig> all;
    for (const auto& entry : collections ? collections->items : std::vector<ScenarioValue>())
    {
        all.push_back(MakeCollection(entry, organizations));
    }
    return CollectionConfig::Encode(all);
}

} // namespace iotledger
} // namespace ns3
