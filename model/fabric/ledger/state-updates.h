/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STATE_UPDATES_H
#define STATE_UPDATES_H

#include "ns3/state-version.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// Appends a number as a block's commit hash has it: a varint of protobuf.
void AppendVarint(std::string& out, uint64_t value);

/**
 * @ingroup iot-ledger
 * @brief The changes that the valid transactions of one block make to the world state, only the
 * last one of each key.
 *
 * Source: Hyperledger Fabric v2.4.3, core/ledger/kvledger/txmgmt/statedb/statedb.go (UpdateBatch)
 * and privacyenabledstate/update_batch_bytes.go (Encode).
 */
class StateUpdates
{
  public:
    struct Update
    {
        std::optional<std::string> value; //!< none: the key is deleted
        StateVersion version;
        /// The key's new endorsement policy; empty: it has none. None: it keeps the one it has.
        std::optional<std::string> policy{};
    };

    using Entries = std::map<std::string, Update, std::less<>>;
    using Namespaces = std::map<std::string, Entries, std::less<>>;

    /// An update without a policy keeps what earlier ones have done to the key's policy.
    void Put(const std::string& name, const std::string& key, Update update);

    /// @return the change of a key; null if there is none
    const Update* Find(std::string_view name, std::string_view key) const;

    /// @return the changes within a namespace; null if there are none
    const Entries* FindNamespace(std::string_view name) const;

    Namespaces& GetNamespaces();
    const Namespaces& GetNamespaces() const;

    /**
     * @return the changes in the form that goes into a block's commit hash:
     *
     *     KVWritesBatchProto { repeated KVWriteProto kvwrites = 1; }
     *     KVWriteProto { string namespace = 1; string collection = 2; bytes key = 3;
     *                    bool isDelete = 4; bytes value = 5; bytes version_bytes = 6; }
     *
     * in the order of namespaces and keys. Only the first key of a namespace names it, and
     * likewise the first hashed key of a collection. As in
     * Fabric, the nameless namespace, that of the channel's configuration, is left out.
     */
    std::string Encode() const;

  private:
    Namespaces m_namespaces;
};

} // namespace iotledger
} // namespace ns3

#endif /* STATE_UPDATES_H */
