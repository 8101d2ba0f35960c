/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_KEYS_H
#define FABRIC_KEYS_H

#include "ns3/scenario-parts.h"

namespace ns3
{
namespace iotledger
{

constexpr uint32_t MOST_ORGANIZATIONS = 1000; //!< each has a peer at least
constexpr uint32_t MOST_PEERS = 5000;         //!< of all organizations together

SectionDescription DescribeFabric(); //!< @ingroup iot-ledger

/// @return whether a section calls the IoT service platform's chaincode. @ingroup iot-ledger
bool NeedsPlatformChaincode(const ScenarioParts& parts);

} // namespace iotledger
} // namespace ns3

#endif // FABRIC_KEYS_H
