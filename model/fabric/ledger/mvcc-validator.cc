/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mvcc-validator.h"

#include "private-write-set.h"
#include "range-query-reads.h"

#include <algorithm>
#include <functional>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

using Visit = std::function<bool(const std::string& key, const StateVersion& version)>;

StateVersion
ToVersion(const fabric::Version& version)
{
    return {version.block_num(), version.tx_num()};
}

/**
 * Calls @p visit for the entries of a range, with @p updates applied and in order, until it returns
 * false. If the query stopped before the end of its range, its end key is the last key that it
 * read, and is visited too.
 */
void
VisitRange(const StateDatabase& state,
           const StateUpdates& updates,
           const std::string& name,
           const fabric::RangeQueryInfo& query,
           const Visit& visit)
{
    static const StateUpdates::Entries noChanges;
    const auto* found = updates.FindNamespace(name);
    const auto& changes = found ? *found : noChanges;
    const auto& start = query.start_key();
    const auto& end = query.end_key();

    auto range = state.FindRange(name, start, end);
    auto change = changes.lower_bound(start);
    const auto isInside = [&end](const std::string& key) { return end.empty() || key < end; };
    while (true)
    {
        const auto hasChange = change != changes.end() && isInside(change->first);
        const auto hasEntry = range.begin != range.end;
        if (!hasChange && !hasEntry)
        {
            break;
        }
        if (!hasChange || (hasEntry && range.begin->first < change->first))
        {
            const auto& [key, entry] = *range.begin->second;
            if (!visit(key, entry.version))
            {
                return;
            }
            ++range.begin;
            continue;
        }
        if (hasEntry && range.begin->first == change->first)
        {
            ++range.begin;
        }
        if (change->second.value && !visit(change->first, change->second.version))
        {
            return;
        }
        ++change;
    }
    if (query.itr_exhausted())
    {
        return;
    }
    if (const auto* update = updates.Find(name, end))
    {
        if (update->value)
        {
            visit(end, update->version);
        }
    }
    else if (const auto* entry = state.Find(name, end))
    {
        visit(end, entry->version);
    }
}

/// Reads the reads and writes of a HashedRWSet, with the hashes as keys and values.
/// @return whether it is one
bool
DecodeHashes(const std::string& bytes, fabric::KVRWSet& set)
{
    fabric::HashedRWSet hashed;
    if (!hashed.ParseFromString(bytes))
    {
        return false;
    }
    for (const auto& entry : hashed.hashed_reads())
    {
        auto& read = *set.add_reads();
        read.set_key(entry.key_hash());
        if (entry.has_version())
        {
            *read.mutable_version() = entry.version();
        }
    }
    for (const auto& entry : hashed.hashed_writes())
    {
        auto& write = *set.add_writes();
        write.set_key(entry.key_hash());
        write.set_is_delete(entry.is_delete());
        write.set_value(entry.value_hash());
    }
    return true;
}

} // namespace

std::optional<TxReadWrites>
TxReadWrites::Decode(std::string_view results)
{
    fabric::TxReadWriteSet sets;
    if (!sets.ParseFromArray(results.data(), static_cast<int>(results.size())))
    {
        return std::nullopt;
    }
    TxReadWrites decoded;
    decoded.namespaces.reserve(sets.ns_rwset_size());
    for (auto& entry : *sets.mutable_ns_rwset())
    {
        auto& target = decoded.namespaces.emplace_back();
        target.name = entry.namespace_();
        if (!target.set.ParseFromString(entry.rwset()))
        {
            return std::nullopt;
        }
        if (!target.set.metadata_writes().empty() || !entry.collection_hashed_rwset().empty())
        {
            for (auto& write : ListWrittenKeys(entry))
            {
                if (write.policy)
                {
                    decoded.policies.push_back(std::move(write));
                }
            }
        }
        for (const auto& collection : entry.collection_hashed_rwset())
        {
            auto& hashes = decoded.namespaces.emplace_back();
            hashes.name = GetHashedNamespace(entry.namespace_(), collection.collection_name());
            if (!DecodeHashes(collection.hashed_rwset(), hashes.set))
            {
                return std::nullopt;
            }
        }
    }
    return decoded;
}

MvccValidator::MvccValidator(const StateDatabase& state)
    : m_state(state)
{
}

std::optional<ReadConflict>
MvccValidator::FindConflict(const TxReadWrites& transaction) const
{
    for (const auto& [name, set] : transaction.namespaces)
    {
        for (const auto& read : set.reads())
        {
            if (!IsUnchanged(name, read))
            {
                const bool wasGood = MvccValidator(m_state).IsUnchanged(name, read);
                const std::string collection(FindHashedCollection(name));
                return ReadConflict{read.key(), std::nullopt, wasGood, {}, collection};
            }
        }
        for (const auto& query : set.range_queries_info())
        {
            if (!IsUnchanged(name, query))
            {
                const bool wasGood = MvccValidator(m_state).IsUnchanged(name, query);
                return ReadConflict{query.start_key(), query.end_key(), wasGood};
            }
        }
    }
    return std::nullopt;
}

bool
MvccValidator::IsUnchanged(const std::string& name, const fabric::KVRead& read) const
{
    if (m_updates.Find(name, read.key()))
    {
        return false;
    }
    const auto* committed = m_state.Find(name, read.key());
    if (!committed || !read.has_version())
    {
        return !committed && !read.has_version();
    }
    return committed->version == ToVersion(read.version());
}

bool
MvccValidator::IsUnchanged(const std::string& name, const fabric::RangeQueryInfo& query) const
{
    if (!query.has_reads_merkle_hashes())
    {
        const auto& reads = query.raw_reads().kv_reads();
        int seen = 0;
        auto isSame = true;
        VisitRange(m_state, m_updates, name, query, [&](const auto& key, const auto& version) {
            isSame = seen < reads.size() && reads[seen].key() == key &&
                     ToVersion(reads[seen].version()) == version;
            seen++;
            return isSame;
        });
        return isSame && seen == reads.size();
    }
    const auto& summary = query.reads_merkle_hashes();
    if (summary.max_degree() < 2)
    {
        return false; // there is no such tree
    }
    RangeQueryHashes hashes(summary.max_degree());
    VisitRange(m_state, m_updates, name, query, [&](const auto& key, const auto& version) {
        hashes.Add(key, version);
        return true;
    });
    hashes.Finish();
    const auto now = hashes.GetSummary();
    return !hashes.IsEmpty() && now.max_level() == summary.max_level() &&
           std::equal(now.max_level_hashes().begin(),
                      now.max_level_hashes().end(),
                      summary.max_level_hashes().begin(),
                      summary.max_level_hashes().end());
}

void
MvccValidator::Accept(const TxReadWrites& transaction, const StateVersion& version)
{
    for (const auto& [name, set] : transaction.namespaces)
    {
        for (const auto& write : set.writes())
        {
            StateUpdates::Update update{std::nullopt, version};
            if (!write.is_delete() && !write.value().empty())
            {
                update.value = write.value();
            }
            m_updates.Put(name, write.key(), std::move(update));
        }
    }
    for (const auto& write : transaction.policies) // after all values: only those can have one
    {
        AcceptPolicy(write, version);
    }
}

void
MvccValidator::AcceptPolicy(WrittenKey write, const StateVersion& version)
{
    std::optional<std::string> value;
    if (const auto* update = m_updates.Find(write.space, write.key))
    {
        value = update->value;
    }
    else if (const auto* committed = m_state.Find(write.space, write.key))
    {
        value = committed->value;
    }
    if (value)
    {
        m_updates.Put(write.space, write.key, {std::move(value), version, std::move(write.policy)});
    }
}

const StateUpdates&
MvccValidator::GetUpdates() const
{
    return m_updates;
}

StateUpdates
MvccValidator::TakeUpdates()
{
    return std::exchange(m_updates, {});
}

} // namespace iotledger
} // namespace ns3
