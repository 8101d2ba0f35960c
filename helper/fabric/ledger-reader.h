/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_READER_H
#define LEDGER_READER_H

#include <cstdint>
#include <string>

namespace ns3
{
namespace iotledger
{

class FabricLedger;
class FabricNetwork;
class LimitedTable;

/**
 * @brief Reads the rows of state.csv and chaincode_events.csv from the peers' ledgers of one
 * channel, as they are now. Internal.
 *
 * A peer keeps its ledger when it crashes, so it has rows too. Reading takes no simulated time.
 * Left out: the namespace `_lifecycle`, and the hashes of private data.
 */
class LedgerReader
{
  public:
    /// @param network outlives this @param run number of the run
    LedgerReader(const FabricNetwork& network, std::string channel, uint64_t run);

    /// Adds a StateRow for each key of each peer.
    void AddState(LimitedTable& table) const;

    /// Adds a ChaincodeEventRow for each event of a valid transaction in the longest ledger.
    void AddEvents(LimitedTable& table) const;

  private:
    void AddState(LimitedTable& table, const std::string& peer, const FabricLedger& ledger) const;

    const FabricNetwork& m_network;
    std::string m_channel;
    uint64_t m_run;
    const FabricLedger* m_longest{nullptr}; //!< the first, if several are as long
};

} // namespace iotledger
} // namespace ns3

#endif /* LEDGER_READER_H */
