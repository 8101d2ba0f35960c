/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef STORAGE_ROWS_H
#define STORAGE_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of streams.csv. @ingroup iot-ledger
struct StreamRow
{
    static const ResultTable& Describe(); //!< in storage-keys.cc

    uint64_t run{0};
    std::string_view viewer;
    std::string_view stream;
    TimeCell start;
    TimeCell token;
    TimeCell connected;
    TimeCell shown;
    TimeCell end;
    TimeCell latency;
    TimeCell behind;
    uint64_t stalls{0};
    TimeCell stalled;
    uint64_t missed{0};
    uint64_t bytes{0};
    std::string_view outcome;
    std::string_view detail;
};

} // namespace iotledger
} // namespace ns3

#endif // STORAGE_ROWS_H
