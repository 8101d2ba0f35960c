/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "fabric-section.h"

#include "ns3/node-group.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"

namespace ns3
{
namespace iotledger
{

LedgerFault
MakeLedgerFault(const NodeFault& fault)
{
    auto fields = fault.fields;
    return {fault.type,
            fault.node,
            fault.location,
            fault.at,
            fault.until,
            quantity::ParseTime(fields["after"]).value_or(Time()),
            fields["forgery"],
            fields["lie"]};
}

std::vector<std::string>
LedgerSettings::GetNodeNames(uint32_t orderers, uint32_t clients) const
{
    auto names = NameNodes("orderer", orderers);
    for (const auto& organization : organizations)
    {
        for (uint32_t peer = 1; peer <= organization.peers; ++peer)
        {
            names.push_back(organization.GetNodeName(peer));
        }
    }
    const auto others = NameNodes("client", clients);
    names.insert(names.end(), others.begin(), others.end());
    return names;
}

bool
HasDirectClients(const ScenarioPoint& point)
{
    return point.GetText("workload.sdk") == "fabric-network";
}

std::vector<std::string>
MakeChannelNames(const std::string& channel, uint64_t count)
{
    return count == 1 ? std::vector{channel} : NameNodes(channel, count);
}

} // namespace iotledger
} // namespace ns3
