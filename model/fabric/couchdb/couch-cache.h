/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_CACHE_H
#define COUCH_CACHE_H

#include <cstdint>
#include <list>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The keys whose values a peer has in memory, so that it need not ask CouchDB. Internal.
 *
 * When the cache is full, the entry that was stored first leaves, however often it was read.
 *
 * Source: Hyperledger Fabric v3.1.4, statecouchdb/cache.go, and the fastcache in its vendor folder.
 * Left out: fastcache's 512 buckets, each of which is full by itself.
 */
class CouchCache
{
  public:
    struct Entry
    {
        std::string key;
        uint64_t bytes{0}; //!< [B]

        /// The value as a block wrote it, if CouchDB would return other bytes.
        std::optional<std::string> written;
    };

    explicit CouchCache(uint64_t capacity); //!< @param capacity [B]

    const Entry* Find(const std::string& key) const; //!< @return null if it is not cached

    /// Adds or replaces an entry, unless it takes 64 KB or more. @param bytes [B] of the value
    void Put(const std::string& key, uint64_t bytes, std::optional<std::string> written = {});
    void Remove(const std::string& key);
    void Clear();

  private:
    uint64_t m_capacity;        //!< [B]
    uint64_t m_bytes{0};        //!< [B]
    std::list<Entry> m_entries; //!< oldest first
    std::unordered_map<std::string_view, std::list<Entry>::iterator> m_byKey;
};

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_CACHE_H */
