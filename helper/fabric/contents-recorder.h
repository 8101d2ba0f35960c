/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CONTENTS_RECORDER_H
#define CONTENTS_RECORDER_H

#include "limited-table.h"

#include <cstdint>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class FabricNetwork;
struct Diagnostic;
struct TransactionResult;

/**
 * @brief Records what the chaincodes did, for `results.ledgerContents`. Internal.
 *
 * responses.csv grows as calls end. LedgerReader fills state.csv and chaincode_events.csv at the
 * end of the run. fabric-keys.cc has the columns.
 */
class ContentsRecorder
{
  public:
    /// @param run number of the run @param limit [B] of each file
    ContentsRecorder(uint64_t run, uint64_t limit);

    /// Takes the last attempt of a call. The parameters are those of LedgerRecorder.
    void HandleEnded(const std::string& round,
                     uint64_t number,
                     const std::string& client,
                     const TransactionResult& result);

    /// Reads the peers' ledgers of @p channel. Call it once for each, at the end of the run.
    void ReadLedgers(const FabricNetwork& network, const std::string& channel);

    /// Adds a warning for each table that exceeds the limit. Its value is the table's name.
    void AddWarnings(std::vector<Diagnostic>& warnings) const;

    /// Writes the other tables. @throws std::runtime_error if it cannot
    void Write(const std::string& folder) const;

  private:
    uint64_t m_run;
    uint64_t m_limit; //!< [B]
    LimitedTable m_state;
    LimitedTable m_responses;
    LimitedTable m_events;
};

} // namespace iotledger
} // namespace ns3

#endif /* CONTENTS_RECORDER_H */
