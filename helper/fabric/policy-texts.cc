/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "policy-texts.h"

#include "ns3/channel-policies.h"
#include "ns3/name-list.h"
#include "ns3/near-names.h"
#include "ns3/scenario-fields.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

constexpr const char* ENDORSEMENT_POLICY = "Endorsement";

const std::vector<std::string> GROUPS{"Application", "Channel", "Orderer"};

PolicyDefinition
ReadRule(const std::string& rule, const ScenarioLocation& location, const std::string& key)
{
    try
    {
        return ParsePolicyRule(rule);
    }
    catch (const PolicyError& error)
    {
        throw ScenarioError(location,
                            key,
                            "ANY, ALL or MAJORITY of a policy, or a signature policy such as "
                            "OR('Org1MSP.peer')",
                            rule,
                            error.what());
    }
}

void
RequireMap(const ScenarioValue& value, const std::string& name, const std::string& expected)
{
    if (!value.IsMap())
    {
        RefuseValue(value, name, expected);
    }
}

std::string
ReadText(const ScenarioEntry& entry, const std::string& name)
{
    if (!entry.value.IsScalar() || entry.value.text.empty())
    {
        RefuseValue(entry.value, name + "." + entry.key, "a string");
    }
    return entry.value.text;
}

/// Refuses a policy's name that no channel takes.
/// Source: Hyperledger Fabric v2.4.3, common/configtx/validator.go, validateConfigID.
void
CheckPolicyName(const ScenarioEntry& entry, const std::string& name)
{
    constexpr std::size_t LONGEST = 249;
    static const TextPattern allowed("[a-zA-Z0-9.-]+");
    if (entry.key.size() > LONGEST || !allowed.Matches(entry.key) || entry.key == "." ||
        entry.key == "..")
    {
        throw ScenarioError(entry.location,
                            name,
                            "policy names of letters, digits, dots and hyphens",
                            entry.key);
    }
}

} // namespace

PolicyDefinition
ParsePolicyRule(const std::string& rule)
{
    const std::string gate = rule.substr(0, rule.find(' '));
    if (gate != "ANY" && gate != "ALL" && gate != "MAJORITY")
    {
        return PolicyDefinition::Parse("Signature", rule);
    }
    return PolicyDefinition::Parse("ImplicitMeta",
                                   rule == gate ? rule + " " + ENDORSEMENT_POLICY : rule);
}

void
ApplyPolicies(const PolicyTexts& rules, PolicyDefinitions& policies)
{
    for (const auto& [name, rule] : rules)
    {
        policies.erase(name);
        if (rule != NO_POLICY)
        {
            policies.emplace(name, ParsePolicyRule(rule));
        }
    }
}

PolicyTexts
ReadPolicies(const ScenarioValue& policies, const std::string& name)
{
    RequireMap(policies, name, "a map of rules by policy name");
    PolicyTexts texts;
    for (const auto& entry : policies.entries)
    {
        CheckPolicyName(entry, name);
        const auto text = ReadText(entry, name);
        const auto key = name + "." + entry.key;
        texts[entry.key] =
            text == NO_POLICY ? text : ReadRule(text, entry.value.location, key).ToString();
    }
    return texts;
}

GroupPolicies
ReadGroupPolicies(const ScenarioValue& groups)
{
    const std::string name = "fabric.policies";
    RequireMap(groups, name, "a map of policies by group");
    GroupPolicies policies;
    for (const auto& entry : groups.entries)
    {
        const std::string key = name + "." + entry.key;
        if (!std::ranges::contains(GROUPS, entry.key))
        {
            throw ScenarioError(entry.location, key, "Channel, Orderer or Application", entry.key);
        }
        policies[entry.key] = ReadPolicies(entry.value, key);
        if (entry.key == "Application" && policies[entry.key].count(ENDORSEMENT_POLICY) > 0)
        {
            throw ScenarioError(entry.location,
                                key + "." + ENDORSEMENT_POLICY,
                                "this policy in the key fabric.policy",
                                policies[entry.key][ENDORSEMENT_POLICY]);
        }
    }
    return policies;
}

PolicyTexts
ReadAccessControl(const ScenarioValue& acls)
{
    const std::string name = "fabric.acls";
    RequireMap(acls, name, "a map of policies by resource");
    const auto resources = ListKeys(GetDefaultAccessControl());
    PolicyTexts guards;
    for (const auto& entry : acls.entries)
    {
        if (!std::ranges::contains(resources, entry.key))
        {
            throw ScenarioError(entry.location,
                                name,
                                "a resource of a peer",
                                entry.key,
                                SuggestName(entry.key, resources));
        }
        guards[entry.key] = ReadText(entry, name);
    }
    return guards;
}

void
CheckPolicy(const std::string& rule,
            const std::set<std::string>& mspIds,
            const ScenarioLocation& location,
            const std::string& key)
{
    const auto policy = ReadRule(rule, location, key);
    if (!policy.GetSignature())
    {
        return;
    }
    const auto isKnown = [&mspIds](const auto& signature) { return mspIds.count(signature.first); };
    for (const auto& layout : policy.GetSignature()->GetLayouts())
    {
        if (std::all_of(layout.begin(), layout.end(), isKnown))
        {
            return; // others may be named, as in Fabric
        }
    }

    for (const auto& principal : policy.GetSignature()->GetPrincipals())
    {
        if (mspIds.count(principal.GetMspId()) == 0)
        {
            throw ScenarioError(location,
                                key,
                                "principals of " + ListNames(mspIds),
                                principal.GetMspId());
        }
    }
}

ScenarioValue
WritePolicies(const PolicyTexts& policies)
{
    return WriteTexts(policies);
}

ScenarioValue
WriteGroupPolicies(const GroupPolicies& policies)
{
    auto map = WriteTexts({});
    for (const auto& [group, texts] : policies)
    {
        map.Put(group, WritePolicies(texts));
    }
    return map;
}

} // namespace iotledger
} // namespace ns3
