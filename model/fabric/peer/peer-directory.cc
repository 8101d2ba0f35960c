/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "peer-directory.h"

#include "ledger-querier.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

PeerDirectory::PeerDirectory(const PeerRuntime& runtime,
                             const Endorser::Channels& channels,
                             Endorser& own,
                             const GossipService* gossip,
                             const PeerList& peers,
                             const std::vector<FabricEndpoint>& orderers)
    : m_runtime(runtime),
      m_channels(channels),
      m_own(own),
      m_gossip(gossip),
      m_self{runtime.endpoint, runtime.environment.signer->GetIdentity().GetMspId(), Address()},
      m_list(peers),
      m_orderers(orderers.size()),
      m_ordererEndpoints(orderers)
{
}

PeerDirectory::~PeerDirectory()
{
    const auto close = [](const Remote& remote) {
        if (remote.client)
        {
            remote.client->Close();
        }
    };
    for (const auto& [number, remote] : m_peers)
    {
        close(remote);
    }
    std::for_each(m_orderers.begin(), m_orderers.end(), close);
}

std::map<std::string, std::vector<PeerDirectory::Candidate>>
PeerDirectory::FindCandidates(const std::string& channel, const std::string& chaincode) const
{
    const auto has = [&chaincode](const std::vector<std::string>& names) {
        return chaincode == QSCC || std::find(names.begin(), names.end(), chaincode) != names.end();
    };
    std::map<std::string, std::vector<Candidate>> candidates;
    const auto& own = m_channels.at(channel)->kept;
    if (has(own.names))
    {
        const uint64_t height = !m_gossip ? 0
                                : m_runtime.settings.release->gossipsOwnHeight
                                    ? m_gossip->GetToldHeight(channel)
                                    : own.ledger.GetHeight();
        candidates[GetMsp()].push_back({0, height});
    }
    if (!m_gossip)
    {
        std::set<std::string> members;
        for (const auto& organization : m_channels.at(channel)->GetConfig().organizations)
        {
            members.insert(organization.msp.id);
        }
        for (uint32_t peer = 1; peer <= m_list.GetAll().size(); peer++)
        {
            const auto& [name, mspId, address] = GetEndpoint(peer);
            if (name != m_self.name && members.count(mspId) > 0)
            {
                candidates[mspId].push_back({peer, 0});
            }
        }
        return candidates;
    }
    for (const auto& [member, state, heard] : m_gossip->GetDiscovery().GetPeers(channel))
    {
        const auto place = m_list.Find(member->endpoint);
        if (place && has(state->chaincodes))
        {
            candidates[member->mspId].push_back({*place + 1, state->height});
        }
    }
    return candidates;
}

PeerDirectory::Groups
PeerDirectory::FindEndorsers(const std::string& channel, const std::string& chaincode) const
{
    Groups groups;
    if (m_channels.count(channel) == 0)
    {
        return groups;
    }
    auto candidates = FindCandidates(channel, chaincode);
    for (auto& [msp, group] : candidates)
    {
        m_runtime.Shuffle(group);
        std::stable_sort(group.begin(), group.end(), [](const auto& a, const auto& b) {
            return a.height != b.height ? a.height > b.height : a.peer == 0 && b.peer != 0;
        });
        auto& peers = groups[msp];
        for (const auto& candidate : group)
        {
            peers.push_back(candidate.peer);
        }
    }
    return groups;
}

std::vector<uint64_t>
PeerDirectory::GetHeights(const std::string& channel) const
{
    std::vector<uint64_t> heights(m_list.GetAll().size() + 1);
    if (!m_gossip)
    {
        return heights;
    }
    for (const auto& [member, state, heard] : m_gossip->GetDiscovery().GetPeers(channel))
    {
        if (const auto place = m_list.Find(member->endpoint))
        {
            heights[*place + 1] = state->height;
        }
    }
    return heights;
}

PeerDirectory::Answer
PeerDirectory::Judge(const Endorser::Outcome& outcome)
{
    Answer answer;
    answer.response = outcome.response;
    const auto& response = outcome.response.response();
    if (!outcome.error.empty())
    {
        answer.code = outcome.hasResponse ? GrpcCode::FAILED_PRECONDITION : GrpcCode::UNAVAILABLE;
        answer.message = outcome.error;
        answer.isRetried = !outcome.hasResponse;
    }
    else if (response.status() < 200 || response.status() >= 400)
    {
        const bool isPeers = outcome.response.payload().empty() && response.status() == 500;
        answer.code = isPeers ? GrpcCode::ABORTED : GrpcCode::UNKNOWN;
        answer.message =
            isPeers ? response.message()
                    : Format("chaincode response {}, {}", response.status(), response.message());
        answer.isRetried = isPeers;
    }
    return answer;
}

void
PeerDirectory::Process(uint32_t peer, const fabric::SignedProposal& proposal, Answered answered)
{
    if (peer == 0)
    {
        m_own.Process(proposal, MspManager::NO_TIME, [answered](const Endorser::Outcome& outcome) {
            answered(Judge(outcome));
        });
        return;
    }
    m_runtime.Run(m_runtime.costs.gatewayRemoteCall, [this, peer, proposal, answered] {
        auto& remote = m_peers[peer];
        const auto call = m_calls++;
        remote.calls.emplace(call, answered);
        const auto handle = [this, &remote, call](const GrpcStatus& status,
                                                  const SharedBytes& message) {
            HandleAnswer(remote, call, status, message);
        };
        GetClient(remote, GetEndpoint(peer))
            .Call("/protos.Endorser/ProcessProposal",
                  EncodeMessage(proposal),
                  m_runtime.settings.endorsementTimeout,
                  m_runtime.Guard(handle));
    });
}

void
PeerDirectory::HandleAnswer(Remote& remote,
                            uint64_t call,
                            const GrpcStatus& status,
                            const SharedBytes& message)
{
    const auto found = remote.calls.find(call);
    if (found == remote.calls.end())
    {
        return; // it has been answered when its connection was closed
    }
    const auto answered = std::move(found->second);
    remote.calls.erase(found);
    Endorser::Outcome outcome;
    outcome.hasResponse = status.IsOk() && DecodeMessage(outcome.response, message);
    if (!outcome.hasResponse)
    {
        outcome.error = status.IsOk()            ? "malformed response"
                        : status.message.empty() ? GetGrpcCodeName(status.code)
                                                 : status.message;
        Disconnect(remote);
    }
    answered(Judge(outcome));
}

void
PeerDirectory::Disconnect(Remote& remote)
{
    const auto client = std::exchange(remote.client, nullptr);
    const auto broken = std::exchange(remote.calls, {});
    m_runtime.After(Time(), [client, broken] { // the client may be telling of several calls
        if (client)
        {
            client->Close();
        }
        Endorser::Outcome outcome;
        outcome.hasResponse = false;
        outcome.error = "transport is closing";
        for (const auto& [call, answered] : broken)
        {
            answered(Judge(outcome));
        }
    });
}

GrpcClient&
PeerDirectory::GetClient(Remote& remote, const FabricEndpoint& endpoint) const
{
    if (!remote.client)
    {
        remote.client = m_runtime.Connect(endpoint);
    }
    return *PeekPointer(remote.client);
}

const std::vector<FabricEndpoint>&
PeerDirectory::GetOrderers() const
{
    return m_ordererEndpoints;
}

Ptr<GrpcStream>
PeerDirectory::Broadcast(uint32_t orderer, Time timeout)
{
    return GetClient(m_orderers[orderer], m_ordererEndpoints[orderer])
        .Open("/orderer.AtomicBroadcast/Broadcast", timeout);
}

const std::string&
PeerDirectory::GetPeerName(uint32_t peer) const
{
    return GetEndpoint(peer).name;
}

const FabricEndpoint&
PeerDirectory::GetEndpoint(uint32_t peer) const
{
    return peer == 0 ? m_self : m_list.GetAll()[peer - 1];
}

const std::string&
PeerDirectory::GetMsp() const
{
    return m_self.mspId;
}

} // namespace iotledger
} // namespace ns3
