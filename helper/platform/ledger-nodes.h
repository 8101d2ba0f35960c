/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef LEDGER_NODES_H
#define LEDGER_NODES_H

#include "ns3/argument-template.h"
#include "ns3/ledger-part.h"
#include "ns3/random-variable-stream.h"
#include "ns3/shared-network.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class PlatformSdk;

/**
 * @ingroup iot-ledger
 * @brief Adds nodes that are clients of the ledger to a run, and finds what they have by their
 * names.
 *
 * It keeps nothing itself, so each part has its own. A node has a client for each of its users;
 * their numbers count from 0.
 */
class LedgerNodes
{
  public:
    /// @param network and @param ledger outlive this
    LedgerNodes(SharedNetwork& network, LedgerPart& ledger);

    /// Adds nodes of the scenario, with the identities and peers of their descriptions.
    void Add(const std::vector<std::string>& names);

    /// Adds a node that holds the identities of @p users.
    void Add(const std::string& name, std::vector<FabricNetwork::User> users);

    /// Makes a node that another part has added a client, likewise.
    void Join(const std::string& name,
              Ptr<Node> node,
              const Machine& machine,
              const ClientAttributes& attributes = {});

    /// @return the name of the organization of a node's first identity.
    const std::string& GetOrganization(const std::string& name) const;

    const FabricEnvironment& GetEnvironment(const std::string& name) const;
    const Machine& GetMachine(const std::string& name) const;
    Address GetAddress(const std::string& name, uint16_t port) const;
    Ptr<FabricGatewayClient> GetClient(const std::string& name, std::size_t client = 0) const;

    /// @return the channels that the client's organisation is a member of.
    std::vector<std::string> GetChannels(const std::string& name, std::size_t client = 0) const;

    /// Has @p sdk call the chaincode by a client. @param channel empty: the client's first one
    void Connect(PlatformSdk& sdk,
                 const std::string& name,
                 std::size_t client = 0,
                 const std::string& channel = "") const;

    /// @return what the arguments of a transaction by the node's first client may refer to, without
    /// those of a round. @param index of the transaction in @p round @param draw for ${random:N}
    ArgumentContext MakeContext(const std::string& name,
                                const std::string& round,
                                uint64_t index,
                                Ptr<UniformRandomVariable> draw) const;

    /// @return what resources.csv watches of the node, with all its processes.
    ResourceRecorder::Source Describe(const std::string& name,
                                      const std::string& role,
                                      bool isSampled) const;

  private:
    /// @return a user for each of a node's own identities.
    std::vector<FabricNetwork::User> ListUsers(const std::string& name,
                                               const ClientAttributes& attributes) const;

    /// Gives the users on a node the peers that it connects to.
    void SetPeers(const std::string& name, std::vector<FabricNetwork::User>& users) const;

    SharedNetwork& m_network;
    FabricNetwork& m_fabric;
};

} // namespace iotledger
} // namespace ns3

#endif // LEDGER_NODES_H
