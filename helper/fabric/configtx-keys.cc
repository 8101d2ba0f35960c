/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "configtx-keys.h"

#include "ns3/channel-policies.h"
#include "ns3/configtx-file.h"
#include "ns3/configtx-section.h"
#include "ns3/error-recovery.h"
#include "ns3/ordering-settings.h"
#include "ns3/policy-texts.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-file.h"
#include "ns3/scenario-schema.h"
#include "ns3/scenario-tree.h"
#include "ns3/scenario-yaml.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

const std::string FILE_KEY = "fabric.configtx";
const std::string PROFILE_KEY = "fabric.profile";
const std::string ORDERER_PROFILE_KEY = "fabric.ordererProfile";
const std::string ORGANIZATIONS = "fabric.organizations";
const std::string NONE = "none";
const std::string ENDORSEMENT = "Endorsement";
const std::string LIFECYCLE = "LifecycleEndorsement";
const std::string POLICY_KEY = "fabric.policy";

/// @return the rules of policies by name.
ScenarioValue
MakePolicies(const PolicyDefinitions& policies)
{
    PolicyTexts texts;
    for (const auto& [name, policy] : policies)
    {
        texts[name] = policy.ToString();
    }
    return WritePolicies(texts);
}

/// @return an organisation's name in the scenario: Org1 of Org1MSP, as test networks call it.
std::string
GetName(const std::string& name)
{
    const std::string suffix = "MSP";
    const bool hasSuffix = name.size() > suffix.size() && name.ends_with(suffix);
    return hasSuffix ? name.substr(0, name.size() - suffix.size()) : name;
}

/// @return the policy that guards a resource, with organisations named as in the scenario.
std::string
GetGuard(std::string guard, const ChannelConfig& config)
{
    const std::string application = "/Channel/Application/";
    for (const auto& organization : config.organizations)
    {
        const std::string group = application + organization.name + "/";
        if (guard.starts_with(group))
        {
            return application + GetName(organization.name) + "/" + guard.substr(group.size());
        }
    }
    return guard;
}

ScenarioValue
DescribeOrganizations(const ChannelConfig& config)
{
    std::vector<ScenarioValue> items;
    for (const auto& organization : config.organizations)
    {
        auto policies = MakePolicies(organization.policies);
        if (organization.policies.count(ENDORSEMENT) == 0)
        {
            policies.Put(ENDORSEMENT, ScenarioValue::MakeScalar(NO_POLICY)); // not the default's
        }
        items.push_back(
            WriteTexts({{"name", GetName(organization.name)}, {"msp", organization.msp.id}}));
        items.back().Put("policies", std::move(policies));
    }
    return ScenarioValue::MakeList(std::move(items));
}

/// @return the policy that endorses chaincode definitions; without it, members of more than half of
/// the organisations do.
/// Source: Hyperledger Fabric v2.4.3, core/chaincode/lifecycle, LifecycleEndorsementPolicyAsBytes.
std::string
GetLifecycleEndorsement(const ChannelConfig& config)
{
    const auto policy = config.applicationPolicies.find(LIFECYCLE);
    if (policy != config.applicationPolicies.end())
    {
        return policy->second.ToString();
    }
    std::string members;
    for (const auto& organization : config.organizations)
    {
        members += ", '" + organization.msp.id + ".member'";
    }
    return "OutOf(" + std::to_string(config.organizations.size() / 2 + 1) + members + ")";
}

/// @return the profile as keys of a scenario.
ScenarioValue
Describe(const ChannelConfig& config)
{
    auto scenario = WriteTexts(DescribeOrdering(config), true);
    scenario.PutPath(ORGANIZATIONS, DescribeOrganizations(config));
    scenario.PutPath("fabric.policies.Channel", MakePolicies(config.policies));
    scenario.PutPath("fabric.policies.Orderer", MakePolicies(config.ordererPolicies));
    auto application = MakePolicies(config.applicationPolicies);
    application.Erase(ENDORSEMENT);
    application.Put(LIFECYCLE, ScenarioValue::MakeScalar(GetLifecycleEndorsement(config)));
    scenario.PutPath("fabric.policies.Application", std::move(application));
    const auto endorsement = config.applicationPolicies.find(ENDORSEMENT);
    if (endorsement != config.applicationPolicies.end())
    {
        scenario.PutPath(POLICY_KEY, ScenarioValue::MakeScalar(endorsement->second.ToString()));
    }
    PolicyTexts acls;
    for (const auto& [resource, guard] : config.acls)
    {
        if (GetDefaultAccessControl().count(resource) > 0) // a peer asks for no others
        {
            acls[resource] = GetGuard(guard, config);
        }
    }
    scenario.PutPath("fabric.acls", WritePolicies(acls));
    return scenario;
}

/// Gives a value, and all values in it, this location.
void
SetLocation(ScenarioValue& value, const ScenarioLocation& location)
{
    value.location = location;
    for (auto& item : value.items)
    {
        SetLocation(item, location);
    }
    for (auto& entry : value.entries)
    {
        entry.location = location;
        SetLocation(entry.value, location);
    }
}

/// Adds the scenario's settings of organisations to those of the profile.
/// @param recovery gets an error for each organisation that the profile does not have
void
MergeOrganizations(ScenarioValue& profiles, const ScenarioValue& written, ErrorRecovery& recovery)
{
    std::vector<std::string> known;
    for (const auto& item : profiles.items)
    {
        known.push_back(item.Find("name")->text);
    }
    for (const auto& item : ReadList(written, ORGANIZATIONS, "a list of organizations"))
    {
        const auto* name = item.Find("name");
        const auto found = name ? std::find(known.begin(), known.end(), name->text) : known.end();
        if (found == known.end())
        {
            const ScenarioError error(name ? name->location : item.location,
                                      ORGANIZATIONS + "[].name",
                                      "an organization of the profile: " + ListNames(known),
                                      name ? name->text : "");
            recovery.Add(error.GetDiagnostics().front());
            continue;
        }
        auto& own = profiles.items[found - known.begin()];
        ScenarioValue merged = item;
        merged.Inherit(own);
        own = std::move(merged);
    }
}

/// Refuses a profile without a policy for chaincodes, unless the scenario has one.
/// Source: Hyperledger Fabric v2.4.3, core/chaincode/lifecycle, DefaultEndorsementPolicyAsBytes.
void
CheckEndorsement(const ScenarioValue& base,
                 const ScenarioValue& scenario,
                 const std::string& profile)
{
    const auto* sweep = scenario.Find("sweep");
    if (!base.FindPath(POLICY_KEY) && !scenario.FindPath(POLICY_KEY) &&
        !(sweep && sweep->Find(POLICY_KEY)))
    {
        throw ScenarioError(base.location,
                            "Profiles." + profile + ".Application.Policies." + ENDORSEMENT,
                            "this policy (Fabric 2 accepts no chaincode without it), or " +
                                POLICY_KEY + " in the scenario",
                            "nothing");
    }
}

/// @return the value of a key; the default, none, if it is missing. @throws ScenarioError
std::string
ReadKey(const ScenarioValue* value, const std::string& key)
{
    return value ? ReadScalar(ScenarioSchema::Get(key), *value, key) : NONE;
}

} // namespace

ScenarioValue
ResolveConfigtx(const ScenarioValue& scenario)
{
    const ScenarioValue* file = scenario.FindPath(FILE_KEY);
    const ScenarioValue* profile = scenario.FindPath(PROFILE_KEY);
    const ScenarioValue* orderer = scenario.FindPath(ORDERER_PROFILE_KEY);
    const std::string fileText = ReadKey(file, FILE_KEY);
    const std::string profileText = ReadKey(profile, PROFILE_KEY);
    const std::string ordererText = ReadKey(orderer, ORDERER_PROFILE_KEY);
    if (fileText == NONE && profileText == NONE && ordererText == NONE)
    {
        return scenario;
    }
    if (fileText == NONE || profileText == NONE)
    {
        const bool hasFile = fileText != NONE;
        throw ScenarioError((hasFile               ? file
                             : profileText != NONE ? profile
                                                   : orderer)
                                ->location,
                            hasFile ? PROFILE_KEY : FILE_KEY,
                            hasFile ? "a profile of the file" : "the file that defines the profile",
                            "");
    }
    const std::string path = ResolvePath(fileText, file->location);
    const std::string text = ReadNamedFile(path, file->location, FILE_KEY);
    ScenarioValue base =
        Describe(ParseConfigtx(text, path, profileText, ordererText == NONE ? "" : ordererText));
    ScenarioValue root = ReadYaml(text, {path, 1}, RepeatedKeys::LAST_HOLDS);
    ApplyMergeKeys(root);
    SetLocation(base, FindField(root, "Profiles")->Find(profileText)->location);
    ErrorRecovery recovery;
    recovery.SetActive(true);
    recovery.Attempt([&] { CheckEndorsement(base, scenario, profileText); });
    ScenarioValue resolved = scenario;
    if (const ScenarioValue* written = scenario.FindPath(ORGANIZATIONS))
    {
        ScenarioValue organizations = *base.FindPath(ORGANIZATIONS);
        recovery.Attempt([&] { MergeOrganizations(organizations, *written, recovery); });
        resolved.PutPath(ORGANIZATIONS, std::move(organizations));
    }
    if (recovery.HasErrors())
    {
        throw ScenarioError(recovery.GetErrors());
    }
    resolved.Inherit(base);
    resolved.PutPath(FILE_KEY, ScenarioValue::MakeScalar(NONE)); // its contents are there now
    resolved.PutPath(PROFILE_KEY, ScenarioValue::MakeScalar(NONE));
    resolved.PutPath(ORDERER_PROFILE_KEY, ScenarioValue::MakeScalar(NONE));
    return resolved;
}

} // namespace iotledger
} // namespace ns3
