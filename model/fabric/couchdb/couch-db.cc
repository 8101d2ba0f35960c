/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "couch-db.h"

#include "couch-cache.h"

#include "ns3/cost-attribute.h"
#include "ns3/simulator.h"
#include "ns3/uinteger.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(CouchDbCosts);
NS_OBJECT_ENSURE_REGISTERED(CouchDb);

TypeId
CouchDbCosts::GetTypeId()
{
    static TypeId tid = [] {
        using Costs = CouchDbCosts;
        constexpr auto MEASURED = CostSource::MEASURED;
        auto id = TypeId("ns3::iotledger::CouchDbCosts")
                      .SetParent<Object>()
                      .SetGroupName("IotLedger")
                      .AddConstructor<CouchDbCosts>()
                      .AddAttribute("IndexDelay",
                                    "Time from a write until CouchDB updates the indexes in the "
                                    "background, unless a query needs them earlier. Source: "
                                    "estimated from the first query after thousands of writes.",
                                    TimeValue(Seconds(5)),
                                    MakeTimeAccessor(&Costs::indexDelay),
                                    MakeTimeChecker(Time(0)));
        AddCostAttribute<&Costs::read>(id,
                                       "Read",
                                       "Reading one key, present or absent",
                                       MicroSeconds(1900),
                                       MEASURED);
        AddCostAttribute<&Costs::range>(id,
                                        "Range",
                                        "A request for a range, without its documents",
                                        MicroSeconds(2500),
                                        MEASURED);
        AddCostAttribute<&Costs::query>(id,
                                        "Query",
                                        "A request of a rich query, without its documents",
                                        MicroSeconds(5500),
                                        MEASURED);
        AddCostAttribute<&Costs::examineDocument>(
            id,
            "ExamineDocument",
            "Each document that a range or a rich query examines",
            MicroSeconds(90),
            MEASURED);
        AddCostAttribute<&Costs::returnDocument>(
            id,
            "ReturnDocument",
            "Each document that a range or a rich query returns",
            MicroSeconds(45),
            MEASURED);
        AddCostAttribute<&Costs::lookup>(id,
                                         "Lookup",
                                         "A request for the versions of keys, without the keys",
                                         MicroSeconds(2000),
                                         MEASURED);
        AddCostAttribute<&Costs::lookupDocument>(id,
                                                 "LookupDocument",
                                                 "Each key whose version is looked up",
                                                 MicroSeconds(280),
                                                 MEASURED);
        AddCostAttribute<&Costs::update>(id,
                                         "Update",
                                         "A bulk update, without its documents and the sync",
                                         MicroSeconds(4000));
        AddCostAttribute<&Costs::updateDocument>(id,
                                                 "UpdateDocument",
                                                 "Each document of a bulk update",
                                                 MicroSeconds(160),
                                                 MEASURED);
        AddCostAttribute<&Costs::savepoint>(id,
                                            "Savepoint",
                                            "Storing the number of a block, without the sync",
                                            MicroSeconds(5000));
        AddCostAttribute<&Costs::indexDocument>(id,
                                                "IndexDocument",
                                                "Entering a changed document in one index",
                                                MicroSeconds(260),
                                                MEASURED);
        AddCostAttribute<&Costs::byte>(id,
                                       "Byte",
                                       "Each byte of a value that is examined, returned or written",
                                       NanoSeconds(30));
        AddCostAttribute<&Costs::peerRequest>(id,
                                              "PeerRequest",
                                              "The peer's side of a request",
                                              MicroSeconds(450),
                                              MEASURED);
        AddCostAttribute<&Costs::peerDocument>(
            id,
            "PeerDocument",
            "The peer's side of each document that is returned or written",
            MicroSeconds(35),
            MEASURED);
        return id;
    }();
    return tid;
}

TypeId
CouchDb::GetTypeId()
{
    static TypeId tid =
        TypeId("ns3::iotledger::CouchDb")
            .SetParent<Object>()
            .SetGroupName("IotLedger")
            .AddAttribute("CacheSize",
                          "Size of a peer's cache for values from CouchDB, in MB. The size is "
                          "rounded up to a multiple of 32 MB. A size of 0 disables the cache. "
                          "Source: core.yaml, ledger.state.couchDBConfig.cacheSize.",
                          UintegerValue(64),
                          MakeUintegerAccessor(&CouchDb::m_cacheSize),
                          MakeUintegerChecker<uint32_t>())
            .AddAttribute("InternalQueryLimit",
                          "Maximum number of documents that a peer fetches from CouchDB in one "
                          "request. Source: core.yaml, "
                          "ledger.state.couchDBConfig.internalQueryLimit.",
                          UintegerValue(1000),
                          MakeUintegerAccessor(&CouchDb::m_queryLimit),
                          MakeUintegerChecker<uint32_t>(1))
            .AddAttribute("MaxBatchUpdateSize",
                          "Maximum number of documents in one bulk update of CouchDB. Source: "
                          "core.yaml, ledger.state.couchDBConfig.maxBatchUpdateSize.",
                          UintegerValue(1000),
                          MakeUintegerAccessor(&CouchDb::m_batchSize),
                          MakeUintegerChecker<uint32_t>(1))
            .AddTraceSource("Queried",
                            "CouchDB has answered a request of a rich query.",
                            MakeTraceSourceAccessor(&CouchDb::queried),
                            "ns3::iotledger::CouchDb::QueriedCallback");
    return tid;
}

CouchDb::CouchDb(Ptr<Process> process, Ptr<const CouchDbCosts> costs, CouchState::Indexes indexes)
    : m_process(process),
      m_costs(costs),
      m_indexes(std::move(indexes))
{
}

CouchDb::~CouchDb() = default;

std::shared_ptr<CouchState>
CouchDb::Open(const std::string& channel, const StateDatabase& state)
{
    constexpr uint64_t STEP = 32; // [MB] fastcache has 512 buckets, of chunks of 64 KB
    if (!m_cache)
    {
        m_cache = std::make_shared<CouchCache>(((m_cacheSize + STEP - 1) / STEP * STEP) << 20);
    }
    m_cache->Clear();
    auto& database = m_channels[channel];
    if (!database.state)
    {
        database.state =
            MAKE_COUCH_STATE(CouchState::Settings{channel, m_queryLimit, m_batchSize, m_indexes},
                             state,
                             m_cache);
    }
    return database.state;
}

Process&
CouchDb::GetProcess() const
{
    return *m_process;
}

const CouchDbCosts&
CouchDb::GetCosts() const
{
    return *m_costs;
}

void
CouchDb::SetCommitting(const std::string& channel, bool isCommitting)
{
    auto& database = m_channels[channel];
    const Time now = Simulator::Now();
    database.commitTime += now - database.committingSince.value_or(now);
    database.committingSince = isCommitting ? std::make_optional(now) : std::nullopt;
}

Time
CouchDb::GetCommitTime() const
{
    const Time now = Simulator::Now();
    Time most;
    for (const auto& [channel, database] : m_channels)
    {
        most = std::max(most, database.commitTime + now - database.committingSince.value_or(now));
    }
    return most;
}

void
CouchDb::DoDispose()
{
    m_process = nullptr;
    Object::DoDispose();
}

} // namespace iotledger
} // namespace ns3
