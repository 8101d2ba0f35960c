/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CHAINCODE_PART_H
#define CHAINCODE_PART_H

#include "ns3/fabric-network.h"
#include "ns3/library-component.h"

namespace ns3
{
namespace iotledger
{

class Simulation;

/**
 * Has real processes execute those chaincodes of @p settings that the scenario names by a path or
 * an address. A part of their own builds, starts and stops them, and writes the folder `logs`: what
 * each has printed, and in `functions.json` the real and the simulated time of each function.
 * Internal.
 */
inline constexpr ComponentFunction<void(Simulation& simulation, FabricNetwork::Settings& settings)>
    ADD_CHAINCODE_PART{"ledger-extras", "ADD_CHAINCODE_PART"};

} // namespace iotledger
} // namespace ns3

#endif /* CHAINCODE_PART_H */
