/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-verifier.h"

#include "bft-blocks.h"
#include "fabric-common.pb.h"
#include "fabric-msp.pb.h"

#include "ns3/channel-config.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/random-bytes.h"

#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
JoinSignedFields(const fabric::BftSignedFields& fields)
{
    return fields.orderer_block_metadata() + fields.identifier_header() + fields.block_header();
}

} // namespace

BftVerifier::BftVerifier(const OrdererContext& context, OrdererLedger& ledger, uint64_t id)
    : m_context(context),
      m_ledger(ledger),
      m_id(id)
{
}

Costed<fabric::BftSignature>
BftVerifier::Vote(const OrderedBlock& block) const
{
    const auto& signer = *m_context.environment.signer;
    fabric::IdentifierHeader identifier;
    identifier.set_identifier(m_id);
    identifier.set_nonce(signer.MakeNonce().ToString());
    fabric::BftSignedFields fields;
    fields.set_identifier_header(identifier.SerializeAsString());
    fields.set_block_header(block.EncodeHeader());
    fields.set_orderer_block_metadata(GetSignedMetadata(block));
    const auto signature = signer.Sign(SharedBytes(JoinSignedFields(fields)));
    fabric::BftSignature vote;
    vote.set_signer(m_id);
    vote.set_value(signature.value.ToString());
    vote.set_msg(fields.SerializeAsString());
    return {vote, signature.cost};
}

Costed<bool>
BftVerifier::VerifyVote(const fabric::BftSignature& vote, const OrderedBlock& block)
{
    fabric::BftSignedFields fields;
    fabric::IdentifierHeader identifier;
    if (!fields.ParseFromString(vote.msg()) ||
        !identifier.ParseFromString(fields.identifier_header()) ||
        identifier.identifier() != vote.signer() || fields.block_header() != block.EncodeHeader() ||
        fields.orderer_block_metadata() != GetSignedMetadata(block))
    {
        return {false, Time()};
    }
    return Verify(vote.signer(), JoinSignedFields(fields), vote.value());
}

Costed<bool>
BftVerifier::Verify(uint64_t signer, const std::string& data, const std::string& signature)
{
    const auto* consenter = m_ledger.GetConfig().bft.Find(signer);
    if (!consenter)
    {
        return {false, Time()};
    }
    fabric::SerializedIdentity serialized;
    serialized.set_mspid(consenter->mspId);
    serialized.set_id_bytes(consenter->identity.ToString());
    auto& crypto = *m_context.environment.crypto;
    MspJudgement judgement;
    const auto identity =
        m_ledger.GetMsps().Deserialize(EncodeMessage(serialized), MspManager::NO_TIME, &judgement);
    auto verified =
        identity ? MspManager::Verify(*identity, SharedBytes(data), SharedBytes(signature), crypto)
                 : Costed<bool>{false, Time()};
    verified.cost += MspManager::DrawCost(judgement, crypto);
    return verified;
}

Costed<bool>
BftVerifier::VerifyQuorum(const OrderedBlock& block)
{
    std::set<uint64_t> signers;
    Time cost;
    for (const auto& vote : ToDecision(block, 0).signatures)
    {
        const auto verified = VerifyVote(vote, block);
        cost += verified.cost;
        if (verified.value)
        {
            signers.insert(vote.signer());
        }
    }
    return {signers.size() >= CountBftQuorum(m_ledger.GetConfig().bft.consenters.size()), cost};
}

Costed<bool>
BftVerifier::VerifyRequest(const SharedBytes& request, bool isAlone)
{
    Time cost = m_context.costs->verify.Of(request.GetSize());
    const auto envelope = OrderedEnvelope::Parse(request);
    if (!envelope || envelope->channel != m_ledger.GetConfig().channel ||
        (envelope->type != fabric::ENDORSER_TRANSACTION && !(envelope->IsConfig() && isAlone)))
    {
        return {false, cost};
    }
    const auto verdict = m_ledger.GetFilter().ProcessNormal(*envelope, MspManager::NO_TIME);
    cost += verdict.cost;
    if (!verdict.IsAccepted() || !envelope->IsConfig())
    {
        return {verdict.IsAccepted(), cost};
    }
    const auto outcome = m_ledger.GetValidator().Validate(envelope->data,
                                                          m_ledger.GetMsps(),
                                                          *m_context.environment.crypto);
    return {outcome.error.empty(), cost + outcome.cost};
}

bool
BftVerifier::VerifyPosition(const BftProposal& proposal,
                            const OrderedBlock& block,
                            const OrderedBlock& last) const
{
    const auto lastConfig = block.IsConfig() ? block.GetNumber() : m_ledger.GetLastConfig();
    return block.GetNumber() == last.GetNumber() + 1 && block.Follows(last.GetHash()) &&
           !block.GetEnvelopes().empty() &&
           proposal.fields.verification_sequence() == m_ledger.GetValidator().GetSequence() &&
           block.GetMetadata() ==
               AddViewMetadata(block, proposal.metadata, lastConfig).GetMetadata();
}

} // namespace iotledger
} // namespace ns3
