/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OWN_CONSENSUS_H
#define OWN_CONSENSUS_H

#include "ns3/own-parts.h"

#include <memory>

namespace ns3
{
namespace iotledger
{

class ConsensusChain;
class ConsenterSupport;

/// Made for each orderer and channel, each time the orderer starts. A scenario selects it with
/// `fabric.OrdererType`. examples/own-consensus.cc has one. @ingroup iot-ledger
inline constexpr OwnKind<std::unique_ptr<ConsensusChain>, ConsenterSupport&> OWN_CONSENSUS{
    "consensus"};

} // namespace iotledger
} // namespace ns3

#endif /* OWN_CONSENSUS_H */
