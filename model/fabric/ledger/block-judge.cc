/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-judge.h"

#include "fabric-common.pb.h"
#include "private-write-set.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

BlockJudge::BlockJudge(const StateDatabase& state, const BlockStore& blocks)
    : m_blocks(blocks),
      m_validator(state)
{
}

FabricLedger::Commit
BlockJudge::Judge(const DecodedBlock& block, const std::vector<uint8_t>& codes)
{
    FabricLedger::Commit commit;
    commit.number = block.GetNumber();
    commit.codes.resize(codes.size());
    commit.txIds.resize(codes.size());
    for (uint32_t i = 0; i < codes.size(); i++)
    {
        commit.codes[i] = JudgeTransaction(block.GetTransactions()[i], i, codes[i], commit);
        commit.validTransactions += commit.codes[i] == fabric::VALID;
    }
    for (const auto& [name, entries] : m_validator.GetUpdates().GetNamespaces())
    {
        commit.writes += entries.size();
        for (const auto& [key, update] : entries)
        {
            commit.stateBytes += key.size() + (update.value ? update.value->size() : 0);
            commit.stateBytes += update.policy ? update.policy->size() : 0;
        }
    }
    return commit;
}

uint8_t
BlockJudge::JudgeTransaction(const DecodedBlock::Transaction& transaction,
                             uint32_t index,
                             uint8_t code,
                             FabricLedger::Commit& commit)
{
    const auto& header = transaction.header;
    auto& txId = commit.txIds[index];
    txId = header ? header->txId : std::string_view();
    if (code != fabric::VALID && code != fabric::NOT_VALIDATED)
    {
        return code;
    }
    if (!header)
    {
        return fabric::BAD_PAYLOAD;
    }
    if (header->type != fabric::ENDORSER_TRANSACTION)
    {
        return fabric::VALID;
    }
    if (!txId.empty() && (m_blocks.FindTransaction(txId) || !m_txIds.insert(header->txId).second))
    {
        return fabric::DUPLICATE_TXID;
    }
    if (!transaction.hasAction)
    {
        return fabric::NIL_TXACTION;
    }
    if (!transaction.results)
    {
        return fabric::INVALID_OTHER_REASON;
    }
    return JudgeResults(*transaction.results, index, commit);
}

uint8_t
BlockJudge::JudgeResults(const TxReadWrites& reads, uint32_t index, FabricLedger::Commit& commit)
{
    for (const auto& entry : reads.namespaces)
    {
        commit.reads += entry.set.reads_size();
        commit.rangeQueries += entry.set.range_queries_info_size();
    }
    if (auto conflict = m_validator.FindConflict(reads))
    {
        conflict->transactionId = commit.txIds[index];
        const bool isOfRange = conflict->rangeEnd.has_value();
        commit.conflicts.push_back(std::move(*conflict));
        return isOfRange ? fabric::PHANTOM_READ_CONFLICT : fabric::MVCC_READ_CONFLICT;
    }
    for (const auto& entry : reads.namespaces)
    {
        if (!FindHashedCollection(entry.name).empty())
        {
            continue; // private data has no history
        }
        for (const auto& write : entry.set.writes())
        {
            m_writes.push_back({index, entry.name, write.key()});
        }
    }
    m_validator.Accept(reads, {commit.number, index});
    return fabric::VALID;
}

const std::vector<BlockJudge::Write>&
BlockJudge::GetWrites() const
{
    return m_writes;
}

StateUpdates
BlockJudge::TakeUpdates()
{
    return m_validator.TakeUpdates();
}

} // namespace iotledger
} // namespace ns3
