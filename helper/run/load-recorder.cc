/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "load-recorder.h"

#include "ns3/freezer.h"
#include "ns3/node-list.h"
#include "ns3/run-rows.h"
#include "ns3/simulator.h"
#include "ns3/wait-recorder.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

LoadRecorder::LoadRecorder(uint64_t run)
    : m_run(run),
      m_table(MakeCsvTable(LoadRow::Describe())),
      m_waits(std::make_shared<WaitRecorder>(run))
{
}

void
LoadRecorder::Watch(const std::string& kind,
                    const std::string& node,
                    const std::string& role,
                    std::function<Time()> getWait)
{
    WatchLoad(kind, node, role, [get = std::move(getWait)] { return ResourceLoad{Time(), get()}; });
}

void
LoadRecorder::WatchBusyTime(const std::string& kind,
                            const std::string& node,
                            const std::string& role,
                            std::function<Time()> getBusy)
{
    WatchLoad(kind, node, role, [get = std::move(getBusy)] { return ResourceLoad{get(), Time()}; });
}

void
LoadRecorder::WatchLoad(const std::string& kind,
                        const std::string& node,
                        const std::string& role,
                        std::function<ResourceLoad()> getLoad)
{
    Add(kind, role, m_names.emplace_back(node), m_watched.size(), [this](std::size_t number) {
        return m_watched[number]();
    });
    m_watched.push_back(std::move(getLoad));
}

void
LoadRecorder::WatchDepartures(const std::string& kind,
                              const std::string& node,
                              const std::string& role,
                              std::function<ResourceLoad()> getLoad,
                              std::function<QueueTotals()> getTotals)
{
    WatchLoad(kind, node, role, std::move(getLoad));
    auto& group = m_groups.at({kind, role});
    group.counters.push_back({std::move(getTotals)});
    NS_ASSERT_MSG(group.counters.size() == group.gauges.size(), "some members have no counter");
}

void
LoadRecorder::Start(const ResourceRecorder& resources, NetworkTopology& topology, Time interval)
{
    Start(resources, interval);
    WatchLinks(topology);
}

void
LoadRecorder::StopSamplingAt(Time end)
{
    m_end = end;
}

void
LoadRecorder::Start(const ResourceRecorder& resources, Time interval)
{
    m_interval = interval;
    m_sources = resources.GetSources();
    m_threads.resize(m_sources.size());
    WatchMachines();
    Simulator::Schedule(m_interval, &LoadRecorder::Sample, this);
}

void
LoadRecorder::BeginPeriod()
{
    SampleAll();
    m_waits->EndPeriod();
    m_period = Simulator::Now();
    for (auto& [key, group] : m_groups)
    {
        for (auto& gauge : group.gauges)
        {
            gauge.before = gauge.busy;
        }
    }
    for (auto& threads : m_threads)
    {
        threads.before = threads.busy;
    }
}

void
LoadRecorder::BeginLoad(Time warmUp, Time duration)
{
    const Freezer::Scope ofRun;
    BeginPeriod();
    m_boundaries.insert({m_period + warmUp, m_period + duration});
    Simulator::Schedule(warmUp, &LoadRecorder::BeginPeriod, this);
    Simulator::Schedule(duration, &LoadRecorder::SampleAll, this);
}

const CsvTable&
LoadRecorder::Finish()
{
    SampleAll();
    m_waits->EndPeriod();
    return m_table;
}

WaitRecorder&
LoadRecorder::GetWaits()
{
    return *m_waits;
}

void
LoadRecorder::Add(const std::string& kind,
                  const std::string& role,
                  const std::string& name,
                  std::size_t number,
                  const std::function<ResourceLoad(std::size_t)>& read)
{
    auto& group = m_groups[{kind, role}];
    if (group.gauges.empty())
    {
        group.read = read;
        group.since = m_sampled;
    }
    group.gauges.push_back({&name, number});
}

void
LoadRecorder::WatchMachines()
{
    const auto readCores = [this](std::size_t source) {
        const Host& host = *m_sources[source]->host;
        ResourceLoad load{host.GetBusyTime() / static_cast<int64_t>(host.GetCores()),
                          host.GetWait()};
        for (const auto& strand : host.GetStrandLoads())
        {
            load.wait = std::max(load.wait, host.GetCoreTime(strand.wait));
        }
        return load;
    };
    const auto readDisk = [this](std::size_t source) {
        const auto disk = m_sources[source]->disk->GetDisk();
        return ResourceLoad{disk->GetBusyTime(), disk->GetWait()};
    };
    std::set<std::pair<std::string, std::string>> shared;        // kinds and names of machines
    std::map<std::string, std::vector<Ptr<Executor>>> processes; // by machine
    for (std::size_t number = 0; number < m_sources.size(); ++number)
    {
        const auto& source = *m_sources[number];
        for (const auto& process : source.processes)
        {
            if (process != source.host)
            {
                processes[source.hostName].push_back(process);
            }
        }
        if (!source.node)
        {
            continue;
        }
        const auto isFirst = [&](const std::string& kind) {
            return source.hostName == source.name || shared.emplace(kind, source.hostName).second;
        };
        if (isFirst("cpu"))
        {
            Add("cpu", source.role, source.hostName, number, readCores);
        }
        if (source.disk && source.disk->GetDisk() && isFirst("disk"))
        {
            Add("disk", source.role, source.hostName, number, readDisk);
        }
        if (source.host->GetCores() > 1 && (!source.processes.empty() || isFirst("thread")))
        {
            Add("thread",
                source.role,
                source.processes.empty() ? source.hostName : source.name,
                number,
                [this](std::size_t own) { return ReadThreads(own); });
        }
    }
    const auto shareable = std::make_shared<decltype(processes)>(std::move(processes));
    WatchWaits("cpu", WaitRecorder::SPEED, [this, shareable](std::size_t number) {
        const auto& source = *m_sources[number];
        QueueTotals totals = source.host->GetTotals();
        totals.waited += source.host->GetStrandWaits();
        if (const auto machine = shareable->find(source.hostName); machine != shareable->end())
        {
            for (const auto& process : machine->second)
            {
                totals.waited += process->GetStrandWaits();
            }
        }
        return totals;
    });
    WatchWaits("disk", WaitRecorder::DISK, [this](std::size_t source) {
        return m_sources[source]->disk->GetDisk()->GetTotals();
    });
}

void
LoadRecorder::WatchLinks(NetworkTopology& topology)
{
    std::vector<const ResourceRecorder::Source*> sources(NodeList::GetNNodes());
    for (const auto* source : m_sources)
    {
        if (source->node)
        {
            sources[source->node->GetId()] = source;
        }
    }
    const auto read = [&topology](std::size_t way) {
        return topology.GetLoad(way / 2, way % 2 == 1);
    };
    const auto& links = topology.GetLinks();
    for (std::size_t number = 0; number < links.size(); ++number)
    {
        const auto& link = links[number];
        if (link.isTrunk)
        {
            const auto from = "switch" + std::to_string(link.from + 1);
            const auto to = "switch" + std::to_string(link.to + 1);
            Add("trunk",
                "switch",
                m_names.emplace_back(from).append(" to ").append(to),
                2 * number,
                read);
            Add("trunk",
                "switch",
                m_names.emplace_back(to).append(" to ").append(from),
                2 * number + 1,
                read);
        }
        else if (const auto* source = sources[link.from])
        {
            Add("sending", source->role, source->name, 2 * number, read);
            Add("receiving", source->role, source->name, 2 * number + 1, read);
        }
    }
    const auto readTotals = [&topology](std::size_t way) {
        return topology.GetTotals(way / 2, way % 2 == 1);
    };
    WatchWaits("trunk", "network.trunk.rate", readTotals);
    WatchWaits("sending", WaitRecorder::UP_RATE, readTotals);
    WatchWaits("receiving", WaitRecorder::DOWN_RATE, readTotals);
}

void
LoadRecorder::WatchWaits(const std::string& kind,
                         const std::string& key,
                         const std::function<QueueTotals(std::size_t)>& read)
{
    for (const auto& [names, group] : m_groups)
    {
        if (names.first == kind)
        {
            std::vector<WaitRecorder::Member> members;
            members.reserve(group.gauges.size());
            for (const auto& gauge : group.gauges)
            {
                members.push_back({gauge.name, gauge.number});
            }
            m_waits->WatchGroup(kind, names.second, key, std::move(members), read);
        }
    }
}

/// @return as busy as the node's fullest strand was, sample by sample.
ResourceLoad
LoadRecorder::ReadThreads(std::size_t source)
{
    const auto& node = *m_sources[source];
    const auto executors =
        node.processes.empty() ? std::vector<Ptr<Executor>>{node.host} : node.processes;
    auto& threads = m_threads[source];
    threads.busy.resize(executors.size());
    threads.before.resize(executors.size());
    threads.top = Time();
    ResourceLoad most;
    for (std::size_t number = 0; number < executors.size(); ++number)
    {
        const auto& strands = executors[number]->GetStrandLoads();
        auto& sampled = threads.busy[number];
        auto& before = threads.before[number];
        sampled.resize(strands.size());
        before.resize(strands.size());
        for (std::size_t strand = 0; strand < strands.size(); ++strand)
        {
            most.busy = std::max(most.busy, strands[strand].busy - sampled[strand]);
            threads.top = std::max(threads.top, strands[strand].busy - before[strand]);
            most.wait = std::max(most.wait, node.host->GetCoreTime(strands[strand].wait));
            sampled[strand] = strands[strand].busy;
        }
    }
    return {threads.fullest += most.busy, most.wait};
}

void
LoadRecorder::Sample()
{
    if (Simulator::Now() >= m_end)
    {
        return;
    }
    const Time now = Simulator::Now();
    m_sampled = now;
    // Next to a boundary, a sample would be so short that any work made it a peak.
    const Time shortest = m_interval / 2;
    const auto boundary = m_boundaries.upper_bound(now);
    const bool isNearBoundary = boundary != m_boundaries.end() && *boundary - now < shortest;
    for (auto& [key, group] : m_groups)
    {
        const auto size = static_cast<int64_t>(group.gauges.size());
        const Time least = size > 64 ? std::max(now / 16, MicroSeconds(100 * size)) : Time();
        if (!isNearBoundary && now - group.since >= std::max(least, shortest))
        {
            AddRow(key.first, key.second, group);
        }
    }
    const int64_t intervals =
        std::max<int64_t>(now.GetTimeStep() / 256 / m_interval.GetTimeStep(), 1);
    Simulator::Schedule(m_interval * intervals, &LoadRecorder::Sample, this);
}

void
LoadRecorder::SampleAll()
{
    m_sampled = Simulator::Now();
    for (auto& [key, group] : m_groups)
    {
        if (Simulator::Now() > group.since)
        {
            AddRow(key.first, key.second, group);
        }
    }
}

void
LoadRecorder::AddRow(const std::string& kind, const std::string& role, Group& group)
{
    const std::string none;
    const std::string* fullest = &none;
    const std::string* slowest = &none;
    const std::string* top = &none;
    const bool isOfThreads = kind == "thread";
    int64_t most = 0;    // [ns] in this sample
    int64_t topBusy = 0; // [ns] in this period
    Time longest;
    for (auto& gauge : group.gauges)
    {
        const ResourceLoad load = group.read(gauge.number);
        const int64_t busy = load.busy.GetNanoSeconds();
        if (const int64_t added = busy - std::exchange(gauge.busy, busy); added > most)
        {
            most = added;
            fullest = gauge.name;
        }
        if (const int64_t own =
                isOfThreads ? m_threads[gauge.number].top.GetNanoSeconds() : busy - gauge.before;
            own > topBusy)
        {
            topBusy = own;
            top = gauge.name;
        }
        if (load.wait > longest)
        {
            longest = load.wait;
            slowest = gauge.name;
        }
    }
    const Time since = std::exchange(group.since, Simulator::Now());
    LoadRow row;
    Count(group, longest.IsStrictlyPositive() ? slowest : fullest, row);
    if (most > 0 || longest.IsStrictlyPositive())
    {
        // A packet counts when it begins, and a strand's task when it ends: either may lap over.
        const double share = std::min(
            static_cast<double>(most) / static_cast<double>((group.since - since).GetNanoSeconds()),
            1.0);
        row.run = m_run;
        row.begin = since;
        row.time = group.since;
        row.kind = kind;
        row.role = role;
        row.node = *fullest;
        row.busy = std::round(share * 1e9) / 1e9;
        row.queue = *slowest;
        row.wait = longest;
        row.since = m_period;
        row.topNode = *top;
        row.topBusy = NanoSeconds(topBusy);
        iotledger::AddRow(m_table, row);
    }
}

void
LoadRecorder::Count(Group& group, const std::string* node, LoadRow& row)
{
    // Totals begin again after a restart.
    const auto advance = [](uint64_t& sampled, uint64_t total) {
        return total - std::min(std::exchange(sampled, total), total);
    };
    for (std::size_t member = 0; member < group.counters.size(); ++member)
    {
        Counter& counter = group.counters[member];
        const QueueTotals totals = counter.read();
        const uint64_t departures = advance(counter.departures, totals.arrivals);
        const uint64_t drops = advance(counter.drops, totals.drops);
        if (group.gauges[member].name == node)
        {
            row.departures = departures;
            row.drops = drops;
        }
    }
}

} // namespace iotledger
} // namespace ns3
