/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_WAITS_H
#define LEDGER_WAITS_H

#include "ns3/fabric-network.h"
#include "ns3/wait-recorder.h"

namespace ns3
{
namespace iotledger
{

/// Declares the queues of all orderers and peers, with their keys. @ingroup iot-ledger
void WatchLedgerWaits(WaitRecorder& waits, const FabricNetwork& network);

} // namespace iotledger
} // namespace ns3

#endif // LEDGER_WAITS_H
