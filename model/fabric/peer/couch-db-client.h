/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_DB_CLIENT_H
#define COUCH_DB_CLIENT_H

#include "ns3/couch-db.h"
#include "ns3/shared-bytes.h"

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class FabricLedger;
class PeerRuntime;

/**
 * @brief Sends the requests of one channel of a running peer to its CouchDB, and waits for them.
 * Only concurrent requests (CouchRequest::isConcurrent) overlap. Internal.
 *
 * A write leaves the indexes behind. CouchDB updates them after CouchDbCosts::indexDelay, or when a
 * query needs one; that query then waits.
 */
class CouchDbClient
{
  public:
    using Done = std::function<void()>;

    /// @return null if the peer's node has no CouchDb
    static std::shared_ptr<CouchDbClient> Open(const PeerRuntime& runtime,
                                               const std::string& channel,
                                               FabricLedger& ledger);

    CouchDbClient(const PeerRuntime& runtime,
                  Ptr<CouchDb> server,
                  std::string channel,
                  FabricLedger& ledger);

    void SetCommitting(bool isCommitting); //!< see CouchDb

    /// Fetches the versions that the transactions of @p block read. @param codes verdicts so far
    void Preload(const fabric::Block& block, const std::vector<uint8_t>& codes, Done done);

    /// Stores the changes of the block of this number, which the ledger has just committed.
    void Write(uint64_t block, Done done);

    const std::string& GetRefusal() const; //!< see CouchState

  private:
    friend class CouchSimulation;

    using IndexId = std::pair<std::string, std::size_t>; //!< namespace and number

    struct Sequence
    {
        std::vector<CouchRequest> requests;
        std::string function; //!< of the chaincode
        std::string subject;  //!< what the peer goes on with, for the CauseObserver
        Done done;
        std::size_t sent{0};
        std::size_t answered{0};
        std::map<std::size_t, CouchDb::Answered> queries{}; //!< unfinished, by their first batch
    };

    struct Indexer
    {
        bool isScheduled{false};
        bool isRunning{false};
        std::vector<Done> waiting;
    };

    void Start(Sequence sequence);
    void SendNext(const std::shared_ptr<Sequence>& sequence);
    void SendOne(const std::shared_ptr<Sequence>& sequence, const CouchRequest& request);
    void Send(const CouchRequest& request, Done done);

    /// Adds an answered batch to its rich query, and reports the query after its last batch.
    void CountBatch(Sequence& sequence, const CouchRequest& batch, Time duration);

    void ScheduleIndexes(const std::string& name);
    void UpdateIndex(const IndexId& index, Done done);

    /// Runs @p serial on one of CouchDB's threads, then @p parallel divided among its shards.
    void Work(Time serial, Time parallel, Done done);

    const PeerRuntime& m_runtime;
    Ptr<CouchDb> m_server;
    std::string m_channel;
    std::shared_ptr<CouchState> m_state;
    std::map<IndexId, Indexer> m_indexers;
};

/// What one simulation asks of CouchDB, on all channels that it enters. Internal.
class CouchSimulation
{
  public:
    /// Notes the chaincode's requests on a channel from now on. @param client null with LevelDB
    void Enter(CouchDbClient* client);

    /// The chaincode has returned. @param results its TxReadWriteSet, of the first channel
    void End(const SharedBytes& results);

    bool IsEmpty() const;

    /// Sends the requests. This object must last until @p done is called.
    /// @param function of the chaincode
    void Send(const std::string& function, CouchDbClient::Done done);

  private:
    std::vector<std::pair<CouchDbClient*, std::vector<CouchRequest>>> m_channels;
};

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_DB_CLIENT_H */
