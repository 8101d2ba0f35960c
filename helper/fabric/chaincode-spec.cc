/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "chaincode-spec.h"

#include "ns3/built-in-functions.h"
#include "ns3/caliper-network.h"
#include "ns3/chaincode-source.h"
#include "ns3/diagnostic-code.h"
#include "ns3/protobuf-coding.h"
#include "ns3/scenario-fields.h"
#include "ns3/scenario-tree.h"
#include "ns3/text-format.h"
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

/// @return @p text with only the letters that Fabric allows in a name
std::string
MakeChaincodeName(const std::string& text)
{
    std::string name;
    for (const char letter : text)
    {
        if (std::isalnum(static_cast<unsigned char>(letter)) ||
            (!name.empty() && name.back() != '-'))
        {
            name += std::isalnum(static_cast<unsigned char>(letter)) ? letter : '-';
        }
    }
    return name.empty() || name.back() == '-' ? name + "cc" : name;
}

/// @return the name that a chaincode is installed by: its own, without a module or a folder
std::string
NameChaincode(const std::string& chaincode)
{
    const ChaincodeSource source(chaincode);
    if (source.kind == ChaincodeSource::Kind::ADDRESS)
    {
        return "chaincode";
    }
    const std::filesystem::path path(chaincode);
    return MakeChaincodeName(source.kind == ChaincodeSource::Kind::FOLDER ? path.filename().string()
                             : source.IsProgram()                         ? path.stem().string()
                                                  : chaincode.substr(chaincode.rfind(':') + 1));
}

/// Source: Hyperledger Fabric v2.4.3, core/chaincode/lifecycle/scc.go.
bool
IsChaincodeName(const std::string& name)
{
    constexpr std::size_t LONGEST = 249;
    static const TextPattern allowed("[a-zA-Z0-9]+([-_][a-zA-Z0-9]+)*");
    static const std::set<std::string> systemChaincodes{"cscc", "escc", "lscc", "qscc", "vscc"};
    return name.size() <= LONGEST && allowed.Matches(name) && systemChaincodes.count(name) == 0;
}

void
CheckChaincodeName(const std::string& name,
                   const ScenarioLocation& location,
                   const std::string& key)
{
    if (!IsChaincodeName(name))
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
    if (const auto key = spec.GetKey("chaincodeInit"); scenario.Find(key))
    {
        spec.init = scenario.GetTexts(key);
    }
    return spec;
}

bool
IsPolicyGate(const std::string& rule)
{
    return rule == "ANY" || rule == "ALL" || rule == "MAJORITY";
}

/// Warns if @p chaincode is built in, and the operation's function takes another number of
/// arguments. A study of failing calls may want that.
void
CheckArgumentCount(const ScenarioFields& operation, const std::string& chaincode)
{
    const auto functions = GetBuiltInFunctions().find(chaincode);
    const auto& function = operation.GetText("function");
    if (functions == GetBuiltInFunctions().end() || functions->second.count(function) == 0)
    {
        return;
    }
    const auto& names = functions->second.at(function);
    const bool takesMore = std::ranges::contains(names, "...");
    const auto needed = names.size() - (takesMore ? 1 : 0);
    const auto given = operation.GetTexts("arguments").size();
    if (given == needed || (given > needed && takesMore))
    {
        return;
    }
    const auto expected = Format("{}{}{} for {}({})",
                                 takesMore ? "at least " : "",
                                 needed,
                                 needed == 1 ? " argument" : " arguments",
                                 function,
                                 ListNames(names, ", "));
    operation.Warn(
        DiagnosticCode::ALWAYS_FAILS,
        "arguments",
        Format("every call fails, because the chaincode expects {}, not {}", expected, given));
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
ExpandChaincodeName(ScenarioValue& written)
{
    static const std::set<std::string> languages{"go",
                                                 "golang",
                                                 "javascript",
                                                 "node",
                                                 "typescript"};
    const auto* given = written.FindPath("fabric.chaincode");
    if (!given || !given->IsScalar() || written.FindPath("fabric.chaincodeName") ||
        written.Find("serve"))
    {
        return;
    }
    const auto path =
        (std::filesystem::path(ResolvePath(given->text, given->location)) / "").parent_path();
    const auto own = path.filename().string();
    const auto operations = GetField(GetField(written, "workload"), "operations").entries;
    const auto callsByName = [&own](const auto& operation) {
        return GetField(operation.value, "chaincode").text == own;
    };
    if (languages.count(own) == 0 || std::any_of(operations.begin(), operations.end(), callsByName))
    {
        return;
    }
    const auto isFree = [&written](const std::string& name) {
        return IsChaincodeName(name) && !written.FindPath("fabric.chaincodes." + name);
    };
    std::set<std::string> ids;
    for (const auto& contract :
         CaliperNetwork::Read(written.FindPath("workload.network")).contracts)
    {
        if (isFree(contract.id))
        {
            ids.insert(contract.id);
        }
    }
    auto name = ScenarioValue::MakeScalar(
        ids.size() == 1 ? *ids.begin() : MakeChaincodeName(path.parent_path().filename().string()));
    name.location = given->location;
    if (isFree(name.text))
    {
        written.PutPath("fabric.chaincodeName", name);
    }
}

void
CheckChaincodes(const ScenarioFields& scenario, const std::vector<OrganizationSpec>& organizations)
{
    std::vector<std::string> names;
    const auto specs = ReadChaincodes(scenario);
    for (const auto& spec : specs)
    {
        names.push_back(spec.name);
        const auto initKey = spec.GetKey("chaincodeInit");
        if (const auto* written = scenario.FindWritten(initKey);
            !spec.init && written && written->kind == ScenarioValue::Kind::LIST)
        {
            scenario.Refuse(initKey, "at least a function name, such as [Init]", "[]");
        }
        if (spec.init && !ChaincodeSource(spec.source).IsProgram())
        {
            scenario.Refuse(initKey, "a real chaincode, since only that has an Init", spec.source);
        }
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
            !std::ranges::contains(names, operation.GetText("chaincode")))
        {
            operation.Refuse("chaincode", "the name of a chaincode (" + ListNames(names) + ")");
        }
        const auto called = operation.Find("chaincode") ? operation.GetText("chaincode") : names[0];
        for (const auto& spec : specs)
        {
            if (spec.name == called)
            {
                operation.Attempt({}, [&] { CheckArgumentCount(operation, spec.source); });
            }
        }
        for (const auto& mspId : operation.GetTexts("endorsers"))
        {
            if (!std::ranges::contains(mspIds, mspId))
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
