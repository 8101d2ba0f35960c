/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERER_CONTEXT_H
#define ORDERER_CONTEXT_H

#include "ns3/block-cut-rule.h"
#include "ns3/consenter-support.h"
#include "ns3/default-epoch.h"
#include "ns3/fabric-environment.h"
#include "ns3/fabric-orderer-costs.h"
#include "ns3/fabric-release.h"
#include "ns3/orderer-lie.h"
#include "ns3/random-variable-stream.h"
#include "ns3/simulator.h"

#include <cstdint>
#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/// @brief What all parts of one orderer share. Internal.
struct OrdererContext
{
    FabricEnvironment environment;
    const FabricRelease* release{&FabricRelease::Get("2.4")};
    Ptr<FabricOrdererCosts> costs;
    Ptr<UniformRandomVariable> random;
    int64_t connectionStream{-1};     //!< first random stream of its connections; -1: not pinned
    int64_t epoch{DEFAULT_EPOCH};     //!< simulated time zero [s] since 1970-01-01 UTC
    OrdererLie lie{OrdererLie::NONE}; //!< that it tells at present
    std::map<std::string, ConsenterSupport::Maker> consensuses{}; //!< the user's, by orderer type
    BlockCutRule::Maker makeCutRule{}; //!< null: Fabric's rule applies
    /// The keys of other compromised orderers, by their names.
    std::map<std::string, std::shared_ptr<const FabricSigner>> accomplices{};

    /// @return now, since 1970-01-01 UTC.
    Time GetClock() const
    {
        return Seconds(epoch) + Simulator::Now();
    }

    /// @return now [s], since 1970-01-01 UTC.
    int64_t GetEpoch() const
    {
        return epoch + static_cast<int64_t>(Simulator::Now().GetSeconds());
    }
};

} // namespace iotledger
} // namespace ns3

#endif /* ORDERER_CONTEXT_H */
