/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_STORE_H
#define KEY_STORE_H

#include "ns3/key-owner.h"
#include "ns3/seldom.h"
#include "ns3/shared-bytes.h"

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <unordered_map>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Keeps every distinct key of a simulation process once, under a number.
 *
 * N devices that each hold N keys would take N² copies of the same bytes, and an announcement that
 * goes to all would be decoded N times. The pool only saves memory and time: a node gets numbers
 * only for keys that it already has, so it learns nothing from them.
 */
class KeyPool
{
  public:
    using Id = uint32_t;

    static constexpr Id NONE = 0; //!< no key

    KeyPool();

    /// @return the number of @p key's bytes.
    Id Intern(const SharedBytes& key);

    /**
     * The keys of one kind of owner as most nodes have them: the first that any node stored of
     * each, its owner excepted. Their order is that in which the owners became known.
     */
    struct Directory
    {
        std::vector<uint32_t> owners;
        std::vector<Id> keys;                             //!< of these
        std::vector<uint64_t> bytes;                      //!< [B] of the keys up to each
        std::unordered_map<uint32_t, uint32_t> positions; //!< in both, by owner
    };

    enum Kind
    {
        DEVICES,
        TOPICS
    };

    const Directory& GetDirectory(Kind kind) const;

    /// Does the same as Intern, without hashing the key if the directory has it; enters a key that
    /// it does not have.
    Id Intern(Kind kind, uint32_t owner, const SharedBytes& key);

    /// @return the bytes of @p id, which this pool gave; empty for NONE.
    const SharedBytes& Get(Id id) const;

    /// Keys that came in one message.
    struct Batch
    {
        SharedBytes message;
        std::vector<PublicKey> keys;
        uint32_t first{0};         //!< position of the first key in the devices' directory
        bool isOfDirectory{false}; //!< which has exactly these keys, one after the other
    };

    /// @return the keys that @p message, an MtpKeys, brings; null if it is none. It is read once
    /// for all nodes that get the same bytes.
    std::shared_ptr<const Batch> Read(const SharedBytes& message);

  private:
    std::unordered_multimap<std::size_t, Id> m_ids; //!< by the hash of the key
    std::vector<SharedBytes> m_keys; //!< by number
    std::array<Directory, 2> m_directories;
    std::deque<std::shared_ptr<const Batch>> m_batches; //!< the latest, newest first
};

/**
 * @ingroup iot-ledger
 * @brief One node's copies of the public keys of one kind of owner (devices, or topics), by number
 * from 1.
 *
 * Of the pool's directory a node has the first so many keys, and others by exception: those that it
 * learned in another order, or that differ. So its memory hardly grows with the number of nodes.
 *
 * Tampering replaces a copy, now and whenever it is stored again: the fault of figure 15 of the
 * paper (see mtp-message.h), where a device's copy of another's key became "None".
 */
class KeyStore
{
  public:
    static constexpr uint32_t MAX_OWNER = 1u << 24; //!< as many nodes have an address

    /// @param kind of the owners
    explicit KeyStore(std::shared_ptr<KeyPool> pool, KeyPool::Kind kind = KeyPool::DEVICES);

    /// @return what the paper's figure 15 shows in place of a key: "None".
    static const SharedBytes& GetNoKey();

    /// Keeps a copy of @p owner's key. @return false if @p owner is 0 or too high.
    bool Store(uint32_t owner, const SharedBytes& key);

    /// Keeps the node's own key, of which others learn later.
    void StoreOwn(uint32_t owner, const SharedBytes& key);

    /// Keeps copies of all keys of another node, which has the same pool.
    void StoreAll(const KeyStore& other);

    /// Keeps copies of the keys in @p batch, which this pool has read, if it can do so for all at
    /// once. @param own the node's own number @return false: nothing is stored
    bool StoreAll(const KeyPool::Batch& batch, uint32_t own);

    /// @return the copy of @p owner's key; empty if there is none.
    const SharedBytes& Get(uint32_t owner) const;

    /// @return whether the copy of @p owner's key has exactly these bytes.
    bool Matches(uint32_t owner, const SharedBytes& key) const;

    /// Replaces the copy of @p owner's key for good; if there is none yet, as soon as there is.
    void Tamper(uint32_t owner, const SharedBytes& replacement);

    uint32_t GetCount() const;               //!< keys held
    std::vector<uint32_t> GetOwners() const; //!< whose keys are held, in ascending order
    uint64_t GetBytes() const; //!< [B] that the held keys take in a real node's memory

  private:
    KeyPool::Id FindId(uint32_t owner) const; //!< @return NONE if there is no copy
    void Put(uint32_t owner, KeyPool::Id key);
    void TakeNext(); //!< counts among the known what follows them in the directory

    /// @return whether the directory has @p owner, at a position from @p first and before @p end
    bool IsWithin(uint32_t owner, uint32_t first, uint32_t end) const;

    std::shared_ptr<KeyPool> m_pool;
    KeyPool::Kind m_kind;
    uint32_t m_known{0};                            //!< the first so many of the directory
    Seldom<std::map<uint32_t, KeyPool::Id>> m_others;       //!< what is not so, by owner
    Seldom<std::map<uint32_t, SharedBytes>> m_replacements; //!< of tampered copies, by owner
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_STORE_H */
