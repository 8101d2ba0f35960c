/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_RECORDER_H
#define LEDGER_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/disagreement-recorder.h"
#include "ns3/fabric-network.h"
#include "ns3/failure-tally.h"
#include "ns3/read-conflict.h"
#include "ns3/unconfirmed-recorder.h"

#include <cstdint>
#include <functional>
#include <map>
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
 * @brief Makes transactions.csv, blocks.csv, decisions.csv and conflicts.csv, and writes
 * elections, losses and failures to the event log.
 *
 * fabric-keys.cc has the columns. The row of a block says when and why its leader cut it, when the
 * first orderer knew that it was agreed on, and when the first and the last peer had committed it.
 * Its bytes are those of a peer's copy. A transaction has one row, however often it is sent; each
 * attempt that ends in a read conflict has a row in conflicts.csv (doc/conflicts.rst).
 */
class LedgerRecorder
{
  public:
    /// @param run number of the run @param events outlives this
    LedgerRecorder(uint64_t run, EventLog& events);

    void Watch(const FabricNetwork& network);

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
    const CsvTable& GetConflicts() const;
    const CsvTable& GetDecisions() const;
    const DisagreementRecorder& GetDisagreements() const;
    const UnconfirmedRecorder& GetUnconfirmed() const;
    CsvTable MakeBlocks() const; //!< in order of channel and number

    /// When a block came to be; negative times if it has not.
    struct BlockTimes
    {
        Time agreed{Seconds(-1)};    //!< by the first orderer that knew it
        Time committed{Seconds(-1)}; //!< by the first peer
    };

    BlockTimes GetBlockTimes(const std::string& channel, uint64_t number) const;

  private:
    struct Block
    {
        std::string reason; //!< empty: no watched orderer has cut it
        std::string leader; //!< name of the orderer that cut it; empty likewise
        uint32_t transactions{0};
        uint64_t bytes{0};
        Time cut{Seconds(-1)}; //!< this and the following: negative if it has not happened
        Time agreed{Seconds(-1)};
        Time firstCommit{Seconds(-1)};
        Time lastCommit{Seconds(-1)};
        bool hasConflicts{false}; //!< a peer has reported them; all others find the same
        int64_t commits{0};       //!< by the peers
        Time validation{};        //!< sum over the commits
        Time commit{};            //!< likewise
    };

    /// Of a transaction, so far.
    struct Attempts
    {
        Time first; //!< when it began
        uint32_t count{0};
    };

    /// Since when commits are missing, and which orderer led until then.
    struct Interruption
    {
        std::string leader;
        Time since;
        Time elected{}; //!< its successor, if it has not crashed
        bool isStop{false}; //!< it was stopped rather than killed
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
    void WatchOrderer(Ptr<FabricOrderer> orderer, const std::string& name);
    void RecordConsensusEvent(const std::string& orderer,
                              const std::string& channel,
                              const std::string& event,
                              uint64_t number,
                              const std::string& cause);
    void WatchPeer(Ptr<FabricPeer> peer, const std::string& name);
    void WatchPrivateData(Ptr<FabricPeer> peer, const std::string& name);
    /// @return the private key with this @p hash, as some peer knows it; or else the hash, as text
    std::string NamePrivateKey(const std::string& channel, const std::string& hash) const;
    /// Writes an event if the committed block @p number is the first one cut since the leader's
    /// crash or, without a crash, the first one agreed on since an election.
    void RecordResumption(const std::string& channel, uint64_t number);

    uint64_t m_run;
    EventLog& m_events;
    CsvTable m_transactions;
    CsvTable m_conflicts;
    CsvTable m_decisions;
    DisagreementRecorder m_disagreements;
    UnconfirmedRecorder m_unconfirmed;
    std::vector<const FabricPeer*> m_peers; //!< that are watched
    /// Channels and conflicts whose clients have not ended their attempts yet, by transaction id.
    std::map<std::string, std::pair<std::string, ReadConflict>> m_found;
    std::map<std::pair<std::string, uint64_t>, Attempts> m_retried; //!< by round and number
    std::map<std::string, FailureTally> m_failures;                 //!< by round
    std::map<std::pair<std::string, uint64_t>, Block> m_blocks;     //!< by channel and number
    std::map<std::string, std::string> m_leaders; //!< names, by channel: who was elected last
    std::map<std::string, uint64_t> m_terms;      //!< by channel: the highest term or view
    std::map<std::string, Time> m_lastCommits;    //!< by channel: the first commit of a block
    std::map<std::string, Interruption> m_crashes; //!< by channel: the leader's, until a new block
    std::map<std::string, Interruption> m_elections; //!< likewise
    std::function<bool(const FabricIdentity& creator)> m_isGuest; //!< null: there are none
};

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_RECORDER_H */
