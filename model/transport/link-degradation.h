/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LINK_DEGRADATION_H
#define LINK_DEGRADATION_H

#include "ns3/data-rate.h"
#include "ns3/nstime.h"

#include <algorithm>
#include <optional>

namespace ns3
{
namespace iotledger
{

/// By how much a link is worse than its settings, in both directions. @ingroup iot-ledger
struct LinkDegradation
{
    Time delay;                      //!< added, one way
    double loss{0};                  //!< share of packets lost, independently of the link's own
    std::optional<DataRate> maxRate; //!< nothing: the link keeps its rate
    Time lossEnd{Time::Max()};       //!< when the loss is known to end

    DataRate Limit(DataRate rate) const
    {
        return std::min(rate, maxRate.value_or(rate));
    }
};

} // namespace iotledger
} // namespace ns3

#endif // LINK_DEGRADATION_H
