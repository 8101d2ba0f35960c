/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "mqtt-wiring.h"

namespace ns3
{
namespace iotledger
{

namespace
{

/// [s] of a socket call in profiles/x86-server.yaml. The broker's default costs contain as much.
constexpr double SERVER_SOCKET_CALL = 8.04e-6;

/// @return the part of a host's socket call that exceeds a server's; null if there is none.
MqttBroker::CostFunction
GetExcessCost(Ptr<Crypto> crypto, CryptoOperation call)
{
    const double median =
        crypto->GetProfile().Recording(nullptr).GetCost(call, 0, 0.5).GetSeconds();
    if (median <= SERVER_SOCKET_CALL)
    {
        return nullptr;
    }
    return [crypto, call, share = 1 - SERVER_SOCKET_CALL / median](uint64_t bytes) {
        return crypto->GetProfile().GetCost(call, bytes, crypto->DrawQuantile()) * share;
    };
}

} // namespace

void
AddTls(MqttNetwork::Environment& environment,
       Ptr<TlsProvisioning> tls,
       const std::string& name,
       const std::string& server)
{
    if (tls)
    {
        environment.transport =
            tls->Wrap(name, server, environment.transport, environment.crypto, environment.strand);
    }
}

void
WireBroker(MqttBroker& broker,
           const MqttNetwork::Environment& environment,
           Ptr<const ListenBacklog> backlog)
{
    broker.SetTransport(environment.transport);
    broker.SetAcceptCost(backlog ? backlog->GetAcceptCost() : Time());
    broker.SetStrand(environment.strand);
    if (environment.machine.disk)
    {
        broker.SetDisk(environment.machine.disk);
    }
    broker.SetCosts(GetExcessCost(environment.crypto, CryptoOperation::SOCKET_READ),
                    GetExcessCost(environment.crypto, CryptoOperation::SOCKET_WRITE));
    if (environment.transport->IsSecure())
    {
        const auto host = environment.crypto->GetProfile().Recording(nullptr);
        broker.SetCipherCost([host](uint64_t bytes) {
            return host.GetCost(CryptoOperation::AES_256_GCM_ENCRYPT, bytes, 0.5);
        });
    }
}

void
WireClient(MqttClient& client,
           const MqttNetwork::Environment& environment,
           const Address& remote,
           const std::string& clientId)
{
    client.SetClientId(clientId);
    client.SetRemote(remote);
    client.SetTransport(environment.transport);
    client.SetStrand(environment.strand);
    // The first function keeps it alive, so that the second needs no memory of its own.
    const auto& crypto = environment.crypto;
    client.SetCosts(
        [crypto](uint64_t bytes) { return crypto->SocketRead(bytes); },
        [own = PeekPointer(crypto)](uint64_t bytes) { return own->SocketWrite(bytes); });
}

} // namespace iotledger
} // namespace ns3
