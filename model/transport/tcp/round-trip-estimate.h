/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef ROUND_TRIP_ESTIMATE_H
#define ROUND_TRIP_ESTIMATE_H

#include "ns3/nstime.h"
#include "ns3/rtt-estimator.h"

#include <cstdint>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The smoothed round trip of a connection, and its retransmission timeout.
 *
 * As in RFC 6298, the timeout begins at three round trips. But its margin shrinks only once in each
 * round trip, and not with each acknowledgment. Packet level and message level both use this rule.
 * Times are in steps of Time.
 *
 * Source: Linux 6.1, net/ipv4/tcp_input.c (tcp_rtt_estimator).
 */
class RoundTripEstimate
{
  public:
    /// @param at when the acknowledgment came @param leastMargin Linux's TCP_RTO_MIN
    void Add(int64_t at, int64_t roundTrip, int64_t leastMargin);

    int64_t GetSmoothed() const
    {
        return m_smoothed;
    }

    /// @return by how much the timeout exceeds the smoothed round trip.
    int64_t GetMargin() const
    {
        return m_margin;
    }

  private:
    int64_t m_smoothed{0};
    int64_t m_deviation{0};   //!< four times the mean deviation
    int64_t m_roundMargin{0}; //!< the largest of these in this round trip
    int64_t m_margin{0};      //!< 0: there is no sample yet
    int64_t m_roundBegan{0};
};

/// A RoundTripEstimate for a socket of ns-3. @ingroup iot-ledger
class LinuxRttEstimator : public RttEstimator
{
  public:
    static TypeId GetTypeId();

    explicit LinuxRttEstimator(Time leastMargin);

    void Measurement(Time roundTrip) override;
    Ptr<RttEstimator> Copy() const override;
    void Reset() override;

  private:
    RoundTripEstimate m_estimate;
    int64_t m_leastMargin; //!< [steps of Time]
};

} // namespace iotledger
} // namespace ns3

#endif // ROUND_TRIP_ESTIMATE_H
