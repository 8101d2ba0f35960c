/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_NETWORK_H
#define KEY_NETWORK_H

#include "ns3/digest-prover.h"
#include "ns3/key-store.h"
#include "ns3/mqtt-network.h"
#include "ns3/mtp-device.h"
#include "ns3/mtp-registry.h"
#include "ns3/mtp-sender.h"
#include "ns3/tcp-transport.h"

#include <functional>
#include <memory>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Devices that verify each other's public keys through an MQTT broker, and the registry of
 * keys at the broker.
 *
 * Attackers can have nodes of their own, which are linked like the devices and get no programs
 * here. In a simulation without other nodes, Build does everything:
 *
 *     KeyNetwork network;
 *     network.Build(CreateObject<TreeTopology>(),
 *                   CreateObject<TcpTransport>(),
 *                   hosts,
 *                   experiment->GetNetworkSettings());
 */
class KeyNetwork
{
  public:
    using Environment = MqttNetwork::Environment;
    using VerificationMaker = std::function<Ptr<VerificationStrategy>()>;

    /// How many devices there are, all alike.
    struct Settings
    {
        uint32_t devices;
        uint32_t rsaBits;           //!< size of their keys [bit]
        MtpSender::Settings sender; //!< of each device; Install numbers them
        const MlKem* mlKem{nullptr}; //!< of their keys and the topics', in place of RSA; null: RSA

        HybridKeyType GetKeyType() const
        {
            return {rsaBits, mlKem};
        }
    };

    /// @param mqtt has the broker; by default the devices have one for themselves
    explicit KeyNetwork(std::shared_ptr<MqttNetwork> mqtt = std::make_shared<MqttNetwork>());

    MqttNetwork& GetMqtt() const;

    void SetAttackers(uint32_t count); //!< call it before Place; none by default

    /// Has @p maker make the verification strategy of each device; by default it is broadcast.
    void SetVerificationMaker(VerificationMaker maker);

    /// Makes the nodes of the devices and attackers.
    void Place(HostHelper& hosts, Ptr<Transport> transport, const Settings& settings);

    /// Makes a node of others one more device, once the devices are placed. @return its number
    uint32_t Add(const Environment& environment);

    /// Installs the programs. The broker is installed and the nodes are connected before.
    void Install();

    /// Places the broker and the devices, connects and installs them.
    void Build(Ptr<NetworkTopology> topology,
               Ptr<Transport> transport,
               HostHelper& hosts,
               const Settings& settings);

    /// Pins the random streams of the devices. @return how many were taken.
    int64_t AssignStreams(int64_t stream);

    /// Pins the random streams of the devices' verification and of the broker's proofs.
    /// @return how many were taken.
    int64_t AssignVerificationStreams(int64_t stream);

    /// Pins the random streams of the attackers' cryptography. @return how many were taken.
    int64_t AssignAttackerStreams(int64_t stream);

    /// Makes the broker's signing key and gives the devices its public key, which
    /// DigestVerification needs. Call it when streams are pinned, before the simulation starts.
    void ProvisionBrokerKey();

    const Settings& GetSettings() const;
    Ptr<MtpRegistry> GetRegistry() const;

    /// @return device1 first, then those of Add
    const std::vector<Ptr<MtpDevice>>& GetDevices() const;
    const std::vector<Environment>& GetDeviceEnvironments() const;   //!< of the same
    const std::vector<Environment>& GetAttackerEnvironments() const; //!< attacker1 first

    void Dispose();

  private:
    void InstallDevice(const Environment& environment);

    std::shared_ptr<MqttNetwork> m_mqtt;
    Settings m_settings{};
    VerificationMaker m_makeVerification;
    std::vector<Environment> m_deviceEnvironments;
    std::vector<Environment> m_attackerEnvironments;
    uint32_t m_attackers{0}; //!< how many there are to be
    std::shared_ptr<KeyPool> m_pool;
    Ptr<MtpRegistry> m_registry;
    Ptr<DigestProver> m_prover;
    Ptr<Crypto> m_proverCrypto;
    std::vector<Ptr<MtpDevice>> m_devices;
};

} // namespace iotledger
} // namespace ns3

#endif /* MTP_NETWORK_H */
