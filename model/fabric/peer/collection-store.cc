/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "collection-store.h"

#include "fabric-msp.pb.h"
#include "peer-runtime.h"

#include "ns3/config-validator.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/lifecycle-chaincode.h"
#include "ns3/protobuf-coding.h"
#include "ns3/state-database.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

CollectionStore::CollectionStore(const PeerRuntime& runtime,
                                 const StateDatabase& state,
                                 const ConfigValidator& config)
    : m_runtime(runtime),
      m_state(state),
      m_config(config)
{
}

CollectionStore::Collection
CollectionStore::Find(const std::string& chaincode, const std::string& name)
{
    const auto* entry =
        m_state.Find(LifecycleChaincode::NAME, LifecycleChaincode::GetCollectionsKey(chaincode));
    if (!entry)
    {
        return nullptr;
    }
    if (const auto owner = CollectionConfig::FindImplicitOwner(name))
    {
        return MakeImplicit(name, *owner);
    }
    auto& defined = m_definitions[chaincode];
    if (defined.version != entry->version)
    {
        defined = {entry->version, {}};
        const auto package = FindProtoBytes(entry->value, {2}); // StateData.Bytes
        for (auto& collection : CollectionConfig::Decode(std::string(package.value_or("")))
                                    .value_or(std::vector<CollectionConfig>()))
        {
            auto& kept = defined.collections[collection.name];
            kept = std::make_shared<const CollectionConfig>(std::move(collection));
        }
    }
    const auto found = defined.collections.find(name);
    return found == defined.collections.end() ? nullptr : found->second;
}

CollectionStore::Collection
CollectionStore::MakeImplicit(const std::string& name, const std::string& mspId) const
{
    for (const auto& organization : m_config.GetConfig().organizations)
    {
        if (organization.msp.id != mspId)
        {
            continue;
        }
        const SignaturePolicy anyMember({-1, 1, {{0, 0, {}}}}, {MspPrincipal::Member(mspId)});
        fabric::ApplicationPolicy policy;
        policy.set_channel_config_policy_reference("/Channel/Application/" + organization.name +
                                                   "/Endorsement");
        if (!m_config.GetPolicies().Find(policy.channel_config_policy_reference()))
        {
            DecodeMessage(*policy.mutable_signature_policy(), anyMember.Encode());
        }
        // A peer disseminates only what it writes to its own organization's collection.
        const bool isOwn = mspId == m_runtime.environment.signer->GetIdentity().GetMspId();
        const auto& settings = m_runtime.settings;
        return std::make_shared<const CollectionConfig>(
            CollectionConfig{name,
                             anyMember,
                             isOwn ? settings.implicitRequiredPeerCount : 0,
                             isOwn ? settings.implicitMaxPeerCount : 0,
                             0,
                             false,
                             false,
                             policy.SerializeAsString()});
    }
    return nullptr;
}

std::optional<CollectionAccess>
CollectionStore::FindAccess(const std::string& chaincode,
                            const std::string& name,
                            const std::shared_ptr<const FabricIdentity>& creator,
                            Time& cost)
{
    const auto collection = Find(chaincode, name);
    if (!collection)
    {
        return std::nullopt;
    }
    cost += DrawMembershipCost(collection->memberOnlyRead || collection->memberOnlyWrite ? 1 : 0);
    const bool isMember = creator && collection->members.Evaluate({creator});
    return CollectionAccess{isMember || !collection->memberOnlyRead,
                            isMember || !collection->memberOnlyWrite};
}

std::shared_ptr<const Policy>
CollectionStore::FindEndorsementPolicy(const CollectionConfig& collection) const
{
    fabric::ApplicationPolicy policy;
    if (collection.endorsementPolicy.empty() ||
        !DecodeMessage(policy, collection.endorsementPolicy))
    {
        return nullptr;
    }
    std::shared_ptr<const Policy> found;
    if (!policy.has_signature_policy())
    {
        const auto& path = policy.channel_config_policy_reference();
        found = m_config.GetPolicies().Find(path.starts_with('/') ? path : "/Channel/" + path);
    }
    else if (auto decoded = SignaturePolicy::Decode(EncodeMessage(policy.signature_policy())))
    {
        found = std::make_shared<SignaturePolicy>(std::move(*decoded));
    }
    // Nobody meets a policy that the channel does not have.
    return found ? found : std::make_shared<SignaturePolicy>(SignaturePolicy({-1, 1, {}}, {}));
}

Time
CollectionStore::DrawMembershipCost(uint32_t checks) const
{
    if (checks == 0)
    {
        return Time();
    }
    auto& crypto = *m_runtime.environment.crypto;
    return crypto.GetProfile().GetCost(CryptoOperation::ECDSA_P256_VERIFY,
                                       0,
                                       crypto.DrawQuantile()) *
           checks;
}

} // namespace iotledger
} // namespace ns3
