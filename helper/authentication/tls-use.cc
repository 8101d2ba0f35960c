/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "authentication-section.h"
#include "tls-flights.h"

#include "ns3/key-needs.h"
#include "ns3/network-section.h"
#include "ns3/scenario-point.h"

#include <algorithm>

namespace ns3
{
namespace iotledger
{

namespace
{

/// @return the first node of a party, with the times that are given for it.
TlsEnd
MakeEndWithGivenCosts(const std::vector<HostPlacement>& hosts, const std::string& party)
{
    const auto& host = FindHost(hosts, party + "1");
    const auto profile = CryptoProfile::Load(host.profile).WithGivenCosts(host.operations);
    return {party + "1", std::make_shared<CryptoProfile>(profile)};
}

/// Adds the operations of a flight, named as a scheme's step would name them.
void
AddFlightOperations(const TlsFlight& flight, const CryptoProfile& profile, RoleUse& use)
{
    for (const auto& [operation, size, count] : flight.charges)
    {
        const auto& entry = CRYPTO_OPERATIONS[static_cast<std::size_t>(operation)];
        // A handshake has dozens of lengths, which a hint should not list.
        const bool isOtherLength = entry.kind == CostKind::BY_BYTES &&
                                   profile.GetOrigin(operation, size) != CostOrigin::GIVEN;
        if (count <= 0 || isOtherLength)
        {
            continue;
        }
        std::string name(entry.name);
        if (entry.kind != CostKind::FIXED)
        {
            name += "(" + std::to_string(size) + (entry.kind == CostKind::BY_BYTES ? "B)" : ")");
        }
        use.operations.insert(name);
    }
}

} // namespace

void
DescribeTlsUse(const ScenarioPoint& point, ScenarioUse& use)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    const auto& hosts = point.Get<NetworkSettings>().hosts;
    const auto hasGivenCosts = [](const HostPlacement& host) { return !host.operations.empty(); };
    if (settings.chosen != AuthenticationSettings::TLS ||
        std::none_of(hosts.begin(), hosts.end(), hasGivenCosts))
    {
        return;
    }
    const auto client = MakeEndWithGivenCosts(hosts, settings.device);
    const auto server = MakeEndWithGivenCosts(hosts, settings.tlsServer);
    auto [flights, resumed] = ListTlsFlights(point, client, server);
    flights.insert(flights.end(), resumed.begin(), resumed.end());
    for (const auto& flight : flights)
    {
        AddFlightOperations(flight,
                            *(flight.isServer ? server : client).profile,
                            use.roles[flight.isServer ? settings.tlsServer : settings.device]);
    }
}

} // namespace iotledger
} // namespace ns3
