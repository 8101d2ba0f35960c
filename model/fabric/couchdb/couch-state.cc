/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-state.h"

#include "couch-cache.h"
#include "fabric-common.pb.h"
#include "fabric-peer.pb.h"
#include "fabric-rwset.pb.h"
#include "mango-database.h"

#include "ns3/ordered-envelope.h"
#include "ns3/private-write-set.h"
#include "ns3/text-format.h"
#include "ns3/written-keys.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Has the definitions of chaincodes, whose reads are not charged.
constexpr const char* LIFECYCLE_NAMESPACE = "_lifecycle";

/// [B] Source: Apache CouchDB 3.1.1 and 3.4.2, default.ini, [couchdb] max_document_size.
constexpr std::size_t LARGEST_DOCUMENT = 8'000'000;

/// [B] that the field `~version` adds to a document, for a key without a policy in an early block.
constexpr std::size_t VERSION_FIELD = 22;

/// Removes the first @p most documents from @p range. @return the request that returns them
CouchRequest
TakeRange(StateDatabase::Range& range, uint64_t most)
{
    CouchRequest request{CouchRequest::Kind::RANGE};
    for (; range.begin != range.end && request.documents < most; ++range.begin)
    {
        request.documents++;
        request.bytes += range.begin->second->second.value.size();
    }
    request.examined = request.documents;
    return request;
}

/// Has the requests from number @p first on sent at the same time.
void
MakeConcurrent(std::vector<CouchRequest>& requests, std::size_t first)
{
    for (; first < requests.size(); first++)
    {
        requests[first].isConcurrent = true;
    }
}

} // namespace

CouchState::CouchState(Settings settings,
                       const StateDatabase& state,
                       std::shared_ptr<CouchCache> cache)
    : m_settings(std::move(settings)),
      m_state(state),
      m_cache(std::move(cache))
{
}

CouchState::~CouchState() = default;

std::string
CouchState::Check(const std::string& key, std::string_view value) const
{
    if (key.empty())
    {
        return "invalid key. Empty string is not supported as a key by couchdb";
    }
    if (key.front() == '_')
    {
        return "invalid key [" + key + "], cannot begin with \"_\"";
    }
    if (const auto document = ParseCouchDocument(value))
    {
        for (auto field = document->begin(); field != document->end(); ++field)
        {
            if (field.key() == "~version" || field.key().starts_with("_"))
            {
                return "field [" + field.key() + "] is not valid for the CouchDB state database";
            }
        }
    }
    return "";
}

void
CouchState::BeginSimulation()
{
    m_isSimulating = true;
}

const VersionedValue*
CouchState::HandleRead(const std::string& name,
                       const std::string& key,
                       const VersionedValue* stored)
{
    if (!m_isSimulating || name == LIFECYCLE_NAMESPACE)
    {
        return stored;
    }
    const auto* entry = stored ? m_cache->Find(NameInCache(name, key)) : nullptr;
    if (!entry)
    {
        Read(name, key);
    }
    else if (entry->written)
    {
        m_cached.emplace_back(*stored).value = *entry->written;
        return &m_cached.back();
    }
    return stored;
}

void
CouchState::Read(const std::string& name, const std::string& key)
{
    const auto* stored = m_state.FindStored(name, key);
    const auto cacheKey = NameInCache(name, key);
    if (!stored)
    {
        m_requests.push_back({CouchRequest::Kind::READ});
    }
    else if (!m_cache->Find(cacheKey))
    {
        m_requests.push_back({CouchRequest::Kind::READ, 0, stored->value.size()});
        m_cache->Put(cacheKey, stored->value.size());
    }
}

void
CouchState::ReadPolicies(const fabric::TxReadWriteSet& sets)
{
    for (const auto& entry : sets.ns_rwset())
    {
        if (m_withPolicies.count(entry.namespace_()) > 0)
        {
            for (const auto& write : ListWrittenKeys(entry))
            {
                Read(write.space, write.key);
            }
        }
    }
}

void
CouchState::ReadOtherHalves(const fabric::TxReadWriteSet& sets, std::set<std::string>& written)
{
    for (const auto& entry : sets.ns_rwset())
    {
        const bool hasPolicies = m_withPolicies.count(entry.namespace_()) > 0;
        std::map<std::pair<std::string, std::string>, std::vector<WrittenKey>> byKey;
        for (const auto& write : ListWrittenKeys(entry))
        {
            byKey[{write.space, write.key}].push_back(write);
        }
        for (const auto& [key, writes] : byKey)
        {
            const auto& write = writes.front();
            if (written.insert(NameInCache(write.space, write.key)).second && writes.size() == 1 &&
                !write.isDelete && (hasPolicies || write.policy))
            {
                Read(write.space, write.key);
            }
        }
    }
}

std::function<void()>
CouchState::OpenRange(StateDatabase::Range range, int32_t pageSize)
{
    uint64_t left = pageSize > 0 ? static_cast<uint64_t>(pageSize) : UINT64_MAX; // to be fetched
    m_requests.push_back(TakeRange(range, std::min<uint64_t>(left, m_settings.queryLimit)));
    uint64_t waiting = m_requests.back().documents;
    left -= waiting;
    return [this, range, left, waiting]() mutable {
        if (waiting == 0 && left > 0 && range.begin != range.end)
        {
            m_requests.push_back(TakeRange(range, std::min<uint64_t>(left, m_settings.queryLimit)));
            waiting = m_requests.back().documents;
            left -= waiting;
        }
        waiting -= waiting > 0 ? 1 : 0;
    };
}

std::shared_ptr<CouchState::Cursor>
CouchState::Query(const std::string& name,
                  const std::string& text,
                  int32_t pageSize,
                  const std::string& bookmark)
{
    struct Progress : Cursor
    {
        std::vector<Result> batch;
        std::size_t position{0};
        uint64_t left{0};                  //!< results that may still be fetched
        std::optional<std::size_t> latest; //!< number of its latest request
    };

    const auto query = std::make_shared<const MangoQuery>(text);
    const auto cursor = std::make_shared<Progress>();
    cursor->bookmark = bookmark.empty() ? query->bookmark : bookmark;
    cursor->left = pageSize > 0 ? static_cast<uint64_t>(pageSize) : UINT64_MAX;
    const auto fetch = [this, name, query, own = cursor.get()] {
        const auto& database = GetDatabase(name);
        auto& request = m_requests.emplace_back(CouchRequest{CouchRequest::Kind::QUERY});
        const auto limit = std::min<uint64_t>(own->left, m_settings.queryLimit);
        auto answer = database.Find(*query, own->bookmark, limit);
        own->batch.clear();
        own->position = 0;
        for (auto& match : answer.matches)
        {
            auto value = *m_state.FindStored(name, match.key);
            if (match.projection)
            {
                value.value = std::move(*match.projection);
            }
            request.bytes += value.value.size();
            own->batch.push_back({std::move(match.key), std::move(value)});
        }
        own->left = own->batch.size() < limit ? 0 : own->left - limit;
        own->bookmark = std::move(answer.bookmark);
        request.documents = own->batch.size();
        request.examined = answer.examined;
        request.examinedBytes = answer.examinedBytes;
        request.name = name;
        request.index = answer.index;
        request.shape = query->shape;
        request.firstBatch = m_requests.size() - 1;
        if (const auto previous = std::exchange(own->latest, request.firstBatch))
        {
            request.firstBatch = m_requests[*previous].firstBatch;
            m_requests[*previous].isLastBatch = false;
        }
    };
    fetch();
    cursor->next = [fetch, own = cursor.get()]() -> std::optional<Result> {
        if (own->position == own->batch.size() && own->left > 0)
        {
            fetch();
        }
        if (own->position == own->batch.size())
        {
            return std::nullopt;
        }
        return std::move(own->batch[own->position++]);
    };
    return cursor;
}

std::vector<CouchRequest>
CouchState::EndSimulation(std::string_view results)
{
    if (fabric::TxReadWriteSet sets;
        !m_withPolicies.empty() && sets.ParseFromString(std::string(results)))
    {
        ReadPolicies(sets);
    }
    m_isSimulating = false;
    m_cached.clear();
    return std::exchange(m_requests, {});
}

std::vector<CouchRequest>
CouchState::Preload(const fabric::Block& block, const std::vector<uint8_t>& codes)
{
    std::vector<fabric::TxReadWriteSet> passed; // of those that have met their policies
    for (std::size_t i = 0; i < codes.size(); i++)
    {
        const bool hasPassed = codes[i] == fabric::VALID || codes[i] == fabric::NOT_VALIDATED;
        const auto results = FindResults(block.data().data(static_cast<int>(i)));
        fabric::TxReadWriteSet sets;
        if ((hasPassed || codes[i] == fabric::ENDORSEMENT_POLICY_FAILURE) && results &&
            sets.ParseFromArray(results->data(), static_cast<int>(results->size())))
        {
            ReadPolicies(sets);
            if (hasPassed)
            {
                passed.push_back(std::move(sets));
            }
        }
    }
    MakeConcurrent(m_requests, 0); // several workers validate
    LoadVersions(passed);
    std::set<std::string> written;
    for (const auto& sets : passed)
    {
        ReadOtherHalves(sets, written);
    }
    return std::exchange(m_requests, {});
}

void
CouchState::LoadVersions(const std::vector<fabric::TxReadWriteSet>& transactions)
{
    m_preloaded.clear();
    std::map<std::string, uint64_t> missing; // keys, by namespace
    const auto load = [&](const std::string& name, const std::string& key) {
        const auto cacheKey = NameInCache(name, key);
        if (name != LIFECYCLE_NAMESPACE && m_preloaded.insert(cacheKey).second &&
            !m_cache->Find(cacheKey))
        {
            missing[name]++;
        }
    };
    for (const auto& sets : transactions)
    {
        for (const auto& entry : sets.ns_rwset())
        {
            fabric::KVRWSet set;
            set.ParseFromString(entry.rwset());
            for (const auto& read : set.reads())
            {
                load(entry.namespace_(), read.key());
            }
            for (const auto& info : set.range_queries_info())
            {
                auto range =
                    m_state.FindRange(entry.namespace_(), info.start_key(), info.end_key());
                AddInBatches(TakeRange(range, UINT64_MAX), m_settings.queryLimit);
            }
            for (const auto& collection : entry.collection_hashed_rwset())
            {
                fabric::HashedRWSet hashed;
                hashed.ParseFromString(collection.hashed_rwset());
                for (const auto& read : hashed.hashed_reads())
                {
                    load(GetHashedNamespace(entry.namespace_(), collection.collection_name()),
                         read.key_hash());
                }
            }
        }
    }
    const auto first = m_requests.size();
    for (const auto& [name, keys] : missing)
    {
        AddInBatches({CouchRequest::Kind::LOOKUP, keys}, m_settings.batchSize);
    }
    MakeConcurrent(m_requests, first);
}

void
CouchState::HandleWrite(const std::string& name,
                        const std::string& key,
                        std::optional<std::string>& value)
{
    if (m_state.HasPolicies() && m_state.FindPolicy(name, key))
    {
        m_withPolicies.insert(name.substr(0, name.find(HASHED_NAMESPACE_MARK)));
    }
    const auto cacheKey = NameInCache(name, key);
    const bool isCached = m_cache->Find(cacheKey) != nullptr;
    auto& writes = m_writes[name];
    writes.documents++;
    writes.unknown += !isCached && m_preloaded.count(cacheKey) == 0 ? 1 : 0;
    const auto database = m_databases.find(name);
    if (!value)
    {
        m_cache->Remove(cacheKey);
        if (database != m_databases.end())
        {
            database->second->Remove(key);
        }
        return;
    }
    writes.bytes += value->size();
    auto document = ParseCouchDocument(*value);
    std::optional<std::string> written;
    if (auto rewritten = document ? WriteCouchJson(*document) : ""; document && rewritten != *value)
    {
        written = std::exchange(*value, std::move(rewritten));
    }
    if (document && m_refusal.empty() && value->size() + VERSION_FIELD > LARGEST_DOCUMENT &&
        MeasureCouchJson(*document) + VERSION_FIELD > LARGEST_DOCUMENT)
    {
        m_refusal = Format("the key '{}' of {} has {} B of JSON, and max_document_size is {}",
                           key,
                           name,
                           value->size(),
                           LARGEST_DOCUMENT);
    }
    if (isCached)
    {
        m_cache->Put(cacheKey, value->size(), std::move(written));
    }
    if (database != m_databases.end())
    {
        database->second->Put(key,
                              std::move(document).value_or(CouchJson::object()),
                              value->size());
    }
}

std::vector<CouchRequest>
CouchState::TakeWrites()
{
    for (const auto& [name, writes] : m_writes)
    {
        if (writes.unknown > 0)
        {
            AddInBatches({CouchRequest::Kind::LOOKUP, writes.unknown}, m_settings.batchSize);
        }
    }
    for (const auto& [name, writes] : std::exchange(m_writes, {}))
    {
        AddInBatches({CouchRequest::Kind::UPDATE, writes.documents, writes.bytes, 0, 0, name},
                     m_settings.batchSize);
        for (std::size_t index = 0; index < GetIndexes(name).size(); index++)
        {
            m_lags[{name, index}] += writes.documents;
        }
    }
    MakeConcurrent(m_requests, 0);
    m_requests.push_back({CouchRequest::Kind::SAVEPOINT});
    return std::exchange(m_requests, {});
}

const std::string&
CouchState::GetRefusal() const
{
    return m_refusal;
}

const std::vector<CouchIndex>&
CouchState::GetIndexes(const std::string& name) const
{
    static const std::vector<CouchIndex> none;
    const auto found = m_settings.indexes.find(name);
    return found == m_settings.indexes.end() ? none : found->second;
}

uint64_t
CouchState::TakeLag(const std::string& name, std::size_t index)
{
    return std::exchange(m_lags[{name, index}], 0);
}

std::string
CouchState::NameInCache(const std::string& name, const std::string& key) const
{
    return m_settings.channel + '\0' + name + '\0' + key;
}

MangoDatabase&
CouchState::GetDatabase(const std::string& name)
{
    auto& database = m_databases[name];
    if (!database)
    {
        database = std::make_unique<MangoDatabase>(GetIndexes(name));
        for (auto range = m_state.FindRange(name, "", ""); range.begin != range.end; ++range.begin)
        {
            const auto& [key, stored] = *range.begin->second;
            database->Put(key,
                          ParseCouchDocument(stored.value).value_or(CouchJson::object()),
                          stored.value.size());
        }
    }
    return *database;
}

void
CouchState::AddInBatches(const CouchRequest& whole, uint64_t most)
{
    uint64_t left = whole.documents;
    do
    {
        auto& part = m_requests.emplace_back(whole);
        part.documents = std::min(left, most);
        part.bytes = whole.bytes * part.documents / std::max<uint64_t>(whole.documents, 1);
        part.examined = std::min(whole.examined, part.documents);
        left -= part.documents;
    } while (left > 0);
}

const ComponentDefinition COUCH_STATE_MAKER(MAKE_COUCH_STATE, [](auto&... arguments) {
    return std::make_shared<CouchState>(arguments...);
});

const ComponentDefinition COUCH_STATE_CAST(AS_COUCH_STATE, [](StateDatabase::Observer* observer) {
    return dynamic_cast<CouchState*>(observer);
});

} // namespace iotledger
} // namespace ns3
