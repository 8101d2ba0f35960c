/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "flow-network.h"

#include "ns3/cause-observer.h"
#include "ns3/direct-simulator.h"
#include "ns3/network-cuts.h"
#include "ns3/prefetch.h"

#include <algorithm>
#include <cmath>

namespace ns3
{
namespace iotledger
{

NS_OBJECT_ENSURE_REGISTERED(FlowNetwork);

namespace
{

constexpr uint32_t FIRST_ADDRESS = 0x0A000001; //!< 10.0.0.1 (RFC 1918, section 3)

double
GetStepsPerByte(const DataRate& rate)
{
    return 8 * Seconds(1).GetDouble() / static_cast<double>(rate.GetBitRate());
}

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

void
FlowNetwork::AttachLoopback(uint32_t node, uint32_t at, const LinkSpec& link)
{
    m_loopbacks.resize(std::max<std::size_t>(m_loopbacks.size(), node + 1));
    m_loopbacks[node] = {at, AddLink(link, UNLIMITED)};
    AddLink(link, UNLIMITED);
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
FlowNetwork::Degrade(std::size_t number, const DegradationTimeline& timeline)
{
    for (auto place = static_cast<uint32_t>(2 * number + 1); place <= 2 * number + 2; ++place)
    {
        const Link& link = m_links.at(place);
        const DataRate rate(std::llround(8 * Seconds(1).GetDouble() / link.stepsPerByte));
        Change& change = m_changes.emplace(place, Change{rate}).first->second;
        change.cleared = std::max(change.cleared, link.last.end + link.delay + change.delay);
        change.delay = timeline.At(GetNow()).delay.GetTimeStep();
        change.timeline = timeline;
    }
}

int64_t
FlowNetwork::Change::GetEnd(int64_t begin, double bytes) const
{
    return timeline.GetEnd(rate, TimeStep(begin), bytes).GetTimeStep();
}

double
FlowNetwork::Change::CountBytes(int64_t begin, int64_t end) const
{
    return timeline.CountBytes(rate, TimeStep(begin), TimeStep(end));
}

const FlowNetwork::Change*
FlowNetwork::FindLimit(uint32_t link, int64_t at) const
{
    const auto change = m_changes.find(link);
    return change != m_changes.end() && change->second.timeline.At(TimeStep(at)).maxRate
               ? &change->second
               : nullptr;
}

int64_t
FlowNetwork::GetSendingTime(uint32_t link, int64_t at, uint64_t bytes) const
{
    const Change* limit = HasChanged() ? FindLimit(link, at) : nullptr;
    return limit ? limit->GetEnd(at, static_cast<double>(bytes)) - at
                 : m_links[link].GetTime(bytes);
}

double
FlowNetwork::GetLinkLoss(uint32_t link, int64_t at) const
{
    const double own = m_links[link].loss;
    const auto change = m_changes.find(link);
    return change == m_changes.end()
               ? own
               : own + (1 - own) * change->second.timeline.At(TimeStep(at)).loss;
}

int64_t
FlowNetwork::GetAddedDelay(uint32_t link, int64_t arrival) const
{
    const auto change = m_changes.find(link);
    return change == m_changes.end()
               ? 0
               : std::max(change->second.delay, change->second.cleared - arrival);
}

void
FlowNetwork::SetElsewhere(uint32_t node, Time lead)
{
    m_lead = lead;
    m_nodes.at(node).isElsewhere = true;
    m_links[m_nodes[node].down].delay -= lead.GetTimeStep();
    m_links[m_nodes[node].up].delay += lead.GetTimeStep();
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
    const int64_t now = DirectSimulator::GetSteps();
    const int64_t duration = link.GetTime(bytes);
    const int64_t start = link.FindStart(now, duration);
    link.Reserve({start, start + duration}, now);
    m_totals[m_nodes[node].down].Add(start - now);
    alone = std::max(alone, TimeStep(now)) + TimeStep(duration);
    return std::max(TimeStep(start + duration) - alone, Time());
}

void
FlowNetwork::PrefetchLinks(const Route& route) const
{
    if (route.links[0] == 0)
    {
        return;
    }
    Prefetch(&m_nodes[route.from]);
    Prefetch(&m_nodes[route.to]);
    for (const uint32_t link : route.links)
    {
        Prefetch(&m_links[link]);
        Prefetch(&m_totals[link]);
    }
}

FlowNetwork::Passage
FlowNetwork::Send(uint32_t from, uint32_t to, const Train& train)
{
    return Send(FindRoute(from, to), train);
}

FlowNetwork::Passage
FlowNetwork::Send(const Route& route, const Train& train)
{
    if (m_sent)
    {
        m_sent(route.from, route.to, train.packets, static_cast<int64_t>(train.total));
    }
    if (!Carries(route.from, route.to) || NetworkCuts::Drops(route.from, route.to))
    {
        return SendInVain(route, train);
    }
    const bool isPlain =
        train.last == train.total && m_radios.size() == 1 && !HasChanged() && !CauseObserver::Get();
    return isPlain ? Follow<true>(route, train) : Follow<false>(route, train);
}

FlowNetwork::Passage
FlowNetwork::SendInVain(const Route& route, const Train& train)
{
    Node& from = m_nodes[route.from];
    const bool usesLink = route.links[0] == from.up;
    from.traffic.sent += usesLink ? static_cast<int64_t>(train.total) : 0;
    if (auto* radio = usesLink ? FindRadio(route.from) : nullptr) // it tries all the same
    {
        const Time duration =
            TimeStep(GetSendingTime(from.up, DirectSimulator::GetSteps(), train.total));
        radio->Carry(Radio::UP, radio->Wake(Radio::UP, GetNow()), duration, Time());
    }
    const Time arrival = GetNow() + GetLatency(route.from, route.to, train.largest);
    return {arrival, arrival, GetNow(), train.packets, train.packets};
}

bool
FlowNetwork::Enqueue(uint32_t link, const Train& train, int64_t ready, const Busy& served)
{
    Crowd& crowd = m_crowds[link];
    if (crowd.end < ready)
    {
        crowd = {};
    }
    const Change* limit = HasChanged() ? FindLimit(link, ready) : nullptr;
    const double ahead =
        limit ? limit->CountBytes(ready, served.begin)
              : static_cast<double>(served.begin - ready) / m_links[link].stepsPerByte;
    const uint64_t meanSize = crowd.packets > 0 ? crowd.bytes / crowd.packets : train.largest;
    if (ahead > static_cast<double>(meanSize * m_links[link].queue))
    {
        return false;
    }
    crowd = {std::max(crowd.end, served.end),
             crowd.packets + train.packets,
             crowd.bytes + train.total};
    return true;
}

uint32_t
FlowNetwork::CountOverflow(uint32_t link,
                           const Train& train,
                           int64_t arrived,
                           const Busy& served) const
{
    const Change* limit = HasChanged() ? FindLimit(link, arrived) : nullptr;
    const auto countBytesUntil = [&](int64_t time) {
        time = std::max(time, arrived);
        return limit ? limit->CountBytes(arrived, time)
                     : static_cast<double>(time - arrived) / m_links[link].stepsPerByte;
    };
    // The queue is longest when the last fragment arrives. The crowd has the datagram already.
    const Crowd& crowd = m_crowds[link];
    const uint64_t others = crowd.packets - train.packets;
    const uint64_t meanSize = others > 0 ? (crowd.bytes - train.total) / others : train.largest;
    const double bytesAhead = countBytesUntil(served.begin);
    const double ownBytes = countBytesUntil(served.end) - bytesAhead - train.last;
    const double packets = bytesAhead / static_cast<double>(meanSize) + ownBytes / train.largest;
    const double excess = std::ceil(packets - m_links[link].queue);
    return static_cast<uint32_t>(std::clamp<double>(excess, 0, train.packets));
}

template <bool IS_PLAIN>
FlowNetwork::Passage
FlowNetwork::Follow(const Route& route, const Train& train)
{
    const uint32_t from = route.from;
    const uint32_t to = route.to;
    const bool hasChanged = !IS_PLAIN && HasChanged();
    const bool isOne = IS_PLAIN || train.last == train.total;
    const int64_t now = DirectSimulator::GetSteps();
    int64_t first = now;
    int64_t last = now;
    int64_t left = now;
    uint32_t dropped = 0;
    double survival = 1;
    for (uint32_t i = 0; i < route.links.size() && route.links[i] != 0; ++i)
    {
        const uint32_t place = route.links[i];
        Link& link = m_links[place];
        const bool hasRadio = !IS_PLAIN && link.radio != 0;
        const Change* limit = hasChanged ? FindLimit(place, first) : nullptr;
        int64_t duration = link.GetTime(train.total);
        // The last packet leaves when all before it have, or when it has come itself.
        int64_t earliest =
            std::max(first, isOne ? last : last + link.GetTime(train.last) - duration);
        if (limit)
        {
            const auto before = static_cast<double>(train.total - train.last);
            earliest = limit->GetEnd(first, std::max(limit->CountBytes(first, last) - before, 0.0));
        }
        const auto direction = place == m_nodes[from].up ? Radio::UP : Radio::DOWN;
        int64_t ready = earliest;
        int64_t awake = earliest;
        int64_t queued = earliest; // from then on, it waits for the link and not for its radio
        if (hasRadio)
        {
            Radio& radio = *m_radios[link.radio];
            ready = radio.Wake(direction, TimeStep(earliest)).GetTimeStep();
            awake = radio.GetAwakeTime(direction, TimeStep(earliest)).GetTimeStep();
            queued = radio.HasDutyCycle() ? ready : awake;
        }
        int64_t start = link.FindStart(ready, duration);
        for (int64_t tried = -1; limit && start != tried;) // the duration depends on the start
        {
            tried = start;
            duration = GetSendingTime(place, start, train.total);
            start = link.FindStart(start, duration);
        }
        const int64_t wait = start - earliest;
        if (link.queue != UNLIMITED && (wait > 0 || !isOne) &&
            !Enqueue(place, train, ready, {start, start + duration}))
        {
            dropped = train.packets; // a train that finds a full queue is lost as a whole
            ++m_totals[place].drops;
            break;
        }
        if (!isOne && train.isDatagram && link.queue != UNLIMITED)
        {
            dropped = CountOverflow(place, train, last, {start, start + duration});
            duration -= duration * dropped / train.packets;
        }
        link.Reserve({start, start + duration}, now);
        m_totals[place].Add(start - queued);
        if (dropped > 0)
        {
            ++m_totals[place].drops;
            break;
        }
        int64_t delay = link.delay;
        int64_t pauses = 0; // between the packets
        if (hasRadio)
        {
            Radio& radio = *m_radios[link.radio];
            const Time begin = TimeStep(start);
            const Time mean = TimeStep(delay);
            delay = radio.Carry(direction, begin, TimeStep(duration), mean, train.packets)
                        .GetTimeStep();
            const Time before =
                TimeStep(limit ? GetSendingTime(place, start, train.total - train.last)
                               : duration - link.GetTime(train.last));
            pauses = direction == Radio::UP ? radio.PauseWithinTrain(before).GetTimeStep() : 0;
        }
        if (hasChanged)
        {
            delay +=
                GetAddedDelay(place, start + GetSendingTime(place, start, train.largest) + delay);
        }
        if (auto* causes = IS_PLAIN ? nullptr : CauseObserver::Get())
        {
            causes->Pass(
                {awake - earliest, start - awake, earliest + duration + pauses - last, delay},
                i == 0);
        }
        left = i == 0 ? start + duration + pauses : left;
        first += wait;
        first += (isOne ? duration : GetSendingTime(place, first, train.largest)) + delay;
        last = start + duration + pauses + delay;
        survival *= 1 - (hasChanged ? GetLinkLoss(place, start) : link.loss);
    }
    Passage passage{TimeStep(first), TimeStep(last), TimeStep(left), dropped, dropped};
    if (survival < 1 && dropped == 0)
    {
        for (uint32_t packet = 0; packet < train.packets; ++packet)
        {
            const bool isLost = !Draw(survival);
            passage.lost += isLost ? 1 : 0;
            passage.tail = isLost ? passage.tail + 1 : 0;
        }
    }
    if (!IsLocal(from, to))
    {
        m_nodes[from].traffic.sent += static_cast<int64_t>(train.total);
        const uint64_t each = train.packets == 1 ? train.total : train.total / train.packets;
        m_nodes[to].traffic.received += static_cast<int64_t>(each * (train.packets - passage.lost));
    }
    return passage;
}

Time
FlowNetwork::GetLatency(uint32_t from, uint32_t to, uint32_t size)
{
    return GetLatency(from, to, size, GetNow());
}

Time
FlowNetwork::GetLatency(uint32_t from, uint32_t to, uint32_t size, Time at)
{
    int64_t arrival = at.GetTimeStep();
    for (const uint32_t link : FindRoute(from, to).links) // link 0 takes no time
    {
        arrival += GetSendingTime(link, arrival, size) + m_links[link].delay;
        arrival += HasChanged() ? GetAddedDelay(link, arrival) : 0;
    }
    return TimeStep(arrival) - at;
}

double
FlowNetwork::GetLoss(uint32_t from, uint32_t to)
{
    return GetLoss(FindRoute(from, to), GetNow());
}

double
FlowNetwork::GetLoss(const Route& route, Time at) const
{
    double survival = 1;
    for (const uint32_t link : route.links)
    {
        survival *= 1 - GetLinkLoss(link, at.GetTimeStep());
    }
    return 1 - survival;
}

void
FlowNetwork::Count(uint32_t from, uint32_t to, int64_t bytes, Time wait)
{
    if (IsLocal(from, to))
    {
        return;
    }
    m_nodes[from].traffic.sent += bytes;
    m_nodes[to].traffic.received += bytes;
    if (m_radios.size() > 1 && bytes > 0)
    {
        AcknowledgeAtRadios(from, to, wait);
    }
}

void
FlowNetwork::CountPackets(uint32_t from, uint32_t to, int64_t packets, uint32_t size, Time wait)
{
    if (m_sent)
    {
        m_sent(from, to, packets, packets * size);
    }
    Count(from, to, packets * size, wait);
}

void
FlowNetwork::SetSentCallback(SentCallback callback)
{
    m_sent = std::move(callback);
}

void
FlowNetwork::AcknowledgeAtRadios(uint32_t from, uint32_t to, const Time& wait)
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
    const int64_t now = DirectSimulator::GetSteps();
    const auto getAhead = [now](const Busy& time) {
        return std::max<int64_t>(time.end - std::max(time.begin, now), 0);
    };
    int64_t ahead = getAhead(link.last);
    for (const auto& time : *link.before)
    {
        ahead += getAhead(time);
    }
    return {TimeStep(link.reserved - ahead), TimeStep(ahead)};
}

QueueTotals
FlowNetwork::GetTotals(std::size_t direction) const
{
    QueueTotals totals = m_totals.at(direction + 1);
    totals.served = static_cast<double>(m_links[direction + 1].reserved);
    return totals;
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

inline int64_t
FlowNetwork::Link::GetTime(uint64_t bytes) const
{
    return std::llround(static_cast<double>(static_cast<int64_t>(bytes)) * stepsPerByte);
}

inline int64_t
FlowNetwork::Link::FindStart(int64_t earliest, int64_t duration) const
{
    return last.begin < earliest ? std::max(earliest, last.end) : FindGap(earliest, duration);
}

int64_t
FlowNetwork::Link::FindGap(int64_t earliest, int64_t duration) const
{
    int64_t start = earliest;
    const auto endsBefore = [](const Busy& time, int64_t at) { return time.end <= at; };
    for (auto next = std::lower_bound(before->begin(), before->end(), earliest, endsBefore);
         next != before->end() && next->begin < start + duration;
         ++next)
    {
        start = next->end;
    }
    return last.begin < start + duration ? last.end : start;
}

inline void
FlowNetwork::Link::Reserve(const Busy& time, int64_t now)
{
    reserved += time.end - time.begin;
    if (last.end == time.begin)
    {
        last.end = time.end;
    }
    else if (last.end <= now)
    {
        last = time;
    }
    else
    {
        ReserveBeside(time, now);
    }
}

void
FlowNetwork::Link::ReserveBeside(const Busy& time, int64_t now)
{
    auto& busy = before.Edit();
    if (const auto middle = busy.begin() + busy.size() / 2; !busy.empty() && middle->end <= now)
    {
        busy.erase(busy.begin(), middle + 1);
    }
    busy.push_back(last);
    if (last.end < time.begin)
    {
        last = time;
        return;
    }
    const auto endsBefore = [](const Busy& other, int64_t at) { return other.end < at; };
    const auto next = std::lower_bound(busy.begin(), busy.end(), time.begin, endsBefore);
    if (next->end == time.begin)
    {
        next->end = time.end;
        if (const auto after = next + 1; after->begin == time.end)
        {
            next->end = after->end;
            busy.erase(after);
        }
    }
    else if (next->begin == time.end)
    {
        next->begin = time.begin;
    }
    else
    {
        busy.insert(next, time);
    }
    last = busy.back();
    busy.pop_back();
}

uint32_t
FlowNetwork::AddLink(const LinkSpec& link, uint32_t queue)
{
    m_links.push_back({GetStepsPerByte(link.rate), link.delay.GetTimeStep(), link.loss, queue});
    m_totals.emplace_back();
    m_crowds.emplace_back();
    return static_cast<uint32_t>(m_links.size() - 1);
}

bool
FlowNetwork::IsReachable(uint32_t node) const
{
    const auto* radio = FindRadio(node);
    return !radio || radio->IsReachable();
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
    Route route{from, to, {}};
    if (from == to || !HasNode(from) || !HasNode(to))
    {
        return route;
    }
    if (IsLocal(from, to))
    {
        return {from, to, {m_loopbacks[from].up, m_loopbacks[to].up + 1}};
    }
    auto add = [next = route.links.begin()](uint32_t link) mutable {
        *next = link;
        next += link != 0 ? 1 : 0;
    };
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
