/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "written-keys.h"

#include "private-write-set.h"

#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @param write a KVMetadataWrite or a KVMetadataWriteHash, which replaces all metadata of its key
template <typename Write>
std::string
GetWrittenPolicy(const Write& write)
{
    for (const auto& entry : write.entries())
    {
        if (entry.name() == VALIDATION_PARAMETER)
        {
            return entry.value();
        }
    }
    return {};
}

} // namespace

std::vector<WrittenKey>
ListWrittenKeys(const fabric::NsReadWriteSet& sets)
{
    const auto& chaincode = sets.namespace_();
    std::vector<WrittenKey> keys;
    fabric::KVRWSet set;
    set.ParseFromString(sets.rwset());
    for (const auto& write : set.writes())
    {
        keys.push_back({{}, chaincode, write.key(), std::nullopt, write.is_delete()});
    }
    for (const auto& write : set.metadata_writes())
    {
        keys.push_back({{}, chaincode, write.key(), GetWrittenPolicy(write)});
    }
    std::vector<WrittenKey> last;
    for (const auto& collection : sets.collection_hashed_rwset())
    {
        const auto& name = collection.collection_name();
        const auto space = GetHashedNamespace(chaincode, name);
        fabric::HashedRWSet hashed;
        hashed.ParseFromString(collection.hashed_rwset());
        for (const auto& write : hashed.hashed_writes())
        {
            keys.push_back({name, space, write.key_hash(), std::nullopt, write.is_delete()});
        }
        for (const auto& write : hashed.metadata_writes())
        {
            last.push_back({name, space, write.key_hash(), GetWrittenPolicy(write)});
        }
    }
    std::move(last.begin(), last.end(), std::back_inserter(keys));
    return keys;
}

} // namespace iotledger
} // namespace ns3
