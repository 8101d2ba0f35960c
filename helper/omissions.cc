/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "omissions.h"

#include "ns3/energy-figures.h"
#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"
#include "ns3/traffic-section.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace omissions
{
namespace
{

/// Warns at a key. The text says what is not simulated, and what follows from that.
using Warn =
    std::function<void(const ScenarioLocation&, const std::string& key, const std::string& text)>;

/// The share of the messages from which an error shows in the 99th percentile.
constexpr double VISIBLE_SHARE = 0.01;
/// From this ratio of a link's two rates on, the acknowledgements of a transfer take a sixth of the
/// slower direction: 52 B for two segments of 1,500 B.
constexpr double ASYMMETRY = 10;
/// The utilization from which waiting for a shared channel takes as long as sending (M/M/1).
constexpr double CROWDED = 0.5;
constexpr int64_t EVICTION_SECONDS = 600;      //!< Fabric, EvictionSuspicion
constexpr int64_t FENCING_SECONDS = 9;         //!< Kafka, broker.session.timeout.ms
constexpr int64_t REBALANCE_SECONDS = 300;     //!< Kafka, leader.imbalance.check.interval.seconds
constexpr double PRODUCER_BUFFER = 33'554'432; //!< [B] Kafka, buffer.memory

bool
HasPrefix(const std::string& text, std::string_view prefix)
{
    return text.compare(0, prefix.size(), prefix) == 0;
}

void
WarnAt(const Warn& warn, const ScenarioFields& map, const std::string& field, const char* text)
{
    warn(map.GetLocation(field), map.GetName(field), text);
}

/// The time for which a node has crashed or stopped, or its link is down.
struct Outage
{
    const NodeFault* fault;
    Time end; //!< Time::Max(): it lasts

    bool IsCrash() const
    {
        return fault->type != "link-down";
    }

    bool Covers(const Time& time) const
    {
        return fault->at <= time && time < end;
    }

    void Report(const Warn& warn, const char* text) const
    {
        warn(fault->location, "faults[].node", text);
    }
};

/// @return the outages of the nodes whose names begin with @p prefix. That of a running node's
/// restart takes no time.
std::vector<Outage>
FindOutages(const ScenarioPoint& point, std::string_view prefix)
{
    std::multimap<Time, const NodeFault*> faults;
    for (const auto& fault : point.GetNodeFaults())
    {
        if (HasPrefix(fault.node, prefix))
        {
            faults.emplace(fault.at, &fault);
        }
    }
    std::vector<Outage> outages;
    std::map<std::string, std::size_t> crashes; // the latest of each node
    for (const auto& [at, fault] : faults)
    {
        const auto crash = crashes.find(fault->node);
        const bool isDown = crash != crashes.end() && outages[crash->second].Covers(at);
        const Time end = fault->until.IsZero() ? Time::Max() : fault->until;
        if (fault->type == "restart" && isDown)
        {
            outages[crash->second].end = at;
        }
        else if (fault->type == "restart" || fault->type == "link-down")
        {
            outages.push_back({fault, fault->type == "restart" ? at : end});
        }
        else if (fault->EndsPrograms() && !isDown)
        {
            crashes[fault->node] = outages.size();
            outages.push_back({fault, end});
        }
    }
    return outages;
}

/// @return for how long a ledger has load at least, as far as the scenario's own keys tell.
Time
GetLoadTime(const ScenarioPoint& point)
{
    double seconds = 0;
    if (const auto* rounds = point.Find("workload.rounds"))
    {
        for (const auto& round : rounds->items)
        {
            const auto read = [&round](const std::string& field) {
                const auto* value = round.FindPath(field);
                const auto time = value ? quantity::ParseTime(value->text) : std::nullopt;
                return time    ? time->GetSeconds()
                       : value ? quantity::ParseNumber(value->text).value_or(0)
                               : 0;
            };
            const double rate = read("rateControl.opts.tps");
            seconds += std::max(read("txDuration"), rate > 0 ? read("txNumber") / rate : 0);
        }
    }
    for (const char* key :
         {"platform.duration", "devices.duration", "serve.duration", "keyVerification.duration"})
    {
        seconds = std::max(seconds, point.Find(key) ? point.GetTime(key).GetSeconds() : 0);
    }
    const Time limit = point.GetTime("timeLimit");
    return seconds < limit.GetSeconds() ? Seconds(seconds) : limit;
}

/// `network.link`, or an entry of `network.links`.
struct Link
{
    ScenarioFields map;
    std::string prefix; //!< of its fields in the map

    std::string GetText(const std::string& field) const
    {
        return map.FindText(prefix + field);
    }

    double GetNumber(const std::string& field, double otherwise) const
    {
        return quantity::ParseNumber(GetText(field)).value_or(otherwise);
    }

    Time GetTime(const std::string& field) const
    {
        return quantity::ParseTime(GetText(field)).value_or(Time());
    }

    double GetRate(const std::string& field) const //!< [bit/s]; 0: it has none
    {
        const auto rate = quantity::ParseRate(GetText(field));
        return rate ? static_cast<double>(rate->GetBitRate()) : 0;
    }

    void Report(const Warn& warn, const std::string& field, const char* text) const
    {
        WarnAt(warn, map, prefix + field, text);
    }
};

/// The links of a scenario: the general one first.
class Links
{
  public:
    explicit Links(const ScenarioPoint& point)
        : m_links{{point, "network.link."}},
          m_index(point.Get<NetworkSettings>().links)
    {
        for (const auto& entry : point.GetEntries("network.links"))
        {
            m_links.push_back({entry, ""});
        }
    }

    const std::vector<Link>& GetAll() const
    {
        return m_links;
    }

    /// @return the link that decides @p field for a node; the general one if no entry does.
    const Link& Find(const std::string& node, const std::string& field) const
    {
        const auto found = m_index.Find(node);
        const auto last = std::find_if(found.rbegin(), found.rend(), [&](std::size_t entry) {
            return m_links[entry + 1].map.Find(field) != nullptr;
        });
        return m_links[last == found.rend() ? 0 : *last + 1];
    }

  private:
    std::vector<Link> m_links;
    NodeIndex m_index;
};

/// @return [B] the largest payload that a key names.
double
GetLargestPayload(const ScenarioPoint& point)
{
    const auto read = [](const ScenarioFields& map, const std::string& field) {
        return quantity::ParseSize(map.FindText(field)).value_or(0);
    };
    uint64_t largest = read(point, "keyVerification.payload");
    for (const char* list : {"traffic.publishers", "platform.providers", "platform.applications"})
    {
        for (const auto& entry : point.GetEntries(list))
        {
            largest = std::max(largest, read(entry, "payload"));
        }
    }
    return static_cast<double>(largest);
}

/// doc/network.rst and doc/tcp.rst
void
CheckTransport(const ScenarioPoint& point, const Links& links, const Warn& warn)
{
    const double segments =
        GetLargestPayload(point) / static_cast<double>(point.GetSize("network.mtu"));
    const bool isLarge = segments > point.GetNumber("network.tcp.initialCwnd");
    auto all = links.GetAll();
    all.push_back({point, "network.trunk."});
    for (const auto& link : all)
    {
        const auto own = link.GetText("fidelity");
        const bool hasPackets = (own.empty() ? point.GetText("network.fidelity") : own) == "packet";
        if (!hasPackets && isLarge && segments * link.GetNumber("loss", 0) >= VISIBLE_SHARE)
        {
            link.Report(warn,
                        "loss",
                        "at message level, TCP's full recovery from loss. The slowest large "
                        "messages arrive too early; use network.fidelity: packet");
        }
        const auto [slower, faster] = std::minmax({link.GetRate("rate"), link.GetRate("downRate")});
        const bool isLimited = link.GetNumber("duty", 1) < 1;
        if (!hasPackets && (isLimited || (isLarge && slower > 0 && faster >= ASYMMETRY * slower)))
        {
            link.Report(warn,
                        isLimited ? "duty" : "downRate",
                        "at message level, the time that TCP's acknowledgements occupy a link. "
                        "This link appears faster than it is; use network.fidelity: packet");
        }
    }
    if (point.Has("mqtt") && !point.GetFlag("mqtt.noDelay") &&
        point.FindText("network.tcp.quickAck") != "true")
    {
        WarnAt(warn,
               point,
               "mqtt.noDelay",
               "Linux's quick acknowledgements, without network.tcp.quickAck. Small messages take "
               "up to 40 ms too long");
    }
}

/// doc/radio-and-energy.rst
void
CheckRadios(const ScenarioPoint& point, const Links& links, const Warn& warn)
{
    const auto isRadio = [](const Link& link) {
        return !link.GetText("profile").empty() && link.GetText("profile") != "none";
    };
    if (std::none_of(links.GetAll().begin(), links.GetAll().end(), isRadio))
    {
        return;
    }
    std::map<std::string, std::pair<uint32_t, double>> cells; // by profile: nodes and utilization
    const auto stations = SelectStations(point);
    uint32_t number = 0;
    for (const auto& group : point.Get<TrafficSettings>().publishers)
    {
        const Time duration = point.GetTime("traffic.duration");
        const auto bytes = quantity::ParseSize(group.fields.at("payload")).value_or(0);
        const auto& arrivals = group.fields.at("arrivals"); // a user's generator has no known rate
        const bool isKnown = arrivals == "periodic" || arrivals == "poisson" ||
                             arrivals == "bursts" || arrivals == "recorded";
        const double rate = 8 * static_cast<double>(bytes) * group.CountMessages(duration) /
                            std::max(group.count * duration.GetSeconds(), 1e-9); // [bit/s] of each
        for (uint32_t i = 0; i < group.count; ++i)
        {
            const auto name = group.GetNodeName(++number);
            const auto& link = links.Find(name, "profile");
            if (!isKnown || !isRadio(link) || stations.Matches(name))
            {
                continue;
            }
            auto& [nodes, utilization] = cells[link.GetText("profile")];
            utilization += rate / link.GetRate("rate");
            if (++nodes > 1 && utilization > CROWDED)
            {
                link.Report(warn,
                            "profile",
                            "a shared radio channel for a link profile. Each publisher has the "
                            "whole rate, but together they would use more than half of one "
                            "channel; the section wifi simulates a shared one");
                break;
            }
        }
    }
    for (const auto& node : point.GetNodeNames())
    {
        const bool isSubscriber = HasPrefix(node, "subscriber"); // network.link is not for these
        if (!isSubscriber && !HasPrefix(node, "provider") &&
            !(HasPrefix(node, "device") && point.Has("keyVerification")))
        {
            continue;
        }
        const auto& link = links.Find(node, "profile");
        if ((link.GetText("profile") == "nb-iot" || link.GetText("profile") == "lte-m") &&
            link.GetTime("sleepAfter").IsStrictlyPositive() && link.GetText("psm").empty() &&
            (!isSubscriber || link.prefix.empty()))
        {
            link.Report(
                warn,
                "profile",
                "paging of a sleeping modem. Nodes on this link get requests and subscribed "
                "messages within wakeTime, at no energy cost; psm: true makes them unreachable");
            break;
        }
    }
}

/// doc/trust.rst and doc/radio-and-energy.rst
void
CheckHosts(const ScenarioPoint& point, const Warn& warn)
{
    const auto& placements = point.Get<NetworkSettings>().hosts;
    const bool saves = point.Has("mqtt") && point.GetFlag("mqtt.persistence");
    for (const auto& host : point.GetEntries("hosts"))
    {
        if (host.GetNumber("speed") != 1 && !host.Find("power.busy") &&
            MachineEnergy::Read(host).idle)
        {
            WarnAt(warn,
                   host,
                   "speed",
                   "how power depends on speed. The energy is computed with the profile's power; "
                   "set power.busy of this host");
        }
        const auto placement = std::find_if(placements.begin(), placements.end(), [&](auto& own) {
            return own.name == host.GetLabel();
        });
        if (placement == placements.end() || !host.Find("disk") ||
            host.Find("disk")->entries.empty())
        {
            continue;
        }
        const auto& nodes = point.GetNodeNames();
        if (std::any_of(nodes.begin(), nodes.end(), [&](const std::string& node) {
                return ((saves && HasPrefix(node, "broker")) || HasPrefix(node, "queue")) &&
                       placement->nodes.Matches(node);
            }))
        {
            WarnAt(warn,
                   host,
                   "disk",
                   "the disks of MQTT and queue brokers. Their saving and loading take no time");
        }
    }
}

/// doc/trust.rst. If a machine has all nodes, network.link describes its loopback interface.
void
CheckSharedMachines(const ScenarioPoint& point, const Warn& warn)
{
    const auto& hosts = point.Get<NetworkSettings>().hosts;
    const auto mayMixRoles = [](const auto& host) { return host.shared && !host.isRole; };
    if (std::none_of(hosts.begin(), hosts.end(), mayMixRoles))
    {
        return;
    }
    const NetworkDescription network(point);
    std::map<std::string, std::set<std::string>> roles; // by entry of hosts
    for (const auto& nodes : network.GetGroups())
    {
        roles[nodes.host->name].insert(nodes.set->role);
    }
    for (const auto& nodes : network.GetGroups())
    {
        const auto& host = *nodes.host;
        if (host.shared && roles.size() > 1 && roles[host.name].size() > 1 &&
            nodes.linkEntries.empty() && nodes.link.delay.IsStrictlyPositive())
        {
            warn(host.location,
                 "hosts." + host.name + ".shared",
                 "a loopback interface. Nodes on a shared machine keep their own links, so "
                 "messages between them cross the link of " +
                     nodes.GetFirstName() + "; set its delay in network.links");
            return;
        }
    }
}

/// doc/mqtt.rst, doc/tcp.rst and doc/serve.rst
void
CheckProtocols(const ScenarioPoint& point, const Warn& warn)
{
    for (const auto& group : point.GetEntries("traffic.subscribers"))
    {
        for (const auto& filter : group.GetTexts("topics"))
        {
            if (HasPrefix(filter, "$SYS/broker/load"))
            {
                WarnAt(warn, group, "topics", "the broker's load averages. It publishes none");
            }
        }
    }
    const bool hasMlDsa = point.GetText("network.transport") == "tls" &&
                          HasPrefix(point.FindText("network.tls.certificate"), "ml-dsa");
    const bool signs = point.Has("fabric") ||
                       point.FindText("keyVerification.verification.type") == "digest" ||
                       point.FindText("keyVerification.verification.underlying") == "digest";
    if (signs && (hasMlDsa || HasPrefix(point.FindText("crypto.keyType"), "ml-kem")))
    {
        WarnAt(warn,
               point,
               hasMlDsa ? "network.tls.certificate" : "crypto.keyType",
               "ML-DSA outside TLS. Ledgers and digests still sign with ECDSA");
    }
    if (point.Has("guestMqtt") && point.GetCount("mqtt.listenBacklog") > 0)
    {
        WarnAt(warn,
               point,
               "mqtt.listenBacklog",
               "a listen backlog for real clients. Only simulated clients wait in it");
    }
    const auto checkServed = [&](const char* section, std::string_view server) {
        for (const auto prefix : {server, std::string_view("guest")})
        {
            for (const auto& outage :
                 point.Has(section) ? FindOutages(point, prefix) : std::vector<Outage>())
            {
                outage.Report(warn,
                              "a real program's own TCP during an outage. Its connect() succeeds, "
                              "and only a keep-alive shows it a dead link");
            }
        }
    };
    checkServed("guestMqtt", "broker");
    checkServed("guestLedger", "peer");
}

/// doc/faults.rst
void
CheckCrashes(const ScenarioPoint& point, const Warn& warn)
{
    const auto outages = FindOutages(point, "attacker");
    uint32_t attackers = 0;
    for (const auto& fault : point.GetEntries("faults"))
    {
        const auto& type = fault.GetText("type");
        if (outages.empty() || fault.Find("node") ||
            (type != "replay" && type != "sybil" && type != "flood" &&
             type != "revoked-certificate"))
        {
            continue;
        }
        const auto attacker = "attacker" + std::to_string(++attackers);
        for (const auto& outage : outages)
        {
            if (outage.fault->node == attacker && outage.IsCrash() &&
                outage.Covers(fault.GetTime("at")))
            {
                outage.Report(warn,
                              "a crash that prevents an attack. The attack begins although its "
                              "node is down");
            }
        }
    }
}

/// doc/fabric-model.rst
void
CheckLedger(const ScenarioPoint& point, const Warn& warn)
{
    const auto& nodes = point.GetNodeNames();
    const auto peers = FindOutages(point, "peer");
    const auto orderers = FindOutages(point, "orderer");
    for (const auto& outage : peers)
    {
        const auto& node = outage.fault->node;
        if (point.GetText("fabric.gossip.orgLeader") == "first" &&
            std::count(nodes.begin(), nodes.end(), "peer2" + node.substr(node.find('.'))) > 0)
        {
            outage.Report(warn,
                          "gossip's leader election and anti-entropy. With orgLeader: first, no "
                          "peer takes over from the first, and the others may not catch up");
        }
    }
    const bool connectsFirst = point.GetText("fabric.version") == "2.4" &&
                               point.FindText("workload.sdk") != "fabric-network";
    for (const auto* outages : {&peers, &orderers})
    {
        for (const auto& outage : *outages)
        {
            const auto startsMeanwhile = [&outage](const Outage& peer) {
                return peer.IsCrash() && peer.fault->node != outage.fault->node &&
                       outage.Covers(peer.end);
            };
            if (connectsFirst && !outage.IsCrash() &&
                (outage.fault->at.IsZero() ||
                 std::any_of(peers.begin(), peers.end(), startsMeanwhile)))
            {
                outage.Report(
                    warn,
                    "that a gateway connects to all nodes before its first call. A silent "
                    "node delays a real one by 2 minutes, a simulated one by 20 s");
            }
        }
    }
    const Time last = GetLoadTime(point) - Seconds(EVICTION_SECONDS);
    for (const auto& fault : point.GetNodeFaults())
    {
        for (const auto& outage : orderers)
        {
            if (fault.type == "remove-consenter" && fault.node == outage.fault->node &&
                outage.Covers(fault.at) && outage.end < last)
            {
                outage.Report(warn,
                              "Raft's suspicion of eviction. A real orderer that was removed while "
                              "it was down finds that out after 10 minutes");
            }
        }
    }
}

/// doc/storage.rst
void
CheckQueue(const ScenarioPoint& point, const Warn& warn)
{
    const bool isReplicated = point.GetCount("storage.queue.replicas") > 1;
    const Time length = GetLoadTime(point);
    double rate = 0; // [B/s] of the busiest producer
    for (const auto& group : point.GetEntries("platform.applications"))
    {
        const auto interval = quantity::ParseTime(group.FindText("interval")).value_or(Time());
        if (group.FindText("data") == "queue" && interval.IsStrictlyPositive())
        {
            const auto bytes = quantity::ParseSize(group.FindText("payload")).value_or(0);
            rate = std::max(rate, static_cast<double>(bytes) / interval.GetSeconds());
        }
    }
    for (const auto& outage : FindOutages(point, "queue"))
    {
        if (outage.fault->node == "queue-controller")
        {
            outage.Report(warn,
                          "Kafka's quorum of controllers. No other controller takes over, so "
                          "there is no election while this one is down");
            continue;
        }
        const Time fencing = outage.fault->type == "stop" ? Time() : Seconds(FENCING_SECONDS);
        const bool isFenced = outage.end - outage.fault->at >= fencing;
        if (isReplicated && outage.IsCrash() && !isFenced)
        {
            outage.Report(warn,
                          "a change of leader when a queue broker restarts within 9 s. It goes on "
                          "leading its partitions");
        }
        if (isReplicated && isFenced && outage.end < length - Seconds(REBALANCE_SECONDS))
        {
            outage.Report(warn,
                          "giving leadership back to a queue broker, which Kafka does within 5 "
                          "minutes. The other brokers keep its load");
        }
        if (isReplicated && outage.fault->type == "stop" &&
            point.GetCount("storage.queue.readers") > 0)
        {
            outage.Report(warn,
                          "a consumer group that survives the stop of its coordinator. Its readers "
                          "rejoin, and read their uncommitted records again");
        }
        const Time stall = isReplicated ? outage.fault->at + fencing : length;
        if (rate * (std::min(outage.end, stall) - outage.fault->at).GetSeconds() > PRODUCER_BUFFER)
        {
            outage.Report(warn,
                          "a producer's buffer.memory of 32 MB, which this outage would fill. The "
                          "producer takes records without a limit");
        }
    }
}

/// doc/radio-and-energy.rst. A host profile's energy per byte leaves out joining and listening,
/// which use most.
void
CheckRadioEnergy(const ScenarioPoint& point, const Warn& warn)
{
    if (point.Get<BatterySpecs>().empty())
    {
        return;
    }
    const NetworkDescription network(point);
    for (const auto& group : network.GetGroups())
    {
        if (group.battery && !group.link.energy)
        {
            const std::string key = "hosts." + group.host->name + ".battery";
            warn(point.GetLocation(key),
                 key,
                 "the energy of the radio. The battery life leaves out communication, because a "
                 "node has no link profile with energy and is in no Wi-Fi cell; choose a link "
                 "profile such as nb-iot or wifi");
            return;
        }
    }
}

/// doc/storage.rst
void
CheckCameras(const ScenarioPoint& point, const Links& links, const Warn& warn)
{
    uint64_t number = 0;
    for (const auto& group : point.GetEntries("storage.streaming.cameras"))
    {
        const auto rate = static_cast<double>(group.GetRate("bitRate").GetBitRate());
        for (uint64_t i = 0; i < group.GetCount("count"); ++i)
        {
            if (links.Find("camera" + std::to_string(++number), "rate").GetRate("rate") < rate)
            {
                WarnAt(warn,
                       group,
                       "bitRate",
                       "a bit rate that adapts to the network. A camera's link is slower than "
                       "this, so it drops pictures");
            }
        }
    }
}

} // namespace
} // namespace omissions

void
Omissions::Check(const ScenarioPoint& point)
{
    const omissions::Warn warn = [this](const auto& location, const auto& key, const auto& text) {
        if (m_reported.insert(text).second)
        {
            m_warnings.push_back(Diagnostic::Because(DiagnosticCode::NOT_SIMULATED,
                                                     location,
                                                     key,
                                                     "not simulated: " + text));
        }
    };
    const omissions::Links links(point);
    omissions::CheckTransport(point, links, warn);
    omissions::CheckRadios(point, links, warn);
    omissions::CheckHosts(point, warn);
    omissions::CheckSharedMachines(point, warn);
    omissions::CheckRadioEnergy(point, warn);
    omissions::CheckProtocols(point, warn);
    omissions::CheckCrashes(point, warn);
    omissions::CheckCameras(point, links, warn);
    if (point.Has("fabric"))
    {
        omissions::CheckLedger(point, warn);
    }
    if (point.Find("storage.queue.replicas"))
    {
        omissions::CheckQueue(point, warn);
    }
}

const std::vector<Diagnostic>&
Omissions::GetDiagnostics() const
{
    return m_warnings;
}

} // namespace iotledger
} // namespace ns3
