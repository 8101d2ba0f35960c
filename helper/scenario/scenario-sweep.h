/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SCENARIO_SWEEP_H
#define SCENARIO_SWEEP_H

#include "ns3/scenario-value.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ErrorList;
class ScenarioParts;
class ScenarioPoint;

/// A swept key and its values, as YAML texts on one line. @ingroup iot-ledger
struct SweepAxis
{
    std::string key;
    std::vector<std::string> values;
};

/**
 * @ingroup iot-ledger
 * @brief The sweep of a scenario: every combination of the axes' values, each repeated.
 */
class ScenarioSweep
{
  public:
    ScenarioSweep() = default;

    /// Reads the `sweep:` of a scenario. Values are not checked, see Diagnose.
    /// @throws ScenarioError for a key that cannot be swept, or values that are no list.
    static ScenarioSweep Read(const ScenarioValue& scenario);

    /// Does the same, but leaves out each axis with a mistake, and adds that to @p errors.
    static ScenarioSweep Read(const ScenarioValue& scenario, ErrorList& errors);

    /// @return whether the scenario is a point by itself: no axis is written, not even a wrong one.
    bool IsPoint() const;

    const std::vector<SweepAxis>& GetAxes() const; //!< @return in the order they were written
    uint32_t GetRepetitions() const;

    /// @param yaml one of the values of an axis
    /// @return the same as it was written, with its location; null if the key has no such value
    const ScenarioValue* FindValue(const std::string& key, const std::string& yaml) const;

    /**
     * Checks every value of every axis, and every combination of those axes whose values depend on
     * each other, as their sections say.
     * @param scenario the one this was read from
     * @param visit is called for each point that it checks, also for a wrong one
     * @param errors gets the errors of all points
     * @return the warnings that every point has, and then those that make the results of some
     *         points doubtful
     */
    std::vector<Diagnostic> Diagnose(const ScenarioValue& scenario,
                                     const std::function<void(const ScenarioPoint&)>& visit,
                                     ErrorList& errors) const;

    /// Sets the key of an axis, which is dotted or a field of one fault, such as faults[1].at.
    static void Put(ScenarioValue& scenario, const std::string& key, const ScenarioValue& value);

  private:
    struct Axis
    {
        std::string key;
        std::vector<ScenarioValue> values;
        std::map<std::string, std::size_t> places; //!< in values, by their YAML texts
    };

    /// @param parts of the scenario; null: they have an error @throws ScenarioError
    void ReadEntry(const ScenarioEntry& entry,
                   const ScenarioValue& scenario,
                   const ScenarioParts* parts);

    void CheckCombinations(ScenarioValue& point,
                           size_t firstAxis,
                           const std::function<void(const ScenarioValue&)>& check) const;

    std::vector<Axis> m_values;
    std::vector<SweepAxis> m_axes;
    uint32_t m_repetitions{1};
    bool m_lacksAxis{false}; //!< because of an error, so that keys may be missing at all points
};

} // namespace iotledger
} // namespace ns3

#endif /* SCENARIO_SWEEP_H */
