/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "host-buffers.h"

#include "ns3/energy-figures.h"
#include "ns3/network-section.h"
#include "ns3/profile-file.h"
#include "ns3/scenario-point.h"
#include "ns3/scenario-quantity.h"

#include <algorithm>
#include <map>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return [B] the nearest size that a buffer can have; 0 stays 0.
uint32_t
LimitBuffer(uint64_t bytes)
{
    const auto limited = std::clamp<uint64_t>(bytes, TcpBuffers::SMALLEST, TcpBuffers::LARGEST);
    return bytes == 0 ? 0 : static_cast<uint32_t>(limited);
}

/// @return [B] a buffer in the key `tcp` of a profile, or 0.
uint32_t
FindProfileBuffer(const ProfileValue& tcp, const std::string& name)
{
    const auto figure = tcp.Find(name);
    if (!figure)
    {
        return 0;
    }
    const auto size = ReadFigure(*figure);
    const auto bytes = quantity::ParseSize(size.value.text);
    if (!bytes)
    {
        size.Refuse("a size such as 5744B (B, KB, MB)");
    }
    return LimitBuffer(*bytes);
}

/// @return @p buffers, with those that the map @p key of @p fields sets.
TcpBuffers
OverrideBuffers(TcpBuffers buffers, const ScenarioFields& fields, const std::string& key)
{
    const auto read = [&fields](const std::string& field, uint32_t otherwise) {
        return fields.Find(field) ? LimitBuffer(fields.GetSize(field)) : otherwise;
    };
    return {read(key + ".sendBuffer", buffers.send), read(key + ".receiveBuffer", buffers.receive)};
}

} // namespace

TcpBuffers
LoadTcpBuffers(const std::string& profile, TcpBuffers transport)
{
    const ProfileFile file(HOST_PROFILES, profile);
    const auto tcp = file.GetCheckedRoot().Find("tcp");
    if (!tcp)
    {
        return {};
    }
    tcp->CheckKeys({"sendBuffer", "receiveBuffer"});
    return {transport.send > 0 ? 0 : FindProfileBuffer(*tcp, "sendBuffer"),
            transport.receive > 0 ? 0 : FindProfileBuffer(*tcp, "receiveBuffer")};
}

std::vector<TcpBuffers>
ReadHostBuffers(const ScenarioPoint& point)
{
    const auto transport = OverrideBuffers({}, point, "network.tcp");
    std::map<std::string, TcpBuffers> byProfile;
    std::map<std::string, TcpBuffers> byHost;
    for (const auto& host : point.GetEntries("hosts"))
    {
        const auto& profile = host.GetText("profile");
        if (byProfile.count(profile) == 0)
        {
            byProfile[profile] = LoadTcpBuffers(profile, transport);
        }
        byHost[host.GetLabel()] = OverrideBuffers(byProfile[profile], host, "tcp");
    }
    std::vector<TcpBuffers> buffers;
    for (const auto& host : point.Get<NetworkSettings>().hosts)
    {
        buffers.push_back(byHost.at(host.name));
    }
    return buffers;
}

} // namespace iotledger
} // namespace ns3
