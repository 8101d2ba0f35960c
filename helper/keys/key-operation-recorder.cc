/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-operation-recorder.h"

#include "ns3/key-verification-rows.h"

namespace ns3
{
namespace iotledger
{

KeyOperationRecorder::KeyOperationRecorder(uint64_t run, KeyOperationTracker& tracker)
    : m_run(run),
      m_table(MakeCsvTable(OperationRow::Describe()))
{
    tracker.Listen([this](const KeyOperation& operation) { Write(operation); });
}

const CsvTable&
KeyOperationRecorder::GetTable() const
{
    return m_table;
}

void
KeyOperationRecorder::Write(const KeyOperation& operation)
{
    const auto parts = operation.GetParts();
    OperationRow row;
    row.run = m_run;
    row.protocol = operation.target.IsDevice() ? "mtp" : "sscp";
    row.operation = operation.operation;
    row.id = operation.id;
    row.source = operation.sourceName;
    row.target = operation.targetName;
    row.devices = operation.devices;
    row.start = operation.start;
    row.end = operation.end;
    row.latency = operation.end - operation.start;
    row.outcome = operation.outcome;
    row.keygen = parts.keygen;
    row.crypto = parts.crypto;
    row.network = parts.network;
    row.broker = parts.broker;
    row.device = parts.device;
    row.replies = operation.replies;
    row.mismatches = operation.mismatches;
    row.bytes = operation.bytes;
    row.queue = parts.queue;
    AddRow(m_table, row);
}

} // namespace iotledger
} // namespace ns3
