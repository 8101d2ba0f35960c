/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-recorder.h"

#include "cell-spelling.h"
#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"

#include "ns3/event-log.h"
#include "ns3/fabric-ledger.h"
#include "ns3/fabric-rows.h"
#include "ns3/ledger-events.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"
#include "ns3/utf8.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

using Text = const std::string&;

/// What the envelope of a transaction says of it. What cannot be decoded is empty.
struct RecordedCall
{
    explicit RecordedCall(const std::string& bytes)
    {
        const auto decode = [](auto message, const std::string& encoded) {
            message.ParseFromString(encoded);
            return message;
        };
        const auto payload = decode(fabric::Payload(), decode(fabric::Envelope(), bytes).payload());
        const auto& header = payload.header();
        id = decode(fabric::ChannelHeader(), header.channel_header()).tx_id();
        creator = FabricIdentity::Parse(
            SharedBytes(decode(fabric::SignatureHeader(), header.signature_header()).creator()));
        const auto transaction = decode(fabric::Transaction(), payload.data());
        if (transaction.actions().empty())
        {
            return;
        }
        const auto action =
            decode(fabric::ChaincodeActionPayload(), transaction.actions(0).payload());
        const auto proposal =
            decode(fabric::ChaincodeProposalPayload(), action.chaincode_proposal_payload());
        const auto call = decode(fabric::ChaincodeInvocationSpec(), proposal.input());
        const auto& arguments = call.chaincode_spec().input().args();
        function = arguments.empty() ? "" : arguments[0];
    }

    std::string id;
    std::optional<FabricIdentity> creator;
    std::string function;
};

} // namespace

LedgerRecorder::LedgerRecorder(uint64_t run, EventLog& events)
    : m_run(run),
      m_events(events),
      m_transactions(MakeCsvTable(TransactionRow::Describe())),
      m_conflicts(MakeCsvTable(ConflictRow::Describe())),
      m_blocks(run, events),
      m_disagreements(run),
      m_unconfirmed(run)
{
}

void
LedgerRecorder::Watch(const FabricNetwork& network)
{
    m_unconfirmed.Watch(network);
    m_blocks.Watch(network);
    RecordLedgerEvents(network, m_events);
    for (const auto& peer : network.GetPeers())
    {
        WatchPeer(peer, peer->GetEnvironment().name);
    }
}

void
LedgerRecorder::SetNetworkThreshold(double share)
{
    m_blocks.SetNetworkThreshold(share);
}

void
LedgerRecorder::WatchGuests(std::function<bool(const FabricIdentity& creator)> isGuest)
{
    m_isGuest = std::move(isGuest);
}

void
LedgerRecorder::HandleEnded(const std::string& round,
                            uint64_t number,
                            const std::string& client,
                            const std::string& operation,
                            const TransactionResult& result)
{
    const auto retried = m_retried.extract({round, number});
    Attempts attempts = retried ? retried.mapped() : Attempts();
    if (const auto earlier = m_resubmittable.extract(result.transactionId))
    {
        attempts = earlier.mapped();
    }
    AddAttempt(attempts, round, number, client, operation, result);
    if (result.prepared && result.committed.IsStrictlyNegative())
    {
        m_resubmittable[result.transactionId] = attempts;
    }
    TransactionRow row;
    row.run = m_run;
    row.round = round;
    row.id = number;
    row.client = client;
    row.operation = operation;
    row.kind = result.isReadOnly ? "read" : "write";
    row.submitted = attempts.first;
    row.endorsed = TimeCell::IfReached(result.endorsed);
    row.ordered = TimeCell::IfReached(result.ordered);
    row.committed = TimeCell::IfReached(result.committed);
    row.ended = result.ended;
    row.latency = result.ended - attempts.first;
    if (!result.committed.IsStrictlyNegative())
    {
        row.block = result.block;
    }
    row.code = result.code;
    row.envelope = result.envelopeBytes;
    row.proposal = result.proposalBytes;
    row.response = result.payload.GetSize();
    row.attempts = attempts.count;
    row.lastAttempt = result.submitted;
    row.channel = result.channel;
    row.queued = TimeCell::IfReached(m_blocks.GetQueued(result));
    AddRow(m_transactions, row);
    if (!result.prepared) // otherwise a program may submit it again
    {
        m_blocks.Forget(result.transactionId);
    }
    if (!result.IsSuccess() && !result.IsInFlight())
    {
        m_failures[round].Add(client, result.code, result.error);
    }
    m_unconfirmed.HandleEnded(round, number, client, result);
}

void
LedgerRecorder::HandleRetried(const std::string& round,
                              uint64_t number,
                              const std::string& client,
                              const std::string& operation,
                              const TransactionResult& result)
{
    AddAttempt(m_retried[{round, number}], round, number, client, operation, result);
    m_blocks.Forget(result.transactionId);
}

void
LedgerRecorder::AddAttempt(Attempts& attempts,
                           const std::string& round,
                           uint64_t number,
                           const std::string& client,
                           const std::string& operation,
                           const TransactionResult& result)
{
    if (attempts.count++ == 0)
    {
        attempts.first = result.submitted;
    }
    if (!result.committed.IsStrictlyNegative())
    {
        m_unconfirmed.HandleConfirmed(result.transactionId);
    }
    m_disagreements.HandleEnded({round, number, attempts.count, client, operation}, result);
    // A client that has given up has not heard of the conflict.
    const auto found = m_found.extract(result.transactionId);
    if (!found || result.committed.IsStrictlyNegative())
    {
        return;
    }
    const auto& [channel, conflict] = found.mapped();
    ConflictRow row;
    row.time = result.ended;
    row.round = round;
    row.id = number;
    row.attempt = attempts.count;
    row.client = client;
    row.operation = operation;
    row.block = result.block;
    row.code = result.code;
    AddConflict(row, channel, conflict);
}

void
LedgerRecorder::AddConflict(ConflictRow& row,
                            const std::string& channel,
                            const ReadConflict& conflict)
{
    row.run = m_run;
    row.channel = channel;
    row.key = SpellKey(conflict.collection.empty() ? conflict.key
                                                   : NamePrivateKey(channel, conflict.key));
    row.collection = conflict.collection;
    row.rangeEnd = SpellKey(conflict.rangeEnd.value_or(""));
    if (m_isGuest) // real programs choose keys
    {
        row.key = GuardCell("key", row.key);
        row.rangeEnd = GuardCell("key", row.rangeEnd);
    }
    row.changedIn = conflict.isWithinBlock ? "same-block" : "earlier-block";
    AddRow(m_conflicts, row);
}

void
LedgerRecorder::RecordGuests(const std::string& peer,
                             const std::string& channel,
                             const SharedBytes& bytes)
{
    constexpr std::size_t LONGEST = 200; // [B] shown of a name
    fabric::Block block;
    block.ParseFromString(bytes.ToString());
    const auto& codes = block.metadata().metadata(fabric::TRANSACTIONS_FILTER);
    for (int i = 0; i < block.data().data_size(); ++i)
    {
        const auto verdict = static_cast<fabric::TxValidationCode>(static_cast<uint8_t>(codes[i]));
        if (verdict == fabric::VALID)
        {
            continue;
        }
        const RecordedCall call(block.data().data(i));
        if (!call.creator || !m_isGuest(*call.creator))
        {
            continue;
        }
        const std::string code = fabric::TxValidationCode_Name(verdict);
        const auto client = SpellExcerpt(call.creator->GetCommonName(), 0, LONGEST);
        const auto function = SpellExcerpt(call.function, 0, LONGEST);
        m_events.Add(peer,
                     "guest-invalid",
                     Format("{} block {}: {} in {} by {}",
                            channel,
                            block.header().number(),
                            code,
                            function,
                            client),
                     EventFields().Channel(channel).Code(code));
        if (const auto found = m_found.extract(call.id))
        {
            ConflictRow row;
            row.time = Simulator::Now();
            row.round = "guests";
            row.id = i;
            row.attempt = 1;
            row.client = client;
            row.operation = function;
            row.block = block.header().number();
            row.code = code;
            AddConflict(row, channel, found.mapped().second);
        }
    }
}

void
LedgerRecorder::HandleRoundEnded(const std::string& label)
{
    m_failures[label].Record(label, m_events);
}

void
LedgerRecorder::HandleCrash(const std::string& node, bool isStop)
{
    m_unconfirmed.HandleCrash(node, isStop);
    m_blocks.HandleCrash(node, isStop);
}

void
LedgerRecorder::Write(const std::string& folder, bool hasFaults) const
{
    m_transactions.Write(folder + "/transactions.csv");
    m_blocks.Write(folder);
    m_conflicts.Write(folder + "/conflicts.csv");
    m_disagreements.MakeTable().Write(folder + "/disagreements.csv");
    if (hasFaults || m_unconfirmed.HasFailures())
    {
        m_unconfirmed.MakeTable().Write(folder + "/unconfirmed.csv");
    }
}

const CsvTable&
LedgerRecorder::GetTransactions() const
{
    return m_transactions;
}

const BlockRecorder&
LedgerRecorder::GetBlocks() const
{
    return m_blocks;
}

std::string
LedgerRecorder::NamePrivateKey(const std::string& channel, const std::string& hash) const
{
    for (const auto* peer : m_peers)
    {
        if (const auto* key = peer->FindPrivateKey(channel, hash))
        {
            return *key;
        }
    }
    return "sha256:" + SharedBytes(hash).ToHex();
}

void
LedgerRecorder::WatchPeer(Ptr<FabricPeer> peer, const std::string& name)
{
    // The peer outlives its trace sources.
    FabricPeer* const ledgers = PeekPointer(peer);
    m_peers.push_back(ledgers);
    peer->TraceConnectWithoutContext(
        "BlockCommitted",
        MakeSink<Text, uint64_t, uint32_t, uint32_t>(
            [this, ledgers, name](Text channel,
                                  uint64_t number,
                                  uint32_t transactions,
                                  uint32_t valid) {
                if (m_isGuest && valid < transactions && m_withGuests.emplace(channel, number).second)
                {
                    RecordGuests(name, channel, ledgers->GetLedger(channel).GetBlock(number));
                }
            }));
    peer->TraceConnectWithoutContext(
        "ConflictsFound",
        MakeSink<Text, uint64_t, const std::vector<ReadConflict>&>(
            [this](Text channel, uint64_t number, const std::vector<ReadConflict>& conflicts) {
                if (m_withConflicts.emplace(channel, number).second)
                {
                    for (const auto& conflict : conflicts)
                    {
                        m_found[conflict.transactionId] = {channel, conflict};
                    }
                }
            }));
    peer->TraceConnectWithoutContext(
        "ProposalExecuted",
        MakeSink<const ProposalExecution&>([this, name](const ProposalExecution& execution) {
            m_disagreements.HandleExecuted(name, execution);
        }));
}

} // namespace iotledger
} // namespace ns3
