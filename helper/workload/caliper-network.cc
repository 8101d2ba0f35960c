/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "caliper-network.h"

#include "ns3/scenario-fields.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-yaml.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace
{

constexpr const char* CALIPER_NETWORK = "workload.network";
constexpr const char* DISCOVER_FIELD = "connectionProfile.discover"; // of an organization
constexpr const char* LEFT_OUT_KEYS = "ignored"; // the field of a reduced network that lists them

/// @return a field of a network file's entry that has to be a name. @throws ScenarioError
ScenarioValue
GetEntryName(const ScenarioValue& entry, const std::string& list, const std::string& field)
{
    auto value = GetField(entry, field);
    if (value.text.empty())
    {
        RefuseValue(value, list + "[]." + field, "a name, as in Caliper's network files");
    }
    return value;
}

/// @return the entries of a list in a network file; none if it is missing. @throws ScenarioError
std::vector<ScenarioValue>
GetNetworkList(const ScenarioValue& map, const std::string& field, const std::string& name)
{
    const auto* list = map.FindPath(field);
    return list ? ReadList(*list, name, "a list, as in Caliper's network files")
                : std::vector<ScenarioValue>();
}

/// @return whether a file of a wallet has an identity of this MSP, or does not name one.
bool
HasIdentityOf(const std::filesystem::directory_entry& file, const std::string& msp)
{
    std::error_code unreadable;
    if (file.path().extension() != ".id" || !file.is_regular_file(unreadable))
    {
        return false;
    }
    const auto identity = nlohmann::json::parse(std::ifstream(file.path()), nullptr, false);
    return !identity.contains("mspId") || identity.at("mspId") == msp;
}

/// @return the names of an organization's identities: those listed, then those in its wallet.
std::vector<ScenarioValue>
ListIdentities(const ScenarioValue& organization, const std::filesystem::path& workspace)
{
    const std::string key = "organizations[].identities.certificates";
    std::vector<ScenarioValue> names;
    for (const auto& identity : GetNetworkList(organization, "identities.certificates", key))
    {
        names.push_back(GetEntryName(identity, key, "name"));
    }
    std::set<std::string> stored;
    if (const auto* wallet = organization.FindPath("identities.wallet.path"))
    {
        std::error_code unreadable; // the wallet may be one that only a real network creates
        for (const auto& file :
             std::filesystem::directory_iterator(workspace / wallet->text, unreadable))
        {
            if (HasIdentityOf(file, GetField(organization, "mspid").text))
            {
                stored.insert(file.path().stem().string());
            }
        }
    }
    for (const auto& name : stored)
    {
        names.push_back(ScenarioValue::MakeScalar(name));
    }
    return names.empty() ? std::vector{ScenarioValue::MakeScalar("User1")} : names;
}

/// @return whether an organization's clients use discovery. With a connection profile, Caliper's
/// default is false (ConnectionProfileDefinition.js). @throws ScenarioError
bool
UsesDiscovery(const ScenarioValue& organization)
{
    const auto* discover = organization.FindPath(DISCOVER_FIELD);
    if (!discover)
    {
        return !organization.Find("connectionProfile");
    }
    const bool isTrue = std::ranges::contains(std::array{"true", "True", "TRUE"}, discover->text);
    if (!isTrue && !std::ranges::contains(std::array{"false", "False", "FALSE"}, discover->text))
    {
        RefuseValue(*discover, JoinKey("organizations[]", DISCOVER_FIELD), "true or false");
    }
    return isTrue;
}

ScenarioValue
MakeNamed(const std::string& field, const ScenarioValue& name)
{
    ScenarioValue entry;
    entry.Put(field, name);
    entry.location = name.location;
    return entry;
}

ScenarioValue
ReduceChannel(const ScenarioValue& channel)
{
    const std::string key = "channels[].contracts";
    std::vector<ScenarioValue> contracts;
    for (const auto& contract : GetNetworkList(channel, "contracts", key))
    {
        contracts.push_back(MakeNamed("id", GetEntryName(contract, key, "id")));
        if (contract.Find("contractID"))
        {
            contracts.back().Put("contractID", GetEntryName(contract, key, "contractID"));
        }
    }
    auto reduced = MakeNamed("channelName", GetEntryName(channel, "channels", "channelName"));
    reduced.Put("contracts", ScenarioValue::MakeList(contracts));
    return reduced;
}

/// Adds the dotted keys within a value of a network file that have no effect, each once.
void
AddIgnoredKeys(const ScenarioValue& value, const std::string& name, ScenarioValue& ignored)
{
    static const std::vector<std::string> read{"name",
                                               "version",
                                               "description",
                                               "info",
                                               "caliper.blockchain",
                                               "channels[].channelName",
                                               "channels[].contracts[].id",
                                               "channels[].contracts[].contractID",
                                               "organizations[].mspid",
                                               "organizations[].connectionProfile.discover",
                                               "organizations[].identities.certificates[].name",
                                               "organizations[].identities.wallet.path",
                                               LEFT_OUT_KEYS};
    for (const auto& item : value.items)
    {
        AddIgnoredKeys(item, name + "[]", ignored);
    }
    for (const auto& entry : value.entries)
    {
        const auto key = JoinKey(name, entry.key);
        const auto isWithin = [&key](const std::string& other) {
            return other.starts_with(key + ".") || other.starts_with(key + "[]");
        };
        const auto isListed = [&key](const ScenarioValue& other) { return other.text == key; };
        if (std::any_of(read.begin(), read.end(), isWithin) || key == "caliper.sutOptions")
        {
            AddIgnoredKeys(entry.value, key, ignored);
        }
        else if (!std::ranges::contains(read, key) && entry.value.text != "false" &&
                 std::none_of(ignored.items.begin(), ignored.items.end(), isListed))
        {
            ignored.items.emplace_back(ScenarioValue::MakeScalar(key)).location = entry.location;
        }
    }
}

/// @return a network file with only the names and `discover`, so that no private key gets into
/// results.
ScenarioValue
ReduceNetwork(const ScenarioValue& network, const std::filesystem::path& workspace)
{
    if (const auto* kind = network.FindPath("caliper.blockchain"); kind && kind->text != "fabric")
    {
        RefuseValue(*kind, "caliper.blockchain", "fabric");
    }
    ScenarioValue reduced;
    for (const std::string field : {"channels", "organizations"})
    {
        const auto list = GetField(network, field);
        if (list.items.empty())
        {
            throw ScenarioError(list.location,
                                field,
                                "a list with entries, as in version 2 of Caliper's network files",
                                list.text);
        }
        reduced.Put(field, list);
    }
    for (auto& channel : reduced.entries[0].value.items)
    {
        channel = ReduceChannel(channel);
    }
    for (auto& organization : reduced.entries[1].value.items)
    {
        std::vector<ScenarioValue> identities;
        for (const auto& name : ListIdentities(organization, workspace))
        {
            identities.push_back(MakeNamed("name", name));
        }
        const bool usesDiscovery = UsesDiscovery(organization);
        organization = MakeNamed("mspid", GetEntryName(organization, "organizations", "mspid"));
        if (!usesDiscovery)
        {
            organization.PutPath(DISCOVER_FIELD, ScenarioValue::MakeScalar("false"));
        }
        organization.PutPath("identities.certificates", ScenarioValue::MakeList(identities));
    }
    // It may have been reduced before.
    auto ignored = ScenarioValue::MakeList(GetField(network, LEFT_OUT_KEYS).items);
    AddIgnoredKeys(network, "", ignored);
    if (!ignored.items.empty())
    {
        reduced.Put(LEFT_OUT_KEYS, std::move(ignored));
    }
    reduced.location = network.location;
    return reduced;
}

/// @return `fabric.organizations` for the listed ones, with two peers each as by default. A network
/// file lists only those that send; so if they belong to the default network, it is nothing.
ScenarioValue
MakeNamedOrganizations(const ScenarioValue& listed)
{
    const std::string suffix = "MSP";
    auto organizations = ScenarioValue::MakeList({});
    organizations.location = listed.location;
    bool areDefault = true;
    for (const auto& entry : listed.items)
    {
        const auto& msp = *entry.Find("mspid");
        areDefault = areDefault && (msp.text == "Org1MSP" || msp.text == "Org2MSP");
        auto name = msp;
        if (const auto at = name.text.rfind(suffix);
            at != std::string::npos && at > 0 && at + suffix.size() == name.text.size())
        {
            name.text.erase(name.text.find_last_not_of(".-", at - 1) + 1);
        }
        auto& organization = organizations.items.emplace_back(MakeNamed("name", name));
        organization.Put("msp", msp);
        organization.Put("peers", ScenarioValue::MakeScalar("2"));
    }
    return areDefault ? ScenarioValue() : organizations;
}

/// Reads a network file, whose lines no error quotes: they may have private keys.
ScenarioValue
ReadNetworkYaml(const std::string& text, const std::string& path)
{
    try
    {
        return ReadYaml(text, {path, 1});
    }
    catch (const ScenarioError& refusal)
    {
        auto error = refusal.GetDiagnostics().front();
        error.isSecret = error.value.has_value();
        error.value.reset();
        throw ScenarioError(error);
    }
}

void
WarnOfMixedDiscovery(ScenarioPoint& point)
{
    const auto* organizations = point.Find(JoinKey(CALIPER_NETWORK, "organizations"));
    if (!organizations || point.GetText("workload.sdk") != "fabric-network")
    {
        return;
    }
    const auto& all = organizations->items;
    if (std::any_of(all.begin(), all.end(), UsesDiscovery) &&
        !std::all_of(all.begin(), all.end(), UsesDiscovery))
    {
        point.AddDiagnostics(
            {Diagnostic::Because(DiagnosticCode::IGNORED,
                                 organizations->location,
                                 CALIPER_NETWORK,
                                 "the organizations differ in connectionProfile.discover, but all "
                                 "simulated clients have workload.discover: " +
                                     point.GetText("workload.discover"),
                                 "")});
    }
}

} // namespace

CaliperNetwork
CaliperNetwork::Read(const ScenarioValue* network)
{
    CaliperNetwork read;
    if (!network)
    {
        return read;
    }
    std::set<std::string> aliases;
    for (const auto& channel : GetField(*network, "channels").items)
    {
        read.channels.push_back(GetField(channel, "channelName").text);
        for (const auto& contract : GetField(channel, "contracts").items)
        {
            const auto alias =
                GetField(contract, contract.Find("contractID") ? "contractID" : "id");
            if (!aliases.insert(alias.text).second)
            {
                RefuseValue(alias,
                            "channels[].contracts[].contractID",
                            "an ID that no other contract has");
            }
            read.contracts.push_back(
                {alias.text, GetField(contract, "id").text, read.channels.back()});
        }
    }
    for (const auto& organization : GetField(*network, "organizations").items)
    {
        for (const auto& identity : organization.FindPath("identities.certificates")->items)
        {
            read.invokers.push_back(
                {GetField(organization, "mspid").text, GetField(identity, "name").text});
        }
    }
    return read;
}

void
ExpandCaliperNetwork(ScenarioValue& written)
{
    const auto* given = written.FindPath(CALIPER_NETWORK);
    const auto* fabric = written.Find("fabric");
    if (!given || given->kind == ScenarioValue::Kind::NOTHING || (fabric && !fabric->IsMap()))
    {
        return;
    }
    const auto* named = written.FindPath("workload.workspace");
    const auto workspace =
        named ? ResolvePath(named->text, named->location) : ResolvePath(".", given->location);
    auto network = *given;
    if (given->IsScalar())
    {
        const auto path = ResolvePath(given->text, given->location);
        network = ReadNetworkYaml(ReadNamedFile(path, given->location, CALIPER_NETWORK), path);
        ApplyMergeKeys(network);
    }
    network = ReduceNetwork(network, workspace);
    written.PutPath(CALIPER_NETWORK, network);

    const auto putDefault = [&written](const std::string& key, const ScenarioValue& value) {
        if (!written.FindPath(key) && value.kind != ScenarioValue::Kind::NOTHING)
        {
            written.PutPath(key, value);
        }
    };
    putDefault("fabric.organizations", MakeNamedOrganizations(*network.Find("organizations")));
    const auto& channels = network.Find("channels")->items;
    if (channels.size() == 1)
    {
        putDefault("fabric.channel", *channels.front().Find("channelName"));
    }
    putDefault("fabric.channels", ScenarioValue::MakeScalar(std::to_string(channels.size())));
    const auto* sdk = written.FindPath("workload.sdk");
    if (sdk && sdk->text == "fabric-network" &&
        !UsesDiscovery(network.Find("organizations")->items.front()))
    {
        putDefault("workload.discover", ScenarioValue::MakeScalar("false"));
    }
}

void
WarnOfIgnoredNetworkKeys(ScenarioPoint& point)
{
    WarnOfMixedDiscovery(point);
    const auto key = JoinKey(CALIPER_NETWORK, LEFT_OUT_KEYS);
    const auto keys = point.GetTexts(key);
    if (keys.empty())
    {
        return;
    }
    point.AddDiagnostics({Diagnostic::Because(
        DiagnosticCode::IGNORED,
        point.Find(key)->items.front().location,
        CALIPER_NETWORK,
        "no effect on the simulated network: " + ListNames(keys),
        std::ranges::contains(keys, "caliper.sutOptions.mutualTls") ? "set network.tls.mutual"
                                                                    : "")});
    point.Erase(key);
}

} // namespace iotledger
} // namespace ns3
