/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "wait-recorder.h"

#include "ns3/run-rows.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace ns3
{
namespace iotledger
{

WaitRecorder::WaitRecorder(uint64_t run)
    : m_run(run),
      m_table(MakeCsvTable(WaitRow::Describe()))
{
}

void
WaitRecorder::SetKeyResolver(KeyResolver resolve)
{
    m_resolve = std::move(resolve);
}

void
WaitRecorder::SetCollector(std::function<void()> collect)
{
    m_collect = std::move(collect);
}

void
WaitRecorder::Watch(const std::string& kind,
                    const std::string& node,
                    const std::string& role,
                    const std::string& key,
                    std::function<QueueTotals()> getTotals)
{
    auto& group = m_groups[{kind, role, key}];
    group.read = [this](std::size_t number) { return m_watched[number].second(); };
    m_watched.emplace_back(node, std::move(getTotals));
    group.members.push_back({&m_watched.back().first, m_watched.size() - 1});
}

void
WaitRecorder::WatchGroup(const std::string& kind,
                         const std::string& role,
                         const std::string& key,
                         std::vector<Member> members,
                         Reader read)
{
    m_groups[{kind, role, key}] = {std::move(read), std::move(members)};
}

void
WaitRecorder::EndPeriod()
{
    const Time since = std::exchange(m_since, Simulator::Now());
    if (since == m_since)
    {
        return;
    }
    if (m_collect)
    {
        m_collect();
    }
    const double second = Seconds(1).GetDouble();
    for (auto& [names, group] : m_groups)
    {
        WaitRow row;
        QueueTotals sums;
        const std::string* slowest = nullptr;
        const std::string* fullest = nullptr;
        double most = 0;
        uint64_t mostDrops = 0;
        for (auto& member : group.members)
        {
            const QueueTotals totals = group.read(member.number);
            sums += totals;
            const double spent = totals.waited + totals.served;
            const double added = spent - member.spent;
            member.spent = spent;
            row.nodes += added > 0 ? 1 : 0;
            if (added > most)
            {
                most = added;
                slowest = member.name;
            }
            const uint64_t dropped = totals.drops - std::min(member.drops, totals.drops);
            member.drops = totals.drops;
            if (dropped > mostDrops)
            {
                mostDrops = dropped;
                fullest = member.name;
            }
        }
        slowest = slowest ? slowest : fullest;
        const QueueTotals before = std::exchange(group.before, sums);
        if (!slowest)
        {
            continue;
        }
        const auto& [kind, role, key] = names;
        row.run = m_run;
        row.begin = since;
        row.time = m_since;
        row.kind = kind;
        row.role = role;
        row.node = *slowest;
        row.arrivals = sums.arrivals - before.arrivals;
        row.waited = std::round(sums.waited - before.waited) / second;
        row.served = std::round(sums.served - before.served) / second;
        row.drops = sums.drops - before.drops;
        row.key = m_resolve ? m_resolve(key, *slowest) : key;
        AddRow(m_table, row);
    }
}

const CsvTable&
WaitRecorder::GetTable() const
{
    return m_table;
}

} // namespace iotledger
} // namespace ns3
