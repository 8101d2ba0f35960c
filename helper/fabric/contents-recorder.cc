/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "contents-recorder.h"

#include "cell-spelling.h"
#include "fabric-rows.h"
#include "ledger-reader.h"

#include "ns3/diagnostic-code.h"
#include "ns3/fabric-client.h"
#include "ns3/scenario-error.h"
#include "ns3/scenario-quantity.h"
#include "ns3/text-format.h"

namespace ns3
{
namespace iotledger
{

ContentsRecorder::ContentsRecorder(uint64_t run, uint64_t limit)
    : m_run(run),
      m_limit(limit),
      m_state(StateRow::Describe(), limit),
      m_responses(ResponseRow::Describe(), limit),
      m_events(ChaincodeEventRow::Describe(), limit)
{
}

void
ContentsRecorder::HandleEnded(const std::string& round,
                              uint64_t number,
                              const std::string& client,
                              const TransactionResult& result)
{
    if (m_responses.IsTooLarge())
    {
        return;
    }
    std::vector<std::string> arguments;
    for (std::size_t i = 1; i < result.arguments.size(); ++i)
    {
        arguments.push_back(result.arguments[i].ToString());
    }
    ResponseRow row;
    row.run = m_run;
    row.round = round;
    row.id = number;
    row.client = client;
    row.channel = result.channel;
    row.chaincode = SpellCell(result.chaincode);
    row.function = result.arguments.empty() ? "" : SpellCell(result.arguments.front().ToString());
    row.arguments = SpellList(arguments);
    row.code = result.code;
    row.payload = SpellCell(result.payload.ToString());
    row.error = SpellCell(result.error);
    row.transaction = result.transactionId;
    m_responses.Add(&row);
}

void
ContentsRecorder::ReadLedgers(const FabricNetwork& network, const std::string& channel)
{
    const LedgerReader reader(network, channel, m_run);
    reader.AddState(m_state);
    reader.AddEvents(m_events);
}

void
ContentsRecorder::AddWarnings(std::vector<Diagnostic>& warnings) const
{
    for (const auto* table : {&m_state, &m_responses, &m_events})
    {
        if (table->IsTooLarge())
        {
            auto warning =
                Diagnostic::Because(DiagnosticCode::LARGE_TABLE,
                                    {},
                                    "results.ledgerContentsLimit",
                                    Format("{}.csv was not written, because it would exceed {}",
                                           table->GetName(),
                                           quantity::FormatSize(m_limit)),
                                    "raise the limit, or shorten the load");
            warning.value = table->GetName();
            warnings.push_back(warning);
        }
    }
}

void
ContentsRecorder::Write(const std::string& folder) const
{
    for (const auto* table : {&m_state, &m_responses, &m_events})
    {
        table->Write(folder);
    }
}

} // namespace iotledger
} // namespace ns3
