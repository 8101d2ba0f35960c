/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "telemetry-outages.h"

#include "ns3/network-cuts.h"
#include "ns3/text-format.h"

#include <algorithm>
#include <cmath>
#include <iomanip>
#include <sstream>
#include <tuple>

namespace ns3
{
namespace iotledger
{

namespace
{

std::string
InSeconds(const Time& time)
{
    std::ostringstream text;
    text << std::fixed << std::setprecision(3) << time.GetSeconds() << " s";
    return text.str();
}

/// @return the milliseconds that InSeconds prints, so that an event's field agrees with its text.
Time
RoundAsPrinted(const Time& time)
{
    double seconds = 0;
    std::istringstream(InSeconds(time)) >> seconds;
    return MilliSeconds(std::llround(seconds * 1e3));
}

} // namespace

TelemetryOutages::TelemetryOutages(const TelemetryRecorder& recorder, const MqttNetwork& mqtt)
    : m_recorder(recorder)
{
    for (const auto& broker : mqtt.GetBrokers())
    {
        m_places.push_back({broker.environment.name, 0});
    }
}

void
TelemetryOutages::AddSubscriber(const MqttNetwork::Environment& environment, std::size_t receiver)
{
    const auto place = static_cast<uint32_t>(m_places.size());
    m_places.push_back({environment.name, environment.broker});
    m_members.resize(m_recorder.GetReceivers().size());
    m_members[receiver].push_back(place);
    for (const std::size_t share : m_recorder.GetReceivers()[receiver].shares)
    {
        m_members[share].push_back(place);
    }
}

void
TelemetryOutages::AddPublisher(const MqttNetwork::Environment& environment)
{
    m_publishers.push_back(static_cast<uint32_t>(m_places.size()));
    m_places.push_back({environment.name, environment.broker});
}

std::map<TelemetryOutages::Outage, std::vector<uint32_t>>
TelemetryOutages::FindOutages(const NodeOutages& outages) const
{
    std::map<Outage, std::vector<uint32_t>> together;
    for (uint32_t place = 0; place < m_places.size(); ++place)
    {
        const auto add = [&together, place](const NodeOutages::Outage& outage, Kind kind) {
            auto& places = together[{outage.begin, outage.end, kind}];
            if (places.empty() || places.back() != place)
            {
                places.push_back(place);
            }
        };
        const auto& [name, broker] = m_places[place];
        for (const auto& outage : outages.Get(name))
        {
            add(outage, outage.isCrash ? Kind::CRASH : Kind::LINK_DOWN);
        }
        for (const auto& outage : outages.GetFreezes(name))
        {
            add(outage, Kind::FREEZE);
        }
        for (const auto& outage : NodeOutages::FindPartitions(name, m_places[broker].name))
        {
            add(outage, Kind::PARTITION);
        }
    }
    return together;
}

void
TelemetryOutages::Record(const NodeOutages& outages, EventLog& events) const
{
    const auto together = FindOutages(outages);
    if (!together.empty() || NetworkCuts::HasBeenCut())
    {
        RecordLosses(events);
    }
    const Routes routes = together.empty() ? Routes() : FindRoutes();
    for (const auto& [outage, places] : together)
    {
        const Time& begin = outage.begin;
        const Time& end = outage.end;
        if (const auto heard = FindHeard(outage, places, routes))
        {
            std::string detail = *heard == Time::Max() ? "never" : InSeconds(*heard - end);
            detail += " after the outage from " + InSeconds(begin);
            detail += end == Time::Max() ? " on" : " to " + InSeconds(end);
            detail += places.size() > 1 ? Format(" of {} nodes", places.size()) : "";
            EventFields fields;
            if (*heard != Time::Max())
            {
                fields.Duration(RoundAsPrinted(*heard - end));
            }
            events.Add(m_places[places.front()].name, "telemetry-heard", detail, fields);
        }
    }
}

void
TelemetryOutages::RecordLosses(EventLog& events) const
{
    const auto& receivers = m_recorder.GetReceivers();
    // By receiver, and the text and code of the cause.
    std::map<std::tuple<std::size_t, std::string_view, CauseCode>, uint64_t> lost;
    for (uint32_t number = 0; number < m_publishers.size(); ++number)
    {
        const auto& sender = m_recorder.GetSenders()[number];
        for (std::size_t row = 0; row < sender.received.size(); ++row)
        {
            if (const auto fate = m_recorder.GetFate(number, row);
                fate.outcome == MessageFate::LOST)
            {
                ++lost[{sender.receivers[row % sender.receivers.size()],
                        fate.GetCauseName(),
                        fate.cause}];
            }
        }
    }
    for (const auto& [what, count] : lost)
    {
        const auto& [receiver, text, cause] = what;
        events.Add(receivers[receiver].name,
                   "telemetry-lost",
                   Format("{} {}", count, text),
                   EventFields().Count(count).Cause(cause));
    }
}

TelemetryOutages::Routes
TelemetryOutages::FindRoutes() const
{
    Routes routes;
    routes.publishers.resize(m_places.size());
    routes.receivers.resize(m_places.size());
    routes.senders.resize(m_members.size());
    for (uint32_t number = 0; number < m_publishers.size(); ++number)
    {
        const uint32_t place = m_publishers[number];
        routes.publishers[place].push_back(number);
        routes.publishers[m_places[place].broker].push_back(number);
        for (const auto receiver : m_recorder.GetSenders()[number].receivers)
        {
            routes.senders[receiver].push_back(number);
        }
    }
    for (std::size_t receiver = 0; receiver < m_members.size(); ++receiver)
    {
        for (const uint32_t place : m_members[receiver])
        {
            routes.receivers[place].push_back(receiver);
            routes.receivers[m_places[place].broker].push_back(receiver);
        }
    }
    return routes;
}

std::set<uint32_t>
TelemetryOutages::FindPublishers(const Routes& routes, const std::vector<uint32_t>& places) const
{
    std::set<uint32_t> publishers;
    if (places.front() == 0) // the first broker joins all others
    {
        for (uint32_t number = 0; number < m_publishers.size(); ++number)
        {
            publishers.insert(publishers.end(), number);
        }
        return publishers;
    }
    std::set<std::size_t> receivers;
    for (const uint32_t place : places)
    {
        publishers.insert(routes.publishers[place].begin(), routes.publishers[place].end());
        receivers.insert(routes.receivers[place].begin(), routes.receivers[place].end());
    }
    for (const std::size_t receiver : receivers)
    {
        publishers.insert(routes.senders[receiver].begin(), routes.senders[receiver].end());
    }
    return publishers;
}

std::optional<Time>
TelemetryOutages::FindHeard(const Outage& outage,
                            const std::vector<uint32_t>& places,
                            const Routes& routes) const
{
    const auto isHit = [&places](uint32_t place) {
        return std::binary_search(places.begin(), places.end(), place);
    };
    std::optional<Time> last;
    bool isAffected = false;
    for (const uint32_t number : FindPublishers(routes, places))
    {
        const auto& sender = m_recorder.GetSenders()[number];
        const uint32_t publisher = m_publishers[number];
        const uint32_t first = m_places[publisher].broker;
        const auto passes = [&](uint32_t member) {
            const uint32_t broker = m_places[member].broker;
            const bool isBridged = broker != first;
            const bool isAtBroker = isHit(first) || isHit(broker) || (isBridged && isHit(0));
            // A partition from the first broker does not stop a broker's own clients.
            return isHit(publisher) || isHit(member) ||
                   (isAtBroker && (isBridged || outage.kind != Kind::PARTITION));
        };
        // Unlike a crashed publisher, a frozen one has no messages that show what is missing.
        if (outage.kind == Kind::FREEZE && outage.end == Time::Max() && isHit(publisher))
        {
            return Time::Max();
        }
        const auto& sent = sender.sent;
        const std::size_t begin =
            std::lower_bound(sent.begin(), sent.end(), outage.begin) - sent.begin();
        const bool isDue =
            begin < sent.size() && (outage.end == Time::Max() || sent.back() >= outage.end);
        for (std::size_t column = 0; column < sender.receivers.size(); ++column)
        {
            const auto& members = m_members[sender.receivers[column]];
            if (sender.IsUnrouted(sender.receivers[column]) ||
                std::none_of(members.begin(), members.end(), passes))
            {
                continue;
            }
            isAffected = isAffected || begin < sent.size();
            Time heard = Time::Max();
            for (std::size_t message = begin; message < sent.size() && sent[message] < heard;
                 ++message)
            {
                const Time& at = sender.received[message * sender.receivers.size() + column];
                heard = at >= outage.end ? std::min(heard, at) : heard;
            }
            if (isDue || heard < Time::Max())
            {
                last = std::max(last.value_or(heard), heard);
            }
        }
    }
    if (!last && isAffected) // the outage outlasted the traffic
    {
        return Time::Max();
    }
    return last;
}

} // namespace iotledger
} // namespace ns3
