/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef WORK_SIZE_H
#define WORK_SIZE_H

#include "ns3/result-table.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;
struct WorkRhythm;

/// The row of work.csv: how much a run has to do, as far as its scenario tells.
/// @ingroup iot-ledger
struct WorkRow
{
    static const ResultTable& Describe(); //!< has the meaning of each member

    uint64_t run{0};
    uint64_t seconds{0}; //!< [s]
    uint64_t nodes{0};
    uint64_t servers{0};
    uint64_t messages{0};
    uint64_t pings{0};
    uint64_t connections{0};
    uint64_t handshakes{0};
    uint64_t bytes{0}; //!< [B]
    uint64_t packets{0};
    uint64_t transactions{0};
    uint64_t queries{0};
    uint64_t notifications{0};
    uint64_t realKeys{0};
    uint64_t frames{0};
    uint64_t beacons{0};
    uint64_t receptions{0};
    uint64_t sleepingReceptions{0};
    uint64_t isOpenEnded{0};   //!< 1 or 0
    uint64_t ledgerSeconds{0}; //!< [s]
    uint64_t blocks{0};
    uint64_t gossipConnections{0};
    uint64_t gossipMessages{0};
    uint64_t gossipTasks{0};
};

/// @return the size of the work of a scenario without a sweep. This takes time in proportion to
/// its groups, not to its nodes.
WorkRow MeasureWork(const ScenarioPoint& point);

/// @return how often a node connects in a time, if nothing fails. @param seconds [s]
double CountConnections(const WorkRhythm& rhythm, double seconds);

/// @return how many MQTT keep-alive pings a node sends in a time. @param seconds [s]
double CountPings(const WorkRhythm& rhythm, double seconds);

} // namespace iotledger
} // namespace ns3

#endif // WORK_SIZE_H
