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
