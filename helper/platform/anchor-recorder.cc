/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "anchor-recorder.h"

#include "fabric-peer.pb.h"

#include "ns3/fabric-ledger.h"
#include "ns3/fabric-network.h"
#include "ns3/ledger-part.h"
#include "ns3/simulation.h"
#include "ns3/traffic-rows.h"

#include <tuple>
#include <utility>

namespace ns3
{
namespace iotledger
{
namespace
{

const PartMaker ANCHORS_PART("anchors", [](Simulation& simulation) {
    simulation.Add<AnchorRecorder>(simulation.Find<LedgerPart>()->GetNetwork());
});

} // namespace

void
Anchor::SetFate(MessageFate fate)
{
    outcome = fate.GetOutcomeName();
    cause = fate.GetCauseName();
}

AnchorRecorder::AnchorRecorder(SharedNetwork& network, const FabricNetwork& fabric)
    : m_run(network.run),
      m_fabric(fabric)
{
}

Anchor&
AnchorRecorder::Add(Anchor anchor)
{
    return m_anchors.emplace_back(std::move(anchor));
}

uint64_t
AnchorRecorder::AddTransaction()
{
    m_transactions.emplace_back();
    return m_transactions.size() - 1;
}

void
AnchorRecorder::HandleEnded(uint64_t number, AnchorTransaction transaction)
{
    transaction.result.payload = {};
    transaction.result.arguments = {};
    m_transactions[number] = std::move(transaction);
}

void
AnchorRecorder::Write(const std::string& folder) const
{
    auto table = MakeCsvTable(AnchorRow::Describe());
    for (const auto& anchor : m_anchors)
    {
        AddRow(table, MakeRow(anchor));
    }
    table.Write(folder + "/anchors.csv");
}

AnchorRow
AnchorRecorder::MakeRow(const Anchor& anchor) const
{
    AnchorRow row;
    row.run = m_run;
    row.publisher = anchor.publisher;
    row.role = anchor.role;
    row.reading = anchor.reading;
    row.topic = anchor.topic;
    row.subscriber = anchor.subscriber;
    row.sent = anchor.sent;
    row.verified = TimeCell::IfReached(anchor.verified);
    row.published = TimeCell::IfReached(anchor.published);
    row.arrived = TimeCell::IfReached(anchor.arrived);
    row.forwarded = TimeCell::IfReached(anchor.forwarded);
    row.received = TimeCell::IfReached(anchor.received);
    row.decrypted = TimeCell::IfReached(anchor.decrypted);
    const auto* transaction = FindBest(anchor);
    if (!transaction)
    {
        row.outcome = anchor.outcome;
        row.cause = anchor.cause;
        return row;
    }
    const auto& result = transaction->result;
    row.subscriber = transaction->client;
    row.round = transaction->round;
    row.transaction = transaction->index;
    row.submitted = TimeCell::IfReached(result.submitted);
    row.endorsed = TimeCell::IfReached(result.endorsed);
    row.ordered = TimeCell::IfReached(result.ordered);
    row.committed = TimeCell::IfReached(result.committed);
    if (result.IsSuccess())
    {
        row.latency = TimeCell::Between(anchor.sent, result.committed);
    }
    SetOutcome(row, result);
    return row;
}

const AnchorTransaction*
AnchorRecorder::FindBest(const Anchor& anchor) const
{
    const auto rank = [this](const TransactionResult& result) {
        return std::tuple(!result.IsSuccess(),
                          FindValidation(result) != "VALID",
                          !result.IsInFlight(),
                          result.ended);
    };
    const AnchorTransaction* best = nullptr;
    for (const uint64_t number : anchor.transactions)
    {
        const auto& other = m_transactions[number];
        if (!other.client.empty() && (!best || rank(other.result) < rank(best->result)))
        {
            best = &other;
        }
    }
    return best;
}

void
AnchorRecorder::SetOutcome(AnchorRow& row, const TransactionResult& result) const
{
    if (result.IsSuccess() || result.IsInFlight())
    {
        row.outcome = result.IsSuccess() ? "ok" : "in-flight";
        return;
    }
    const auto validation =
        result.committed.IsStrictlyNegative() ? FindValidation(result) : result.code;
    row.outcome = validation.empty() ? "failed" : validation == "VALID" ? "unconfirmed" : "invalid";
    row.cause = row.outcome == "invalid" ? validation : result.code;
}

std::string
AnchorRecorder::FindValidation(const TransactionResult& result) const
{
    std::string code;
    for (const auto& peer : m_fabric.GetPeers(result.channel))
    {
        // After a fork, peers may disagree. One valid copy counts, as in unconfirmed.csv.
        const auto found = peer->GetLedger(result.channel).FindTransaction(result.transactionId);
        if (found && (code.empty() || found->code == fabric::VALID))
        {
            code =
                fabric::TxValidationCode_Name(static_cast<fabric::TxValidationCode>(found->code));
        }
    }
    return code;
}

} // namespace iotledger
} // namespace ns3
