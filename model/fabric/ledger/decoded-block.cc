/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "decoded-block.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/result-cache.h"
#include "ns3/state-updates.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

DecodedBlock::Transaction
DecodeForLedger(const std::string& envelope)
{
    DecodedBlock::Transaction transaction{ReadEnvelopeHeader(envelope)};
    if (!transaction.header || transaction.header->type != fabric::ENDORSER_TRANSACTION)
    {
        return transaction;
    }
    const auto action = FindActionPayload(envelope);
    transaction.hasAction = action && !action->empty();
    if (const auto results = FindResults(envelope))
    {
        transaction.results = TxReadWrites::Decode(*results);
    }
    return transaction;
}

DecodedBlock::Stored
WriteOutcome(fabric::Block block, const DecodedBlock::Outcome& outcome)
{
    auto& metadata = *block.mutable_metadata()->mutable_metadata();
    while (metadata.size() <= fabric::COMMIT_HASH)
    {
        metadata.Add();
    }
    const std::string filter(outcome.codes.begin(), outcome.codes.end());
    metadata[fabric::TRANSACTIONS_FILTER] = filter;
    // A chain of commit hashes begins with block 1. A ledger that lacks the last hash cannot go on
    // with it.
    if (block.header().number() != 1 && outcome.lastCommitHash.IsEmpty())
    {
        return {EncodeMessage(block), SharedBytes()};
    }
    std::string size;
    AppendVarint(size, filter.size());
    fabric::Metadata hash;
    hash.set_value(Sha256({size, filter, outcome.updates, outcome.lastCommitHash.ToString()}));
    metadata[fabric::COMMIT_HASH] = hash.SerializeAsString();
    return {EncodeMessage(block), SharedBytes(hash.value())};
}

} // namespace

std::shared_ptr<const DecodedBlock>
DecodedBlock::Share(const SharedBytes& bytes)
{
    constexpr std::size_t LIMIT = 16 << 20; // [B] blocks that peers get at about the same time
    static ResultCache<std::shared_ptr<const DecodedBlock>> blocks(LIMIT);
    if (const auto* known = blocks.Find(bytes))
    {
        return *known;
    }
    fabric::Block block;
    if (!DecodeMessage(block, bytes))
    {
        return nullptr;
    }
    return blocks.Keep(bytes, std::make_shared<const DecodedBlock>(std::move(block), bytes));
}

DecodedBlock::DecodedBlock(fabric::Block block, SharedBytes bytes)
    : m_block(std::move(block)),
      m_bytes(std::move(bytes)),
      m_headerHash(HashBlockHeader(m_block.header()))
{
    const auto& envelopes = m_block.data().data();
    const auto first =
        envelopes.empty() ? std::nullopt : OrderedEnvelope::Parse(SharedBytes(envelopes[0]));
    if (first)
    {
        m_channel = first->channel;
    }
    m_transactions.reserve(envelopes.size());
    for (const auto& envelope : envelopes)
    {
        m_transactions.push_back(DecodeForLedger(envelope));
    }
}

const fabric::Block&
DecodedBlock::Get() const
{
    return m_block;
}

const SharedBytes&
DecodedBlock::GetBytes() const
{
    return m_bytes;
}

uint64_t
DecodedBlock::GetNumber() const
{
    return m_block.header().number();
}

const SharedBytes&
DecodedBlock::GetHeaderHash() const
{
    return m_headerHash;
}

const std::optional<std::string>&
DecodedBlock::GetChannel() const
{
    return m_channel;
}

bool
DecodedBlock::HasRightDataHash() const
{
    if (!m_hasRightDataHash)
    {
        const auto hash = HashBlockData(m_block.data());
        m_hasRightDataHash = hash.ToString() == m_block.header().data_hash();
    }
    return *m_hasRightDataHash;
}

const std::vector<DecodedBlock::Transaction>&
DecodedBlock::GetTransactions() const
{
    return m_transactions;
}

DecodedBlock::Stored
DecodedBlock::Store(Outcome outcome) const
{
    const bool isKnown = m_stored && m_stored->first.codes == outcome.codes &&
                         m_stored->first.updates == outcome.updates &&
                         m_stored->first.lastCommitHash == outcome.lastCommitHash;
    if (!isKnown)
    {
        auto stored = WriteOutcome(m_block, outcome);
        m_stored.emplace(std::move(outcome), std::move(stored));
    }
    return m_stored->second;
}

} // namespace iotledger
} // namespace ns3
