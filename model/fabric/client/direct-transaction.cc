/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "direct-transaction.h"

#include "discovered-channel.h"
#include "fabric-orderer.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/fabric-proposal.h"
#include "ns3/layout-sampler.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const char* const PROCESS_PROPOSAL = "/protos.Endorser/ProcessProposal";
const char* const NO_RESPONSES = "No valid responses from any peers. Errors:";

/// @return the part of the SDK's error message for one peer that has not endorsed.
std::string
FormatPeerError(const std::string& peer, const std::string& status, const std::string& message)
{
    return Format(" peer={}, status={}, message={}", peer, status, message);
}

} // namespace

DirectTransaction::DirectTransaction(FabricDirectClient& client,
                                     uint64_t number,
                                     const TransactionRequest& request,
                                     FabricClient::Done done)
    : FabricTransaction(client, number, request, std::move(done)),
      m_direct(client)
{
}

void
DirectTransaction::Propose(const fabric::SignedProposal& proposal, Time cost)
{
    m_proposal = proposal;
    m_signing = cost;
    m_direct.Discover(m_request.channel,
                      m_request.isReadOnly ? "" : m_request.chaincode,
                      WhileOpen([this](const DiscoveredChannel* found, const GrpcStatus& status) {
                          if (!found)
                          {
                              Fail(status.code, status.message);
                          }
                          else if (m_request.isReadOnly)
                          {
                              m_peers = found->GetPeers(m_direct.GetIdentity().GetMspId());
                              Evaluate(m_direct.m_queryPeer, 0);
                          }
                          else if (m_direct.m_usesDiscovery)
                          {
                              Plan(*found);
                          }
                          else
                          {
                              AskAll(*found);
                          }
                      }));
}

void
DirectTransaction::Evaluate(std::size_t first, std::size_t tried)
{
    if (tried == m_peers.size())
    {
        Fail(GrpcCode::UNAVAILABLE, "Query failed. Errors: [" + m_refusals + "]");
        return;
    }
    const auto& peer = m_peers[(first + tried) % m_peers.size()];
    const bool isInTurn = m_direct.m_queryStrategy == "msp_round_robin";
    m_direct.m_queryPeer = isInTurn ? first + 1 : first + tried;
    Call(m_direct.GetServer(peer),
         PROCESS_PROPOSAL,
         EncodeMessage(m_proposal),
         m_direct.GetCosts().evaluate + std::exchange(m_signing, Time()),
         m_direct.m_evaluateTimeout,
         [this, peer, first, tried](const GrpcStatus& status, const SharedBytes& message) {
             if (status.IsOk())
             {
                 HandleEvaluated(message);
                 return;
             }
             m_refusals += Format("{}{}: {}", m_refusals.empty() ? "" : ", ", peer, status.message);
             Evaluate(first, tried + 1);
         });
}

void
DirectTransaction::HandleEvaluated(const SharedBytes& message)
{
    fabric::ProposalResponse response;
    DecodeMessage(response, message);
    const auto action = DecodeChaincodeAction(response.payload());
    if (!response.has_endorsement() || !action)
    {
        Fail(GrpcCode::ABORTED, "peer error response: " + response.response().message());
        return;
    }
    m_result.payload = SharedBytes(std::string_view(action->response().payload()));
    m_result.code = GetGrpcCodeName(GrpcCode::OK);
    End();
}

void
DirectTransaction::Plan(const DiscoveredChannel& channel)
{
    const auto draw = [this](uint32_t bound) { return m_direct.Draw(bound); };
    // DiscoveryHandler.js, requiredOrgs: named organizations take the place of the policy's plan.
    std::map<std::string, std::vector<DiscoveredChannel::Peer>> named;
    EndorsementPlan::Layout required;
    for (const auto& mspId : m_request.endorsingOrganizations)
    {
        required[mspId] = 1;
    }
    for (const auto& peer : channel.peers)
    {
        if (required.count(peer.mspId) > 0)
        {
            named[peer.mspId].push_back(peer);
        }
    }
    EndorsementPlan::Groups groups;
    for (const auto& [name, endorsers] : required.empty() ? channel.groups : named)
    {
        auto sorted = endorsers;
        DiscoveredChannel::Sort(sorted, draw);
        for (const auto& endorser : sorted)
        {
            groups[name].push_back(static_cast<uint32_t>(m_endorsers.size()));
            m_endorsers.push_back(endorser.name);
        }
    }
    if (!required.empty())
    {
        m_plan.emplace(std::vector{required}, std::move(groups));
    }
    else if (channel.layouts.size() > MAX_LISTED_LAYOUTS)
    {
        // The client keeps what it has discovered until it crashes, which ends this transaction.
        m_plan.emplace(std::move(groups),
                       [&channel, draw](const EndorsementPlan::Layout& available) {
                           return PickLayout(channel.layouts, available, draw);
                       });
    }
    else
    {
        auto layouts = channel.layouts;
        ShuffleBy(draw, layouts);
        m_plan.emplace(std::move(layouts), std::move(groups));
    }
    m_orderers = channel.orderers;
    ShuffleBy(draw, m_orderers);
    m_peers = m_direct.GetEventPeers(channel);
    AskNextLayout();
}

void
DirectTransaction::AskNextLayout()
{
    const auto endorsers = m_plan->TakeEndorsers();
    if (m_plan->IsComplete())
    {
        CompareEndorsements();
        return;
    }
    if (endorsers.empty())
    {
        Fail(GrpcCode::ABORTED,
             Format("{} peer=undefined, status=grpc, message={}",
                    NO_RESPONSES,
                    m_hasMismatch ? "Peer endorsements do not match" : "Endorsement has failed"));
        return;
    }
    m_waiting = static_cast<uint32_t>(endorsers.size());
    for (const auto endorser : endorsers)
    {
        Ask(endorser);
    }
}

void
DirectTransaction::Ask(uint32_t endorser)
{
    Call(m_direct.GetServer(m_endorsers[endorser]),
         PROCESS_PROPOSAL,
         EncodeMessage(m_proposal),
         m_direct.GetCosts().endorse + std::exchange(m_signing, Time()),
         m_direct.m_endorseTimeout,
         [this, endorser](const GrpcStatus& status, const SharedBytes& message) {
             if (m_plan)
             {
                 Take(endorser, status, message);
             }
             else
             {
                 Collect(endorser, status, message);
             }
         });
}

void
DirectTransaction::Take(uint32_t endorser, const GrpcStatus& status, const SharedBytes& message)
{
    fabric::ProposalResponse response;
    if (!status.IsOk() || !DecodeMessage(response, message))
    {
        if (const auto replacement = m_plan->TakeReplacement(endorser))
        {
            Ask(*replacement);
            return;
        }
    }
    else
    {
        // A chaincode's error comes without results. It is compared with the others like an
        // endorsement.
        const auto action = DecodeChaincodeAction(response.payload());
        const auto results = action ? action->results() : "";
        const bool isEndorsed = response.has_endorsement();
        m_hasMismatch |=
            !m_plan->Add(endorser,
                         SharedBytes(std::string_view(results)),
                         isEndorsed ? EncodeMessage(response.endorsement()) : SharedBytes());
        if (!isEndorsed)
        {
            m_refusals += FormatPeerError(m_endorsers[endorser],
                                          std::to_string(response.response().status()),
                                          response.response().message());
        }
        else if (m_results.empty())
        {
            m_results = response.payload();
        }
    }
    if (--m_waiting == 0)
    {
        CompareEndorsements();
    }
}

void
DirectTransaction::CompareEndorsements()
{
    if (!m_plan->IsComplete())
    {
        if (m_hasMismatch)
        {
            m_plan->Abandon();
        }
        AskNextLayout();
        return;
    }
    if (m_results.empty())
    {
        Fail(GrpcCode::ABORTED, NO_RESPONSES + m_refusals);
        return;
    }
    for (const auto& endorsement : m_plan->GetEndorsements())
    {
        if (!endorsement.IsEmpty())
        {
            m_endorsements.push_back(endorsement);
        }
    }
    HandleEndorsed(m_results);
}

void
DirectTransaction::AskAll(const DiscoveredChannel& channel)
{
    const auto& named = m_request.endorsingOrganizations;
    for (const auto& mspId : named)
    {
        const auto peers = channel.GetPeers(mspId);
        m_endorsers.insert(m_endorsers.end(), peers.begin(), peers.end());
    }
    if (named.empty())
    {
        for (const auto& peer : channel.peers)
        {
            m_endorsers.push_back(peer.name);
        }
    }
    if (m_endorsers.empty())
    {
        Fail(GrpcCode::ABORTED, NO_RESPONSES);
        return;
    }
    m_orderers = channel.orderers;
    m_peers = m_direct.GetEventPeers(channel);
    m_waiting = static_cast<uint32_t>(m_endorsers.size());
    for (uint32_t endorser = 0; endorser < m_endorsers.size(); ++endorser)
    {
        Ask(endorser);
    }
}

void
DirectTransaction::Collect(uint32_t endorser, const GrpcStatus& status, const SharedBytes& message)
{
    fabric::ProposalResponse response;
    if (status.IsOk() && DecodeMessage(response, message))
    {
        m_responses[endorser] = std::move(response);
    }
    else
    {
        m_refusals += FormatPeerError(m_endorsers[endorser], "grpc", status.message);
    }
    if (--m_waiting == 0)
    {
        JoinResponses();
    }
}

void
DirectTransaction::JoinResponses()
{
    const auto responses = std::exchange(m_responses, {});
    const fabric::ProposalResponse* firstEndorsed = nullptr;
    for (const auto& [endorser, response] : responses)
    {
        if (!response.has_endorsement())
        {
            m_refusals += FormatPeerError(m_endorsers[endorser],
                                          std::to_string(response.response().status()),
                                          response.response().message());
            continue;
        }
        m_endorsements.push_back(EncodeMessage(response.endorsement()));
        if (!firstEndorsed)
        {
            firstEndorsed = &response;
        }
    }
    if (!firstEndorsed)
    {
        Fail(GrpcCode::ABORTED, NO_RESPONSES + m_refusals);
        return;
    }
    // The SDK takes the first response even if that is a chaincode's error.
    m_results = responses.begin()->second.payload();
    HandleEndorsed(firstEndorsed->payload());
}

void
DirectTransaction::HandleEndorsed(const std::string& payload)
{
    m_result.endorsed = Simulator::Now();
    m_result.payload =
        SharedBytes(std::string_view(DecodeChaincodeAction(payload)->response().payload()));
    m_silent.insert(m_peers.begin(), m_peers.end());
    const std::weak_ptr<FabricTransaction> self = shared_from_this();
    m_timeout = Simulator::Schedule(m_direct.m_commitStatusTimeout, [this, self] {
        if (const auto alive = self.lock())
        {
            HandleTimeout();
        }
    });
    Listen(0);
}

void
DirectTransaction::Listen(std::size_t next)
{
    if (next == m_peers.size())
    {
        Submit();
        return;
    }
    const auto& peer = m_peers[next];
    m_direct.Listen(m_request.channel,
                    peer,
                    m_result.transactionId,
                    WhileOpen([this, peer](const CommitNotice* commit) { Hear(peer, commit); }),
                    WhileOpen([this, next] { Listen(next + 1); }));
}

void
DirectTransaction::Hear(const std::string& peer, const CommitNotice* commit)
{
    if (m_silent.erase(peer) == 0 || m_isCommitted)
    {
        return;
    }
    if (commit)
    {
        m_result.block = commit->block;
        m_result.code = commit->code;
    }
    const bool isAnyEnough = m_direct.m_eventStrategy.find("_any") != std::string::npos;
    const bool hasFailed = commit && commit->code != "VALID";
    const bool hasHeard = !m_result.code.empty();
    if (hasFailed || (hasHeard && isAnyEnough) || (hasHeard && m_silent.empty()))
    {
        m_isCommitted = true;
        m_result.committed = Simulator::Now();
        EndIfCommitted();
    }
    else if (m_silent.empty())
    {
        Fail(GrpcCode::UNAVAILABLE, "No successful events received");
    }
}

void
DirectTransaction::HandleTimeout()
{
    std::string peers;
    for (const auto& peer : m_silent)
    {
        peers += (peers.empty() ? "" : ", ") + peer;
    }
    const auto seconds = static_cast<int64_t>(m_direct.m_commitStatusTimeout.GetSeconds());
    Fail(GrpcCode::DEADLINE_EXCEEDED,
         Format("Event strategy not satisfied within the timeout period of {} seconds. No response "
                "received from peers: {}",
                seconds,
                peers));
}

void
DirectTransaction::Submit()
{
    std::string error;
    const auto unpacked = UnpackProposal(m_proposal, error);
    const auto endorsements = std::exchange(m_endorsements, {});
    const auto payload =
        MakeTransactionPayload(*unpacked, SharedBytes(std::string_view(m_results)), endorsements);
    const auto envelope = Seal(payload.ToString());
    // Only discovery makes the first pass, over the orderers that are connected.
    const std::size_t attempt = m_direct.m_usesDiscovery ? 0 : m_orderers.size();
    SendTo(attempt, EncodeMessage(envelope.value), envelope.cost);
}

void
DirectTransaction::SendTo(std::size_t attempt, const SharedBytes& envelope, Time cost)
{
    const auto count = m_orderers.size();
    while (attempt < count && !m_direct.GetServer(m_orderers[attempt])->IsConnected())
    {
        ++attempt;
    }
    if (attempt >= 2 * count)
    {
        Fail(m_refusal.code, m_refusal.message);
        return;
    }
    Call(m_direct.GetServer(m_orderers[attempt % count]),
         "/orderer.AtomicBroadcast/Broadcast",
         envelope,
         m_direct.GetCosts().submit + cost,
         m_direct.m_submitTimeout,
         [this, attempt, envelope](const GrpcStatus& status, const SharedBytes& message) {
             fabric::BroadcastResponse response;
             if (status.IsOk() && DecodeMessage(response, message) &&
                 response.status() == fabric::SUCCESS)
             {
                 HandleSubmitted();
                 return;
             }
             m_refusal = status;
             if (status.IsOk())
             {
                 m_refusal = {GrpcCode::ABORTED,
                              "Failed to send transaction successfully to the committer. status:" +
                                  fabric::Status_Name(response.status())};
             }
             SendTo(attempt + 1, envelope, Time());
         });
}

void
DirectTransaction::HandleSubmitted()
{
    m_result.ordered = Simulator::Now();
    EndIfCommitted();
}

void
DirectTransaction::EndIfCommitted()
{
    if (m_isCommitted && !m_result.ordered.IsStrictlyNegative())
    {
        End();
    }
}

void
DirectTransaction::Leave()
{
    m_timeout.Cancel();
    m_direct.StopListening(m_result.transactionId);
}

} // namespace iotledger
} // namespace ns3
