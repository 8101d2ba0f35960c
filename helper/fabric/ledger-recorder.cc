/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ledger-recorder.h"

#include "cell-spelling.h"
#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"

#include "ns3/cause-code.h"
#include "ns3/event-log.h"
#include "ns3/fabric-ledger.h"
#include "ns3/fabric-rows.h"
#include "ns3/remote-error.h"
#include "ns3/simulator.h"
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
      m_decisions(MakeCsvTable(DecisionRow::Describe())),
      m_disagreements(run),
      m_unconfirmed(run)
{
}

void
LedgerRecorder::Watch(const FabricNetwork& network)
{
    m_unconfirmed.Watch(network);
    for (std::size_t i = 0; i < network.GetOrderers().size(); ++i)
    {
        WatchOrderer(network.GetOrderers()[i], network.GetParticipants()[i].environment.name);
    }
    for (const auto& peer : network.GetPeers())
    {
        WatchPeer(peer, peer->GetEnvironment().name);
        WatchPrivateData(peer, peer->GetEnvironment().name);
    }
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
    AddAttempt(attempts, round, number, client, operation, result);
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
    AddRow(m_transactions, row);
    if (!result.IsSuccess())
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
                     channel + " block " + std::to_string(block.header().number()) + ": " + code +
                         " in " + function + " by " + client,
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
    for (const auto& [channel, leader] : m_leaders)
    {
        if (leader == node)
        {
            m_crashes[channel] = {leader, Simulator::Now(), Time(), isStop};
        }
    }
}

void
LedgerRecorder::Write(const std::string& folder, bool hasFaults) const
{
    m_transactions.Write(folder + "/transactions.csv");
    MakeBlocks().Write(folder + "/blocks.csv");
    if (m_decisions.GetRows() > 0)
    {
        m_decisions.Write(folder + "/decisions.csv");
    }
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

const CsvTable&
LedgerRecorder::GetConflicts() const
{
    return m_conflicts;
}

const CsvTable&
LedgerRecorder::GetDecisions() const
{
    return m_decisions;
}

const DisagreementRecorder&
LedgerRecorder::GetDisagreements() const
{
    return m_disagreements;
}

const UnconfirmedRecorder&
LedgerRecorder::GetUnconfirmed() const
{
    return m_unconfirmed;
}

CsvTable
LedgerRecorder::MakeBlocks() const
{
    auto table = MakeCsvTable(BlockRow::Describe());
    for (const auto& [key, block] : m_blocks)
    {
        BlockRow row;
        row.run = m_run;
        row.channel = key.first;
        row.number = key.second;
        row.reason = block.reason;
        row.transactions = block.transactions;
        row.bytes = block.bytes;
        row.cut = TimeCell::IfReached(block.cut);
        row.agreed = TimeCell::IfReached(block.agreed);
        row.firstCommit = TimeCell::IfReached(block.firstCommit);
        row.lastCommit = TimeCell::IfReached(block.lastCommit);
        if (block.commits > 0)
        {
            row.validation = block.validation / block.commits;
            row.commit = block.commit / block.commits;
        }
        AddRow(table, row);
    }
    return table;
}

LedgerRecorder::BlockTimes
LedgerRecorder::GetBlockTimes(const std::string& channel, uint64_t number) const
{
    const auto block = m_blocks.find({channel, number});
    return block == m_blocks.end() ? BlockTimes()
                                   : BlockTimes{block->second.agreed, block->second.firstCommit};
}

void
LedgerRecorder::WatchOrderer(Ptr<FabricOrderer> orderer, const std::string& name)
{
    orderer->TraceConnectWithoutContext(
        "BlockCut",
        MakeSink<Text, uint64_t, Text, uint32_t, uint64_t>(
            [this,
             name](Text channel, uint64_t number, Text reason, uint32_t transactions, uint64_t) {
                auto& block = m_blocks[{channel, number}];
                if (block.agreed.IsStrictlyNegative()) // else another orderer's cut was agreed on
                {
                    block.leader = name;
                    block.reason = reason;
                    block.transactions = transactions;
                    block.cut = Simulator::Now();
                }
            }));
    orderer->TraceConnectWithoutContext(
        "BlockAgreed",
        MakeSink<Text, uint64_t>([this](Text channel, uint64_t number) {
            auto& block = m_blocks[{channel, number}];
            if (block.agreed.IsStrictlyNegative())
            {
                block.agreed = Simulator::Now();
            }
        }));
    orderer->TraceConnectWithoutContext(
        "ProposalDecided",
        MakeSink<Text, uint64_t, Time>([this, name](Text channel, uint64_t number, Time proposed) {
            DecisionRow row;
            row.run = m_run;
            row.channel = channel;
            row.block = number;
            row.leader = name;
            row.proposed = proposed;
            row.decided = Simulator::Now();
            AddRow(m_decisions, row);
        }));
    orderer->TraceConnectWithoutContext(
        "LeaderElected",
        MakeSink<Text, Text, uint64_t>([this](Text channel, Text leader, uint64_t term) {
            if (term < m_terms[channel])
            {
                return; // a restarted BFT leader believes that it still leads its old view
            }
            if (term > m_terms[channel] && m_lastCommits.count(channel) > 0)
            {
                m_elections.emplace(
                    channel,
                    Interruption{m_leaders[channel], m_lastCommits[channel], Simulator::Now()});
            }
            m_terms[channel] = term;
            m_leaders[channel] = leader;
            m_events.Add(leader,
                         "leader-elected",
                         channel + " term " + std::to_string(term),
                         EventFields().Channel(channel));
        }));
    orderer->TraceConnectWithoutContext(
        "MessagesLost",
        MakeSink<Text, uint64_t>([this, name](Text channel, uint64_t count) {
            m_events.Add(name,
                         "messages-lost",
                         channel + " " + std::to_string(count) + " acknowledged, not ordered",
                         EventFields().Channel(channel).Count(count));
        }));
    orderer->TraceConnectWithoutContext(
        "ConsensusEvent",
        MakeSink<Text, Text, uint64_t, Text>(
            [this, name](Text channel, Text event, uint64_t number, Text cause) {
                RecordConsensusEvent(name, channel, event, number, cause);
            }));
}

void
LedgerRecorder::RecordConsensusEvent(const std::string& orderer,
                                     const std::string& channel,
                                     const std::string& event,
                                     uint64_t number,
                                     const std::string& cause)
{
    const auto text = std::to_string(number);
    auto fields = EventFields().Channel(channel);
    if (event == "complaint")
    {
        m_events.Add(orderer,
                     "complaint",
                     channel + " asks for view " + text + ": " + cause,
                     fields.Cause(ReadRemoteError(cause).cause, cause));
    }
    else if (event == "stepped-down")
    {
        m_events.Add(orderer, "leader-stepped-down", channel + " term " + text, fields);
    }
    else if (event == "caught-up")
    {
        m_events.Add(orderer,
                     "caught-up",
                     channel + " blocks fetched: " + text,
                     fields.Count(number));
    }
    else if (event == "pool-full")
    {
        m_events.Add(orderer, "pool-full", channel + " requests in the pool: " + text, fields);
    }
    else if (event == "halted")
    {
        m_events.Add(orderer,
                     "halted",
                     channel + " block " + text + ": " + cause,
                     fields.Cause(cause));
    }
}

void
LedgerRecorder::WatchPrivateData(Ptr<FabricPeer> peer, const std::string& name)
{
    m_peers.push_back(PeekPointer(peer));
    peer->TraceConnectWithoutContext(
        "PrivateDataAwaited",
        MakeSink<Text, uint64_t, uint32_t, Time>(
            [this, name](Text channel, uint64_t block, uint32_t missing, Time waited) {
                auto detail = channel + " block " + std::to_string(block) + " waited " +
                              std::to_string(waited.GetSeconds()) + " s for private data";
                if (missing == 0)
                {
                    m_events.Add(name,
                                 "private-data-late",
                                 detail,
                                 EventFields().Channel(channel).Duration(waited));
                    return;
                }
                m_events.Add(name,
                             "private-data-missing",
                             detail + "; write sets still missing: " + std::to_string(missing),
                             EventFields().Channel(channel).Count(missing).Duration(waited));
            }));
    peer->TraceConnectWithoutContext(
        "PrivateDataReconciled",
        MakeSink<Text, uint32_t>([this, name](Text channel, uint32_t count) {
            m_events.Add(name,
                         "private-data-reconciled",
                         channel + " write sets fetched: " + std::to_string(count),
                         EventFields().Channel(channel).Count(count));
        }));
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
LedgerRecorder::RecordResumption(const std::string& channel, uint64_t number)
{
    const auto& block = m_blocks[{channel, number}];
    const auto crash = m_crashes.find(channel);
    const auto election = m_elections.find(channel);
    const auto record = [&](const std::string& node, Time since, const std::string& what) {
        m_events.Add(node,
                     "commits-resumed",
                     channel + " block " + std::to_string(number) + ", " +
                         std::to_string((block.firstCommit - since).GetSeconds()) + " s after " +
                         what,
                     EventFields().Channel(channel).Duration(block.firstCommit - since));
        m_crashes.erase(channel);
        m_elections.erase(channel);
    };
    if (block.leader.empty())
    {
        return;
    }
    m_lastCommits[channel] = block.firstCommit;
    if (crash != m_crashes.end())
    {
        if (block.cut >= crash->second.since) // else the crash has not kept it back
        {
            record(block.leader,
                   crash->second.since,
                   (crash->second.isStop ? "the stop of " : "the crash of ") +
                       crash->second.leader);
        }
    }
    // A new leader first has the blocks agreed on that its predecessor has cut.
    else if (election != m_elections.end() && block.agreed >= election->second.elected)
    {
        record(m_leaders[channel],
               election->second.since,
               "the last of " + election->second.leader);
    }
}

void
LedgerRecorder::WatchPeer(Ptr<FabricPeer> peer, const std::string& name)
{
    // The peer outlives its trace sources.
    FabricPeer* const ledgers = PeekPointer(peer);
    peer->TraceConnectWithoutContext(
        "BlockCommitted",
        MakeSink<Text, uint64_t, uint32_t, uint32_t>(
            [this, ledgers, name](Text channel,
                                  uint64_t number,
                                  uint32_t transactions,
                                  uint32_t valid) {
                auto& block = m_blocks[{channel, number}];
                if (block.firstCommit.IsStrictlyNegative())
                {
                    block.firstCommit = Simulator::Now();
                    block.transactions = transactions;
                    block.bytes = ledgers->GetLedger(channel).GetBlock(number).GetSize();
                    RecordResumption(channel, number);
                    if (m_isGuest && valid < transactions)
                    {
                        RecordGuests(name, channel, ledgers->GetLedger(channel).GetBlock(number));
                    }
                }
                block.lastCommit = Simulator::Now();
            }));
    peer->TraceConnectWithoutContext(
        "BlockTimed",
        MakeSink<Text, uint64_t, uint32_t, Time, Time>(
            [this](Text channel, uint64_t number, uint32_t, Time validation, Time commit) {
                auto& block = m_blocks[{channel, number}];
                ++block.commits;
                block.validation += validation;
                block.commit += commit;
            }));
    peer->TraceConnectWithoutContext(
        "ConflictsFound",
        MakeSink<Text, uint64_t, const std::vector<ReadConflict>&>(
            [this](Text channel, uint64_t number, const std::vector<ReadConflict>& conflicts) {
                if (!std::exchange(m_blocks[{channel, number}].hasConflicts, true))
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
    peer->TraceConnectWithoutContext(
        "TransactionRejected",
        MakeSink<Text, uint64_t, Text, uint8_t>(
            [this, name](Text channel, uint64_t number, Text, uint8_t code) {
                // Honest clients meet read conflicts, too: conflicts.csv has them.
                if (code != fabric::MVCC_READ_CONFLICT && code != fabric::PHANTOM_READ_CONFLICT)
                {
                    const std::string reason =
                        fabric::TxValidationCode_Name(static_cast<fabric::TxValidationCode>(code));
                    m_events.Add(name,
                                 "rejected",
                                 channel + " block " + std::to_string(number) + ": " + reason,
                                 EventFields().Channel(channel).Code(reason));
                }
            }));
    peer->TraceConnectWithoutContext(
        "ProposalRefused",
        MakeSink<Text, Text, Text>([this, name](Text channel, Text, Text reason) {
            // A real program may name any channel, also one that looks like a formula.
            m_events.Add(name,
                         "refused",
                         "channel " + channel + ": " + reason,
                         EventFields().Channel(channel).Cause(reason));
        }));
    peer->TraceConnectWithoutContext(
        "CensorshipSuspected",
        MakeSink<Text, Text, uint64_t, Time>(
            [this, name](Text channel, Text endpoint, uint64_t number, Time waited) {
                const auto orderer = endpoint.substr(0, endpoint.rfind(':'));
                m_events.Add(name,
                             "censorship-suspected",
                             channel + " block " + std::to_string(number) + " has not come from " +
                                 orderer,
                             EventFields().Channel(channel).Peer(orderer).Duration(waited));
            }));
    peer->TraceConnectWithoutContext(
        "Halted",
        MakeSink<const PeerHalt&>([this, name](const PeerHalt& halt) {
            constexpr std::size_t LONGEST = 300; // [B] a chaincode has chosen the key
            const auto reason = DescribeCause(halt.cause, QuoteText(halt.detail, LONGEST));
            m_events.Add(name,
                         halt.isPanic ? "peer-panicked" : "commits-aborted",
                         halt.channel + " block " + std::to_string(halt.block) + ": " + reason,
                         EventFields().Channel(halt.channel).Cause(halt.cause, reason));
        }));
    peer->TraceConnectWithoutContext(
        "BlockRefused",
        MakeSink<Text, uint64_t, Text>([this, name](Text channel, uint64_t number, Text reason) {
            m_events.Add(name,
                         "refused",
                         channel + " block " + std::to_string(number) + ": " + reason,
                         EventFields().Channel(channel).Cause(reason));
        }));
}

} // namespace iotledger
} // namespace ns3
