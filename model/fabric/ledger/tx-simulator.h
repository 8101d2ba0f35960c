/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TX_SIMULATOR_H
#define TX_SIMULATOR_H

#include "ns3/shared-bytes.h"
#include "ns3/state-database.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class RangeQueryReads;

/**
 * @ingroup iot-ledger
 * @brief Runs one transaction against the world state. It reads committed values, leaves the state
 * unchanged, and records reads and writes as the transaction's read-write set.
 *
 * As in Fabric, a transaction does not see its own writes. Writing an empty value deletes the key,
 * since protobuf cannot tell an empty value from none.
 *
 * The state must not change while a simulator lives (Fabric holds a lock meanwhile).
 *
 * Source: Hyperledger Fabric v2.4.3, core/ledger/kvledger/txmgmt/txmgr (tx_simulator.go,
 * query_executor.go) and rwsetutil/rwset_builder.go.
 * PrivateSimulator does the same for private data collections.
 */
class TxSimulator
{
  public:
    struct KeyValue
    {
        std::string key;
        std::string value;
    };

    /// Walks over the keys of a range, and records each as read.
    class RangeIterator
    {
      public:
        /// @return the next key and its value; none at the end of the range
        std::optional<KeyValue> Next();

      private:
        friend class TxSimulator;

        StateDatabase::Range m_range;
        std::string m_endKey; //!< end of the range asked for
        std::shared_ptr<RangeQueryReads> m_reads;
    };

    explicit TxSimulator(const StateDatabase& state);
    ~TxSimulator();
    TxSimulator(const TxSimulator&) = delete;
    TxSimulator& operator=(const TxSimulator&) = delete;

    std::optional<std::string> GetState(const std::string& name, const std::string& key);
    void PutState(const std::string& name, const std::string& key, std::string value);
    void DeleteState(const std::string& name, const std::string& key);

    /// Reads a key. @return its endorsement policy; empty if it has none
    std::string GetPolicy(const std::string& name, const std::string& key);
    /// Writes a key's endorsement policy, without reading the key. @param policy empty: none
    void PutPolicy(const std::string& name, const std::string& key, std::string policy);

    /// @param end is not included; empty: the range has no end
    RangeIterator GetStateRange(const std::string& name,
                                const std::string& start,
                                const std::string& end);

    /// Records a key that a rich query has returned. The query itself is not recorded.
    void AddRead(const std::string& name, const std::string& key, const StateVersion& version);

    /// @return the encoded TxReadWriteSet: namespaces, reads and writes in the order of their
    /// names' bytes, range queries in the order in which they were made, each once
    SharedBytes GetReadWriteSet() const;

  private:
    struct Namespace
    {
        std::map<std::string, std::optional<StateVersion>> reads;
        std::map<std::string, std::string> writes; //!< empty value: deleted
        std::map<std::string, std::string> policies;
        std::vector<std::shared_ptr<RangeQueryReads>> ranges;
    };

    const StateDatabase& m_state;
    std::map<std::string, Namespace> m_namespaces;
};

} // namespace iotledger
} // namespace ns3

#endif /* TX_SIMULATOR_H */
