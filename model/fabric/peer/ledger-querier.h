/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_QUERIER_H
#define LEDGER_QUERIER_H

#include "endorser.h"

#include "ns3/chaincode-container.h"
#include "ns3/nstime.h"
#include "ns3/signed-bytes.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

inline constexpr const char* QSCC = "qscc"; //!< the name of the query system chaincode

/**
 * Executes the query system chaincode, which reads a peer's blocks. Internal.
 *
 *     GetChainInfo        CHANNEL          a BlockchainInfo
 *     GetBlockByNumber    CHANNEL NUMBER   a Block
 *     GetBlockByHash      CHANNEL HASH     a Block; the hash of its header, as raw bytes
 *     GetBlockByTxID      CHANNEL ID       a Block
 *     GetTransactionByID  CHANNEL ID       a ProcessedTransaction
 *
 * The ACL qscc/FUNCTION of CHANNEL guards each function, in place of peer/Propose.
 *
 * Source: Hyperledger Fabric v3.1.4, core/scc/qscc/query.go and common/ledger/blkstorage.
 *
 * @param arguments the function's name first
 * @param proposal whose signer must satisfy the ACL
 * @param cost the peer's CPU time for the signature and for reading a block is added to it
 */
ChaincodeContainer::Result QueryLedger(const PeerRuntime& runtime,
                                       const Endorser::Channels& channels,
                                       const std::vector<std::string>& arguments,
                                       const SignedBytes& proposal,
                                       Time& cost);

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_QUERIER_H */
