/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_VERIFICATION_ROWS_H
#define KEY_VERIFICATION_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of operations.csv. @ingroup iot-ledger
struct OperationRow
{
    static const ResultTable& Describe(); //!< in key-verification-keys.cc

    uint64_t run{0};
    std::string_view protocol;
    std::string_view operation;
    uint64_t id{0};
    std::string_view source;
    std::string_view target;
    uint64_t devices{0};
    TimeCell start;
    TimeCell end;
    TimeCell latency;
    std::string_view outcome;
    TimeCell keygen;
    TimeCell crypto;
    TimeCell network;
    TimeCell broker;
    TimeCell device;
    uint64_t replies{0};
    uint64_t mismatches{0};
    uint64_t bytes{0};
    TimeCell queue;
};

/// A row of messages.csv. @ingroup iot-ledger
struct MessageRow
{
    static const ResultTable& Describe(); //!< in key-verification-keys.cc

    uint64_t run{0};
    TimeCell sent;
    TimeCell received;
    std::string_view from;
    std::string_view to;
    std::string_view topic;
    std::string_view message;
    std::string_view exchange;
    std::string_view detail;
    uint64_t bytes{0};
    std::string_view operation;
};

} // namespace iotledger
} // namespace ns3

#endif // KEY_VERIFICATION_ROWS_H
