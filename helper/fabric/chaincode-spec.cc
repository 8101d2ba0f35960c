/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-spec.h"

#include "ns3/chaincode-source.h"
#include "ns3/protobuf-coding.h"
#include "ns3/scenario-fields.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <cctype>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the name that a chaincode is installed by: its own, without a module or a folder
/// and as Fabric allows it.
std::string
NameChaincode(const std::string& chaincode)
{
    const ChaincodeSource source(chaincode);
    if (source.kind == ChaincodeSource::Kind::ADDRESS)
    {
        return "chaincode";
    }
    const std::filesystem::path path(chaincode);
    const auto own = source.kind == ChaincodeSource::Kind::FOLDER ? path.filename().string()
                     : source.IsProgram()                         ? path.stem().string()
                                          : chaincode.substr(chaincode.rfind(':') + 1);
    std::string name;
    for (const char letter : own)
    {
        if (std::isalnum(static_cast<unsigned char>(letter)) ||
            (!name.empty() && name.back() != '-'))
        {
            name += std::isalnum(static_cast<unsigned char>(letter)) ? letter : '-';
        }
    }
    return name.empty() || name.back() == '-' ? name + "cc" : name;
}

/// Source: Hyperledger Fabric v2.4.3, core/chaincode/lifecycle/scc.go.
void
CheckChaincodeName(const std::string& name,
                   const ScenarioLocation& location,
                   const std::string& key)
{
    constexpr std::size_t LONGEST = 249;
    static const TextPattern allowed("[a-zA-Z0-9]+([-_][a-zA-Z0-9]+)*");
    static const std::set<std::string> systemChaincodes{"cscc", "escc", "lscc", "qscc", "vscc"};
    if (name.size() > LONGEST || !allowed.Matches(name) || systemChaincodes.count(name) > 0)
    {
        throw ScenarioError(
            location,
            key,
            "letters and digits, with single hyphens or underscores between them, and not "
            "the name of a system chaincode",
            name);
    }
}

/// Reads the settings that all chaincodes have. @param section dotted key of their map
ChaincodeSpec
ReadChaincode(const ScenarioFields& scenario, const std::string& section)
{
    ChaincodeSpec spec;
    spec.section = section;
    spec.source = scenario.GetText(spec.GetKey("chaincode"));
    spec.parameters = GetField(*scenario.Find(section), "chaincodeParameters");
    return spec;
}

bool
IsPolicyGate(const std::string& rule)
{
    return rule == "ANY" || rule == "ALL" || rule == "MAJORITY";
}

} // namespace

std::string
ChaincodeSpec::GetKey(const std::string& field) const
{
    return JoinKey(section, field);
}

std::string
ChaincodeSpec::EncodePolicy(const std::vector<OrganizationSpec>& organizations,
                            const std::string& channel) const
{
    if (policy.empty())
    {
        return {};
    }
    std::string rule = policy;
    if (IsPolicyGate(policy)) // a definition cannot have an implicit meta policy of its own
    {
        std::string peers;
        std::size_t members = 0;
        for (const auto& organization : organizations)
        {
            if (organization.IsMember(channel))
            {
                peers += ", '" + organization.GetMspId() + ".peer'";
                ++members;
            }
        }
        const auto needed = policy == "ANY" ? 1 : policy == "ALL" ? members : members / 2 + 1;
        rule = "OutOf(" + std::to_string(needed) + peers + ")";
    }
    constexpr uint32_t SIGNATURE_POLICY = 1; // peer/policy.proto, ApplicationPolicy
    return ProtobufWriter()
        .Bytes(SIGNATURE_POLICY, SignaturePolicy::Parse(rule).Encode())
        .Take()
        .ToString();
}

std::vector<ChaincodeSpec>
ReadChaincodes(const ScenarioFields& scenario)
{
    const std::string nameKey = "fabric.chaincodeName";
    const std::string key = "fabric.chaincodes";
    std::vector specs{ReadChaincode(scenario, "fabric")};
    const auto& name = scenario.GetText(nameKey);
    CheckChaincodeName(name, scenario.GetLocation(nameKey), nameKey);
    specs.front().name = name == "none" ? NameChaincode(specs.front().source) : name;
    for (const auto& entry : scenario.GetEntries(key))
    {
        const auto& label = entry.GetLabel();
        CheckChaincodeName(label, entry.GetLocation(), key);
        if (label == specs.front().name)
        {
            throw ScenarioError(entry.GetLocation(),
                                key,
                                "a name that differs from that of fabric.chaincode",
                                label);
        }
        auto& spec = specs.emplace_back(ReadChaincode(scenario, JoinKey(key, label)));
        spec.name = label;
        spec.policy = entry.FindText("policy");
    }
    return specs;
}

void
CheckChaincodes(const ScenarioFields& scenario, const std::vector<OrganizationSpec>& organizations)
{
    std::vector<std::string> names;
    for (const auto& spec : ReadChaincodes(scenario))
    {
        names.push_back(spec.name);
        if (spec.policy.empty() || IsPolicyGate(spec.policy))
        {
            continue;
        }
        const auto key = spec.GetKey("policy");
        CheckPolicy(spec.policy, GetMspIds(organizations), scenario.GetLocation(key), key);
        if (!ParsePolicyRule(spec.policy).GetSignature())
        {
            scenario.Refuse(key, "ANY, ALL, MAJORITY or a signature policy");
        }
    }
    std::vector<std::string> mspIds(organizations.size());
    std::transform(organizations.begin(), organizations.end(), mspIds.begin(), [](const auto& own) {
        return own.GetMspId();
    });
    for (const auto& operation : scenario.GetEntries("workload.operations"))
    {
        if (operation.Find("chaincode") && operation.GetText("chaincode") != "qscc" &&
            !IsAmong(operation.GetText("chaincode"), names))
        {
            operation.Refuse("chaincode", "the name of a chaincode (" + ListNames(names) + ")");
        }
        for (const auto& mspId : operation.GetTexts("endorsers"))
        {
            if (!IsAmong(mspId, mspIds))
            {
                operation.Refuse("endorsers",
                                 "MSP IDs of organizations (" + ListNames(mspIds) + ")",
                                 mspId);
            }
        }
    }
}

bool
HasChaincodePrograms(const ScenarioFields& scenario)
{
    const auto specs = ReadChaincodes(scenario);
    return std::any_of(specs.begin(), specs.end(), [](const auto& spec) {
        return ChaincodeSource(spec.source).IsProgram();
    });
}

} // namespace iotledger
} // namespace ns3
