/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef HOST_PROFILE_H
#define HOST_PROFILE_H

#include "ns3/host-helper.h"
#include "ns3/node-container.h"
#include "ns3/node.h"
#include "ns3/object-factory.h"

#include <map>
#include <memory>
#include <string>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief The machine that a node's applications share: its cores, its disk, and what cryptography
 * and sockets cost on it.
 *
 * It is aggregated to a node, like a mobility model, before any application is installed there. A
 * node without one gets the default, which is that of a scenario's hosts: a server, or a board if
 * its first application is a device's.
 */
class HostProfile : public Object
{
  public:
    static TypeId GetTypeId();

    /// @return the machine, which the first call makes. It ends the program if the profile cannot
    /// be read. The profile has to be aggregated to a node.
    const Machine& GetMachine();

    /// Makes the machine a board, unless it exists already, or has a Profile or a Speed.
    void AssumeBoard();

    /// Applies the attributes to the machine again, after a cost profile has changed it.
    /// @param isFair the default of the attribute Scheduling
    void Reapply(bool isFair);

  protected:
    void DoDispose() override;

  private:
    friend class HostProfileHelper;

    std::string m_profile;
    uint32_t m_cores{1};
    double m_speed{1};
    std::string m_scheduling;

    /// By profile. Alike nodes share it, and so read their profile once.
    std::shared_ptr<std::map<std::string, HostHelper>> m_hosts{
        std::make_shared<std::map<std::string, HostHelper>>()};

    Machine m_machine; //!< without a host until it is needed
};

/**
 * @ingroup iot-ledger
 * @brief Gives nodes a HostProfile.
 *
 *     HostProfileHelper boards("raspberry-pi-4");
 *     boards.SetAttribute("Cores", UintegerValue(4));
 *     boards.Install(sensors);
 */
class HostProfileHelper
{
  public:
    HostProfileHelper();

    /// @param profile the name of a bundled host profile, or the path of a file
    explicit HostProfileHelper(const std::string& profile);

    void SetAttribute(const std::string& name, const AttributeValue& value); //!< of HostProfile

    /// Gives each node a machine of its own. It ends the program if a node has one already.
    void Install(const NodeContainer& nodes) const;

  private:
    ObjectFactory m_factory;
};

} // namespace iotledger
} // namespace ns3

#endif /* HOST_PROFILE_H */
