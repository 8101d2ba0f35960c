/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "calibration-samples.h"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <ctime>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Samples below this length are batches: reading the clock takes about 0.3 us.
constexpr double SHORTEST_SAMPLE = 30'000; // [ns]

/// The fewest samples to take whatever the time limit says.
constexpr std::size_t FEWEST_SAMPLES = 3;

/// The share of a series' limits that one turn uses: by default, 5 samples or 5 ms.
constexpr double TURN_SHARE = 1.0 / 400;

double
GetMedian(std::vector<double> values)
{
    std::sort(values.begin(), values.end());
    return GetQuantile(values, 0.5);
}

double
GetDrift(const std::vector<double>& samples)
{
    const auto middle = samples.begin() + static_cast<std::ptrdiff_t>(samples.size() / 2);
    const auto first = GetMedian({samples.begin(), middle});
    const auto second = GetMedian({middle, samples.end()});
    return std::abs(first - second) / std::max(first, second);
}

} // namespace

double
GetCpuTime()
{
    timespec time{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time);
    return static_cast<double>(time.tv_sec) * 1e9 + static_cast<double>(time.tv_nsec);
}

double
ReadWallClock()
{
    const auto now = std::chrono::steady_clock::now();
    return std::chrono::duration<double>(now.time_since_epoch()).count();
}

double
GetQuantile(const std::vector<double>& sorted, double quantile)
{
    const auto position = quantile * static_cast<double>(sorted.size() - 1);
    const auto below = static_cast<std::size_t>(position);
    const auto above = std::min(below + 1, sorted.size() - 1);
    return sorted[below] + (position - std::floor(position)) * (sorted[above] - sorted[below]);
}

SampleSeries::SampleSeries(std::function<double()> sample,
                           uint32_t count,
                           const Time& time,
                           bool warmsUp)
    : m_sample(std::move(sample)),
      m_count(std::max(count, 1U)),
      m_time(std::max(time, TimeStep(1)).GetSeconds()),
      m_warmsUp(warmsUp)
{
}

void
SampleSeries::TakeTurn()
{
    const double start = ReadWallClock() - m_spent;
    const double goal = std::min(1.0, GetProgress() + TURN_SHARE);
    if (m_warmsUp)
    {
        m_sample();
    }
    do
    {
        m_samples.push_back(m_sample());
        m_spent = ReadWallClock() - start;
    } while (GetProgress() < goal);
}

double
SampleSeries::GetProgress() const
{
    return std::max(static_cast<double>(m_samples.size()) / m_count, m_spent / m_time);
}

bool
SampleSeries::HasMinimum() const
{
    return m_samples.size() >= FEWEST_SAMPLES;
}

double
SampleSeries::GetTimeToMinimum() const
{
    const auto taken = static_cast<double>(m_samples.size());
    return HasMinimum() || m_samples.empty() ? 0 : m_spent / taken * (FEWEST_SAMPLES - taken);
}

CalibrationSamples
SampleSeries::GetSamples() const
{
    auto sorted = m_samples;
    std::sort(sorted.begin(), sorted.end());
    return {std::move(sorted), GetDrift(m_samples)};
}

std::function<double()>
TimeOperation(std::function<void()> operation)
{
    return [operation = std::move(operation), batch = 1U]() mutable {
        for (;; batch *= 2)
        {
            const auto start = GetCpuTime();
            for (uint32_t i = 0; i < batch; i++)
            {
                operation();
            }
            if (const auto length = GetCpuTime() - start; length >= SHORTEST_SAMPLE)
            {
                return length / batch;
            }
        }
    };
}

CostLine
FitCostLine(const std::vector<uint64_t>& bytes, const std::vector<double>& medians)
{
    // Least squares of (a + b x - y) / y: the normal equations with weights 1 / y^2.
    double w = 0;
    double wx = 0;
    double wy = 0;
    double wxx = 0;
    double wxy = 0;
    for (std::size_t i = 0; i < bytes.size(); i++)
    {
        const auto x = static_cast<double>(bytes[i]);
        const auto y = medians[i];
        const auto weight = 1 / (y * y);
        w += weight;
        wx += weight * x;
        wy += weight * y;
        wxx += weight * x * x;
        wxy += weight * x * y;
    }
    const auto slope = (w * wxy - wx * wy) / (w * wxx - wx * wx);
    const auto intercept = (wy - slope * wx) / w;
    if (intercept < 0)
    {
        return {0, wxy / wxx};
    }
    return slope < 0 ? CostLine{wy / w, 0} : CostLine{intercept, slope};
}

} // namespace iotledger
} // namespace ns3
