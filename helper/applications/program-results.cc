/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "program-results.h"

#include "ns3/abort.h"
#include "ns3/double.h"
#include "ns3/host-profile.h"
#include "ns3/network-rows.h"
#include "ns3/paced-sender.h"
#include "ns3/pointer.h"
#include "ns3/rng-seed-manager.h"
#include "ns3/simulator.h"
#include "ns3/string.h"
#include "ns3/text-format.h"
#include "ns3/trace-handlers.h"
#include "ns3/uinteger.h"
#include "ns3/wait-recorder.h"
#include "ns3/work-rhythm.h"

#include <algorithm>
#include <filesystem>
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

/// Sets the cells of nodes.csv that say when a PacedSender sends. @param end of the recording
void
SetPacingCells(NodeGroupRow& row, const Application& sender, Time end)
{
    const Time interval = ReadAttribute<TimeValue>(sender, "Interval");
    const auto arrivals = ReadAttribute<StringValue>(sender, "Arrivals");
    PointerValue random;
    sender.GetAttribute("RandomInterval", random);
    if (interval.IsZero() || arrivals == "recorded" || random.GetObject())
    {
        return;
    }
    row.interval = interval;
    row.cycle = interval;
    row.pattern = arrivals == "periodic" ? WorkRhythm::PERIODIC : WorkRhythm::RANDOM;
    // The others wait for keys or for the chaincode, and so send for less than their time.
    const auto count = static_cast<int64_t>(ReadAttribute<UintegerValue>(sender, "MaxCount"));
    if (row.role == "publisher" && (count == 0 || arrivals == "periodic"))
    {
        const Time start = ReadAttribute<TimeValue>(sender, "StartTime");
        const Time running = std::max(std::min(FindStopTime(sender), end) - start, Time());
        row.duration = count > 0 ? std::min(running, interval * count) : running;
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
ProgramResults::Watch(const Ptr<Installation>& installation,
                      const std::string& section,
                      const ResourceRecorder::Source& source)
{
    NS_ABORT_MSG_IF(!m_names.insert(source.name).second,
                    "IotLedgerResultsHelper: two applications are named "
                        << source.name << "; give each client a ClientId of its own");
    resources->Watch(source);
    const auto host = installation->environment.node->GetObject<HostProfile>();
    const auto nameOrPath = ReadAttribute<StringValue>(*host, "Profile");
    m_watched.push_back({installation, section, source.isSampled, nameOrPath});
    m_charges.ReadProfile(nameOrPath);
    const auto& profile = *installation->environment.machine.profile;
    AddCosts({0,
              "host",
              installation->role,
              installation->role,
              "",
              profile.GetName(),
              profile.GetDigest()},
             profile.GetName());
    NameProfile("hosts." + profile.GetDigest() + ".profile", nameOrPath);
}

void
ProgramResults::WatchWait(const Ptr<Installation>& installation,
                          std::function<std::string()> describe)
{
    m_waits.emplace(installation->environment.name, std::move(describe));
}

void
ProgramResults::WatchConnection(const Ptr<Installation>& installation, Ptr<MqttClient> client)
{
    using Text = const std::string&;
    connections.Watch(client, installation->environment.name, "broker");
    const auto reason = std::make_shared<std::string>("no answer yet"); // empty: it has connected
    const auto connected = [reason](Text /* id */) { reason->clear(); };
    const auto lost = [reason](Text /* id */, Text why) { *reason = why; };
    client->TraceConnectWithoutContext("Connected", MakeSink<Text>(connected));
    client->TraceConnectWithoutContext("Lost", MakeSink<Text, Text>(lost));
    WatchWait(installation, [client, reason] {
        const bool waits = !reason->empty() && !client->IsConnected() && !client->IsSuspended();
        return waits ? "a connection to the broker (" + *reason + ")" : "";
    });
}

void
ProgramResults::NameProfile(const std::string& key, const std::string& profile)
{
    const bool isFile = std::filesystem::is_regular_file(profile);
    m_profiles[key] = isFile ? std::filesystem::absolute(profile).string() : profile;
}

const std::map<std::string, std::string>&
ProgramResults::GetProfiles() const
{
    return m_profiles;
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
    Simulator::ScheduleNow(&ProgramResults::PlanEnd, this); // stop times may be set later
}

/// The recording ends just before the last application stops: TCP's timers go on for hours.
void
ProgramResults::PlanEnd()
{
    Time end;
    for (const auto& watched : m_watched)
    {
        end = std::max(end, FindStopTime(*watched.installation->GetApplication()));
    }
    if (end == Time::Max())
    {
        return;
    }
    end = std::max(end - TimeStep(1), Simulator::Now());
    resources->StopSamplingAt(end);
    load.StopSamplingAt(end);
    Simulator::Schedule(end - Simulator::Now(), &ProgramResults::Finish, this);
}

void
ProgramResults::Finish()
{
    if (m_load)
    {
        return;
    }
    m_end = Simulator::Now();
    m_lastFlows = GetFlows();
    m_lastWaits = DescribeWaits();
    for (const auto& system : m_systems)
    {
        m_underWay += system->Finish(m_end - Seconds(LOST_AFTER));
    }
    resources->Finish();
    m_load = &load.Finish();
    connections.Finish();
}

void
ProgramResults::CheckIsRecorded() const
{
    NS_ABORT_MSG_IF(m_isCutShort && Simulator::Now() > m_end,
                    "IotLedgerResultsHelper: Write ends the recording; call it after the last Run");
}

ProgramResults::Flows
ProgramResults::GetFlows() const
{
    CheckIsRecorded();
    if (m_load)
    {
        return m_lastFlows;
    }
    Flows flows;
    for (const auto& system : m_systems)
    {
        system->AddTo(flows, Simulator::Now() - Seconds(LOST_AFTER));
    }
    return flows;
}

std::vector<std::string>
ProgramResults::DescribeWaits() const
{
    if (m_load)
    {
        return m_lastWaits;
    }
    std::map<std::string, std::string> waiting; // names, by what they wait for
    for (const auto& watched : m_watched)
    {
        const auto& name = watched.installation->environment.name;
        const auto application = watched.installation->GetApplication();
        const Time start = ReadAttribute<TimeValue>(*application, "StartTime");
        std::string awaited = start >= Simulator::Now() ? "the start time" : "";
        for (auto [wait, end] = m_waits.equal_range(name); wait != end && awaited.empty(); ++wait)
        {
            awaited = wait->second();
        }
        if (!awaited.empty())
        {
            auto& names = waiting[awaited];
            names += (names.empty() ? "" : ", ") + name;
        }
    }
    std::vector<std::string> lines;
    for (const auto& [awaited, names] : waiting)
    {
        lines.emplace_back("waiting for ").append(awaited).append(": ").append(names);
    }
    return lines;
}

RunStatistics
ProgramResults::Write(const std::string& folder)
{
    CheckIsRecorded();
    m_isCutShort = m_isCutShort || !m_load;
    Finish();
    for (const auto& system : m_systems)
    {
        system->Write(folder);
    }
    events.Write(folder);
    resources->GetTable().Write(folder + "/resources.csv");
    m_load->Write(folder + "/load.csv");
    load.GetWaits().GetTable().Write(folder + "/waits.csv");
    MakeNodes().Write(folder + "/nodes.csv");
    for (const auto& watched : m_watched)
    {
        const auto& installation = *PeekPointer(watched.installation);
        const auto& profile = installation.environment.machine.profile->GetName();
        m_charges.Add({installation.role, installation.role, profile},
                      watched.profile,
                      *installation.charged);
    }
    m_charges.MakeTable(run).Write(folder + "/charges.csv");
    auto profiles = MakeCsvTable(ProfileRow::Describe());
    for (const auto& row : m_costs)
    {
        AddRow(profiles, row);
    }
    profiles.Write(folder + "/profiles.csv");

    RunStatistics statistics;
    statistics.events = Simulator::GetEventCount();
    statistics.simulatedSeconds = m_end.GetSeconds();
    statistics.warnings = warnings;
    statistics.warnings.insert(statistics.warnings.end(), m_lastWaits.begin(), m_lastWaits.end());
    if (m_underWay > 0)
    {
        statistics.warnings.push_back(
            Format("operations that were pending at the end, and have no row: {}", m_underWay));
    }
    for (auto& warning : m_charges.GetWarnings())
    {
        warning.key.clear(); // a program has no scenario
        statistics.warnings.push_back(warning.ToString());
    }
    statistics.profileDigests.assign(m_digests.begin(), m_digests.end());
    return statistics;
}

CsvTable
ProgramResults::MakeNodes() const
{
    auto table = MakeCsvTable(NodeGroupRow::Describe());
    for (const auto& [installation, section, isServer, profile] : m_watched)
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
            SetPacingCells(row, *application, m_end);
        }
        AddRow(table, row);
    }
    return table;
}

} // namespace iotledger
} // namespace ns3
