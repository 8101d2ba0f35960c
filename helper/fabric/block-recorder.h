/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef BLOCK_RECORDER_H
#define BLOCK_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/fabric-network.h"

#include <cstdint>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class EventLog;
struct TransactionResult;

/**
 * @ingroup iot-ledger
 * @brief Makes blocks.csv and decisions.csv, and writes elections and the commits that follow them
 * to the event log.
 *
 * fabric-rows.h has the columns. The row of a block says when and why its leader cut it, when the
 * first orderer knew that it was agreed on, and when the first peer, a given share of the peers and
 * the last peer had committed it. Its bytes are those of a peer's copy.
 */
class BlockRecorder
{
  public:
    /// When a block came to be; negative times if it has not.
    struct Times
    {
        Time agreed{Seconds(-1)};    //!< by the first orderer that knew it
        Time committed{Seconds(-1)}; //!< by the first peer
    };

    /// @param run number of the run @param events outlives this
    BlockRecorder(uint64_t run, EventLog& events);

    /// Sets the share of a channel's peers whose commits confirm a block. The default is 0.9.
    void SetNetworkThreshold(double share);

    void Watch(const FabricNetwork& network);
    void HandleCrash(const std::string& node, bool isStop); //!< Fabric ends alike in both

    /// @throws std::runtime_error if a file cannot be written
    void Write(const std::string& folder) const;

    Times GetTimes(const std::string& channel, uint64_t number) const;

    /// @return when a transaction was queued for the block of its commit status or, without one,
    /// for the highest block that was cut with it. Negative if there is no such block.
    Time GetQueued(const TransactionResult& result) const;

    void Forget(const std::string& transactionId); //!< GetQueued will not be asked for it again

  private:
    /// A transaction's wait for one block.
    struct Batching
    {
        Time queued;
        Time cut{Seconds(-1)};
    };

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
        int64_t commits{0}; //!< by the peers
        Time validation{};  //!< sum over the commits
        Time commit{};      //!< likewise
        Time confirmed{Seconds(-1)};
    };

    /// Since when commits are missing, and which orderer led until then.
    struct Interruption
    {
        std::string leader;
        Time since;
        Time elected{};     //!< its successor, if it has not crashed
        bool isStop{false}; //!< it was stopped rather than killed
    };

    CsvTable MakeTable() const; //!< @return the blocks, in order of channel and number
    /// @return how many commits confirm a block.
    int64_t CountConfirming(const std::string& channel) const;

    /// @return when a block was confirmed; negative if it is not.
    Time FindConfirmation(const std::string& channel, uint64_t number, const Block& block) const;

    void WatchOrderer(Ptr<FabricOrderer> orderer, const std::string& name);
    void WatchPeer(Ptr<FabricPeer> peer);

    /// Writes an event if the committed block @p number is the first one cut since the leader's
    /// crash or, without a crash, the first one agreed on since an election.
    void RecordResumption(const std::string& channel, uint64_t number);

    uint64_t m_run;
    EventLog& m_events;
    CsvTable m_decisions;
    double m_threshold{0.9};
    std::map<std::string, std::vector<const FabricPeer*>> m_peers; //!< by channel
    std::map<std::pair<std::string, uint64_t>, Block> m_blocks;    //!< by channel and number
    std::map<std::string, std::string> m_leaders;  //!< names, by channel: who was elected last
    std::map<std::string, uint64_t> m_terms;       //!< by channel: the highest term or view
    std::map<std::string, Time> m_lastCommits;     //!< by channel: the first commit of a block
    std::map<std::string, Interruption> m_crashes; //!< by channel: the leader's, until a new block
    std::map<std::string, Interruption> m_elections; //!< likewise
    /// By transaction id and block number: one that is submitted again can be in several blocks.
    std::unordered_map<std::string, std::map<uint64_t, Batching>> m_batchings;
};

} // namespace iotledger
} // namespace ns3

#endif /* BLOCK_RECORDER_H */
