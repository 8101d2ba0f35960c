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

/// Has a broker or client pay for reading from and writing to sockets.
template <typename Program>
void
SetCosts(Program& program, Ptr<Crypto> crypto)
{
    // The first function keeps it alive, so that the second needs no memory of its own.
    program.SetCosts(
        [crypto](uint64_t bytes) { return crypto->SocketRead(bytes); },
        [own = PeekPointer(crypto)](uint64_t bytes) { return own->SocketWrite(bytes); });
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
WireBroker(MqttBroker& broker, const MqttNetwork::Environment& environment)
{
    broker.SetTransport(environment.transport);
    broker.SetStrand(environment.strand);
    const auto host = environment.crypto->GetProfile().Recording(nullptr);
    if (host.GetName() != "x86-server") // the default costs contain the socket calls of a server
    {
        SetCosts(broker, environment.crypto);
    }
    if (environment.transport->IsSecure())
    {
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
    SetCosts(client, environment.crypto);
}

} // namespace iotledger
} // namespace ns3
