/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "disagreement-recorder.h"

#include "cell-spelling.h"
#include "fabric-rows.h"

#include "ns3/fabric-client.h"
#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

/// [s] Four times the default of peer.gateway.endorsementTimeout (core.yaml), after which a gateway
/// asks another peer.
constexpr int KEEP_EXECUTION{120};

constexpr std::size_t MOST_NAME_BYTES{200}; //!< [B] shown of a key or a name
constexpr std::size_t MOST_VALUE_BYTES{80}; //!< [B] shown of a value
constexpr std::size_t CONTEXT_BYTES{20};    //!< [B] shown before the first byte that differs

} // namespace

DisagreementRecorder::DisagreementRecorder(uint64_t run)
    : m_run(run)
{
}

void
DisagreementRecorder::HandleExecuted(const std::string& peer, const ProposalExecution& execution)
{
    const auto now = Simulator::Now();
    while (!m_arrivals.empty() && (m_first.count(m_arrivals.front().second) == 0 ||
                                   (now - m_arrivals.front().first).GetSeconds() > KEEP_EXECUTION))
    {
        m_first.erase(m_arrivals.front().second);
        m_arrivals.pop_front();
    }
    const auto [entry, isFirst] = m_first.try_emplace(execution.transactionId);
    auto& first = entry->second;
    if (isFirst)
    {
        m_arrivals.emplace_back(now, execution.transactionId);
    }
    if (isFirst || first.peer == peer) // a program may send the same proposal again
    {
        first = {peer, execution};
    }
    else if (first.execution.payload != execution.payload)
    {
        Add(first, peer, execution);
    }
}

void
DisagreementRecorder::Add(const First& first,
                          const std::string& peer,
                          const ProposalExecution& execution)
{
    const auto spell = [](const std::string& name) {
        return SpellExcerpt(name, 0, MOST_NAME_BYTES);
    };
    auto difference = ExecutionDifference::Find(first.execution, execution);
    auto& value = difference.value;
    auto& other = difference.otherValue;
    const auto same = static_cast<std::size_t>(
        std::mismatch(value.begin(), value.end(), other.begin(), other.end()).first -
        value.begin());
    const bool isLong = std::max(value.size(), other.size()) > MOST_VALUE_BYTES;
    const auto start = isLong && same > CONTEXT_BYTES ? same - CONTEXT_BYTES : 0;
    value = SpellExcerpt(value, start, MOST_VALUE_BYTES);
    other = SpellExcerpt(other, start, MOST_VALUE_BYTES);
    difference.key = spell(difference.key);
    difference.collection = spell(difference.collection);
    m_open.emplace(execution.transactionId, m_found.size());
    m_found.push_back({Simulator::Now(),
                       execution.channel,
                       execution.transactionId,
                       execution.chaincode,
                       execution.arguments.empty() ? "" : spell(execution.arguments.front()),
                       {first.peer, first.execution.height},
                       {peer, execution.height},
                       std::move(difference),
                       {},
                       {}});
}

void
DisagreementRecorder::HandleEnded(const Attempt& attempt, const TransactionResult& result)
{
    m_first.erase(result.transactionId);
    while (const auto open = m_open.extract(result.transactionId))
    {
        m_found[open.mapped()].attempt = attempt;
        m_found[open.mapped()].code = result.code;
    }
}

CsvTable
DisagreementRecorder::MakeTable() const
{
    auto table = MakeCsvTable(DisagreementRow::Describe());
    for (const auto& found : m_found)
    {
        const auto& difference = found.difference;
        DisagreementRow row;
        row.run = m_run;
        row.time = found.time;
        row.round = found.attempt.round;
        if (found.attempt.number > 0)
        {
            row.id = found.attempt.id;
            row.attempt = found.attempt.number;
        }
        row.client = found.attempt.client;
        row.operation = found.attempt.operation;
        row.code = found.code;
        row.transaction = found.transactionId;
        row.channel = found.channel;
        row.chaincode = found.chaincode;
        row.function = found.function;
        row.cause = difference.cause;
        row.difference = difference.what;
        row.owner = difference.chaincode;
        row.collection = difference.collection;
        row.key = difference.key;
        row.peer = found.peer.first;
        row.height = found.peer.second;
        row.value = difference.value;
        row.otherPeer = found.otherPeer.first;
        row.otherHeight = found.otherPeer.second;
        row.otherValue = difference.otherValue;
        row.differences = difference.count;
        AddRow(table, row);
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
