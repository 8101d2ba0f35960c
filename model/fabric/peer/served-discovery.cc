/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "served-discovery.h"

#include <algorithm>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

void
ReaddressPeers(fabric::DiscoveredPeers& peers, const ExternalClient::Addresses& addresses)
{
    fabric::DiscoveredPeers served;
    for (auto& peer : *peers.mutable_peers())
    {
        fabric::GossipMessage alive;
        alive.ParseFromString(peer.membership_info().payload());
        auto& member = *alive.mutable_alive_msg()->mutable_membership();
        if (const auto found = addresses.find(member.endpoint()); found != addresses.end())
        {
            member.set_endpoint(found->second);
            peer.mutable_membership_info()->set_payload(alive.SerializeAsString());
            *served.add_peers() = std::move(peer);
        }
    }
    peers = std::move(served);
}

void
ReaddressOrderers(fabric::OrdererEndpoints& orderers, const ExternalClient::Addresses& addresses)
{
    fabric::OrdererEndpoints served;
    for (const auto& orderer : orderers.endpoint())
    {
        const auto found = addresses.find(orderer.host() + ":" + std::to_string(orderer.port()));
        if (found != addresses.end())
        {
            const auto colon = found->second.rfind(':');
            auto& endpoint = *served.add_endpoint();
            endpoint.set_host(found->second.substr(0, colon));
            endpoint.set_port(static_cast<uint32_t>(std::stoul(found->second.substr(colon + 1))));
        }
    }
    orderers = std::move(served);
}

/// @return whether a layout is left
bool
ReaddressEndorsers(fabric::EndorsementDescriptor& descriptor,
                   const ExternalClient::Addresses& addresses)
{
    auto& groups = *descriptor.mutable_endorsers_by_groups();
    for (auto& group : groups)
    {
        ReaddressPeers(group.second, addresses);
    }
    const auto lacksPeers = [&groups](const fabric::EndorsementLayout& layout) {
        const auto& quantities = layout.quantities_by_group();
        return std::any_of(quantities.begin(), quantities.end(), [&groups](const auto& wanted) {
            return groups[wanted.first].peers_size() < static_cast<int>(wanted.second);
        });
    };
    auto& layouts = *descriptor.mutable_layouts();
    layouts.erase(std::remove_if(layouts.begin(), layouts.end(), lacksPeers), layouts.end());
    return !layouts.empty();
}

} // namespace

void
UseServedAddresses(fabric::DiscoveryResult& result, const ExternalClient::Addresses& addresses)
{
    if (result.has_config_result())
    {
        for (auto& organization : *result.mutable_config_result()->mutable_orderers())
        {
            ReaddressOrderers(organization.second, addresses);
        }
    }
    else if (result.has_members())
    {
        for (auto& organization : *result.mutable_members()->mutable_peers_by_org())
        {
            ReaddressPeers(organization.second, addresses);
        }
    }
    else if (result.has_cc_query_res())
    {
        for (auto& descriptor : *result.mutable_cc_query_res()->mutable_content())
        {
            if (!ReaddressEndorsers(descriptor, addresses))
            {
                const auto reason = "failed constructing descriptor for chaincodes:<name:\"" +
                                    descriptor.chaincode() +
                                    "\" >: the peers of serve.fabric cannot satisfy its policy";
                result.mutable_error()->set_content(reason); // deletes the descriptors
                return;
            }
        }
    }
}

} // namespace iotledger
} // namespace ns3
