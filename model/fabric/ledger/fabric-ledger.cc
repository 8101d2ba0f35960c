/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-ledger.h"

#include "block-judge.h"
#include "decoded-block.h"
#include "fabric-common.pb.h"
#include "mvcc-validator.h"

#include "ns3/assert.h"
#include "ns3/ordered-envelope.h"
#include "ns3/state-updates.h"

#include <google/protobuf/timestamp.pb.h>
#include <utility>

namespace ns3
{
namespace iotledger
{

FabricLedger::FabricLedger()
    : FabricLedger(Settings())
{
}

FabricLedger::FabricLedger(const Settings& settings)
    : FabricLedger(settings, Snapshot())
{
}

FabricLedger::FabricLedger(const Settings& settings, Snapshot snapshot)
    : m_settings(settings),
      m_blocks(snapshot.height, settings.blocksInMemory),
      m_state(std::move(snapshot.state)),
      m_lastHash(std::move(snapshot.lastHash)),
      m_commitHash(std::move(snapshot.commitHash))
{
}

bool
FabricLedger::IsNext(const fabric::Block& block) const
{
    return block.header().number() == GetHeight() &&
           SharedBytes(block.header().previous_hash()) == m_lastHash;
}

FabricLedger::Commit
FabricLedger::CommitBlock(fabric::Block&& block, const std::vector<uint8_t>& codes)
{
    return CommitBlock(DecodedBlock(std::move(block), SharedBytes()), codes);
}

FabricLedger::Commit
FabricLedger::CommitBlock(const DecodedBlock& block, const std::vector<uint8_t>& codes)
{
    NS_ASSERT_MSG(IsNext(block.Get()), "block " << block.GetNumber() << " is not the next one");
    NS_ASSERT_MSG(codes.size() == block.GetTransactions().size(),
                  "verdicts of " << codes.size() << " transactions");
    BlockJudge judge(m_state, m_blocks);
    auto commit = judge.Judge(block, codes);
    auto updates = judge.TakeUpdates();
    const auto stored = block.Store({commit.codes, updates.Encode(), m_commitHash});
    m_commitHash = stored.commitHash;
    if (m_settings.isHistoryEnabled)
    {
        for (const auto& write : judge.GetWrites())
        {
            m_history.Add(write.name, write.key, {commit.number, write.transaction});
        }
        commit.historyWrites = judge.GetWrites().size();
    }
    commit.blockBytes = stored.bytes.GetSize();
    Append(block, stored.bytes, commit);
    m_state.Apply(std::move(updates));
    return commit;
}

void
FabricLedger::ApplyPrivateUpdates(StateUpdates updates)
{
    m_state.Apply(std::move(updates));
}

void
FabricLedger::Append(const DecodedBlock& block, const SharedBytes& stored, const Commit& commit)
{
    std::vector<BlockStore::Transaction> transactions;
    transactions.reserve(commit.codes.size());
    for (std::size_t i = 0; i < commit.codes.size(); i++)
    {
        transactions.push_back({commit.txIds[i], commit.codes[i]});
    }
    m_lastHash = block.GetHeaderHash();
    m_blocks.Append(stored, m_lastHash, transactions);
}

bool
FabricLedger::IsHistoryEnabled() const
{
    return m_settings.isHistoryEnabled;
}

std::vector<FabricLedger::KeyModification>
FabricLedger::GetHistory(const std::string& name, const std::string& key) const
{
    std::vector<KeyModification> modifications;
    const auto& positions = m_history.Find(name, key);
    for (auto position = positions.rbegin(); position != positions.rend(); ++position)
    {
        fabric::Block block;
        block.ParseFromString(m_blocks.GetBlock(position->block).ToString());
        const auto& envelope = block.data().data(static_cast<int>(position->transaction));
        const auto header = ReadEnvelopeHeader(envelope);
        const auto reads = TxReadWrites::Decode(FindResults(envelope).value_or(std::string_view()));
        google::protobuf::Timestamp time;
        time.ParseFromArray(header->timestamp.data(), static_cast<int>(header->timestamp.size()));
        for (const auto& entry : reads->namespaces)
        {
            for (const auto& write : entry.set.writes())
            {
                if (entry.name == name && write.key() == key)
                {
                    modifications.push_back({std::string(header->txId),
                                             write.value(),
                                             time.seconds(),
                                             time.nanos(),
                                             write.is_delete() || write.value().empty()});
                }
            }
        }
    }
    return modifications;
}

uint64_t
FabricLedger::GetHeight() const
{
    return m_blocks.GetHeight();
}

SharedBytes
FabricLedger::GetLastHash() const
{
    return m_lastHash;
}

SharedBytes
FabricLedger::GetCommitHash() const
{
    return m_commitHash;
}

bool
FabricLedger::HasTransaction(const std::string& txId) const
{
    return m_blocks.FindTransaction(txId).has_value();
}

std::optional<BlockStore::Position>
FabricLedger::FindTransaction(const std::string& txId) const
{
    return m_blocks.FindTransaction(txId);
}

SharedBytes
FabricLedger::GetBlock(uint64_t number) const
{
    return m_blocks.GetBlock(number);
}

const StateDatabase&
FabricLedger::GetState() const
{
    return m_state;
}

void
FabricLedger::SetStateObserver(std::shared_ptr<StateDatabase::Observer> observer)
{
    m_state.SetObserver(std::move(observer));
}

const BlockStore&
FabricLedger::GetBlocks() const
{
    return m_blocks;
}

} // namespace iotledger
} // namespace ns3
