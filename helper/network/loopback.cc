/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "loopback.h"

#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

FlowNetwork::LinkSpec
GetLoopbackLink()
{
    // Estimates. Our models of real Fabric networks have 20 Gbps and 15 us within one machine
    // (scenarios/fabric-validation.yaml), and 25 us or more between machines.
    return {DataRate("20Gbps"), MicroSeconds(25), 0};
}

void
SetLoopbackDefaults(ScenarioPoint& point)
{
    const auto& hosts = point.Get<NetworkSettings>().hosts;
    const auto* written = point.FindWritten("network.link");
    if (point.GetText("network.loopback") == "never" ||
        std::ranges::none_of(hosts, &HostPlacement::shared) || (written && DescribesLink(*written)))
    {
        return;
    }
    const NodeIndex index(hosts);
    const auto& nodes = point.GetNodeNames();
    const auto first = nodes.empty() ? std::nullopt : index.FindFirst(nodes.front());
    const auto isThere = [&](const std::string& node) { return index.FindFirst(node) == first; };
    if (first && hosts[*first].shared && std::ranges::all_of(nodes, isThere))
    {
        const auto link = GetLoopbackLink();
        point.SetDefault("network.link.rate", quantity::FormatRate(link.rate));
        point.SetDefault("network.link.delay", quantity::FormatTime(link.delay));
    }
}

bool
UsesLoopback(const ScenarioPoint& point,
             const NodeDescription& nodes,
             std::span<const NodeDescription> groups)
{
    const auto& mode = point.GetText("network.loopback");
    if (!nodes.host->shared || mode == "never" || !nodes.link.cell.empty())
    {
        return false;
    }
    const auto describesLink = [&point](std::size_t entry) {
        return DescribesLink(point.Find("network.links")->items[entry]);
    };
    const auto hasOwnLink = [&](const NodeDescription& group) {
        return std::ranges::any_of(group.linkEntries, describesLink);
    };
    const auto isElsewhere = [&](const NodeDescription& group) { return group.host != nodes.host; };
    const auto takesGeneralLink = [&](const NodeDescription& group) {
        return group.generalLink == GeneralLink::ACCESS && !hasOwnLink(group);
    };
    const auto takesItElsewhere = [&](const NodeDescription& group) {
        return isElsewhere(group) && takesGeneralLink(group);
    };
    // A `network.link` that no other machine takes was written for the nodes of this one.
    const auto* general = point.FindWritten("network.link");
    const bool isWritten =
        hasOwnLink(nodes) || (general && DescribesLink(*general) && takesGeneralLink(nodes) &&
                              std::ranges::none_of(groups, takesItElsewhere));
    return mode == "always" || (!isWritten && std::ranges::any_of(groups, isElsewhere));
}

} // namespace iotledger
} // namespace ns3
