/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef DEVICES_ROWS_H
#define DEVICES_ROWS_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of devices.csv. @ingroup iot-ledger
struct DeviceRow
{
    static const ResultTable& Describe(); //!< in devices-keys.cc

    uint64_t run{0};
    TimeCell time;
    std::string_view node;
    std::string_view group;
};

/// A row of publishes.csv. @ingroup iot-ledger
struct PublishRow
{
    static const ResultTable& Describe(); //!< in devices-keys.cc

    uint64_t run{0};
    std::string_view node;
    std::string_view group;
    std::string_view topic;
    uint64_t qos{0};
    uint64_t bytes{0};
    TimeCell start;
    TimeCell latency;
    std::string_view outcome;
};

} // namespace iotledger
} // namespace ns3

#endif // DEVICES_ROWS_H
