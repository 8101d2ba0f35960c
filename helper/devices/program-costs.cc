/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "program-costs.h"

#include "ns3/devices-rows.h"
#include "ns3/name-list.h"
#include "ns3/operation-name.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-schema.h"
#include "ns3/value-takers.h"

#include <algorithm>
#include <set>
#include <utility>

namespace ns3
{
namespace iotledger
{

ProgramCosts::ProgramCosts(std::string group,
                           const HostPlacement& host,
                           std::shared_ptr<const CryptoProfile> profile,
                           Ptr<UniformRandomVariable> random)
    : m_group(std::move(group)),
      m_host(host),
      m_profile(std::move(profile)),
      m_random(std::move(random))
{
}

Time
ProgramCosts::Charge(const DeviceNode::Counts& operations, Time time)
{
    for (const auto& [name, count] : operations) // so that a wrong name charges nothing
    {
        if (const auto error = m_costs.contains(name) ? std::nullopt : FindAssumedUnit(name))
        {
            throw std::invalid_argument(error->GetMessage());
        }
        m_costs.try_emplace(name, name, m_profile, m_host.operations);
    }
    const auto add = [this](const std::string& name, uint64_t count, const Time& cost) {
        auto& total = m_totals[name];
        total.count += count;
        total.seconds += cost.GetSeconds();
    };
    if (!time.IsZero())
    {
        add("", 1, time);
    }
    for (const auto& [name, count] : operations)
    {
        if (count > 0)
        {
            const Time cost = Draw(m_costs.at(name), count);
            add(name, count, cost);
            time += cost;
        }
    }
    return time;
}

void
ProgramCosts::AddRows(CsvTable& computations, uint64_t run) const
{
    for (const auto& [name, total] : m_totals)
    {
        ComputationRow row;
        row.run = run;
        row.group = m_group;
        row.host = m_host.name;
        row.profile = m_profile->GetName();
        row.operation = name;
        row.origin = GetOriginName(name.empty() ? CostOrigin::GIVEN : m_costs.at(name).GetOrigin());
        row.count = total.count;
        row.mean = Seconds(total.seconds / static_cast<double>(total.count));
        AddRow(computations, row);
    }
}

std::vector<std::string>
ProgramCosts::ListOperations() const
{
    return ListKeys(m_costs);
}

Time
ProgramCosts::Draw(const OperationCost& cost, uint64_t count)
{
    constexpr uint64_t MOST_DRAWS = 1000; // more operations take the mean of these
    constexpr double LONGEST = 8.64e6;    // [s] so that the sums of many still fit into a Time
    const uint64_t draws = std::min(count, MOST_DRAWS);
    Time sum;
    for (uint64_t i = 0; i < draws; ++i)
    {
        sum += cost.Draw(m_random->GetValue());
    }
    const double factor = static_cast<double>(count) / static_cast<double>(draws);
    if (sum.GetSeconds() * factor > LONGEST)
    {
        throw std::invalid_argument("expected operations that take at most 100 days");
    }
    return count == draws ? sum : Seconds(sum.GetSeconds() * factor);
}

std::vector<Diagnostic>
FindUnchargedCosts(const ScenarioPoint& point,
                   const NetworkDescription& network,
                   const std::map<std::string, std::set<std::string>>& computed)
{
    const ValueTakers beforeRun(point, network);
    ValueTakers afterRun = beforeRun;
    for (const auto& [group, operations] : computed)
    {
        afterRun.SetComputed(group, operations);
    }
    std::vector<Diagnostic> warnings;
    const auto check = [&](const std::string& prefix, ValuePlace place) {
        const auto& needs = ScenarioSchema::Get(place.section + "." + place.field).GetNeeds();
        const auto costs = GetField(*place.map, place.field);
        for (const auto& cost : costs.entries)
        {
            place.name = cost.key;
            const auto disuse = afterRun.Find(place, needs).disuse;
            if (disuse && !beforeRun.Find(place, needs).disuse)
            {
                const auto key = prefix + "." + place.field + "." + cost.key;
                warnings.push_back(
                    Diagnostic::Because(disuse->code, {}, key, disuse->reason, disuse->hint));
            }
        }
    };
    check("crypto", {"crypto", "", point.Find("crypto"), "operations"});
    for (const auto& [name, location, host] : point.Find("hosts")->entries)
    {
        check("hosts." + name, {"hosts.*", name, &host, "operations"});
    }
    return warnings;
}

} // namespace iotledger
} // namespace ns3
