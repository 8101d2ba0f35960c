/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "round-trip-estimate.h"

#include "ns3/direct-simulator.h"

#include <algorithm>
#include <cstdlib>

namespace ns3
{
namespace iotledger
{

void
RoundTripEstimate::Add(int64_t at, int64_t roundTrip, int64_t leastMargin)
{
    if (roundTrip < 0) // a later segment's acknowledgment came before the retransmission
    {
        return;
    }
    if (m_margin == 0)
    {
        m_smoothed = roundTrip;
        m_deviation = 2 * roundTrip;
        m_margin = std::max(m_deviation, leastMargin);
        m_roundMargin = m_margin;
        m_roundBegan = at;
        return;
    }
    const int64_t error = roundTrip - m_smoothed;
    const int64_t change = std::abs(error) - m_deviation / 4;
    m_smoothed += error / 8;
    m_deviation += error < 0 && change > 0 ? change / 8 : change; // a shorter one counts less
    m_roundMargin = std::max(m_roundMargin, m_deviation);
    m_margin = std::max(m_margin, m_roundMargin);
    if (at - roundTrip >= m_roundBegan)
    {
        m_margin -= (m_margin - m_roundMargin) / 4;
        m_roundMargin = leastMargin;
        m_roundBegan = at;
    }
}

TypeId
LinuxRttEstimator::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::LinuxRttEstimator")
                            .SetParent<RttEstimator>()
                            .SetGroupName("IotLedger");
    return tid;
}

LinuxRttEstimator::LinuxRttEstimator(Time leastMargin)
    : m_leastMargin(leastMargin.GetTimeStep())
{
}

void
LinuxRttEstimator::Measurement(Time roundTrip)
{
    m_estimate.Add(DirectSimulator::GetSteps(), roundTrip.GetTimeStep(), m_leastMargin);
    m_estimatedRtt = TimeStep(m_estimate.GetSmoothed());
    m_estimatedVariation = TimeStep(m_estimate.GetMargin() / 4); // the socket multiplies it by 4
    ++m_nSamples;
}

Ptr<RttEstimator>
LinuxRttEstimator::Copy() const
{
    return CopyObject<LinuxRttEstimator>(this);
}

void
LinuxRttEstimator::Reset()
{
    RttEstimator::Reset();
    m_estimate = {};
}

} // namespace iotledger
} // namespace ns3
