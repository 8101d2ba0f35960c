/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "flow-network.h"

#include "ns3/simulator.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(FlowNetwork);

namespace
{

constexpr uint32_t FIRST_ADDRESS = 0x0A000001; //!< 10.0.0.1 (RFC 1918, section 3)

} // namespace

TypeId
FlowNetwork::GetTypeId()
{
    static TypeId tid = TypeId("ns3::iotledger::FlowNetwork")
                            .SetParent<Object>()
                            .SetGroupName("IotLedger")
                            .AddConstructor<FlowNetwork>();
    return tid;
}

Ipv4Address
FlowNetwork::GetAddress(uint32_t node)
{
    return Ipv4Address(FIRST_ADDRESS + node);
}

uint32_t
FlowNetwork::FindNode(const Ipv4Address& address)
{
    return address.Get() - FIRST_ADDRESS;
}

FlowNetwork::FlowNetwork()
    : m_links(1), // 0 stands for none
      m_random(CreateObject<UniformRandomVariable>())
{
}

uint32_t
FlowNetwork::AddSwitch()
{
    const auto number = static_cast<uint32_t>(m_uplinks.size());
    m_uplinks.push_back(number);
    return number;
}

void
FlowNetwork::Join(uint32_t a, uint32_t b, const LinkSpec& link, uint32_t queue)
{
    m_trunks[uint64_t{a} << 32 | b] = AddLink(link, queue);
    m_trunks[uint64_t{b} << 32 | a] = AddLink(link, queue);
}

void
FlowNetwork::SetUplink(uint32_t from, uint32_t to)
{
    m_uplinks[from] = to;
}

void
FlowNetwork::Attach(uint32_t node, uint32_t at, const LinkSpec& link, uint32_t queue)
{
    if (m_nodes.size() <= node)
    {
        m_nodes.resize(node + 1);
    }
    const uint32_t up = AddLink(link, UNLIMITED); // an operating system holds back its senders
    LinkSpec down = link;
    down.rate = link.downRate.value_or(link.rate);
    m_nodes[node] = {at, up, AddLink(down, queue), true, false, {}};
    if (link.radio)
    {
        m_links[up].radio = static_cast<uint32_t>(m_radios.size());
        m_links[m_nodes[node].down].radio = m_links[up].radio;
        m_radios.push_back(link.radio);
    }
}

bool
FlowNetwork::HasNode(uint32_t node) const
{
    return node < m_nodes.size() && m_nodes[node].up != 0;
}

void
FlowNetwork::SetLinkUp(uint32_t node, bool isUp)
{
    m_nodes.at(node).isUp = isUp;
}

void
FlowNetwork::SetElsewhere(uint32_t node, Time lead)
{
    m_lead = lead;
    m_nodes.at(node).isElsewhere = true;
    m_links[m_nodes[node].down].delay -= lead.GetNanoSeconds();
    m_links[m_nodes[node].up].delay += lead.GetNanoSeconds();
}

Time
FlowNetwork::GetLead(uint32_t node) const
{
    return node < m_nodes.size() && m_nodes[node].isElsewhere ? m_lead : Time();
}

Time
FlowNetwork::Occupy(uint32_t node, uint64_t bytes, Time& alone)
{
    Link& link = m_links[m_nodes[node].down];
    const int64_t now = Simulator::Now().GetNanoSeconds();
    const int64_t duration = link.GetTime(bytes);
    const int64_t start = link.FindStart(now, duration, now);
    link.Reserve(start, start + duration);
    alone = std::max(alone, NanoSeconds(now)) + NanoSeconds(duration);
    return std::max(NanoSeconds(start + duration) - alone, Time());
}

FlowNetwork::Passage
FlowNetwork::Send(uint32_t from, uint32_t to, const Train& train)
{
    if (!Carries(from, to))
    {
        m_nodes[from].traffic.sent += static_cast<int64_t>(train.total);
        if (auto* radio = FindRadio(from)) // it tries all the same
        {
            const Time duration = NanoSeconds(m_links[m_nodes[from].up].GetTime(train.total));
            radio->Carry(Radio::UP, radio->Wake(Radio::UP, Simulator::Now()), duration, Time());
        }
        const Time arrival = Simulator::Now() + GetLatency(from, to, train.largest);
        return {arrival, arrival, Simulator::Now(), train.packets, train.packets};
    }
    const int64_t now = Simulator::Now().GetNanoSeconds();
    int64_t first = now;
    int64_t last = now;
    int64_t left = now;
    uint32_t dropped = 0;
    double survival = 1;
    const Route route = FindRoute(from, to);
    for (uint32_t i = 0; i < route.size; ++i)
    {
        Link& link = m_links[route.links[i]];
        const int64_t duration = link.GetTime(train.total);
        // The last packet leaves when all before it have, or when it has come itself.
        const int64_t end = std::max(first + duration, last + link.GetTime(train.last));
        const auto direction = i == 0 ? Radio::UP : Radio::DOWN;
        int64_t ready = end - duration;
        if (link.radio != 0)
        {
            ready = m_radios[link.radio]->Wake(direction, NanoSeconds(ready)).GetNanoSeconds();
        }
        const int64_t start = link.FindStart(ready, duration, now);
        const int64_t wait = start - (end - duration);
        if (link.queue != UNLIMITED && wait > 0)
        {
            const double waiting = (start - ready) / (link.nanosecondsPerByte * train.largest);
            if (waiting > link.queue)
            {
                dropped = train.packets; // a train that finds a full queue is lost as a whole
                break;
            }
        }
        link.Reserve(start, start + duration);
        int64_t delay = link.delay;
        int64_t pauses = 0; // between the packets
        if (link.radio != 0)
        {
            Radio& radio = *m_radios[link.radio];
            const Time begin = NanoSeconds(start);
            const Time mean = NanoSeconds(delay);
            delay = radio.Carry(direction, begin, NanoSeconds(duration), mean, train.packets)
                        .GetNanoSeconds();
            const Time before = NanoSeconds(duration - link.GetTime(train.last));
            pauses = i == 0 ? radio.GetPause(before).GetNanoSeconds() : 0;
        }
        left = i == 0 ? start + duration + pauses : left;
        first += wait + link.GetTime(train.largest) + delay;
        last = start + duration + pauses + delay;
        survival *= 1 - link.loss;
    }
    Passage passage{NanoSeconds(first), NanoSeconds(last), NanoSeconds(left), dropped, dropped};
    if (survival < 1 && dropped == 0)
    {
        for (uint32_t packet = 0; packet < train.packets; ++packet)
        {
            const bool isLost = !Draw(survival);
            passage.lost += isLost ? 1 : 0;
            passage.tail = isLost ? passage.tail + 1 : 0;
        }
    }
    if (from != to)
    {
        m_nodes[from].traffic.sent += static_cast<int64_t>(train.total);
        m_nodes[to].traffic.received +=
            static_cast<int64_t>(train.total / train.packets * (train.packets - passage.lost));
    }
    return passage;
}

Time
FlowNetwork::GetLatency(uint32_t from, uint32_t to, uint32_t size)
{
    const Route route = FindRoute(from, to);
    int64_t latency = 0;
    for (uint32_t i = 0; i < route.size; ++i)
    {
        const Link& link = m_links[route.links[i]];
        latency += link.GetTime(size) + link.delay;
    }
    return NanoSeconds(latency);
}

double
FlowNetwork::GetLoss(uint32_t from, uint32_t to)
{
    const Route route = FindRoute(from, to);
    double survival = 1;
    for (uint32_t i = 0; i < route.size; ++i)
    {
        survival *= 1 - m_links[route.links[i]].loss;
    }
    return 1 - survival;
}

void
FlowNetwork::Count(uint32_t from, uint32_t to, int64_t bytes, Time wait)
{
    if (from != to)
    {
        m_nodes[from].traffic.sent += bytes;
        m_nodes[to].traffic.received += bytes;
    }
    if (m_radios.size() > 1 && from != to && bytes > 0)
    {
        if (auto* radio = FindRadio(from))
        {
            radio->Acknowledge(Radio::UP, wait);
        }
        if (auto* radio = FindRadio(to))
        {
            radio->Acknowledge(Radio::DOWN, wait + GetLatency(from, to, 0));
        }
    }
}

const FlowNetwork::Traffic&
FlowNetwork::GetTraffic(uint32_t node) const
{
    return m_nodes.at(node).traffic;
}

void
FlowNetwork::AddTraffic(uint32_t node, const Traffic& traffic)
{
    m_nodes[node].traffic.sent += traffic.sent;
    m_nodes[node].traffic.received += traffic.received;
}

ResourceLoad
FlowNetwork::GetLoad(std::size_t direction) const
{
    const Link& link = m_links.at(direction + 1);
    const int64_t now = Simulator::Now().GetNanoSeconds();
    int64_t ahead = 0;
    for (const auto& time : link.busy)
    {
        ahead += std::max<int64_t>(time.end - std::max(time.begin, now), 0);
    }
    return {NanoSeconds(link.reserved - ahead), NanoSeconds(ahead)};
}

bool
FlowNetwork::Draw(double probability)
{
    return m_random->GetValue() < probability;
}

int64_t
FlowNetwork::AssignStreams(int64_t stream)
{
    m_random->SetStream(stream);
    return 1;
}

int64_t
FlowNetwork::Link::GetTime(uint64_t bytes) const
{
    const double time = static_cast<double>(bytes) * nanosecondsPerByte;
    const auto whole = static_cast<int64_t>(time);
    return whole + (time - static_cast<double>(whole) >= 0.5 ? 1 : 0); // std::llround is a call
}

int64_t
FlowNetwork::Link::FindStart(int64_t earliest, int64_t duration, int64_t now)
{
    const auto isOver = [now](const Busy& time) { return time.end <= now; };
    busy.erase(busy.begin(), std::find_if_not(busy.begin(), busy.end(), isOver));
    if (busy.empty() || busy.back().end <= earliest)
    {
        return earliest;
    }
    int64_t start = earliest;
    const auto endsBefore = [](const Busy& time, int64_t at) { return time.end <= at; };
    for (auto next = std::lower_bound(busy.begin(), busy.end(), earliest, endsBefore);
         next != busy.end() && next->begin < start + duration;
         ++next)
    {
        start = next->end;
    }
    return start;
}

void
FlowNetwork::Link::Reserve(int64_t begin, int64_t end)
{
    reserved += end - begin;
    if (busy.empty() || busy.back().end < begin)
    {
        busy.push_back({begin, end});
        return;
    }
    const auto endsBefore = [](const Busy& time, int64_t at) { return time.end < at; };
    const auto next = std::lower_bound(busy.begin(), busy.end(), begin, endsBefore);
    if (next != busy.end() && next->end == begin)
    {
        next->end = end;
        const auto after = next + 1;
        if (after != busy.end() && after->begin == end)
        {
            next->end = after->end;
            busy.erase(after);
        }
    }
    else if (next != busy.end() && next->begin == end)
    {
        next->begin = begin;
    }
    else
    {
        busy.insert(next, {begin, end});
    }
}

uint32_t
FlowNetwork::AddLink(const LinkSpec& link, uint32_t queue)
{
    m_links.push_back({8e9 / static_cast<double>(link.rate.GetBitRate()),
                       link.delay.GetNanoSeconds(),
                       link.loss,
                       queue,
                       0,
                       {}});
    return static_cast<uint32_t>(m_links.size() - 1);
}

Radio*
FlowNetwork::FindRadio(uint32_t node) const
{
    return PeekPointer(m_radios[m_links[m_nodes[node].up].radio]);
}

uint32_t
FlowNetwork::FindTrunk(uint32_t from, uint32_t to) const
{
    const auto found = m_trunks.find(uint64_t{from} << 32 | to);
    return found == m_trunks.end() ? 0 : found->second;
}

FlowNetwork::Route
FlowNetwork::FindRoute(uint32_t from, uint32_t to) const
{
    Route route{};
    if (from == to)
    {
        return route;
    }
    const auto add = [&route](uint32_t link) { route.links[route.size++] = link; };
    uint32_t at = m_nodes[from].home;
    const uint32_t home = m_nodes[to].home;
    add(m_nodes[from].up);
    if (at != home && FindTrunk(at, home) == 0)
    {
        add(FindTrunk(at, m_uplinks[at]));
        at = m_uplinks[at];
    }
    if (at != home)
    {
        add(FindTrunk(at, home));
    }
    add(m_nodes[to].down);
    return route;
}

} // namespace iotledger
} // namespace ns3
