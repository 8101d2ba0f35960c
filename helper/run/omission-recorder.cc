/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "omission-recorder.h"

#include "ns3/flow-channel.h"
#include "ns3/link-omissions.h"
#include "ns3/network-description.h"
#include "ns3/scenario-point.h"
#include "ns3/shared-network.h"
#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <memory>
#include <tuple>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return [B] more than an MQTT ping or acknowledgement has on a link. Clients that have connected
/// together also ping together, which delays little else.
uint32_t
CountPingBytes(const ScenarioPoint& scenario)
{
    constexpr uint32_t PACKET = 5;      // [B] a PUBACK has 4
    constexpr uint32_t TLS_RECORD = 29; // [B] that TLS 1.2 adds; 1.3 adds 22
    constexpr uint32_t FRAME = 6;       // [B] of a WebSocket client (RFC 6455, section 5.2)
    const bool hasTls = scenario.GetText("network.transport") == "tls";
    return FlowChannel::HEADERS + PACKET + FRAME + (hasTls ? TLS_RECORD : 0);
}

} // namespace

OmissionRecorder::OmissionRecorder(const SharedNetwork& network)
    : m_network(network)
{
}

void
OmissionRecorder::WatchRadios()
{
    if (!m_network.links->HasRadios())
    {
        return;
    }
    const OfferedLoad load = LinkOmissions::DescribeLoad(m_network.scenario);
    const uint32_t pingBytes = CountPingBytes(m_network.scenario);
    for (const auto& node : m_network.nodes)
    {
        const uint32_t id = node.node->GetId();
        const auto radio = m_network.links->GetUse(id).radio;
        const auto* nodes = radio ? m_network.description->Find(node.name) : nullptr;
        if (!nodes || nodes->link.profile.empty() || !nodes->link.cell.empty())
        {
            continue;
        }
        // For cellular modems, a site is a region with any number of cells.
        if (nodes->site.empty() || !LinkOmissions::HasModem(*nodes))
        {
            WatchChannel(*radio, id, *nodes, nodes->broker ? pingBytes : 0);
        }
        if (LinkOmissions::CanBePaged(*nodes) && !load.Get(nodes->set->key).isAddressed.has_value())
        {
            WatchPaging(*radio, *nodes);
        }
    }
}

void
OmissionRecorder::BeginLoad()
{
    if (m_loadBegan)
    {
        return;
    }
    m_loadBegan = Simulator::Now();
    m_paged = nullptr;
    for (auto& [place, use] : m_channels)
    {
        use.second = SharedChannel();
    }
}

void
OmissionRecorder::Add(const std::string& key, const std::string& text)
{
    m_omissions.Add(ScenarioLocation(), key, text);
}

std::vector<Diagnostic>
OmissionRecorder::Finish()
{
    LinkOmissions rules(m_network.scenario, *m_network.description, m_omissions);
    for (auto& [place, use] : m_channels)
    {
        if (use.second.IsCrowded())
        {
            rules.ReportSharedChannel(*use.first);
        }
    }
    if (m_paged)
    {
        rules.ReportPaging(*m_paged);
    }
    auto warnings = m_omissions.Get();
    for (auto& warning : warnings)
    {
        warning.location = {};
    }
    return warnings;
}

void
OmissionRecorder::WatchChannel(Radio& radio,
                               uint32_t node,
                               const NodeDescription& nodes,
                               uint32_t pingBytes)
{
    auto& [first, channel] = m_channels[{nodes.site, nodes.link.profile}];
    first = first ? first : &nodes;
    TimeValue joinTime;
    radio.GetAttribute("JoinTime", joinTime);
    const int64_t join = joinTime.Get().GetTimeStep();
    const int64_t delay = nodes.link.delay.GetTimeStep();
    const int64_t ping = nodes.link.rate->CalculateBytesTxTime(pingBytes).GetTimeStep();
    const auto add = [shared = &channel, node, join, delay, ping](const Time& begin,
                                                                  const Time& end) {
        // A radio is also in use while it joins, and for no time by message level's
        // acknowledgements.
        const int64_t duration = end.GetTimeStep() - begin.GetTimeStep();
        if (duration != join && duration != 0)
        {
            shared->Add(node, {begin.GetTimeStep(), duration, delay, duration > ping});
        }
    };
    radio.TraceConnectWithoutContext("Used", MakeSink<Time, Time>(add));
}

void
OmissionRecorder::WatchPaging(Radio& radio, const NodeDescription& nodes)
{
    // Waits::beacon counts the packets to the node. It shows whether the one that has woken the
    // radio, and then uses it, is such a packet.
    const auto& received = radio.GetWaits().beacon.arrivals;
    const auto atWaking = std::make_shared<std::optional<uint64_t>>();
    const auto wake = [&received, atWaking](const Time& /* at */) { *atWaking = received; };
    const auto use = [this, &nodes, &received, atWaking](const Time& /* begin */,
                                                         const Time& /* end */) {
        if (std::exchange(*atWaking, std::nullopt).value_or(received) < received && !m_paged)
        {
            m_paged = &nodes;
        }
    };
    radio.TraceConnectWithoutContext("Woken", MakeSink<Time>(wake));
    radio.TraceConnectWithoutContext("Used", MakeSink<Time, Time>(use));
}

void
OmissionRecorder::SharedChannel::Add(uint32_t node, const Transmission& transmission)
{
    m_firstNode = m_firstNode.value_or(node);
    m_hasSeveralNodes = m_hasSeveralNodes || node != *m_firstNode;
    m_future.push(transmission);
    ServeUntil(Simulator::Now().GetTimeStep());
}

bool
OmissionRecorder::SharedChannel::IsCrowded()
{
    ServeUntil(INT64_MAX);
    return m_hasSeveralNodes && 3 * m_delayed > m_airTime;
}

bool
OmissionRecorder::SharedChannel::Transmission::operator>(const Transmission& other) const
{
    return std::tie(begin, duration, delay) > std::tie(other.begin, other.duration, other.delay);
}

void
OmissionRecorder::SharedChannel::ServeUntil(int64_t time)
{
    constexpr int64_t LONGEST_WAIT = INT64_MAX / 4; // so that no overload overflows the sum
    for (; !m_future.empty() && m_future.top().begin <= time; m_future.pop())
    {
        const auto& [begin, duration, delay, hasData] = m_future.top();
        const int64_t wait = std::clamp<int64_t>(m_freeAt - begin, 0, LONGEST_WAIT);
        m_freeAt = begin + wait + duration;
        const double counted = hasData ? static_cast<double>(duration) : 0;
        m_airTime += counted;
        m_delayed += wait > duration + delay ? counted : 0;
    }
}

} // namespace iotledger
} // namespace ns3
