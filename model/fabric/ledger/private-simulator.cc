/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "private-simulator.h"

#include "fabric-rwset.pb.h"
#include "written-keys.h"

#include "ns3/block-hash.h"
#include "ns3/fabric-message.h"
#include "ns3/text-format.h"

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
SpellVersionOf(const VersionedValue* entry)
{
    return !entry ? "<nil>"
                  : Format("{{BlockNum: {}, TxNum: {}}}",
                           entry->version.block,
                           entry->version.transaction);
}

/// @return the entry of a namespace, which is added in the order of names if it is new
fabric::NsReadWriteSet&
FindOrAddNamespace(fabric::TxReadWriteSet& sets, const std::string& name)
{
    auto& entries = *sets.mutable_ns_rwset();
    int index = 0;
    while (index < entries.size() && entries[index].namespace_() < name)
    {
        index++;
    }
    if (index == entries.size() || entries[index].namespace_() != name)
    {
        entries.Add()->set_namespace_(name);
        for (int i = entries.size() - 1; i > index; i--)
        {
            entries.SwapElements(i, i - 1);
        }
    }
    return entries[index];
}

} // namespace

PrivateSimulator::PrivateSimulator(const StateDatabase& state)
    : m_state(state)
{
}

std::optional<std::string>
PrivateSimulator::Get(const Name& name, const std::string& key, std::string& error)
{
    const auto* value = m_state.Find(GetPrivateNamespace(name.first, name.second), key);
    const auto* hashed = m_state.Find(GetHashedNamespace(name.first, name.second), Sha256({key}));
    if (value && hashed ? value->version != hashed->version : value != hashed)
    {
        error = Format("private data matching public hash version is not available. Public hash "
                       "version = {}, Private data version = {}",
                       SpellVersionOf(hashed),
                       SpellVersionOf(value));
        return std::nullopt;
    }
    auto& recorded = m_collections[name];
    recorded.reads[key] = hashed ? std::make_optional(hashed->version) : std::nullopt;
    recorded.hasReadValue = true;
    return value ? std::make_optional(value->value) : std::nullopt;
}

const VersionedValue*
PrivateSimulator::GetHashed(const Name& name, const std::string& key)
{
    const auto* hashed = m_state.Find(GetHashedNamespace(name.first, name.second), Sha256({key}));
    m_collections[name].reads[key] = hashed ? std::make_optional(hashed->version) : std::nullopt;
    return hashed;
}

void
PrivateSimulator::Put(const Name& name, const std::string& key, std::string value, bool isPurge)
{
    m_collections[name].writes[key] = {std::move(value), isPurge};
}

std::string
PrivateSimulator::GetPolicy(const Name& name, const std::string& key)
{
    GetHashed(name, key);
    const auto* policy =
        m_state.FindPolicy(GetHashedNamespace(name.first, name.second), Sha256({key}));
    return policy ? *policy : std::string();
}

void
PrivateSimulator::PutPolicy(const Name& name, const std::string& key, std::string policy)
{
    m_collections[name].policies[key] = std::move(policy);
}

PrivateSimulator::Results
PrivateSimulator::Finish(SharedBytes& readWriteSet) const
{
    Results results;
    if (m_collections.empty())
    {
        return results;
    }
    fabric::TxReadWriteSet sets;
    DecodeMessage(sets, readWriteSet);
    const auto hash = [&results](const std::string& text) {
        results.preimages.emplace_back(std::string_view(text));
        return Sha256({text});
    };
    for (const auto& [name, recorded] : m_collections)
    {
        fabric::HashedRWSet hashed;
        fabric::KVRWSet clear;
        for (const auto& [key, version] : recorded.reads)
        {
            auto& read = *hashed.add_hashed_reads();
            read.set_key_hash(hash(key));
            if (version)
            {
                read.mutable_version()->set_block_num(version->block);
                read.mutable_version()->set_tx_num(version->transaction);
            }
        }
        for (const auto& [key, written] : recorded.writes)
        {
            auto& write = *clear.add_writes();
            write.set_key(key);
            write.set_is_delete(written.value.empty());
            write.set_value(written.value);
            auto& hashes = *hashed.add_hashed_writes();
            hashes.set_key_hash(hash(key));
            hashes.set_is_delete(write.is_delete());
            hashes.set_value_hash(write.is_delete() ? "" : hash(written.value));
            hashes.set_is_purge(written.isPurge);
        }
        for (const auto& [key, policy] : recorded.policies)
        {
            clear.add_metadata_writes()->set_key(key); // tells members of the value's new version
            auto& write = *hashed.add_metadata_writes();
            write.set_key_hash(hash(key));
            auto& parameter = *write.add_entries();
            parameter.set_name(VALIDATION_PARAMETER);
            parameter.set_value(policy);
        }
        auto& entry = *FindOrAddNamespace(sets, name.first).add_collection_hashed_rwset();
        entry.set_collection_name(name.second);
        entry.set_hashed_rwset(hashed.SerializeAsString());
        if (auto writes = clear.SerializeAsString(); !writes.empty())
        {
            entry.set_pvt_rwset_hash(Sha256({writes}));
            results.writeSets.push_back({name.first, name.second, std::move(writes)});
        }
        if (recorded.hasReadValue)
        {
            results.valuesRead.insert(name);
        }
    }
    readWriteSet = EncodeMessage(sets);
    return results;
}

} // namespace iotledger
} // namespace ns3
