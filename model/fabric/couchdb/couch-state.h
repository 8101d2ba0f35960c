/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef COUCH_STATE_H
#define COUCH_STATE_H

#include "ns3/couch-index.h"
#include "ns3/couch-request.h"
#include "ns3/library-component.h"
#include "ns3/state-database.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace ns3
{
namespace iotledger
{

class CouchCache;
class MangoDatabase;

namespace fabric
{
class Block;
class TxReadWriteSet;
} // namespace fabric

/**
 * @ingroup iot-ledger
 * @brief The rules that CouchDB adds to the world state of a channel. It lists the requests that a
 * simulation or a commit sends; CouchDbClient takes the time for them. Internal.
 *
 * The values stay in the StateDatabase, in the form in which CouchDB returns them. The documents of
 * a namespace are parsed at its first rich query, and kept up to date from then on.
 *
 * A read fills the peer's cache if the key exists. A write only replaces what is cached, and does
 * so with the chaincode's own bytes. So peers may return the same JSON in different bytes.
 *
 * A key's endorsement policy is part of its document. Once a key of a chaincode has had one, the
 * peer reads every key that this chaincode writes: at the simulation, at validation and at commit.
 *
 * Source: Hyperledger Fabric v3.1.4, core/ledger/kvledger/txmgmt/statedb/statecouchdb,
 * privacyenabledstate/db.go (GetStateMetadata) and validation/tx_ops.go.
 * Left out: the first read of a key of `_lifecycle`, which then stays in a cache of its own; the
 * fields `_rev` and `~version`, except in the size of a document. The reads for policies are all
 * sent after the validation, and do not stop at a failed policy or a read conflict.
 */
class CouchState : public StateDatabase::Observer
{
  public:
    using Indexes = std::map<std::string, std::vector<CouchIndex>>; //!< by namespace

    struct Settings
    {
        std::string channel;
        uint32_t queryLimit{0}; //!< documents that one request returns at most
        uint32_t batchSize{0};  //!< documents that one request looks up or writes at most
        Indexes indexes;
    };

    struct Result
    {
        std::string key;
        VersionedValue value;
    };

    /// The results of a rich query, which the peer fetches in batches.
    struct Cursor
    {
        std::function<std::optional<Result>()> next; //!< returns none after the last
        std::string bookmark;                        //!< behind the latest batch
    };

    /// @param state must outlive all calls
    CouchState(Settings settings, const StateDatabase& state, std::shared_ptr<CouchCache> cache);
    ~CouchState() override;

    /// @return why CouchDB cannot store this key, or this value; empty if it can
    virtual std::string Check(const std::string& key, std::string_view value) const;

    /// From now on, reads of the state are those of a chaincode.
    virtual void BeginSimulation();

    /// Fetches the first batch of a range, even if the chaincode reads none of it.
    /// @param pageSize 0 or less: none
    /// @return what to call before each result is taken; it fetches the next batch if need be
    virtual std::function<void()> OpenRange(StateDatabase::Range range, int32_t pageSize);

    /// @param pageSize 0 or less: none
    /// @throws std::invalid_argument with the error of the peer or of CouchDB
    virtual std::shared_ptr<Cursor> Query(const std::string& name,
                                          const std::string& text,
                                          int32_t pageSize,
                                          const std::string& bookmark);

    /// @param results its encoded TxReadWriteSet @return what the chaincode has asked for
    virtual std::vector<CouchRequest> EndSimulation(std::string_view results);

    /// @return the requests for the versions that a block's transactions read, for their ranges,
    /// and for the policies of the keys that they write
    /// @param codes the verdicts so far
    virtual std::vector<CouchRequest> Preload(const fabric::Block& block,
                                              const std::vector<uint8_t>& codes);

    /// @return the requests that store what was written since the last call, and the savepoint
    virtual std::vector<CouchRequest> TakeWrites();

    /// @return why CouchDB has refused to store a committed value, and will always; empty if it has
    /// stored all. Neither the simulation nor the validation checks a document's size.
    virtual const std::string& GetRefusal() const;

    virtual const std::vector<CouchIndex>& GetIndexes(const std::string& name) const;

    /// @return how many documents were written since the last call for this index
    virtual uint64_t TakeLag(const std::string& name, std::size_t index);

    const VersionedValue* HandleRead(const std::string& name,
                                     const std::string& key,
                                     const VersionedValue* stored) override;
    void HandleWrite(const std::string& name,
                     const std::string& key,
                     std::optional<std::string>& value) override;

  private:
    struct Writes
    {
        uint64_t documents{0};
        uint64_t bytes{0};   //!< [B]
        uint64_t unknown{0}; //!< documents whose revision the peer has to look up
    };

    /// Requests a key unless it is cached, and caches it if it exists.
    void Read(const std::string& name, const std::string& key);

    void ReadPolicies(const fabric::TxReadWriteSet& sets); //!< of the written keys

    /// Reads the keys of which a transaction writes only the value or only the policy.
    /// @param written by earlier transactions of the block, as in the cache; it is extended
    void ReadOtherHalves(const fabric::TxReadWriteSet& sets, std::set<std::string>& written);

    void LoadVersions(const std::vector<fabric::TxReadWriteSet>& transactions);

    std::string NameInCache(const std::string& name, const std::string& key) const;
    MangoDatabase& GetDatabase(const std::string& name);

    /// Adds @p whole to the requests, in parts of at most @p most documents.
    void AddInBatches(const CouchRequest& whole, uint64_t most);

    Settings m_settings;
    const StateDatabase& m_state;
    std::shared_ptr<CouchCache> m_cache;
    std::map<std::string, std::unique_ptr<MangoDatabase>> m_databases; //!< by namespace
    std::map<std::pair<std::string, std::size_t>, uint64_t> m_lags;    //!< by index
    std::vector<CouchRequest> m_requests;
    std::set<std::string> m_withPolicies; //!< chaincodes of which a key has ever had a policy

    bool m_isSimulating{false};
    std::deque<VersionedValue> m_cached; //!< that reads of this simulation point to

    std::unordered_set<std::string> m_preloaded; //!< for the block that is being committed
    std::map<std::string, Writes> m_writes;      //!< by namespace
    std::string m_refusal;
};

/// Has the arguments of CouchState's constructor.
inline constexpr ComponentFunction<std::shared_ptr<CouchState>(const CouchState::Settings&,
                                                               const StateDatabase&,
                                                               const std::shared_ptr<CouchCache>&)>
    MAKE_COUCH_STATE{"ledger-extras", "MAKE_COUCH_STATE"};

/// Returns null if the observer is of another class.
inline constexpr ComponentFunction<CouchState*(StateDatabase::Observer*)> AS_COUCH_STATE{
    "ledger-extras",
    "AS_COUCH_STATE"};

} // namespace iotledger
} // namespace ns3

#endif /* COUCH_STATE_H */
