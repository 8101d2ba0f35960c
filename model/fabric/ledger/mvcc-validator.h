/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MVCC_VALIDATOR_H
#define MVCC_VALIDATOR_H

#include "fabric-peer.pb.h"
#include "fabric-rwset.pb.h"
#include "written-keys.h"

#include "ns3/read-conflict.h"
#include "ns3/state-database.h"
#include "ns3/state-updates.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A decoded read-write set. Internal.
struct TxReadWrites
{
    struct Namespace
    {
        std::string name;
        fabric::KVRWSet set;
    };

    /// The hashes of each private data collection count as a namespace (GetHashedNamespace).
    std::vector<Namespace> namespaces;
    std::vector<WrittenKey> policies{}; //!< the writes of keys' endorsement policies

    /// @return none if @p results is no TxReadWriteSet
    static std::optional<TxReadWrites> Decode(std::string_view results);
};

/**
 * @brief Judges transactions of one block in their order: a transaction is valid if the valid ones
 * before it, and earlier blocks, have changed nothing that it read. Internal.
 *
 * A key written by an earlier valid transaction of the block counts as changed, whatever it wrote.
 * A range is read again, with the block's changes so far, and must yield the same keys and
 * versions.
 *
 * Source: Hyperledger Fabric v2.4.3, core/ledger/kvledger/txmgmt/validation (validator.go,
 * rangequery_validator.go, combined_iterator.go).
 */
class MvccValidator
{
  public:
    explicit MvccValidator(const StateDatabase& state);

    /// @return the first read that does not hold any more, without the id of its transaction;
    /// none: the transaction is valid
    std::optional<ReadConflict> FindConflict(const TxReadWrites& transaction) const;

    /// Adds the writes of a valid transaction to the updates.
    void Accept(const TxReadWrites& transaction, const StateVersion& version);

    const StateUpdates& GetUpdates() const;
    StateUpdates TakeUpdates();

  private:
    /// Gives a key a new policy and version, unless it has no value (tx_ops.go, prepareTxOps).
    void AcceptPolicy(WrittenKey write, const StateVersion& version);

    bool IsUnchanged(const std::string& name, const fabric::KVRead& read) const;
    bool IsUnchanged(const std::string& name, const fabric::RangeQueryInfo& query) const;

    const StateDatabase& m_state;
    StateUpdates m_updates;
};

} // namespace iotledger
} // namespace ns3

#endif /* MVCC_VALIDATOR_H */
