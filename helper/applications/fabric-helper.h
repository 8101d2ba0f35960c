/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef FABRIC_HELPER_H
#define FABRIC_HELPER_H

#include "ns3/fabric-load-client.h" // for a subclass that SetTypeId installs
#include "ns3/fabric-network.h"
#include "ns3/iot-application-helper.h"
#include "ns3/workload-operations.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class InstalledFabric;

/**
 * @ingroup iot-ledger
 * @brief Installs the orderers and peers of a Fabric network with one channel.
 *
 *     FabricHelper fabric("mychannel");
 *     fabric.SetOrderers(ordererNodes);
 *     fabric.AddOrganization("Org1", peerNodes1);
 *     fabric.AddOrganization("Org2", peerNodes2);
 *     ApplicationContainer servers = fabric.Install();
 *
 * The genesis block names all members, so the helper collects the nodes first. A node can have one
 * orderer, one peer and any clients. The helper takes the attributes of FabricOrderer and
 * FabricPeer, and BatchTimeout, MaxMessageCount, OrdererType, Policy and CostProfile.
 */
class FabricHelper : public IotLedgerHelper
{
  public:
    explicit FabricHelper(const std::string& channel = "mychannel");

    void SetOrderers(const NodeContainer& nodes);

    /// @param name of letters, digits and hyphens, such as Org1 @param peers at least one
    void AddOrganization(const std::string& name, const NodeContainer& peers);

    /// Deploys a built-in chaincode: asset-transfer-basic, key-value or iot-service-platform. If
    /// none is added, the network has the first of these.
    void AddChaincode(const std::string& name);

    /// Deploys a Chaincode of your own, of which each peer gets an instance.
    template <typename OwnChaincode>
    void AddChaincode(const std::string& name)
    {
        const auto make = [](const std::string& /* peer */) {
            return std::make_shared<OwnChaincode>();
        };
        m_settings.deployments.push_back({name, make});
    }

    /// Sets the IP address at which a node is reached. The default is its first IPv4 address or,
    /// without one, its first global IPv6 address.
    void SetAddress(Ptr<Node> node, const Address& address);

    ChannelConfig& GetChannelConfig(); //!< for what no attribute sets; call it before Install

    /**
     * Installs the applications, once the nodes have their addresses. Call it once.
     * @return the orderers, the peers, and last the administrator on the first peer's node. From a
     * second after its start, the administrator tries to define the chaincodes until it succeeds.
     * With MPI, the network and its clients share one rank, and the other ranks install nothing.
     */
    ApplicationContainer Install();

  private:
    friend class FabricClientHelper;

    void ChooseDefaults();

    FabricNetwork::Settings m_settings;
    std::map<std::string, Ptr<Node>> m_nodes; //!< by name, such as peer1.org1
    std::map<uint32_t, Address> m_addresses;  //!< by the id of a node
    std::weak_ptr<InstalledFabric> m_fabric;  //!< from Install until Simulator::Destroy
    bool m_isElsewhere{false};                //!< another MPI rank has the network
};

/**
 * @ingroup iot-ledger
 * @brief Installs a FabricLoadClient on each node, and takes its attributes.
 *
 *     FabricClientHelper load(fabric, "Org1", "CreateAsset");
 *     load.SetAttribute("Interval", TimeValue(MilliSeconds(20)));
 *     load.Install(clientNodes).Start(Seconds(10));
 *
 * Each client has an identity of its own. Clients are named client1 and so on, and connect to their
 * organization's peers in turn. None sends before the chaincodes are defined.
 */
class FabricClientHelper : public IotApplicationHelper
{
  public:
    /// @param fabric after its Install; it says whether TLS is used
    /// @param operation of the first chaincode, which is a built-in one
    FabricClientHelper(const FabricHelper& fabric,
                       const std::string& organization,
                       const std::string& operation);

    /// @param operation any call, whose arguments may have the placeholders of a scenario's
    /// `workload.operations`: `OperationSpec{"Report", {"meter${random:10}", "${number}"}}`
    FabricClientHelper(const FabricHelper& fabric,
                       const std::string& organization,
                       const OperationSpec& operation);

  private:
    FabricClientHelper(const FabricHelper& fabric, const std::string& organization);
    ApplicationContainer DoInstall(const NodeContainer& nodes) override;

    std::weak_ptr<InstalledFabric> m_fabric;
    std::string m_organization;
    std::string m_label; //!< of the operation
    OperationSpec m_operation;
};

} // namespace iotledger
} // namespace ns3

#endif /* FABRIC_HELPER_H */
