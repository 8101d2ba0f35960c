/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BRIDGE_KEYS_H
#define BRIDGE_KEYS_H

#include "ns3/section-description.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return the keys of `mqtt.bridge` and `mqtt.bridges`. @ingroup iot-ledger
std::vector<ScenarioKey> DescribeBridgeKeys();

} // namespace iotledger
} // namespace ns3

#endif // BRIDGE_KEYS_H
