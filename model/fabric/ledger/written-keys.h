/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WRITTEN_KEYS_H
#define WRITTEN_KEYS_H

#include "fabric-rwset.pb.h"

#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// The name of the metadata entry with a key's endorsement policy (fabric-protos,
/// peer/transaction.proto, MetaDataKeys). Shims write no other entry. Internal.
inline constexpr const char* VALIDATION_PARAMETER = "VALIDATION_PARAMETER";

/// A key whose value or endorsement policy a transaction writes. Internal.
struct WrittenKey
{
    std::string collection; //!< empty: the public state
    std::string space;      //!< its namespace in the StateDatabase
    std::string key;        //!< in a collection, the key's SHA-256

    /// The new policy, which is empty to remove the old one. None: this is a write of the value.
    std::optional<std::string> policy;
    bool isDelete{false};
};

/**
 * @return the writes of one chaincode in the order in which Fabric validates them: public values,
 * public policies, private values, private policies. What cannot be decoded is skipped. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/common/validation/statebased/validator_keylevel.go.
 */
std::vector<WrittenKey> ListWrittenKeys(const fabric::NsReadWriteSet& sets);

} // namespace iotledger
} // namespace ns3

#endif /* WRITTEN_KEYS_H */
