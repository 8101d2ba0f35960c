/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef MQTT_ROWS_H
#define MQTT_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of balance.csv. @ingroup iot-ledger
struct BalanceRow
{
    static const ResultTable& Describe(); //!< in mqtt-keys.cc

    uint64_t run{0};
    std::string_view group;
    std::string_view subscriber;
    std::string_view outcome;
    std::string_view cause;
    std::string_view node;
    uint64_t count{0};
    std::optional<uint64_t> duplicates;
    std::optional<uint64_t> reordered;
};

/// A row of deliveries.csv. @ingroup iot-ledger
struct DeliveryRow
{
    static const ResultTable& Describe(); //!< in mqtt-keys.cc

    uint64_t run{0};
    std::string_view publisher;
    std::string_view group;
    std::string_view subscriber;
    std::string_view topic;
    TimeCell sent;
    TimeCell latency;
    std::string_view outcome;
    std::string_view cause;
    uint64_t duplicates{0};
    uint64_t reordered{0};
};

} // namespace iotledger
} // namespace ns3

#endif // MQTT_ROWS_H
