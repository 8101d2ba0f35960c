/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef SWEEP_POINTS_H
#define SWEEP_POINTS_H

#include "ns3/key-places.h"
#include "ns3/scenario-point.h"

#include <optional>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The points of a sweep as their own files have them, for comparing two texts of a sweep.
 *
 * A point is what Scenario::AtPoint makes of it, but costs less: the points share the profiles that
 * they read, and get no warnings. They are counted from 0, the last axis fastest.
 */
class SweepPoints
{
  public:
    /// @param written a scenario, which is a single point if it has no sweep
    /// @throws ScenarioError if it is wrong apart from the values of its sweep
    explicit SweepPoints(ScenarioValue written);

    std::size_t GetCount() const;

    /// @return the first point, those that differ from it in one axis, and the last point.
    std::vector<std::size_t> ListSamples() const;

    /// @return the scenario without its sweep, with all defaults.
    const ScenarioValue& GetBase() const;

    /// @return the scenario with the values of a point, and no defaults. @throws ScenarioError
    ScenarioValue Write(std::size_t point);

    /// @return the same with all defaults. @throws ScenarioError
    ScenarioValue Resolve(std::size_t point);

    /// Does the same, but returns nothing for a point that is refused.
    std::optional<ScenarioValue> TryToResolve(std::size_t point);

  private:
    ScenarioValue m_written; //!< without the sweep
    ScenarioValue m_base;
    std::vector<ScenarioEntry> m_axes;
    ValuesByType m_cache;
};

/// @return the deepest places at which two values differ, or that only one of them has.
std::vector<KeyPath> FindDifferences(const ScenarioValue& one, const ScenarioValue& other);

/// @return the dotted key of a place, without positions in lists.
std::string NameKeyPath(const KeyPath& path);

} // namespace iotledger
} // namespace ns3

#endif // SWEEP_POINTS_H
