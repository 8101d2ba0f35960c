/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "program-results.h"

#include "ns3/cost-models.h"
#include "ns3/double.h"
#include "ns3/network-rows.h"
#include "ns3/paced-sender.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/uinteger.h"
#include "ns3/work-rhythm.h"

#include <algorithm>
#include <set>
#include <tuple>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return when an application stops; Time::Max() if it never does.
Time
FindStopTime(const Application& application)
{
    const Time stop = ReadAttribute<TimeValue>(application, "StopTime");
    return stop.IsZero() ? Time::Max() : stop;
}

/// Sets the cells of nodes.csv that say when a PacedSender sends.
void
SetPacingCells(NodeGroupRow& row, const Application& sender)
{
    const Time interval = ReadAttribute<TimeValue>(sender, "Interval");
    const auto arrivals = ReadAttribute<StringValue>(sender, "Arrivals");
    if (interval.IsZero() || arrivals == "recorded")
    {
        return;
    }
    row.interval = interval;
    row.cycle = interval;
    row.pattern = arrivals == "periodic" ? WorkRhythm::PERIODIC : WorkRhythm::RANDOM;
    // The others wait for keys or for the chaincode, and so send for less than their time.
    if (row.role == "publisher" && ReadAttribute<UintegerValue>(sender, "MaxCount") == 0)
    {
        row.duration = std::min(FindStopTime(sender), Simulator::Now()) -
                       ReadAttribute<TimeValue>(sender, "StartTime");
    }
}

} // namespace

ProgramResults::ProgramResults()
    : run(RngSeedManager::GetRun()),
      events(run),
      resources(CreateObject<ResourceRecorder>()),
      load(run)
{
    resources->SetRun(run);
}

ResourceRecorder::Source
ProgramResults::MakeSource(const Installation& installation)
{
    const auto& environment = installation.environment;
    auto source = ResourceRecorder::Source::Of(environment.node,
                                               environment.name,
                                               installation.role,
                                               environment.machine);
    source.countsIp = true;
    return source;
}

void
ProgramResults::Watch(Ptr<Installation> installation,
                      const std::string& section,
                      const ResourceRecorder::Source& source)
{
    resources->Watch(source);
    m_watched.push_back({installation, section, source.isSampled});
    const auto& profile = *installation->environment.machine.profile;
    AddCosts({0,
              "host",
              installation->role,
              installation->role,
              "",
              profile.GetName(),
              profile.GetDigest()},
             profile.GetName());
}

void
ProgramResults::AddCosts(ProfileRow row, const std::string& name)
{
    row.run = run;
    const auto isSame = [&row](const ProfileRow& other) {
        return std::tie(row.kind, row.role, row.profile) ==
               std::tie(other.kind, other.role, other.profile);
    };
    if (!name.empty())
    {
        m_digests[name] = row.digest;
    }
    if (std::none_of(m_costs.begin(), m_costs.end(), isSame))
    {
        m_costs.push_back(std::move(row));
    }
}

void
ProgramResults::Start()
{
    for (const auto& system : m_systems)
    {
        system->Start();
    }
    load.Start(*resources, ReadAttribute<TimeValue>(*resources, "Interval"));
    Simulator::ScheduleNow(&ProgramResults::PlanLastSample, this); // stop times may be set later
}

void
ProgramResults::PlanLastSample()
{
    Time end;
    for (const auto& watched : m_watched)
    {
        end = std::max(end, FindStopTime(*watched.installation->GetApplication()));
    }
    resources->StopSamplingAt(end);
    load.StopSamplingAt(end);
}

void
ProgramResults::Finish()
{
    if (m_load)
    {
        return;
    }
    for (const auto& system : m_systems)
    {
        system->Finish();
    }
    resources->Finish();
    m_load = &load.Finish();
    connections.Finish();
}

RunStatistics
ProgramResults::Write(const std::string& folder) const
{
    for (const auto& system : m_systems)
    {
        system->Write(folder);
    }
    events.Write(folder);
    resources->GetTable().Write(folder + "/resources.csv");
    m_load->Write(folder + "/load.csv");
    MakeNodes().Write(folder + "/nodes.csv");
    MakeCharges().Write(folder + "/charges.csv");
    auto profiles = MakeCsvTable(ProfileRow::Describe());
    for (const auto& row : m_costs)
    {
        AddRow(profiles, row);
    }
    profiles.Write(folder + "/profiles.csv");

    RunStatistics statistics;
    statistics.events = Simulator::GetEventCount();
    statistics.simulatedSeconds = Simulator::Now().GetSeconds();
    statistics.profileDigests.assign(m_digests.begin(), m_digests.end());
    return statistics;
}

CsvTable
ProgramResults::MakeNodes() const
{
    auto table = MakeCsvTable(NodeGroupRow::Describe());
    for (const auto& [installation, section, isServer] : m_watched)
    {
        const auto& machine = installation->environment.machine;
        NodeGroupRow row;
        row.run = run;
        row.role = installation->role;
        row.names = installation->environment.name;
        row.count = 1;
        row.section = section;
        row.key = section;
        row.tier = isServer ? "server" : "client";
        row.host = installation->role;
        row.hostProfile = machine.profile->GetName();
        row.cores = machine.host->GetCores();
        row.speed = ReadAttribute<DoubleValue>(*machine.host, "Speed");
        row.fidelity = "packet";
        const auto application = installation->GetApplication();
        if (dynamic_cast<const PacedSender*>(PeekPointer(application)))
        {
            SetPacingCells(row, *application);
        }
        AddRow(table, row);
    }
    return table;
}

CsvTable
ProgramResults::MakeCharges() const
{
    std::map<std::pair<std::string, std::string>, std::set<ChargedOperations::Entry>> charged;
    for (const auto& watched : m_watched)
    {
        const auto& installation = *PeekPointer(watched.installation);
        const auto& profile = installation.environment.machine.profile->GetName();
        charged[{installation.role, profile}].merge(installation.charged->GetAll());
    }
    auto table = MakeCsvTable(ChargeRow::Describe());
    for (const auto& [user, operations] : charged)
    {
        AddChargeRows(table, {run, user.first, user.first, user.second, {}, {}}, operations);
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
