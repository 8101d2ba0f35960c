/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SERVE_ROWS_H
#define SERVE_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of guests.csv. @ingroup iot-ledger
struct GuestRow
{
    static const ResultTable& Describe(); //!< in serve-keys.cc

    uint64_t run{0};
    uint64_t connection{0};
    std::string_view protocol;
    std::string_view node;
    std::string_view server;
    TimeCell opened;
    TimeCell ended;
    std::string_view end;
    uint64_t fromProgram{0};
    uint64_t toProgram{0};
};

} // namespace iotledger
} // namespace ns3

#endif // SERVE_ROWS_H
