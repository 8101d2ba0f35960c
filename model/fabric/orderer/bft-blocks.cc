/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "bft-blocks.h"

#include "fabric-common.pb.h"
#include "fabric-configtx.pb.h"
#include "fabric-orderer.pb.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/ordered-envelope.h"
#include "ns3/protobuf-coding.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the entry SIGNATURES in the metadata of @p block; empty if it is malformed.
fabric::Metadata
ReadSignatures(const OrderedBlock& block)
{
    const auto& entries = block.GetMetadata();
    return DecodeMessage<fabric::Metadata>(entries.empty() ? SharedBytes() : entries.front())
        .value_or(fabric::Metadata());
}

OrderedBlock
ReplaceSignatures(const OrderedBlock& block, const fabric::Metadata& signatures)
{
    auto entries = block.GetMetadata();
    entries.resize(fabric::BlockMetadataIndex_ARRAYSIZE);
    entries[fabric::SIGNATURES] = EncodeMessage(signatures);
    return block.WithMetadata(entries);
}

} // namespace

BftRequestId
GetRequestId(const SharedBytes& envelope)
{
    const auto copy = envelope.GetZeroTail() > 0 ? envelope.ToString() : std::string();
    std::string_view bytes = copy;
    if (copy.empty())
    {
        bytes = {reinterpret_cast<const char*>(envelope.GetHead()), envelope.GetHeadSize()};
    }
    if (const auto header = ReadEnvelopeHeader(bytes); header && header->type == fabric::CONFIG)
    {
        bytes = FindProtoBytes(bytes,
                               {fabric::Envelope::kPayloadFieldNumber,
                                fabric::Payload::kDataFieldNumber,
                                fabric::ConfigEnvelope::kLastUpdateFieldNumber})
                    .value_or(bytes);
    }
    return Sha256({FindProtoBytes(bytes,
                                  {fabric::Envelope::kPayloadFieldNumber,
                                   fabric::Payload::kHeaderFieldNumber,
                                   fabric::Header::kSignatureHeaderFieldNumber})
                       .value_or(bytes)});
}

OrderedBlock
AddViewMetadata(const OrderedBlock& block, const fabric::BftViewMetadata& view, uint64_t lastConfig)
{
    fabric::OrdererBlockMetadata value;
    value.mutable_last_config()->set_index(lastConfig);
    value.set_consenter_metadata(view.SerializeAsString());
    std::vector<SharedBytes> entries(fabric::BlockMetadataIndex_ARRAYSIZE);
    fabric::Metadata entry;
    entry.set_value(value.SerializeAsString());
    entries[fabric::SIGNATURES] = EncodeMessage(entry);
    entry.set_value(value.last_config().SerializeAsString());
    entries[fabric::LAST_CONFIG] = EncodeMessage(entry);
    return block.WithMetadata(entries);
}

std::string
GetSignedMetadata(const OrderedBlock& block)
{
    return ReadSignatures(block).value();
}

BftProposalPtr
ToProposal(const OrderedBlock& block, uint64_t configSequence)
{
    const auto& bytes = block.GetBytes();
    const auto headerSize = ReadProtobuf(bytes).value().at(1).begin;
    fabric::BftProposalFields fields;
    fields.set_header(bytes.Slice(0, headerSize).ToString());
    fields.set_payload(bytes.Slice(headerSize).ToString());
    fabric::OrdererBlockMetadata value;
    if (block.GetNumber() > 0 && value.ParseFromString(GetSignedMetadata(block)))
    {
        fields.set_metadata(value.consenter_metadata());
    }
    fields.set_verification_sequence(configSequence);
    return BftProposal::Make(std::move(fields));
}

std::optional<OrderedBlock>
ToBlock(const BftProposal& proposal)
{
    return OrderedBlock::Parse(SharedBytes(proposal.fields.header() + proposal.fields.payload()));
}

OrderedBlock
AddVotes(const OrderedBlock& block, const std::vector<fabric::BftSignature>& votes)
{
    auto signatures = ReadSignatures(block);
    for (const auto& vote : votes)
    {
        fabric::BftSignedFields fields;
        fields.ParseFromString(vote.msg());
        auto& signature = *signatures.add_signatures();
        signature.set_signature(vote.value());
        signature.set_identifier_header(fields.identifier_header());
    }
    return ReplaceSignatures(block, signatures);
}

BftDecision
ToDecision(const OrderedBlock& block, uint64_t configSequence)
{
    auto signatures = ReadSignatures(block);
    BftDecision decision;
    fabric::BftSignedFields fields;
    fields.set_block_header(block.EncodeHeader());
    fields.set_orderer_block_metadata(signatures.value());
    for (const auto& signature : signatures.signatures())
    {
        fabric::IdentifierHeader signer;
        signer.ParseFromString(signature.identifier_header());
        fields.set_identifier_header(signature.identifier_header());
        auto& vote = decision.signatures.emplace_back();
        vote.set_signer(signer.identifier());
        vote.set_value(signature.signature());
        vote.set_msg(fields.SerializeAsString());
    }
    signatures.clear_signatures();
    decision.proposal = ToProposal(ReplaceSignatures(block, signatures), configSequence);
    return decision;
}

} // namespace iotledger
} // namespace ns3
