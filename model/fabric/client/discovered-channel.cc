/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "discovered-channel.h"

#include "fabric-discovery.pb.h"

#include "ns3/fabric-message.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

DiscoveredChannel::Peer
ReadPeer(const fabric::DiscoveredPeer& told)
{
    fabric::SerializedIdentity identity;
    fabric::GossipMessage alive;
    fabric::GossipMessage state;
    DecodeMessage(identity, told.identity());
    DecodeMessage(alive, told.membership_info().payload());
    DecodeMessage(state, told.state_info().payload());
    return {alive.alive_msg().membership().endpoint(),
            identity.mspid(),
            state.state_info().properties().ledger_height()};
}

std::vector<DiscoveredChannel::Peer>
ReadPeers(const fabric::DiscoveredPeers& told)
{
    std::vector<DiscoveredChannel::Peer> peers;
    for (const auto& peer : told.peers())
    {
        peers.push_back(ReadPeer(peer));
    }
    return peers;
}

/// @return the names of the orderers, by the ids of their MSPs: a protobuf map has no order.
std::vector<std::string>
ReadOrderers(const fabric::ConfigResult& config)
{
    std::map<std::string, std::vector<std::string>> byMsp;
    for (const auto& [msp, endpoints] : config.orderers())
    {
        for (const auto& endpoint : endpoints.endpoint())
        {
            byMsp[msp].push_back(endpoint.host() + ":" + std::to_string(endpoint.port()));
        }
    }
    std::vector<std::string> orderers;
    for (const auto& [msp, names] : byMsp)
    {
        orderers.insert(orderers.end(), names.begin(), names.end());
    }
    return orderers;
}

} // namespace

Costed<SharedBytes>
DiscoveredChannel::MakeRequest(const std::string& channel,
                               const std::string& chaincode,
                               const FabricSigner& signer,
                               const std::vector<std::string>& collections)
{
    fabric::DiscoveryRequest request;
    request.mutable_authentication()->set_client_identity(
        signer.GetIdentity().Serialize().ToString());
    const auto addQuery = [&request, &channel]() -> fabric::DiscoveryQuery& {
        auto& query = *request.add_queries();
        query.set_channel(channel);
        return query;
    };
    addQuery().mutable_config_query();
    addQuery().mutable_peer_query();
    if (!chaincode.empty())
    {
        auto& call = *addQuery().mutable_cc_query()->add_interests()->add_chaincodes();
        call.set_name(chaincode);
        call.mutable_collection_names()->Add(collections.begin(), collections.end());
    }
    fabric::SignedDiscoveryRequest signedRequest;
    signedRequest.set_payload(request.SerializeAsString());
    const auto signature = signer.Sign(SharedBytes(std::string_view(signedRequest.payload())));
    signedRequest.set_signature(signature.value.ToString());
    return {EncodeMessage(signedRequest), signature.cost};
}

std::string
DiscoveredChannel::Read(const SharedBytes& bytes)
{
    fabric::DiscoveryResponse response;
    if (!DecodeMessage(response, bytes))
    {
        return "malformed response";
    }
    for (const auto& result : response.results())
    {
        if (result.has_error())
        {
            return result.error().content();
        }
        if (result.has_config_result())
        {
            orderers = ReadOrderers(result.config_result());
        }
        if (result.has_members())
        {
            peers.clear();
            for (const auto& [msp, members] : result.members().peers_by_org())
            {
                const auto own = ReadPeers(members);
                peers.insert(peers.end(), own.begin(), own.end());
            }
            std::sort(peers.begin(), peers.end(), [](const Peer& a, const Peer& b) {
                return a.name < b.name;
            });
        }
        for (const auto& descriptor : result.cc_query_res().content())
        {
            for (const auto& [group, endorsers] : descriptor.endorsers_by_groups())
            {
                groups[group] = ReadPeers(endorsers);
            }
            for (const auto& layout : descriptor.layouts())
            {
                const auto& quantities = layout.quantities_by_group();
                layouts.emplace_back(quantities.begin(), quantities.end());
            }
        }
    }
    return "";
}

std::vector<std::string>
DiscoveredChannel::GetPeers(const std::string& mspId) const
{
    std::vector<std::string> names;
    for (const auto& peer : peers)
    {
        if (peer.mspId == mspId)
        {
            names.push_back(peer.name);
        }
    }
    return names;
}

void
DiscoveredChannel::Sort(std::vector<Peer>& peers, const Draw& draw)
{
    std::stable_sort(peers.begin(), peers.end(), [](const Peer& a, const Peer& b) {
        return a.height > b.height;
    });
    const auto low = std::find_if(peers.begin(), peers.end(), [&peers](const Peer& peer) {
        return peers.front().height - peer.height > 1;
    });
    std::vector<Peer> high(peers.begin(), low);
    ShuffleBy(draw, high);
    std::copy(high.begin(), high.end(), peers.begin());
}

} // namespace iotledger
} // namespace ns3
