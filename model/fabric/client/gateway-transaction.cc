/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "gateway-transaction.h"

#include "fabric-gateway.pb.h"

#include "ns3/fabric-message.h"
#include "ns3/fabric-proposal.h"
#include "ns3/fabric-signer.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

GatewayTransaction::GatewayTransaction(FabricGatewayClient& client,
                                       uint64_t number,
                                       const TransactionRequest& request,
                                       FabricClient::Done done)
    : FabricTransaction(client, number, request, std::move(done)),
      m_gateway(client)
{
}

void
GatewayTransaction::Start()
{
    if (!m_request.prepared)
    {
        FabricTransaction::Start();
        return;
    }
    m_result.transactionId = m_request.prepared->id;
    m_gateway.Run(Time(),
                  WhileOpen([this] { TakeEndorsed(m_request.prepared->payload.ToString()); }));
}

void
GatewayTransaction::Propose(const fabric::SignedProposal& proposal, Time cost)
{
    const auto& costs = m_gateway.GetCosts();
    if (m_request.isReadOnly)
    {
        fabric::EvaluateRequest request;
        request.set_transaction_id(m_result.transactionId);
        request.set_channel_id(m_request.channel);
        *request.mutable_proposed_transaction() = proposal;
        for (const auto& organization : m_request.endorsingOrganizations)
        {
            request.add_target_organizations(organization);
        }
        Ask("/gateway.Gateway/Evaluate",
            EncodeMessage(request),
            costs.evaluate + cost,
            m_gateway.m_evaluateTimeout,
            &GatewayTransaction::HandleEvaluated);
        return;
    }
    fabric::EndorseRequest request;
    request.set_transaction_id(m_result.transactionId);
    request.set_channel_id(m_request.channel);
    *request.mutable_proposed_transaction() = proposal;
    for (const auto& organization : m_request.endorsingOrganizations)
    {
        request.add_endorsing_organizations(organization);
    }
    Ask("/gateway.Gateway/Endorse",
        EncodeMessage(request),
        costs.endorse + cost,
        m_gateway.m_endorseTimeout,
        &GatewayTransaction::HandleEndorsed);
}

void
GatewayTransaction::Ask(const char* method,
                        const SharedBytes& request,
                        Time cost,
                        Time timeout,
                        Step then)
{
    Call(m_gateway.m_connection,
         method,
         request,
         cost,
         timeout,
         [this, then](const GrpcStatus& status, const SharedBytes& message) {
             status.IsOk() ? (this->*then)(message) : Fail(status.code, status.message);
         });
}

void
GatewayTransaction::HandleEvaluated(const SharedBytes& message)
{
    fabric::EvaluateResponse response;
    if (!DecodeMessage(response, message))
    {
        Fail(GrpcCode::INTERNAL, "malformed response");
        return;
    }
    m_result.payload = SharedBytes(std::string_view(response.result().payload()));
    m_result.code = GetGrpcCodeName(GrpcCode::OK);
    End();
}

void
GatewayTransaction::HandleEndorsed(const SharedBytes& message)
{
    fabric::EndorseResponse response;
    if (!DecodeMessage(response, message))
    {
        Fail(GrpcCode::INTERNAL, "malformed response");
        return;
    }
    TakeEndorsed(response.prepared_transaction().payload());
}

void
GatewayTransaction::TakeEndorsed(const std::string& payload)
{
    const auto result = FindTransactionResult(payload);
    if (!result)
    {
        Fail(GrpcCode::INTERNAL, "malformed response");
        return;
    }
    m_result.endorsed = Simulator::Now();
    m_result.payload = *result;
    if (m_request.keepsPrepared)
    {
        m_result.prepared = {m_result.transactionId, SharedBytes(std::string_view(payload))};
    }
    if (m_request.isEndorseOnly)
    {
        m_result.code = GetGrpcCodeName(GrpcCode::OK);
        End();
        return;
    }
    Submit(payload);
}

void
GatewayTransaction::Submit(const std::string& payload)
{
    auto envelope = Seal(payload);
    fabric::SubmitRequest request;
    request.set_transaction_id(m_result.transactionId);
    request.set_channel_id(m_request.channel);
    request.mutable_prepared_transaction()->Swap(&envelope.value);
    Ask("/gateway.Gateway/Submit",
        EncodeMessage(request),
        m_gateway.GetCosts().submit + envelope.cost,
        m_gateway.m_submitTimeout,
        &GatewayTransaction::HandleSubmitted);
}

void
GatewayTransaction::HandleSubmitted(const SharedBytes&)
{
    m_result.ordered = Simulator::Now();
    AwaitCommit();
}

void
GatewayTransaction::AwaitCommit()
{
    const auto& signer = *m_signer;
    fabric::CommitStatusRequest request;
    request.set_transaction_id(m_result.transactionId);
    request.set_channel_id(m_request.channel);
    request.set_identity(signer.GetIdentity().Serialize().ToString());
    fabric::SignedCommitStatusRequest signedRequest;
    signedRequest.set_request(request.SerializeAsString());
    const auto signature = signer.Sign(SharedBytes(std::string_view(signedRequest.request())));
    signedRequest.set_signature(signature.value.ToString());
    Ask("/gateway.Gateway/CommitStatus",
        EncodeMessage(signedRequest),
        m_gateway.GetCosts().commitStatus + signature.cost,
        m_gateway.m_commitStatusTimeout,
        &GatewayTransaction::HandleCommitted);
}

void
GatewayTransaction::HandleCommitted(const SharedBytes& message)
{
    fabric::CommitStatusResponse response;
    if (!DecodeMessage(response, message) || !fabric::TxValidationCode_IsValid(response.result()))
    {
        Fail(GrpcCode::INTERNAL, "malformed response");
        return;
    }
    m_result.committed = Simulator::Now();
    m_result.block = response.block_number();
    m_result.code = fabric::TxValidationCode_Name(response.result());
    End();
}

} // namespace iotledger
} // namespace ns3
