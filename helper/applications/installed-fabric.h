/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef INSTALLED_FABRIC_H
#define INSTALLED_FABRIC_H

#include "ns3/fabric-cost-model.h"
#include "ns3/fabric-load-client.h"
#include "ns3/fabric-network.h"
#include "ns3/installation.h"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

/**
 * @ingroup iot-ledger
 * @brief A Fabric network on a user's nodes, which FabricHelper and FabricClientHelper share. It
 * defines the chaincodes. Internal.
 */
class InstalledFabric
{
  public:
    /// @param profile as FabricCostModel takes it
    InstalledFabric(FabricNetwork::Settings said, std::string profile);

    /// @return the installation of a participant, whose machine has the costs of the profile.
    Ptr<Installation> Prepare(Ptr<Node> node, const std::string& role, const std::string& name);

    void PlanDefinition(); //!< call it once the programs are installed

    /// Calls @p task when the chaincodes are defined, or at once if they are.
    void WhenReady(std::function<void()> task);

    FabricNetwork::Settings settings;
    std::string costProfile;
    FabricCostModel costs;
    FabricNetwork network;
    std::string obstacle{"no answer yet"};   //!< why the chaincodes are not defined
    int64_t stream{0};                       //!< the first random stream that is not taken
    uint32_t clients{0};                     //!< so far
    std::map<std::string, uint64_t> numbers; //!< of transactions so far, by operation

  private:
    void Define();
    void BecomeReady();

    std::set<uint32_t> m_prepared;         //!< ids of nodes
    std::optional<double> m_measuredSpeed; //!< Machine::ledgerSpeed where the costs were measured
    bool m_isReady{false};
    std::vector<std::function<void()>> m_waiting;
};

} // namespace iotledger
} // namespace ns3

#endif /* INSTALLED_FABRIC_H */
