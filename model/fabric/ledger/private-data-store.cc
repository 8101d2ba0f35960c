/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "private-data-store.h"

#include "fabric-peer.pb.h"
#include "fabric-rwset.pb.h"

#include "ns3/block-hash.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

StateUpdates
PrivateDataStore::Commit(const StateDatabase& state,
                         uint64_t block,
                         const std::vector<Writes>& all,
                         const std::vector<uint8_t>& codes)
{
    StateUpdates updates;
    for (const auto& writes : all)
    {
        const auto& id = writes.id;
        if (writes.set) // Fabric also keeps those of invalid transactions
        {
            Add(id, *writes.set);
        }
        else if (writes.isEligible)
        {
            m_missing.emplace(id, false);
        }
        if (writes.blockToLive > 0 && writes.blockToLive < UINT64_MAX - block)
        {
            m_expiries.emplace(block + writes.blockToLive + 1, std::pair(id, writes.keyHashes));
        }
        if (codes[id.transaction] != fabric::VALID)
        {
            continue;
        }
        for (const auto& hash : writes.purgedHashes)
        {
            m_purges[{GetHashedNamespace(id.chaincode, id.collection), hash}] = id;
            DeleteValue(id, hash, updates);
        }
        if (writes.set)
        {
            Apply(state, id, *writes.set, updates);
        }
    }
    Expire(state, block, updates);
    return updates;
}

void
PrivateDataStore::Reconcile(const StateDatabase& state,
                            const PrivateDataId& id,
                            const std::string& set,
                            StateUpdates& updates)
{
    if (m_missing.erase(id) > 0)
    {
        Add(id, set);
        Apply(state, id, set, updates);
    }
}

void
PrivateDataStore::Add(const PrivateDataId& id, const std::string& set)
{
    m_sets.emplace(id, set);
    m_bytes += set.size();
    NoteKeys(set);
}

void
PrivateDataStore::Apply(const StateDatabase& state,
                        const PrivateDataId& id,
                        const std::string& set,
                        StateUpdates& updates)
{
    const auto hashes = GetHashedNamespace(id.chaincode, id.collection);
    const auto values = GetPrivateNamespace(id.chaincode, id.collection);
    const auto put = [&](const std::string& key, const std::string& value) {
        const auto* hashed = state.Find(hashes, Sha256({key}));
        if (hashed && hashed->value == Sha256({value}))
        {
            updates.Put(values, key, {value, hashed->version});
        }
    };
    fabric::KVRWSet decoded;
    decoded.ParseFromString(set);
    for (const auto& write : decoded.metadata_writes()) // the value gets a new version
    {
        if (const auto* kept = state.Find(values, write.key()))
        {
            put(write.key(), kept->value);
        }
    }
    for (const auto& write : decoded.writes())
    {
        if (!write.is_delete())
        {
            put(write.key(), write.value());
        }
        else if (!state.Find(hashes, Sha256({write.key()})))
        {
            updates.Put(values, write.key(), {std::nullopt, {id.block, id.transaction}});
        }
    }
}

void
PrivateDataStore::Expire(const StateDatabase& state, uint64_t block, StateUpdates& updates)
{
    for (auto [due, end] = m_expiries.equal_range(block); due != end; due = m_expiries.erase(due))
    {
        const auto& [id, keyHashes] = due->second;
        if (const auto set = m_sets.extract(id))
        {
            m_bytes -= set.mapped().size();
        }
        m_missing.erase(id);
        const auto hashes = GetHashedNamespace(id.chaincode, id.collection);
        for (const auto& hash : keyHashes)
        {
            const auto* hashed = state.Find(hashes, hash);
            if (!hashed || hashed->version == StateVersion{id.block, id.transaction})
            {
                updates.Put(hashes, hash, {std::nullopt, {block, 0}});
                DeleteValue(id, hash, updates);
            }
        }
    }
}

void
PrivateDataStore::DeleteValue(const PrivateDataId& id,
                              const std::string& hash,
                              StateUpdates& updates) const
{
    if (const auto* key = FindKey(hash))
    {
        updates.Put(GetPrivateNamespace(id.chaincode, id.collection),
                    *key,
                    {std::nullopt, {id.block, id.transaction}});
    }
}

std::optional<std::string>
PrivateDataStore::Find(const PrivateDataId& id) const
{
    const auto found = m_sets.find(id);
    if (found == m_sets.end())
    {
        return std::nullopt;
    }
    if (m_purges.empty())
    {
        return found->second;
    }
    const auto hashes = GetHashedNamespace(id.chaincode, id.collection);
    const auto isPurged = [&](const fabric::KVWrite& write) {
        const auto purge = m_purges.find({hashes, Sha256({write.key()})});
        return purge != m_purges.end() && !(purge->second < id);
    };
    fabric::KVRWSet set;
    set.ParseFromString(found->second);
    auto& writes = *set.mutable_writes();
    writes.erase(std::remove_if(writes.begin(), writes.end(), isPurged), writes.end());
    return set.SerializeAsString();
}

std::vector<PrivateDataId>
PrivateDataStore::List(uint64_t block) const
{
    std::vector<PrivateDataId> ids;
    for (auto set = m_sets.lower_bound({block, 0, {}, {}});
         set != m_sets.end() && set->first.block == block;
         ++set)
    {
        ids.push_back(set->first);
    }
    return ids;
}

bool
PrivateDataStore::IsComplete() const
{
    return m_missing.empty();
}

std::vector<PrivateDataId>
PrivateDataStore::GetMissing(uint32_t blocks, bool isDeprioritized) const
{
    std::vector<PrivateDataId> ids;
    for (auto missing = m_missing.rbegin(); missing != m_missing.rend(); ++missing)
    {
        if (missing->second != isDeprioritized)
        {
            continue;
        }
        if ((ids.empty() || ids.back().block != missing->first.block) && blocks-- == 0)
        {
            break;
        }
        ids.push_back(missing->first);
    }
    return ids;
}

void
PrivateDataStore::Deprioritize(const PrivateDataId& id)
{
    if (const auto missing = m_missing.find(id); missing != m_missing.end())
    {
        missing->second = true;
    }
}

void
PrivateDataStore::NoteKeys(const std::string& set)
{
    fabric::KVRWSet decoded;
    decoded.ParseFromString(set);
    for (const auto& write : decoded.writes())
    {
        m_keys.emplace(Sha256({write.key()}), write.key());
    }
}

const std::string*
PrivateDataStore::FindKey(const std::string& hash) const
{
    const auto found = m_keys.find(hash);
    return found == m_keys.end() ? nullptr : &found->second;
}

uint64_t
PrivateDataStore::GetBytes() const
{
    return m_bytes;
}

} // namespace iotledger
} // namespace ns3
