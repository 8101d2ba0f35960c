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
    TimeCell queued;
};

/// A row of unconfirmed.csv. @ingroup iot-ledger
struct UnconfirmedRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view round;
    uint64_t id{0};
    std::string_view client;
    std::string_view channel;
    TimeCell endorsed;
    TimeCell ordered;
    TimeCell ended;
    std::string_view code;
    std::string_view outcome;
    std::optional<uint64_t> block;
    std::string validation;
    std::string cause;
    std::string orderer;
    std::optional<uint64_t> orderedBlock;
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
    TimeCell validation;
    TimeCell commit;
    TimeCell confirmed;
};

/// A row of decisions.csv. @ingroup iot-ledger
struct DecisionRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view channel;
    uint64_t block{0};
    std::string_view leader;
    TimeCell proposed;
    TimeCell decided;
};

/// A row of queries.csv. @ingroup iot-ledger
struct QueryRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    TimeCell time;
    std::string_view peer;
    std::string_view channel;
    std::string_view chaincode;
    std::string_view collection;
    std::string function;
    std::string query;
    std::string_view index;
    uint64_t examined{0};
    uint64_t returned{0};
    TimeCell duration;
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
    std::string_view collection;
};

/// A row of disagreements.csv. @ingroup iot-ledger
struct DisagreementRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    TimeCell time;
    std::string_view round;
    std::optional<uint64_t> id;
    std::optional<uint64_t> attempt;
    std::string_view client;
    std::string_view operation;
    std::string_view code;
    std::string_view transaction;
    std::string_view channel;
    std::string_view chaincode;
    std::string_view function;
    std::string_view cause;
    std::string_view difference;
    std::string_view owner;
    std::string_view collection;
    std::string_view key;
    std::string_view peer;
    uint64_t height{0};
    std::string_view value;
    std::string_view otherPeer;
    uint64_t otherHeight{0};
    std::string_view otherValue;
    uint64_t differences{0};
};

/// A row of state.csv. @ingroup iot-ledger
struct StateRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view channel;
    std::string_view peer;
    std::string_view chaincode;
    std::string_view collection;
    std::string key;
    std::string value;
    std::string objectType;
    std::string attributes;
    std::string policy;
    uint64_t block{0};
    std::string_view transaction;
    uint64_t blocksBehind{0};
};

/// A row of responses.csv. @ingroup iot-ledger
struct ResponseRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view round;
    uint64_t id{0};
    std::string_view client;
    std::string_view channel;
    std::string chaincode;
    std::string function;
    std::string arguments;
    std::string_view code;
    std::string payload;
    std::string error;
    std::string_view transaction;
};

/// A row of chaincode_events.csv. @ingroup iot-ledger
struct ChaincodeEventRow
{
    static const ResultTable& Describe(); //!< in fabric-keys.cc

    uint64_t run{0};
    std::string_view channel;
    std::string_view chaincode;
    std::string event;
    std::string payload;
    uint64_t block{0};
    std::string_view transaction;
};

} // namespace iotledger
} // namespace ns3

#endif // FABRIC_ROWS_H
