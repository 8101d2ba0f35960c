/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "equivocation.h"

#include "ns3/bft-consenters.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

bool
IsDeceived(uint64_t follower, uint64_t leader, const std::vector<uint64_t>& orderers)
{
    const auto later = std::count_if(orderers.begin(), orderers.end(), [=](uint64_t id) {
        return id > follower && id != leader;
    });
    const auto deceived = std::max<std::size_t>(CountToleratedFaults(orderers.size()), 1);
    return follower != leader && static_cast<std::size_t>(later) < deceived;
}

OrderedBlock
MakeTwin(const OrderedBlock& block, const SharedBytes& previousHash)
{
    std::vector<SharedBytes> envelopes(block.GetEnvelopes().rbegin(), block.GetEnvelopes().rend());
    if (envelopes.size() == 1 && !block.IsConfig())
    {
        envelopes.push_back(envelopes.front());
    }
    return OrderedBlock::Make(block.GetNumber(), previousHash, envelopes)
        .WithMetadata(block.GetMetadata());
}

} // namespace iotledger
} // namespace ns3
