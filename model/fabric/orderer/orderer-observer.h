/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERER_OBSERVER_H
#define ORDERER_OBSERVER_H

#include "ns3/block-cutter.h"
#include "ns3/nstime.h"
#include "ns3/ordered-block.h"

#include <cstdint>
#include <functional>
#include <string>

namespace ns3
{
namespace iotledger
{

/// @brief Who is told what happens on a channel of an orderer. Internal.
struct OrdererObserver
{
    std::function<void(uint64_t number, const BlockCutter::Batch& batch)> cut;
    std::function<void(uint64_t number)> agreed;
    std::function<void(const OrderedBlock& block)> written;
    std::function<void(uint64_t term)> elected; //!< this orderer
    std::function<void(uint64_t envelopes)> lost;
    std::function<void()> erred;  //!< the channel has no leader any more
    std::function<void()> halted; //!< this orderer is no consenter any more: its chain has ended

    /// See FabricOrderer::ConsensusEventCallback.
    std::function<void(const std::string& event, uint64_t number, const std::string& cause)>
        noticed;

    /// See FabricOrderer::TransactionHandledCallback.
    std::function<void(const SharedBytes& envelope, const char* action)> handled;

    /// See FabricOrderer::ProposalDecidedCallback.
    std::function<void(uint64_t number, Time proposed)> decided;

    /// An envelope is taken up, after it has waited for earlier blocks and for the chain's thread.
    std::function<void(Time forBlocks, Time forThread)> admitted;
};

} // namespace iotledger
} // namespace ns3

#endif /* ORDERER_OBSERVER_H */
