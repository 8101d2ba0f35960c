/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef EVENT_ROW_H
#define EVENT_ROW_H

#include "ns3/result-row.h"

namespace ns3
{
namespace iotledger
{

/// A row of events.csv. It is described here, as EventLog also works without scenarios.
/// @ingroup iot-ledger
struct EventRow
{
    static const ResultTable& Describe(); //!< in event-row.cc

    uint64_t run{0};
    TimeCell time;
    std::string_view node;
    std::string_view event;
    std::string detail;
    std::string peer;
    std::string channel;
    std::string round;
    std::optional<uint64_t> count;
    TimeCell seconds;
    std::string code;
    std::string cause;
};

/// A row of causes.csv. @ingroup iot-ledger
struct CauseRow
{
    static const ResultTable& Describe(); //!< in event-row.cc

    uint64_t run{0};
    std::string_view event;
    std::string_view cause;
    std::string_view code;
    std::string_view message;
    uint64_t events{0};
};

/// A row of faults.csv. @ingroup iot-ledger
struct FaultRow
{
    static const ResultTable& Describe(); //!< in event-row.cc

    uint64_t run{0};
    std::string_view type;
    std::string_view node;
    TimeCell begin;
    TimeCell end;
};

} // namespace iotledger
} // namespace ns3

#endif // EVENT_ROW_H
