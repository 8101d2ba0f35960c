/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EQUIVOCATION_H
#define EQUIVOCATION_H

#include "ns3/ordered-block.h"

#include <cstdint>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * The lie OrdererLie::EQUIVOCATE: some followers get another block than the rest. Internal.
 */

/// @return whether @p follower gets the false blocks of @p leader. The last f followers do, and at
/// least one: that is the split with which f + 1 liars have a BFT quorum on each side.
/// @param orderers the ids of all, in ascending order
bool IsDeceived(uint64_t follower, uint64_t leader, const std::vector<uint64_t>& orderers);

/// @return a valid block with the number and metadata of @p block, but with other data: the same
/// transactions in reverse order, or a single transaction twice. A configuration stays as it is.
OrderedBlock MakeTwin(const OrderedBlock& block, const SharedBytes& previousHash);

} // namespace iotledger
} // namespace ns3

#endif /* EQUIVOCATION_H */
