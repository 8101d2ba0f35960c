/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef RUN_LENGTH_H
#define RUN_LENGTH_H

#include "ns3/scenario-error.h"

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief How much simulated time a scenario asks for. The default of `timeLimit` follows from it.
 *
 * Each section adds its times to `point.GetSettings<RunLength>()` while it is read. Their sum is an
 * upper bound, because sections may run at the same time or one after the other.
 */
class RunLength
{
  public:
    /// Adds how long something goes on. A `timeLimit` that cuts it off causes a warning.
    /// @param key that says so @param seconds [s]
    void AddDuration(const std::string& key, double seconds);

    /// Adds a time for which the run may have to wait, such as a timeout. @param seconds [s]
    void AddWait(double seconds);

    /// Does both for keys that have times. A key without a value adds nothing.
    /// @param duration empty: the section has none
    static void Add(ScenarioPoint& point,
                    const std::string& duration,
                    const std::vector<std::string>& waits);

    /// Adds how long a section is expected to keep the run going, if nothing fails.
    /// @param key with which the user can extend that time
    /// @param seconds [s] on the clock of the faults; infinity: it is not known before the run
    /// @param overrun [s] by which a slow system may prolong it
    void AddLoad(const std::string& key, double seconds, double overrun = 0);

    /// Says that the loads begin only after a start, which may take as long as all waits.
    void AddStart();

    /// @return the longest duration of any section, as far as `timeLimit` allows it [s].
    static double GetLongestDuration(const ScenarioPoint& point);

    /// Gives `timeLimit` its default: one day, or one day more than the sum if that exceeds half a
    /// day. Call it when all sections are read.
    static void SetDefaultLimit(ScenarioPoint& point);

    /// Warns of each duration that `timeLimit` cuts off.
    static void WarnOfLimit(ScenarioPoint& point);

    /// @return for each entry of `faults`, its error if it is due after all loads, or after
    /// `timeLimit`.
    static std::vector<std::optional<Diagnostic>> FindLateFaults(const ScenarioPoint& point);

    /// Warns if servers that are seldom idle would give resources.csv very many rows.
    /// @param servers that are sampled @param rate [1/s] how often they work without any load
    static void WarnOfSamples(ScenarioPoint& point, double servers, double rate);

  private:
    std::vector<std::pair<std::string, double>> m_durations; //!< [s] by key
    double m_sum{0};                                         //!< [s] of durations and waits
    double m_waits{0};                                       //!< [s] their sum
    double m_longestLoad{0};                                 //!< [s]
    double m_overrun{0};                                     //!< [s] of all loads
    std::string m_loadKey;                                   //!< of the longest load
    bool m_hasStart{false};                                  //!< see AddStart
};

} // namespace iotledger
} // namespace ns3

#endif // RUN_LENGTH_H
