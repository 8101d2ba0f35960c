/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PRIVATE_SIMULATOR_H
#define PRIVATE_SIMULATOR_H

#include "ns3/private-write-set.h"
#include "ns3/shared-bytes.h"
#include "ns3/state-database.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @brief Records what one transaction reads from private data collections and writes to them. The
 * read-write set gets only the SHA-256 of keys and values. Internal.
 *
 * Source: Hyperledger Fabric v3.1.4, core/ledger/kvledger/txmgmt: txmgr/query_executor.go and
 * rwsetutil/rwset_builder.go.
 */
class PrivateSimulator
{
  public:
    using Name = std::pair<std::string, std::string>; //!< of a chaincode and of its collection

    struct Results
    {
        std::vector<PrivateWriteSet> writeSets;
        std::set<Name> valuesRead;          //!< collections that only their members can endorse for
        std::vector<SharedBytes> preimages; //!< the keys and values that were hashed
    };

    explicit PrivateSimulator(const StateDatabase& state);

    /// @param error receives Fabric's message if the peer knows the key's hash, but not its value
    std::optional<std::string> Get(const Name& name, const std::string& key, std::string& error);

    /// Reads the hashed entry of a key. @return null if there is none
    const VersionedValue* GetHashed(const Name& name, const std::string& key);

    /// @param value empty: the key is deleted @param isPurge with its earlier values
    void Put(const Name& name, const std::string& key, std::string value, bool isPurge);

    /// Reads a key's hash. @return the key's endorsement policy; empty if it has none
    std::string GetPolicy(const Name& name, const std::string& key);
    void PutPolicy(const Name& name, const std::string& key, std::string policy);

    /// Adds the hashes to @p readWriteSet, an encoded TxReadWriteSet.
    Results Finish(SharedBytes& readWriteSet) const;

  private:
    struct Write
    {
        std::string value;
        bool isPurge{false};
    };

    struct Collection
    {
        std::map<std::string, std::optional<StateVersion>> reads;
        std::map<std::string, Write> writes;
        std::map<std::string, std::string> policies;
        bool hasReadValue{false};
    };

    const StateDatabase& m_state;
    std::map<Name, Collection> m_collections;
};

} // namespace iotledger
} // namespace ns3

#endif /* PRIVATE_SIMULATOR_H */
