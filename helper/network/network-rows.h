/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef NETWORK_ROWS_H
#define NETWORK_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of handshakes.csv. @ingroup iot-ledger
struct HandshakeRow
{
    static const ResultTable& Describe(); //!< in network-keys.cc

    uint64_t run{0};
    std::string_view node;
    std::string_view client;
    std::string_view kind;
    TimeCell start;
    TimeCell latency;
    std::optional<uint64_t> received;
    std::optional<uint64_t> sent;
    uint64_t attempts{0};
};

} // namespace iotledger
} // namespace ns3

#endif // NETWORK_ROWS_H
