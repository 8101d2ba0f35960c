/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_EVENTS_H
#define LEDGER_EVENTS_H

namespace ns3
{
namespace iotledger
{

class EventLog;
class FabricNetwork;

/**
 * @ingroup iot-ledger
 * @brief Writes to the event log what orderers and peers report: complaints, refusals, halts and
 * missing private data. BlockRecorder writes the elections.
 * @param events outlives the run
 */
void RecordLedgerEvents(const FabricNetwork& network, EventLog& events);

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_EVENTS_H */
