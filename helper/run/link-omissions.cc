/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "link-omissions.h"

#include "ns3/network-description.h"
#include "ns3/omission-list.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/section.h"

#include <algorithm>
#include <utility>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The share of the messages from which an error shows in the 99th percentile.
constexpr double VISIBLE_SHARE = 0.01;
/// From this ratio of a link's two rates on, the acknowledgements of a transfer take a sixth of the
/// slower direction: 52 B for two segments of 1,500 B.
constexpr double ASYMMETRY = 10;
/// The utilization from which waiting for a shared channel takes as long as sending (M/M/1).
constexpr double CROWDED = 0.5;
// Linux kept its receive window at 80 KB in a third of our transfers of 10 MB, which then took 2 to
// 13 times as long (doc/tcp.rst).
constexpr uint64_t LONG_TRANSFER = 10'000'000; //!< [B]
constexpr double STUCK_WINDOW = 80'000;        //!< [B]

constexpr const char* LOSS_RECOVERY =
    "at message level, TCP's full recovery from loss. The slowest large messages arrive too early; "
    "use network.fidelity: packet";
constexpr const char* ACKNOWLEDGEMENTS =
    "at message level, the time that TCP's acknowledgements occupy a link. This link appears "
    "faster than it is; use network.fidelity: packet";

/// @return the share of packets that a fault drops at random.
double
GetFaultLoss(const NodeFault& fault)
{
    const auto loss = fault.fields.find("loss");
    return loss == fault.fields.end() ? 0 : quantity::ParseNumber(loss->second).value_or(0);
}

double
GetBitsPerSecond(const std::optional<DataRate>& rate)
{
    return rate ? static_cast<double>(rate->GetBitRate()) : 0;
}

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
    for (const auto& fault : point.GetNodeFaults())
    {
        if (GetFaultLoss(fault) > 0)
        {
            auto& worst = m_degradations[network.Find(fault.node)];
            worst = worst && GetFaultLoss(*worst) >= GetFaultLoss(fault) ? worst : &fault;
        }
    }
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
LinkOmissions::MayApply(const ScenarioPoint& point, const OfferedLoad& load)
{
    const auto isSpecial = [](const ScenarioFields& link, const std::string& prefix) {
        const auto profile = link.FindText(prefix + "profile");
        return (!profile.empty() && profile != "none") || link.Find(prefix + "duty") ||
               link.Find(prefix + "natTimeout");
    };
    const auto entries = point.GetEntries("network.links");
    const uint64_t window =
        point.GetSize("network.mtu") * point.GetCount("network.tcp.initialCwnd");
    return load.GetLargestMessage() >= std::min(window, LONG_TRANSFER) ||
           isSpecial(point, "network.link.") ||
           std::any_of(entries.begin(), entries.end(), [&](const ScenarioFields& entry) {
               return isSpecial(entry, "");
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
    const auto messageLevel = FindMessageLevel();
    std::map<const NodeDescription*, uint64_t>
        relayed; // [B] by broker, its clients' largest message
    for (const auto& nodes : m_network.GetGroups())
    {
        if (nodes.broker)
        {
            auto& largest = relayed[m_network.Find(NameBroker(*nodes.broker))];
            largest = std::max(largest, load.Get(nodes.set->key).largestMessage);
        }
    }
    for (const auto& nodes : m_network.GetGroups())
    {
        const NodeLoad own = load.Get(nodes.set->key);
        if (own.usesTcp && messageLevel.count(&nodes) > 0)
        {
            CheckLargeMessage(nodes, std::max(own.largestMessage, relayed[&nodes]));
            if (nodes.link.radio && nodes.link.radio->HasDutyCycle())
            {
                Report(nodes, "duty", ACKNOWLEDGEMENTS);
            }
        }
        CheckReceiveWindow(nodes, own.usesTcp ? own.largestMessage : 0);
        if (own.isAddressed.value_or(false) && CanBePaged(nodes))
        {
            ReportPaging(nodes);
        }
        if (own.isAddressed.value_or(false) && !own.usesTcp && nodes.nat)
        {
            Report(nodes,
                   "natTimeout",
                   "a NAT for UDP. Datagrams reach these nodes however long they have been silent");
        }
    }
    CheckSharedChannels(load);
}

void
LinkOmissions::CheckLargeMessage(const NodeDescription& nodes, uint64_t bytes)
{
    const double segments =
        static_cast<double>(bytes) / static_cast<double>(m_point.GetSize("network.mtu"));
    if (segments <= m_point.GetNumber("network.tcp.initialCwnd"))
    {
        return;
    }
    const auto isVisible = [segments](double loss) { return segments * loss >= VISIBLE_SHARE; };
    if (isVisible(nodes.link.loss))
    {
        Report(nodes, "loss", LOSS_RECOVERY);
    }
    if (m_point.GetText("network.topology.type") != "star" &&
        isVisible(m_point.GetNumber("network.trunk.loss")))
    {
        m_omissions.Add(m_point, "network.trunk.loss", LOSS_RECOVERY);
    }
    if (const auto fault = m_degradations.find(&nodes);
        fault != m_degradations.end() && isVisible(GetFaultLoss(*fault->second)))
    {
        m_omissions.Add(fault->second->location, "faults[].loss", LOSS_RECOVERY);
    }
    const double up = GetBitsPerSecond(nodes.link.rate);
    const double down = GetBitsPerSecond(nodes.link.downRate);
    if (down > 0 && std::max(up, down) >= ASYMMETRY * std::min(up, down))
    {
        Report(nodes, "downRate", ACKNOWLEDGEMENTS);
    }
}

void
LinkOmissions::ReportSharedChannel(const NodeDescription& nodes)
{
    Report(nodes,
           "profile",
           "a shared radio channel for a link profile. Each node has the whole rate, but on one "
           "channel they would wait for each other; the section wifi simulates a shared one");
}

void
LinkOmissions::ReportPaging(const NodeDescription& nodes)
{
    Report(nodes,
           "profile",
           "paging of a sleeping modem. Nodes on this link get requests and subscribed messages "
           "within wakeTime, at no energy cost; psm: true makes them unreachable");
}

std::set<const NodeDescription*>
LinkOmissions::FindMessageLevel() const
{
    std::set<const NodeDescription*> found;
    const auto connect = [&found](const NodeDescription& client, const NodeDescription* server) {
        // The connections of a Wi-Fi station always have packets.
        if (server && client.link.cell.empty() && server->link.cell.empty() &&
            !(client.link.hasPackets && server->link.hasPackets))
        {
            found.insert({&client, server});
        }
    };
    // Nodes that are no clients of a broker or a peer talk to the others of their section.
    std::map<std::string, std::vector<const NodeDescription*>> sections;
    for (const auto& nodes : m_network.GetGroups())
    {
        if (nodes.broker)
        {
            connect(nodes, m_network.Find(NameBroker(*nodes.broker)));
        }
        for (const auto& [organization, peer] : nodes.ledger.peers)
        {
            connect(nodes, m_network.Find(peer));
        }
        if (!nodes.broker && nodes.ledger.peers.empty() && nodes.link.cell.empty())
        {
            sections[nodes.set->key.substr(0, nodes.set->key.find('.'))].push_back(&nodes);
        }
    }
    for (const auto& [section, groups] : sections)
    {
        const auto lacksPackets = [](const auto* nodes) { return !nodes->link.hasPackets; };
        if ((groups.size() > 1 || groups.front()->count > 1) &&
            std::any_of(groups.begin(), groups.end(), lacksPackets))
        {
            found.insert(groups.begin(), groups.end());
        }
    }
    return found;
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
        utilization +=
            static_cast<double>(nodes.count) * bitRate / GetBitsPerSecond(nodes.link.rate);
        if (count > 1 && utilization > CROWDED)
        {
            ReportSharedChannel(nodes);
        }
    }
}

void
LinkOmissions::CheckReceiveWindow(const NodeDescription& nodes, uint64_t bytes)
{
    const double inFlight = // [B] in a round trip of the link
        GetBitsPerSecond(nodes.link.rate) / 8 * 2 * nodes.link.delay.GetSeconds();
    if (bytes >= LONG_TRANSFER && inFlight > 2 * STUCK_WINDOW)
    {
        Report(nodes,
               "delay",
               "that Linux's receive window can stay at 80 KB. Some real transfers of 10 MB or "
               "more take at least twice as long on such a link");
    }
}

void
LinkOmissions::Report(const NodeDescription& nodes, const std::string& field, const char* text)
{
    const auto& entries = nodes.linkEntries;
    const auto last = std::find_if(entries.rbegin(), entries.rend(), [&](std::size_t entry) {
        return m_entries[entry].Find(field) != nullptr;
    });
    if (last != entries.rend())
    {
        m_omissions.Add(m_entries[*last], field, text);
        return;
    }
    const std::string link = nodes.set->hasTrunk ? "network.trunk." : "network.link.";
    m_omissions.Add(m_point, link + field, text);
}

} // namespace iotledger
} // namespace ns3
