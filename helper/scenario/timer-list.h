/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef TIMER_LIST_H
#define TIMER_LIST_H

#include "ns3/nstime.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/// A time after which a node reacts to an outage, such as a session's expiry. Internal.
struct ScenarioTimer
{
    std::string section; //!< whose nodes it watches
    std::string name;    //!< its key, or how it follows from keys
    double seconds{0};   //!< [s]
};

/// Collects the timers of a scenario from Section::ListTimers. Internal.
class TimerList
{
  public:
    /// @return the timers of all sections of @p point.
    static std::vector<ScenarioTimer> Of(const ScenarioPoint& point);

    /// Adds a timer, unless it is switched off by being 0.
    void Add(const std::string& name, Time duration);

    /// Adds those of some keys that have a value and an effect.
    void AddKeys(const std::vector<std::string>& keys);

  private:
    explicit TimerList(const ScenarioPoint& point);

    const ScenarioPoint& m_point;
    std::string m_section; //!< that is being asked
    std::vector<ScenarioTimer> m_timers;
};

} // namespace iotledger
} // namespace ns3

#endif // TIMER_LIST_H
