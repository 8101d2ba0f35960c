/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "link-degradations.h"

#include "ns3/fault-groups.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/shared-network.h"
#include "ns3/simulator.h"

#include <algorithm>
#include <memory>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return such as "delay +500ms, loss 0.01".
std::string
DescribeDegradation(const LinkDegradation& degradation)
{
    const auto& [delay, loss, maxRate, end] = degradation;
    const std::string text = (delay.IsZero() ? "" : ", delay +" + quantity::FormatTime(delay)) +
                             (loss == 0 ? "" : ", loss " + quantity::FormatNumber(loss)) +
                             (maxRate ? ", at most " + quantity::FormatRate(*maxRate) : "");
    return text.empty() ? "no change" : text.substr(2);
}

} // namespace

void
LinkDegradations::Install(SharedNetwork& network, int64_t stream)
{
    const auto own = std::make_shared<LinkDegradations>(network, stream);
    network.faults.Handle("degrade",
                          {[own](const NodeFault& fault) { own->Change(fault, true); },
                           [own](const NodeFault& fault) { own->Change(fault, false); }});
}

LinkDegradations::LinkDegradations(SharedNetwork& network, int64_t stream)
    : m_network(network),
      m_stream(stream)
{
}

void
LinkDegradations::Change(const NodeFault& fault, bool begins)
{
    if (!m_random)
    {
        m_random = CreateObject<UniformRandomVariable>();
        m_random->SetStream(m_stream);
        const auto& links = m_network.topology->GetLinks();
        const auto& sites = m_network.scenario.Get<NetworkSettings>().sites; // one for each switch
        for (std::size_t i = 0; i < links.size(); ++i)
        {
            if (!links[i].isTrunk)
            {
                m_ownLinks[links[i].from] = i;
            }
            else if (std::max(links[i].from, links[i].to) < sites.size())
            {
                m_trunks.emplace(sites[links[i].from].name, i);
                m_trunks.emplace(sites[links[i].to].name, i);
            }
        }
    }
    auto degradation = ReadDegradation(fault);
    degradation.end =
        fault.until.IsZero() ? Time::Max() : Simulator::Now() + fault.until - fault.at;
    const auto& group = fault.fields.at("group");
    for (const std::size_t link : FindLinks(fault))
    {
        auto& causes = m_causes[link];
        Cause& cause = causes.emplace(group, Cause{degradation}).first->second;
        cause.nodes += begins ? 1 : -1;
        if (cause.nodes == 0)
        {
            causes.erase(group);
        }
        Apply(link);
    }
    const auto site = fault.fields.find("site");
    const auto where = site == fault.fields.end() ? "" : "links of " + site->second + ": ";
    m_network.events.Add(fault.node,
                         begins ? "degrade" : "degrade-ended",
                         begins ? where + DescribeDegradation(degradation) : "");
}

/// @return places in NetworkTopology::GetLinks
std::vector<std::size_t>
LinkDegradations::FindLinks(const NodeFault& fault)
{
    const auto site = fault.fields.find("site");
    if (site == fault.fields.end())
    {
        return {m_ownLinks.at(m_network.faults.GetNode(fault.node)->GetId())};
    }
    const auto others = ListOtherSide(fault);
    const auto& sites = m_network.scenario.Get<NetworkSettings>().sites;
    std::vector<std::size_t> found;
    for (auto [trunk, end] = m_trunks.equal_range(site->second); trunk != end; ++trunk)
    {
        const auto& link = m_network.topology->GetLinks()[trunk->second];
        const auto& other = sites[sites[link.from].name == site->second ? link.to : link.from].name;
        if (others.empty() || std::count(others.begin(), others.end(), other) > 0)
        {
            found.push_back(trunk->second);
        }
    }
    return found;
}

void
LinkDegradations::Apply(std::size_t link)
{
    std::vector<LinkDegradation> all;
    for (const auto& [group, cause] : m_causes[link])
    {
        all.push_back(cause.degradation);
    }
    m_network.topology->Degrade(link, DegradationTimeline(all), m_random);
}

} // namespace iotledger
} // namespace ns3
