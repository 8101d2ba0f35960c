/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_ROWS_H
#define FABRIC_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of transactions.csv. @ingroup iot-ledger
struct TransactionRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view round;
    uint64_t id{0};
    std::string_view client;
    std::string_view operation;
    std::string_view kind;
    TimeCell submitted;
    TimeCell endorsed;
    TimeCell ordered;
    TimeCell committed;
    TimeCell ended;
    TimeCell latency;
    std::optional<uint64_t> block;
    std::string_view code;
    uint64_t envelope{0};
    uint64_t proposal{0};
    uint64_t response{0};
    uint64_t attempts{0};
    TimeCell lastAttempt;
    std::string_view channel;
};

/// A row of blocks.csv. @ingroup iot-ledger
struct BlockRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view channel;
    uint64_t number{0};
    std::string_view reason;
    uint64_t transactions{0};
    uint64_t bytes{0};
    TimeCell cut;
    TimeCell agreed;
    TimeCell firstCommit;
    TimeCell lastCommit;
};

/// A row of conflicts.csv. @ingroup iot-ledger
struct ConflictRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    TimeCell time;
    std::string_view round;
    uint64_t id{0};
    uint64_t attempt{0};
    std::string_view client;
    std::string_view operation;
    std::string_view channel;
    uint64_t block{0};
    std::string_view code;
    std::string key;
    std::string rangeEnd;
    std::string_view changedIn;
};

} // namespace iotledger
} // namespace ns3

#endif // FABRIC_ROWS_H
