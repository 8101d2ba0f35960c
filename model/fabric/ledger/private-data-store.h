/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_DATA_STORE_H
#define PRIVATE_DATA_STORE_H

#include "ns3/private-write-set.h"
#include "ns3/state-database.h"
#include "ns3/state-updates.h"

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// Names what one transaction of the ledger writes to one collection. Internal.
struct PrivateDataId
{
    uint64_t block{0};
    uint64_t transaction{0}; //!< index in the block
    std::string chaincode;
    std::string collection;

    auto operator<=>(const PrivateDataId&) const = default;
};

/**
 * @brief The private write sets of a peer's committed blocks, and the list of those that it lacks.
 * It works out the changes of the private state, and of what expires. Internal.
 *
 * A private value enters the state only if the state has its hash. So the write sets of earlier
 * blocks can be added at any time, and in any order. With a blockToLive of n, a key that was last
 * written in block b is deleted with block b + n + 1, together with its hash. A purge also removes
 * the key from earlier write sets.
 *
 * Source: Hyperledger Fabric v3.1.4, core/ledger/pvtdatastorage/store.go,
 * pvtdatapolicy/btlpolicy.go, kvledger/txmgmt/pvtstatepurgemgmt and txmgr/lockbased_txmgr.go
 * (checkIfPvtWriteIsStale).
 */
class PrivateDataStore
{
  public:
    /// What a transaction of the next block writes to one collection.
    struct Writes
    {
        PrivateDataId id;
        uint64_t blockToLive{0};
        std::vector<std::string> keyHashes;
        std::vector<std::string> purgedHashes; //!< of the keys that it purges
        bool isEligible{false};                //!< the peer's organization is a member
        std::optional<std::string> set{};      //!< an encoded KVRWSet; none: the peer lacks it
    };

    /// @param state with the block's public and hashed writes
    /// @param codes a TxValidationCode for each transaction of the block
    /// @return the further changes of the state
    StateUpdates Commit(const StateDatabase& state,
                        uint64_t block,
                        const std::vector<Writes>& all,
                        const std::vector<uint8_t>& codes);

    /// Adds a write set that was missing, unless it has expired, and its changes to @p updates.
    void Reconcile(const StateDatabase& state,
                   const PrivateDataId& id,
                   const std::string& set,
                   StateUpdates& updates);

    /// @return an encoded KVRWSet without purged keys; none if it is missing or has expired
    std::optional<std::string> Find(const PrivateDataId& id) const;

    std::vector<PrivateDataId> List(uint64_t block) const; //!< the write sets that it has

    bool IsComplete() const; //!< no write set is missing

    /// @return what is missing in the latest @p blocks blocks that lack anything of this priority
    std::vector<PrivateDataId> GetMissing(uint32_t blocks, bool isDeprioritized) const;

    /// Notes that other members were asked for a write set in vain.
    void Deprioritize(const PrivateDataId& id);

    /// Notes the keys of an encoded KVRWSet, for FindKey. They are kept for the whole run, since a
    /// read conflict also names a key that has expired or was purged.
    void NoteKeys(const std::string& set);

    /// @return the key with this SHA-256; null if no write set with it has reached this peer
    const std::string* FindKey(const std::string& hash) const;

    uint64_t GetBytes() const; //!< [B] of the write sets

  private:
    void Add(const PrivateDataId& id, const std::string& set);
    static void Apply(const StateDatabase& state,
                      const PrivateDataId& id,
                      const std::string& set,
                      StateUpdates& updates);
    void Expire(const StateDatabase& state, uint64_t block, StateUpdates& updates);
    void DeleteValue(const PrivateDataId& id, const std::string& hash, StateUpdates& updates) const;

    std::map<PrivateDataId, std::string> m_sets;
    std::map<PrivateDataId, bool> m_missing; //!< whether each is deprioritized
    /// Write sets and the hashes of their keys, by the block with which they expire.
    std::multimap<uint64_t, std::pair<PrivateDataId, std::vector<std::string>>> m_expiries;
    /// The latest purge of a key, by its hashed namespace and its hash.
    std::map<std::pair<std::string, std::string>, PrivateDataId> m_purges;
    std::map<std::string, std::string> m_keys; //!< by their hashes
    uint64_t m_bytes{0};
};

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_DATA_STORE_H */
