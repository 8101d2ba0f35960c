/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "post-quantum-checks.h"

#include "ns3/network-section.h"
#include "ns3/post-quantum.h"
#include "ns3/scenario-point.h"
#include "ns3/text-format.h"
#include "ns3/tls-protocol.h"

#include <functional>

namespace ns3
{
namespace iotledger
{

namespace
{

using NodeTest = std::function<bool(const std::string& node)>;

/// The nodes of a ledger have certificates of their own, and no keys of MTP.
bool
IsOfLedger(const ScenarioPoint& point, const std::string& node)
{
    static const NodeSelection ledger({"peer*", "orderer*", "client*"});
    return point.Has("fabric") && ledger.Matches(node);
}

bool
IsBrokerNode(const std::string& node)
{
    return node.starts_with("broker");
}

/// Refuses @p key if a node that @p needs the time of @p operation has a profile without it.
void
CheckTime(ScenarioPoint& point,
          const std::string& key,
          CryptoOperation operation,
          const NodeTest& needs)
{
    const auto& hosts = point.Get<NetworkSettings>().hosts;
    for (const auto& host : hosts)
    {
        const auto& profile = point.GetCache<CryptoProfiles>().at(host.profile);
        if (profile.WithGivenCosts(host.operations).Has(operation))
        {
            continue;
        }
        for (const auto& node : point.GetNodeNames())
        {
            if (needs(node) && &FindHost(hosts, node) == &host)
            {
                point.Refuse(
                    key,
                    "an algorithm with times in the profile " + host.profile,
                    {},
                    Format("{} needs {}; set hosts.{}.operations, or add it by calibrate --extend",
                           node,
                           GetCryptoOperationName(operation),
                           host.name));
            }
        }
    }
}

void
CheckKemTimes(ScenarioPoint& point, const std::string& key, const MlKem& kem, const NodeTest& needs)
{
    for (const auto operation : {kem.keygen, kem.encaps, kem.decaps})
    {
        CheckTime(point, key, operation, needs);
    }
}

/// @param what is modelled
void
WarnIfReal(const ScenarioPoint& point, const std::string& what)
{
    if (point.GetText("crypto.execution") == "real")
    {
        point.Warn(DiagnosticCode::MODELED_ANYWAY,
                   "crypto.execution",
                   what + " is modeled anyway, with its real sizes and times: the simulation has "
                          "no real ML-KEM and ML-DSA");
    }
}

} // namespace

void
CheckPostQuantumTls(ScenarioPoint& point)
{
    const std::string group = "network.tls.group";
    const std::string certificate = "network.tls.certificate"; // only with a broker
    const auto* kem =
        GetTlsGroupParts(ParseTlsGroup(point.GetText(group)).value_or(TlsGroup::X25519)).kem;
    const auto* dsa = FindParameterSet(ML_DSAS, point.FindText(certificate));
    if (point.GetText("network.transport") != "tls" || (!kem && !dsa))
    {
        return;
    }
    const auto& name = point.GetText(kem ? group : certificate);
    if (point.GetText("network.tls.version") != "1.3")
    {
        point.Refuse("network.tls.version", "1.3 with " + name);
    }
    if (kem)
    {
        CheckKemTimes(point, group, *kem, [](const auto&) { return true; });
    }
    if (dsa)
    {
        const bool isMutual = point.GetFlag("network.tls.mutual");
        CheckTime(point, certificate, dsa->verify, [&](const auto& node) {
            return !IsOfLedger(point, node);
        });
        CheckTime(point, certificate, dsa->sign, [&](const auto& node) {
            return isMutual ? !IsOfLedger(point, node) : IsBrokerNode(node);
        });
    }
    WarnIfReal(point, "TLS with " + name);
}

void
CheckPostQuantumKeys(ScenarioPoint& point, bool inBroker)
{
    const std::string key = "crypto.keyType";
    if (const auto* kem = FindParameterSet(ML_KEMS, point.GetText(key)))
    {
        const NodeSelection telemetry({"publisher*", "subscriber*"});
        CheckKemTimes(point, key, *kem, [&](const auto& node) {
            return IsBrokerNode(node) ? inBroker
                                      : !IsOfLedger(point, node) && !telemetry.Matches(node);
        });
        WarnIfReal(point, point.GetText(key));
    }
}

} // namespace iotledger
} // namespace ns3
