/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef START_DATE_H
#define START_DATE_H

#include <cstdint>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// @return `fabric.startDate` [s] since 1970-01-01 UTC. Internal. @throws ScenarioError
int64_t ReadStartDate(const ScenarioPoint& scenario);

} // namespace iotledger
} // namespace ns3

#endif /* START_DATE_H */
