/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "endorser.h"

#include "collection-interest.h"
#include "couch-db-client.h"
#include "fabric-rwset.pb.h"
#include "key-policy-interest.h"
#include "ledger-querier.h"
#include "peer-channel.h"
#include "peer-runtime.h"
#include "private-data-distributor.h"

#include "ns3/class-log.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/simulator.h"

namespace ns3
{
namespace iotledger
{

IOT_LOG_COMPONENT_DECLARE(FabricPeer);

namespace
{

std::string
ToText(const SharedBytes& bytes)
{
    return bytes.ToString();
}

SharedBytes
ToBytes(const std::string& text)
{
    return SharedBytes(std::string_view(text));
}

ChaincodeContainer::Proposal
MakeCall(const UnpackedProposal& up)
{
    ChaincodeContainer::Proposal call;
    call.channel = up.channelHeader.channel_id();
    call.chaincode = up.chaincode;
    call.arguments.assign(up.input.args().begin(), up.input.args().end());
    call.txId = up.GetTransactionId();
    call.timestamp = {up.channelHeader.timestamp().seconds(), up.channelHeader.timestamp().nanos()};
    call.creator = ToBytes(up.signatureHeader.creator());
    call.transient.insert(up.payload.transient_map().begin(), up.payload.transient_map().end());
    call.isInit = up.input.is_init();
    return call;
}

/// Makes @p call one for a chaincode of another @p channel, whose own MSPs and policies judge the
/// client (core/chaincode/handler.go, HandleInvokeChaincode).
/// @param accessCost gets the CPU time of its checks of access
const ChaincodeContainer*
Enter(PeerChannel& channel,
      const fabric::SignedProposal& proposal,
      ChaincodeContainer::Proposal& call,
      Time& accessCost)
{
    const SignedBytes claimed{call.creator,
                              ToBytes(proposal.proposal_bytes()),
                              ToBytes(proposal.signature())};
    call.channel = channel.GetName();
    call.isAllowed = [&channel, &accessCost, claimed](const std::string& resource) {
        const auto verdict = channel.Authorize(claimed, resource);
        accessCost += verdict.cost;
        return verdict.identity != nullptr;
    };
    call.findAccess = [&channel, claimed](const std::string& name, const std::string& collection) {
        auto verdict = channel.Verify(claimed, MspManager::NO_TIME);
        return channel.collections.FindAccess(name, collection, verdict.identity, verdict.cost);
    };
    return &channel.kept.chaincodes;
}

/// Names in @p response the chaincodes and collections whose endorsement policies the transaction
/// must meet (endorser.go, buildChaincodeInterest).
void
AddInterest(const ChaincodeContainer::Result& result, fabric::ProposalResponse& response)
{
    fabric::TxReadWriteSet sets;
    DecodeMessage(sets, result.readWriteSet);
    auto* interest = response.mutable_interest();
    for (const auto& set : sets.ns_rwset())
    {
        if (set.namespace_() != "_lifecycle" &&
            AddCollectionCalls(set, result.privateData.valuesRead, *interest))
        {
            interest->add_chaincodes()->set_name(set.namespace_());
        }
    }
}

} // namespace

struct Endorser::Job
{
    fabric::SignedProposal proposal;
    int64_t epoch;
    Done done;
    Time begun{Simulator::Now()};
    UnpackedProposal unpacked;
    PeerChannel* channel{nullptr}; //!< null until it is found
    PeerChannel::Verdict creator;  //!< has no identity unless it may propose
    ChaincodeContainer::Result result;
    uint64_t height{0}; //!< [block] of the ledger that it has read
    CouchSimulation couchDb;
    uint64_t execution{0}; //!< its number
    Time invoked;          //!< when the chaincode was called
    Time overdueAt;        //!< when the chaincode is given up
    uint32_t exchangesLeft{0};
    Time peerSide;      //!< of each exchange
    Time chaincodeSide; //!< likewise
    bool isLocked{false};
    bool hasUsedOtherChannel{false};
    Outcome outcome;
};

Endorser::Endorser(const PeerRuntime& runtime,
                   const Channels& channels,
                   PrivateDataDistributor& distributor)
    : m_runtime(runtime),
      m_channels(channels),
      m_distributor(distributor)
{
}

void
Endorser::Process(const fabric::SignedProposal& proposal, int64_t epoch, Done done)
{
    const auto job = std::make_shared<Job>();
    job->proposal = proposal;
    job->epoch = epoch;
    job->done = std::move(done);
    m_runtime.Run(m_runtime.costs.checkProposal +
                      CostOfBytes(m_runtime.costs.proposalByte, proposal.proposal_bytes().size()),
                  [this, job] { Check(job); });
}

void
Endorser::Check(const JobPtr& job)
{
    std::string error;
    auto unpacked = UnpackProposal(job->proposal, error);
    if (!unpacked)
    {
        Refuse(job, error, true);
        return;
    }
    job->unpacked = std::move(*unpacked);
    const auto& up = job->unpacked;
    // `peer channel getinfo` names the channel only in the arguments.
    const bool hasNoChannel = up.chaincode == QSCC && up.channelHeader.channel_id().empty();
    const auto channel =
        m_channels.find(hasNoChannel && up.input.args_size() > 1 ? up.input.args(1)
                                                                 : up.channelHeader.channel_id());
    if (channel == m_channels.end())
    {
        hasNoChannel
            ? Query(job) // it says what is wrong with them
            : Refuse(job, "channel '" + up.channelHeader.channel_id() + "' not found", false);
        return;
    }
    job->channel = channel->second.get();
    Time cost;
    error = Admit(*job, cost);
    m_runtime.Run(cost, [this, job, error] {
        if (!error.empty())
        {
            Refuse(job, error, true);
            return;
        }
        if (job->unpacked.chaincode == QSCC) // it reads no state, so it waits for no commit
        {
            Query(job);
            return;
        }
        job->channel->lock.LockForReading([this, job] {
            job->isLocked = true;
            Simulate(job);
        });
    });
}

std::string
Endorser::Admit(Job& job, Time& cost) const
{
    constexpr const char* RESOURCE = "peer/Propose";
    const auto& up = job.unpacked;
    const auto verdict = job.channel->Verify({ToBytes(up.signatureHeader.creator()),
                                              ToBytes(job.proposal.proposal_bytes()),
                                              ToBytes(job.proposal.signature())},
                                             job.epoch);
    cost += verdict.cost;
    if (!verdict.identity)
    {
        return verdict.error;
    }
    if (up.channelHeader.channel_id().empty() && // only the peer's own MSP applies
        verdict.identity->GetMspId() != m_runtime.environment.signer->GetIdentity().GetMspId())
    {
        return "error validating proposal: access denied: channel [] creator org unknown, creator "
               "is malformed";
    }
    if (job.channel->kept.ledger.HasTransaction(up.GetTransactionId()))
    {
        return "duplicate transaction found [" + up.GetTransactionId() + "]";
    }
    if (up.chaincode != QSCC)
    {
        cost += verdict.signatureCost; // access control does not reuse the verification above
        if (!verdict.Meets(job.channel->FindGuard(RESOURCE), cost))
        {
            return job.channel->DescribeRefusal(RESOURCE);
        }
    }
    job.creator = verdict;
    return "";
}

void
Endorser::Simulate(const JobPtr& job)
{
    const auto& costs = m_runtime.costs;
    const auto& chaincode = m_runtime.chaincodeCosts;
    auto call = MakeCall(job->unpacked);
    call.writeBatch = m_runtime.settings.release->writeBatch;
    Time accessCost;
    call.isAllowed = [&job, &accessCost](const std::string& resource) {
        accessCost += job->creator.signatureCost;
        return job->creator.Meets(job->channel->FindGuard(resource), accessCost);
    };
    call.encode = [&job] { return ToBytes(job->proposal.SerializeAsString()); };
    call.enter = [this, &job, &accessCost](const std::string& name,
                                           ChaincodeContainer::Proposal& copy) {
        job->hasUsedOtherChannel = true;
        const auto other = m_channels.find(name);
        job->couchDb.Enter(other == m_channels.end() ? nullptr : other->second->couchDb.get());
        return other == m_channels.end() ? nullptr
                                         : Enter(*other->second, job->proposal, copy, accessCost);
    };
    call.mayPurge = m_runtime.settings.release->purgesPrivateData;
    call.findAccess = [&job, &accessCost](const std::string& name, const std::string& collection) {
        const auto& creator = job->creator.identity;
        return job->channel->collections.FindAccess(name, collection, creator, accessCost);
    };
    job->couchDb.Enter(job->channel->couchDb.get());
    job->result = job->channel->kept.chaincodes.Execute(call);
    job->couchDb.End(job->result.readWriteSet);
    if (!job->result.isFound)
    {
        Refuse(job, job->result.message, false);
        return;
    }
    const auto& counts = job->result.counts;
    // The peer sends the invocation first, and gets the response last. The work of both sides is
    // spread evenly over all exchanges, since the chaincode computes before and after each state
    // access.
    job->exchangesLeft = counts.GetRoundTrips() + 1;
    const auto work = chaincode.invoke + chaincode.stateRoundTrip * counts.GetRoundTrips() +
                      chaincode.rangeResult * counts.rangeResults +
                      CostOfBytes(chaincode.byte, counts.bytesIn + counts.bytesOut);
    if (!call.arguments.empty())
    {
        m_runtime.traces.chaincodeExecuted(call.chaincode, call.arguments.front(), work);
    }
    job->chaincodeSide = NanoSeconds(work.GetNanoSeconds() / job->exchangesLeft);
    const auto own = accessCost + costs.simulate +
                     costs.stateRoundTrip * counts.GetRoundTrips() +
                     costs.rangeResult * counts.rangeResults;
    job->peerSide = NanoSeconds(own.GetNanoSeconds() / job->exchangesLeft);
    job->execution = m_executions++;
    job->invoked = Simulator::Now();
    job->overdueAt = job->invoked + m_runtime.settings.executeTimeout;
    m_executing.emplace(job->execution, job);
    if (!m_isTimed)
    {
        AwaitTimeout();
    }
    if (job->couchDb.IsEmpty())
    {
        Exchange(job);
        return;
    }
    job->couchDb.Send(call.arguments.empty() ? "" : call.arguments.front(),
                      [this, job] { Exchange(job); });
}

void
Endorser::Query(const JobPtr& job)
{
    const auto& arguments = job->unpacked.input.args();
    Time cost = m_runtime.costs.simulate;
    job->execution = m_executions++;
    job->result = QueryLedger(m_runtime,
                              m_channels,
                              {arguments.begin(), arguments.end()},
                              {ToBytes(job->unpacked.signatureHeader.creator()),
                               ToBytes(job->proposal.proposal_bytes()),
                               ToBytes(job->proposal.signature())},
                              cost);
    m_runtime.Run(cost, [this, job] { Endorse(job); });
}

void
Endorser::AwaitTimeout()
{
    m_isTimed = !m_executing.empty();
    if (m_isTimed)
    {
        m_runtime.After(m_executing.begin()->second->overdueAt - Simulator::Now(),
                        [this] { EndOverdue(); });
    }
}

void
Endorser::EndOverdue()
{
    while (!m_executing.empty() && m_executing.begin()->second->overdueAt <= Simulator::Now())
    {
        const auto job = m_executing.begin()->second;
        m_executing.erase(m_executing.begin());
        Refuse(job,
               "error in simulation: failed to execute transaction " +
                   job->unpacked.GetTransactionId() +
                   ": error sending: timeout expired while executing transaction",
               false);
    }
    AwaitTimeout();
}

void
Endorser::Exchange(const JobPtr& job)
{
    m_runtime.Run(job->peerSide, [this, job] {
        m_runtime.RunChaincode(job->chaincodeSide, [this, job] {
            if (m_executing.count(job->execution) == 0)
            {
                return; // given up
            }
            if (--job->exchangesLeft > 0)
            {
                Exchange(job);
            }
            else
            {
                EndSimulation(job);
            }
        });
    });
}

void
Endorser::EndSimulation(const JobPtr& job)
{
    m_executing.erase(job->execution);
    m_runtime.traces.chaincodeFinished(job->channel->GetName(),
                                       job->unpacked.GetTransactionId(),
                                       job->unpacked.chaincode,
                                       Simulator::Now() - job->invoked);
    const auto& ledger = job->channel->kept.ledger; // it may change once the lock is released
    job->height = ledger.GetHeight();
    AddInterest(job->result, job->outcome.response);
    AddKeyPolicies(job->result.readWriteSet,
                   ledger.GetState(),
                   *job->outcome.response.mutable_interest());
    if (HasMalformedKeyPolicy(job->outcome.response.interest()))
    {
        job->outcome.response.clear_interest();
        Refuse(job,
               "error in simulation: error unmarshalling SignaturePolicyEnvelope: proto: cannot "
               "parse invalid wire-format data",
               false);
        return;
    }
    job->isLocked = false;
    job->channel->lock.UnlockForReading();
    const auto& sets = job->result.privateData.writeSets;
    if (sets.empty())
    {
        Endorse(job);
        return;
    }
    m_distributor.Distribute(*job->channel,
                             job->unpacked.GetTransactionId(),
                             sets,
                             [this, job](const std::string& error) {
                                 error.empty()
                                     ? Endorse(job)
                                     : Refuse(job, "error in simulation: " + error, false);
                             });
}

void
Endorser::Endorse(const JobPtr& job)
{
    const auto& result = job->result;
    fabric::ChaincodeAction action;
    action.set_results(ToText(result.readWriteSet));
    action.set_events(ToText(result.event));
    auto* answer = action.mutable_response();
    answer->set_status(result.status);
    answer->set_message(result.message);
    answer->set_payload(ToText(result.payload));
    action.mutable_chaincode_id()->set_name(job->unpacked.chaincode);
    action.mutable_chaincode_id()->set_version(result.version);

    const auto payload = MakeResponsePayload(job->unpacked.Hash(), action);
    auto& response = job->outcome.response;
    *response.mutable_response() = *answer;
    if (job->unpacked.channelHeader.channel_id().empty()) // Fabric endorses only on a channel
    {
        Finish(job);
        return;
    }
    response.set_payload(ToText(payload));
    const auto& arguments = job->unpacked.input.args();
    m_runtime.traces.proposalExecuted({job->channel->GetName(),
                                       job->unpacked.GetTransactionId(),
                                       job->unpacked.chaincode,
                                       {arguments.begin(), arguments.end()},
                                       job->height,
                                       payload,
                                       result.hasUnrecordedReads,
                                       job->hasUsedOtherChannel,
                                       result.privateData.preimages});
    auto cost = m_runtime.costs.endorseResult +
                CostOfBytes(m_runtime.costs.proposalByte, payload.GetSize());
    if (result.status < ChaincodeResponse::ERROR_THRESHOLD)
    {
        const auto& signer = *m_runtime.environment.signer;
        const auto endorser = ToText(signer.GetIdentity().Serialize());
        const auto signature = signer.Sign(ToBytes(response.payload() + endorser));
        response.set_version(1);
        response.mutable_endorsement()->set_endorser(endorser);
        response.mutable_endorsement()->set_signature(ToText(signature.value));
        cost += signature.cost;
    }
    m_runtime.Run(cost, [this, job] { Finish(job); });
}

void
Endorser::Refuse(const JobPtr& job, const std::string& reason, bool isError)
{
    job->outcome.response.mutable_response()->set_status(500);
    job->outcome.response.mutable_response()->set_message(reason);
    job->outcome.error = isError ? reason : "";
    m_runtime.traces.proposalRefused(job->unpacked.channelHeader.channel_id(),
                                     job->unpacked.GetTransactionId(),
                                     reason);
    Finish(job);
}

void
Endorser::Finish(const JobPtr& job)
{
    if (job->isLocked)
    {
        job->channel->lock.UnlockForReading();
    }
    if (job->outcome.response.has_endorsement())
    {
        IOT_LOG_INFO(FabricPeer,
                     m_runtime.environment.name << " endorsed transaction "
                                                << job->unpacked.GetTransactionId().substr(0, 8));
        m_runtime.traces.endorsed(job->unpacked.channelHeader.channel_id(),
                                  job->unpacked.GetTransactionId(),
                                  Simulator::Now() - job->begun);
    }
    job->done(job->outcome);
}

} // namespace iotledger
} // namespace ns3
