/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALIPER_ROW_H
#define CALIPER_ROW_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of caliper.csv. It is described here, as CaliperReport also works without scenarios.
/// @ingroup iot-ledger
struct CaliperRow
{
    static const ResultTable& Describe(); //!< in caliper-row.cc

    std::string_view run;
    std::string_view name;
    uint64_t succeeded{0};
    uint64_t failed{0};
    std::optional<double> askedRate;
    std::optional<double> sendRate;
    TimeCell maxLatency;
    TimeCell minLatency;
    std::optional<double> meanLatency;
    std::optional<double> throughput;
};

} // namespace iotledger
} // namespace ns3

#endif // CALIPER_ROW_H
