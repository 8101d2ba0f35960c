/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BFT_BLOCKS_H
#define BFT_BLOCKS_H

#include "ns3/bft-application.h"
#include "ns3/ordered-block.h"

#include <cstdint>
#include <optional>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * How Fabric's blocks and envelopes appear to SmartBFT. Internal.
 *
 * A proposal is a block whose metadata has no signatures yet. Each vote signs the metadata's value,
 * the voter's id with a nonce, and the header. A decided block holds the votes of a quorum.
 *
 * Source: Hyperledger Fabric v3.1.4, orderer/consensus/smartbft/assembler.go, signature.go,
 * util.go (RequestInspector) and chain.go (Deliver, blockToDecision).
 */

/// @return the hash of the signature header of @p envelope. A configuration, which each orderer
/// makes anew, has the id of the update that it was made from.
BftRequestId GetRequestId(const SharedBytes& envelope);

/// @return @p block with the metadata that a leader proposes.
OrderedBlock AddViewMetadata(const OrderedBlock& block,
                             const fabric::BftViewMetadata& view,
                             uint64_t lastConfig);

/// @return what votes sign of the metadata of @p block: an encoded OrdererBlockMetadata.
std::string GetSignedMetadata(const OrderedBlock& block);

/// @param configSequence of the configuration under which @p block is proposed
BftProposalPtr ToProposal(const OrderedBlock& block, uint64_t configSequence);

/// @return none if @p proposal holds no block.
std::optional<OrderedBlock> ToBlock(const BftProposal& proposal);

/// @return @p block with @p votes in its metadata.
OrderedBlock AddVotes(const OrderedBlock& block, const std::vector<fabric::BftSignature>& votes);

/// @return the decision that @p block records: the reverse of AddVotes.
/// @param configSequence as in ToProposal
BftDecision ToDecision(const OrderedBlock& block, uint64_t configSequence);

} // namespace iotledger
} // namespace ns3

#endif /* BFT_BLOCKS_H */
