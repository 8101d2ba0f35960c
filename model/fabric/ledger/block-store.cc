/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "block-store.h"

#include "ns3/assert.h"
#include "ns3/fatal-error.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

BlockStore::BlockStore(uint64_t first, uint64_t inMemory)
    : m_first(first),
      m_archive(std::make_unique<BlockArchive>(inMemory))
{
}

BlockStore::~BlockStore() = default;

void
BlockStore::Append(SharedBytes block,
                   const SharedBytes& headerHash,
                   const std::vector<Transaction>& transactions)
{
    const auto number = GetHeight();
    m_byHash.emplace(headerHash.ToString(), number);
    for (uint32_t i = 0; i < transactions.size(); i++)
    {
        if (!transactions[i].id.empty())
        {
            m_byTransaction.emplace(transactions[i].id, Position{number, i, transactions[i].code});
        }
    }
    m_archive->Append(std::move(block));
}

uint64_t
BlockStore::GetHeight() const
{
    return m_first + m_archive->GetSize();
}

uint64_t
BlockStore::GetFirst() const
{
    return m_first;
}

SharedBytes
BlockStore::GetBlock(uint64_t number) const
{
    if (number < m_first || number >= GetHeight())
    {
        return SharedBytes();
    }
    return m_archive->Get(number - m_first);
}

std::optional<uint64_t>
BlockStore::FindByHash(const SharedBytes& headerHash) const
{
    const auto found = m_byHash.find(headerHash.ToString());
    return found == m_byHash.end() ? std::nullopt : std::make_optional(found->second);
}

std::optional<BlockStore::Position>
BlockStore::FindTransaction(const std::string& id) const
{
    const auto found = m_byTransaction.find(id);
    return found == m_byTransaction.end() ? std::nullopt : std::make_optional(found->second);
}

uint64_t
BlockStore::GetBytes() const
{
    return m_archive->GetMemoryBytes() + m_archive->GetFileBytes();
}

uint64_t
BlockStore::GetMemoryBytes() const
{
    return m_archive->GetMemoryBytes();
}

void
BlockArchive::CloseFile::operator()(std::FILE* file) const
{
    std::fclose(file);
}

BlockArchive::BlockArchive(uint64_t inMemory)
    : m_inMemory(inMemory)
{
}

void
BlockArchive::Append(SharedBytes bytes)
{
    m_memoryBytes += bytes.GetSize();
    auto& entry = m_entries.emplace_back();
    entry.size = bytes.GetSize();
    entry.bytes = std::move(bytes);
    while (m_entries.size() - m_moved > m_inMemory)
    {
        MoveToFile(m_entries[m_moved]);
        m_moved++;
    }
}

bool
BlockArchive::MoveToFile(Entry& entry)
{
    if (!m_file)
    {
        m_file.reset(std::tmpfile());
    }
    const auto bytes =
        entry.bytes.GetZeroTail() > 0 ? SharedBytes(entry.bytes.ToVector()) : entry.bytes;
    if (!m_file || std::fseek(m_file.get(), static_cast<long>(m_fileBytes), SEEK_SET) != 0 ||
        std::fwrite(bytes.GetHead(), 1, entry.size, m_file.get()) != entry.size ||
        std::fflush(m_file.get()) != 0)
    {
        return false;
    }
    entry.offset = m_fileBytes;
    entry.bytes = SharedBytes();
    m_fileBytes += entry.size;
    m_memoryBytes -= entry.size;
    return true;
}

SharedBytes
BlockArchive::Get(uint64_t index) const
{
    NS_ASSERT_MSG(index < m_entries.size(), "string " << index << " of " << m_entries.size());
    const auto& entry = m_entries[index];
    if (entry.bytes.GetSize() == entry.size)
    {
        return entry.bytes;
    }
    std::vector<uint8_t> bytes(entry.size);
    if (std::fseek(m_file.get(), static_cast<long>(entry.offset), SEEK_SET) != 0 ||
        std::fread(bytes.data(), 1, bytes.size(), m_file.get()) != bytes.size())
    {
        NS_FATAL_ERROR("cannot read back " << entry.size << " bytes of the temporary block file");
    }
    return SharedBytes(std::move(bytes));
}

uint64_t
BlockArchive::GetSize() const
{
    return m_entries.size();
}

uint64_t
BlockArchive::GetMemoryBytes() const
{
    return m_memoryBytes;
}

uint64_t
BlockArchive::GetFileBytes() const
{
    return m_fileBytes;
}

} // namespace iotledger
} // namespace ns3
