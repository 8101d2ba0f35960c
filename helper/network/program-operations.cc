/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "program-operations.h"

#include "ns3/key-needs.h"
#include "ns3/network-description.h"
#include "ns3/post-quantum.h"
#include "ns3/scenario-point.h"
#include "ns3/tls-protocol.h"

#include <algorithm>
#include <array>

namespace ns3
{
namespace iotledger
{

namespace
{

/// Which ends of TLS connections some nodes are.
struct TlsEnds
{
    bool isClient;
    bool isServer;
    bool isMutual; //!< clients have certificates too
    bool resumes;  //!< clients may resume sessions
};

void
AddCipherOperations(const std::string& cipher, ProgramOperations& operations)
{
    operations.ofAnyLength.insert({cipher + "-encrypt", cipher + "-decrypt"});
}

/// Adds what TlsCosts charges, except for signatures.
void
AddTlsOperations(const ScenarioPoint& point, TlsEnds ends, ProgramOperations& operations)
{
    auto& named = operations.named;
    operations.ofAnyLength.insert({"sha-256", "hmac-sha-256"});
    AddCipherOperations(point.GetText("network.tls.cipherSuite"), operations);
    const auto group = ParseTlsGroup(point.GetText("network.tls.group"));
    const auto [curve, kem] = GetTlsGroupParts(group.value_or(TlsGroup::X25519));
    if (curve == TlsGroup::X25519)
    {
        named.insert({"x25519-keygen", "x25519-derive"});
    }
    else if (curve)
    {
        named.insert({"ecdsa-p256-keygen", "ecdh-p256-derive"});
    }
    if (ends.isClient)
    {
        named.insert({"x509-verify", "tls-client-full"});
    }
    if (ends.isClient && ends.resumes)
    {
        named.insert("tls-client-resumed");
    }
    if (ends.isClient && kem)
    {
        named.emplace(GetCryptoOperationName(kem->keygen));
        named.emplace(GetCryptoOperationName(kem->decaps));
    }
    if (ends.isServer)
    {
        named.insert("tls-server-full");
        AddCipherOperations("aes-256-cbc", operations); // of tickets
    }
    if (ends.isServer && ends.resumes)
    {
        named.insert("tls-server-resumed");
    }
    if (ends.isServer && kem)
    {
        named.emplace(GetCryptoOperationName(kem->encaps));
    }
    if (ends.isServer && ends.isMutual)
    {
        named.insert({"x509-verify", "tls-ticket-certificate"});
    }
}

/// Adds the signatures of handshakes with `network.tls.certificate`.
void
AddTlsSignatures(const ScenarioPoint& point, TlsEnds ends, ProgramOperations& operations)
{
    const auto certificate = point.FindText("network.tls.certificate");
    std::string sign = "ecdsa-p256-sign";
    std::string verify = "ecdsa-p256-verify";
    if (certificate == "rsa-2048")
    {
        sign = "rsa-oaep-decrypt(2048)";
        verify = "rsa-oaep-encrypt(2048)";
    }
    else if (const auto* dsa = FindParameterSet(ML_DSAS, certificate))
    {
        sign = GetCryptoOperationName(dsa->sign);
        verify = GetCryptoOperationName(dsa->verify);
    }
    if (ends.isServer || ends.isMutual)
    {
        operations.named.insert(sign);
    }
    if (ends.isClient || ends.isMutual)
    {
        operations.named.insert({verify, "ecdsa-p256-verify"}); // which x509-verify includes
    }
}

/// Adds the operations of a device of the key verification, or of the broker as its registry.
void
AddKeyOperations(const ScenarioPoint& point, bool isBroker, ProgramOperations& operations)
{
    const bool hasTopicKeys = point.GetText("keyVerification.protocol") == "sscp";
    const auto strategy = point.GetText("keyVerification.verification.type");
    const auto used =
        strategy == "cached" ? point.GetText("keyVerification.verification.underlying") : strategy;
    if (!std::ranges::contains(std::array{"broadcast", "quorum", "none"}, used))
    {
        operations.ofAnyLength.insert("sha-256");
        operations.named.insert({"ecdsa-p256-keygen", "ecdsa-p256-sign", "ecdsa-p256-verify"});
    }
    if (isBroker)
    {
        operations.named.insert("ecdsa-p256-keygen"); // of the key that would sign digests
    }
    if (isBroker && !hasTopicKeys)
    {
        return;
    }
    AddCipherOperations(point.GetText("crypto.aes"), operations);
    const bool generatesKeys =
        isBroker || point.GetText("keyVerification.registration") != "provisioned";
    if (const auto* kem = FindParameterSet(ML_KEMS, point.GetText("crypto.keyType")))
    {
        operations.named.emplace(GetCryptoOperationName(kem->encaps));
        operations.named.emplace(GetCryptoOperationName(kem->decaps));
        if (generatesKeys)
        {
            operations.named.emplace(GetCryptoOperationName(kem->keygen));
        }
        return;
    }
    for (const char* key :
         {"crypto.rsaBits", hasTopicKeys ? "crypto.topicRsaBits" : "crypto.rsaBits"})
    {
        const auto size = "(" + point.GetText(key) + ")";
        operations.named.insert({"rsa-oaep-encrypt" + size, "rsa-oaep-decrypt" + size});
        if (generatesKeys)
        {
            operations.named.insert("rsa-keygen" + size);
        }
    }
}

/// Adds the operations of a ledger's server or client, and of the platform and the stores on it.
void
AddLedgerOperations(const ScenarioPoint& point, ProgramOperations& operations)
{
    operations.named.insert({"ecdsa-p256-sign", "ecdsa-p256-verify", "x509-verify"});
    if (point.Has("platform")) // for keys of enrollments, and for sealed data
    {
        operations.named.insert({"ecdsa-p256-keygen", "ecdh-p256-derive"});
        operations.ofAnyLength.insert("hmac-sha-256");
        AddCipherOperations("aes-256-gcm", operations);
    }
}

} // namespace

ProgramOperations
ListProgramOperations(const ScenarioPoint& point, const NodeDescription& nodes, const RoleUse& use)
{
    ProgramOperations operations{use.operations, {}};
    const bool isMutual = point.GetFlag("network.tls.mutual");
    if (use.connections == RoleUse::Connections::TLS) // the rival has listed its flights
    {
        const std::string end = nodes.set->isDevice ? "tls-client" : "tls-server";
        operations.named.insert({end + "-full", end + "-resumed"});
        if (!nodes.set->isDevice && isMutual)
        {
            operations.named.insert("tls-ticket-certificate");
        }
    }
    if (point.FindText("crypto.operationScope") == "own")
    {
        return operations;
    }
    const auto& role = nodes.set->role;
    const bool isBroker = role == "broker";
    const bool usesMqtt = isBroker || nodes.broker;
    const bool isLedgerServer = point.Has("fabric") && use.partners.empty() && !usesMqtt &&
                                nodes.set->tier != NodeTier::CLIENT &&
                                use.connections == RoleUse::Connections::TRANSPORT;
    const bool isStorageClient = role == "reader" || role == "camera";
    const bool usesLedger =
        isLedgerServer || isStorageClient || !nodes.ledger.organizations.empty();
    const bool hasTls = point.GetText("network.transport") == "tls";
    const bool resumes = point.GetFlag("network.tls.resumption") || point.Has("serve");

    // The costs of Fabric's programs include their sockets.
    if (usesMqtt || (usesLedger && (point.Has("storage.queue") || point.Has("storage.streaming"))))
    {
        operations.named.insert({"socket-read", "socket-write"});
    }
    if (usesMqtt && hasTls)
    {
        const TlsEnds ends{!isBroker || nodes.broker || GetLastBroker(point) > 0,
                           isBroker,
                           isMutual,
                           resumes};
        AddTlsOperations(point, ends, operations);
        AddTlsSignatures(point, ends, operations);
    }
    if (usesMqtt && point.Has("keyVerification") && role != "publisher" && role != "subscriber")
    {
        AddKeyOperations(point, isBroker, operations);
    }
    if (usesLedger)
    {
        AddLedgerOperations(point, operations);
    }
    // These nodes neither sign transactions nor hash content.
    const bool isBehindGateway = (role == "application" || role == "provider") && usesMqtt &&
                                 point.Has("platform.gateways") && !point.Has("storage.objects");
    if (usesLedger && !isBehindGateway && role != "camera" && role != "queue")
    {
        operations.ofAnyLength.insert("sha-256");
    }
    if (usesLedger && hasTls)
    {
        const bool isServer = isLedgerServer || role == "provider" || point.Has("storage.objects");
        AddTlsOperations(point, {true, isServer, isMutual || role != "peer", resumes}, operations);
    }
    return operations;
}

} // namespace iotledger
} // namespace ns3
