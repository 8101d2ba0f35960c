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
#include <vector>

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
    Time end{Time::Max()};           //!< Time::Max(): it lasts

    DataRate Limit(DataRate rate) const
    {
        return std::min(rate, maxRate.value_or(rate));
    }
};

/**
 * @ingroup iot-ledger
 * @brief How a link recovers from the degradations that it has now, as one after the other ends.
 *
 * While they overlap, delays add up, losses are independent, and the lowest rate applies. Bytes
 * leave at the rate of the moment, even within one packet. Times must not lie in the past.
 */
class DegradationTimeline
{
  public:
    explicit DegradationTimeline(const std::vector<LinkDegradation>& degradations = {});

    /// @return the sum of those that last at @p time. Its end is that of the first to end.
    const LinkDegradation& At(Time time) const;

    /// @return [B] that a link of normal @p rate can send from @p begin to @p end
    double CountBytes(DataRate rate, Time begin, Time end) const;

    /// @return when a link of normal @p rate has sent @p bytes, if it starts at @p begin
    Time GetEnd(DataRate rate, Time begin, double bytes) const;

  private:
    std::vector<LinkDegradation> m_phases; //!< in order of their ends; the last one lasts
};

} // namespace iotledger
} // namespace ns3

#endif // LINK_DEGRADATION_H
