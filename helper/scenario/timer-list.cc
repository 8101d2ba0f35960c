/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "timer-list.h"

#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/section.h"

namespace ns3
{
namespace iotledger
{

TimerList::TimerList(const ScenarioPoint& point)
    : m_point(point)
{
}

std::vector<ScenarioTimer>
TimerList::Of(const ScenarioPoint& point)
{
    TimerList list(point);
    for (const auto* section : point.GetParts().GetAll())
    {
        list.m_section = section->name;
        Section::Get(section->name).ListTimers(point, list);
    }
    return list.m_timers;
}

void
TimerList::Add(const std::string& name, Time duration)
{
    if (duration.IsStrictlyPositive())
    {
        m_timers.push_back({m_section, name, duration.GetSeconds()});
    }
}

void
TimerList::AddKeys(const std::vector<std::string>& keys)
{
    for (const auto& key : keys)
    {
        if (m_point.Find(key) && !ScenarioSchema::Get(key).FindUnmet(m_point.GetValue()))
        {
            Add(key, m_point.GetTime(key));
        }
    }
}

} // namespace iotledger
} // namespace ns3
