/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "peer-channel.h"

#include "couch-db-client.h"
#include "fabric-common.pb.h"
#include "fabric-msp.pb.h"
#include "peer-runtime.h"

#include "ns3/block-hash.h"
#include "ns3/channel-config-tree.h"
#include "ns3/decoded-block.h"
#include "ns3/fabric-message.h"
#include "ns3/lifecycle-chaincode.h"
#include "ns3/protobuf-coding.h"
#include "ns3/signature-policy.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <numeric>
#include <optional>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @param stateData a StateData of bytes, a ChaincodeValidationInfo (lifecycle/db.proto)
/// @return the policy it names: none, a signature policy, or one of the channel's
std::shared_ptr<const Policy>
MakeEndorsementPolicy(const std::string& stateData, const ChannelPolicies& policies)
{
    const auto parameter = FindProtoBytes(stateData, {2, 2}); // Bytes, validation_parameter
    if (parameter && parameter->empty())
    {
        return policies.Find(APPLICATION_ENDORSEMENT);
    }
    fabric::ApplicationPolicy policy;
    if (!parameter || !DecodeMessage(policy, SharedBytes(*parameter)))
    {
        return nullptr;
    }
    if (policy.has_signature_policy())
    {
        const auto signatures = SignaturePolicy::Decode(EncodeMessage(policy.signature_policy()));
        return signatures ? std::make_shared<SignaturePolicy>(*signatures) : nullptr;
    }
    return policies.Find(policy.channel_config_policy_reference());
}

/// @return what an endorser says of a creator that it does not take
/// (core/endorser/msgvalidation.go, Validate; core/handlers/auth/filter/expiration.go).
std::string
DescribeRefusal(MspVerdict verdict, const SharedBytes& identity, const std::string& channel)
{
    if (verdict == MspVerdict::EXPIRED)
    {
        return "proposal client identity expired";
    }
    const auto start =
        "error validating proposal: access denied: channel [" + channel + "] creator org ";
    fabric::SerializedIdentity claimed;
    return verdict == MspVerdict::MALFORMED || verdict == MspVerdict::UNKNOWN_MSP ||
                   !DecodeMessage(claimed, identity)
               ? start + "unknown, creator is malformed"
               : start + "[" + claimed.mspid() + "]";
}

} // namespace

PeerLedger::PeerLedger(const FabricLedger::Settings& settings,
                       std::unique_ptr<ConfigValidator> first)
    : ledger(settings),
      chaincodes(ledger),
      config(std::move(first))
{
}

PeerChannel::PeerChannel(const PeerRuntime& runtime, PeerLedger& keptOf)
    : kept(keptOf),
      couchDb(CouchDbClient::Open(runtime, keptOf.config->GetConfig().channel, keptOf.ledger)),
      buffer(keptOf.ledger.GetHeight()),
      collections(runtime, keptOf.ledger.GetState(), *keptOf.config),
      m_runtime(runtime),
      m_msps(keptOf.config->GetConfig().GetMsps())
{
}

std::vector<uint32_t>
PeerChannel::SelectOrderers(const std::vector<FabricEndpoint>& orderers) const
{
    const auto& config = GetConfig();
    std::vector<uint32_t> selected;
    selected.reserve(orderers.size());
    for (uint32_t i = 0; i < orderers.size(); i++)
    {
        const auto hasIt = [&](const ChannelOrganization& organization) {
            const auto& names = config.GetOrdererEndpoints(organization);
            return std::find(names.begin(), names.end(), orderers[i].name) != names.end();
        };
        const auto& organizations = config.ordererOrganizations;
        if (std::any_of(organizations.begin(), organizations.end(), hasIt))
        {
            selected.push_back(i);
        }
    }
    if (selected.empty())
    {
        selected.resize(orderers.size());
        std::iota(selected.begin(), selected.end(), 0);
    }
    return selected;
}

const std::string&
PeerChannel::GetName() const
{
    return GetConfig().channel;
}

const ChannelConfig&
PeerChannel::GetConfig() const
{
    return kept.config->GetConfig();
}

PeerChannel::Verdict
PeerChannel::Verify(const SignedBytes& claimed, int64_t epoch)
{
    auto& crypto = *m_runtime.environment.crypto;
    MspJudgement judgement;
    Verdict verdict;
    verdict.identity = m_msps.Deserialize(claimed.identity, epoch, &judgement, claimed.findings);
    verdict.cost = MspManager::DrawCost(judgement, crypto);
    if (!verdict.identity)
    {
        verdict.error = iotledger::DescribeRefusal(judgement.verdict, claimed.identity, GetName());
        return verdict;
    }
    const auto signature = MspManager::Verify(*verdict.identity,
                                              claimed.data,
                                              claimed.signature,
                                              crypto,
                                              claimed.findings);
    verdict.cost += signature.cost;
    verdict.signatureCost = signature.cost;
    if (!signature.value)
    {
        verdict.identity = nullptr;
        verdict.error = iotledger::DescribeRefusal(MspVerdict::VALID, claimed.identity, GetName());
    }
    return verdict;
}

bool
PeerChannel::Verdict::Meets(const Policy* policy, Time& total) const
{
    return identity && VerifiedSignatures{{identity}, signatureCost}.Meet(policy, total);
}

bool
PeerChannel::IsMet(const Policy* policy, const std::vector<SignedBytes>& signatures, Time& cost)
{
    auto& crypto = *m_runtime.environment.crypto;
    return iotledger::VerifySignatures(signatures, m_msps, crypto, cost).Meet(policy, cost);
}

const Policy*
PeerChannel::FindGuard(const std::string& resource) const
{
    const auto& policies = kept.config->GetPolicies();
    return policies.Find(policies.GetGuard(resource)).get();
}

PeerChannel::Verdict
PeerChannel::Authorize(const SignedBytes& claimed, const std::string& resource)
{
    auto verdict = Verify(claimed, MspManager::NO_TIME);
    if (!verdict.Meets(FindGuard(resource), verdict.cost))
    {
        verdict.identity = nullptr;
        verdict.error = DescribeRefusal(resource);
    }
    return verdict;
}

std::string
PeerChannel::DescribeRefusal(const std::string& resource) const
{
    return Format("Failed evaluating policy on signed data during check policy on channel [{}] "
                  "with policy [{}]",
                  GetName(),
                  kept.config->GetPolicies().GetGuard(resource));
}

std::shared_ptr<const Policy>
PeerChannel::FindEndorsementPolicy(const std::string& chaincode)
{
    if (chaincode == LifecycleChaincode::NAME)
    {
        return kept.config->GetPolicies().Find("/Channel/Application/LifecycleEndorsement");
    }
    const auto* info =
        kept.ledger.GetState().Find(LifecycleChaincode::NAME,
                                    LifecycleChaincode::GetValidationInfoKey(chaincode));
    if (!info)
    {
        return nullptr;
    }
    auto& defined = m_defined[chaincode];
    if (!defined.policy || defined.version != info->version)
    {
        defined = {info->version, MakeEndorsementPolicy(info->value, kept.config->GetPolicies())};
    }
    return defined.policy;
}

std::shared_ptr<const Policy>
PeerChannel::FindEndorsementPolicy(const std::string& chaincode, const std::string& collection)
{
    if (collection.empty())
    {
        return FindEndorsementPolicy(chaincode);
    }
    const auto found = collections.Find(chaincode, collection);
    const auto own = found ? collections.FindEndorsementPolicy(*found) : nullptr;
    return own || !found ? own : FindEndorsementPolicy(chaincode);
}

std::string
PeerChannel::VerifyBlock(const DecodedBlock& block, Time& cost)
{
    if (block.GetChannel() != GetName())
    {
        return "it is of another channel";
    }
    if (!block.HasRightDataHash())
    {
        return "the hash of the data does not match the header";
    }
    return VerifySignatures(block.Get(), cost);
}

std::string
PeerChannel::VerifySignatures(const fabric::Block& block, Time& cost)
{
    fabric::Metadata metadata;
    if (block.metadata().metadata_size() <= fabric::SIGNATURES ||
        !DecodeMessage(metadata, block.metadata().metadata(fabric::SIGNATURES)))
    {
        return "no signatures in the metadata";
    }
    const auto header = EncodeBlockHeader(block.header().number(),
                                          block.header().previous_hash(),
                                          block.header().data_hash());
    // BFT orderers name themselves by their ids in the configuration, and an unknown id is passed
    // over (Hyperledger Fabric v3.1.4, protoutil/blockutils.go, BlockSignatureVerifier).
    std::vector<SignedBytes> signatures;
    for (const auto& signature : metadata.signatures())
    {
        const bool isById = GetConfig().IsBft() && signature.signature_header().empty() &&
                            !signature.identifier_header().empty();
        const auto& naming = isById ? signature.identifier_header() : signature.signature_header();
        std::optional<SharedBytes> signer;
        if (isById)
        {
            fabric::IdentifierHeader identifier;
            if (!DecodeMessage(identifier, naming))
            {
                return "the identifier header of a signature is malformed";
            }
            if (const auto* consenter = GetConfig().bft.Find(identifier.identifier()))
            {
                fabric::SerializedIdentity identity;
                identity.set_mspid(consenter->mspId);
                identity.set_id_bytes(consenter->identity.ToString());
                signer = EncodeMessage(identity);
            }
        }
        else if (fabric::SignatureHeader named; DecodeMessage(named, naming))
        {
            signer = SharedBytes(std::string_view(named.creator()));
        }
        if (signer)
        {
            signatures.push_back({*signer,
                                  SharedBytes(std::string_view(metadata.value() + naming + header)),
                                  SharedBytes(std::string_view(signature.signature()))});
        }
    }
    return IsMet(kept.config->GetPolicies().Find(BLOCK_VALIDATION).get(), signatures, cost)
               ? std::string()
               : "its signatures do not meet the policy BlockValidation";
}

ConfigOutcome
PeerChannel::JudgeConfig(const SharedBytes& configEnvelope)
{
    return kept.config->Validate(configEnvelope, m_msps, *m_runtime.environment.crypto);
}

void
PeerChannel::Configure(const SharedBytes& block)
{
    const auto config = DecodeConfigBlock(block);
    if (config && kept.config->Apply(EncodeMessage(config->envelope)))
    {
        m_msps.SetDefinitions(GetConfig().GetMsps());
        m_defined.clear();
    }
}

uint64_t
PeerChannel::GetHeight() const
{
    return kept.ledger.GetHeight();
}

uint64_t
PeerChannel::GetConfigSequence() const
{
    return kept.config->GetSequence();
}

} // namespace iotledger
} // namespace ns3
