/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_RING_H
#define KEY_RING_H

#include "ns3/key-owner.h"
#include "ns3/key-store.h"
#include "ns3/shared-bytes.h"

#include <map>
#include <memory>
#include <set>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief One node's copies of public keys, by owner.
 *
 * Devices and topics are numbered apart: each kind has a KeyStore of its own.
 */
class KeyRing
{
  public:
    explicit KeyRing(std::shared_ptr<KeyPool> pool);

    /// Keeps a copy of @p key. @return false if the owner's number is 0 or too high.
    bool Store(const PublicKey& key);

    /// Keeps the key of the node itself, of which others learn later.
    void StoreOwn(const PublicKey& key);

    /// Keeps copies of the keys that @p message brings, an MtpKeys, but for the node's @p own.
    /// @return these; null if the message is none
    std::shared_ptr<const KeyPool::Batch> StoreAll(const SharedBytes& message, const KeyOwner& own);

    /// Keeps copies of all keys of another node, which has the same pool.
    void StoreAll(const KeyRing& other);

    /// @return the copy of @p owner's key; empty if there is none.
    const SharedBytes& Get(const KeyOwner& owner) const;

    /// @return whether the copy of the owner's key has exactly these bytes.
    bool Matches(const PublicKey& key) const;

    /// Replaces the copy of the owner's key for good, as KeyStore::Tamper does.
    void Tamper(const PublicKey& replacement);

    const KeyStore& GetStore(KeyOwner::Kind kind) const;
    uint64_t GetBytes() const; //!< [B] that the held keys take in a real node's memory

  private:
    KeyStore& FindStore(KeyOwner::Kind kind);

    std::shared_ptr<KeyPool> m_pool;
    KeyStore m_devices;
    KeyStore m_topics;
};

/**
 * @ingroup iot-ledger
 * @brief The private keys that one node holds, by owner: its own key and those of topics.
 */
class PrivateKeys
{
  public:
    void Store(const KeyOwner& owner, const SharedBytes& key);
    const SharedBytes& Get(const KeyOwner& owner) const; //!< @return empty if there is none
    std::set<KeyOwner> GetOwners() const;

  private:
    std::map<KeyOwner, SharedBytes> m_keys;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_RING_H */
