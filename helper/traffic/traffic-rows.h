/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TRAFFIC_ROWS_H
#define TRAFFIC_ROWS_H

#include "ns3/result-row.h"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ns3
{
namespace iotledger
{

/// A row of telemetry.csv. @ingroup iot-ledger
struct TelemetryRow
{
    static const ResultTable& Describe(); //!< in traffic-keys.cc

    uint64_t run{0};
    std::string_view publisher;
    std::string_view receiver;
    std::string_view topic;
    uint64_t qos{0};
    uint64_t bytes{0};
    TimeCell sent;
    TimeCell received;
    TimeCell latency;
    std::string_view outcome;
    TimeCell toBroker;
    TimeCell inBroker;
    TimeCell toSubscriber;
    std::string_view cause;
    uint64_t duplicates{0};
    uint64_t reordered{0};
};

/// A row of anchors.csv. @ingroup iot-ledger
struct AnchorRow
{
    static const ResultTable& Describe(); //!< in anchoring-keys.cc

    uint64_t run{0};
    std::string_view publisher;
    uint64_t reading{0};
    std::string_view topic;
    std::string_view subscriber;
    TimeCell sent;
    TimeCell arrived;
    TimeCell forwarded;
    TimeCell received;
    TimeCell endorsed;
    TimeCell ordered;
    TimeCell committed;
    TimeCell latency;
    std::string_view outcome;
    std::string cause;
    std::optional<uint64_t> transaction;
    std::string_view round;
    std::string_view role;
    TimeCell verified;
    TimeCell published;
    TimeCell decrypted;
    TimeCell submitted;
};

} // namespace iotledger
} // namespace ns3

#endif // TRAFFIC_ROWS_H
