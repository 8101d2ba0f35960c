/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "draw-recorder.h"

#include "ns3/mqtt-packet.h"
#include "ns3/network-description.h"
#include "ns3/node-plan.h"
#include "ns3/object.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace ns3
{
namespace iotledger
{

struct MqttPublish;

namespace
{

using NodeWaits = std::vector<DrawRecorder::Wait>;

/// @return the waits whose length no other one has.
NodeWaits
FindDrawnWaits(const NodeWaits& waits)
{
    std::unordered_map<int64_t, uint64_t> counts; // by length; never iterated
    for (const auto& wait : waits)
    {
        ++counts[wait.length.GetTimeStep()];
    }
    NodeWaits drawn;
    for (const auto& wait : waits)
    {
        if (counts[wait.length.GetTimeStep()] == 1)
        {
            drawn.push_back(wait);
        }
    }
    return drawn;
}

/// How far the drawn waits of a group's nodes move their phases.
class PhaseWalk
{
  public:
    /// Adds those of a node. The first only sets its phase, and may have another distribution.
    void Add(const NodeWaits& drawn)
    {
        if (drawn.size() < 3)
        {
            return;
        }
        double sum = 0;
        for (std::size_t i = 1; i < drawn.size(); ++i)
        {
            sum += drawn[i].length.GetSeconds();
        }
        const double mean = sum / static_cast<double>(drawn.size() - 1);
        for (std::size_t i = 1; i < drawn.size(); ++i)
        {
            m_squares += std::pow(drawn[i].length.GetSeconds() - mean, 2);
        }
        m_cycles += static_cast<double>(drawn.size() - 2);
        m_span += (drawn.back().begin - drawn[1].begin).GetSeconds();
    }

    /// @return after how many waits the standard deviation of a phase is half a cycle.
    std::size_t CountWaitsPerDraw() const
    {
        constexpr double MOST_WAITS = 1e9;
        if (m_cycles == 0)
        {
            return 1;
        }
        const double halfCycle = m_span / m_cycles / 2;
        const double waits = std::ceil(halfCycle * halfCycle / (m_squares / m_cycles));
        return static_cast<std::size_t>(std::clamp(waits, 1.0, MOST_WAITS));
    }

  private:
    double m_cycles{0};  //!< from one wait to the next
    double m_span{0};    //!< [s] that they last
    double m_squares{0}; //!< [s^2] of the waits' deviations from the mean of their node
};

} // namespace

void
DrawRecorder::WatchArrivals(Object& schedule, const std::string& node)
{
    StringValue arrivals;
    schedule.GetAttribute("Arrivals", arrivals);
    const std::string name = arrivals.Get();
    if (name == "periodic" || name == "poisson" || name == "recorded")
    {
        return;
    }
    Sender& sender = m_senders.emplace_back(Sender{node});
    const auto addBurst = [&sender](Time /* due */) { sender.bursts.push_back(Simulator::Now()); };
    const auto addGap = [&sender](Time gap) { sender.sleeps.push_back({Simulator::Now(), gap}); };
    schedule.TraceConnectWithoutContext("BurstDrawn", MakeSink<Time>(addBurst));
    schedule.TraceConnectWithoutContext("GapGiven", MakeSink<Time>(addGap));
}

void
DrawRecorder::WatchProgram(Object& device, Object& client, const std::string& node)
{
    Sender& sender = m_senders.emplace_back(Sender{node});
    m_programs[node] = &sender;
    const auto addSleep = [this, &sender](Time length) { AddSleep(sender.node, length); };
    const auto addMessage = [&sender](const MqttPublish&, uint32_t, Time) {
        auto& waits = sender.messages;
        if (sender.sleeps.size() < 2)
        {
            const Time begin = waits.empty() ? Time() : waits.back().begin + waits.back().length;
            waits.push_back({begin, Simulator::Now() - begin});
        }
    };
    device.TraceConnectWithoutContext("SleepBegan", MakeSink<Time>(addSleep));
    client.TraceConnectWithoutContext("Received",
                                      MakeSink<const MqttPublish&, uint32_t, Time>(addMessage));
}

void
DrawRecorder::AddSleep(const std::string& node, Time length)
{
    if (const auto found = m_programs.find(node); found != m_programs.end() && !length.IsZero())
    {
        found->second->sleeps.push_back({Simulator::Now(), length});
    }
}

void
DrawRecorder::Write(const std::string& folder, uint64_t run, const NetworkDescription& nodes) const
{
    if (m_senders.empty())
    {
        return;
    }
    const auto sleeps = [](const Sender& sender) { return sender.sleeps.size() > 1; };
    std::map<std::pair<std::string, bool>, PhaseWalk> walks; // by group, and whether it sleeps
    const auto getWalk = [&](const Sender& sender) -> PhaseWalk& {
        return walks[{nodes.Get(sender.node).set->key, sleeps(sender)}];
    };
    std::vector<NodeWaits> drawn; // by sender
    for (const auto& sender : m_senders)
    {
        drawn.push_back(FindDrawnWaits(sleeps(sender) ? sender.sleeps : sender.messages));
        getWalk(sender).Add(drawn.back());
    }
    auto table = MakeCsvTable(DrawRow::Describe());
    auto waits = drawn.cbegin();
    for (const auto& sender : m_senders)
    {
        for (const Time& time : sender.bursts)
        {
            AddRow(table, DrawRow{run, sender.node, time, "burst"});
        }
        const std::size_t step = getWalk(sender).CountWaitsPerDraw();
        const std::string_view kind = sleeps(sender) ? "sleep" : "message";
        for (std::size_t i = step; i < waits->size(); i += step)
        {
            AddRow(table, DrawRow{run, sender.node, (*waits)[i].begin, kind});
        }
        ++waits;
    }
    table.Write(folder + "/draws.csv");
}

} // namespace iotledger
} // namespace ns3
