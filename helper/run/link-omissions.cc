/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "link-omissions.h"

#include "ns3/network-description.h"
#include "ns3/omission-list.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The utilization from which waiting for a shared channel takes as long as sending (M/M/1).
constexpr double CROWDED = 0.5;

/// @return whether the nodes have a link profile, and no Wi-Fi cell in its place.
bool
HasOwnChannel(const NodeDescription& nodes)
{
    return !nodes.link.profile.empty() && nodes.link.cell.empty();
}

} // namespace

LinkOmissions::LinkOmissions(const ScenarioPoint& point,
                             const NetworkDescription& network,
                             OmissionList& omissions)
    : m_point(point),
      m_network(network),
      m_omissions(omissions),
      m_entries(point.GetEntries("network.links"))
{
}

OfferedLoad
LinkOmissions::DescribeLoad(const ScenarioPoint& point)
{
    OfferedLoad load;
    for (const auto* section : point.GetParts().GetAll())
    {
        Section::Get(section->name).DescribeLoad(point, load);
    }
    return load;
}

bool
LinkOmissions::MayApply(const ScenarioPoint& point)
{
    const auto hasProfile = [](const ScenarioFields& link, const std::string& key) {
        return link.Find(key) && link.GetText(key) != "none";
    };
    return hasProfile(point, "network.link.profile") ||
           std::ranges::any_of(point.GetEntries("network.links"), [&](const ScenarioFields& entry) {
               return hasProfile(entry, "profile");
           });
}

bool
LinkOmissions::HasModem(const NodeDescription& nodes)
{
    const auto& radio = nodes.link.radio;
    return HasOwnChannel(nodes) && radio && !radio->GetSleepAfter().IsZero() &&
           radio->GetListenInterval().IsZero();
}

bool
LinkOmissions::CanBePaged(const NodeDescription& nodes)
{
    return HasModem(nodes) && !nodes.link.radio->GetActiveTimer();
}

void
LinkOmissions::Check(const OfferedLoad& load)
{
    for (const auto& nodes : m_network.GetGroups())
    {
        if (load.Get(nodes.set->key).isAddressed.value_or(false) && CanBePaged(nodes))
        {
            ReportPaging(nodes);
        }
    }
    CheckSharedChannels(load);
}

void
LinkOmissions::ReportSharedChannel(const NodeDescription& nodes)
{
    Report(nodes,
           "a shared radio channel for a link profile. Each node has the whole rate, but on one "
           "channel they would wait for each other; the section wifi simulates a shared one");
}

void
LinkOmissions::ReportPaging(const NodeDescription& nodes)
{
    Report(nodes,
           "paging of a sleeping modem. Nodes on this link get requests and subscribed messages "
           "within wakeTime, at no energy cost; psm: true makes them unreachable");
}

void
LinkOmissions::CheckSharedChannels(const OfferedLoad& load)
{
    // By site and profile: the number of nodes, and the utilization.
    std::map<std::pair<std::string, std::string>, std::pair<uint64_t, double>> channels;
    for (const auto& nodes : m_network.GetGroups())
    {
        const double bitRate = 8 * load.Get(nodes.set->key).byteRate;
        // For cellular modems, a site is a region with any number of cells.
        if (!HasOwnChannel(nodes) || bitRate == 0 || (!nodes.site.empty() && HasModem(nodes)))
        {
            continue;
        }
        auto& [count, utilization] = channels[{nodes.site, nodes.link.profile}];
        count += nodes.count;
        utilization += static_cast<double>(nodes.count) * bitRate /
                       static_cast<double>(nodes.link.rate->GetBitRate());
        if (count > 1 && utilization > CROWDED)
        {
            ReportSharedChannel(nodes);
        }
    }
}

void
LinkOmissions::Report(const NodeDescription& nodes, const char* text)
{
    const auto& entries = nodes.linkEntries;
    const auto last = std::find_if(entries.rbegin(), entries.rend(), [&](std::size_t entry) {
        return m_entries[entry].Find("profile") != nullptr;
    });
    if (last != entries.rend())
    {
        m_omissions.Add(m_entries[*last], "profile", text);
        return;
    }
    m_omissions.Add(m_point, "network.link.profile", text);
}

} // namespace iotledger
} // namespace ns3
