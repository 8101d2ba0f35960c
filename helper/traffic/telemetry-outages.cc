/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "telemetry-outages.h"

#include "ns3/simulator.h"
#include "ns3/trace-handlers.h"

#include <algorithm>
#include <iomanip>
#include <sstream>
#include <tuple>

namespace ns3
{
namespace iotledger
{

namespace
{

using Text = const std::string&;

constexpr const char* LINK_IS_DOWN = "link down";
constexpr const char* BROKER_DROPS = "dropped by the broker";
constexpr const char* NO_OUTAGE = "no outage";

/// [s] that TCP (Linux, TCP_RTO_MAX) and, by default, a client wait at most until they try again.
constexpr int64_t LONGEST_BACKOFF = 120;

std::string
InSeconds(const Time& time)
{
    std::ostringstream text;
    text << std::fixed << std::setprecision(3) << time.GetSeconds() << " s";
    return text.str();
}

} // namespace

const TelemetryOutages::Role TelemetryOutages::PUBLISHER{"publisher down",
                                                         "in the crashed publisher",
                                                         "publisher not connected"};
const TelemetryOutages::Role TelemetryOutages::BROKER{"broker down",
                                                      "in the crashed broker",
                                                      "bridge not connected"};
const TelemetryOutages::Role TelemetryOutages::SUBSCRIBER{"subscriber down",
                                                          "in the crashed subscriber",
                                                          "subscriber not subscribed"};

TelemetryOutages::TelemetryOutages(const TelemetryRecorder& recorder,
                                   const MqttNetwork& mqtt,
                                   FaultSchedule& faults)
    : m_recorder(recorder)
{
    faults.Watch([this](const NodeFault& fault, bool begins) { HandleFault(fault, begins); });
    for (const auto& broker : mqtt.GetBrokers())
    {
        WatchBroker(AddPlace(broker.environment.name, BROKER, 0).up.from, broker);
    }
}

void
TelemetryOutages::WatchSubscriber(const MqttNetwork::Environment& environment, std::size_t receiver)
{
    Place& place = AddPlace(environment.name, SUBSCRIBER, environment.broker);
    place.receivers = m_recorder.GetReceivers()[receiver].shares;
    place.receivers.push_back(receiver);
    m_members.resize(m_recorder.GetReceivers().size());
    for (const std::size_t number : place.receivers)
    {
        m_members[number].push_back(place.up.from);
    }
}

void
TelemetryOutages::WatchUnreleased(Text subscriber, const Ptr<MqttClient>& client)
{
    const auto handle = [this, place = FindPlace(subscriber)](const MqttPublish& publish) {
        if (place->Suffers(Fault::CRASH))
        {
            HandleDelivery(place->name, publish, SUBSCRIBER.crashed);
        }
    };
    client->TraceConnectWithoutContext("Discarded", MakeSink<const MqttPublish&>(handle));
}

void
TelemetryOutages::WatchPublisher(const MqttNetwork::Environment& environment,
                                 const Ptr<TelemetryPublisher>& publisher,
                                 const Ptr<MqttClient>& client)
{
    Hop& hop = AddPlace(environment.name, PUBLISHER, environment.broker).up;
    m_publishers.push_back(hop.from);
    m_trails.emplace_back();
    WatchClient(client, hop);
    const auto begin = MakeSink<TelemetryId>([this, &hop](TelemetryId id) {
        m_trails[id.publisher].resize(m_recorder.GetSenders()[id.publisher].received.size(),
                                      Enter(hop));
    });
    publisher->TraceConnectWithoutContext("Published", begin);
    publisher->TraceConnectWithoutContext("Missed", begin);
}

void
TelemetryOutages::HandleFault(const NodeFault& happened, bool begins)
{
    Place* place = FindPlace(happened.node);
    if (!place || (happened.type != "crash" && happened.type != "link-down"))
    {
        return;
    }
    const Fault fault = happened.type == "crash" ? Fault::CRASH : Fault::LINK_DOWN;
    auto& outages = place->outages;
    const auto open = std::find_if(outages.begin(), outages.end(), [fault](const Outage& outage) {
        return outage.fault == fault && outage.causes > 0;
    });
    if (open == outages.end())
    {
        outages.push_back({fault, Simulator::Now(), Time::Max(), 1, place->saved});
        place->up.isReady = place->up.isReady && fault != Fault::CRASH;
    }
    else if (begins)
    {
        ++open->causes;
    }
    else if (--open->causes == 0)
    {
        open->end = Simulator::Now();
    }
}

void
TelemetryOutages::Record(EventLog& events) const
{
    std::map<std::tuple<Time, Time, Fault>, std::vector<uint32_t>> together; // places
    for (const Place& place : m_places)
    {
        for (const Outage& outage : place.outages)
        {
            together[{outage.begin, outage.end, outage.fault}].push_back(place.up.from);
        }
    }
    if (!together.empty())
    {
        RecordLosses(events);
    }
    for (const auto& [when, places] : together)
    {
        const auto& [begin, end, fault] = when;
        std::vector<bool> hit(m_places.size());
        for (const uint32_t place : places)
        {
            hit[place] = true;
        }
        if (const auto heard = FindHeard({fault, begin, end}, hit))
        {
            std::string detail = *heard == Time::Max() ? "never" : InSeconds(*heard - end);
            detail += " after the outage from " + InSeconds(begin);
            detail += end == Time::Max() ? " on" : " to " + InSeconds(end);
            detail += places.size() > 1 ? " of " + std::to_string(places.size()) + " nodes" : "";
            events.Add(m_places[places.front()].name, "telemetry-heard", detail);
        }
    }
}

bool
TelemetryOutages::Place::Suffers(Fault fault) const
{
    return std::any_of(outages.begin(), outages.end(), [fault](const Outage& outage) {
        return outage.fault == fault && outage.causes > 0;
    });
}

TelemetryOutages::Place&
TelemetryOutages::AddPlace(Text name, const Role& role, uint32_t broker)
{
    const auto number = static_cast<uint32_t>(m_places.size());
    m_numbers[name] = number;
    m_places.push_back({name, &role, {number, broker, role.absent}, {broker, number, role.absent}});
    return m_places.back();
}

TelemetryOutages::Place*
TelemetryOutages::FindPlace(Text name)
{
    const auto number = m_numbers.find(name);
    return number == m_numbers.end() ? nullptr : &m_places[number->second];
}

void
TelemetryOutages::WatchBroker(uint32_t number, const MqttNetwork::Broker& broker)
{
    using Publish = const MqttPublish&;
    const auto setReady = [this](Text clientId, const Role& role) {
        if (Place* place = FindPlace(clientId); place && place->role == &role)
        {
            SetReady(place->down);
        }
    };
    const TraceHandlers handlers({
        {"Connected", // a bridge that finds its session does not subscribe again
         MakeSink<Text>([setReady](Text clientId) { setReady(clientId, BROKER); })},
        {"Subscribed",
         MakeSink<Text, Text>([setReady](Text clientId, Text) { setReady(clientId, SUBSCRIBER); })},
        {"Disconnected", MakeSink<Text, MqttSessionEnd>([this](Text clientId, MqttSessionEnd) {
             if (Place* place = FindPlace(clientId))
             {
                 place->down.isReady = false;
             }
         })},
        {"Received",
         MakeSink<Text, Publish, uint32_t, Time>(
             [this, number](Text, Publish publish, uint32_t, const Time&) {
                 HandleArrival(number, publish);
             })},
        {"Delivered",
         MakeSink<Text, Publish, uint32_t>([this](Text clientId, Publish publish, uint32_t) {
             HandleDelivery(clientId, publish, nullptr);
         })},
        {"Dropped", MakeSink<Text, Publish>([this](Text clientId, Publish publish) {
             HandleDelivery(clientId, publish, BROKER_DROPS);
         })},
        {"Saved", MakeSink<>([this, number] { m_places[number].saved = Simulator::Now(); })},
    });
    handlers.Connect(broker.program);
    if (broker.toFirst)
    {
        WatchClient(broker.toFirst->GetClient(), m_places[number].up);
        broker.toFirst->TraceConnectWithoutContext(
            "Imported",
            MakeSink<Publish>([this, number](Publish publish) { HandleArrival(number, publish); }));
        broker.toFirst->TraceConnectWithoutContext(
            "Discarded",
            MakeSink<Publish, MqttReasonCode>([this, number](Publish publish, MqttReasonCode why) {
                if (why == MqttReasonCode::QUOTA_EXCEEDED)
                {
                    HandleOverflow(m_places[number].up, publish);
                }
            }));
    }
}

void
TelemetryOutages::WatchClient(const Ptr<MqttClient>& client, Hop& hop)
{
    client->TraceConnectWithoutContext("Connected",
                                       MakeSink<Text>([&hop](Text) { SetReady(hop); }));
    client->TraceConnectWithoutContext("Lost", MakeSink<Text, Text>([&hop](Text, Text) {
                                           hop.isReady = false;
                                       }));
}

void
TelemetryOutages::SetReady(Hop& hop)
{
    hop.isReady = true;
    hop.readyAt.push_back(Simulator::Now());
}

TelemetryOutages::Trail
TelemetryOutages::Enter(const Hop& hop) const
{
    const Place& from = m_places[hop.from];
    const Place& to = m_places[hop.to];
    const char* cause = hop.isReady ? nullptr : hop.absent;
    if (from.Suffers(Fault::CRASH) || to.Suffers(Fault::CRASH))
    {
        cause = (from.Suffers(Fault::CRASH) ? from : to).role->down;
    }
    else if (from.Suffers(Fault::LINK_DOWN) || to.Suffers(Fault::LINK_DOWN))
    {
        cause = LINK_IS_DOWN;
    }
    return {Simulator::Now(), &hop, cause};
}

std::optional<TelemetryId>
TelemetryOutages::Identify(const MqttPublish& publish) const
{
    const auto id = TelemetryId::FromPayload(publish.payload);
    const auto& senders = m_recorder.GetSenders();
    const bool isKnown =
        id && id->publisher < senders.size() && senders[id->publisher].topic == publish.topic;
    return isKnown ? id : std::nullopt;
}

void
TelemetryOutages::HandleArrival(uint32_t broker, const MqttPublish& publish)
{
    const auto id = Identify(publish);
    if (!id)
    {
        return;
    }
    const auto& sender = m_recorder.GetSenders()[id->publisher];
    const uint32_t first = m_places[m_publishers[id->publisher]].up.to;
    for (const std::size_t receiver : sender.receivers)
    {
        const auto row = sender.FindRow(id->message, receiver);
        if (const Hop* hop = FindHop(first, broker, receiver); hop && row)
        {
            m_trails[id->publisher][*row] = Enter(*hop);
        }
    }
}

void
TelemetryOutages::HandleOverflow(const Hop& bridge, const MqttPublish& publish)
{
    const auto id = Identify(publish);
    if (!id)
    {
        return;
    }
    const auto& sender = m_recorder.GetSenders()[id->publisher];
    for (const std::size_t receiver : sender.receivers)
    {
        const auto row = sender.FindRow(id->message, receiver);
        if (row && m_trails[id->publisher][*row].hop == &bridge)
        {
            m_trails[id->publisher][*row].cause = BROKER_DROPS;
        }
    }
}

const TelemetryOutages::Hop*
TelemetryOutages::FindHop(uint32_t first, uint32_t broker, std::size_t receiver) const
{
    const Hop* local = nullptr;
    bool isAtFirst = false;
    for (const uint32_t member : m_members[receiver])
    {
        const Hop& hop = m_places[member].down;
        // Of the ready members one with an outage comes first: a delivery to another shows at once.
        const bool isBetter = !local || (hop.isReady && (!local->isReady || Enter(hop).cause));
        local = hop.from == broker && isBetter ? &hop : local;
        isAtFirst = isAtFirst || hop.from == first;
    }
    if (local || isAtFirst)
    {
        return local;
    }
    if (broker == first)
    {
        return &m_places[broker].up;
    }
    const uint32_t last = m_places[m_members[receiver].front()].down.from;
    return broker == 0 ? &m_places[last].down : nullptr;
}

void
TelemetryOutages::HandleDelivery(Text subscriber, const MqttPublish& publish, const char* cause)
{
    const Place* place = FindPlace(subscriber);
    const auto id = Identify(publish);
    if (!place || !id)
    {
        return;
    }
    Trail trail = Enter(place->down);
    trail.cause = cause ? cause : trail.cause;
    for (const std::size_t receiver : place->receivers)
    {
        if (const auto row = m_recorder.GetSenders()[id->publisher].FindRow(id->message, receiver))
        {
            m_trails[id->publisher][*row] = trail;
        }
    }
}

const char*
TelemetryOutages::FindCause(const Trail& trail, bool waits) const
{
    const Hop& hop = *trail.hop;
    const Place& from = m_places[hop.from];
    if (trail.cause)
    {
        const auto ready = std::upper_bound(hop.readyAt.begin(), hop.readyAt.end(), trail.since);
        const Time left = ready == hop.readyAt.end() ? Time::Max() : *ready;
        const auto isFatal = [&](const Outage& outage) {
            return outage.fault == Fault::CRASH && trail.since < outage.begin &&
                   outage.begin < left && outage.saved <= trail.since;
        };
        const bool isHeld = waits && trail.cause != BROKER_DROPS && trail.cause != PUBLISHER.down &&
                            trail.cause != SUBSCRIBER.crashed;
        return isHeld && std::any_of(from.outages.begin(), from.outages.end(), isFatal)
                   ? from.role->crashed
                   : trail.cause;
    }
    // The outage that is nearest in time: the connection may not have recovered from one before.
    const char* cause = NO_OUTAGE;
    Time nearest = Time::Max();
    for (const Place* place : {&from, &m_places[hop.to]})
    {
        for (const Outage& outage : place->outages)
        {
            const bool isLater = outage.begin >= trail.since;
            const Time distance = isLater ? outage.begin - trail.since : trail.since - outage.end;
            if (distance < nearest && (isLater || distance < Seconds(LONGEST_BACKOFF)))
            {
                nearest = distance;
                const char* ofCrash = isLater ? place->role->crashed : hop.absent;
                cause = outage.fault == Fault::CRASH ? ofCrash : LINK_IS_DOWN;
            }
        }
    }
    return cause;
}

void
TelemetryOutages::RecordLosses(EventLog& events) const
{
    const auto& receivers = m_recorder.GetReceivers();
    std::map<std::pair<std::size_t, std::string_view>, uint64_t> lost; // by receiver and cause
    for (std::size_t number = 0; number < m_trails.size(); ++number)
    {
        const auto& sender = m_recorder.GetSenders()[number];
        // A broker holds a message of QoS 2 until a PUBREL, which a crashed publisher or bridge
        // never sends.
        const auto hasCrashed = [](const Place& place) {
            return std::any_of(place.outages.begin(), place.outages.end(), [](const Outage& own) {
                return own.fault == Fault::CRASH;
            });
        };
        const Place& publisher = m_places[m_publishers[number]];
        const char* unreleased = sender.qos < 2                          ? NO_OUTAGE
                                 : hasCrashed(publisher)                 ? PUBLISHER.crashed
                                 : hasCrashed(m_places[publisher.up.to]) ? BROKER.crashed
                                                                         : NO_OUTAGE;
        for (std::size_t row = 0; row < sender.received.size(); ++row)
        {
            if (sender.received[row].IsNegative())
            {
                const std::size_t receiver = sender.receivers[row % sender.receivers.size()];
                const Trail& trail = m_trails[number][row];
                const bool isLast = m_places[trail.hop->to].role == &SUBSCRIBER;
                const bool waits = sender.qos > 0 && (!isLast || receivers[receiver].qos > 0);
                const char* cause = FindCause(trail, waits);
                // A link that came back has only delayed a message that waits for it.
                const bool isDelayed = cause == LINK_IS_DOWN && waits && unreleased != NO_OUTAGE &&
                                       sender.passages[row].left.IsNegative() &&
                                       !m_places[trail.hop->from].Suffers(Fault::LINK_DOWN) &&
                                       !m_places[trail.hop->to].Suffers(Fault::LINK_DOWN);
                ++lost[{receiver, cause == NO_OUTAGE || isDelayed ? unreleased : cause}];
            }
        }
    }
    for (const auto& [what, count] : lost)
    {
        events.Add(receivers[what.first].name,
                   "telemetry-lost",
                   std::to_string(count) + " " + std::string(what.second));
    }
}

std::optional<Time>
TelemetryOutages::FindHeard(const Outage& outage, const std::vector<bool>& hit) const
{
    std::optional<Time> last;
    for (std::size_t number = 0; number < m_publishers.size(); ++number)
    {
        const auto& sender = m_recorder.GetSenders()[number];
        const Hop& up = m_places[m_publishers[number]].up;
        const auto passes = [&](uint32_t member) {
            const uint32_t broker = m_places[member].down.from;
            return hit[up.from] || hit[up.to] || hit[broker] || hit[member] ||
                   (hit[0] && broker != up.to);
        };
        const auto& sent = sender.sent;
        const std::size_t begin =
            std::lower_bound(sent.begin(), sent.end(), outage.begin) - sent.begin();
        const bool isDue =
            begin < sent.size() && (outage.end == Time::Max() || sent.back() >= outage.end);
        for (std::size_t column = 0; column < sender.receivers.size(); ++column)
        {
            const auto& members = m_members[sender.receivers[column]];
            if (std::none_of(members.begin(), members.end(), passes))
            {
                continue;
            }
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
    return last;
}

} // namespace iotledger
} // namespace ns3
