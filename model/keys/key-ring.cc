/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-ring.h"

namespace ns3
{
namespace iotledger
{

KeyRing::KeyRing(std::shared_ptr<KeyPool> pool)
    : m_pool(pool),
      m_devices(pool),
      m_topics(pool, KeyPool::TOPICS)
{
}

void
KeyRing::StoreOwn(const PublicKey& key)
{
    FindStore(key.owner.kind).StoreOwn(key.owner.number, key.key);
}

std::shared_ptr<const KeyPool::Batch>
KeyRing::StoreAll(const SharedBytes& message, const KeyOwner& own)
{
    auto batch = m_pool->Read(message);
    if (batch && !m_devices.StoreAll(*batch, own.number))
    {
        for (const auto& key : batch->keys)
        {
            if (key.owner != own)
            {
                Store(key);
            }
        }
    }
    return batch;
}

void
KeyRing::StoreAll(const KeyRing& other)
{
    m_devices.StoreAll(other.m_devices);
    m_topics.StoreAll(other.m_topics);
}

bool
KeyRing::Store(const PublicKey& key)
{
    return FindStore(key.owner.kind).Store(key.owner.number, key.key);
}

const SharedBytes&
KeyRing::Get(const KeyOwner& owner) const
{
    return GetStore(owner.kind).Get(owner.number);
}

bool
KeyRing::Matches(const PublicKey& key) const
{
    return GetStore(key.owner.kind).Matches(key.owner.number, key.key);
}

void
KeyRing::Tamper(const PublicKey& replacement)
{
    FindStore(replacement.owner.kind).Tamper(replacement.owner.number, replacement.key);
}

const KeyStore&
KeyRing::GetStore(KeyOwner::Kind kind) const
{
    return kind == KeyOwner::Kind::DEVICE ? m_devices : m_topics;
}

uint64_t
KeyRing::GetBytes() const
{
    return m_devices.GetBytes() + m_topics.GetBytes();
}

KeyStore&
KeyRing::FindStore(KeyOwner::Kind kind)
{
    return kind == KeyOwner::Kind::DEVICE ? m_devices : m_topics;
}

void
PrivateKeys::Store(const KeyOwner& owner, const SharedBytes& key)
{
    m_keys[owner] = key;
}

const SharedBytes&
PrivateKeys::Get(const KeyOwner& owner) const
{
    static const SharedBytes none;
    const auto found = m_keys.find(owner);
    return found == m_keys.end() ? none : found->second;
}

std::set<KeyOwner>
PrivateKeys::GetOwners() const
{
    std::set<KeyOwner> owners;
    for (const auto& [owner, key] : m_keys)
    {
        owners.insert(owner);
    }
    return owners;
}

} // namespace iotledger
} // namespace ns3
