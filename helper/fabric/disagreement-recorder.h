/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DISAGREEMENT_RECORDER_H
#define DISAGREEMENT_RECORDER_H

#include "execution-difference.h"

#include "ns3/csv-table.h"
#include "ns3/nstime.h"

#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

struct TransactionResult;

/**
 * @brief Makes disagreements.csv: it compares each peer's execution of a proposal with that of the
 * first peer. Internal.
 *
 * It listens to the peers, so it sees the proposals of any client, simulated or real, with or
 * without a gateway. The first execution is kept until its simulated client has ended the attempt,
 * and for at most two minutes.
 */
class DisagreementRecorder
{
  public:
    /// An attempt at a transaction, as transactions.csv and conflicts.csv name it.
    struct Attempt
    {
        std::string round;
        uint64_t id{0};
        uint32_t number{0}; //!< from 1; 0: the client is a real program
        std::string client;
        std::string operation;
    };

    /// @param run number of the run
    explicit DisagreementRecorder(uint64_t run);

    void HandleExecuted(const std::string& peer, const ProposalExecution& execution);
    void HandleEnded(const Attempt& attempt, const TransactionResult& result);

    CsvTable MakeTable() const;

  private:
    struct First
    {
        std::string peer;
        ProposalExecution execution;
    };

    struct Disagreement
    {
        Time time;
        std::string channel;
        std::string transactionId;
        std::string chaincode;
        std::string function;
        std::pair<std::string, uint64_t> peer; //!< name and height
        std::pair<std::string, uint64_t> otherPeer;
        ExecutionDifference difference; //!< its texts are clipped and escaped
        Attempt attempt;
        std::string code; //!< with which the attempt ended
    };

    void Add(const First& first, const std::string& peer, const ProposalExecution& execution);

    uint64_t m_run;
    std::unordered_map<std::string, First> m_first;      //!< by transaction id
    std::deque<std::pair<Time, std::string>> m_arrivals; //!< when each was added, and its id
    std::vector<Disagreement> m_found;
    std::multimap<std::string, std::size_t> m_open; //!< indices in m_found, by transaction id
};

} // namespace iotledger
} // namespace ns3

#endif /* DISAGREEMENT_RECORDER_H */
