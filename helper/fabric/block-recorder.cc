/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-recorder.h"

#include "ns3/event-log.h"
#include "ns3/fabric-client.h"
#include "ns3/fabric-ledger.h"
#include "ns3/fabric-rows.h"
#include "ns3/simulator.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{

namespace
{

using Text = const std::string&;

} // namespace

BlockRecorder::BlockRecorder(uint64_t run, EventLog& events)
    : m_run(run),
      m_events(events),
      m_decisions(MakeCsvTable(DecisionRow::Describe()))
{
}

void
BlockRecorder::SetNetworkThreshold(double share)
{
    m_threshold = share;
}

void
BlockRecorder::Watch(const FabricNetwork& network)
{
    for (std::size_t i = 0; i < network.GetOrderers().size(); ++i)
    {
        WatchOrderer(network.GetOrderers()[i], network.GetParticipants()[i].environment.name);
    }
    for (const auto& peer : network.GetPeers())
    {
        WatchPeer(peer);
    }
}

void
BlockRecorder::HandleCrash(const std::string& node, bool isStop)
{
    for (const auto& [channel, leader] : m_leaders)
    {
        if (leader == node)
        {
            m_crashes[channel] = {leader, Simulator::Now(), Time(), isStop};
        }
    }
}

void
BlockRecorder::Write(const std::string& folder) const
{
    MakeTable().Write(folder + "/blocks.csv");
    if (m_decisions.GetRows() > 0)
    {
        m_decisions.Write(folder + "/decisions.csv");
    }
}

CsvTable
BlockRecorder::MakeTable() const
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
        row.confirmed = TimeCell::IfReached(FindConfirmation(key.first, key.second, block));
        if (block.commits > 0)
        {
            row.validation = block.validation / block.commits;
            row.commit = block.commit / block.commits;
        }
        AddRow(table, row);
    }
    return table;
}

int64_t
BlockRecorder::CountConfirming(const std::string& channel) const
{
    constexpr double ROUNDING = 1e-9; // 0.07 times 100 is a little above 7
    const auto peers = static_cast<double>(m_peers.at(channel).size());
    return std::max<int64_t>(1, std::llround(std::ceil(m_threshold * peers - ROUNDING)));
}

Time
BlockRecorder::FindConfirmation(const std::string& channel,
                                uint64_t number,
                                const Block& block) const
{
    if (!block.confirmed.IsStrictlyNegative() || block.commits == 0)
    {
        return block.confirmed;
    }
    // A run ends when all ledgers have all blocks, although the last commits may not have ended.
    const auto& peers = m_peers.at(channel);
    const auto hasIt = [&](const auto* peer) {
        return peer->GetLedger(channel).GetHeight() > number;
    };
    const bool isStored =
        std::count_if(peers.begin(), peers.end(), hasIt) >= CountConfirming(channel);
    return isStored ? Simulator::Now() : block.confirmed;
}

BlockRecorder::Times
BlockRecorder::GetTimes(const std::string& channel, uint64_t number) const
{
    const auto block = m_blocks.find({channel, number});
    return block == m_blocks.end() ? Times()
                                   : Times{block->second.agreed, block->second.firstCommit};
}

Time
BlockRecorder::GetQueued(const TransactionResult& result) const
{
    const auto found = m_batchings.find(result.transactionId);
    if (found == m_batchings.end())
    {
        return Seconds(-1);
    }
    const auto& blocks = found->second;
    const bool hasStatus = !result.committed.IsStrictlyNegative();
    const auto block = blocks.find(hasStatus ? result.block : blocks.rbegin()->first);
    return block == blocks.end() ? Seconds(-1) : block->second.queued;
}

void
BlockRecorder::Forget(const std::string& transactionId)
{
    m_batchings.erase(transactionId);
}

void
BlockRecorder::WatchOrderer(Ptr<FabricOrderer> orderer, const std::string& name)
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
        "TransactionBatched",
        MakeSink<Text, uint64_t, Text, Time>(
            [this](Text channel, uint64_t number, Text transactionId, Time queued) {
                // The cut that blocks.csv has counts, and in it the transaction's first copy.
                const Time cut = m_blocks[{channel, number}].cut;
                auto& batching = m_batchings[transactionId][number];
                if (batching.cut != cut)
                {
                    batching = {queued, cut};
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
                         Format("{} term {}", channel, term),
                         EventFields().Channel(channel));
        }));
}

void
BlockRecorder::RecordResumption(const std::string& channel, uint64_t number)
{
    const auto& block = m_blocks[{channel, number}];
    const auto crash = m_crashes.find(channel);
    const auto election = m_elections.find(channel);
    const auto record = [&](const std::string& node, Time since, const std::string& what) {
        m_events.Add(node,
                     "commits-resumed",
                     Format("{} block {}, {:f} s after {}",
                            channel,
                            number,
                            (block.firstCommit - since).GetSeconds(),
                            what),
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
BlockRecorder::WatchPeer(Ptr<FabricPeer> peer)
{
    // The peer outlives its trace sources.
    FabricPeer* const ledgers = PeekPointer(peer);
    for (const auto& channel : peer->GetChannels())
    {
        m_peers[channel].push_back(ledgers);
    }
    peer->TraceConnectWithoutContext(
        "BlockCommitted",
        MakeSink<Text, uint64_t, uint32_t, uint32_t>(
            [this, ledgers](Text channel, uint64_t number, uint32_t transactions, uint32_t) {
                auto& block = m_blocks[{channel, number}];
                if (block.firstCommit.IsStrictlyNegative())
                {
                    block.firstCommit = Simulator::Now();
                    block.transactions = transactions;
                    block.bytes = ledgers->GetLedger(channel).GetBlock(number).GetSize();
                    RecordResumption(channel, number);
                }
                block.lastCommit = Simulator::Now();
            }));
    peer->TraceConnectWithoutContext(
        "BlockTimed",
        MakeSink<Text, uint64_t, uint32_t, Time, Time>(
            [this](Text channel, uint64_t number, uint32_t, Time validation, Time commit) {
                auto& block = m_blocks[{channel, number}];
                if (++block.commits == CountConfirming(channel))
                {
                    block.confirmed = Simulator::Now();
                }
                block.validation += validation;
                block.commit += commit;
            }));
}

} // namespace iotledger
} // namespace ns3
