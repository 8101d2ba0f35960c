/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "transient-store.h"

#include <iterator>

namespace ns3
{
namespace iotledger
{

void
TransientStore::Add(const std::string& txId, const PrivateWriteSet& set, uint64_t height)
{
    m_entries.emplace(txId, Entry{set, height});
    m_bytes += set.writes.size();
}

std::vector<std::string>
TransientStore::Find(const std::string& txId,
                     const std::string& chaincode,
                     const std::string& collection) const
{
    std::vector<std::string> found;
    for (auto [entry, end] = m_entries.equal_range(txId); entry != end; ++entry)
    {
        const auto& set = entry->second.set;
        if (set.chaincode == chaincode && set.collection == collection)
        {
            found.push_back(set.writes);
        }
    }
    return found;
}

void
TransientStore::Remove(const std::string& txId)
{
    for (auto [entry, end] = m_entries.equal_range(txId); entry != end;)
    {
        m_bytes -= entry->second.set.writes.size();
        entry = m_entries.erase(entry);
    }
}

void
TransientStore::RemoveBelow(uint64_t height)
{
    for (auto entry = m_entries.begin(); entry != m_entries.end();)
    {
        const bool isOld = entry->second.height < height;
        m_bytes -= isOld ? entry->second.set.writes.size() : 0;
        entry = isOld ? m_entries.erase(entry) : std::next(entry);
    }
}

uint64_t
TransientStore::GetBytes() const
{
    return m_bytes;
}

} // namespace iotledger
} // namespace ns3
