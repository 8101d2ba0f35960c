/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INSTALLATION_H
#define INSTALLATION_H

#include "ns3/application.h"
#include "ns3/host-helper.h"
#include "ns3/mqtt-network.h"
#include "ns3/node-container.h"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ProgramResults;

/**
 * @ingroup iot-ledger
 * @brief What a helper knows of an application that it has installed. It is aggregated to the
 * application. Internal.
 */
class Installation : public Object
{
  public:
    static TypeId GetTypeId();

    /// @return one for a new application on @p node, which has a HostProfile.
    /// @param name empty: the role and the node's id, and for further ones on the node a number
    static Ptr<Installation> On(Ptr<Node> node, const std::string& role, std::string name = "");

    static std::vector<Ptr<Installation>> FindAll(const NodeContainer& nodes);

    Ptr<Application> GetApplication() const;

    std::string role;                           //!< as in nodes.csv
    MqttNetwork::Environment environment;       //!< of Fabric, only node, name and machine
    Ptr<TlsProvisioning> tls;                   //!< of MQTT; null: none
    Ptr<ListenBacklog> backlog;                 //!< of a broker; null: no limit
    std::shared_ptr<ChargedOperations> charged; //!< from its machine's profile
    /// Pins its random streams, and returns how many it took.
    std::function<int64_t(int64_t stream)> assignStreams;
    std::function<void(ProgramResults& results)> record; //!< connects the recorders to it

  protected:
    void DoDispose() override;
};

/// Prepares the nodes that this MPI rank simulates: each has a HostProfile afterwards, and its TCP
/// reaches its own addresses. It ends the program if one has no Internet stack. Internal.
/// @return these nodes
NodeContainer PrepareNodes(const NodeContainer& nodes);

/// Gives the MQTT applications of one call of Install their threads, cryptography and transports.
/// Internal.
class MqttEquipment
{
  public:
    MqttEquipment(Ptr<Transport> tcp, bool usesTls);

    /// Completes the environment of @p installation. A bridge brings its broker's strand.
    void Equip(Installation& installation) const;

    void Certify() const; //!< call it when all are equipped

    /// @return the address of a broker, with the usual port unless it has one.
    Address AddPort(const Address& broker) const;

    uint16_t GetUsualPort() const;

  private:
    Ptr<Transport> m_tcp;
    Ptr<TlsProvisioning> m_tls; //!< null: TCP alone
};

} // namespace iotledger
} // namespace ns3

#endif /* INSTALLATION_H */
