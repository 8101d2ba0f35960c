/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRANSACTION_CHECK_H
#define TRANSACTION_CHECK_H

#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"

#include "ns3/shared-bytes.h"
#include "ns3/signed-bytes.h"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class DecodedBlock;

/**
 * @brief The parts of a block's envelope that its validation needs. Internal.
 *
 * CheckTransaction() makes it, and does all checks that need neither keys nor the ledger. The
 * creator's signature must be verified between them: a fault found before it is in `code`, one
 * found after it in `laterCode`.
 *
 * No transaction has the codes NIL_ENVELOPE (an empty envelope lacks its header),
 * UNKNOWN_TX_TYPE (BAD_COMMON_HEADER or UNSUPPORTED_TX_PAYLOAD come before), MARSHAL_TX_ERROR,
 * EXPIRED_CHAINCODE, CHAINCODE_VERSION_CONFLICT and INVALID_WRITESET (chaincodes before v2.0).
 *
 * Source: Hyperledger Fabric v2.4.3, core/common/validation/msgvalidation.go
 * (ValidateTransaction) and core/committer/txvalidator/v20 (validator.go, plugindispatcher).
 */
struct CheckedTransaction
{
    /// What it writes to one private data collection.
    struct Collection
    {
        std::string chaincode;
        std::string name;
        std::string hash;                        //!< of the private write set
        std::vector<std::string> keyHashes{};    //!< of all keys that it writes
        std::vector<std::string> purgedHashes{}; //!< of those that it purges
    };

    uint8_t code{fabric::VALID};      //!< TxValidationCode of the checks before the signature
    uint8_t laterCode{fabric::VALID}; //!< TxValidationCode of the checks after it
    bool isConfig{false};             //!< a configuration, not an endorser transaction
    std::string channel;
    std::string transactionId;
    std::string chaincode;
    SignedBytes creator;
    std::vector<SignedBytes> endorsements;
    std::vector<std::string> namespaces; //!< written to, and that of its chaincode
    SharedBytes event;                   //!< ChaincodeEvent, or empty
    SharedBytes config;                  //!< ConfigEnvelope of a configuration
    /// Whether it writes the endorsement policy of a key, or uses a private data collection.
    bool hasPoliciesOrCollections{false};
    std::vector<Collection> collections;
};

/// @return what is kept for the other peers, which get the same block.
std::shared_ptr<const CheckedTransaction> CheckTransaction(const std::string& envelope);

using CheckedBlock = std::vector<std::shared_ptr<const CheckedTransaction>>;

/// @return the same for each envelope of @p block, which comes from DecodedBlock::Share.
std::shared_ptr<const CheckedBlock> CheckBlock(const DecodedBlock& block);

} // namespace iotledger
} // namespace ns3

#endif /* TRANSACTION_CHECK_H */
