/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-store.h"

#include "ns3/mtp-message.h"

#include <algorithm>
#include <string_view>

namespace ns3
{
namespace iotledger
{

KeyPool::KeyPool()
    : m_keys(1)
{
}

KeyPool::Id
KeyPool::Intern(const SharedBytes& key)
{
    const SharedBytes own = key.Detach(); // from the message that it came in
    const std::size_t hash = std::hash<std::string_view>()(
        {reinterpret_cast<const char*>(own.GetHead()), own.GetHeadSize()});
    for (auto [same, end] = m_ids.equal_range(hash); same != end; ++same)
    {
        if (m_keys[same->second] == own)
        {
            return same->second;
        }
    }
    const Id id = static_cast<Id>(m_keys.size());
    m_keys.push_back(own);
    m_ids.emplace(hash, id);
    return id;
}

const KeyPool::Directory&
KeyPool::GetDirectory(Kind kind) const
{
    return m_directories[kind];
}

KeyPool::Id
KeyPool::Intern(Kind kind, uint32_t owner, const SharedBytes& key)
{
    auto& directory = m_directories[kind];
    const auto place = directory.positions.find(owner);
    if (place != directory.positions.end() && m_keys[directory.keys[place->second]] == key)
    {
        return directory.keys[place->second];
    }
    const Id id = Intern(key);
    if (place == directory.positions.end())
    {
        directory.positions[owner] = static_cast<uint32_t>(directory.owners.size());
        directory.owners.push_back(owner);
        directory.keys.push_back(id);
        directory.bytes.push_back((directory.bytes.empty() ? 0 : directory.bytes.back()) +
                                  key.GetSize());
    }
    return id;
}

std::shared_ptr<const KeyPool::Batch>
KeyPool::Read(const SharedBytes& message)
{
    constexpr std::size_t MOST_BATCHES = 8; // that nodes get at about the same time
    const auto heading = PeekMtp(message);
    if (!heading || heading->kind != MtpHeading::Kind::KEYS)
    {
        return nullptr;
    }
    for (const auto& batch : m_batches)
    {
        if (batch->message == message)
        {
            return batch;
        }
    }
    auto decoded = DecodeMtp(message);
    if (!decoded)
    {
        return nullptr;
    }
    auto batch = std::make_shared<Batch>();
    batch->message = message;
    batch->keys = std::move(std::get<MtpKeys>(*decoded).keys);
    const auto& directory = m_directories[DEVICES];
    const auto first = batch->keys.empty() ? directory.positions.end()
                                           : directory.positions.find(batch->keys[0].owner.number);
    if (first != directory.positions.end())
    {
        batch->first = first->second;
        batch->isOfDirectory =
            batch->keys.size() <= directory.owners.size() - batch->first &&
            std::equal(batch->keys.begin(),
                       batch->keys.end(),
                       directory.owners.begin() + batch->first,
                       [this, &directory](const PublicKey& key, const uint32_t& owner) {
                           const auto id = directory.keys[&owner - directory.owners.data()];
                           return key.owner == KeyOwner::Device(owner) && key.key == m_keys[id];
                       });
    }
    if (m_batches.size() == MOST_BATCHES)
    {
        m_batches.pop_back();
    }
    m_batches.push_front(batch);
    return batch;
}

const SharedBytes&
KeyPool::Get(Id id) const
{
    return m_keys.at(id);
}

KeyStore::KeyStore(std::shared_ptr<KeyPool> pool, KeyPool::Kind kind)
    : m_pool(std::move(pool)),
      m_kind(kind)
{
}

const SharedBytes&
KeyStore::GetNoKey()
{
    static const SharedBytes none(std::string_view("None"));
    return none;
}

bool
KeyStore::Store(uint32_t owner, const SharedBytes& key)
{
    if (owner == 0 || owner > MAX_OWNER)
    {
        return false;
    }
    const KeyPool::Id before = FindId(owner);
    const KeyPool::Id right = m_pool->Intern(m_kind, owner, key);
    const auto replacement = m_replacements->find(owner);
    const KeyPool::Id copy =
        replacement == m_replacements->end() ? right : m_pool->Intern(replacement->second);
    if (copy != before)
    {
        Put(owner, copy);
    }
    return true;
}

void
KeyStore::StoreOwn(uint32_t owner, const SharedBytes& key)
{
    const auto replacement = m_replacements->find(owner);
    m_others.Edit()[owner] =
        m_pool->Intern(replacement == m_replacements->end() ? key : replacement->second);
}

void
KeyStore::StoreAll(const KeyStore& other)
{
    m_known = other.m_known;
    m_others = other.m_others->empty() ? decltype(m_others)() : other.m_others;
    for (const auto& [owner, replacement] : *m_replacements)
    {
        if (FindId(owner) != KeyPool::NONE)
        {
            Store(owner, replacement);
        }
    }
}

bool
KeyStore::StoreAll(const KeyPool::Batch& batch, uint32_t own)
{
    const auto end = batch.first + static_cast<uint32_t>(batch.keys.size());
    const bool lacksOwn = IsWithin(own, m_known, end) && m_others->count(own) == 0;
    if (!batch.isOfDirectory || m_known < batch.first || !m_replacements->empty() || lacksOwn)
    {
        return false;
    }
    const auto& directory = m_pool->GetDirectory(m_kind);
    for (auto other = m_others->begin(); other != m_others->end();)
    {
        const auto& [owner, key] = *other;
        const bool isReplaced =
            IsWithin(owner, batch.first, end) &&
            (owner != own || key == directory.keys[directory.positions.at(owner)]);
        other = isReplaced ? m_others.Edit().erase(other) : std::next(other);
    }
    m_known = std::max(m_known, end);
    TakeNext();
    return true;
}

bool
KeyStore::IsWithin(uint32_t owner, uint32_t first, uint32_t end) const
{
    const auto& positions = m_pool->GetDirectory(m_kind).positions;
    const auto place = positions.find(owner);
    return place != positions.end() && place->second >= first && place->second < end;
}

KeyPool::Id
KeyStore::FindId(uint32_t owner) const
{
    if (!m_others->empty())
    {
        const auto other = m_others->find(owner);
        if (other != m_others->end())
        {
            return other->second;
        }
    }
    const auto& directory = m_pool->GetDirectory(m_kind);
    const auto place = directory.positions.find(owner);
    return place != directory.positions.end() && place->second < m_known
               ? directory.keys[place->second]
               : KeyPool::NONE;
}

void
KeyStore::Put(uint32_t owner, KeyPool::Id key)
{
    const auto& directory = m_pool->GetDirectory(m_kind);
    const uint32_t position = directory.positions.at(owner);
    if (position < m_known && directory.keys[position] == key)
    {
        m_others.Edit().erase(owner);
        return;
    }
    m_others.Edit()[owner] = key;
    TakeNext();
}

void
KeyStore::TakeNext()
{
    const auto& directory = m_pool->GetDirectory(m_kind);
    while (m_known < directory.owners.size())
    {
        const auto next = m_others->find(directory.owners[m_known]);
        if (next == m_others->end())
        {
            return;
        }
        if (next->second == directory.keys[m_known])
        {
            m_others.Edit().erase(next);
        }
        ++m_known;
    }
}

const SharedBytes&
KeyStore::Get(uint32_t owner) const
{
    return m_pool->Get(FindId(owner));
}

bool
KeyStore::Matches(uint32_t owner, const SharedBytes& key) const
{
    const auto& copy = Get(owner);
    return !copy.IsEmpty() && copy == key;
}

void
KeyStore::Tamper(uint32_t owner, const SharedBytes& replacement)
{
    m_replacements.Edit()[owner] = replacement;
    if (!Get(owner).IsEmpty())
    {
        Store(owner, replacement);
    }
}

uint32_t
KeyStore::GetCount() const
{
    return m_known +
           static_cast<uint32_t>(
               std::count_if(m_others->begin(), m_others->end(), [this](const auto& other) {
                   return !IsWithin(other.first, 0, m_known);
               }));
}

std::vector<uint32_t>
KeyStore::GetOwners() const
{
    const auto& all = m_pool->GetDirectory(m_kind).owners;
    std::vector<uint32_t> owners(all.begin(), all.begin() + m_known);
    if (!std::is_sorted(owners.begin(), owners.end())) // preinstalled keys are in order
    {
        std::sort(owners.begin(), owners.end());
    }
    for (const auto& [owner, key] : *m_others)
    {
        if (!IsWithin(owner, 0, m_known))
        {
            owners.push_back(owner);
        }
    }
    std::inplace_merge(owners.begin(), owners.begin() + m_known, owners.end());
    return owners;
}

uint64_t
KeyStore::GetBytes() const
{
    const auto& directory = m_pool->GetDirectory(m_kind);
    uint64_t bytes = m_known == 0 ? 0 : directory.bytes[m_known - 1];
    for (const auto& [owner, key] : *m_others)
    {
        bytes += m_pool->Get(key).GetSize();
        if (IsWithin(owner, 0, m_known))
        {
            bytes -= m_pool->Get(directory.keys[directory.positions.at(owner)]).GetSize();
        }
    }
    return bytes;
}

} // namespace iotledger
} // namespace ns3
