/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "unconfirmed-recorder.h"

#include "fabric-peer.pb.h"

#include "ns3/fabric-ledger.h"
#include "ns3/fabric-rows.h"

#include <algorithm>
#include <map>

namespace ns3
{
namespace iotledger
{

UnconfirmedRecorder::UnconfirmedRecorder(uint64_t run)
    : m_run(run)
{
}

void
UnconfirmedRecorder::Watch(const FabricNetwork& network)
{
    for (std::size_t i = 0; i < network.GetOrderers().size(); ++i)
    {
        m_losses.Watch(*network.GetOrderers()[i], network.GetParticipants()[i].environment.name);
    }
    for (const auto& peer : network.GetPeers())
    {
        m_peers.push_back(PeekPointer(peer));
    }
}

void
UnconfirmedRecorder::HandleEnded(const std::string& round,
                                 uint64_t number,
                                 const std::string& client,
                                 const TransactionResult& result)
{
    if (!result.isReadOnly && !result.endorsed.IsStrictlyNegative() &&
        result.committed.IsStrictlyNegative())
    {
        m_transactions.push_back({round, number, client, result});
        m_transactions.back().result.payload = {};
        m_transactions.back().result.arguments.clear();
    }
}

void
UnconfirmedRecorder::HandleConfirmed(const std::string& transactionId)
{
    m_losses.Forget(transactionId);
}

void
UnconfirmedRecorder::HandleCrash(const std::string& node, bool isStop)
{
    m_losses.HandleCrash(node, isStop);
}

bool
UnconfirmedRecorder::HasFailures() const
{
    return std::any_of(m_transactions.begin(), m_transactions.end(), [](const auto& transaction) {
        return !transaction.result.IsInFlight();
    });
}

CsvTable
UnconfirmedRecorder::MakeTable() const
{
    std::map<std::string, std::vector<const FabricLedger*>> ledgers; // by channel
    for (const auto* peer : m_peers)
    {
        for (const auto& channel : peer->GetChannels())
        {
            ledgers[channel].push_back(&peer->GetLedger(channel));
        }
    }
    std::map<std::string, std::map<std::string, uint64_t>> undelivered; // by channel and ID
    for (const auto& [channel, copies] : ledgers)
    {
        uint64_t height = UINT64_MAX;
        for (const auto* ledger : copies)
        {
            height = std::min<uint64_t>(height, ledger->GetHeight());
        }
        undelivered[channel] = m_losses.ListOrdered(channel, height);
    }
    auto table = MakeCsvTable(UnconfirmedRow::Describe());
    for (const auto& transaction : m_transactions)
    {
        const auto& result = transaction.result;
        UnconfirmedRow row;
        row.run = m_run;
        row.round = transaction.round;
        row.id = transaction.number;
        row.client = transaction.client;
        row.channel = result.channel;
        row.endorsed = result.endorsed;
        row.ordered = TimeCell::IfReached(result.ordered);
        row.ended = result.ended;
        row.code = result.code;
        row.outcome = result.IsInFlight()                   ? "pending"
                      : result.ordered.IsStrictlyNegative() ? "refused"
                                                            : "lost";
        for (const auto* ledger : ledgers[result.channel])
        {
            // After a fork, peers may disagree. One valid copy is enough to have an effect.
            const auto found = ledger->FindTransaction(result.transactionId);
            if (found && (!row.block || found->code == fabric::VALID))
            {
                row.outcome = "committed";
                row.block = found->block;
                row.validation = fabric::TxValidationCode_Name(
                    static_cast<fabric::TxValidationCode>(found->code));
            }
        }
        const auto& ordered = undelivered[result.channel];
        if (!row.block && ordered.count(result.transactionId) > 0)
        {
            row.orderedBlock = ordered.at(result.transactionId);
        }
        const auto isCommitting = [&result, &row](const auto* peer) {
            return peer->IsCommitting(result.channel, *row.orderedBlock);
        };
        if (row.outcome == "lost" && row.orderedBlock &&
            std::any_of(m_peers.begin(), m_peers.end(), isCommitting))
        {
            row.outcome = "pending";
        }
        if (row.outcome == "lost")
        {
            const auto loss = row.orderedBlock
                                  ? LossTracker::Loss{"ordered but not delivered", ""}
                                  : m_losses.Explain(result.channel, result.transactionId);
            row.cause = loss.cause;
            row.orderer = loss.orderer;
        }
        AddRow(table, row);
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
