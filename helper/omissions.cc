/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "omissions.h"

#include "ns3/energy-figures.h"
#include "ns3/link-omissions.h"
#include "ns3/network-description.h"
#include "ns3/network-section.h"
#include "ns3/outage-omissions.h"
#include "ns3/scenario-point.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>

namespace ns3
{
namespace iotledger
{
namespace rules
{
namespace
{

/// Describes the network when a rule first needs it, as that takes time for each node.
class LazyNetwork
{
  public:
    explicit LazyNetwork(const ScenarioPoint& point)
        : m_point(point)
    {
    }

    const NetworkDescription& Get()
    {
        return m_network ? *m_network : m_network.emplace(m_point);
    }

  private:
    const ScenarioPoint& m_point;
    std::optional<NetworkDescription> m_network;
};

/// doc/tcp.rst and doc/trust.rst
void
CheckMqtt(const ScenarioPoint& point, OmissionList& omissions)
{
    if (point.GetText("mqtt.mosquitto") == "2.0.16" &&
        point.GetCount("mqtt.maxQueuedMessages") == 0)
    {
        omissions.AddRefusable(
            point.GetLocation("mqtt.mosquitto"),
            "mqtt.mosquitto",
            "that mosquitto 2.0.16 sends nothing with max_queued_messages 0. The "
            "simulated broker has no limit then, like the other releases",
            "choose another release");
    }
    const auto checkBridge = [&](const ScenarioFields& bridge, const std::string& field) {
        const auto id = bridge.FindText(field);
        if (!id.empty() && !id.starts_with("broker") && point.Get<NodePlan>().Find(id))
        {
            omissions.AddRefusable(
                bridge.GetLocation(field),
                bridge.GetName(field),
                "the client with this identifier takes over the bridge's session",
                "choose another identifier");
        }
    };
    checkBridge(point, "mqtt.bridge.localClientId");
    for (const auto& bridge : point.GetEntries("mqtt.bridges"))
    {
        checkBridge(bridge, "localClientId");
    }
}

/// doc/trust.rst and doc/radio-and-energy.rst
void
CheckHosts(const ScenarioPoint& point, OmissionList& omissions)
{
    const auto& placements = point.Get<NetworkSettings>().hosts;
    for (const auto& host : point.GetEntries("hosts"))
    {
        if (host.GetNumber("speed") != 1 && !host.Find("power.busy") &&
            MachineEnergy::Read(host).idle)
        {
            omissions.Add(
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
                const auto* set = point.Get<NodePlan>().Find(node);
                return set && set->role == "queue" && placement->nodes.Matches(node);
            }))
        {
            omissions.Add(host,
                          "disk",
                          "the disk of a queue broker. Its appending and loading take no time");
        }
    }
}

/// doc/mqtt.rst, doc/tls.rst and doc/serve.rst
void
CheckProtocols(const ScenarioPoint& point, OmissionList& omissions)
{
    for (const auto& group : point.GetEntries("traffic.subscribers"))
    {
        for (const auto& filter : group.GetTexts("topics"))
        {
            if (filter.starts_with(OmissionList::LOAD_AVERAGE_TOPICS))
            {
                omissions.AddRefusable(group.GetLocation("topics"),
                                       group.GetName("topics"),
                                       OmissionList::LOAD_AVERAGES,
                                       "remove this filter");
            }
        }
    }
    const bool hasMlDsa = point.GetText("network.transport") == "tls" &&
                          point.FindText("network.tls.certificate").starts_with("ml-dsa");
    const bool signs = point.Has("fabric") ||
                       point.FindText("keyVerification.verification.type") == "digest" ||
                       point.FindText("keyVerification.verification.underlying") == "digest";
    if (signs && (hasMlDsa || point.FindText("crypto.keyType").starts_with("ml-kem")))
    {
        omissions.Add(point,
                      hasMlDsa ? "network.tls.certificate" : "crypto.keyType",
                      "ML-DSA outside TLS. Ledgers and digests still sign with ECDSA");
    }
}

/// doc/radio-and-energy.rst. A host profile's energy per byte leaves out joining and listening,
/// which use most.
void
CheckRadioEnergy(const ScenarioPoint& point, LazyNetwork& lazy, OmissionList& omissions)
{
    if (point.Get<BatterySpecs>().empty())
    {
        return;
    }
    for (const auto& group : lazy.Get().GetGroups())
    {
        if (group.battery && !group.link.energy)
        {
            const std::string key = "hosts." + group.host->name + ".battery";
            omissions.Add(
                point.GetLocation(key),
                key,
                "the energy of the radio. The battery life leaves out communication, because a "
                "node has no link profile with energy and is in no Wi-Fi cell; choose a link "
                "profile such as nb-iot or wifi");
            return;
        }
    }
}

/// doc/video.rst
void
CheckCameras(const ScenarioPoint& point, LazyNetwork& lazy, OmissionList& omissions)
{
    uint64_t number = 0;
    for (const auto& group : point.GetEntries("storage.streaming.cameras"))
    {
        for (uint64_t i = 0; i < group.GetCount("count"); ++i)
        {
            const auto& rate = lazy.Get().Get("camera" + std::to_string(++number)).link.rate;
            if (rate && *rate < group.GetRate("bitRate"))
            {
                omissions.Add(group,
                              "bitRate",
                              "a bit rate that adapts to the network. A camera's link is slower "
                              "than this, so it drops pictures");
            }
        }
    }
}

} // namespace
} // namespace rules

void
Omissions::Check(const ScenarioPoint& point)
{
    rules::LazyNetwork network(point);
    const OfferedLoad load = LinkOmissions::DescribeLoad(point);
    if (LinkOmissions::MayApply(point))
    {
        LinkOmissions(point, network.Get(), m_list).Check(load);
    }
    if (point.Has("mqtt"))
    {
        rules::CheckMqtt(point, m_list);
    }
    rules::CheckHosts(point, m_list);
    rules::CheckRadioEnergy(point, network, m_list);
    rules::CheckProtocols(point, m_list);
    rules::CheckCameras(point, network, m_list);
    CheckOutageOmissions(point, m_list);
}

const std::vector<Diagnostic>&
Omissions::GetRefusals() const
{
    return m_list.GetRefusals();
}

const std::vector<Diagnostic>&
Omissions::GetDiagnostics() const
{
    return m_list.Get();
}

} // namespace iotledger
} // namespace ns3
