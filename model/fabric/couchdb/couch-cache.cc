/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-cache.h"

#include <iterator>
#include <utility>

namespace ns3
{
namespace iotledger
{

CouchCache::CouchCache(uint64_t capacity)
    : m_capacity(capacity)
{
}

const CouchCache::Entry*
CouchCache::Find(const std::string& key) const
{
    const auto found = m_byKey.find(key);
    return found == m_byKey.end() ? nullptr : &*found->second;
}

void
CouchCache::Put(const std::string& key, uint64_t bytes, std::optional<std::string> written)
{
    constexpr uint64_t CHUNK = 65'536; // [B] of fastcache
    constexpr uint64_t OVERHEAD = 48;  // [B] lengths, the version and a revision of 34 characters
    Remove(key);
    bytes += key.size() + OVERHEAD;
    if (bytes >= CHUNK || bytes > m_capacity)
    {
        return;
    }
    m_bytes += bytes;
    while (m_bytes > m_capacity)
    {
        Remove(m_entries.front().key);
    }
    m_entries.push_back({key, bytes, std::move(written)});
    m_byKey.emplace(m_entries.back().key, std::prev(m_entries.end()));
}

void
CouchCache::Remove(const std::string& key)
{
    if (const auto found = m_byKey.find(key); found != m_byKey.end())
    {
        const auto entry = found->second;
        m_byKey.erase(found);
        m_bytes -= entry->bytes;
        m_entries.erase(entry);
    }
}

void
CouchCache::Clear()
{
    m_byKey.clear();
    m_entries.clear();
    m_bytes = 0;
}

} // namespace iotledger
} // namespace ns3
