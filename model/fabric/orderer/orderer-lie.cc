/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "orderer-lie.h"

#include "fabric-common.pb.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/fabric-signer.h"
#include "ns3/ordered-block.h"
#include "ns3/random-bytes.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Changes the last byte in the data of the first transaction, but not its headers.
void
AlterTransaction(fabric::BlockData& data)
{
    fabric::Envelope envelope;
    fabric::Payload payload;
    if (data.data().empty() || !envelope.ParseFromString(data.data(0)) ||
        !payload.ParseFromString(envelope.payload()) || payload.data().empty())
    {
        return;
    }
    payload.mutable_data()->back() ^= 1;
    envelope.set_payload(payload.SerializeAsString());
    data.set_data(0, envelope.SerializeAsString());
}

} // namespace

Costed<SharedBytes>
Falsify(OrdererLie lie, const SharedBytes& bytes, const FabricSigner& signer)
{
    const bool isFalsified =
        lie == OrdererLie::ALTER || lie == OrdererLie::REHASH || lie == OrdererLie::SIGN;
    auto block = isFalsified ? DecodeMessage<fabric::Block>(bytes) : std::nullopt;
    if (!block)
    {
        return {bytes, Time()};
    }
    AlterTransaction(*block->mutable_data());
    if (lie != OrdererLie::ALTER)
    {
        block->mutable_header()->set_data_hash(HashBlockData(block->data()).ToString());
    }
    const auto falsified = EncodeMessage(*block);
    if (lie != OrdererLie::SIGN)
    {
        return {falsified, Time()};
    }
    const auto ordered = OrderedBlock::Parse(falsified);
    const auto state = ordered->GetRaftState().value_or(RaftBlockState());
    Time cost;
    const auto made =
        ordered->Sign(ordered->GetLastConfig(), state, signer, signer.MakeNonce(), cost);
    return {made.GetBytes(), cost};
}

Costed<SharedBytes>
ForgeBftBlock(const SharedBytes& bytes, const std::map<uint32_t, const FabricSigner*>& keys)
{
    auto block = DecodeMessage<fabric::Block>(bytes);
    fabric::Metadata metadata;
    if (!block || block->metadata().metadata_size() <= fabric::SIGNATURES ||
        !DecodeMessage(metadata, block->metadata().metadata(fabric::SIGNATURES)))
    {
        return {bytes, Time()};
    }
    AlterTransaction(*block->mutable_data());
    auto& header = *block->mutable_header();
    header.set_data_hash(HashBlockData(block->data()).ToString());
    const auto encoded =
        EncodeBlockHeader(header.number(), header.previous_hash(), header.data_hash());
    metadata.clear_signatures();
    Time cost;
    for (const auto& [id, signer] : keys)
    {
        fabric::IdentifierHeader identifier;
        identifier.set_identifier(id);
        identifier.set_nonce(
            SharedBytes(signer->GetCrypto()->GetRandomBytes().Take(24)).ToString());
        auto& signature = *metadata.add_signatures();
        signature.set_identifier_header(identifier.SerializeAsString());
        const auto made =
            signer->Sign(SharedBytes(metadata.value() + signature.identifier_header() + encoded));
        signature.set_signature(made.value.ToString());
        cost += made.cost;
    }
    block->mutable_metadata()->set_metadata(fabric::SIGNATURES, metadata.SerializeAsString());
    return {EncodeMessage(*block), cost};
}

} // namespace iotledger
} // namespace ns3
