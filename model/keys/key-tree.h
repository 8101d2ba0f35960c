/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_TREE_H
#define KEY_TREE_H

#include "ns3/crypto.h"
#include "ns3/key-owner.h"
#include "ns3/key-store.h"
#include "ns3/merkle-tree.h"

#include <vector>

namespace ns3
{
namespace iotledger
{

/// The state of a KeyTree in a few bytes: what the broker signs. @ingroup iot-ledger
struct TreeHead
{
    KeyOwner::Kind kind{KeyOwner::Kind::DEVICE}; //!< whose keys
    uint32_t size{0};                            //!< entries, as many as the highest number
    SharedBytes root;                            //!< 32 B

    bool operator==(const TreeHead&) const = default;
};

/// @return the bytes that the broker signs: a fixed text, kind:u8 size:u32 root. Because of the
/// text, no other signature of the broker passes for that of a tree head.
SharedBytes EncodeTreeHead(const TreeHead& head);

/**
 * @ingroup iot-ledger
 * @brief One Merkle tree over all public keys of one kind that a node holds.
 *
 * Entry number - 1 is number:u32 key; that of a number without a key is empty. A key that changes
 * costs the hash of its leaf and, at the next GetHead, one hash for each level above it. The node's
 * Crypto says what a hash costs.
 */
class KeyTree
{
  public:
    KeyTree(KeyOwner::Kind kind, Ptr<Crypto> crypto);

    /// Adds all keys of @p keys.
    void Fill(const KeyStore& keys);

    void Set(uint32_t number, const SharedBytes& key);

    /// @return the head, and what all hashing since the last time cost.
    Costed<TreeHead> GetHead();

    /// @return the path of @p number's key, as of the last GetHead; empty if there is no entry.
    std::vector<SharedBytes> GetPath(uint32_t number) const;

    /// @return whether @p path proves that @p key is in the tree that @p head stands for.
    static Costed<bool> Proves(Ptr<Crypto> crypto,
                               const TreeHead& head,
                               const PublicKey& key,
                               const std::vector<SharedBytes>& path);

  private:
    /// @return SHA-256 by @p crypto, which adds its cost to @p cost.
    static MerkleTree::Hash MakeHash(Ptr<Crypto> crypto, Time* cost);

    KeyOwner::Kind m_kind;
    Time m_cost; //!< of hashing since the last GetHead
    MerkleTree m_tree;
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_TREE_H */
