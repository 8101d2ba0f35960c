/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLATFORM_CHAINCODE_H
#define PLATFORM_CHAINCODE_H

#include "ns3/library-component.h"

#include <memory>

namespace ns3
{
namespace iotledger
{

class Chaincode;

/// Makes an IotServicePlatform. Internal.
inline constexpr ComponentFunction<std::shared_ptr<Chaincode>()> MAKE_PLATFORM_CHAINCODE{
    "contracts",
    "MAKE_PLATFORM_CHAINCODE"};

} // namespace iotledger
} // namespace ns3

#endif // PLATFORM_CHAINCODE_H
