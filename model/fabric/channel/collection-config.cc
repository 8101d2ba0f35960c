/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "collection-config.h"

#include "fabric-collection.pb.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace ns3
{
namespace iotledger
{

bool
CollectionConfig::HasOrganization(const std::string& mspId) const
{
    const auto& principals = members.GetPrincipals();
    return std::any_of(principals.begin(), principals.end(), [&mspId](const auto& principal) {
        return principal.GetMspId() == mspId;
    });
}

bool
CollectionConfig::AdmitsPeersOf(const std::string& mspId) const
{
    using Kind = MspPrincipal::Kind;
    const auto& principals = members.GetPrincipals();
    return std::any_of(principals.begin(), principals.end(), [&mspId](const auto& principal) {
        return principal.mspId == mspId &&
               (principal.kind == Kind::MEMBER ||
                (principal.kind == Kind::ROLE && principal.role == FabricRole::PEER) ||
                (principal.kind == Kind::UNIT && principal.unit == "peer"));
    });
}

std::optional<std::string>
CollectionConfig::FindImplicitOwner(const std::string& name)
{
    constexpr std::string_view PREFIX = "_implicit_org_";
    if (!name.starts_with(PREFIX))
    {
        return std::nullopt;
    }
    return name.substr(PREFIX.size());
}

std::string
CollectionConfig::Encode(const std::vector<CollectionConfig>& collections)
{
    fabric::CollectionConfigPackage package;
    for (const auto& collection : collections)
    {
        auto& encoded = *package.add_config()->mutable_static_collection_config();
        encoded.set_name(collection.name);
        encoded.mutable_member_orgs_policy()->set_signature_policy(
            collection.members.Encode().ToString());
        encoded.set_required_peer_count(static_cast<int32_t>(collection.requiredPeerCount));
        encoded.set_maximum_peer_count(static_cast<int32_t>(collection.maxPeerCount));
        encoded.set_block_to_live(collection.blockToLive);
        encoded.set_member_only_read(collection.memberOnlyRead);
        encoded.set_member_only_write(collection.memberOnlyWrite);
        encoded.set_endorsement_policy(collection.endorsementPolicy);
    }
    return package.SerializeAsString();
}

std::optional<std::vector<CollectionConfig>>
CollectionConfig::Decode(const std::string& package)
{
    fabric::CollectionConfigPackage decoded;
    if (!decoded.ParseFromString(package))
    {
        return std::nullopt;
    }
    std::vector<CollectionConfig> collections;
    for (const auto& entry : decoded.config())
    {
        const auto& config = entry.static_collection_config();
        auto policy =
            SignaturePolicy::Decode(SharedBytes(config.member_orgs_policy().signature_policy()));
        if (!policy || config.required_peer_count() < 0 ||
            config.maximum_peer_count() < config.required_peer_count())
        {
            return std::nullopt;
        }
        collections.push_back({config.name(),
                               std::move(*policy),
                               static_cast<uint32_t>(config.required_peer_count()),
                               static_cast<uint32_t>(config.maximum_peer_count()),
                               config.block_to_live(),
                               config.member_only_read(),
                               config.member_only_write(),
                               config.endorsement_policy()});
    }
    return collections;
}

} // namespace iotledger
} // namespace ns3
