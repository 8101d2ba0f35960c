/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef UNUSED_VALUES_H
#define UNUSED_VALUES_H

#include "ns3/scenario-value.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @brief Finds the values that a user has written, and that no node takes at any point of the
 * sweep, and the faults that are late at every point. ValueTakers knows who takes a value.
 * Internal.
 */
class UnusedValues
{
  public:
    /// @param written the scenario with its sweep, before it has imported other programs' files
    explicit UnusedValues(const ScenarioValue& written);

    void AddPoint(const ScenarioPoint& point); //!< @param point without errors or a sweep

    /// Adds the points of a sweep of several keys, until every value is taken.
    /// @param written as for the constructor
    void AddRemainingPoints(const ScenarioValue& written);

    /// @param others the scenario's other warnings; a key that they call ineffective gets no second
    std::vector<Diagnostic> GetDiagnostics(const std::vector<Diagnostic>& others) const;

    /// @return those that would make a run simulate another system than the one described: costs,
    /// hosts, links, brokers and transports that nothing overrides, and faults.
    std::vector<Diagnostic> GetUnhonored() const;

  private:
    class PointCheck;

    void AddIdleKeys(const ScenarioPoint& point); //!< that the point itself has warned of
    void AddFaults(const ScenarioPoint& point);
    bool IsAllTaken() const;

    void AddFiles(const ScenarioValue& value);

    std::set<std::string> m_files;                     //!< in which the user has written keys
    std::map<std::string, ScenarioEntry> m_axes;       //!< by their keys without brackets
    std::set<std::string> m_taken;                     //!< by place, such as network.links[2].delay
    std::map<std::string, Diagnostic> m_unused;        //!< by place, at the points so far
    std::set<std::string> m_harmless;                  //!< places of m_unused that are not refused
    std::map<std::string, Diagnostic> m_late;          //!< faults, by place, at the points so far
    std::optional<std::vector<Diagnostic>> m_idleKeys; //!< of all points so far
};

} // namespace iotledger
} // namespace ns3

#endif // UNUSED_VALUES_H
