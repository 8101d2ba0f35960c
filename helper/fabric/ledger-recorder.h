/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_RECORDER_H
#define LEDGER_RECORDER_H

#include "ns3/block-recorder.h"
#include "ns3/csv-table.h"
#include "ns3/disagreement-recorder.h"
#include "ns3/fabric-network.h"
#include "ns3/failure-tally.h"
#include "ns3/read-conflict.h"
#include "ns3/unconfirmed-recorder.h"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class EventLog;
struct ConflictRow;

/**
 * @ingroup iot-ledger
 * @brief Makes transactions.csv and conflicts.csv, and holds the recorders of the ledger's other
 * tables.
 *
 * fabric-rows.h has the columns. A transaction has one row, however often it is sent; each attempt
 * that ends in a read conflict has a row in conflicts.csv (doc/read-conflicts.rst).
 */
class LedgerRecorder
{
  public:
    /// @param run number of the run @param events outlives this
    LedgerRecorder(uint64_t run, EventLog& events);

    void Watch(const FabricNetwork& network);

    void SetNetworkThreshold(double share); //!< see BlockRecorder

    /// Also records the invalid transactions of real programs, which only the blocks tell of.
    /// @param isGuest whether a transaction's creator is a real program
    void WatchGuests(std::function<bool(const FabricIdentity& creator)> isGuest);

    /// Writes the row of a transaction that has ended.
    /// @param round label of the round, or the name of the part that the transaction belongs to
    /// @param number of the transaction within it, from 0 @param client name of the node
    void HandleEnded(const std::string& round,
                     uint64_t number,
                     const std::string& client,
                     const std::string& operation,
                     const TransactionResult& result);

    /// Same, for an attempt that another attempt follows.
    void HandleRetried(const std::string& round,
                       uint64_t number,
                       const std::string& client,
                       const std::string& operation,
                       const TransactionResult& result);

    void HandleRoundEnded(const std::string& label); //!< writes why its transactions failed
    void HandleCrash(const std::string& node, bool isStop); //!< Fabric ends alike in both

    /// Writes all its tables. @param hasFaults writes unconfirmed.csv even if nothing failed
    /// @throws std::runtime_error if a file cannot be written
    void Write(const std::string& folder, bool hasFaults) const;

    const CsvTable& GetTransactions() const;
    const BlockRecorder& GetBlocks() const;

  private:
    /// Of a transaction, so far.
    struct Attempts
    {
        Time first; //!< when it began
        uint32_t count{0};
    };

    /// Counts an attempt, and writes its row of conflicts.csv if it has one.
    void AddAttempt(Attempts& attempts,
                    const std::string& round,
                    uint64_t number,
                    const std::string& client,
                    const std::string& operation,
                    const TransactionResult& result);
    /// Completes @p row with what a peer has found, and writes it.
    void AddConflict(ConflictRow& row, const std::string& channel, const ReadConflict& conflict);
    /// Writes the events and conflicts of real programs in a block that @p peer has committed.
    void RecordGuests(const std::string& peer,
                      const std::string& channel,
                      const SharedBytes& bytes);
    void WatchPeer(Ptr<FabricPeer> peer, const std::string& name);
    /// @return the private key with this @p hash, as some peer knows it; or else the hash, as text
    std::string NamePrivateKey(const std::string& channel, const std::string& hash) const;

    uint64_t m_run;
    EventLog& m_events;
    CsvTable m_transactions;
    CsvTable m_conflicts;
    BlockRecorder m_blocks;
    DisagreementRecorder m_disagreements;
    UnconfirmedRecorder m_unconfirmed;
    std::vector<const FabricPeer*> m_peers; //!< that are watched
    /// Channels and conflicts whose clients have not ended their attempts yet, by transaction id.
    std::map<std::string, std::pair<std::string, ReadConflict>> m_found;
    std::map<std::pair<std::string, uint64_t>, Attempts> m_retried; //!< by round and number
    /// Those that a program may submit again, and that lack a commit status, by transaction id.
    std::map<std::string, Attempts> m_resubmittable;
    std::map<std::string, FailureTally> m_failures;                 //!< by round
    /// The channels and numbers of the blocks that a peer has reported; all others find the same.
    std::set<std::pair<std::string, uint64_t>> m_withConflicts;
    std::set<std::pair<std::string, uint64_t>> m_withGuests; //!< likewise
    std::function<bool(const FabricIdentity& creator)> m_isGuest; //!< null: there are none
};

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_RECORDER_H */
