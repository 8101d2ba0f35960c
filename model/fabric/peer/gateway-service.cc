/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gateway-service.h"

#include "chaincode-event-stream.h"
#include "fabric-orderer.pb.h"
#include "gateway-endorsement.h"
#include "peer-channel.h"
#include "peer-runtime.h"

#include "ns3/bft-consenters.h"
#include "ns3/fabric-message.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return what a gateway says of a channel that its peer has not joined (registry.go, config;
/// discovery/support/config).
std::string
DescribeUnknown(const std::string& channel)
{
    return Format("failed to get config for channel [{}]: could not get last config for channel {}",
                  channel,
                  channel);
}

} // namespace

GatewayService::GatewayService(const PeerRuntime& runtime,
                               const Endorser::Channels& channels,
                               PeerDirectory& directory)
    : m_runtime(runtime),
      m_channels(channels),
      m_directory(directory),
      m_limit(std::make_shared<ConcurrencyLimit>("/gateway.Gateway", runtime.settings.gatewayLimit))
{
}

GatewayService::~GatewayService() = default;

void
GatewayService::Start(GrpcServer& server)
{
    const auto serve = [this,
                        &server](const char* method,
                                 void (GatewayService::*handle)(const SharedBytes&, const Call&)) {
        ServedCall::Serve(server,
                          m_runtime.traces,
                          method,
                          m_limit,
                          m_runtime.Guard([this, handle](const SharedBytes& request, Call call) {
                              (this->*handle)(request, call);
                          }));
    };
    serve("/gateway.Gateway/Evaluate", &GatewayService::HandleEvaluate);
    serve("/gateway.Gateway/Endorse", &GatewayService::HandleEndorse);
    serve("/gateway.Gateway/Submit", &GatewayService::HandleSubmit);
    serve("/gateway.Gateway/CommitStatus", &GatewayService::HandleCommitStatus);
    server.Handle("/gateway.Gateway/ChaincodeEvents",
                  m_runtime.Guard([this](Ptr<GrpcStream> stream) { HandleEvents(stream); }));
}

void
GatewayService::HandleEvaluate(const SharedBytes& bytes, const Call& call)
{
    fabric::EvaluateRequest request;
    std::string error;
    if (!DecodeMessage(request, bytes))
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT, "an evaluate request is required");
        return;
    }
    const auto unpacked = UnpackProposal(request.proposed_transaction(), error);
    if (!unpacked)
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT, "failed to unpack transaction proposal: " + error);
        return;
    }
    const auto channel = unpacked->channelHeader.channel_id();
    if (!FindChannel(channel))
    {
        call->Fail(GrpcCode::UNAVAILABLE, DescribeUnknown(channel));
        return;
    }
    auto groups = m_directory.FindEndorsers(channel, unpacked->chaincode);
    const auto& targets = request.target_organizations();
    if (targets.empty() && !unpacked->payload.transient_map().empty())
    {
        request.add_target_organizations(m_directory.GetMsp()); // transient data stays with it
        if (groups.count(m_directory.GetMsp()) == 0)
        {
            call->Fail(GrpcCode::FAILED_PRECONDITION,
                       Format("no endorsers found in the gateway's organization; retry specifying "
                              "target organization(s) to protect transient data: no peers "
                              "available to evaluate chaincode {} in channel {}",
                              unpacked->chaincode,
                              channel));
            return;
        }
    }
    for (auto group = groups.begin(); !targets.empty() && group != groups.end();)
    {
        const bool isTarget =
            std::find(targets.begin(), targets.end(), group->first) != targets.end();
        group = isTarget ? std::next(group) : groups.erase(group);
    }
    std::vector<uint32_t> peers;
    if (const auto own = groups.find(m_directory.GetMsp()); own != groups.end())
    {
        peers = own->second;
    }
    std::vector<uint32_t> others;
    for (const auto& [msp, group] : groups)
    {
        if (msp != m_directory.GetMsp())
        {
            others.insert(others.end(), group.begin(), group.end());
        }
    }
    const auto heights = m_directory.GetHeights(channel);
    std::stable_sort(others.begin(), others.end(), [&heights](auto a, auto b) {
        return heights[a] > heights[b];
    });
    peers.insert(peers.end(), others.begin(), others.end());
    m_runtime.Run(m_runtime.costs.gatewayEvaluate,
                  [this, proposal = request.proposed_transaction(), peers, call] {
                      Evaluate(proposal, peers, call);
                  });
}

void
GatewayService::Evaluate(const fabric::SignedProposal& proposal,
                         std::vector<uint32_t> peers,
                         const Call& call)
{
    if (peers.empty())
    {
        call->Fail(GrpcCode::FAILED_PRECONDITION, "no peers available to evaluate the chaincode");
        return;
    }
    const auto peer = peers.front();
    peers.erase(peers.begin());
    m_directory.Process(
        peer,
        proposal,
        [this, proposal, peer, peers, call](const PeerDirectory::Answer& answer) {
            if (answer.code == GrpcCode::OK)
            {
                fabric::EvaluateResponse response;
                *response.mutable_result() = answer.response.response();
                if (const auto action = DecodeChaincodeAction(answer.response.payload()))
                {
                    response.mutable_result()->set_payload(action->response().payload());
                }
                call->Reply(EncodeMessage(response));
                return;
            }
            call->AddDetail(m_directory.GetEndpoint(peer), answer.message);
            if (!answer.isRetried)
            {
                const auto message = "evaluate call to endorser returned error: " + answer.message;
                call->FailWithDetails(answer.code, message, message);
            }
            else if (peers.empty())
            {
                call->FailWithDetails(
                    answer.code,
                    "failed to evaluate transaction, see attached details for more info",
                    "failed to evaluate transaction: " + answer.message);
            }
            else
            {
                Evaluate(proposal, peers, call);
            }
        });
}

void
GatewayService::HandleEndorse(const SharedBytes& bytes, const Call& call)
{
    fabric::EndorseRequest request;
    std::string error;
    if (!DecodeMessage(request, bytes) || request.proposed_transaction().proposal_bytes().empty())
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT,
                   "the proposed transaction must contain a signed proposal");
        return;
    }
    auto unpacked = UnpackProposal(request.proposed_transaction(), error);
    if (!unpacked)
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT, error);
        return;
    }
    auto* channel = FindChannel(unpacked->channelHeader.channel_id());
    if (!channel)
    {
        call->Fail(GrpcCode::FAILED_PRECONDITION,
                   Format("no combination of peers can be derived which satisfy the endorsement "
                          "policy: No metadata was found for chaincode {} in channel {}",
                          unpacked->chaincode,
                          unpacked->channelHeader.channel_id()));
        return;
    }
    const auto endorsement = std::make_shared<GatewayEndorsement>(
        m_runtime,
        m_directory,
        *channel,
        std::move(*unpacked),
        request.proposed_transaction(),
        std::vector<std::string>(request.endorsing_organizations().begin(),
                                 request.endorsing_organizations().end()),
        [call](const GrpcStatus& status, const SharedBytes& payload) {
            if (!status.IsOk())
            {
                const auto& message = status.message; // the endorsers' errors follow a semicolon
                call->FailWithDetails(status.code, message.substr(0, message.find(';')), message);
                return;
            }
            fabric::EndorseResponse response;
            response.mutable_prepared_transaction()->set_payload(payload.ToString());
            call->Reply(EncodeMessage(response));
        });
    endorsement->ReportErrorsTo(call);
    m_runtime.Run(m_runtime.costs.gatewayEndorse, [endorsement] { endorsement->Start(); });
}

void
GatewayService::HandleSubmit(const SharedBytes& bytes, const Call& call)
{
    fabric::SubmitRequest request;
    if (!DecodeMessage(request, bytes) || request.prepared_transaction().payload().empty())
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT, "a prepared transaction is required");
        return;
    }
    if (request.prepared_transaction().signature().empty())
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT, "prepared transaction must be signed");
        return;
    }
    const auto* channel = FindChannel(request.channel_id());
    if (!channel)
    {
        call->Fail(GrpcCode::FAILED_PRECONDITION, DescribeUnknown(request.channel_id()));
        return;
    }
    auto orderers = channel->SelectOrderers(m_directory.GetOrderers());
    const auto envelope = EncodeMessage(request.prepared_transaction());
    if (channel->GetConfig().IsBft())
    {
        const auto further = std::max<int64_t>(static_cast<int64_t>(orderers.size()) - 1, 0);
        m_runtime.Run(m_runtime.costs.gatewaySubmit + m_runtime.costs.gatewayBroadcast * further,
                      [this, envelope, orderers, call] { SubmitToAll(envelope, orderers, call); });
        return;
    }
    m_runtime.Shuffle(orderers);
    m_runtime.Run(m_runtime.costs.gatewaySubmit,
                  [this, envelope, orderers, call] { Submit(envelope, orderers, call); });
}

void
GatewayService::SubmitToAll(const SharedBytes& envelope,
                            const std::vector<uint32_t>& orderers,
                            const Call& call)
{
    if (orderers.empty())
    {
        call->Fail(GrpcCode::UNAVAILABLE, "no orderer nodes available");
        return;
    }

    struct Tally
    {
        std::size_t accepted{0};
        std::size_t failed{0};
        std::string errors;
    };

    const auto tally = std::make_shared<Tally>();
    const auto quorum = CountBftQuorum(orderers.size());
    const auto spare = orderers.size() - quorum;
    for (const auto index : orderers)
    {
        const auto* orderer = &m_directory.GetOrderers()[index];
        const auto fail = [call, tally, spare, orderer](const std::string& error) {
            call->AddDetail(*orderer, error);
            tally->errors += "; " + orderer->name + ": " + error;
            if (++tally->failed == spare + 1)
            {
                const std::string message = "insufficient number of orderers could successfully "
                                            "process transaction to satisfy quorum requirement";
                call->FailWithDetails(GrpcCode::UNAVAILABLE, message, message + tally->errors);
            }
        };
        const auto stream = m_directory.Broadcast(index, m_runtime.settings.broadcastTimeout);
        stream->SetMessageCallback(
            m_runtime.Guard([stream, call, tally, quorum, fail](const SharedBytes& message) {
                fabric::BroadcastResponse response;
                stream->End({GrpcCode::CANCELLED, ""}); // Fabric's call ends with its context
                const bool isAccepted =
                    DecodeMessage(response, message) &&
                    (response.status() == fabric::SUCCESS ||
                     (response.status() == fabric::SERVICE_UNAVAILABLE &&
                      response.info() == "failed to submit request: request already exists"));
                if (!isAccepted)
                {
                    fail(Format("received unsuccessful response from orderer: status={}, info={}",
                                fabric::Status_Name(response.status()),
                                response.info()));
                }
                else if (++tally->accepted == quorum)
                {
                    call->Reply(EncodeMessage(fabric::SubmitResponse()));
                }
            }));
        stream->SetEndedCallback(m_runtime.Guard(
            [fail](const GrpcStatus& status) { fail(status.IsOk() ? "EOF" : status.message); }));
        stream->Send(envelope);
    }
}

void
GatewayService::Submit(const SharedBytes& envelope,
                       std::vector<uint32_t> orderers,
                       const Call& call)
{
    if (!call->IsOpen())
    {
        return; // given up meanwhile
    }
    if (orderers.empty())
    {
        const std::string message = "no orderers could successfully process transaction";
        call->FailWithDetails(GrpcCode::UNAVAILABLE, message, message);
        return;
    }
    const bool triesAll = m_runtime.settings.release->triesAllOrderers;
    const auto stream =
        m_directory.Broadcast(orderers.front(),
                              triesAll ? m_runtime.settings.broadcastTimeout : Time());
    const auto* orderer = &m_directory.GetOrderers()[orderers.front()];
    orderers.erase(orderers.begin());
    const auto tryNext = [this, envelope, orderers, call] { Submit(envelope, orderers, call); };
    stream->SetMessageCallback(
        m_runtime.Guard([stream, call, triesAll, tryNext](const SharedBytes& message) {
            fabric::BroadcastResponse response;
            stream->End({GrpcCode::CANCELLED, ""}); // Fabric's call ends with its context
            if (DecodeMessage(response, message) && response.status() == fabric::SUCCESS)
            {
                call->Reply(EncodeMessage(fabric::SubmitResponse()));
                return;
            }
            const bool isClients = response.status() >= 400 && response.status() < 500;
            if (triesAll && !isClients)
            {
                tryNext();
                return;
            }
            const auto name = fabric::Status_Name(response.status());
            call->Fail(GrpcCode::ABORTED,
                       "received unsuccessful response from orderer: " +
                           (triesAll ? Format("status={}, info={}", name, response.info()) : name));
        }));
    stream->SetEndedCallback(m_runtime.Guard([=](const GrpcStatus& status) {
        if (triesAll || status.code == GrpcCode::UNAVAILABLE)
        {
            call->AddDetail(*orderer, status.IsOk() ? "EOF" : status.message);
            tryNext();
            return;
        }
        call->Fail(status.IsOk() ? GrpcCode::UNKNOWN : status.code,
                   status.IsOk() ? "EOF" : status.message);
    }));
    call->SetGivenUpCallback([stream] { stream->End({GrpcCode::CANCELLED, ""}); });
    stream->Send(envelope);
}

void
GatewayService::HandleCommitStatus(const SharedBytes& bytes, const Call& call)
{
    fabric::SignedCommitStatusRequest signedRequest;
    fabric::CommitStatusRequest request;
    if (!DecodeMessage(signedRequest, bytes) || signedRequest.request().empty() ||
        !DecodeMessage(request, signedRequest.request()))
    {
        call->Fail(GrpcCode::INVALID_ARGUMENT, "a commit status request is required");
        return;
    }
    auto* channel = FindChannel(request.channel_id());
    if (!channel)
    {
        call->Fail(GrpcCode::PERMISSION_DENIED,
                   "Failed to get policy manager for channel [" + request.channel_id() + "]");
        return;
    }
    const auto verdict =
        channel->Authorize({SharedBytes(std::string_view(request.identity())),
                            SharedBytes(std::string_view(signedRequest.request())),
                            SharedBytes(std::string_view(signedRequest.signature()))},
                           "gateway/CommitStatus");
    m_runtime.Run(m_runtime.costs.gatewayCommitStatus + verdict.cost,
                  [this, verdict, channel, transaction = request.transaction_id(), call] {
                      if (!call->IsOpen())
                      {
                          return; // given up meanwhile
                      }
                      if (!verdict.identity)
                      {
                          call->Fail(GrpcCode::PERMISSION_DENIED, verdict.error);
                          return;
                      }
                      AwaitCommit(*channel, transaction, call);
                  });
}

void
GatewayService::AwaitCommit(PeerChannel& channel, const std::string& transaction, const Call& call)
{
    const auto reply = [this, call](uint64_t block, uint8_t code) {
        fabric::CommitStatusResponse response;
        response.set_result(static_cast<fabric::TxValidationCode>(code));
        response.set_block_number(block);
        m_runtime.Run(m_runtime.costs.gatewayNotify,
                      [call, bytes = EncodeMessage(response)] { call->Reply(bytes); });
    };
    // The listener is added before the ledger is searched, so that no commit is missed.
    const auto listener = channel.notifier.Add(transaction, reply);
    if (const auto position = channel.kept.ledger.FindTransaction(transaction))
    {
        channel.notifier.Remove(listener);
        reply(position->block, position->code);
        return;
    }
    call->SetGivenUpCallback(
        m_runtime.Guard([&channel, listener] { channel.notifier.Remove(listener); }));
}

void
GatewayService::HandleEvents(Ptr<GrpcStream> stream)
{
    if (!m_limit->TryAcquire())
    {
        stream->End(m_limit->GetRefusal());
        return;
    }
    const auto number = m_nextEvents++;
    stream->SetEndedCallback(m_runtime.Guard([this, number](const GrpcStatus&) {
        m_events.erase(number);
        m_limit->Release();
    }));
    stream->SetMessageCallback(m_runtime.Guard([this, number, stream](const SharedBytes& bytes) {
        if (m_events.count(number) > 0)
        {
            return; // the method takes one request
        }
        GrpcStatus refusal;
        auto events = ChaincodeEventStream::Open(m_runtime, m_channels, stream, bytes, refusal);
        if (!events)
        {
            m_limit->Release();
            stream->End(refusal);
            return;
        }
        m_events[number] = events;
        events->Start();
    }));
}

PeerChannel*
GatewayService::FindChannel(const std::string& name) const
{
    const auto found = m_channels.find(name);
    return found == m_channels.end() ? nullptr : found->second.get();
}

} // namespace iotledger
} // namespace ns3
