/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef OMISSIONS_H
#define OMISSIONS_H

#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief Warns of what the manual lists as left out, if a scenario's keys show that its results
 * depend on it. doc/scope.rst lists the rules.
 */
class Omissions
{
  public:
    /// Applies all rules to a point whose relations are checked.
    void Check(const ScenarioPoint& point);

    /// @return a line for each omission that any point depends on: place, key and consequence.
    const std::vector<std::string>& GetWarnings() const;

  private:
    std::vector<std::string> m_warnings;
    std::set<std::string> m_reported; //!< texts of the warnings, without their places
};

} // namespace iotledger
} // namespace ns3

#endif // OMISSIONS_H
