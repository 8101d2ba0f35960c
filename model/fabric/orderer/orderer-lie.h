/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ORDERER_LIE_H
#define ORDERER_LIE_H

#include "ns3/crypto.h"
#include "ns3/shared-bytes.h"

#include <cstdint>
#include <map>

namespace ns3
{
namespace iotledger
{

class FabricSigner;

/**
 * @ingroup iot-ledger
 * @brief How a compromised orderer deceives clients and peers.
 *
 * Fabric orders by Raft, which tolerates orderers that fail, but not orderers that lie. Peers are
 * protected because they verify the hash of each block's data, and the orderer's signature of its
 * header. But the channel's policy BlockValidation is met by any one orderer's signature, unless
 * the channel says otherwise. So peers believe a lie that the orderer signs, until the next block
 * of an honest orderer names another previous hash.
 *
 * Source: Hyperledger Fabric v2.4.3, internal/peer/gossip/mcs.go (VerifyBlock),
 * common/ledger/blkstorage/blockfile_mgr.go (addBlock) and docs/source/orderer.
 */
enum class OrdererLie
{
    NONE,
    ALTER,    //!< changes a transaction in each block that it delivers
    REHASH,   //!< as ALTER, but the header has the new hash; its signature is the old one
    SIGN,     //!< as REHASH, but the orderer signs the new header
    WITHHOLD, //!< delivers no blocks, and keeps its readers waiting
    OMIT,     //!< acknowledges transactions and does not order them

    /// As the leader, proposes different blocks to different followers; with BFT, votes for both.
    EQUIVOCATE,
};

/// @return what @p lie makes of @p block as it is delivered. @param signer the orderer's own
Costed<SharedBytes> Falsify(OrdererLie lie, const SharedBytes& block, const FabricSigner& signer);

/// @return what the lie SIGN makes of @p block on a BFT channel. Peers accept it only if @p keys,
/// by consenter id, are those of a quorum.
Costed<SharedBytes> ForgeBftBlock(const SharedBytes& block,
                                  const std::map<uint32_t, const FabricSigner*>& keys);

} // namespace iotledger
} // namespace ns3

#endif /* ORDERER_LIE_H */
