/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OUTAGE_OMISSIONS_H
#define OUTAGE_OMISSIONS_H

namespace ns3
{
namespace iotledger
{

class OmissionList;
class ScenarioPoint;

/// Warns of the omissions that matter when a scenario's nodes crash, stop or lose their links.
/// Internal.
void CheckOutageOmissions(const ScenarioPoint& point, OmissionList& omissions);

} // namespace iotledger
} // namespace ns3

#endif // OUTAGE_OMISSIONS_H
