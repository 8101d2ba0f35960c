/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef UNCONFIRMED_RECORDER_H
#define UNCONFIRMED_RECORDER_H

#include "ns3/csv-table.h"
#include "ns3/fabric-network.h"
#include "ns3/loss-tracker.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Makes unconfirmed.csv: what became of each endorsed transaction whose client received no
 * commit status.
 *
 * A transaction is committed if a peer's ledger has it. It is pending if its client was still
 * waiting when the run ended, or if a peer was still working towards its block. Otherwise it is
 * lost if an orderer had acknowledged it, and refused if none had.
 */
class UnconfirmedRecorder
{
  public:
    explicit UnconfirmedRecorder(uint64_t run); //!< @param run number of the run

    void Watch(const FabricNetwork& network); //!< whose nodes outlive this

    /// Takes the last attempt of a transaction. The parameters are those of LedgerRecorder.
    void HandleEnded(const std::string& round,
                     uint64_t number,
                     const std::string& client,
                     const TransactionResult& result);

    void HandleConfirmed(const std::string& transactionId); //!< of any attempt
    void HandleCrash(const std::string& node, bool isStop);

    /// Looks the transactions up in the peers' ledgers as they are now.
    CsvTable MakeTable() const;

    /// @return whether a transaction has failed for another reason than the end of the run.
    bool HasFailures() const;

  private:
    struct Transaction
    {
        std::string round;
        uint64_t number;
        std::string client;
        TransactionResult result;
    };

    uint64_t m_run;
    std::vector<const FabricPeer*> m_peers;
    std::vector<Transaction> m_transactions;
    LossTracker m_losses;
};

} // namespace iotledger
} // namespace ns3

#endif /* UNCONFIRMED_RECORDER_H */
