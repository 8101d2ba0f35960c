/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MOSQUITTO_KEYS_H
#define MOSQUITTO_KEYS_H

#include "ns3/section-description.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return the keys that say how a mosquitto.conf is read. @ingroup iot-ledger
std::vector<ScenarioKey> DescribeMosquittoKeys();

} // namespace iotledger
} // namespace ns3

#endif // MOSQUITTO_KEYS_H
