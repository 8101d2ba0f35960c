/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RESOURCE_LOAD_H
#define RESOURCE_LOAD_H

#include "ns3/nstime.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/// What a core, a disk or one direction of a link has done, and what it has before it.
/// @ingroup iot-ledger
struct ResourceLoad
{
    Time busy; //!< until now
    Time wait; //!< of work that arrives now, until its turn comes
};

/// What has passed a queue until now. Work counts as soon as its wait is known. The sums are real
/// numbers, since those of an overloaded queue can exceed the range of Time.
/// @ingroup iot-ledger
struct QueueTotals
{
    uint64_t arrivals{0}; //!< with those that did not wait, without the dropped ones
    double waited{0};     //!< [steps of Time] until their turns came
    double served{0};     //!< [steps of Time] that their turns took
    uint64_t drops{0};    //!< for lack of room

    /// Counts an arrival. @param wait [steps of Time]
    void Add(int64_t wait)
    {
        ++arrivals;
        waited += static_cast<double>(wait);
    }

    QueueTotals& operator+=(const QueueTotals& other)
    {
        arrivals += other.arrivals;
        waited += other.waited;
        served += other.served;
        drops += other.drops;
        return *this;
    }
};

} // namespace iotledger
} // namespace ns3

#endif // RESOURCE_LOAD_H
