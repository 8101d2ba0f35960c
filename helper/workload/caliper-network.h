/*
 * Copyright (c) 2026 The iot-ledger authors
 *
 * SPDX-License-Identifier: GPL-2.0-only
 */

#ifndef CALIPER_NETWORK_H
#define CALIPER_NETWORK_H

#include "ns3/scenario-value.h"

#include <string>
#include <vector>

namespace ns3
{
namespace iotledger
{

class ScenarioPoint;

/**
 * @ingroup iot-ledger
 * @brief `workload.network`: the names by which workload modules address a Fabric network.
 *
 * Source: Hyperledger Caliper 0.6, caliper-fabric, ConnectorConfiguration.js and IdentityManager.js
 * (network configuration, version 2). Left out: endpoints, connection profiles, keys and
 * certificates, which the simulation makes itself.
 */
struct CaliperNetwork
{
    struct Contract
    {
        std::string alias; //!< contractID, by which a request without a channel names it
        std::string id;    //!< name of the chaincode
        std::string channel;
    };

    /// An identity that sends requests.
    struct Invoker
    {
        std::string msp;
        std::string name;
    };

    std::vector<std::string> channels;
    std::vector<Contract> contracts;
    std::vector<Invoker> invokers; //!< the first one is the default

    /// @param network the key's value after ExpandCaliperNetwork; null: none @throws ScenarioError
    static CaliperNetwork Read(const ScenarioValue* network);
};

/// Replaces the path in `workload.network` by the names in that file, and lets them define the
/// organizations and channels of `fabric` unless the scenario does. @throws ScenarioError
void ExpandCaliperNetwork(ScenarioValue& written);

/// Warns of the keys that ExpandCaliperNetwork has left out, and removes its note of them.
void WarnOfIgnoredNetworkKeys(ScenarioPoint& point);

} // namespace iotledger
} // namespace ns3

#endif /* CALIPER_NETWORK_H */
