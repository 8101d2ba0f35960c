/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "discovery-service.h"

#include "collection-interest.h"
#include "gateway-endorsement.h"
#include "peer-channel.h"
#include "peer-runtime.h"
#include "served-discovery.h"

#include "ns3/external-client.h"
#include "ns3/fabric-message.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <vector>

namespace ns3
{
namespace iotledger
{

namespace
{

fabric::DiscoveryResult
Refuse(const std::string& reason)
{
    fabric::DiscoveryResult result;
    result.mutable_error()->set_content(reason);
    return result;
}

void
AddEndpoints(fabric::OrdererEndpoints& endpoints, const std::vector<std::string>& addresses)
{
    for (const auto& address : addresses)
    {
        const auto colon = address.rfind(':');
        auto& endpoint = *endpoints.add_endpoint();
        endpoint.set_host(address.substr(0, colon));
        endpoint.set_port(static_cast<uint32_t>(std::stoul(address.substr(colon + 1))));
    }
}

fabric::DiscoveryResult
DescribeConfig(const ChannelConfig& config)
{
    fabric::DiscoveryResult result;
    auto& described = *result.mutable_config_result();
    for (const auto& msp : config.GetMsps())
    {
        fabric::MSPConfig encoded;
        DecodeMessage(encoded, msp.Encode());
        DecodeMessage((*described.mutable_msps())[msp.id], encoded.config());
    }
    for (const auto& organization : config.ordererOrganizations)
    {
        AddEndpoints((*described.mutable_orderers())[organization.msp.id],
                     config.GetOrdererEndpoints(organization));
    }
    return result;
}

using GroupNames = std::map<std::string, std::string>; //!< by MSP

/// Adds the peers that have all @p chaincodes. @return their groups, whose names hide the MSPs
GroupNames
AddEndorsers(fabric::EndorsementDescriptor& descriptor,
             const std::vector<std::string>& chaincodes,
             const std::vector<GossipDiscovery::SignedPeer>& peers)
{
    GroupNames groups;
    for (const auto& peer : peers)
    {
        if (std::all_of(chaincodes.begin(), chaincodes.end(), [&peer](const auto& chaincode) {
                const auto& own = peer.chaincodes;
                return std::find(own.begin(), own.end(), chaincode) != own.end();
            }))
        {
            const auto& group =
                groups.try_emplace(peer.mspId, "G" + std::to_string(groups.size())).first->second;
            *(*descriptor.mutable_endorsers_by_groups())[group].add_peers() = peer.peer;
        }
    }
    return groups;
}

/// Adds the layouts for which there are enough endorsers.
void
AddLayouts(fabric::EndorsementDescriptor& descriptor,
           const std::vector<EndorsementPlan::Layout>& layouts,
           const GroupNames& groups)
{
    const auto isPossible = [&](const auto& wanted) {
        const auto group = groups.find(wanted.first);
        return group != groups.end() &&
               descriptor.endorsers_by_groups().at(group->second).peers_size() >=
                   static_cast<int>(wanted.second);
    };
    for (const auto& layout : layouts)
    {
        if (std::all_of(layout.begin(), layout.end(), isPossible))
        {
            auto& quantities = *descriptor.add_layouts()->mutable_quantities_by_group();
            for (const auto& [msp, quantity] : layout)
            {
                quantities[groups.at(msp)] = quantity;
            }
        }
    }
}

} // namespace

DiscoveryService::DiscoveryService(const PeerRuntime& runtime,
                                   const Endorser::Channels& channels,
                                   const GossipService& gossip)
    : m_runtime(runtime),
      m_channels(channels),
      m_gossip(gossip)
{
}

void
DiscoveryService::Start(GrpcServer& server)
{
    ServedCall::Serve(
        server,
        m_runtime.traces,
        "/discovery.Discovery/Discover",
        std::make_shared<ConcurrencyLimit>("/discovery.Discovery", 0),
        m_runtime.Guard([this](const SharedBytes& request, std::shared_ptr<ServedCall> call) {
            Discover(request, call);
        }));
}

void
DiscoveryService::Discover(const SharedBytes& bytes, const std::shared_ptr<ServedCall>& call)
{
    fabric::SignedDiscoveryRequest signedRequest;
    fabric::DiscoveryRequest request;
    if (!DecodeMessage(signedRequest, bytes) || !DecodeMessage(request, signedRequest.payload()))
    {
        call->Fail(GrpcCode::UNKNOWN, "failed parsing request");
        return;
    }
    const auto client = ExternalClient::Find(call->GetStream());
    if (client && !client->IsBound(request.authentication().client_tls_cert_hash()))
    {
        call->Fail(GrpcCode::UNKNOWN, // discovery/service.go, validateStructure
                   "client claimed TLS hash doesn't match computed TLS hash from gRPC stream");
        return;
    }
    const SignedBytes claimed{
        SharedBytes(std::string_view(request.authentication().client_identity())),
        SharedBytes(std::string_view(signedRequest.payload())),
        SharedBytes(std::string_view(signedRequest.signature()))};
    fabric::DiscoveryResponse response;
    std::map<std::string, bool> areAllowed; // by channel, as Fabric keeps what it has judged
    Time cost = m_runtime.costs.serveProposal;
    for (const auto& query : request.queries())
    {
        const auto channel = m_channels.find(query.channel());
        if (channel != m_channels.end() && areAllowed.count(query.channel()) == 0)
        {
            const auto verdict = channel->second->Verify(claimed, m_runtime.GetSeconds());
            cost += verdict.cost;
            const auto& policies = channel->second->kept.config->GetPolicies();
            areAllowed[query.channel()] =
                verdict.Meets(policies.Find("/Channel/Application/Writers").get(), cost);
        }
        *response.add_results() =
            areAllowed[query.channel()] ? Answer(query) : Refuse("access denied");
        if (client && !client->GetAddresses().empty())
        {
            UseServedAddresses(*response.mutable_results()->rbegin(), client->GetAddresses());
        }
    }
    m_runtime.Run(cost, [call, answer = EncodeMessage(response)] { call->Reply(answer); });
}

fabric::DiscoveryResult
DiscoveryService::Answer(const fabric::DiscoveryQuery& query) const
{
    switch (query.query_case())
    {
    case fabric::DiscoveryQuery::kConfigQuery:
        return DescribeConfig(m_channels.at(query.channel())->GetConfig());
    case fabric::DiscoveryQuery::kPeerQuery:
        return DescribeMembers(query.channel());
    case fabric::DiscoveryQuery::kCcQuery:
        return DescribeEndorsers(query);
    default:
        return Refuse("unknown or missing request type");
    }
}

fabric::DiscoveryResult
DiscoveryService::DescribeMembers(const std::string& channel) const
{
    fabric::DiscoveryResult result;
    auto& members = *result.mutable_members()->mutable_peers_by_org();
    for (const auto& member : m_gossip.GetDiscovery().GetSignedPeers(channel))
    {
        *members[member.mspId].add_peers() = member.peer;
    }
    return result;
}

fabric::DiscoveryResult
DiscoveryService::DescribeEndorsers(const fabric::DiscoveryQuery& query) const
{
    fabric::DiscoveryResult result;
    const auto peers = m_gossip.GetDiscovery().GetSignedPeers(query.channel());
    for (const auto& interest : query.cc_query().interests())
    {
        std::vector<std::string> chaincodes;
        for (const auto& call : interest.chaincodes())
        {
            chaincodes.push_back(call.name());
        }
        if (chaincodes.empty())
        {
            return Refuse("chaincode interest must contain at least one chaincode");
        }
        auto& descriptor = *result.mutable_cc_query_res()->add_content();
        descriptor.set_chaincode(chaincodes.front());
        std::vector<GossipDiscovery::SignedPeer> members;
        std::copy_if(peers.begin(),
                     peers.end(),
                     std::back_inserter(members),
                     [&](const auto& peer) {
                         return MayEndorse(m_channels.at(query.channel())->collections,
                                           interest,
                                           peer.mspId);
                     });
        const auto groups = AddEndorsers(descriptor, chaincodes, members);
        AddLayouts(descriptor,
                   FindLayouts(m_runtime, *m_channels.at(query.channel()), interest),
                   groups);
        if (descriptor.layouts().empty())
        {
            return Refuse("failed constructing descriptor for chaincodes:<name:\"" +
                          chaincodes.front() + "\" >");
        }
    }
    return result;
}

} // namespace iotledger
} // namespace ns3
