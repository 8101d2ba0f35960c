/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_WIRING_H
#define KEY_WIRING_H

#include "ns3/digest-prover.h"
#include "ns3/key-network.h"
#include "ns3/sscp-device.h"
#include "ns3/sscp-registry.h"

#include <memory>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @file
 * @ingroup iot-ledger
 * Attaches MTP and SSCP to a broker and to clients. The parts of a scenario and
 * KeyVerificationHelper both do it here. Internal.
 */

/// @param crypto of the prover alone @param pool where all nodes keep their keys
std::pair<Ptr<MtpRegistry>, Ptr<DigestProver>> WireMtpRegistry(
    Ptr<MqttBroker> broker,
    const MqttNetwork::Environment& environment,
    Ptr<Crypto> crypto,
    std::shared_ptr<KeyPool> pool);

Ptr<SscpRegistry> WireSscpRegistry(Ptr<MqttBroker> broker,
                                   const MqttNetwork::Environment& environment,
                                   Ptr<MtpRegistry> keys,
                                   const KeyNetwork::Settings& settings);

/// @param number of the device, from 1
Ptr<MtpDevice> WireMtpDevice(Ptr<MqttClient> client,
                             const MqttNetwork::Environment& environment,
                             uint32_t number,
                             const KeyNetwork::Settings& settings,
                             std::shared_ptr<KeyPool> pool,
                             Ptr<VerificationStrategy> verification);

Ptr<SscpDevice> WireSscpDevice(Ptr<MtpDevice> device,
                               const MqttNetwork::Environment& environment,
                               const KeyNetwork::Settings& settings);

} // namespace iotledger
} // namespace ns3

#endif /* KEY_WIRING_H */
