/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "ns3/authentication-section.h"
#include "ns3/diagnostic-code.h"
#include "ns3/network-section.h"
#include "ns3/operation-cost.h"
#include "ns3/post-quantum.h"
#include "ns3/scenario-point.h"
#include "ns3/text-format.h"
#include "ns3/tls-protocol.h"
#include "ns3/udp-carrier.h"

#include <algorithm>
#include <set>

namespace ns3
{
namespace iotledger
{

namespace
{

/// The hosts of a party's nodes whose profiles could be read, each with that profile.
using PartyHosts =
    std::vector<std::pair<const HostPlacement*, std::shared_ptr<const CryptoProfile>>>;

/// @param index of all hosts
PartyHosts
ListPartyHosts(ScenarioPoint& point, const NodeIndex& index, const std::string& party)
{
    const auto& hosts = point.Get<NetworkSettings>().hosts;
    std::set<std::size_t> places;
    for (const auto& node : NameNodes(party, point.Get<AuthenticationSettings>().parties.at(party)))
    {
        places.insert(index.FindFirst(node).value_or(hosts.size() - 1));
    }
    const auto& profiles = point.GetCache<CryptoProfiles>();
    PartyHosts found;
    for (const std::size_t place : places)
    {
        if (const auto profile = profiles.find(hosts[place].profile); profile != profiles.end())
        {
            found.emplace_back(&hosts[place], std::make_shared<CryptoProfile>(profile->second));
        }
    }
    return found;
}

/// @return an error for each operation that a party's steps name and a host lacks.
std::vector<Diagnostic>
FindUnknownOperations(const ScenarioPoint& point,
                      const std::string& party,
                      const HostPlacement& host,
                      const std::shared_ptr<const CryptoProfile>& profile)
{
    std::vector<Diagnostic> errors;
    std::set<std::string> checked;
    for (const auto& [name, scheme] : point.Get<AuthenticationSettings>().schemes)
    {
        const auto& written = point.Find("authentication.schemes")->Find(name)->items;
        for (std::size_t step = 0; step < written.size(); ++step)
        {
            for (const auto& [operation, count] : scheme.GetSteps()[step].compute)
            {
                if (scheme.GetSteps()[step].from != party || !checked.insert(operation).second)
                {
                    continue;
                }
                try
                {
                    OperationCost(operation, profile, host.operations).GetOrigin();
                }
                catch (const UnknownOperation& unknown)
                {
                    const auto remedy = "to give a cost, set hosts." + host.name + ".operations";
                    errors.push_back({DiagnosticCode::INVALID_VALUE,
                                      written[step].Find("compute")->location,
                                      NameStep(name, step, "compute"),
                                      unknown.expected,
                                      operation,
                                      "",
                                      unknown.hint.empty() ? "" : remedy + "; " + unknown.hint});
                }
            }
        }
    }
    return errors;
}

/// Refuses post-quantum TLS if a host of @p party lacks its times.
void
CheckTlsTimes(ScenarioPoint& point, const NodeIndex& index, const std::string& party, bool isServer)
{
    const auto group = ParseTlsGroup(point.GetText("network.tls.group")).value_or(TlsGroup::X25519);
    const auto* kem = GetTlsGroupParts(group).kem;
    const auto* dsa = FindParameterSet(ML_DSAS, point.GetText("network.tls.certificate"));
    const bool isMutual = point.GetFlag("network.tls.mutual");
    std::map<CryptoOperation, std::string> needed; // each with the key that asks for it
    if (kem)
    {
        needed[isServer ? kem->encaps : kem->keygen] = "network.tls.group";
        needed[isServer ? kem->encaps : kem->decaps] = "network.tls.group";
    }
    if (dsa)
    {
        needed[isServer || isMutual ? dsa->sign : dsa->verify] = "network.tls.certificate";
        needed[isServer && !isMutual ? dsa->sign : dsa->verify] = "network.tls.certificate";
    }
    for (const auto& [operation, key] : needed)
    {
        if (point.GetText("network.tls.version") != "1.3")
        {
            point.Refuse("network.tls.version", "1.3 with " + point.GetText(key));
        }
        for (const auto& [host, profile] : ListPartyHosts(point, index, party))
        {
            if (!profile->WithGivenCosts(host->operations).Has(operation))
            {
                point.Refuse(
                    key,
                    "an algorithm with times in the profile " + host->profile,
                    {},
                    Format("{} needs {}; set hosts.{}.operations, or add it by calibrate --extend",
                           party,
                           GetCryptoOperationName(operation),
                           host->name));
            }
        }
    }
}

/// Warns if the tables of costs, which use a party's first node, do not hold for all its nodes.
void
WarnOfUnlikeHosts(ScenarioPoint& point, const std::string& party, const PartyHosts& hosts)
{
    const auto differs = [&hosts](const auto& other) {
        const HostPlacement& first = *hosts.front().first;
        return first.profile != other.first->profile || first.speed != other.first->speed ||
               first.operations != other.first->operations;
    };
    if (std::any_of(hosts.begin(), hosts.end(), differs))
    {
        point.Warn(DiagnosticCode::OTHER,
                   "authentication.parties",
                   Format("the nodes of {} have different costs, and the table of computation "
                          "costs and the methods describe only {}1",
                          party,
                          party));
    }
}

/// Warns of a swept host profile that changes no step's time, since all are given.
void
WarnOfUnchargedProfiles(ScenarioPoint& point, const NodeIndex& index)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    const auto* sweep = point.FindWritten("sweep");
    if (!sweep || settings.chosen == AuthenticationSettings::TLS || point.Has("mqtt") ||
        point.Has("fabric"))
    {
        return;
    }
    const AuthenticationScheme scheme = settings.GetChosen();
    std::map<std::string, bool> isCharged; // by the key that names a profile
    for (const auto& party : scheme.GetParties())
    {
        for (const auto& [host, profile] : ListPartyHosts(point, index, party))
        {
            const auto key = host->ownProfile ? "hosts." + host->name : "crypto";
            bool& charged = isCharged[key + ".profile"];
            for (const auto& step : scheme.GetSteps())
            {
                for (const auto& [operation, count] : step.compute)
                {
                    charged = charged || (step.from == party &&
                                          FindGivenCost(operation, host->operations).empty());
                }
            }
        }
    }
    for (const auto& [key, charged] : isCharged)
    {
        if (!charged && sweep->Find(key))
        {
            point.Warn(DiagnosticCode::NO_EFFECT,
                       key,
                       "no effect on CPU times other than those of sockets, because no step takes "
                       "its time from this profile",
                       "given times hold on every board; sweep them, or hosts.NAME.speed");
        }
    }
}

void
CheckGroupSize(const ScenarioPoint& point, const AuthenticationScheme& scheme)
{
    if (scheme.GetGroup() == AuthenticationScheme::NONE)
    {
        return;
    }
    const auto& sizes = point.Get<AuthenticationSettings>().parties;
    const auto& group = scheme.GetParties()[scheme.GetGroup()];
    const auto& leader = scheme.GetParties()[scheme.GetLeader()];
    if (sizes.at(group) < sizes.at(leader))
    {
        RefuseValue(GetField(*point.Find("authentication.parties"), group),
                    "authentication.parties." + group,
                    Format("at least {}, so that each {} has a member in its group",
                           sizes.at(leader),
                           leader));
    }
}

} // namespace

void
CheckSchemeSizes(const ScenarioPoint& point)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    const bool isOneDatagram = point.GetText("authentication.transport") == "udp" &&
                               !point.Find("authentication.udp.maxDatagramSize");
    for (const auto& written :
         GetField(*point.GetValue().Find("authentication"), "schemes").entries)
    {
        const AuthenticationScheme& scheme = settings.schemes.at(written.key);
        CheckGroupSize(point, scheme);
        const uint32_t n = settings.FindLargestCount(scheme);
        if (const auto flaw = scheme.FindFlawAt(n))
        {
            RefuseFlaw(written, *flaw);
        }
        for (std::size_t step = 0; isOneDatagram && step < scheme.GetSteps().size(); ++step)
        {
            if (scheme.GetSteps()[step].Evaluate(n).GetBytes() > UdpCarrier::MOST_BYTES)
            {
                RefuseFlaw(written,
                           {step,
                            "size",
                            "at most 65507B with transport: udp, unless "
                            "authentication.udp.maxDatagramSize splits it",
                            ""});
            }
        }
    }
}

void
CheckSchemeCosts(ScenarioPoint& point)
{
    const auto& settings = point.Get<AuthenticationSettings>();
    const NodeIndex index(point.Get<NetworkSettings>().hosts);
    std::vector<Diagnostic> errors;
    for (const auto& [party, count] : settings.parties)
    {
        const auto hosts = ListPartyHosts(point, index, party);
        for (const auto& [host, profile] : hosts)
        {
            const auto unknown = FindUnknownOperations(point, party, *host, profile);
            errors.insert(errors.end(), unknown.begin(), unknown.end());
        }
        WarnOfUnlikeHosts(point, party, hosts);
    }
    if (!errors.empty())
    {
        throw ScenarioError(errors);
    }
    WarnOfUnchargedProfiles(point, index);
    if (settings.chosen == AuthenticationSettings::TLS)
    {
        CheckTlsTimes(point, index, settings.device, false);
        CheckTlsTimes(point, index, settings.tlsServer, true);
    }
}

} // namespace iotledger
} // namespace ns3
