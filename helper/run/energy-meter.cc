/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "energy-meter.h"

#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Adds up spans of time, which may overlap and may lie in the future.
class Spans
{
  public:
    void Add(Time begin, Time end)
    {
        Pass();
        begin = std::max(begin, Simulator::Now());
        auto next = m_ahead.lower_bound(begin);
        for (; next != m_ahead.end() && next->second <= end; next = m_ahead.erase(next))
        {
            begin = std::min(begin, next->second);
            end = std::max(end, next->first);
        }
        m_ahead.emplace(end, begin);
    }

    /// @return [s] how much of the time since the last call was in a span.
    double Take()
    {
        Pass();
        return std::exchange(m_past, Time()).GetSeconds();
    }

  private:
    /// Counts what is over by now.
    void Pass()
    {
        const Time now = Simulator::Now();
        while (!m_ahead.empty() && m_ahead.begin()->second < now)
        {
            auto& [end, begin] = *m_ahead.begin();
            m_past += std::min(end, now) - begin;
            begin = now;
            if (end <= now)
            {
                m_ahead.erase(m_ahead.begin());
            }
        }
    }

    std::map<Time, Time> m_ahead; //!< begin by end; they do not overlap
    Time m_past;
};

} // namespace

/// When a radio is active, and when it is awake.
class EnergyMeter::RadioTimes
{
  public:
    Spans active;
    Spans awake; //!< it is awake while it is active, too
    uint64_t wakings{0};
};

EnergyMeter::EnergyMeter(std::shared_ptr<const Share> machine, const AccessLinks::Use& link)
    : m_machine(std::move(machine)),
      m_radio(link.energy)
{
    if (!link.hasProfile && m_machine->energy.radio)
    {
        m_radio = &*m_machine->energy.radio;
    }
    if (!m_radio || !m_radio->DependsOnTime())
    {
        return;
    }
    m_times = std::make_shared<RadioTimes>();
    const Time active = m_radio->activeTime;
    const Time sleepAfter = link.radio->GetSleepAfter();
    if (sleepAfter.IsZero())
    {
        m_times->awake.Add(Simulator::Now(), Time::Max());
    }
    const auto use = [times = m_times, active, sleepAfter](Time begin, Time end) {
        times->active.Add(begin,
                          end + (sleepAfter.IsZero() ? active : std::min(active, sleepAfter)));
        times->awake.Add(begin, end + sleepAfter);
    };
    link.radio->TraceConnectWithoutContext("Used", MakeSink<Time, Time>(use));
    link.radio->TraceConnectWithoutContext(
        "Woken",
        MakeSink<Time>([times = m_times](Time /* at */) { ++times->wakings; }));
}

EnergyMeter::Joules
EnergyMeter::Read(Time length, Time coreTime, int64_t sent, int64_t received)
{
    Joules joules;
    if (const auto& machine = m_machine->energy; machine.idle)
    {
        joules.idle = *machine.idle * length.GetSeconds() / m_machine->nodes;
        joules.busy = machine.perCore * coreTime.GetSeconds() / m_machine->nodes;
    }
    if (m_radio)
    {
        joules.radio = m_radio->sent * static_cast<double>(sent) +
                       m_radio->received * static_cast<double>(received);
    }
    if (m_times && joules.radio)
    {
        const double active = m_times->active.Take();
        *joules.radio += m_radio->active * active +
                         m_radio->awake * (m_times->awake.Take() - active) +
                         m_radio->wake * static_cast<double>(std::exchange(m_times->wakings, 0));
    }
    return joules;
}

EnergyMeters::EnergyMeters(const ScenarioPoint& scenario)
{
    const auto entries = scenario.GetEntries("hosts");
    for (const auto& host : scenario.Get<NetworkSettings>().hosts)
    {
        const auto isIt = [&host](const auto& entry) { return entry.GetLabel() == host.name; };
        auto machine = std::make_shared<EnergyMeter::Share>();
        machine->energy = MachineEnergy::Read(*std::find_if(entries.begin(), entries.end(), isIt));
        auto wired = std::make_shared<EnergyMeter>(machine, AccessLinks::Use());
        m_kinds.push_back({machine, machine->energy.idle ? wired : nullptr});
        m_index.Add(host.nodes);
    }
}

std::shared_ptr<EnergyMeter>
EnergyMeters::Make(const std::string& node,
                   const std::string& machine,
                   const AccessLinks::Use& link)
{
    const auto isKnown = [](const Kind& kind) { return kind.wired != nullptr; };
    if (!link.energy && std::none_of(m_kinds.begin(), m_kinds.end(), isKnown))
    {
        return nullptr;
    }
    const auto found = m_index.Find(node);
    const auto& kind = found.empty() ? m_kinds.back() : m_kinds[found.front()];
    if (machine == node || !kind.wired)
    {
        const bool isOwn = link.energy || (link.hasProfile && kind.wired);
        return isOwn ? std::make_shared<EnergyMeter>(kind.machine, link) : kind.wired;
    }
    auto& share = m_shared[machine];
    if (!share)
    {
        share = std::make_shared<EnergyMeter::Share>(EnergyMeter::Share{kind.machine->energy, 0});
    }
    ++share->nodes;
    return std::make_shared<EnergyMeter>(share, link);
}

} // namespace iotledger
} // namespace ns3
