/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-transaction.h"

#include "ns3/cause-observer.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-proposal.h"
#include "ns3/fabric-signer.h"
#include "ns3/random-bytes.h"
#include "ns3/simulator.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

FabricTransaction::FabricTransaction(FabricClient& client,
                                     uint64_t number,
                                     TransactionRequest request,
                                     FabricClient::Done done)
    : m_client(&client),
      m_signer(client.m_environment.signer),
      m_request(std::move(request)),
      m_number(number),
      m_done(std::move(done))
{
    m_result.channel = m_request.channel;
    m_result.chaincode = m_request.chaincode;
    m_result.arguments = m_request.arguments;
    m_result.isReadOnly = m_request.isReadOnly;
    m_result.submitted = Simulator::Now();
    if (auto* causes = CauseObserver::Get())
    {
        causes->Begin(client.m_environment.node->GetId(), "transaction", this);
    }
}

FabricTransaction::~FabricTransaction() = default;

const TransactionResult&
FabricTransaction::GetResult() const
{
    return m_result;
}

void
FabricTransaction::Abandon()
{
    Leave();
    m_client = nullptr;
    m_done = nullptr;
}

void
FabricTransaction::Leave()
{
}

void
FabricTransaction::Start()
{
    m_client->Run(m_client->m_costs->propose, WhileOpen([this] {
                      const auto proposal = MakeSignedProposal();
                      Propose(proposal.value, proposal.cost);
                  }));
}

Costed<fabric::SignedProposal>
FabricTransaction::MakeSignedProposal()
{
    const auto now = Simulator::Now().GetNanoSeconds();
    ProposalFields fields;
    fields.channel = m_request.channel;
    fields.chaincode = m_request.chaincode;
    fields.arguments = m_request.arguments;
    fields.transient = m_request.transient;
    fields.isInit = m_request.isInit;
    fields.creator = m_signer->GetIdentity().Serialize();
    const auto nonce =
        m_client->m_environment.crypto->GetRandomBytes().Take(FabricSigner::NONCE_SIZE);
    fields.nonce.assign(nonce.begin(), nonce.end());
    fields.seconds = m_client->m_epoch + now / 1'000'000'000;
    fields.nanoseconds = static_cast<int32_t>(now % 1'000'000'000);
    m_result.transactionId = ComputeTransactionId(fields.nonce, fields.creator.ToString());

    fabric::SignedProposal proposal;
    const auto bytes = MakeProposal(fields);
    const auto signature = m_signer->Sign(bytes);
    proposal.set_proposal_bytes(bytes.ToString());
    proposal.set_signature(signature.value.ToString());
    m_result.proposalBytes = proposal.ByteSizeLong();
    return {proposal, signature.cost};
}

void
FabricTransaction::Call(Ptr<GrpcClient> server,
                        const char* method,
                        const SharedBytes& request,
                        Time cost,
                        Time timeout,
                        Answered answered)
{
    const auto perByte = m_client->m_costs->byte;
    const auto take =
        WhileOpen([this, perByte, answered](const GrpcStatus& status, const SharedBytes& message) {
            if (!status.IsOk())
            {
                answered(status, {});
                return;
            }
            m_client->Run(perByte * static_cast<int64_t>(message.GetSize()),
                          WhileOpen([answered, status, message] { answered(status, message); }));
        });
    m_client->Run(cost + perByte * static_cast<int64_t>(request.GetSize()),
                  WhileOpen([server, method, request, timeout, take] {
                      server->Call(method, request, timeout, take);
                  }));
}

Costed<fabric::Envelope>
FabricTransaction::Seal(const std::string& payload)
{
    Costed<fabric::Envelope> envelope;
    envelope.value.set_payload(payload);
    if (m_client->m_forge)
    {
        const auto forged = m_client->m_forge(SharedBytes(std::string_view(payload)));
        envelope.value.set_payload(forged.value.ToString());
        envelope.cost = forged.cost;
    }
    const auto signature = m_signer->Sign(SharedBytes(std::string_view(envelope.value.payload())));
    envelope.value.set_signature(signature.value.ToString());
    envelope.cost += signature.cost;
    m_result.envelopeBytes = envelope.value.ByteSizeLong();
    return envelope;
}

void
FabricTransaction::Fail(GrpcCode code, const std::string& message)
{
    m_result.code = GetGrpcCodeName(code);
    m_result.error = message;
    End();
}

void
FabricTransaction::LeaveInFlight()
{
    m_result.code = TransactionResult::IN_FLIGHT;
    End();
}

void
FabricTransaction::End()
{
    Leave();
    m_result.ended = Simulator::Now();
    if (auto* causes = CauseObserver::Get())
    {
        causes->End(m_client->m_environment.node->GetId(), "transaction", this);
    }
    const auto done = std::exchange(m_done, nullptr);
    auto* client = std::exchange(m_client, nullptr);
    client->End(m_number);
    if (done)
    {
        done(m_result);
    }
}

} // namespace iotledger
} // namespace ns3
