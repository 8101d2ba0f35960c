/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "serve-section.h"

#include "ns3/guest-origins.h"
#include "ns3/network-section.h"
#include "ns3/node-group.h"
#include "ns3/node-plan.h"
#include "ns3/relay-recording.h"
#include "ns3/run-length.h"
#include "ns3/scenario-outline.h"
#include "ns3/scenario-point.h"
#include "ns3/section.h"
#include "ns3/text-pattern.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

namespace ns3
{
namespace iotledger
{
namespace
{

/// Adds a port for each server that an entry of `serve.PROTOCOL` matches. @param role of the
/// servers, and their field
/// @param serverKeys that decide which servers there are
/// @return the highest number of a guest
uint32_t
ReadGuestPorts(ScenarioPoint& point,
               const std::string& protocol,
               const std::string& role,
               const std::vector<std::string>& serverKeys)
{
    constexpr std::size_t MOST_PORTS = 1000; // each is a file that the program has open
    static const TextPattern guest("guest[1-9][0-9]?[0-9]?");
    auto& ports = point.GetSettings<ServeSettings>().ports;
    uint32_t guests = 0;
    for (const auto& entry : point.GetEntries("serve." + protocol))
    {
        const auto& node = entry.GetText("node");
        point.Attempt({}, [&] {
            if (!guest.Matches(node))
            {
                entry.Refuse("node", "one of guest1 to guest999");
            }
            guests = std::max<uint32_t>(guests,
                                        std::stoul(node.substr(node.find_first_of("123456789"))));
        });
        if (ports.size() > MOST_PORTS)
        {
            continue; // an earlier entry has this error
        }
        point.Attempt(serverKeys, [&] {
            const NodeSelection servers({entry.GetText(role)});
            const auto before = ports.size();
            for (const auto& server : point.GetNodeNames())
            {
                if (server.starts_with(role) && servers.Matches(server))
                {
                    ports.push_back({protocol, node, server});
                }
            }
            if (ports.size() == before && !point.MayBeIncomplete())
            {
                entry.Refuse(role, "a " + role + " of the scenario, or a glob that matches one");
            }
            if (ports.size() > MOST_PORTS)
            {
                entry.Refuse(role, "at most 1000 ports in total");
            }
        });
    }
    return guests;
}

/// Has the first site take the guests that no site has.
void
SettleGuests(ScenarioPoint& point, const std::vector<std::string>& guests)
{
    auto& sites = point.GetSettings<NetworkSettings>().sites;
    for (const auto& guest : guests)
    {
        if (!sites.empty() && !FindSite(sites, guest))
        {
            auto globs = sites.front().nodes.GetGlobs();
            globs.push_back(guest);
            sites.front().nodes = NodeSelection(globs, sites.front().nodes.GetLocation());
        }
    }
}

void
CheckRealBroker(const ScenarioPoint& point)
{
    point.Attempt({}, [&] {
        if (point.Has("keyVerification"))
        {
            point.Refuse("serve.realBroker",
                         "a scenario without keyVerification, whose registry is a part of the "
                         "simulated broker",
                         "");
        }
    });
    point.Attempt({}, [&] {
        if (!point.GetEntries("serve.mqtt").empty())
        {
            point.Refuse("serve.mqtt", "no MQTT ports with a real broker, which has its own");
        }
    });
    point.Attempt({}, [&] {
        if (!point.GetTime("serve.warmUp").IsZero())
        {
            point.Refuse("serve.warmUp", "0s with a real broker, which runs in real time only");
        }
    });
    point.Attempt({}, [&] {
        if (!point.Has("traffic") && !point.Has("devices") && !point.Has("platform.gateways"))
        {
            point.Refuse("serve.realBroker",
                         "a scenario with traffic, devices or gateways, which load the broker",
                         "");
        }
    });
}

void
CheckRecording(const ScenarioPoint& point)
{
    try
    {
        if (point.Find("serve.recording"))
        {
            RelayReplay(point.GetText("serve.recording")).CheckAll();
        }
    }
    catch (const std::invalid_argument& error)
    {
        point.Refuse("serve.recording", "a recording that serve has written", {}, error.what());
    }
}

class ServeSection : public Section
{
  public:
    using Section::Section;

    void Read(ScenarioPoint& point) const override
    {
        const uint32_t ofMqtt = ReadGuestPorts(point, "mqtt", "broker", {"mqtt.bridgedBrokers"});
        const uint32_t ofFabric =
            ReadGuestPorts(point, "fabric", "peer", {"fabric.organizations", "fabric.configtx"});
        auto& guests = point.GetSettings<ServeSettings>().guests;
        guests = NameNodes("guest", std::max({1U, ofMqtt, ofFabric}));
        NodePlan::Declare(point,
                          {"guest", "serve", NodeNames::From(guests.front(), guests.size())});
        SettleGuests(point, guests);
        RunLength::Add(point, "serve.duration", {"serve.warmUp"});
        const Time served =
            point.GetTime(point.Find("serve.duration") ? "serve.duration" : "timeLimit");
        point.GetSettings<RunLength>().AddLoad(
            "serve.duration",
            (point.GetTime("serve.warmUp") + served).GetSeconds());
        auto& outline = point.GetSettings<ScenarioOutline>().serve;
        outline.hasMqttPorts = !point.GetEntries("serve.mqtt").empty();
        outline.hasFabricPorts = !point.GetEntries("serve.fabric").empty();
        outline.hasRealBroker = point.GetFlag("serve.realBroker");
        if (outline.hasMqttPorts)
        {
            point.AssumeConditions("mqtt.qos");
        }

        // Results that were moved have their recording beside their scenario.
        namespace fs = std::filesystem;
        const fs::path recording = point.FindText("serve.recording");
        const auto beside = fs::path(point.GetLocation("serve.recording").file)
                                .replace_filename(recording.filename());
        if (std::error_code error;
            !recording.empty() && !fs::exists(recording, error) && fs::exists(beside, error))
        {
            point.Set("serve.recording", fs::absolute(beside).lexically_normal().string());
        }
    }

    void Check(ScenarioPoint& point) const override
    {
        if (point.GetFlag("serve.realBroker"))
        {
            CheckRealBroker(point);
        }
        point.Attempt({}, [&] {
            auto wrong = point.GetTexts("serve.origins");
            std::erase_if(wrong, GuestOrigins::CanBeListed);
            point.RefuseEach(
                "serve.origins",
                "origins without a path such as https://example.com:8443, 'null' or '*'",
                wrong);
        });
        point.Attempt({}, [&] { CheckRecording(point); });
    }

    void Assign(const ScenarioPoint& point, NodePlan& plan) const override
    {
        NodeSet& guests = *plan.Edit("guest").front();
        std::vector<std::optional<uint32_t>> brokers(guests.names.count);
        guests.access.resize(guests.names.count);
        for (const auto& port : point.Get<ServeSettings>().ports)
        {
            const uint64_t guest = plan.Locate(port.node).value().second;
            if (port.protocol == "fabric")
            {
                const auto& peer =
                    plan.Find(port.server)->access.front(); // all of its set are alike
                guests.access[guest].peers.emplace(peer.organizations.front(), port.server);
            }
            else if (!brokers[guest])
            {
                brokers[guest] = static_cast<uint32_t>(NodeNames::From(port.server).first);
            }
        }
        guests.findBroker = [brokers](uint64_t index) { return brokers[index]; };
    }
};

const ServeSection SERVE_SECTION("serve");

} // namespace
} // namespace iotledger
} // namespace ns3
