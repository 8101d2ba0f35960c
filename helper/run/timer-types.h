/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TIMER_TYPES_H
#define TIMER_TYPES_H

#include <string>
#include <string_view>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// A kind of timer that a critical path can wait for. @ingroup iot-ledger
struct TimerType
{
    std::string_view code;                  //!< never changes
    std::string_view name;                  //!< of its spans
    std::vector<std::string_view> owners{}; //!< classes all of whose unlabeled timers it covers
};

const std::vector<TimerType>& GetTimerTypes(); //!< @ingroup iot-ledger

/// The timer of one step. @ingroup iot-ledger
struct NamedTimer
{
    std::string_view code; //!< empty: it has no TimerType
    std::string name;
};

/// @param label of a step of the kind CauseObserver::Kind::TIMER: a code, which a space and what
/// the timer is for may follow; or the mangled type of the event, which names the class that has
/// scheduled it; or any other text, which is its name @ingroup iot-ledger
NamedTimer NameTimer(const std::string& label);

} // namespace iotledger
} // namespace ns3

#endif // TIMER_TYPES_H
