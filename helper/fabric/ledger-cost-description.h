/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_COST_DESCRIPTION_H
#define LEDGER_COST_DESCRIPTION_H

namespace ns3
{
namespace iotledger
{

class NetworkDescription;
class ScenarioPoint;
struct CostDescription;

/// Does Section::DescribeCosts for the sections `fabric` and `workload`. Internal.
void DescribeLedgerCosts(const ScenarioPoint& point,
                         const NetworkDescription& network,
                         CostDescription& costs);

} // namespace iotledger
} // namespace ns3

#endif // LEDGER_COST_DESCRIPTION_H
