/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#include "key-wiring.h"

namespace ns3
{
namespace iotledger
{

std::pair<Ptr<MtpRegistry>, Ptr<DigestProver>>
WireMtpRegistry(Ptr<MqttBroker> broker,
                const MqttNetwork::Environment& environment,
                Ptr<Crypto> crypto,
                std::shared_ptr<KeyPool> pool)
{
    const auto registry = CreateObject<MtpRegistry>();
    registry->Install(broker, std::move(pool));
    const auto prover = CreateObject<DigestProver>();
    prover->Install(broker, registry, crypto, environment.strand);
    return {registry, prover};
}

Ptr<SscpRegistry>
WireSscpRegistry(Ptr<MqttBroker> broker,
                 const MqttNetwork::Environment& environment,
                 Ptr<MtpRegistry> keys,
                 const KeyNetwork::Settings& settings)
{
    auto registry = CreateObject<SscpRegistry>();
    registry->Install(broker,
                      keys,
                      environment.crypto,
                      environment.machine.host,
                      settings.sender.aes);
    registry->SetMlKem(settings.mlKem);
    return registry;
}

Ptr<MtpDevice>
WireMtpDevice(Ptr<MqttClient> client,
              const MqttNetwork::Environment& environment,
              uint32_t number,
              const KeyNetwork::Settings& settings,
              std::shared_ptr<KeyPool> pool,
              Ptr<VerificationStrategy> verification)
{
    auto sender = settings.sender;
    sender.number = number;
    if (sender.qos > 0)
    {
        client->KeepSession();
    }
    auto device = CreateObject<MtpDevice>();
    device->Install(sender,
                    settings.GetKeyType(),
                    client,
                    environment.crypto,
                    environment.strand,
                    std::move(pool),
                    verification);
    return device;
}

Ptr<SscpDevice>
WireSscpDevice(Ptr<MtpDevice> device,
               const MqttNetwork::Environment& environment,
               const KeyNetwork::Settings& settings)
{
    auto topics = CreateObject<SscpDevice>();
    topics->Install({device->GetNumber(), settings.sender.aes, settings.sender.qos},
                    device,
                    environment.crypto,
                    environment.strand);
    return topics;
}

} // namespace iotledger
} // namespace ns3
