/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALIBRATION_SAMPLES_H
#define CALIBRATION_SAMPLES_H

#include "ns3/nstime.h"

#include <cstdint>
#include <functional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/// @return [ns] CPU time this thread has used. Internal.
double GetCpuTime();

/// @return [s] the reading of a steady wall clock. Internal.
double ReadWallClock();

/// @return the value below which the share @p quantile of @p sorted lies, interpolated. Internal.
double GetQuantile(const std::vector<double>& sorted, double quantile);

/// Repeated measurements of one operation. Internal.
struct CalibrationSamples
{
    std::vector<double> sorted; //!< [ns]
    double drift;               //!< relative difference of the medians of first and second half
};

/// The samples of one operation at one size, which takes turns with the others. Internal.
class SampleSeries
{
  public:
    /// @param sample performs the operation, and returns [ns] what it took
    /// @param count, time the series is complete after so many samples, or so much wall-clock time
    /// @param warmsUp each turn begins with a discarded sample, to fill the processor's caches
    SampleSeries(std::function<double()> sample, uint32_t count, const Time& time, bool warmsUp);

    void TakeTurn(); //!< adds at least one sample

    double GetProgress() const; //!< @return the share of the nearer limit that is used up
    bool HasMinimum() const;    //!< @return whether there are enough samples for GetSamples

    double GetTimeToMinimum() const; //!< @return [s] expected from the turns so far

    CalibrationSamples GetSamples() const;

  private:
    std::function<double()> m_sample;
    double m_count;
    double m_time; //!< [s]
    bool m_warmsUp;
    double m_spent{0};             //!< [s] of wall clock
    std::vector<double> m_samples; //!< [ns] in the order in which they were taken
};

/// @return a function that times @p operation, in batches if it is short. Internal.
std::function<double()> TimeOperation(std::function<void()> operation);

/// A straight line through the medians of an operation at several sizes of data. Internal.
struct CostLine
{
    double intercept; //!< [ns]
    double slope;     //!< [ns/B]
};

/// @return the line with the least squares of relative deviations; neither number is negative.
CostLine FitCostLine(const std::vector<uint64_t>& bytes, const std::vector<double>& medians);

} // namespace iotledger
} // namespace ns3

#endif /* CALIBRATION_SAMPLES_H */
