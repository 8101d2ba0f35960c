/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gateway-endorsement.h"

#include "collection-interest.h"
#include "key-policy-interest.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/fabric-message.h"
#include "ns3/layout-sampler.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the endorsement policies that @p interest asks for; none if one cannot be found.
std::vector<SignaturePolicy>
FindEndorsementPolicies(PeerChannel& channel, const fabric::ChaincodeInterest& interest)
{
    auto policies = ReadKeyPolicies(interest);
    if (!policies)
    {
        return {};
    }
    std::set<std::string> added; // chaincodes whose own policies are among them
    for (const auto& call : interest.chaincodes())
    {
        const auto policy = channel.FindEndorsementPolicy(call.name());
        if (!policy)
        {
            return {};
        }
        bool isNeeded = call.collection_names().empty();
        for (const auto& name : call.collection_names())
        {
            const auto ofCollection = channel.FindEndorsementPolicy(call.name(), name);
            if (!ofCollection)
            {
                return {};
            }
            isNeeded |= ofCollection == policy;
            if (ofCollection != policy)
            {
                policies->push_back(ofCollection->ToSignaturePolicy());
            }
        }
        if (isNeeded && !call.disregard_namespace_policy() && added.insert(call.name()).second)
        {
            policies->push_back(policy->ToSignaturePolicy());
        }
    }
    return std::move(*policies);
}

/// @return the layouts that meet @p policies, which are those of @p interest.
std::vector<EndorsementPlan::Layout>
ListLayoutsFor(const fabric::ChaincodeInterest& interest,
               const std::vector<SignaturePolicy>& policies,
               const SignaturePolicy::Draw& draw)
{
    if (policies.empty())
    {
        return {};
    }
    const auto& calls = interest.chaincodes();
    const bool hasKeys = std::any_of(calls.begin(), calls.end(), [](const auto& call) {
        return !call.key_policies().empty() || !call.collection_names().empty();
    });
    return hasKeys ? ListSmallestLayouts(policies, draw) : ListLayouts(policies, draw);
}

/// @return the interest of a transaction that needs only the policy of @p chaincode.
fabric::ChaincodeInterest
MakeDefaultInterest(const std::string& chaincode)
{
    fabric::ChaincodeInterest interest;
    interest.add_chaincodes()->set_name(chaincode);
    return interest;
}

/// @return a plan with the layouts that meet all endorsement policies of @p interest, in
/// random order, but those with the organisation @p preferred first (registry.go, endorsementPlan).
EndorsementPlan
PlanEndorsement(const PeerRuntime& runtime,
                PeerChannel& channel,
                const fabric::ChaincodeInterest& interest,
                const std::string& preferred,
                EndorsementPlan::Groups groups)
{
    const auto draw = [&runtime](uint32_t bound) { return runtime.Draw(bound); };
    for (auto group = groups.begin(); group != groups.end();)
    {
        const bool isKept = MayEndorse(channel.collections, interest, group->first);
        group = isKept ? std::next(group) : groups.erase(group);
    }
    auto policies = FindEndorsementPolicies(channel, interest);
    if (LayoutSampler::IsNeeded(policies))
    {
        return {std::move(groups), LayoutSampler(std::move(policies), preferred, draw)};
    }
    auto layouts = ListLayoutsFor(interest, policies, draw);
    runtime.Shuffle(layouts);
    std::stable_partition(layouts.begin(), layouts.end(), [&preferred](const auto& layout) {
        return layout.count(preferred) > 0;
    });
    return {std::move(layouts), std::move(groups)};
}

} // namespace

std::vector<EndorsementPlan::Layout>
FindLayouts(const PeerRuntime& runtime,
            PeerChannel& channel,
            const fabric::ChaincodeInterest& interest)
{
    const auto draw = [&runtime](uint32_t bound) { return runtime.Draw(bound); };
    return ListLayoutsFor(interest, FindEndorsementPolicies(channel, interest), draw);
}

GatewayEndorsement::GatewayEndorsement(const PeerRuntime& runtime,
                                       PeerDirectory& directory,
                                       PeerChannel& channel,
                                       UnpackedProposal unpacked,
                                       fabric::SignedProposal proposal,
                                       std::vector<std::string> organizations,
                                       Done done)
    : m_runtime(runtime),
      m_directory(directory),
      m_channel(channel),
      m_unpacked(std::move(unpacked)),
      m_proposal(std::move(proposal)),
      m_organizations(std::move(organizations)),
      m_done(std::move(done))
{
}

void
GatewayEndorsement::NoteError(uint32_t peer, const std::string& message)
{
    m_errors += "; " + m_directory.GetPeerName(peer) + ": " + message;
    if (m_call)
    {
        m_call->AddDetail(m_directory.GetEndpoint(peer), message);
    }
}

void
GatewayEndorsement::ReportErrorsTo(std::shared_ptr<ServedCall> call)
{
    m_call = std::move(call);
}

void
GatewayEndorsement::Start()
{
    const auto groups = m_directory.FindEndorsers(m_channel.GetName(), m_unpacked.chaincode);
    if (!m_organizations.empty())
    {
        EndorsementPlan::Layout layout;
        for (const auto& msp : m_organizations)
        {
            layout[msp] = 1;
            if (groups.count(msp) == 0)
            {
                m_done({GrpcCode::UNAVAILABLE,
                        "failed to find any endorsing peers for org(s): " + msp},
                       {});
                return;
            }
        }
        m_plan.emplace(std::vector{layout}, groups);
        AskNextLayout();
        return;
    }
    if (const auto own = groups.find(m_directory.GetMsp()); own != groups.end())
    {
        m_firstChoices = own->second;
    }
    else if (!m_unpacked.payload.transient_map().empty())
    {
        m_done({GrpcCode::FAILED_PRECONDITION,
                "no endorsers found in the gateway's organization; retry specifying endorsing "
                "organization(s) to protect transient data"},
               {});
        return;
    }
    else
    {
        m_firstChoices = PlanEndorsement(m_runtime,
                                         m_channel,
                                         MakeDefaultInterest(m_unpacked.chaincode),
                                         m_directory.GetMsp(),
                                         groups)
                             .TakeEndorsers();
        m_firstChoices.resize(std::min<std::size_t>(m_firstChoices.size(), 1));
    }
    if (m_firstChoices.empty())
    {
        m_done({GrpcCode::FAILED_PRECONDITION,
                Format("no peers available to evaluate chaincode {} in channel {}",
                       m_unpacked.chaincode,
                       m_channel.GetName())},
               {});
        return;
    }
    AskFirst();
}

void
GatewayEndorsement::AskFirst()
{
    if (m_firstChoices.empty())
    {
        m_done({GrpcCode::ABORTED,
                "failed to endorse transaction, see attached details for more info" + m_errors},
               {});
        return;
    }
    const auto first = m_firstChoices.front();
    m_firstChoices.erase(m_firstChoices.begin());
    m_directory.Process(first,
                        m_proposal,
                        [self = shared_from_this(), first](const PeerDirectory::Answer& answer) {
                            if (answer.code == GrpcCode::OK)
                            {
                                self->MakePlan(first, answer.response);
                                return;
                            }
                            self->NoteError(first, answer.message);
                            self->AskFirst();
                        });
}

void
GatewayEndorsement::MakePlan(uint32_t first, const fabric::ProposalResponse& response)
{
    const auto interest = response.interest().chaincodes().empty()
                              ? MakeDefaultInterest(m_unpacked.chaincode)
                              : response.interest();
    auto groups = m_directory.FindEndorsers(m_channel.GetName(), m_unpacked.chaincode);
    std::string preferred;
    for (const auto& [msp, peers] : groups)
    {
        if (std::find(peers.begin(), peers.end(), first) != peers.end())
        {
            preferred = msp;
        }
    }
    auto guarded = interest;
    const auto unread =
        m_unpacked.payload.transient_map().empty() ? "" : ProtectTransientData(guarded);
    m_plan = PlanEndorsement(m_runtime, m_channel, guarded, preferred, groups);
    if (!m_plan->IsPossible() && !unread.empty() &&
        PlanEndorsement(m_runtime, m_channel, interest, preferred, groups).IsPossible())
    {
        m_done(
            {GrpcCode::FAILED_PRECONDITION,
             "requires endorsement from organisation(s) that are not in the distribution policy "
             "of the private data collection(s): [" +
                 unread +
                 "]; retry specifying trusted endorsing organizations to protect transient data"},
            {});
        return;
    }
    if (!m_plan->IsPossible())
    {
        m_done({GrpcCode::FAILED_PRECONDITION,
                "failed to select a set of endorsers that satisfy the endorsement policy"},
               {});
        return;
    }
    m_plan->Add(first,
                SharedBytes(std::string_view(response.payload())),
                EncodeMessage(response.endorsement()));
    AskNextLayout();
}

void
GatewayEndorsement::AskNextLayout()
{
    const auto peers = m_plan->IsComplete() ? std::vector<uint32_t>() : m_plan->TakeEndorsers();
    if (m_plan->IsComplete())
    {
        Finish();
        return;
    }
    if (peers.empty())
    {
        m_done({GrpcCode::ABORTED,
                "failed to collect enough transaction endorsements, see attached details for more "
                "info" +
                    m_errors},
               {});
        return;
    }
    m_waiting = static_cast<uint32_t>(peers.size());
    for (const auto peer : peers)
    {
        Ask(peer);
    }
}

void
GatewayEndorsement::Ask(uint32_t peer)
{
    m_directory.Process(peer,
                        m_proposal,
                        [self = shared_from_this(), peer](const PeerDirectory::Answer& answer) {
                            self->Take(peer, answer);
                        });
}

void
GatewayEndorsement::Take(uint32_t peer, const PeerDirectory::Answer& answer)
{
    bool isTaken = false;
    if (answer.code != GrpcCode::OK)
    {
        NoteError(peer, answer.message);
    }
    else
    {
        isTaken = m_plan->Add(peer,
                              SharedBytes(std::string_view(answer.response.payload())),
                              EncodeMessage(answer.response.endorsement()));
        if (!isTaken)
        {
            NoteError(peer, "ProposalResponsePayloads do not match");
        }
    }
    if (!isTaken)
    {
        if (const auto replacement = m_plan->TakeReplacement(peer))
        {
            Ask(*replacement);
            return;
        }
    }
    if (--m_waiting == 0)
    {
        AskNextLayout();
    }
}

void
GatewayEndorsement::Finish()
{
    // an endorser that stands in two groups counts once (uniqueEndorsements)
    std::vector<SharedBytes> endorsements;
    for (const auto& endorsement : m_plan->GetEndorsements())
    {
        if (std::find(endorsements.begin(), endorsements.end(), endorsement) == endorsements.end())
        {
            endorsements.push_back(endorsement);
        }
    }
    m_done({}, MakeTransactionPayload(m_unpacked, m_plan->GetPayload(), endorsements));
}

} // namespace iotledger
} // namespace ns3
