/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef KEY_VERIFICATION_HELPER_H
#define KEY_VERIFICATION_HELPER_H

#include "ns3/iot-application-helper.h"
#include "ns3/key-registry.h" // for a subclass that SetTypeId installs

#include <memory>
#include <string>
#include <utility>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief Installs a KeyRegistry at a broker, and a KeyDevice on each node.
 *
 *     KeyVerificationHelper keys(interfaces.GetAddress(0));
 *     keys.SetAttribute("Protocol", StringValue("sscp"));
 *     keys.InstallRegistry(MqttBrokerHelper().Install(server));
 *     keys.Install(devices).Start(Seconds(2));
 *
 * Devices are numbered from 1 in the order of their installation, and named device1 and so on. The
 * helper takes the attributes of KeyDevice, MtpRegistry and SscpRegistry. It also takes Protocol
 * (mtp or sscp), and KeyType, RsaBits, Aes, Qos, VerificationTimeout and Freshness as KeyExperiment
 * has them.
 */
class KeyVerificationHelper : public IotApplicationHelper
{
  public:
    /// @param broker as for MqttClientHelper
    explicit KeyVerificationHelper(const Address& broker);

    /// Sets how the devices that are installed from now on verify a key; by default by broadcast.
    /// @param type a VerificationStrategy, such as "ns3::iotledger::QuorumVerification"
    /// @param attributes its attributes: names and values in turn
    template <typename... Attributes>
    void SetStrategy(const std::string& type, Attributes&&... attributes)
    {
        m_strategy = ObjectFactory(type, std::forward<Attributes>(attributes)...);
    }

    /// Installs the registry. Call it once: after you have set Protocol, and before Install.
    /// @param broker one broker of MqttBrokerHelper; with MPI, it and its devices share a rank
    ApplicationContainer InstallRegistry(const ApplicationContainer& broker);

  private:
    struct Group;

    ApplicationContainer DoInstall(const NodeContainer& nodes) override;
    bool UsesSscp() const;

    ObjectFactory m_strategy;
    std::shared_ptr<Group> m_group; //!< null before InstallRegistry
};

} // namespace iotledger
} // namespace ns3

#endif /* KEY_VERIFICATION_HELPER_H */
