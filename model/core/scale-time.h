/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCALE_TIME_H
#define SCALE_TIME_H

#include "ns3/nstime.h"

#include <cmath>

namespace ns3
{
namespace iotledger
{

/// @return std::llround of @p value, which is not negative, without calling it. Internal.
inline int64_t
RoundPositive(double value)
{
    const auto whole = static_cast<int64_t>(value);
    return whole + (value - static_cast<double>(whole) >= 0.5 ? 1 : 0);
}

/// @return @p time multiplied by @p factor, to the nearest time step. Internal.
inline Time
ScaleTime(Time time, double factor)
{
    return factor == 1 ? time
                       : TimeStep(std::llround(static_cast<double>(time.GetTimeStep()) * factor));
}

} // namespace iotledger
} // namespace ns3

#endif /* SCALE_TIME_H */
