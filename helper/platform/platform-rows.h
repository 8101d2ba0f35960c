/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef PLATFORM_ROWS_H
#define PLATFORM_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of requests.csv. @ingroup iot-ledger
struct RequestRow
{
    static const ResultTable& Describe(); //!< in platform-keys.cc

    uint64_t run{0};
    std::string_view id;
    std::string_view application;
    std::string_view provider;
    std::string_view service;
    uint64_t attempt{0};
    TimeCell start;
    TimeCell atBroker;
    TimeCell atGateway;
    TimeCell forwarded;
    TimeCell queried;
    TimeCell stored;
    TimeCell requested;
    TimeCell requestOrdered;
    TimeCell requestCommitted;
    TimeCell requestNotified;
    TimeCell requestFetched;
    TimeCell retrieved;
    TimeCell acted;
    TimeCell responded;
    TimeCell responseOrdered;
    TimeCell responseCommitted;
    TimeCell responseNotified;
    TimeCell responseFetched;
    TimeCell delivered;
    TimeCell latency;
    std::string_view outcome;
    std::string_view code;
};

} // namespace iotledger
} // namespace ns3

#endif // PLATFORM_ROWS_H
