/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "state-database.h"

#include "ns3/state-updates.h"

#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

const StateDatabase::Ordered NO_ENTRIES;

/// [B] Fabric stores a version as two numbers of varying length, which count as eight bytes each
/// here.
constexpr uint64_t VERSION_BYTES{16};

} // namespace

const VersionedValue*
StateDatabase::Namespace::Find(const std::string& key) const
{
    const auto found = m_values.find(key);
    return found == m_values.end() ? nullptr : &found->second;
}

const StateDatabase::Ordered&
StateDatabase::Namespace::GetOrdered() const
{
    for (const auto* entry : m_unordered)
    {
        m_ordered.emplace(entry->first, entry);
    }
    m_unordered.clear();
    return m_ordered;
}

VersionedValue&
StateDatabase::Namespace::Take(const std::string& key)
{
    const auto [entry, isNew] = m_values.try_emplace(key);
    if (isNew)
    {
        m_unordered.push_back(&*entry);
    }
    return entry->second;
}

void
StateDatabase::Namespace::Remove(const std::string& key)
{
    GetOrdered(); // moves the key to m_ordered if it is in m_unordered
    m_ordered.erase(key);
    m_values.erase(key);
}

const VersionedValue*
StateDatabase::Find(const std::string& name, const std::string& key) const
{
    const auto* stored = FindStored(name, key);
    return m_observer ? m_observer->HandleRead(name, key, stored) : stored;
}

void
StateDatabase::SetObserver(std::shared_ptr<Observer> observer)
{
    m_observer = std::move(observer);
}

StateDatabase::Observer*
StateDatabase::GetObserver() const
{
    return m_observer.get();
}

const VersionedValue*
StateDatabase::FindStored(const std::string& name, const std::string& key) const
{
    const auto found = m_namespaces.find(name);
    return found == m_namespaces.end() ? nullptr : found->second.Find(key);
}

StateDatabase::Range
StateDatabase::FindRange(const std::string& name,
                         std::string_view start,
                         std::string_view end) const
{
    const auto found = m_namespaces.find(name);
    const auto& entries = found == m_namespaces.end() ? NO_ENTRIES : found->second.GetOrdered();
    if (!end.empty() && end <= start)
    {
        return {entries.end(), entries.end()};
    }
    return {entries.lower_bound(start), end.empty() ? entries.end() : entries.lower_bound(end)};
}

const std::string*
StateDatabase::FindPolicy(const std::string& name, const std::string& key) const
{
    const auto found = m_policies.find({name, key});
    return found == m_policies.end() ? nullptr : &found->second;
}

bool
StateDatabase::HasPolicies() const
{
    return !m_policies.empty();
}

std::vector<std::string>
StateDatabase::ListNamespaces() const
{
    std::vector<std::string> names;
    for (const auto& [name, entries] : m_namespaces)
    {
        names.push_back(name);
    }
    return names;
}

void
StateDatabase::SetPolicy(const std::string& name, const std::string& key, std::string policy)
{
    if (const auto old = m_policies.extract({name, key}))
    {
        m_bytes -= old.mapped().size();
    }
    if (!policy.empty())
    {
        m_bytes += policy.size();
        m_policies.emplace(std::pair(name, key), std::move(policy));
    }
}

void
StateDatabase::Apply(StateUpdates updates)
{
    for (auto& [name, changes] : updates.GetNamespaces())
    {
        auto& entries = m_namespaces[name];
        for (auto& [key, update] : changes)
        {
            if (update.value ? update.policy.has_value() : HasPolicies())
            {
                SetPolicy(name, key, update.value ? std::move(*update.policy) : std::string());
            }
            if (const auto* old = entries.Find(key))
            {
                m_size--;
                m_bytes -= key.size() + old->value.size();
                if (!update.value)
                {
                    entries.Remove(key);
                }
            }
            if (m_observer)
            {
                m_observer->HandleWrite(name, key, update.value);
            }
            if (update.value)
            {
                m_size++;
                m_bytes += key.size() + update.value->size();
                entries.Take(key) = {std::move(*update.value), update.version};
            }
        }
    }
}

uint64_t
StateDatabase::GetSize() const
{
    return m_size;
}

uint64_t
StateDatabase::GetBytes() const
{
    return m_bytes + m_size * VERSION_BYTES;
}

} // namespace iotledger
} // namespace ns3
